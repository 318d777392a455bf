package fakeredis

import (
	"lockstep/fakeredis/rdcore"
	"lockstep/redis"
	"lockstep/redis/lua"
	"lockstep/trace"
)

// These functions give runs on real servers the same trace entries as simulated ones.

// DescribeCommand returns the trace message of a command. Again marks a retry or a renewal.
func DescribeCommand(words []string, again bool) trace.Msg {
	if len(words) == 3 && words[0] == "SCRIPT" {
		lua.Read(words[2]) // lets a later EVALSHA be described
	}
	return newCommand(words, again).Describe()
}

// KeyEffect is what a command did to its first key.
type KeyEffect struct {
	Written  bool
	NewValue bool  // more than the TTL changed
	TTL      int64 // afterwards, as PTTL reports it
}

// DescribeReply returns the trace message of the reply to a command.
func DescribeReply(words []string, again bool, r redis.Reply, effect KeyEffect) trace.Msg {
	c := newCommand(words, again)
	onlyRenewed := c.aim == trace.Take && !effect.NewValue && r.Kind == redis.Integer && r.Int == 0
	return (&answer{to: c, reply: r, wrote: effect.Written && !onlyRenewed, lives: effect.TTL}).Describe()
}

// DescribeKey returns the trace entry, without an expiry, of the key that a command would create.
func DescribeKey(t *trace.Trace, create ...string) trace.Key {
	shown, core := trace.Key{Kind: trace.StringKey, Text: "…", Owner: trace.NoNode, Expires: trace.Forever}, rdcore.New()
	core.Do(0, create...)
	for name, k := range core.All() {
		shown = traceKey(t, name, k)
	}
	return shown
}

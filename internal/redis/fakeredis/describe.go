package fakeredis

import (
	"lockstep/internal/record/label"
	"lockstep/internal/redis"
	"lockstep/internal/redis/lua"
	"lockstep/internal/redis/rdcore"
	"lockstep/sim"
	"lockstep/trace"
)

// The functions in this file let a recording of real servers use the same trace entries as a simulation.

// DescribeCommand returns the trace message for a command. If isRepeat is set, the command is marked as a retry or a
// renewal.
func DescribeCommand(args []string, isRepeat bool) trace.Msg {
	if len(args) == 3 && args[0] == "SCRIPT" {
		lua.Read(args[2]) // register the script so that a later EVALSHA can be described
	}
	return newCommand(args, isRepeat).Describe()
}

// A KeyEffect describes the effect of a command on its first key.
type KeyEffect struct {
	Written  bool
	NewValue bool  // the value changed, not only the TTL
	TTL      int64 // remaining TTL after the command, as reported by PTTL
}

// DescribeReply returns the trace message for the reply to a command.
func DescribeReply(args []string, isRepeat bool, r redis.Reply, effect KeyEffect) trace.Msg {
	c := newCommand(args, isRepeat)
	onlyRenewed := c.purpose == trace.Take && !effect.NewValue && r.Kind == redis.Integer && r.Int == 0
	return (&commandReply{cmd: c, reply: r, keyWritten: effect.Written && !onlyRenewed, ttl: effect.TTL}).Describe()
}

// DescribeKey returns the trace entry for the key that the given command would create on an empty server. The entry has
// no expiry time. If the command creates no key, the entry is a string with the placeholder text "…".
func DescribeKey(t *trace.Trace, create ...string) trace.Key {
	key, core := trace.Key{Kind: trace.StringKey, Text: "…", Owner: trace.NoNode, Expires: trace.Forever}, rdcore.New()
	core.Do(0, create...)
	for name, k := range core.All() {
		key = traceKey(t, name, k)
	}
	return key
}

// TimerLabel returns a one-word label for a server's timer, or [sim.Stale] if the timer will have no effect.
func (s *Server) TimerLabel(t sim.Timer) string {
	if t.Kind == timerSync && !s.needsSync() || t.Kind == timerWait && s.findWait(t.Arg) == nil ||
		t.Kind == timerPop && s.BlockedClient(t) == trace.NoNode {
		return sim.Stale
	}
	return [...]string{timerExpiry: "expire", timerDisk: "disk", timerSync: "join", timerWait: "answer", timerLag: "lag",
		timerPop: label.BlockTimer}[t.Kind]
}

// TimerLabel returns a one-word label for a sentinel's timer.
func (s *Sentinel) TimerLabel(t sim.Timer) string {
	return [...]string{timerTick: "look", timerPing: "ask", timerElect: "elect"}[t.Kind]
}

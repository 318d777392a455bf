package fakeredis

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/redis"
	"lockstep/internal/redis/lua"
	"lockstep/trace"
)

// A command is a client's request to a server.
type command struct {
	args     []string
	isRepeat bool          // a retry or renewal of an earlier command
	script   *lua.Script   // nil unless the command runs a known script
	purpose  trace.Purpose // what the command does in a lock protocol
	op       trace.Op
}

func newCommand(args []string, isRepeat bool) *command {
	c := &command{args: args, isRepeat: isRepeat, purpose: commandPurposes[args[0]], op: trace.Command(args[0])}
	switch name := args[0]; {
	case name == "EVAL" && len(args) > 2:
		c.script, _ = lua.Read(args[1])
		c.purpose = scriptPurpose(c.script)
	case name == "EVALSHA" && len(args) > 2:
		c.script = lua.Find(args[1])
		c.purpose, c.op = scriptPurpose(c.script), trace.Command("EVAL")
	case name == "SET" && len(args) > 3 && (slices.Contains(args[3:], "XX") || slices.Contains(args[3:], "GET")):
		c.purpose = trace.NoPurpose
	case redis.IsBlockingPop(name):
		c.purpose = trace.Block
	case c.op == trace.Other && c.purpose == trace.NoPurpose:
		c.purpose = trace.Plain
	}
	if c.script != nil && c.key() == "" { // the outcome is inferred from writes to KEYS[1], but this script has no keys
		c.purpose = trace.NoPurpose
	}
	return c
}

// A commandReply is the reply to a command.
type commandReply struct {
	cmd   *command
	reply redis.Reply
	// keyWritten reports whether the command modified its first key, and ttl is that key's remaining TTL as reported by
	// PTTL. Both are used only for scripts.
	keyWritten bool
	ttl        int64

	routineTimeout bool // a blocking pop timed out on its own, not through sim.World.Fire
}

// A pubsubMessage is a message published on a channel.
type pubsubMessage struct{ channel, text string }

// sentinelCommand is the name of the command that queries a sentinel. The trace classifies it as background traffic
// (trace.Upkeep) rather than as a request made by a lock.
const sentinelCommand = "SENTINEL"

func (c *command) Tag() trace.Tag {
	if c.args[0] == sentinelCommand {
		return trace.Tag{Class: trace.Upkeep, Op: trace.Command(sentinelCommand), Again: c.isRepeat}
	}
	return trace.Tag{Class: trace.Request, Op: c.op, Again: c.isRepeat}
}

func (c *command) Describe() trace.Msg {
	t := c.Tag()
	return trace.Msg{Class: t.Class, Op: t.Op, Purpose: c.purpose, Again: t.Again, Path: c.key(), Text: c.String(), Number: c.ttlMillis()}
}

// commandPurposes maps command names to their purposes in a lock protocol.
var commandPurposes = map[string]trace.Purpose{"SET": trace.Take, "PEXPIRE": trace.SetTTL, "DEL": trace.ForceDelete, "INCR": trace.Increment, "WAIT": trace.WaitForReplicas,
	"SUBSCRIBE": trace.Subscribe, "UNSUBSCRIBE": trace.Unsubscribe, sentinelCommand: trace.FindMaster,
	"SETNX": trace.Take, "UNLINK": trace.ForceDelete, "MULTI": trace.Transact}

// scriptPurposes classifies scripts by the commands that they use. An entry matches if the script uses all of its
// commands, and the first match gives the purpose. A script that only deletes or renews a key is assumed to check the
// lock's owner first.
var scriptPurposes = []struct {
	commands []string
	purpose  trace.Purpose
}{
	{[]string{"HDEL"}, trace.Free}, {[]string{"SET"}, trace.Take}, {[]string{"SETNX"}, trace.Take}, {[]string{"HSET"}, trace.Take},
	{[]string{"DEL", "PUBLISH"}, trace.FreeAndPublish}, {[]string{"DEL"}, trace.Free}, {[]string{"HINCRBY"}, trace.TakeReentrant},
	{[]string{"PEXPIRE"}, trace.Renew}, {[]string{"EXPIRE"}, trace.Renew},
}

var (
	commandAliases = map[string]string{"UNLINK": "DEL", "SETEX": "SET", "PSETEX": "SET", "MSET": "SET", "MSETNX": "SET", "GETSET": "SET",
		"HSETNX": "HSET", "HMSET": "HSET"}
	collectionWriteRE = regexp.MustCompile(`PUSH|POP|MOVE|ADD|REM|ZINCRBY`)
)

// scriptPurpose returns the purpose of a script in a lock protocol. It returns NoAim if s is nil or cannot be
// classified.
func scriptPurpose(s *lua.Script) trace.Purpose {
	if s == nil {
		return trace.NoPurpose
	}
	var commands []string
	for _, name := range s.Commands {
		if collectionWriteRE.MatchString(name) { // such a script may acquire the lock, join a queue or wake a waiter
			return trace.NoPurpose
		}
		commands = append(commands, cmp.Or(commandAliases[name], name))
	}
	for _, a := range scriptPurposes {
		if !slices.ContainsFunc(a.commands, func(c string) bool { return !slices.Contains(commands, c) }) {
			return a.purpose
		}
	}
	return trace.NoPurpose
}

// ttlMillis returns the TTL, in milliseconds, of a PEXPIRE or of a SET with PX or EX. It returns 0 for any other
// command, including a script, whose TTL is reported with its reply instead.
func (c *command) ttlMillis() (ms int64) {
	at, unit := 0, int64(1)
	switch c.args[0] {
	case "PEXPIRE":
		at = 2
	case "SET":
		at = slices.Index(c.args, "PX") + 1
		if at == 0 {
			at, unit = slices.Index(c.args, "EX")+1, 1000
		}
	}
	if at > 0 && at < len(c.args) {
		ms, _ = strconv.ParseInt(c.args[at], 10, 64)
	}
	return ms * unit
}

// key returns the command's first key, or "" if it has none. For a publish/subscribe command it returns the channel.
func (c *command) key() string {
	at := 1
	switch c.args[0] {
	case "EVAL", "EVALSHA":
		at = 3
		if len(c.args) > 2 && c.args[2] == "0" {
			return ""
		}
	case "WAIT", "MULTI", "SCRIPT", "KEYS", sentinelCommand:
		return ""
	}
	if at < len(c.args) {
		return c.args[at]
	}
	return ""
}

// String formats the command for display. A script is shown by its title, by the commands that it uses, or else as "…".
func (c *command) String() string {
	if t, ok := redis.ParseTransaction(c.args); ok {
		parts := []string{"MULTI"}
		for _, args := range t.Commands {
			parts = append(parts, newCommand(args, false).String())
		}
		return strings.Join(append(parts, "EXEC"), "; ")
	}
	if c.args[0] == "SCRIPT" && len(c.args) > 2 {
		return "SCRIPT " + c.args[1] + " …"
	}
	if c.op != trace.Command("EVAL") || len(c.args) < 3 {
		return strings.Join(c.args, " ")
	}
	name := "…"
	if s := c.script; s != nil && s.Title != "" {
		name = s.Title
	} else if s != nil && len(s.Commands) > 0 {
		name = strings.Join(s.Commands, " … ")
	}
	return strings.Join(append([]string{c.args[0], strconv.Quote(name)}, c.args[3:]...), " ")
}

func (r *commandReply) Tag() trace.Tag {
	t := r.cmd.Tag()
	t.Again = t.Again && (r.cmd.purpose != trace.Block || r.reply.Kind == redis.Nil)
	t.Failed = r.reply.Kind == redis.Failure || r.refusalReason() != ""
	if t.Class == trace.Upkeep {
		t.Class = trace.UpkeepDone
	} else {
		t.Class = trace.Reply
	}
	return t
}

func (r *commandReply) Describe() trace.Msg {
	t := r.Tag()
	msg := trace.Msg{Class: t.Class, Op: t.Op, Purpose: r.cmd.purpose, Again: t.Again, Path: r.cmd.key(), Text: r.reply.String(), Number: r.reply.Int,
		Err: r.refusalReason()}
	switch {
	case r.reply.Kind == redis.Failure:
		msg.Err = redis.Error(r.reply.Text).Code()
	case r.cmd.script != nil:
		msg.Number = r.ttl
	case r.cmd.purpose == trace.Take: // SETNX returns 1, which is not a TTL
		msg.Number = 0
	case (r.cmd.purpose == trace.Block || r.cmd.purpose == trace.Transact) && r.reply.Kind != redis.Nil:
		msg.Number = 1 // the pop did not time out, or the transaction was not aborted
	}
	return msg
}

// refusalReason explains why a SET, a SETNX or a script was refused, meaning that it had no effect but returned no
// error. A script counts as refused if it did not modify its first key. The result is "" if the command was not
// refused.
func (r *commandReply) refusalReason() string {
	if r.cmd.args[0] == "SET" && r.reply.Kind == redis.Nil || r.cmd.args[0] == "SETNX" && r.reply.Int == 0 ||
		r.cmd.script != nil && r.reply.Kind != redis.Failure && !r.keyWritten {
		return r.cmd.purpose.RefusalReason()
	}
	return ""
}

func (m *pubsubMessage) Tag() trace.Tag { return trace.Tag{Class: trace.Notice} }

func (m *pubsubMessage) Describe() trace.Msg {
	return trace.Msg{Class: trace.Notice, Path: m.channel, Text: m.text}
}

// peerKind is the type of a message between servers and sentinels.
type peerKind uint8

const (
	// Replication messages. In msgFullSync, msgWrites and msgAck, peerMessage.number is a replication offset.
	msgSyncRequest peerKind = iota // a replica requests a full sync
	msgFullSync                    // all keys, in reply to msgSyncRequest
	msgWrites                      // the effects of one command
	msgAck                         // a replica's offset
	msgGetAck                      // the master requests an immediate msgAck
	// Messages from a sentinel to a server.
	msgPing
	msgReplicaOf // replicate target, or become a master if target is NoNode
	// Messages from a server to a sentinel.
	msgPong // number is the sender's offset and target is its master
	// Messages between sentinels. In each, peerMessage.target is the master. In msgRequestVote, msgVote and
	// msgNewMaster, peerMessage.number is an epoch.
	msgIsDown      // asks whether the recipient also considers the master down
	msgDown        // confirms that the master is down
	msgRequestVote // requests a vote to lead the failover
	msgVote        // grants a vote
	msgNewMaster   // announces target as the new master
)

// peerOps maps message kinds to trace operations.
var peerOps = [...]trace.Op{msgFullSync: trace.CopyAll, msgWrites: trace.CopyWrite, msgGetAck: trace.AskOffset, msgReplicaOf: trace.Follow,
	msgIsDown: trace.AskDown, msgDown: trace.IsDown, msgRequestVote: trace.AskVote, msgVote: trace.GiveVote, msgNewMaster: trace.NewMaster}

// A peerMessage is a message between servers and sentinels.
type peerMessage struct {
	kind    peerKind
	number  int64
	target  trace.Node
	effects [][]string
	keys    snapshot // payload of msgFullSync
}

func (m *peerMessage) Tag() trace.Tag {
	if slices.Contains([]peerKind{msgSyncRequest, msgAck, msgPing, msgPong}, m.kind) {
		return trace.Tag{Class: trace.PeerPing}
	}
	return trace.Tag{Class: trace.Peer}
}

func (m *peerMessage) Describe() trace.Msg {
	msg := trace.Msg{Class: m.Tag().Class, Op: peerOps[m.kind], About: m.target, Number: m.number}
	var all []string
	for _, args := range m.effects {
		all = append(all, strings.Join(args, " "))
	}
	msg.Text = strings.Join(all, "; ")
	if m.kind == msgReplicaOf && m.target == trace.NoNode {
		msg.Op = trace.Promote
	}
	return msg
}

package fakeredis

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/rediscmd"
	"lockstep/redis"
	"lockstep/redis/lua"
	"lockstep/sim"
	"lockstep/trace"
)

// command is what a client asks of a server.
type command struct {
	words  []string
	again  bool        // it only repeats an earlier one
	script *lua.Script // what it runs, nil if that is none
	aim    trace.Aim   // what it does for a lock
	op     trace.Op
}

func newCommand(words []string, again bool) *command {
	m := &command{words: words, again: again, aim: aims[words[0]], op: trace.Command(words[0])}
	switch name := words[0]; {
	case name == "EVAL" && len(words) > 2:
		m.script, _ = lua.Read(words[1])
		m.aim = aimOf(m.script)
	case name == "EVALSHA" && len(words) > 2:
		m.script = lua.Find(words[1])
		m.aim, m.op = aimOf(m.script), trace.Command("EVAL")
	case name == "SET" && len(words) > 3 && (slices.Contains(words[3:], "XX") || slices.Contains(words[3:], "GET")):
		m.aim = trace.NoAim
	case rediscmd.IsBlockingPop(name):
		m.aim = trace.Block
	case m.op == trace.Other && m.aim == trace.NoAim:
		m.aim = trace.Plain
	}
	if m.script != nil && m.key() == "" { // only its effect on KEYS[1] tells whether a script has succeeded
		m.aim = trace.NoAim
	}
	return m
}

// answer is the reply to a command.
type answer struct {
	to    *command
	reply redis.Reply
	// Of a script: whether it has changed its first key, and how long that lives then, as PTTL tells.
	wrote bool
	lives int64

	routine bool // a blocking pop has timed out, so what follows is a retry
}

// news is a message that was published.
type news struct{ channel, text string }

// sentinelCommand begins what is asked of sentinels, which is no business of the lock's.
const sentinelCommand = "SENTINEL"

func (m *command) Tag() trace.Tag {
	if m.words[0] == sentinelCommand {
		return trace.Tag{Class: trace.Upkeep, Op: trace.Command(sentinelCommand), Again: m.again}
	}
	return trace.Tag{Class: trace.Request, Op: m.op, Again: m.again}
}

func (m *command) Describe() trace.Msg {
	t := m.Tag()
	return trace.Msg{Class: t.Class, Op: t.Op, Aim: m.aim, Again: t.Again, Path: m.key(), Text: m.String(), Number: m.lives()}
}

// aims are what commands do for a lock.
var aims = map[string]trace.Aim{"SET": trace.Take, "PEXPIRE": trace.Limit, "DEL": trace.Wipe, "INCR": trace.Draw, "WAIT": trace.Copies,
	"SUBSCRIBE": trace.Listen, "UNSUBSCRIBE": trace.Deafen, sentinelCommand: trace.FindMaster,
	"SETNX": trace.Take, "UNLINK": trace.Wipe, "MULTI": trace.Transact}

// scriptAims are what scripts do for a lock: that of the first line whose commands a script has. Nobody puts a single command into a
// script, so it looks first whose the lock is.
var scriptAims = []struct {
	commands []string
	aim      trace.Aim
}{
	{[]string{"HDEL"}, trace.Free}, {[]string{"SET"}, trace.Take}, {[]string{"SETNX"}, trace.Take}, {[]string{"HSET"}, trace.Take},
	{[]string{"DEL", "PUBLISH"}, trace.Leave}, {[]string{"DEL"}, trace.Free}, {[]string{"HINCRBY"}, trace.Enter},
	{[]string{"PEXPIRE"}, trace.Renew}, {[]string{"EXPIRE"}, trace.Renew},
}

var (
	synonyms = map[string]string{"UNLINK": "DEL", "SETEX": "SET", "PSETEX": "SET", "MSET": "SET", "MSETNX": "SET", "GETSET": "SET",
		"HSETNX": "HSET", "HMSET": "HSET"}
	collectionWrite = regexp.MustCompile(`PUSH|POP|MOVE|ADD|REM|ZINCRBY`)
)

func aimOf(s *lua.Script) trace.Aim {
	if s == nil {
		return trace.NoAim
	}
	var commands []string
	for _, name := range s.Commands {
		if collectionWrite.MatchString(name) {
			return trace.NoAim
		} // it may acquire the lock, join a queue or wake a waiter
		commands = append(commands, cmp.Or(synonyms[name], name))
	}
	for _, a := range scriptAims {
		if !slices.ContainsFunc(a.commands, func(c string) bool { return !slices.Contains(commands, c) }) {
			return a.aim
		}
	}
	return trace.NoAim
}

// lives is the time to live that the command gives a key, in milliseconds. What a script gives is told by its answer.
func (m *command) lives() (ms int64) {
	at, unit := 0, int64(1)
	switch m.words[0] {
	case "PEXPIRE":
		at = 2
	case "SET":
		at = slices.Index(m.words, "PX") + 1
		if at == 0 {
			at, unit = slices.Index(m.words, "EX")+1, 1000
		}
	}
	if at > 0 && at < len(m.words) {
		ms, _ = strconv.ParseInt(m.words[at], 10, 64)
	}
	return ms * unit
}

// key is what the command is about, "" if that is no key.
func (m *command) key() string {
	at := 1
	switch m.words[0] {
	case "EVAL", "EVALSHA":
		if at = 3; len(m.words) > 2 && m.words[2] == "0" {
			return ""
		}
	case "WAIT", "MULTI", "SCRIPT", "KEYS", sentinelCommand:
		return ""
	}
	if at < len(m.words) {
		return m.words[at]
	}
	return ""
}

// String is the command as people write it: of a script its title, or else its commands.
func (m *command) String() string {
	if t, ok := rediscmd.ParseTransaction(m.words); ok {
		parts := []string{"MULTI"}
		for _, words := range t.Commands {
			parts = append(parts, newCommand(words, false).String())
		}
		return strings.Join(append(parts, "EXEC"), "; ")
	}
	if m.words[0] == "SCRIPT" && len(m.words) > 2 {
		return "SCRIPT " + m.words[1] + " …"
	}
	if m.op != trace.Command("EVAL") || len(m.words) < 3 {
		return strings.Join(m.words, " ")
	}
	name := "…"
	if s := m.script; s != nil && s.Title != "" {
		name = s.Title
	} else if s != nil && len(s.Commands) > 0 {
		name = strings.Join(s.Commands, " … ")
	}
	return strings.Join(append([]string{m.words[0], strconv.Quote(name)}, m.words[3:]...), " ")
}

func (m *command) Fingerprint(h *sim.Hash) {
	for _, w := range m.words {
		h.String(w)
	}
}

func (m *answer) Tag() trace.Tag {
	t := m.to.Tag()
	t.Again = t.Again && (m.to.aim != trace.Block || m.reply.Kind == redis.Nil)
	if t.Failed = m.reply.Kind == redis.Failure || m.refused() != ""; t.Class == trace.Upkeep {
		t.Class = trace.UpkeepDone
	} else {
		t.Class = trace.Reply
	}
	return t
}

func (m *answer) Describe() trace.Msg {
	t := m.Tag()
	msg := trace.Msg{Class: t.Class, Op: t.Op, Aim: m.to.aim, Again: t.Again, Path: m.to.key(), Text: m.reply.String(), Number: m.reply.Int,
		Err: m.refused()}
	switch {
	case m.reply.Kind == redis.Failure:
		msg.Err = redis.Error(m.reply.Text).Code()
	case m.to.script != nil:
		msg.Number = m.lives
	case m.to.aim == trace.Take: // the 1 of SETNX is not a TTL
		msg.Number = 0
	case (m.to.aim == trace.Block || m.to.aim == trace.Transact) && m.reply.Kind != redis.Nil:
		msg.Number = 1 // it neither timed out nor was aborted
	}
	return msg
}

// refused is why the command has done nothing, although the reply is no error. A script that has not changed its key has refused.
func (m *answer) refused() string {
	if m.to.words[0] == "SET" && m.reply.Kind == redis.Nil || m.to.words[0] == "SETNX" && m.reply.Int == 0 ||
		m.to.script != nil && m.reply.Kind != redis.Failure && !m.wrote {
		return m.to.aim.Refused()
	}
	return ""
}

func (m *answer) Fingerprint(h *sim.Hash) {
	h.String(m.reply.String())
	h.Bool(m.routine)
}

func (m *news) Tag() trace.Tag { return trace.Tag{Class: trace.Notice} }

func (m *news) Describe() trace.Msg {
	return trace.Msg{Class: trace.Notice, Path: m.channel, Text: m.text}
}

func (m *news) Fingerprint(h *sim.Hash) {
	h.String(m.channel)
	h.String(m.text)
}

// Kinds of what servers and sentinels tell each other.
type peerKind uint8

const (
	// Between a master and its replicas; n is an offset, which counts the master's writes.
	join   peerKind = iota // a replica wants to copy its master
	whole                  // all keys, for a replica that begins
	writes                 // what the master has done
	ack                    // how far a replica is
	askAck                 // the master wants to know that now
	// From a sentinel.
	ping
	follow // copy about, or be a master if that is nobody
	// To a sentinel.
	pong // n is the offset, about the master that is copied
	// Between sentinels; about is the master, n an epoch.
	isDown  // do you think so, too?
	down    // yes
	elect   // let me replace it
	vote    // you may
	promote // it has been replaced by about
)

// peerOps are what such messages are called in a trace.
var peerOps = [...]trace.Op{whole: trace.CopyAll, writes: trace.CopyWrite, askAck: trace.AskOffset, follow: trace.Follow,
	isDown: trace.AskDown, down: trace.IsDown, elect: trace.AskVote, vote: trace.GiveVote, promote: trace.NewMaster}

// peer is what a server or sentinel tells another.
type peer struct {
	kind    peerKind
	n       int64
	about   trace.Node
	effects [][]string
	keys    snapshot // of a whole copy
}

func (m *peer) Tag() trace.Tag {
	if slices.Contains([]peerKind{join, ack, ping, pong}, m.kind) {
		return trace.Tag{Class: trace.PeerPing}
	}
	return trace.Tag{Class: trace.Peer}
}

func (m *peer) Describe() trace.Msg {
	msg := trace.Msg{Class: m.Tag().Class, Op: peerOps[m.kind], About: m.about, Number: m.n}
	var all []string
	for _, words := range m.effects {
		all = append(all, strings.Join(words, " "))
	}
	msg.Text = strings.Join(all, "; ")
	if m.kind == follow && m.about == trace.NoNode {
		msg.Op = trace.Promote
	}
	return msg
}

func (m *peer) Fingerprint(h *sim.Hash) {
	h.Int(int64(m.kind))
	h.Int(m.n)
	h.Int(int64(m.about))
	for _, words := range m.effects {
		for _, w := range words {
			h.String(w)
		}
	}
	m.keys.Fingerprint(h)
}

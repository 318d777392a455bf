package tracefile

import (
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	"lockstep/trace"
	"lockstep/trace/fault"
)

// old makes facts of the texts that files of version 1 have in their place.
type old struct {
	t *trace.Trace
	// By event: whose request it was done for, and what that did for a lock on Redis.
	asks []trace.Node
	aims []trace.Aim
	// report is what the server of the newest event said of itself.
	report trace.Report
}

// translate changes an event of version 1 into one of today's.
func (o *old) translate(e *trace.Event) {
	o.note(e)
	switch e.Kind {
	case trace.Send, trace.Recv, trace.Lost:
		o.message(&e.Msg, o.aims[len(o.aims)-1])
	case trace.Expired:
		e.Key, e.Text = e.Text, ""
	case trace.Told:
		e.Text = ""
	case trace.Fault:
		o.fault(e)
	case trace.Work:
		o.says(e)
		e.Work, e.Text = o.work(e.Text), ""
	}
}

// note keeps what an event was done for.
func (o *old) note(e *trace.Event) {
	by, aim := trace.NoNode, trace.NoAim
	if e.Cause >= 0 {
		by, aim = o.asks[e.Cause], o.aims[e.Cause]
	}
	if e.Kind == trace.Recv && (e.Msg.Class == trace.Request || e.Msg.Class == trace.Close) {
		by = e.Peer
	}
	if e.Kind.HasMsg() && e.Msg.Op.IsCommand() && (e.Msg.Class == trace.Request || e.Msg.Class == trace.Upkeep) {
		aim, e.Msg.Number = command(e.Msg.Text)
	}
	o.asks, o.aims = append(o.asks, by), append(o.aims, aim)
}

// maker is who made a znode that the newest event has changed, or made.
func (o *old) maker(server trace.Node, path string) trace.Node {
	if z := o.t.Head().Znodes[trace.ZnodeKey{Server: server, Path: path}]; z.Mode != trace.NoZnode {
		return z.Maker
	}
	return o.asks[len(o.asks)-1]
}

func (o *old) node(name string) trace.Node {
	if n, ok := o.t.NodeNamed(name); ok {
		return n
	}
	return trace.NoNode
}

// server is the one with an id: its place among the servers, from 1 on.
func (o *old) server(id string) trace.Node {
	at, _ := strconv.Atoi(id)
	for n, info := range o.t.Nodes {
		if info.Role == trace.Server {
			if at--; at == 0 {
				return trace.Node(n)
			}
		}
	}
	return trace.NoNode
}

// commands are what those of Redis and scripts did for a lock, and which word behind the key was the time to live.
var commands = map[string]struct {
	aim  trace.Aim
	live int
}{
	"SET": {trace.Take, 0}, "take or re-enter": {trace.Enter, 1}, "PEXPIRE": {trace.Limit, 1}, "renew": {trace.Renew, 1},
	"compare and expire": {trace.Renew, 2}, "compare and delete": {trace.Free, 0}, "leave or free": {trace.Leave, 0},
	"DEL": {trace.Wipe, 0}, "INCR": {trace.Draw, 0}, "WAIT": {trace.Copies, 0}, "SUBSCRIBE": {trace.Listen, 0},
	"UNSUBSCRIBE": {trace.Deafen, 0}, "SENTINEL": {trace.FindMaster, 0},
}

func command(text string) (aim trace.Aim, live int64) {
	name, rest, _ := strings.Cut(text, " ")
	if script, ok := strings.CutPrefix(rest, `"`); ok && name == "EVAL" {
		name, rest, _ = strings.Cut(script, `" `)
	}
	words := strings.Fields(rest)
	c := commands[name]
	for i, word := range words {
		if name == "SET" && word == "PX" {
			c.live = i + 1
		}
	}
	if c.live > 0 && c.live < len(words) {
		live, _ = strconv.ParseInt(words[c.live], 10, 64)
	}
	return c.aim, live
}

var (
	listed   = regexp.MustCompile(`^\[(.*?)(?: …\] (\d+) in all|\])$`)
	watches  = regexp.MustCompile(`^(\d+) data, (\d+) exist, (\d+) child$`)
	token    = regexp.MustCompile(`^\w+ with token (\w+)$`)
	modes    = map[string]trace.ZnodeMode{"ephemeral": trace.EphemeralZnode, "container": trace.ContainerZnode, "ttl": trace.TTLZnode}
	notices  = map[string]trace.Op{"Created": trace.Create, "Deleted": trace.Delete, "DataChanged": trace.Set, "ChildrenChanged": trace.GetChildren}
	answered = map[string]int64{"deleted": 1, "renewed": 1, "it is free": 1}
)

func (o *old) message(m *trace.Msg, aim trace.Aim) {
	text := m.Text
	switch {
	case m.Class == trace.Open || m.Class == trace.Opened:
		m.New, m.Text = text == "new session", ""
	case m.Class == trace.Peer:
		o.peer(m)
	case m.Class == trace.Access || m.Class == trace.Accessed:
		if found := token.FindStringSubmatch(text); found != nil && m.Class == trace.Access {
			m.Number, _ = strconv.ParseInt(found[1], 0, 64)
		}
		m.Text = ""
	case m.Op.IsCommand():
		m.Aim = aim
		if m.Class == trace.Reply || m.Class == trace.UpkeepDone {
			m.Number = answered[text]
			if n, ok := strings.CutPrefix(text, "(integer) "); ok {
				m.Number, _ = strconv.ParseInt(n, 10, 64)
			}
			if lasts, ok := strings.CutPrefix(text, "its lease lasts "); ok {
				d, _ := time.ParseDuration(lasts)
				m.Number = d.Milliseconds()
			}
		}
	case m.Class == trace.Notice && notices[text] != trace.NoOp && strings.HasPrefix(m.Path, "/"):
		m.Op, m.Text = notices[text], ""
	case m.Class == trace.Request && m.Op == trace.Create:
		m.Mode, m.Text = trace.PersistentZnode, ""
		for word := range strings.FieldsSeq(text) {
			m.Append = m.Append || word == "sequential"
			if mode := modes[word]; mode != trace.NoZnode {
				m.Mode = mode
			}
		}
	case m.Class == trace.Reply && m.Op == trace.GetChildren:
		if found := listed.FindStringSubmatch(text); found != nil {
			names := strings.Fields(found[1])
			m.SetNames(names)
			if found[2] != "" {
				m.Number, _ = strconv.ParseInt(found[2], 10, 64)
			}
		}
	case m.Op == trace.SetWatches:
		m.Text = ""
		for _, n := range watches.FindStringSubmatch(text) {
			count, _ := strconv.ParseInt(n, 10, 64)
			m.Number += count
		}
	}
}

// told is how a message or a conclusion was written: a pattern whose groups are whom it was about and numbers.
type told struct {
	pattern func() *regexp.Regexp // compiled on first use
	op      trace.Op
	what    trace.What
}

func form(pattern string, op trace.Op, what trace.What) told {
	return told{sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile("^" + pattern + "$") }), op, what}
}

// Groups: s is a server by its id, n one by its name, b another, e an epoch, c a count, o another, x a session, z a zxid.
var peers = []told{
	form(`vote for (?P<s>\d+) \(epoch (?P<e>\d+), zxid 0x(?P<z>[0-9a-f]+)\), round \d+`, trace.Vote, 0),
	form(`(?:following|leading|looking), leader is (?P<s>\d+), epoch (?P<e>\d+)`, trace.Leads, 0),
	form(`followerInfo, accepted epoch (?P<e>\d+)`, trace.JoinLeader, 0),
	form(`leaderInfo, new epoch (?P<e>\d+)`, trace.NewEpoch, 0),
	form(`ackEpoch, (?:promised before|current epoch (?P<e>\d+)), last 0x(?P<z>[0-9a-f]+)`, trace.AckEpoch, 0),
	form(`diff 0x(?P<z>[0-9a-f]+)`, trace.SendDiff, 0), form(`trunc 0x(?P<z>[0-9a-f]+)`, trace.SendTrunc, 0),
	form(`snap 0x(?P<z>[0-9a-f]+)`, trace.SendSnap, 0), form(`newLeader 0x(?P<z>[0-9a-f]+)`, trace.NewLeader, 0),
	form(`upToDate`, trace.UpToDate, 0), form(`proposal`, trace.Propose, 0), form(`ack`, trace.Ack, 0), form(`commit`, trace.Commit, 0),
	form(`synced`, trace.Synced, 0), form(`close`, trace.Part, 0), form(`forward: .*`, trace.Forward, 0),
	form(`is session 0x(?P<x>[0-9a-f]+) open\?`, trace.AskSession, 0),
	form(`session 0x(?P<x>[0-9a-f]+) is open`, trace.SessionIsOpen, 0), form(`session 0x(?P<x>[0-9a-f]+) is over`, trace.SessionIsOver, 0),
	form(`full copy`, trace.CopyAll, 0), form(`REPLCONF GETACK`, trace.AskOffset, 0), form(`REPLICAOF NO ONE`, trace.Promote, 0),
	form(`REPLICAOF (?P<n>.+)`, trace.Follow, 0), form(`(?P<n>.+) is down\?`, trace.AskDown, 0), form(`(?P<n>.+) is down`, trace.IsDown, 0),
	form(`(?P<n>.+) vote\?, epoch (?P<e>\d+)`, trace.AskVote, 0), form(`(?P<n>.+) vote, epoch (?P<e>\d+)`, trace.GiveVote, 0),
	form(`(?P<n>.+) new master, epoch (?P<e>\d+)`, trace.NewMaster, 0),
}

var works = []told{
	form(`starts`, 0, trace.Starts), form(`set-up`, 0, trace.SetUp), form(`commits 0x(?P<z>[0-9a-f]+)`, 0, trace.Commits),
	form(`says: .*`, 0, trace.Reports), form(`thinks that (?P<n>.+) is down`, 0, trace.Suspects),
	form(`knows that (?P<n>.+) is down: (?P<c>\d+) of (?P<o>\d+) think so`, 0, trace.Agrees), form(`(?P<n>.+) answers again`, 0, trace.Answers),
	form(`wants to replace (?P<n>.+)`, 0, trace.Campaigns), form(`is elected, and chooses (?P<n>.+)`, 0, trace.Chooses),
	form(`finds no replica that could replace (?P<n>.+)`, 0, trace.Despairs), form(`waits for (?P<n>.+) no longer`, 0, trace.Abandons),
	form(`(?P<n>.+) is the master now, instead of (?P<b>.+)`, 0, trace.Replaces),
	form(`deleted (?P<p>.*)`, 0, trace.Vanishes), form(`(?P<p>.*) expires`, 0, trace.KeyExpires),
}

// match finds how a text was written, and gives its groups by name.
func match(text string, forms []told) (told, map[string]string) {
	for _, f := range forms {
		found := f.pattern().FindStringSubmatch(text)
		if found == nil {
			continue
		}
		groups := map[string]string{}
		for i, name := range f.pattern().SubexpNames() {
			groups[name] = found[i]
		}
		return f, groups
	}
	return told{}, nil
}

var said = regexp.MustCompile(`^says: (.*); connected: (.*); watches: (\d+); sessions: (\d+); owners: (\d+)$`)

// says reads what a real server said of itself.
func (o *old) says(e *trace.Event) {
	o.report = trace.Report{}
	found := said.FindStringSubmatch(e.Text)
	if found == nil {
		return
	}
	count := func(i int) int32 { return int32(number(found[i], 10)) }
	o.report = trace.Report{Mode: trace.Refuses, Watches: count(3), Sessions: count(4), Owners: count(5), At: e.At}
	for mode, name := range trace.AllNames().Server {
		if name == found[1] {
			o.report.Mode = trace.ServerMode(mode)
		}
	}
	if o.report.Mode == trace.Refuses {
		o.report.Why = strings.TrimPrefix(found[1], "does not serve: ")
	}
	var clients []trace.Node
	for name := range strings.FieldsSeq(found[2]) {
		clients = append(clients, o.node(name))
	}
	o.report.Connect(clients)
}

func number(digits string, base int) int64 {
	n, _ := strconv.ParseUint(digits, base, 64)
	return int64(n)
}

func (o *old) peer(m *trace.Msg) {
	f, g := match(m.Text, peers)
	if f.op == trace.NoOp { // what a master hands on is written as it did it
		m.Op = trace.CopyWrite
		return
	}
	m.Op, m.Text, m.Number = f.op, "", number(g["e"], 10)
	if g["z"] != "" {
		m.Zxid = number(g["z"], 16)
	}
	switch {
	case g["s"] != "":
		m.About = o.server(g["s"])
	case g["n"] != "":
		m.About = o.node(g["n"])
	case g["x"] != "":
		m.About = o.t.Head().Client(number(g["x"], 16))
	}
}

func (o *old) work(text string) trace.Deed {
	f, g := match(text, works)
	w := trace.Deed{What: f.what, Count: int32(number(g["c"], 10)), Of: int32(number(g["o"], 10)), Number: number(g["z"], 16), Path: g["p"]}
	if g["n"] != "" {
		w.About = o.node(g["n"])
	}
	if g["b"] != "" {
		w.Before = o.node(g["b"])
	}
	return w
}

// fault reads "delay c1 from zk1 by 50ms".
func (o *old) fault(e *trace.Event) {
	for _, word := range fault.Words() {
		if strings.HasPrefix(e.Text, word+" "+o.t.Name(e.Node)) {
			e.Fault, _ = fault.Parse(word)
		}
	}
	if i := strings.LastIndex(e.Text, " by "); i >= 0 && e.Fault.Timed() {
		e.By, _ = time.ParseDuration(e.Text[i+len(" by "):])
	}
	e.Text = ""
}

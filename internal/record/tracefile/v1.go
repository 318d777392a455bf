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

// v1Converter converts the free-form text in version 1 events to typed fields.
type v1Converter struct {
	trace *trace.Trace
	// requesters and purposes are indexed by event number. For an event that a request caused, they hold the client
	// that sent the request and the request's purpose.
	requesters []trace.Node
	purposes   []trace.Purpose
	// report is the server status contained in the latest event, if any.
	report trace.ServerStatus
}

// convert updates a version 1 event to the current representation.
func (c *v1Converter) convert(e *trace.Event) {
	c.recordOrigin(e)
	switch e.Kind {
	case trace.Send, trace.Recv, trace.Lost:
		c.parseMessage(&e.Msg, c.purposes[len(c.purposes)-1])
	case trace.Expired:
		e.Key, e.Text = e.Text, ""
	case trace.SessionUpdate:
		e.Text = ""
	case trace.Fault:
		c.parseFault(e)
	case trace.Work:
		c.parseReport(e)
		e.Work, e.Text = c.parseWork(e.Text), ""
	}
}

// recordOrigin records the client and the purpose of the request that caused e.
func (c *v1Converter) recordOrigin(e *trace.Event) {
	requester, purpose := trace.NoNode, trace.NoPurpose
	if e.Cause >= 0 {
		requester, purpose = c.requesters[e.Cause], c.purposes[e.Cause]
	}
	if e.Kind == trace.Recv && (e.Msg.Class == trace.Request || e.Msg.Class == trace.Close) {
		requester = e.Peer
	}
	if e.Kind.HasMsg() && e.Msg.Op.IsCommand() && (e.Msg.Class == trace.Request || e.Msg.Class == trace.Upkeep) {
		purpose, e.Msg.Number = parseCommand(e.Msg.Text)
	}
	c.requesters, c.purposes = append(c.requesters, requester), append(c.purposes, purpose)
}

// creator returns the client that created the znode at path. If the znode does not exist yet, that is the client whose
// request caused the latest event.
func (c *v1Converter) creator(server trace.Node, path string) trace.Node {
	if z := c.trace.Head().Znodes[trace.ZnodeKey{Server: server, Path: path}]; z.Mode != trace.NoZnode {
		return z.Creator
	}
	return c.requesters[len(c.requesters)-1]
}

func (c *v1Converter) node(name string) trace.Node {
	return c.trace.Lookup(name)
}

// server returns the server with the given ID, which is its 1-based position among the servers.
func (c *v1Converter) server(id string) trace.Node {
	at, _ := strconv.Atoi(id)
	for n, info := range c.trace.Nodes {
		if info.Role == trace.Server {
			at--
			if at == 0 {
				return trace.Node(n)
			}
		}
	}
	return trace.NoNode
}

// commands maps each Redis command or script title to its purpose and to the index of its TTL argument. The key has
// index 0, so an index of 0 means that there is no fixed TTL argument.
var commands = map[string]struct {
	purpose trace.Purpose
	ttlArg  int
}{
	"SET": {trace.Take, 0}, "take or re-enter": {trace.TakeReentrant, 1}, "PEXPIRE": {trace.SetTTL, 1}, "renew": {trace.Renew, 1},
	"compare and expire": {trace.Renew, 2}, "compare and delete": {trace.Free, 0}, "leave or free": {trace.FreeAndPublish, 0},
	"DEL": {trace.ForceDelete, 0}, "INCR": {trace.Increment, 0}, "WAIT": {trace.WaitForReplicas, 0}, "SUBSCRIBE": {trace.Subscribe, 0},
	"UNSUBSCRIBE": {trace.Unsubscribe, 0}, "SENTINEL": {trace.FindMaster, 0},
}

func parseCommand(text string) (purpose trace.Purpose, ttl int64) {
	name, rest, _ := strings.Cut(text, " ")
	if script, ok := strings.CutPrefix(rest, `"`); ok && name == "EVAL" {
		name, rest, _ = strings.Cut(script, `" `)
	}
	args := strings.Fields(rest)
	info := commands[name]
	for i, arg := range args {
		if name == "SET" && arg == "PX" {
			info.ttlArg = i + 1
		}
	}
	if info.ttlArg > 0 && info.ttlArg < len(args) {
		ttl, _ = strconv.ParseInt(args[info.ttlArg], 10, 64)
	}
	return info.purpose, ttl
}

var (
	childrenPattern = regexp.MustCompile(`^\[(.*?)(?: …\] (\d+) in all|\])$`)
	watchesPattern  = regexp.MustCompile(`^(\d+) data, (\d+) exist, (\d+) child$`)
	tokenPattern    = regexp.MustCompile(`^\w+ with token (\w+)$`)
	znodeModes      = map[string]trace.ZnodeMode{"ephemeral": trace.EphemeralZnode, "container": trace.ContainerZnode, "ttl": trace.TTLZnode}
	noticeOps       = map[string]trace.Op{"Created": trace.Create, "Deleted": trace.Delete, "DataChanged": trace.Set, "ChildrenChanged": trace.GetChildren}
	replyValues     = map[string]int64{"deleted": 1, "renewed": 1, "it is free": 1}
)

func (c *v1Converter) parseMessage(m *trace.Msg, purpose trace.Purpose) {
	text := m.Text
	switch {
	case m.Class == trace.Open || m.Class == trace.Opened:
		m.New, m.Text = text == "new session", ""
	case m.Class == trace.Peer:
		c.parsePeerMessage(m)
	case m.Class == trace.Access || m.Class == trace.Accessed:
		if found := tokenPattern.FindStringSubmatch(text); found != nil && m.Class == trace.Access {
			m.Number, _ = strconv.ParseInt(found[1], 0, 64)
		}
		m.Text = ""
	case m.Op.IsCommand():
		m.Purpose = purpose
		if m.Class == trace.Reply || m.Class == trace.UpkeepDone {
			m.Number = replyValues[text]
			if n, ok := strings.CutPrefix(text, "(integer) "); ok {
				m.Number, _ = strconv.ParseInt(n, 10, 64)
			}
			if lease, ok := strings.CutPrefix(text, "its lease lasts "); ok {
				d, _ := time.ParseDuration(lease)
				m.Number = d.Milliseconds()
			}
		}
	case m.Class == trace.Notice && noticeOps[text] != trace.NoOp && strings.HasPrefix(m.Path, "/"):
		m.Op, m.Text = noticeOps[text], ""
	case m.Class == trace.Request && m.Op == trace.Create:
		m.Mode, m.Text = trace.PersistentZnode, ""
		for word := range strings.FieldsSeq(text) {
			m.Append = m.Append || word == "sequential"
			if mode := znodeModes[word]; mode != trace.NoZnode {
				m.Mode = mode
			}
		}
	case m.Class == trace.Reply && m.Op == trace.GetChildren:
		if found := childrenPattern.FindStringSubmatch(text); found != nil {
			names := strings.Fields(found[1])
			m.SetChildren(names)
			if found[2] != "" {
				m.Number, _ = strconv.ParseInt(found[2], 10, 64)
			}
		}
	case m.Op == trace.SetWatches:
		m.Text = ""
		for _, n := range watchesPattern.FindStringSubmatch(text) {
			count, _ := strconv.ParseInt(n, 10, 64)
			m.Number += count
		}
	}
}

// A textFormat describes the version 1 text of a server-to-server message or a Work event. The pattern's named groups
// capture nodes and numbers.
type textFormat struct {
	pattern  func() *regexp.Regexp // compiled on first use
	op       trace.Op
	workKind trace.WorkKind
}

func newTextFormat(pattern string, op trace.Op, kind trace.WorkKind) textFormat {
	return textFormat{sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile("^" + pattern + "$") }), op, kind}
}

// peerFormats lists the formats of server-to-server messages. In these patterns and in workFormats, the named groups
// are s (server ID), n (node name), b (previous master), e (epoch), c (count), o (total), p (path), x (session ID) and
// z (zxid).
var peerFormats = []textFormat{
	newTextFormat(`vote for (?P<s>\d+) \(epoch (?P<e>\d+), zxid 0x(?P<z>[0-9a-f]+)\), round \d+`, trace.Vote, 0),
	newTextFormat(`(?:following|leading|looking), leader is (?P<s>\d+), epoch (?P<e>\d+)`, trace.AnnounceLeader, 0),
	newTextFormat(`followerInfo, accepted epoch (?P<e>\d+)`, trace.JoinLeader, 0),
	newTextFormat(`leaderInfo, new epoch (?P<e>\d+)`, trace.NewEpoch, 0),
	newTextFormat(`ackEpoch, (?:promised before|current epoch (?P<e>\d+)), last 0x(?P<z>[0-9a-f]+)`, trace.AckEpoch, 0),
	newTextFormat(`diff 0x(?P<z>[0-9a-f]+)`, trace.SendDiff, 0), newTextFormat(`trunc 0x(?P<z>[0-9a-f]+)`, trace.SendTrunc, 0),
	newTextFormat(`snap 0x(?P<z>[0-9a-f]+)`, trace.SendSnap, 0), newTextFormat(`newLeader 0x(?P<z>[0-9a-f]+)`, trace.NewLeader, 0),
	newTextFormat(`upToDate`, trace.UpToDate, 0), newTextFormat(`proposal`, trace.Propose, 0), newTextFormat(`ack`, trace.Ack, 0), newTextFormat(`commit`, trace.Commit, 0),
	newTextFormat(`synced`, trace.Synced, 0), newTextFormat(`close`, trace.PeerClose, 0), newTextFormat(`forward: .*`, trace.Forward, 0),
	newTextFormat(`is session 0x(?P<x>[0-9a-f]+) open\?`, trace.AskSession, 0),
	newTextFormat(`session 0x(?P<x>[0-9a-f]+) is open`, trace.SessionIsOpen, 0), newTextFormat(`session 0x(?P<x>[0-9a-f]+) is over`, trace.SessionIsOver, 0),
	newTextFormat(`full copy`, trace.CopyAll, 0), newTextFormat(`REPLCONF GETACK`, trace.AskOffset, 0), newTextFormat(`REPLICAOF NO ONE`, trace.Promote, 0),
	newTextFormat(`REPLICAOF (?P<n>.+)`, trace.Follow, 0), newTextFormat(`(?P<n>.+) is down\?`, trace.AskDown, 0), newTextFormat(`(?P<n>.+) is down`, trace.IsDown, 0),
	newTextFormat(`(?P<n>.+) vote\?, epoch (?P<e>\d+)`, trace.AskVote, 0), newTextFormat(`(?P<n>.+) vote, epoch (?P<e>\d+)`, trace.GiveVote, 0),
	newTextFormat(`(?P<n>.+) new master, epoch (?P<e>\d+)`, trace.NewMaster, 0),
}

var workFormats = []textFormat{
	newTextFormat(`starts`, 0, trace.Starts), newTextFormat(`set-up`, 0, trace.SetUp), newTextFormat(`commits 0x(?P<z>[0-9a-f]+)`, 0, trace.Commits),
	newTextFormat(`says: .*`, 0, trace.Reports), newTextFormat(`thinks that (?P<n>.+) is down`, 0, trace.Suspects),
	newTextFormat(`knows that (?P<n>.+) is down: (?P<c>\d+) of (?P<o>\d+) think so`, 0, trace.Agrees), newTextFormat(`(?P<n>.+) answers again`, 0, trace.Answers),
	newTextFormat(`wants to replace (?P<n>.+)`, 0, trace.Campaigns), newTextFormat(`is elected, and chooses (?P<n>.+)`, 0, trace.Chooses),
	newTextFormat(`finds no replica that could replace (?P<n>.+)`, 0, trace.FindsNoReplica), newTextFormat(`waits for (?P<n>.+) no longer`, 0, trace.Abandons),
	newTextFormat(`(?P<n>.+) is the master now, instead of (?P<b>.+)`, 0, trace.Replaces),
	newTextFormat(`deleted (?P<p>.*)`, 0, trace.ZnodeDeleted), newTextFormat(`(?P<p>.*) expires`, 0, trace.KeyExpires),
}

// matchFormat returns the first format that matches text, and the captured groups by name. It returns the zero
// textFormat if none matches.
func matchFormat(text string, formats []textFormat) (textFormat, map[string]string) {
	for _, f := range formats {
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
	return textFormat{}, nil
}

var reportPattern = regexp.MustCompile(`^says: (.*); connected: (.*); watches: (\d+); sessions: (\d+); owners: (\d+)$`)

// parseReport sets c.report from the status text of a real server, or clears it if e has none.
func (c *v1Converter) parseReport(e *trace.Event) {
	c.report = trace.ServerStatus{}
	found := reportPattern.FindStringSubmatch(e.Text)
	if found == nil {
		return
	}
	count := func(i int) int32 { return int32(parseNumber(found[i], 10)) }
	c.report = trace.ServerStatus{Mode: trace.Refuses, Watches: count(3), Sessions: count(4), Owners: count(5), At: e.At}
	for mode, name := range trace.AllEnumNames().Server {
		if name == found[1] {
			c.report.Mode = trace.ServerMode(mode)
		}
	}
	if c.report.Mode == trace.Refuses {
		c.report.Reason = strings.TrimPrefix(found[1], "does not serve: ")
	}
	var clients []trace.Node
	for name := range strings.FieldsSeq(found[2]) {
		clients = append(clients, c.node(name))
	}
	c.report.SetConnected(clients)
}

func parseNumber(digits string, base int) int64 {
	n, _ := strconv.ParseUint(digits, base, 64)
	return int64(n)
}

func (c *v1Converter) parsePeerMessage(m *trace.Msg) {
	f, g := matchFormat(m.Text, peerFormats)
	if f.op == trace.NoOp { // text that matches no format is a replicated write
		m.Op = trace.CopyWrite
		return
	}
	m.Op, m.Text, m.Number = f.op, "", parseNumber(g["e"], 10)
	if g["z"] != "" {
		m.Zxid = parseNumber(g["z"], 16)
	}
	switch {
	case g["s"] != "":
		m.About = c.server(g["s"])
	case g["n"] != "":
		m.About = c.node(g["n"])
	case g["x"] != "":
		m.About = c.trace.Head().Client(parseNumber(g["x"], 16))
	}
}

func (c *v1Converter) parseWork(text string) trace.WorkInfo {
	f, g := matchFormat(text, workFormats)
	w := trace.WorkInfo{Kind: f.workKind, Count: int32(parseNumber(g["c"], 10)), Of: int32(parseNumber(g["o"], 10)), Number: parseNumber(g["z"], 16), Path: g["p"]}
	if g["n"] != "" {
		w.About = c.node(g["n"])
	}
	if g["b"] != "" {
		w.Before = c.node(g["b"])
	}
	return w
}

// parseFault parses a fault such as "delay c1 from zk1 by 50ms".
func (c *v1Converter) parseFault(e *trace.Event) {
	for _, word := range fault.Words() {
		if strings.HasPrefix(e.Text, word+" "+c.trace.Name(e.Node)) {
			e.Fault, _ = fault.Parse(word)
		}
	}
	if _, by, ok := strings.CutLast(e.Text, " by "); ok && e.Fault.Timed() {
		e.By, _ = time.ParseDuration(by)
	}
	e.Text = ""
}

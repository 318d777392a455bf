package zkserver

import (
	"net"
	"strconv"
	"time"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/text/termtext"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zktrace"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// RecordLimits bounds the size of a recording. Recording stops when a limit is reached.
type RecordLimits struct{ Events, Clients, Locks int }

// A recorder builds a trace of the server's activity. Each session counts as a separate client, because there is no way
// to recognize a client that returns with a new session. A client's message is recorded as sent when it arrives, and
// the server's message is recorded as received when it is handed to the network.
//
// A recorder is guarded by the server's mutex. The server's recorder is nil when it is not recording, and the most
// widely used methods accept a nil receiver.
type recorder struct {
	server       *Server
	trace        *trace.Trace
	limits       RecordLimits
	node         trace.Node              // trace node of the server
	bySession    map[int64]*tracedClient // keyed by session ID
	byNode       []*tracedClient         // indexed by trace node; nil for the server
	requester    trace.Node              // client whose request is being processed, or NoNode
	cause        int                     // index of the event that caused the events being recorded, or -1
	forcedExpiry bool                    // the current cause is an injected expiry
	marksRepeat  bool                    // the request being processed, and its reply, are marked as repeats
	deferred     []*trace.Event          // arrivals and losses to record at the next flush
	narration    string                  // narration to record at the next flush

	// sawOwned holds each pair of client and path for which the client accessed the znode while another session owned
	// it.
	sawOwned      map[clientPath]bool
	nonSequential map[string]bool // ephemeral znodes that end in digits but are not sequential
}

// A tracedClient is a client in the recording.
type tracedClient struct {
	node        trace.Node
	session     int64
	timeout     int32
	lastContact int // index of the event for the arrival of the client's latest message
}

// Record starts recording, with text as the opening narration. It must be called before any client connects.
func (s *Server) Record(limits RecordLimits, text string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	r := &recorder{server: s, trace: trace.New(true), limits: limits, bySession: map[int64]*tracedClient{}, byNode: []*tracedClient{nil}, requester: trace.NoNode, cause: -1}
	r.sawOwned, r.nonSequential = map[clientPath]bool{}, map[string]bool{}
	r.node = r.trace.AddNode(serverNodeName, trace.Server)
	s.recorder, s.lastRecorder = r, r
	s.backend.observe(r)
	r.narrate(text)
}

// RecordData makes a recording include the start of each znode's data, which it otherwise omits. It must be called before any
// client connects.
func (s *Server) RecordData() { s.recordsData = true }

// Recorded returns a snapshot of the recording. It also reports whether recording has stopped because a limit was
// reached.
func (s *Server) Recorded() (t *trace.Trace, full bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.lastRecorder.trace.Snapshot(), s.recorder == nil
}

func (r *recorder) add(e trace.Event) int {
	e.At = trace.Time(time.Since(r.server.startTime))
	e.Msg.Path, e.Msg.Text, e.Work.Path = printable(e.Msg.Path), printable(e.Msg.Text), printable(e.Work.Path)
	if carriesData(&e.Msg) && !r.server.recordsData {
		e.Msg.Text = ""
	}
	return r.trace.Add(&e)
}

// carriesData reports whether the text of m is znode data. Data may be secret, and recordings are attached to bug reports.
func carriesData(m *trace.Msg) bool {
	isCreateRequest := m.Op == trace.Create && m.Class == trace.Request // the reply holds the path, not the data
	return m.Op == trace.Get || m.Op == trace.Set || isCreateRequest
}

// printable is applied to paths. A client can put control characters in them, but a trace that has any cannot be saved.
func printable(text string) string { return termtext.Escape(text) }

// serverNodeName is the server's name in a recording.
const serverNodeName = "zk"

// clientByName returns the client with the given name in the recording, or nil.
func (r *recorder) clientByName(name string) *tracedClient {
	if r == nil {
		return nil
	}
	if n, ok := r.trace.NodeNamed(name); ok {
		return r.byNode[n]
	}
	return nil
}

func (r *recorder) narrate(text string) {
	r.add(trace.Event{Kind: trace.Say, Node: trace.NoNode, Peer: trace.NoNode, Cause: -1, Text: text})
}

// flush records the deferred events at the end of an operation, and stops recording if a limit has been reached.
func (r *recorder) flush() {
	if r == nil {
		return
	}
	for _, e := range r.deferred {
		r.recordArrival(e)
	}
	clear(r.deferred)
	r.deferred, r.requester, r.cause = r.deferred[:0], trace.NoNode, -1
	if r.narration != "" {
		r.narrate(r.narration)
		r.narration = ""
	}
	if r.trace.Len() >= r.limits.Events || len(r.trace.Nodes) > r.limits.Clients || len(r.trace.Permits) >= r.limits.Locks {
		r.server.recorder = nil
		r.server.backend.observe(nil)
	}
}

// recordReceive records a message from a client, and either its arrival or its loss.
func (r *recorder) recordReceive(c *tracedClient, m trace.Msg, lost bool) {
	m.Again = r.marksRepeat
	e := trace.Event{Kind: trace.Send, Node: c.node, Peer: r.node, Cause: -1, Msg: m}
	e.Cause = r.add(e)
	e.Kind, e.Node, e.Peer = trace.Recv, r.node, c.node
	if lost {
		e.Kind = trace.Lost
		r.add(e)
		return
	}
	r.cause = r.add(e)
	r.requester, c.lastContact = c.node, r.cause
	r.detectContention(c, m)
}

// recordSend records that a message was sent to a client. It returns the matching arrival event, which is not yet
// recorded.
func (r *recorder) recordSend(c *tracedClient, m trace.Msg) *trace.Event {
	m.Again = r.marksRepeat && m.Class == trace.Reply
	sent := r.add(trace.Event{Kind: trace.Send, Node: r.node, Peer: c.node, Cause: r.cause, Msg: m})
	return &trace.Event{Kind: trace.Recv, Node: c.node, Peer: r.node, Cause: sent, Msg: m}
}

// recordArrival records that a message reached its client or was lost.
func (r *recorder) recordArrival(e *trace.Event) {
	at := r.add(*e)
	if e.Kind == trace.Lost {
		return
	}
	switch e.Msg.Class {
	case trace.Opened:
		if e.Msg.Err != "" {
			r.recordView(e.Node, at, trace.SessionExpired)
		} else {
			r.recordView(e.Node, at, trace.Connected)
		}
	case trace.Closed:
		r.recordView(e.Node, at, trace.SessionClosed)
	case trace.Hangup:
		r.recordView(e.Node, at, trace.Disconnected)
	}
}

// queueDelivery marks a message as handed to the network. Its arrival is recorded at the next flush.
func (r *recorder) queueDelivery(e *trace.Event) {
	if r != nil && e != nil {
		r.deferred = append(r.deferred, e)
	}
}

// queueLoss marks a message as lost. The loss is recorded at the next flush.
func (r *recorder) queueLoss(e *trace.Event) {
	if r != nil && e != nil {
		e.Kind = trace.Lost
		r.deferred = append(r.deferred, e)
	}
}

// recordDisconnect records that a connection was closed by the client or by the server.
func (r *recorder) recordDisconnect(c *tracedClient, byClient bool) {
	if r == nil {
		return
	}
	if byClient {
		last := c.lastContact
		r.recordReceive(c, trace.Msg{Class: trace.Hangup}, false)
		c.lastContact = last // a disconnect does not count as contact from the client
		r.recordView(c.node, r.cause, trace.Disconnected)
	} else {
		r.queueDelivery(r.recordSend(c, trace.Msg{Class: trace.Hangup}))
	}
}

// recordView records a change in the session state that a client sees, such as connected or disconnected. It ignores a
// disconnect unless the client was connected.
func (r *recorder) recordView(client trace.Node, cause int, v trace.ConnState) {
	p := r.trace.Head().Procs[client]
	if v == trace.Disconnected && p.ConnState != trace.Connected {
		return
	}
	r.add(trace.Event{Kind: trace.SessionUpdate, Node: client, Peer: r.node, Cause: cause})
	p.ConnState = v
	if v == trace.Connected {
		p.Session = r.byNode[client].session
	}
	r.trace.SetProc(client, p)
}

// recordConnect records a client's request to open or resume a session.
func (r *recorder) recordConnect(from net.Addr, req *wire.ConnectRequest) *tracedClient {
	c := r.bySession[req.Session]
	if c == nil {
		c = r.addClient(req.Session)
		r.narrate(clientConnectedMsg(r.trace.Name(c.node), from))
		r.trace.SetProc(c.node, trace.Proc{ConnState: trace.Connecting})
	}
	r.recordReceive(c, zktrace.Open(req), false)
	return c
}

// addClient adds a client with the given session ID to the trace. The ID is 0 if the client has no session yet.
func (r *recorder) addClient(session int64) *tracedClient {
	c := &tracedClient{node: r.trace.AddNode("c"+strconv.Itoa(len(r.trace.Nodes)), trace.Process), session: session}
	r.byNode = append(r.byNode, c)
	if session != 0 {
		r.bySession[session] = c
	}
	return c
}

// recordSessionOpen records that a session was opened or resumed.
func (r *recorder) recordSessionOpen(c *tracedClient, reply *wire.ConnectReply, deadline int64) {
	if c != nil {
		r.bySession[reply.Session] = c
		c.session, c.timeout = reply.Session, reply.Timeout
		r.SessionMoved(reply.Session, deadline)
	}
}

// recordFault records a fault on a session, on all sessions or on the server.
func (r *recorder) recordFault(kind fault.Kind, session int64, delay time.Duration) {
	if r == nil {
		return
	}
	r.forcedExpiry = kind == fault.Expire
	if kind == fault.Crash || kind == fault.Restart {
		r.cause = r.add(trace.Event{Kind: trace.Fault, Node: r.node, Peer: trace.NoNode, Cause: -1, Fault: kind})
		life := trace.Alive
		if kind == fault.Crash {
			life = trace.Crashed
		}
		r.trace.SetProc(r.node, trace.Proc{Health: life})
		return
	}
	for _, c := range r.byNode[1:] {
		key := trace.NewLinkKey(c.node, r.node)
		open := r.trace.Head().Sessions[c.session].State == trace.SessionOpen
		if session != c.session && (session != allSessions || !open && r.trace.Head().Links[key] == trace.Link{}) {
			continue
		}
		r.cause = r.add(trace.Event{Kind: trace.Fault, Node: c.node, Peer: r.node, Cause: -1, Fault: kind, By: delay})
		if kind.OnLink() {
			l := r.server.link(c.session)
			r.trace.SetLink(key, trace.Link{Partitioned: l.Cut, Delay: trace.Time(l.Delay)})
		}
	}
}

// sessionExpiring records an expiry reported by the core. Its cause is the injected fault, if any, or else the client's
// last message.
func (r *recorder) sessionExpiring(session int64) {
	if r == nil || r.bySession[session] == nil {
		return
	}
	cause := r.cause
	if !r.forcedExpiry {
		cause = r.bySession[session].lastContact
	}
	r.forcedExpiry = false
	r.recordExpiry(session, trace.Event{Cause: cause})
}

// recordExpiry records a session's expiry, using e as a template for the event.
func (r *recorder) recordExpiry(session int64, e trace.Event) {
	e.Kind, e.Node, e.Peer = trace.Expired, r.node, r.bySession[session].node
	r.cause = r.add(e)
	r.SessionEnded(session, true)
}

// recordWork records something that the server does by itself.
func (r *recorder) recordWork(work trace.WorkInfo) {
	r.add(trace.Event{Kind: trace.Work, Node: r.node, Peer: trace.NoNode, Cause: -1, Work: work})
}

// The following methods implement zkcore.Observer.

func (r *recorder) ZnodeChanged(z *zkcore.Znode) {
	if path := printable(z.Path); path != z.Path {
		escaped := *z
		escaped.Path, z = path, &escaped
	}
	zktrace.Znode(r.trace, r.node, r.requester, z)
	if z.Mode == zk.Ephemeral && r.requester != trace.NoNode {
		r.inferLock(r.requester, z.Path)
	}
}

func (r *recorder) ZnodeDeleted(path string) {
	r.trace.SetZnode(r.node, printable(path), trace.Znode{})
}

func (r *recorder) WatchArmed(session int64, path string, kind zkcore.WatchKind, mode zkcore.WatchMode) {
	zktrace.AddWatch(r.trace, r.node, session, printable(path), kind, mode)
}

func (r *recorder) WatchGone(session int64, path string, kind zkcore.WatchKind) {
	zktrace.RemoveWatch(r.trace, r.node, session, printable(path), kind)
}

// WatchModeGone replaces WatchGone if a session can have watches of several modes on one path.
func (r *recorder) WatchModeGone(session int64, path string, kind zkcore.WatchKind, mode zkcore.WatchMode) {
	gone := []trace.WatchKind{trace.DataWatch, trace.ExistWatch}
	switch {
	case mode == zkcore.Persistent:
		gone = []trace.WatchKind{trace.PersistentWatch}
	case mode == zkcore.Recursive:
		gone = []trace.WatchKind{trace.RecursiveWatch}
	case kind == zkcore.ChildWatch:
		gone = []trace.WatchKind{trace.ChildWatch}
	}
	for _, k := range gone {
		r.trace.SetWatch(trace.WatchKey{Server: r.node, Session: session, Path: printable(path), Kind: k}, false)
	}
}

func (r *recorder) SessionOpened(int64, int32, int64) {}

func (r *recorder) SessionMoved(session int64, deadline int64) {
	r.setSessionState(session, trace.SessionOpen, deadline)
}

func (r *recorder) SessionEnded(session int64, expired bool) {
	state := trace.SessionEnded
	if expired {
		state = trace.SessionTimeout
	}
	r.setSessionState(session, state, 0)
}

func (r *recorder) setSessionState(session int64, state trace.SessionState, deadline int64) {
	if c := r.bySession[session]; c != nil {
		r.trace.SetSession(session, trace.Session{State: state, Client: c.node, Timeout: c.timeout, Deadline: trace.Time(deadline) * 1e6})
	}
}

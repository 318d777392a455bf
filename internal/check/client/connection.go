package client

import (
	"slices"

	"lockstep/internal/check/store"
	"lockstep/internal/zookeeper/wire"
	"lockstep/trace"
	"lockstep/zk"
)

// connection is the state that a client library keeps about its connection to the server.
type connection struct {
	calls []*call // requests awaiting a reply, oldest first
	inbox []Input // messages that the server has sent but the client has not received
	// connected reports whether the ZooKeeper session is connected. For other services, it reports whether the server
	// has responded on the current connection.
	connected     bool
	lostWhileIdle bool // the database connection broke between two statements
	hungUp        bool // the server has closed the connection, but the client has not noticed

	pop                       *blockedPop
	watches                   []*source
	subscriptions             []*subscription
	sessionLost, disconnected source // sources returned by zk.Client.Lost and zk.Client.Disconnected

	session      int64 // ZooKeeper session ID; see Input.Session
	reconnected  bool  // the session has reconnected; set only if Visibility.Reconnection is true
	renews       bool  // see State.Renews
	inDoubt      int   // number of calls that fail if the session is resumed, and are sent again if it is renewed
	stateWatches []*source
}

type call struct {
	task         *task
	request      *store.Request
	key          string
	watch        *source
	reply        *store.Message
	hasTimestamp bool // the request carries a fresh reading of the wall clock
}

func (p *process) receive() {
	if p.hungUp {
		p.disconnect()
		return
	}
	in := p.inbox[0]
	p.inbox = p.inbox[1:]
	if in.Kind == Notify {
		p.notify(in.Message)
		return
	}
	c := p.calls[0]
	p.calls = p.calls[1:]
	p.connected = true
	c.reply = in.Message
	p.ready = append(p.ready, c.task)
	if w := c.watch; w != nil {
		if w.kind == dataWatch && c.reply.Err == zk.ErrNoNode {
			w.kind = existWatch
		}
		p.watches = append(p.watches, w)
	}
	if _, closes := c.request.ZK.(*wire.CloseRequest); closes {
		p.endSession(trace.SessionClosed)
	}
}

// dropRepeatedNotification keeps the inbox finite while another client keeps changing a znode. A watch fires only once,
// and only a reply sets a new one. Of the equal notifications since the last reply, the first and the one that is about
// to arrive are therefore enough.
func (p *process) dropRepeatedNotification(in Input) {
	var copies []int
	for k, queued := range p.inbox {
		if queued.Kind == Reply {
			copies = nil
		} else if queued.Message == in.Message {
			copies = append(copies, k)
		}
	}
	if len(copies) > 1 {
		p.inbox = slices.Delete(p.inbox, copies[1], copies[1]+1)
	}
}

func (p *process) notify(m *store.Message) {
	for _, s := range p.subscriptions {
		if s.name == m.Topic && !s.ended {
			p.fire(s.source)
		}
	}
	for _, w := range p.watches {
		if w.name == m.Topic && w.isTriggeredBy(m.Event) {
			// An existence watch does not fire if the znode is created and deleted again while the client is offline.
			w.missed = w.kind != existWatch || m.Event != zk.EventDeleted
		}
		if w.name == m.Topic && w.missed && p.Visible.EventTypes {
			w.event = w.eventType(m.Event)
		}
	}
	if p.connected {
		p.fireWatches()
	}
}

// isTriggeredBy reports whether an event on the watched znode triggers this kind of watch.
func (s *source) isTriggeredBy(event zk.EventType) bool {
	switch event {
	case zk.EventDeleted:
		return true
	case zk.EventChildrenChanged:
		return s.kind == childWatch
	}
	return s.kind != childWatch
}

func (p *process) fireWatches() {
	for _, w := range p.watches {
		if w.missed {
			w.missed = false
			p.fire(w)
		}
	}
	p.watches = slices.DeleteFunc(p.watches, func(w *source) bool { return w.signals > 0 })
}

func (p *process) failCalls(reply *store.Message) {
	for _, c := range p.calls {
		c.reply = reply
		p.ready = append(p.ready, c.task)
	}
	p.calls = nil
}

func (p *process) disconnect() {
	p.hungUp = false
	if p.Service.Sessions {
		if !p.connected {
			return
		}
		p.setView(trace.Disconnected)
	}
	betweenStatements := p.Service.Transactions && p.connected && len(p.calls) == 0
	p.lostWhileIdle = p.lostWhileIdle || betweenStatements
	p.connected = false
	p.abortBlockingPop()
	if p.renews {
		p.inDoubt = len(p.calls)
	} else {
		p.failCalls(nil)
	}
	for _, s := range p.subscriptions {
		if !s.ended {
			s.ended = true
			p.fire(s.source)
		}
	}
	for _, in := range p.inbox {
		if in.Kind == Notify {
			p.notify(in.Message) // ZooKeeper resends the notification after a reconnect
		}
	}
	p.inbox = nil
	if p.Service.Sessions {
		p.fire(&p.disconnected)
	}
}

func (p *process) reconnect(expired bool, session int64) {
	for len(p.inbox) > 0 {
		p.receive()
	}
	if expired && p.renews {
		p.discardSession()
		return
	}
	if expired {
		p.endSession(trace.SessionExpired)
		return
	}
	p.session = session
	p.setView(trace.Connected)
	p.failCallsInDoubt()
	p.connected = true
	p.disconnected.signals = 0
	p.fireWatches()
}

// discardSession handles an expiry after which the client continues. Its watches fire without an event type, and its
// requests wait for the new session, which the next Reconnect opens.
func (p *process) discardSession() {
	p.setView(trace.SessionExpired)
	p.session = 0
	p.inDoubt = 0
	for _, w := range p.watches {
		w.missed = true
		w.event = 0
	}
	p.fireWatches()
}

// failCallsInDoubt reports a connection loss to the calls that were unanswered when the connection broke.
func (p *process) failCallsInDoubt() {
	for _, c := range p.calls[:p.inDoubt] {
		p.ready = append(p.ready, c.task)
	}
	p.calls = p.calls[p.inDoubt:]
	p.inDoubt = 0
}

// isOffline reports whether a ZooKeeper client has to connect, either to resume its session or to open a new one.
func (p *process) isOffline() bool {
	return p.proc.ConnState == trace.Disconnected || p.proc.Reopening
}

func (p *process) endSession(view trace.ConnState) {
	p.setView(view)
	p.inDoubt = 0
	p.connected = false
	p.disconnected.signals = 0
	p.inbox = nil
	p.failCalls(&store.Message{Err: p.sessionError()})
	for _, w := range p.watches {
		w.ended = true
		w.missed = true
	}
	p.fireWatches()
	p.fire(&p.sessionLost)
}

// sessionError returns the error that every request fails with once the session has expired or been closed, or nil
// if the client can still send requests.
func (p *process) sessionError() error {
	switch p.proc.ConnState {
	case trace.SessionExpired:
		if !p.renews {
			return zk.ErrSessionExpired
		}
	case trace.SessionClosed:
		return zk.ErrSessionClosing
	}
	return nil
}

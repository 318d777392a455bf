package sim

import (
	"errors"
	"slices"
	"time"

	"lockstep/internal/record/recipelog"
	"lockstep/trace"
)

// This file implements request/response calls, which let a process query any node without a client library.
//
// A process has one connection per node, and responses arrive in request order. The first request opens the connection,
// and later requests are held until its response arrives. Otherwise, if a partition dropped the first request, the
// response to a later one would be mistaken for it.

// A Request is a message from a process to a node. The node either sends a [Response] with the same Conn or closes the
// connection.
type Request struct {
	Conn  int
	First bool // whether this is the first request on the connection
	Message
}

// Opens implements [Opener].
func (r *Request) Opens() (conn int, ok bool) { return r.Conn, r.First }

// A Response answers the oldest outstanding [Request] on a connection.
type Response struct {
	Conn int
	Message
}

// A Push is an unsolicited message from a node to a process that listens on the topic. See [Runtime.Listen].
type Push struct {
	Conn  int
	Topic string
	Message
}

// Errors returned by [Runtime.Request]. In both cases, the node may or may not have executed the request.
var (
	ErrConnectionLost = errors.New("connection lost or refused")
	ErrTimeout        = errors.New("request timed out")
)

// An rpcConn is the state of a process's connection to one node.
type rpcConn struct {
	peer          trace.Node
	conn          int // connection number, or 0 if there is no connection
	established   bool
	pending       []pendingRequest
	subscriptions []subscription
}

// A pendingRequest is a request that awaits its response.
type pendingRequest struct {
	task int
	id   int64 // unique among the requests of the process
	msg  Message
}

// A subscription maps a topic to the source that its messages fire.
type subscription struct {
	topic  string
	source uint32
}

// Request sends m to a node and waits for the response. If the timeout passes first, it closes the connection and
// returns [ErrTimeout]. A timeout of 0 means no limit.
func (r *Runtime) Request(to trace.Node, m Message, timeout time.Duration) (Message, error) {
	switch a := r.Call(&rpcRequest{to, m, timeout}).(type) {
	case rpcFailure:
		if a.timedOut {
			return nil, ErrTimeout
		}
		return nil, ErrConnectionLost
	default:
		return a.(Message), nil
	}
}

// Connected reports whether the process has an open or opening connection to the node, as far as it knows.
func (r *Runtime) Connected(to trace.Node) bool {
	return bool(r.Call(connectedRequest{to}).(boolAnswer))
}

// Disconnected is the final value of a source returned by [Runtime.Listen]. It signals that the connection is closed.
var Disconnected Answer = boolAnswer(false)

// Listen returns a source that fires for each [Push] that the node sends on the topic, with the pushed message as its
// value. If the connection closes or is not open, the source fires with the value [Disconnected].
func (r *Runtime) Listen(to trace.Node, topic string) *Source {
	s := r.NewSource(Token, topic)
	r.Call(listenRequest{to, subscription{topic, s.id}})
	return s
}

func (p *Proc) listen(r listenRequest) {
	if c := p.connTo(r.peer); c.conn != 0 {
		c.subscriptions = append(c.subscriptions, r.sub)
	} else {
		p.FireSource(r.sub.source, Disconnected)
	}
}

func (p *Proc) unlisten(source uint32) {
	for i := range p.conns {
		c := &p.conns[i]
		c.subscriptions = slices.DeleteFunc(c.subscriptions, func(sub subscription) bool { return sub.source == source })
	}
}

type (
	rpcRequest struct {
		peer    trace.Node
		msg     Message
		timeout time.Duration
	}
	listenRequest struct {
		peer trace.Node
		sub  subscription
	}
	connectedRequest struct{ peer trace.Node }
	rpcFailure       struct{ timedOut bool }
)

// timerRequestTimeout is the kind of timer that fires when a request times out. Its Arg is the request ID.
const timerRequestTimeout int32 = -2

// findConn returns the connection state for peer, or nil if the process has not contacted it since it last started.
func (p *Proc) findConn(peer trace.Node) *rpcConn {
	for i := range p.conns {
		if p.conns[i].peer == peer {
			return &p.conns[i]
		}
	}
	return nil
}

// connTo returns the connection state for peer, creating it if necessary.
func (p *Proc) connTo(peer trace.Node) *rpcConn {
	if c := p.findConn(peer); c != nil {
		return c
	}
	p.conns = append(p.conns, rpcConn{peer: peer})
	return &p.conns[len(p.conns)-1]
}

func (p *Proc) sendRequest(task int, r *rpcRequest) {
	c := p.connTo(r.peer)
	p.lastRequestID++
	c.pending = append(c.pending, pendingRequest{task, p.lastRequestID, r.msg})
	switch {
	case c.conn == 0:
		p.lastConn++
		c.conn = p.lastConn
		p.Send(r.peer, &Request{c.conn, true, r.msg})
	case c.established:
		p.Send(r.peer, &Request{c.conn, false, r.msg})
	}
	if r.timeout > 0 {
		p.After(r.timeout, Timer{timerRequestTimeout, p.lastRequestID}, true)
	}
}

// handleRPC handles m if it belongs to one of the process's RPC connections, and reports whether it did.
func (p *Proc) handleRPC(from trace.Node, m Message) bool {
	c := p.findConn(from)
	if c == nil {
		return false
	}
	switch m := m.(type) {
	case *Response:
		if m.Conn != c.conn || len(c.pending) == 0 {
			break
		}
		p.Answer(c.pending[0].task, m.Message)
		c.pending = slices.Delete(c.pending, 0, 1)
		if !c.established {
			c.established = true
			for _, req := range c.pending {
				p.Send(from, &Request{c.conn, false, req.msg})
			}
		}
	case *Push:
		for _, sub := range c.subscriptions {
			if m.Conn == c.conn && sub.topic == m.Topic {
				p.FireSource(sub.source, m.Message)
			}
		}
	case Hangup:
		if m.Conn != c.conn || c.conn == 0 {
			return false
		}
		p.failConn(c, 0)
	default:
		return false
	}
	return true
}

// connForRequest returns the connection on which a request is pending, or nil if the request has completed.
func (p *Proc) connForRequest(id int64) *rpcConn {
	for i := range p.conns {
		if slices.ContainsFunc(p.conns[i].pending, func(req pendingRequest) bool { return req.id == id }) {
			return &p.conns[i]
		}
	}
	return nil
}

// timeOutRequest closes the connection of a request that has timed out, unless the request has completed.
func (p *Proc) timeOutRequest(id int64) {
	if c := p.connForRequest(id); c != nil {
		if p.keepsAsides() {
			p.recordAside(recipelog.Aside{Kind: recipelog.RequestTimeout})
		}
		conn := c.conn
		p.failConn(c, id)
		p.Hangup(c.peer, conn)
	}
}

// failConn resets a connection, fails its pending requests and notifies its listeners. timedOutID is the ID of the
// request that timed out, or 0.
func (p *Proc) failConn(c *rpcConn, timedOutID int64) {
	pending, subs := c.pending, c.subscriptions
	c.conn, c.established, c.pending, c.subscriptions = 0, false, nil, nil
	for _, req := range pending {
		p.Answer(req.task, rpcFailure{timedOut: req.id == timedOutID})
	}
	for _, sub := range subs {
		p.FireSource(sub.source, Disconnected)
	}
}

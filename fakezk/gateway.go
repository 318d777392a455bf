package fakezk

import (
	"errors"
	"time"

	"lockstep/internal/zookeeper/wire"
	"lockstep/sim"
	"lockstep/trace"
)

// This file connects a simulated client to a server outside the simulation. It only translates between messages and frames, so that
// the simulator does not depend on the network; package lock/locktest/internal/wireclient does the I/O.

// A Transport carries the frames of one connection at a time. Its methods must not block.
type Transport interface {
	// Dial starts to open a connection. The client waits for the outcome without a time limit and dials again as soon as a
	// connection ends, so the Transport must pause before it reports a failed attempt.
	Dial()
	// Write queues the body of a frame. It may be called before the connection is open.
	Write(body []byte)
	// Hangup closes the connection. Nothing more may be received from it.
	Hangup()
}

// AddRemoteProcess is like [NewProcess], for a server that is reached through t. It adds the process to a world that has no latency,
// and does not start it. It is intended for Lockstep's own use.
//
// The caller passes the body of each incoming frame to receive, or nil when the connection has ended. It must first take all steps
// that are due.
func AddRemoteProcess(w *sim.World, name string, program func(*Process), t Transport, timeout time.Duration) (
	process trace.Node, receive func(body []byte),
) {
	node := trace.Node(len(w.Trace().Nodes) + 1) // a trace lists the clients first
	process = w.Add(name, trace.Process, newProcess(program, client{servers: []trace.Node{node}, timeout: timeout, remote: true}))
	g := &gateway{transport: t, client: process}
	w.Add("zk", trace.Server, g)
	return process, func(body []byte) { g.receive(w.Handle(node), body) }
}

// A gateway is the node that represents the remote server.
type gateway struct {
	transport  Transport
	client     trace.Node
	conn       int           // the client's number for the connection, or 0 if there is none
	connecting *connectMsg   // the connect request, until it is answered
	pending    []*requestMsg // unanswered requests other than pings, in order
}

var errUnexpectedReply = errors.New("the reply does not belong to the oldest unanswered request")

// Start implements [sim.Node]. The gateway acts only on messages and frames.
func (g *gateway) Start(sim.Handle) {}

// Fire implements [sim.Node]. The gateway sets no timers.
func (g *gateway) Fire(sim.Handle, sim.Timer) {}

// Recv passes a message of the client to the transport.
func (g *gateway) Recv(_ sim.Handle, _ trace.Node, m sim.Message) {
	switch m := m.(type) {
	case *connectMsg:
		g.conn = m.conn
		g.connecting = m
		g.transport.Dial()
		g.transport.Write(wire.AppendConnectRequest(nil, &m.req))
	case *requestMsg:
		if m != ping {
			g.pending = append(g.pending, m)
		}
		g.transport.Write(wire.AppendRequest(nil, m.xid, m.req))
	case sim.Hangup:
		g.disconnect()
	}
}

// receive passes a frame to the client. Like a real client, it closes a connection on which it cannot decode a frame.
func (g *gateway) receive(h sim.Handle, body []byte) {
	m, err := g.decode(body)
	if err != nil { // a nil body does not decode either
		h.Hangup(g.client, g.conn)
		g.disconnect()
		return
	}
	h.Send(g.client, m)
}

func (g *gateway) disconnect() {
	g.transport.Hangup()
	g.conn = 0
	g.connecting = nil
	g.pending = nil
}

func (g *gateway) decode(body []byte) (sim.Message, error) {
	if g.connecting != nil {
		return g.decodeConnectReply(body)
	}
	hdr, err := wire.DecodeHeader(body)
	switch {
	case err != nil:
		return nil, err
	case hdr.Xid == wire.XidEvent:
		event, err := wire.DecodeEvent(body)
		return &eventMsg{event}, err
	case hdr.Xid == wire.XidPing:
		return &replyMsg{req: ping.req, hdr: hdr}, nil
	case len(g.pending) == 0 || g.pending[0].xid != hdr.Xid:
		return nil, errUnexpectedReply
	}
	req := g.pending[0].req
	g.pending = g.pending[1:]
	hdr, reply, err := wire.DecodeReply(body, req.Op())
	return &replyMsg{req: req, hdr: hdr, body: reply}, err
}

func (g *gateway) decodeConnectReply(body []byte) (sim.Message, error) {
	reply, err := wire.DecodeConnectReply(body)
	if err != nil {
		return nil, err
	}
	m := &connectReplyMsg{conn: g.conn, requestedSession: g.connecting.req.Session, reply: *reply}
	g.connecting = nil
	return m, nil
}

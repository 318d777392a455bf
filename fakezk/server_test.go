package fakezk

import (
	"testing"
	"time"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/zookeeper/wire"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

// probe is a node that opens a session, sends one request and records the messages it receives.
type probe struct {
	server   trace.Node
	req      zk.Request
	received []sim.Message
}

func (n *probe) Start(p sim.Handle) {
	p.Send(n.server, &connectMsg{1, wire.ConnectRequest{Timeout: 6000}})
}
func (n *probe) Recv(p sim.Handle, _ trace.Node, m sim.Message) {
	if n.received = append(n.received, m); len(n.received) == 1 {
		p.Send(n.server, &requestMsg{xid: 1, req: n.req})
	}
}
func (n *probe) Fire(sim.Handle, sim.Timer) {}

// A createSession opcode sent as an ordinary request gets a connect reply, and the connection stays open.
func TestCreateSessionAsRequest(t *testing.T) {
	w := sim.New(trace.New(true), sim.Options{Latency: time.Millisecond})
	n := &probe{server: 1, req: &wire.UnknownRequest{Code: zk.OpCreateSession, Body: []byte{0, 0, 0x17, 0x70}}}
	w.Add("probe", trace.Process, n)
	w.Add("zk", trace.Server, NewServer(zkcore.Options{}))
	w.Start(1)
	w.Start(0)
	for w.Now() < trace.Time(100*time.Millisecond) && w.Step() {
	}
	if len(n.received) != 2 {
		t.Fatalf("received %v, want two replies and no hangup", n.received)
	}
	first, second := n.received[0].(*connectReplyMsg), n.received[1].(*connectReplyMsg)
	if second.reply.Session != first.reply.Session || second.reply.Timeout != 6000 {
		t.Errorf("got connect reply %+v after %+v", second.reply, first.reply)
	}
}

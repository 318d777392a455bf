//lint:file-ignore SA1019 These tests keep the deprecated names working.

package fakezk

import (
	"reflect"
	"testing"
	"time"

	"lockstep/fakezk/zkcore"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

// A state search steps a client and a server separately, and passes anonymous messages between them.
func TestAnonymousMessagesConnectLoneNodes(t *testing.T) {
	const server, client trace.Node = 0, 1
	nodes := []trace.NodeInfo{{Name: "zk", Role: trace.Server}, {Name: "c1", Role: trace.Process}}
	var created string
	program := func(p *Process) {
		created, _ = p.ZK().Create("/n-", nil, zk.EphemeralSequential)
		p.Wait(p.Order("end"))
	}
	states := []sim.Alone{{Node: NewServer(zkcore.Options{})}, {Node: NewProcess(program, []trace.Node{server}, 6*time.Second)}}
	initialServer := states[server].Node.(*Server)
	var inFlight []sim.Sent
	step := func(id trace.Node, do func(sim.Node, sim.Place)) {
		next, sent, err := states[id].Step(nodes, id, func(w *sim.World, p sim.Place) { do(w.Node(id), p) })
		if err != nil {
			t.Fatal(err)
		}
		states[id] = next
		inFlight = append(inFlight, sent...)
	}
	step(server, sim.Node.Start)
	step(client, sim.Node.Start)
	for i := 0; i < len(inFlight); i++ {
		m := Anonymous(inFlight[i].Message, false)
		if inFlight[i].To == server {
			step(server, func(n sim.Node, p sim.Place) { n.Recv(p, client, n.(*Server).ToServer(m, client, 0)) })
		} else {
			step(client, func(n sim.Node, p sim.Place) { n.Recv(p, server, ToClient(m, server, n.(*sim.Proc))) })
		}
	}
	if created != "/n-0000000000" || len(inFlight) != 4 {
		t.Errorf("created %q with %d messages, want /n-0000000000 with 4", created, len(inFlight))
	}
	if states[server].Node.(*Server).Session(client) == 0 || initialServer.Session(client) != 0 {
		t.Error("want a session in the last snapshot, and none in the first")
	}
	if len(states[client].Timers) == 0 {
		t.Error("the client's snapshot has lost its heartbeat timer")
	}
}

func TestAnonymousHidesSessionsAndZxids(t *testing.T) {
	reply := func(zxid, owner int64) sim.Message {
		return &replyMsg{hdr: zk.Header{Zxid: zxid}, body: &zk.StatReply{Stat: zk.Stat{Czxid: zxid, EphemeralOwner: owner, Version: 3}}}
	}
	original := reply(7, 99)
	for keepZxids, want := range map[bool]sim.Message{false: reply(0, 0), true: reply(7, 0)} {
		if got := Anonymous(original, keepZxids); !reflect.DeepEqual(got, want) {
			t.Errorf("keepZxids = %v: got %+v, want %+v", keepZxids, got, want)
		}
	}
	if !reflect.DeepEqual(original, reply(7, 99)) {
		t.Error("Anonymous changed its argument")
	}
}

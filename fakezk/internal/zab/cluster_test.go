package zab

import (
	"fmt"
	"slices"
	"strings"
)

// A cluster is a test ensemble of servers 1 to n, with links that meet the network assumptions in the package comment.
// It checks the protocol's guarantees at every step and records the first violation.
type cluster struct {
	peers     []*Peer
	up        []bool
	delivered []int // by server, the length of the prefix of committed that it has delivered
	links     [][]link
	sent      int // number of messages sent

	committed   []Entry      // longest sequence delivered by any server
	established map[int64]ID // established leader of each epoch
	proposals   int

	violation string
	log       *strings.Builder // transcript, or nil if none is kept
}

// A link carries packets in one direction.
type link struct {
	queue       []packet
	head        int
	partitioned bool // packets are held, not lost
	hangups     int  // hangups in the queue; until they arrive, messages in the reverse direction are lost
}

type packet struct {
	order  int
	hangup bool
	msg    Message
}

func newCluster(n int, c Config) *cluster {
	w := &cluster{up: make([]bool, n), delivered: make([]int, n), established: map[int64]ID{}}
	for i := range n {
		c.Peers = append(c.Peers, ID(i+1))
		w.links = append(w.links, make([]link, n))
	}
	for i := range n {
		c.ID = ID(i + 1)
		p, err := New(c)
		if err != nil {
			panic(err)
		}
		w.peers = append(w.peers, p)
	}
	return w
}

func (w *cluster) logf(format string, args ...any) {
	if w.log != nil {
		fmt.Fprintf(w.log, format+"\n", args...)
	}
}

func (w *cluster) fail(format string, args ...any) {
	if w.violation == "" {
		w.violation = fmt.Sprintf(format, args...)
		w.logf("VIOLATION: %s", w.violation)
	}
}

func (l *link) pending() []packet { return l.queue[l.head:] }

func (l *link) pop() packet {
	p := l.queue[l.head]
	l.head++
	if l.head == len(l.queue) {
		l.queue, l.head = l.queue[:0], 0
	}
	return p
}

// hangup closes a connection. The first keep packets in flight still arrive, followed by the hangup.
func (w *cluster) hangup(from, to, keep int) {
	l := &w.links[from][to]
	if l.hangups > 0 {
		return // already broken
	}
	l.queue = l.queue[:min(len(l.queue), l.head+keep)]
	l.hangups++
	w.sent++
	l.queue = append(l.queue, packet{order: w.sent, hangup: true})
}

func (w *cluster) send(from, to int, m Message) {
	switch {
	case w.links[to][from].hangups > 0: // the sender has not yet noticed that the connection is closed
	case !w.up[to]:
		if m.Kind != Notification {
			w.hangup(to, from, 0) // connection refused
		}
	default:
		l := &w.links[from][to]
		w.sent++
		l.queue = append(l.queue, packet{order: w.sent, msg: m})
	}
}

// processReady performs the effects of server i.
func (w *cluster) processReady(i int) {
	p := w.peers[i]
	for _, e := range p.Ready() {
		switch e.Action {
		case Send:
			if e.Msg.Kind == Snap {
				e.Msg.Txn = w.delivered[i]
			}
			if w.log != nil {
				w.logf("%d→%d %v", i+1, e.To, &e.Msg)
			}
			w.send(i, int(e.To)-1, e.Msg)
		case Deliver:
			w.deliver(i, e.Entry)
		case Restore:
			w.restore(i, e.Entry)
		case Changed:
			w.checkStatus(i, e.Status)
		}
	}
}

func (w *cluster) deliver(i int, e Entry) {
	w.logf("%d delivers %v", i+1, e.Zxid)
	d := w.delivered[i]
	switch {
	case d < len(w.committed):
		if w.committed[d] != e {
			w.fail("server %d delivers %v %v as number %d, another has delivered %v %v", i+1, e.Zxid, e.Txn, d+1,
				w.committed[d].Zxid, w.committed[d].Txn)
		}
	case d > 0 && w.committed[d-1].Zxid >= e.Zxid:
		w.fail("server %d delivers %v after %v", i+1, e.Zxid, w.committed[d-1].Zxid)
	default:
		w.committed = append(w.committed, e)
	}
	epoch := e.Zxid.Epoch()
	if s := w.peers[i].Status(); s.Role == Leading && epoch == s.Epoch && w.established[epoch] != s.Leader {
		w.fail("leader %d commits %v in an epoch led by %d", i+1, e.Zxid, w.established[epoch])
	}
	w.delivered[i]++
}

func (w *cluster) restore(i int, e Entry) {
	w.logf("%d restores the state of %v", i+1, e.Zxid)
	d := e.Txn.(int)
	if d <= w.delivered[i] || w.committed[d-1].Zxid != e.Zxid {
		w.fail("server %d, which has delivered %d, restores %d up to %v", i+1, w.delivered[i], d, e.Zxid)
	}
	w.delivered[i] = d
}

func (w *cluster) checkStatus(i int, s Status) {
	if w.log != nil {
		w.logf("%d is %v", i+1, s)
	}
	if !s.Leads() {
		return
	}
	if other, used := w.established[s.Epoch]; used {
		w.fail("server %d is established in epoch %d, which was already led by %d", i+1, s.Epoch, other)
	}
	w.established[s.Epoch] = s.Leader
	if w.delivered[i] < len(w.committed) {
		w.fail("server %d is established without %v, which was committed", i+1, w.committed[w.delivered[i]].Zxid)
	}
}

// The operations of a schedule. An operation that is not applicable does nothing.

func (w *cluster) start(i int) {
	if !w.up[i] {
		w.logf("start %d", i+1)
		w.up[i] = true
		w.peers[i].Start()
		w.processReady(i)
		for j := range w.peers {
			if j != i && w.up[j] {
				w.peers[j].Connected(ID(i + 1))
				w.processReady(j)
			}
		}
	}
}

func (w *cluster) crash(i, keep int) {
	if !w.up[i] {
		return
	}
	w.logf("crash %d", i+1)
	w.up[i] = false
	for j := range w.peers {
		w.links[j][i] = link{queue: w.links[j][i].queue[:0], partitioned: w.links[j][i].partitioned}
		if w.up[j] {
			w.hangup(i, j, keep)
		}
	}
}

func (w *cluster) disconnect(i, j, keep int) {
	if i != j && w.up[i] && w.up[j] {
		w.logf("break %d-%d", i+1, j+1)
		w.hangup(i, j, keep)
		w.hangup(j, i, keep)
	}
}

func (w *cluster) setPartitioned(i, j int, partitioned bool) {
	if i != j && w.links[i][j].partitioned != partitioned {
		w.logf("cut %d-%d: %v", i+1, j+1, partitioned)
		w.links[i][j].partitioned = partitioned
		w.links[j][i].partitioned = partitioned
	}
}

func (w *cluster) tick(i int) {
	if w.up[i] {
		w.logf("tick %d", i+1)
		w.peers[i].Tick()
		w.processReady(i)
	}
}

func (w *cluster) propose(i int) {
	if !w.up[i] {
		return
	}
	w.proposals++
	if z, ok := w.peers[i].Propose(w.proposals); ok {
		w.logf("%d proposes %v", i+1, z)
	}
	w.processReady(i)
}

func (w *cluster) canTransmit(from, to int) bool {
	l := &w.links[from][to]
	return len(l.pending()) > 0 && !l.partitioned
}

func (w *cluster) transmit(from, to int) {
	if !w.canTransmit(from, to) {
		return
	}
	p := w.links[from][to].pop()
	switch {
	case p.hangup:
		w.links[from][to].hangups--
		w.logf("%d loses %d", to+1, from+1)
		w.peers[to].Lost(ID(from + 1))
	default:
		if w.log != nil {
			w.logf("%d gets from %d: %v", to+1, from+1, &p.msg)
		}
		w.peers[to].Step(ID(from+1), p.msg)
	}
	w.processReady(to)
}

// settle delivers packets in the order sent until none can be delivered.
func (w *cluster) settle() {
	for range 100_000 {
		from, to, order := -1, -1, 0
		for i := range w.links {
			for j := range w.links {
				if w.canTransmit(i, j) && (from < 0 || w.links[i][j].pending()[0].order < order) {
					from, to, order = i, j, w.links[i][j].pending()[0].order
				}
			}
		}
		if from < 0 {
			return
		}
		w.transmit(from, to)
	}
	w.fail("the cluster did not settle")
}

// run ticks every server the given number of times, settling before and after each round.
func (w *cluster) run(ticks int) {
	w.settle()
	for range ticks {
		for i := range w.peers {
			w.tick(i)
		}
		w.settle()
	}
}

// leader returns the established leader with the highest epoch, or nil.
func (w *cluster) leader() *Peer {
	var best *Peer
	for i, p := range w.peers {
		if s := p.Status(); w.up[i] && s.Leads() && (best == nil || best.Status().Epoch < s.Epoch) {
			best = p
		}
	}
	return best
}

func (w *cluster) isolate(i int, partitioned bool) {
	for j := range w.peers {
		w.setPartitioned(i, j, partitioned)
	}
}

// zxids returns the zxids in a server's log, separated by spaces.
func zxids(p *Peer) string {
	var all []string
	for _, e := range p.disk.Log.entries {
		all = append(all, e.Zxid.String())
	}
	return strings.Join(all, " ")
}

// lines returns the transcript lines for which keep returns true, or all lines if keep is nil.
func (w *cluster) lines(keep func(string) bool) string {
	all := strings.Split(strings.TrimSpace(w.log.String()), "\n")
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return keep != nil && !keep(s) }), "\n")
}

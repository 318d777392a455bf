package fakeredis

import (
	"cmp"
	"slices"
	"time"

	"lockstep/redis"
	"lockstep/sim"
	"lockstep/trace"
)

// Watch is what sentinels have in common.
type Watch struct {
	Servers   []trace.Node // the first is the master
	Sentinels []trace.Node
	Quorum    int           // so many must think that the master is down; 0 is a majority
	DownAfter time.Duration // for so long it must have answered nothing (down-after-milliseconds)
	Seed      uint64
}

// Sentinel watches over a master with its replicas, together with others: when enough of them have heard
// nothing of the master for long enough, one of them is elected, and puts a replica in its place.
type Sentinel struct {
	Watch
	self     trace.Node
	guests   []sim.Connection
	master   trace.Node
	epoch    int64 // of that master
	seen     []seen
	rand     sim.Rand
	down     bool // it thinks that the master is
	agreed   bool // and so do enough others
	agree    []trace.Node
	election election
}

// seen is what a sentinel knows of a server.
type seen struct {
	heard  trace.Time // when it last answered
	offset int64
	master trace.Node // whom it says that it copies
	astray trace.Time // since when that has not been the master; −1: it is
}

// election is a sentinel's part in choosing who replaces a master.
type election struct {
	epoch int64 // the newest that it has heard of
	voted int64 // the newest in which it has voted
	asks  bool  // it is going to ask for votes
	votes int
	next  trace.Node // the new master that it has chosen, while that does not know yet; NoNode
	since trace.Time // of its newest attempt, or of the one that it has voted for
}

// Times of a sentinel. Those of the messages are Redis's.
const (
	sentinelTick = 100 * time.Millisecond
	pingInterval = time.Second
	desync       = time.Second      // up to so much later one of several asks for votes
	correction   = 8 * time.Second  // for so long a former master may take itself for one
	freshness    = 5 * pingInterval // so lately a new master must have answered
	// failoverTimeout is failover-timeout: for so long the replica that was chosen may take to become the master, and
	// another may copy who is none. For twice as long nobody tries again.
	failoverTimeout = 3 * time.Minute
)

// Failover is how long a failover takes at most, once a master has been silent for long enough, if the
// sentinels hear each other.
const Failover = desync + 4*pingInterval

// Kinds of a sentinel's timers.
const (
	timerLook int32 = iota
	timerPing
	timerElect
)

// NewSentinel makes one of the sentinels of a watch.
func NewSentinel(w Watch) *Sentinel {
	w.Quorum = cmp.Or(w.Quorum, len(w.Sentinels)/2+1)
	return &Sentinel{Watch: w, master: w.Servers[0], election: election{next: trace.NoNode}}
}

// Start begins to watch. What it knows of the master and of epochs is on disk.
func (s *Sentinel) Start(p sim.Place) {
	s.self = p.Node()
	s.rand = sim.NewRand(s.Seed + uint64(s.self) + uint64(s.epoch)<<32)
	s.guests = nil
	s.seen = make([]seen, len(s.Servers))
	for i := range s.seen {
		s.seen[i] = seen{heard: p.Now(), master: s.master, astray: -1}
	}
	s.calm()
	s.show(p)
	p.After(sentinelTick, sim.Timer{Kind: timerLook}, true)
	// They do not all ask at the same moment.
	p.After(time.Duration(s.rand.Int63n(int64(pingInterval))), sim.Timer{Kind: timerPing}, true)
}

// calm forgets all suspicions.
func (s *Sentinel) calm() {
	s.down, s.agreed, s.agree = false, false, nil
	s.election.asks, s.election.votes, s.election.next = false, 0, trace.NoNode
}

func (s *Sentinel) show(p sim.Place) {
	p.Trace().SetDuty(p.Node(), trace.Duty{Kind: trace.Sentinel, Of: s.master})
}

// of is what is known of a server.
func (s *Sentinel) of(server trace.Node) *seen { return &s.seen[slices.Index(s.Servers, server)] }

func (s *Sentinel) about(kind peerKind, n int64, server trace.Node) *peer {
	return &peer{kind: kind, n: n, about: server}
}

// others tells all other sentinels something.
func (s *Sentinel) others(p sim.Place, m *peer) {
	for _, n := range s.Sentinels {
		if n != s.self {
			p.Send(n, m)
		}
	}
}

func (s *Sentinel) Fire(p sim.Place, t sim.Timer) {
	switch t.Kind {
	case timerLook:
		s.look(p)
		p.After(sentinelTick, t, true)
	case timerPing:
		for _, n := range s.Servers {
			p.Send(n, &peer{kind: ping})
		}
		if s.down && !s.agreed {
			s.others(p, s.about(isDown, 0, s.master))
		}
		p.After(pingInterval, t, true)
	case timerElect:
		s.campaign(p)
	}
}

// concludes puts a conclusion about a server into the trace, and makes it the cause of what follows.
func (s *Sentinel) concludes(p sim.Place, what trace.What, about trace.Node) {
	p.Event(trace.Event{Kind: trace.Work, Peer: trace.NoNode, Work: trace.Deed{What: what, About: about}})
}

// look sees whether something has to be done.
func (s *Sentinel) look(p sim.Place) {
	silent := p.Now().Sub(s.of(s.master).heard) > s.DownAfter
	e := &s.election
	if e.next != trace.NoNode && p.Now().Sub(e.since) > failoverTimeout {
		s.concludes(p, trace.Abandons, e.next)
		e.next = trace.NoNode
	}
	switch {
	case !silent && s.down && e.next == trace.NoNode:
		s.concludes(p, trace.Answers, s.master)
		s.calm()
	case silent && !s.down:
		s.down, s.agree = true, []trace.Node{s.self}
		s.concludes(p, trace.Suspects, s.master)
		s.others(p, s.about(isDown, 0, s.master))
		s.conclude(p)
	case s.agreed && !e.asks && (e.since == 0 || p.Now().Sub(e.since) > 2*failoverTimeout):
		e.asks = true // not all at the same moment, or nobody would get a majority
		p.After(time.Duration(s.rand.Int63n(int64(desync))), sim.Timer{Kind: timerElect}, true)
	}
	s.correct(p)
}

// campaign asks the others for their votes, unless it has voted for one of them meanwhile.
func (s *Sentinel) campaign(p sim.Place) {
	e := &s.election
	if !s.agreed || !e.asks {
		return
	}
	e.asks, e.since = false, p.Now()
	e.epoch++
	e.voted, e.votes = e.epoch, 1
	s.concludes(p, trace.Campaigns, s.master)
	s.others(p, s.about(elect, e.epoch, s.master))
	s.elected(p)
}

// conclude sees whether enough sentinels think that the master is down.
func (s *Sentinel) conclude(p sim.Place) {
	if s.down && !s.agreed && len(s.agree) >= s.Quorum {
		s.agreed = true
		p.Event(trace.Event{Kind: trace.Work, Peer: trace.NoNode, Work: trace.Deed{What: trace.Agrees, About: s.master,
			Count: int32(len(s.agree)), Of: int32(len(s.Sentinels))}})
	}
}

// elected sees whether the votes are enough, and chooses the replica that has most of what the master did.
func (s *Sentinel) elected(p sim.Place) {
	e := &s.election
	if e.next != trace.NoNode || e.votes < max(s.Quorum, len(s.Sentinels)/2+1) {
		return
	}
	best := -1
	for i, n := range s.Servers {
		k := &s.seen[i]
		if n != s.master && p.Now().Sub(k.heard) < freshness && (best < 0 || k.offset > s.seen[best].offset) {
			best = i
		}
	}
	if best < 0 {
		s.concludes(p, trace.Despairs, s.master)
		return
	}
	e.next = s.Servers[best]
	s.concludes(p, trace.Chooses, e.next)
	p.Send(e.next, &peer{kind: follow, about: trace.NoNode})
}

// correct makes a former master that has come back, or a replica that was away, copy the present one.
func (s *Sentinel) correct(p sim.Place) {
	if s.down || s.election.next != trace.NoNode {
		return
	}
	for i, n := range s.Servers {
		k, limit := &s.seen[i], correction
		if k.master != trace.NoNode {
			limit = failoverTimeout
		}
		if n != s.master && k.master != s.master && k.astray >= 0 && p.Now().Sub(k.astray) > limit {
			k.astray = -1
			p.Send(n, s.about(follow, 0, s.master))
		}
	}
}

// replaced takes note of a new master.
func (s *Sentinel) replaced(p sim.Place, master trace.Node, epoch int64) {
	s.master, s.epoch = master, epoch
	s.election.epoch = max(s.election.epoch, epoch)
	s.election.since = 0 // only a failover that did not complete delays the next one
	s.of(master).heard = p.Now()
	s.calm()
	s.show(p)
}

func (s *Sentinel) Recv(p sim.Place, from trace.Node, m sim.Message) {
	switch m := m.(type) {
	case *sim.Question:
		s.guests = append(slices.DeleteFunc(s.guests, func(c sim.Connection) bool { return c.Peer == from }), sim.Connection{Peer: from, Conn: m.Conn})
		reply := redis.Text(p.Trace().Name(s.master))
		p.Send(from, &sim.Answered{Conn: m.Conn, Message: &answer{to: m.Message.(*command), reply: reply}})
	case sim.Hangup:
		s.guests = slices.DeleteFunc(s.guests, func(c sim.Connection) bool { return c.Peer == from && c.Conn == m.Conn })
	case *peer:
		s.hears(p, from, m)
	}
}

func (s *Sentinel) hears(p sim.Place, from trace.Node, m *peer) {
	e := &s.election
	switch m.kind {
	case pong:
		k := s.of(from)
		k.heard, k.offset, k.master = p.Now(), m.n, m.about
		switch {
		case m.about == s.master:
			k.astray = -1
		case k.astray < 0:
			k.astray = p.Now()
		}
		if from == e.next && m.about == trace.NoNode {
			s.succeed(p)
		}
	case isDown:
		if s.down && m.about == s.master {
			p.Send(from, s.about(down, 0, s.master))
		}
	case down:
		if m.about == s.master && !slices.Contains(s.agree, from) {
			s.agree = append(s.agree, from)
			s.conclude(p)
		}
	case elect:
		if m.n > e.voted && m.about == s.master {
			e.epoch, e.voted, e.since, e.asks = max(e.epoch, m.n), m.n, p.Now(), false
			p.Send(from, s.about(vote, m.n, s.master))
		}
	case vote:
		if m.n == e.epoch && e.voted == m.n {
			e.votes++
			s.elected(p)
		}
	case promote:
		if m.n > s.epoch {
			s.replaced(p, m.about, m.n)
		}
	}
}

// succeed ends a failover: the chosen replica says that it is a master.
func (s *Sentinel) succeed(p sim.Place) {
	next, old := s.election.next, s.master
	s.replaced(p, next, s.election.epoch)
	p.Event(trace.Event{Kind: trace.Work, Peer: trace.NoNode, Work: trace.Deed{What: trace.Replaces, About: next, Before: old}})
	for _, n := range s.Servers {
		if n != next && n != old {
			p.Send(n, s.about(follow, 0, next))
		}
	}
	s.others(p, s.about(promote, s.epoch, next))
}

// Connections are those to clients.
func (s *Sentinel) Connections() []sim.Connection { return s.guests }

func (s *Sentinel) Clone() sim.Node {
	c := *s
	c.guests, c.seen, c.agree = slices.Clone(s.guests), slices.Clone(s.seen), slices.Clone(s.agree)
	return &c
}

// Fingerprint covers what it has heard and concluded, and whose questions it answers.
func (s *Sentinel) Fingerprint(h *sim.Hash) {
	for _, n := range []int64{int64(s.master), s.epoch, int64(len(s.agree)), int64(len(s.guests))} {
		h.Int(n)
	}
	s.rand.Fingerprint(h)
	h.Bool(s.down)
	h.Bool(s.agreed)
	for _, n := range s.agree {
		h.Int(int64(n))
	}
	for _, c := range s.guests {
		h.Int(int64(c.Peer))
		h.Int(int64(c.Conn))
	}
	e := &s.election
	for _, n := range []int64{e.epoch, e.voted, int64(e.votes), int64(e.next)} {
		h.Int(n)
	}
	h.Bool(e.asks)
	moment(h, e.since, e.since != 0)
	for _, k := range s.seen {
		h.Time(k.heard)
		h.Int(k.offset)
		h.Int(int64(k.master))
		moment(h, k.astray, k.astray >= 0)
	}
}

// moment adds a moment that there may not have been.
func moment(h *sim.Hash, t trace.Time, was bool) {
	if h.Bool(was); was {
		h.Time(t)
	}
}

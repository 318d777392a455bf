package fakeredis

import (
	"slices"
	"strconv"
	"time"

	"lockstep/redis"
	"lockstep/sim"
	"lockstep/trace"
)

// A master hands its writes on to the replicas and waits for nobody. A replica that begins, or has lost its
// master for a moment, gets all keys.

// replication is what a server knows of its master or its replicas.
type replication struct {
	master  trace.Node // whom it copies; NoNode: it is a master
	linked  bool       // and gets all that the master does
	tries   bool       // the timer for the next attempt to reach the master is set
	copies  []copied   // its replicas
	written int64      // the offset: how many writes it has done, or its master had when it heard of them
	waits   int64      // so far
	unsent  []*peer    // what the replicas will be told, in order: see Options.Lag
}

// copied is a replica, as its master sees it.
type copied struct {
	node trace.Node
	has  int64 // the newest offset that it has acknowledged
}

// waiting is a WAIT that is not answered yet.
type waiting struct {
	n      int64 // of all of this server
	to     *command
	need   int   // so many replicas
	offset int64 // must have this
}

// joinInterval is between a replica's attempts to reach its master.
const joinInterval = time.Second

// forget drops what a server has in memory alone.
func (r *replication) forget() {
	r.linked, r.tries, r.copies, r.written, r.unsent = false, false, nil, 0, nil
}

// begin takes up the duty that the server has.
func (s *Server) begin(p sim.Place) {
	s.core.SetReplica(s.master != trace.NoNode)
	if s.master == trace.NoNode {
		p.Trace().SetDuty(p.Node(), trace.Duty{Kind: trace.Master, Of: trace.NoNode})
		return
	}
	p.Trace().SetDuty(p.Node(), trace.Duty{Kind: trace.Replica, Of: s.master})
	s.join(p)
}

// join asks the master for its keys, until they come.
func (s *Server) join(p sim.Place) {
	if !s.seeks() {
		return
	}
	p.Send(s.master, &peer{kind: join})
	if !s.tries {
		s.tries = true
		p.After(joinInterval, sim.Timer{Kind: timerJoin}, true)
	}
}

// seeks reports whether the server is a replica that has not reached its master.
func (s *Server) seeks() bool { return s.master != trace.NoNode && !s.linked }

// peers are the connections to other servers.
func (s *Server) peers() []sim.Connection {
	var all []sim.Connection
	for _, c := range s.copies {
		all = append(all, sim.Connection{Peer: c.node})
	}
	if s.linked {
		all = append(all, sim.Connection{Peer: s.master})
	}
	return all
}

// lost notices that the connection to another server is gone.
func (s *Server) lost(p sim.Place, from trace.Node) {
	s.copies = slices.DeleteFunc(s.copies, func(c copied) bool { return c.node == from })
	if from == s.master && s.linked {
		s.linked = false
		s.join(p)
	}
}

// hears handles what another server or a sentinel tells.
func (s *Server) hears(p sim.Place, from trace.Node, m *peer) {
	switch m.kind {
	case join:
		if s.master == trace.NoNode {
			s.copies = append(slices.DeleteFunc(s.copies, func(c copied) bool { return c.node == from }), copied{node: from})
			p.Send(from, &peer{kind: whole, n: s.written, keys: s.snapshot()})
		}
	case whole:
		if from == s.master {
			s.linked, s.written = true, m.n
			s.restore(m.keys)
			s.save()
			s.tellOffset(p)
		}
	case writes:
		if from == s.master && s.linked && m.n > s.written { // the full copy may have had it: see Options.Lag
			s.written = m.n
			s.push(p, s.core.Apply(s.now(p), m.effects))
			s.stored()
		}
	case askAck:
		s.tellOffset(p)
	case ack:
		for i := range s.copies {
			if s.copies[i].node == from {
				s.copies[i].has = m.n
			}
		}
		s.acknowledged(p)
	case ping:
		p.Send(from, &peer{kind: pong, n: s.written, about: s.master})
	case follow:
		s.follow(p, m.about)
	}
}

// spread hands writes on to the replicas.
func (s *Server) spread(p sim.Place, effects [][]string) {
	s.written++
	s.stored()
	s.copy(p, &peer{kind: writes, n: s.written, effects: effects})
}

// copy tells all replicas something, now or a little later.
func (s *Server) copy(p sim.Place, m *peer) {
	if len(s.copies) == 0 {
		return
	}
	s.unsent = append(s.unsent, m)
	if s.o.Lag > 0 {
		p.After(s.o.Lag, sim.Timer{Kind: timerLag}, true)
	} else {
		s.flush(p)
	}
}

// flush sends the oldest of what the replicas are to be told.
func (s *Server) flush(p sim.Place) {
	if len(s.unsent) == 0 {
		return // a server that is no master any more
	}
	m := s.unsent[0]
	s.unsent = s.unsent[1:]
	for _, c := range s.copies {
		p.Send(c.node, m)
	}
}

// tellOffset tells the master how far a replica is.
func (s *Server) tellOffset(p sim.Place) {
	if s.master == trace.NoNode || !s.linked {
		return
	}
	p.Send(s.master, &peer{kind: ack, n: s.written})
}

// follow makes the server copy another master, or a master itself. All clients lose their connections, so that
// they look who is the master now.
func (s *Server) follow(p sim.Place, master trace.Node) {
	if master == s.master || master == p.Node() {
		return
	}
	for _, c := range s.Connections() {
		p.Hangup(c.Peer, c.Conn)
	}
	for _, g := range slices.Clone(s.guests) {
		s.leave(g.client)
	}
	s.master, s.linked, s.copies, s.unsent = master, false, nil, nil
	s.begin(p)
}

// wait is WAIT replicas milliseconds.
func (s *Server) wait(p sim.Place, g *guest, c *command) {
	if s.master != trace.NoNode {
		s.answer(p, g, c, redis.Fail("ERR WAIT cannot be used with replica instances. Please also note that writes to replicas are just local and are not propagated."))
		return
	}
	if len(c.words) != 3 {
		s.answer(p, g, c, redis.Fail("ERR wrong number of arguments for 'wait' command"))
		return
	}
	need, err := strconv.Atoi(c.words[1])
	limit, err2 := strconv.ParseInt(c.words[2], 10, 64)
	if err != nil || err2 != nil {
		s.answer(p, g, c, redis.Fail("ERR value is not an integer or out of range"))
		return
	}
	s.waits++
	g.waits = &waiting{s.waits, c, need, g.wrote}
	if s.acknowledged(p); g.waits == nil {
		return
	}
	s.copy(p, &peer{kind: askAck})
	if limit > 0 {
		p.After(time.Duration(limit)*time.Millisecond, sim.Timer{Kind: timerWait, Arg: s.waits}, c.again)
	}
}

// having counts the replicas that have an offset.
func (s *Server) having(offset int64) int {
	n := 0
	for _, c := range s.copies {
		if c.has >= offset {
			n++
		}
	}
	return n
}

// acknowledged answers every WAIT for which enough replicas have what it is about.
func (s *Server) acknowledged(p sim.Place) {
	for _, g := range slices.Clone(s.guests) {
		if g.waits != nil && s.having(g.waits.offset) >= g.waits.need {
			s.goOn(p, g)
		}
	}
}

// waited answers a WAIT whose time is over.
func (s *Server) waited(p sim.Place, n int64) {
	if g := s.waiter(n); g != nil {
		s.goOn(p, g)
	}
}

// waiter is whose WAIT has that number, nil if it is answered.
func (s *Server) waiter(n int64) *guest {
	for _, g := range s.guests {
		if g.waits != nil && g.waits.n == n {
			return g
		}
	}
	return nil
}

// goOn answers a client's WAIT, and carries out what it has asked since.
func (s *Server) goOn(p sim.Place, g *guest) {
	w, behind := g.waits, g.behind
	g.waits, g.behind = nil, nil
	s.answer(p, g, w.to, redis.Number(int64(s.having(w.offset))))
	for _, c := range behind {
		s.command(p, g, c)
	}
}

func (r *replication) fingerprint(h *sim.Hash) {
	h.Int(int64(r.master))
	h.Bool(r.linked)
	for _, c := range r.copies {
		h.Int(int64(c.node))
		h.Int(c.has)
	}
	h.Int(r.written)
	for _, m := range r.unsent {
		m.Fingerprint(h)
	}
}

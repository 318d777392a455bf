package fakeredis

import (
	"maps"
	"slices"
	"strings"
	"time"

	"lockstep/fakeredis/rdcore"
	"lockstep/lock/simenv"
	"lockstep/redis"
	"lockstep/sim"
	"lockstep/trace"
)

// Options describe a server.
type Options struct {
	Disk Disk
	// Lag is how long it keeps its writes before it sends them to the replicas. What it has kept is lost with it.
	Lag time.Duration
	// Drift is by how many per cent its clock runs too fast; less than 0, down to −99: too slowly.
	Drift int
	// Master is whom it copies at first; NoNode makes it a master.
	Master trace.Node
}

// Server is one Redis server as a node of the world.
type Server struct {
	o      Options
	core   *rdcore.Core
	guests []*guest // who is connected, in the order in which they came
	place  sim.Place
	born   bool
	ticks  bool               // the expiry timer is set
	set    map[string]setting // by key
	// What the command at hand is about, and whether it has changed that.
	subject  string
	wrote    bool
	newValue bool // it has changed the value, not only the TTL
	replication
	disk snapshot // what is there again after a crash
}

// guest is a client's connection.
type guest struct {
	client trace.Node
	conn   int
	wrote  int64      // the offset of its last write
	waits  *waiting   // its WAIT, nil if there is none
	behind []*command // what came after that
	pop    *blockedPop
}

// Kinds of timers.
const (
	timerExpiry int32 = iota // ten times a second while something expires
	timerDisk                // once a second, for who writes to disk so often
	timerJoin                // a replica looks for its master
	timerWait                // Arg: the WAIT whose time is over
	timerLag                 // what has been kept for long enough goes to the replicas
	timerPop                 // Arg: the blocking pop whose time is over
)

const expiryInterval = 100 * time.Millisecond

// NewServer makes a server without keys.
func NewServer(o Options) *Server {
	s := &Server{o: o, core: rdcore.New(), set: map[string]setting{}}
	s.master = o.Master
	return s
}

// Start begins to serve, with what is on disk.
func (s *Server) Start(p sim.Place) {
	s.enter(p)
	if s.born {
		for len(s.guests) > 0 {
			s.leave(s.guests[0].client)
		}
		s.restore(s.disk)
		s.core.FlushScripts()
		s.ticks = false
		s.forget()
	}
	s.born = true
	s.begin(p)
	if s.o.Disk == EverySecond {
		p.After(time.Second, sim.Timer{Kind: timerDisk}, true)
	}
	s.alarm(p)
}

func (s *Server) enter(p sim.Place) {
	s.place = p
	s.core.SetObserver(observer{s})
}

// now is the server's wall clock.
func (s *Server) now(p sim.Place) int64 {
	passed := p.Clock()
	return simenv.Epoch.UnixMilli() + (passed + passed/100*trace.Time(s.o.Drift)).Milliseconds()
}

// when is the moment of the world at which the server's clock will show a time, if nothing moves it.
func (s *Server) when(p sim.Place, unixMilli int64) trace.Time {
	shown := trace.Time(unixMilli-simenv.Epoch.UnixMilli()) * 1e6
	return shown/trace.Time(100+s.o.Drift)*100 - (p.Clock() - p.Now())
}

// guest finds a client's connection. A client has one: a new one takes the place of the last.
func (s *Server) guest(client trace.Node, conn int) *guest {
	for _, g := range s.guests {
		if g.client == client && g.conn == conn {
			return g
		}
	}
	s.leave(client)
	g := &guest{client: client, conn: conn}
	s.guests = append(s.guests, g)
	return g
}

// leave forgets a client's connection.
func (s *Server) leave(client trace.Node) {
	s.core.Leave(int64(client))
	s.guests = slices.DeleteFunc(s.guests, func(g *guest) bool { return g.client == client })
}

// Connections are those to clients, and to other servers.
func (s *Server) Connections() []sim.Connection {
	var all []sim.Connection
	for _, g := range s.guests {
		all = append(all, sim.Connection{Peer: g.client, Conn: g.conn})
	}
	return append(all, s.peers()...)
}

func (s *Server) Recv(p sim.Place, from trace.Node, m sim.Message) {
	s.enter(p)
	switch m := m.(type) {
	case *sim.Question:
		if c, ok := m.Message.(*command); ok {
			s.command(p, s.guest(from, m.Conn), c)
		}
	case *peer:
		s.hears(p, from, m)
	case sim.Hangup:
		s.lost(p, from)
		if slices.ContainsFunc(s.guests, func(g *guest) bool { return g.client == from && g.conn == m.Conn }) {
			s.leave(from)
		}
	}
	s.alarm(p)
}

// command carries out what a client asks, when it is its turn.
func (s *Server) command(p sim.Place, g *guest, c *command) {
	if g.waits != nil {
		g.behind = append(g.behind, c)
		return
	}
	switch args := c.words[1:]; strings.ToUpper(c.words[0]) {
	case "WAIT":
		s.wait(p, g, c)
	case "SUBSCRIBE":
		s.core.Subscribe(int64(g.client), args[0])
		s.answer(p, g, c, redis.Number(1))
	case "UNSUBSCRIBE":
		s.core.Unsubscribe(int64(g.client), args[0])
		s.answer(p, g, c, redis.Number(0))
	default:
		s.subject, s.wrote, s.newValue = c.key(), false, false
		out := s.core.Serve(s.now(p), int64(g.client), c.words...)
		if len(out.Effects) > 0 {
			s.spread(p, out.Effects)
			g.wrote = s.written
		}
		s.push(p, out.Pushes)
		if out.Blocked {
			s.block(p, g, c)
		} else {
			s.answer(p, g, c, out.Reply)
		}
		s.wake(p, out.Wakeups)
	}
}

func (s *Server) answer(p sim.Place, g *guest, c *command, r redis.Reply) {
	onlyRenewed := c.aim == trace.Take && !s.newValue && r.Kind == redis.Integer && r.Int == 0
	p.Send(g.client, &sim.Answered{Conn: g.conn, Message: &answer{to: c, reply: r, wrote: s.wrote && !onlyRenewed, lives: s.core.Left(s.now(p), c.key())}})
}

// push sends what was published to those who are subscribed here.
func (s *Server) push(p sim.Place, pushes []rdcore.Push) {
	for _, push := range pushes {
		for _, g := range s.guests {
			if int64(g.client) == push.To {
				p.Send(g.client, &sim.Push{Conn: g.conn, Topic: push.Channel, Message: &news{push.Channel, push.Text}})
			}
		}
	}
}

func (s *Server) Fire(p sim.Place, t sim.Timer) {
	s.enter(p)
	switch t.Kind {
	case timerExpiry:
		s.ticks = false
		if out := s.core.Expire(s.now(p)); len(out.Effects) > 0 {
			s.spread(p, out.Effects)
		}
	case timerDisk:
		s.save()
		p.After(time.Second, t, true)
	case timerJoin:
		s.tries = false
		s.join(p)
	case timerWait:
		s.waited(p, t.Arg)
	case timerPop:
		s.timeOut(p, t)
	case timerLag:
		s.flush(p)
	}
	s.alarm(p)
}

// ClockMoved tells the trace until when keys live now. Nobody has set them again.
func (s *Server) ClockMoved(p sim.Place) {
	if !p.Trace().Kept() {
		return
	}
	s.enter(p)
	s.core.Show()
}

// alarm sets the timer by which a master deletes what has expired.
func (s *Server) alarm(p sim.Place) {
	if !s.ticks && s.master == trace.NoNode && s.core.Volatile() {
		s.ticks = true
		p.After(expiryInterval, sim.Timer{Kind: timerExpiry}, true)
	}
}

// Core returns the server's keys and subscribers. The caller must not change them.
func (s *Server) Core() *rdcore.Core { return s.core }

// Now returns the server's wall clock in Unix milliseconds.
func (s *Server) Now(p sim.Place) int64 { return s.now(p) }

// Leads reports whether the server takes writes.
func (s *Server) Leads() bool { return s.master == trace.NoNode }

// Clone copies the server. The copy shows its changes once it takes a step.
func (s *Server) Clone() sim.Node {
	c := *s
	c.core = s.core.Clone()
	c.guests = nil
	for _, g := range s.guests {
		copied := *g
		copied.behind = slices.Clone(g.behind)
		c.guests = append(c.guests, &copied)
	}
	c.set = maps.Clone(s.set)
	c.copies, c.unsent = slices.Clone(s.copies), slices.Clone(s.unsent)
	return &c
}

// Fingerprint covers the keys, who is connected, and the replication.
func (s *Server) Fingerprint(h *sim.Hash) {
	s.core.Fingerprint(h)
	if s.core.Volatile() {
		h.Time(0) // its keys live until a moment
	}
	for _, g := range s.guests {
		h.Int(int64(g.client))
		h.Int(int64(g.conn))
		h.Int(g.wrote)
		if h.Bool(g.waits != nil); g.waits != nil {
			h.Int(int64(g.waits.need))
			h.Int(g.waits.offset)
		}
		for _, c := range g.behind {
			c.Fingerprint(h)
		}
	}
	s.disk.Fingerprint(h)
	s.replication.fingerprint(h)
}

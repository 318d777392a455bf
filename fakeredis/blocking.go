package fakeredis

import (
	"lockstep/fakeredis/rdcore"
	"lockstep/internal/rediscmd"
	"lockstep/sim"
	"lockstep/trace"
)

// blockedPop is a BLPOP, or one of its relatives, that has found no element. Its client sends nothing until it ends.
type blockedPop struct {
	id      int64 // the argument of its timer
	command *command
}

func (s *Server) block(p sim.Place, g *guest, c *command) {
	s.waits++
	g.pop = &blockedPop{s.waits, c}
	p.Trace().Block(p.Now(), g.client, c.key(), p.Cause())
	if limit, _ := rediscmd.BlockTime(c.words); limit > 0 {
		p.After(limit, sim.Timer{Kind: timerPop, Arg: s.waits}, true)
	}
}

// wake sends the elements that the latest command has handed to blocked clients.
func (s *Server) wake(p sim.Place, wakeups []rdcore.Wakeup) {
	for _, w := range wakeups {
		for _, g := range s.guests {
			if int64(g.client) == w.To {
				s.answer(p, g, g.pop.command, w.Reply)
				p.Trace().Unblock(g.client)
				g.pop, g.wrote = nil, s.written
			}
		}
	}
}

func (s *Server) timeOut(p sim.Place, t sim.Timer) {
	client := s.BlockedClient(t)
	for _, g := range s.guests {
		if g.client == client {
			s.core.Unblock(int64(client))
			p.Send(client, &sim.Answered{Conn: g.conn, Message: &answer{to: g.pop.command, routine: !p.Deliberate()}})
			g.pop = nil
		}
	}
}

// BlockedClient implements sim.Blocker.
func (s *Server) BlockedClient(t sim.Timer) trace.Node {
	for _, g := range s.guests {
		if t.Kind == timerPop && g.pop != nil && g.pop.id == t.Arg {
			return g.client
		}
	}
	return trace.NoNode
}

// Blocks reports whether a client is waiting in a blocking pop.
func (s *Server) Blocks(client trace.Node) bool { return s.core.Blocked(int64(client)) }

package fakeredis

import (
	"lockstep/internal/redis"
	"lockstep/internal/redis/rdcore"
	"lockstep/sim"
	"lockstep/trace"
)

// A blockedPop is a BLPOP or similar command that is waiting for an element. Its client sends nothing else in the
// meantime.
type blockedPop struct {
	id      int64 // also the Arg of its timeout timer
	command *command
}

func (s *Server) block(p sim.Handle, cc *clientConn, c *command) {
	s.lastWaitID++
	cc.pop = &blockedPop{s.lastWaitID, c}
	p.Trace().Block(p.Now(), cc.client, c.key(), p.Cause())
	if timeout, _ := redis.BlockTime(c.args); timeout > 0 {
		p.After(timeout, sim.Timer{Kind: timerPop, Arg: s.lastWaitID}, true)
	}
}

// sendWakeups replies to the blocked clients that the latest command has unblocked.
func (s *Server) sendWakeups(p sim.Handle, wakeups []rdcore.Wakeup) {
	for _, w := range wakeups {
		for _, cc := range s.conns {
			if int64(cc.client) == w.To {
				s.sendReply(p, cc, cc.pop.command, w.Reply)
				p.Trace().Unblock(cc.client)
				cc.pop, cc.writeOffset = nil, s.offset
			}
		}
	}
}

func (s *Server) handlePopTimeout(p sim.Handle, t sim.Timer) {
	client := s.BlockedClient(t)
	for _, cc := range s.conns {
		if cc.client == client {
			s.core.Unblock(int64(client))
			p.Send(client, &sim.Response{Conn: cc.conn, Message: &commandReply{cmd: cc.pop.command, routineTimeout: !p.FiredManually()}})
			cc.pop = nil
		}
	}
}

// BlockedClient implements [sim.Blocker]. It returns the client whose blocking pop times out when t fires, or
// [trace.NoNode] if there is none.
func (s *Server) BlockedClient(t sim.Timer) trace.Node {
	for _, cc := range s.conns {
		if t.Kind == timerPop && cc.pop != nil && cc.pop.id == t.Arg {
			return cc.client
		}
	}
	return trace.NoNode
}

// Blocks reports whether a client is waiting in a blocking pop.
func (s *Server) Blocks(client trace.Node) bool { return s.core.Blocked(int64(client)) }

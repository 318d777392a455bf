package fakezk

import (
	"cmp"
	"slices"

	"lockstep/internal/service/simenv"
	"lockstep/sim"
	"lockstep/zk"
)

var _ zk.StateWatcher = (*Session)(nil)

// An awaitSessionRequest is answered once the client has connected for the first time, or its session has ended.
type awaitSessionRequest struct{}

// A stateWatch asks the library to fire a source when the client enters one of the given states.
type stateWatch struct {
	source         uint32
	states         []zk.State
	includeCurrent bool
}

// AwaitSession implements [zk.StateWatcher].
func (s *Session) AwaitSession() { s.rt.Call(&awaitSessionRequest{}) }

// Reconnected implements [zk.StateWatcher].
func (s *Session) Reconnected() bool { return s.rt.Call(&stateRequest{}).(*stateAnswer).reconnected }

// WatchState implements [zk.StateWatcher].
func (s *Session) WatchState(includeCurrent bool, states ...zk.State) zk.Source {
	source := simenv.Source{Source: s.rt.NewSource(sim.Latch, "").Named("a change of the connection state")}
	s.rt.Call(&stateWatch{source.ID(), states, includeCurrent})
	return source
}

func (c *client) status() *stateAnswer {
	return &stateAnswer{c.state, cmp.Or(c.realSession, c.session), c.reconnected}
}

func (c *client) watchState(p *sim.Proc, w *stateWatch) {
	if w.includeCurrent && slices.Contains(w.states, c.state) {
		p.FireSource(w.source, nil)
	} else {
		c.stateWatches = append(c.stateWatches, w)
	}
}

// announceState notifies tasks of the client's new state. It unblocks all tasks in AwaitSession and fires the state
// watches that include the state.
func (c *client) announceState(p *sim.Proc) {
	for _, task := range c.awaitingSession {
		p.Answer(task, c.status())
	}
	c.awaitingSession = nil
	c.stateWatches = slices.DeleteFunc(c.stateWatches, func(w *stateWatch) bool {
		entered := slices.Contains(w.states, c.state)
		if entered {
			p.FireSource(w.source, nil)
		}
		return entered
	})
}

package realzk

import (
	"slices"

	"lockstep/internal/realio/live"
	"lockstep/zk"
)

var _ zk.StateWatcher = (*client)(nil)

// stateWatch is a source that fires once, when the client enters any of the listed states.
type stateWatch struct {
	*live.Source
	states []zk.State
}

func (c *client) AwaitSession() {
	t := c.process.Enter()
	defer c.process.Leave()
	for c.session == 0 && !c.ended() {
		c.heldTasks = append(c.heldTasks, t)
		t.Block()
	}
}

func (c *client) Reconnected() bool {
	c.process.Enter()
	defer c.process.Leave()
	return c.reconnected
}

func (c *client) WatchState(includeCurrent bool, states ...zk.State) zk.Source {
	c.process.Enter()
	defer c.process.Leave()
	source := &live.Source{Process: c.process, Text: "a change of the connection state"}
	if includeCurrent && slices.Contains(states, c.state) {
		source.Fire(c.cause)
	} else {
		c.stateWatches = append(c.stateWatches, stateWatch{source, states})
	}
	return source
}

// fireStateWatches fires the watches for the state that the client has just entered.
func (c *client) fireStateWatches() {
	c.stateWatches = slices.DeleteFunc(c.stateWatches, func(w stateWatch) bool {
		entered := slices.Contains(w.states, c.state)
		if entered {
			w.Fire(c.cause)
		}
		return entered
	})
}

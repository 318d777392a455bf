package client

import (
	"slices"

	"lockstep/internal/zookeeper/wire"
	"lockstep/trace"
	"lockstep/zk"
)

var _ zk.StateWatcher = zkClient{}

// Visibility specifies which details of a ZooKeeper client its recipe can observe. Details that it cannot observe are
// omitted from the client's state.
type Visibility struct{ EventTypes, Reconnection bool }

func (c zkClient) GetW(path string) ([]byte, zk.Stat, zk.Watch, error) {
	w := &source{kind: dataWatch, name: path}
	reply, err := roundTrip[wire.DataReply](c.process, &wire.GetDataRequest{Path: path}, w)
	return reply.Data, reply.Stat, w, err
}

func (c zkClient) Multi(ops ...zk.Request) ([]zk.Result, error) {
	reply, err := roundTrip[wire.MultiReply](c.process, &wire.MultiRequest{Ops: ops}, nil)
	return reply.Results, err
}

func (c zkClient) Session() int64    { return c.process.session }
func (c zkClient) Reconnected() bool { return c.process.reconnected }
func (zkClient) AwaitSession()       {} // a client starts connected

func (c zkClient) State() zk.State {
	switch c.process.proc.ConnState {
	case trace.Disconnected:
		return zk.StateDisconnected
	case trace.SessionExpired:
		return zk.StateExpired
	case trace.SessionClosed:
		return zk.StateClosed
	}
	return zk.StateConnected
}

func (c zkClient) WatchState(includeCurrent bool, states ...zk.State) zk.Source {
	c.process.countOp()
	w := &source{states: states}
	if includeCurrent && slices.Contains(states, c.State()) {
		c.process.fire(w)
	} else {
		c.process.stateWatches = append(c.process.stateWatches, w)
	}
	return w
}

// setView changes the connection state and fires the state watches that match it.
func (p *process) setView(view trace.ConnState) {
	p.proc.ConnState = view
	p.proc.Reopening = view == trace.SessionExpired && p.renews
	p.reconnected = p.Visible.Reconnection && view == trace.Connected
	for _, w := range p.stateWatches {
		if slices.Contains(w.states, zkClient{process: p}.State()) {
			p.fire(w)
		}
	}
	p.stateWatches = slices.DeleteFunc(p.stateWatches, (*source).fired)
}

// eventType returns the event type that a triggered watch reports, given the most recent change to its znode. After a
// reconnect, the server looks only at the current tree, so a znode that was deleted and recreated counts as changed.
func (s *source) eventType(latest zk.EventType) zk.EventType {
	switch {
	case s.kind == existWatch:
		return zk.EventCreated
	case latest == zk.EventDeleted:
		return zk.EventDeleted
	case s.kind == childWatch:
		return zk.EventChildrenChanged
	}
	return zk.EventDataChanged
}

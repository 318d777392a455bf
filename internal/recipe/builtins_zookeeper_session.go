package recipe

import (
	"errors"
	"slices"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/zk"
)

// connectionState is the result of the "state" built-in. Its values are kazoo's three states and Curator's RECONNECTED.
type connectionState string

const (
	stateConnected   connectionState = "CONNECTED"
	stateSuspended   connectionState = "SUSPENDED"
	stateReconnected connectionState = "RECONNECTED"
	stateLost        connectionState = "LOST"
)

var clientStates = map[connectionState][]zk.State{
	stateConnected:   {zk.StateConnected},
	stateReconnected: {zk.StateConnected},
	stateSuspended:   {zk.StateDisconnected},
	stateLost:        {zk.StateExpired, zk.StateClosed},
}

func (s connectionState) String() string      { return string(s) }
func (connectionState) Type() string          { return "connection state" }
func (connectionState) Freeze()               {}
func (connectionState) Truth() starlark.Bool  { return true }
func (connectionState) Hash() (uint32, error) { return opaqueValue{}.Hash() }

// equals reports whether v is the constant or the name of state s. The state RECONNECTED also equals the constant
// CONNECTED.
func (s connectionState) equals(v starlark.Value) bool {
	return textOf(v) == string(s) || s == stateReconnected && v == starlark.String(stateConnected)
}

// usesSession reports whether a file refers to a built-in that concerns the session. Such a recipe starts only once
// the client has connected, so that there always is a session.
func (m *module) usesSession() bool {
	return m.usesBuiltin("session_id", "state", "stop", "watch_state")
}

// usesBuiltin reports whether a file refers to one of the named built-ins.
func (m *module) usesBuiltin(names ...string) (found bool) {
	syntax.Walk(m.tree, func(n syntax.Node) bool {
		if id, ok := n.(*syntax.Ident); ok && slices.Contains(names, id.Name) {
			found = found || m.builtinOf(id) != nil
		}
		return !found
	})
	return found
}

func (l *Lock) stateWatcher() (zk.StateWatcher, error) {
	c, ok := l.place.ZK.(zk.StateWatcher)
	if !ok {
		return nil, diagnosticf("the ZooKeeper client does not implement zk.StateWatcher")
	}
	return c, nil
}

func sessionID(l *Lock, _ *starlark.Thread, _ arguments) (starlark.Value, error) {
	return starlark.MakeInt64(l.place.ZK.Session()), nil
}

func currentState(l *Lock, _ *starlark.Thread, _ arguments) (starlark.Value, error) {
	c, err := l.stateWatcher()
	if err != nil {
		return nil, err
	}
	switch state := c.State(); {
	case state == zk.StateDisconnected:
		return stateSuspended, nil
	case state != zk.StateConnected:
		return stateLost, nil
	case c.Reconnected():
		return stateReconnected, nil
	}
	return stateConnected, nil
}

func watchState(l *Lock, _ *starlark.Thread, a arguments) (starlark.Value, error) {
	c, err := l.stateWatcher()
	if err != nil {
		return nil, err
	}
	if isOmitted(a.get(0)) {
		return &watchValue{Source: c.WatchState(false, zk.StateConnected, zk.StateDisconnected, zk.StateExpired, zk.StateClosed)}, nil
	}
	state := connectionState(textOf(a.get(0)))
	return &watchValue{Source: c.WatchState(state != stateReconnected, clientStates[state]...)}, nil
}

func closeSession(l *Lock, t *starlark.Thread, _ arguments) (starlark.Value, error) {
	if err := l.beforeBlocking(t); err != nil {
		return nil, err
	}
	l.sessionClosed = true
	// As in kazoo, a failure is not reported. If the request is lost, the second call keeps the client from reconnecting,
	// so that the session expires.
	if l.place.ZK.Close() == zk.ErrConnectionLoss {
		_ = l.place.ZK.Close()
	}
	return starlark.None, nil
}

// ErrAcquireAfterStop matches the reason for halting a run at an acquire by a client whose recipe has called "stop".
// That reason also matches [errors.ErrUnsupported], because a recipe cannot open a second session.
var ErrAcquireAfterStop = errors.New("acquire after stop()")

// secondSessionError returns the error for an attempt to acquire the lock after the recipe has called "stop".
// It advises a queue because a delete in a lock with one znode can remove the next holder's.
func (r *Recipe) secondSessionError() error {
	err := r.errorAt(r.globals["acquire"].(*starlark.Function).Position(),
		unsupported("opening a second session after stop()", "a queue, in which a client releases the lock with delete(name)"))
	return markedError{markedError{err, ErrAcquireAfterStop}, errors.ErrUnsupported}
}

package fact

import (
	"slices"

	"lockstep/trace"
)

// This file follows Redis keys whose values contain no client's token. The trace gives them no owner, so they are
// attributed to the client whose command created them.

// IsTokenlessExpiry reports whether e is the expiry of a key that has no owner, but may be a lock. In a run without any
// token, that is every key.
func IsTokenlessExpiry(t *trace.Trace, e *trace.Event) bool {
	if e.Kind != trace.Work || e.Work.Kind != trace.KeyExpires {
		return false
	}
	_, isLock := t.Permits[e.Work.Path]
	return isLock || t.Anonymous()
}

// KeySetter returns the client that last wrote the value of the key that expires in e, or NoNode if that is unknown.
func KeySetter(c *trace.Cursor, e *trace.Event) trace.Node {
	key := trace.KeyID{Server: e.Node, Name: e.Work.Path}
	writes := func(change *trace.KeyChange) bool {
		isNewValue := change.Old.Kind == trace.NoKey || change.Old.Text != change.New.Text
		return change.Key == key && change.New.Kind != trace.NoKey && isNewValue
	}
	for n := e.N - 1; n >= max(0, e.N-maxScanned); n-- {
		if past := c.At(n); hasChange(&past, writes) {
			return requester(c, past)
		}
	}
	return trace.NoNode
}

// requester returns the client whose command makes the changes of e, or NoNode. If the command finds an expired key, its
// changes are recorded with that expiry, which directly follows its arrival.
func requester(c *trace.Cursor, e trace.Event) trace.Node {
	mayBeExpiry := func(kind trace.EventKind) bool { return kind == trace.Expired || kind == trace.Work } // Work, if the key has no owner
	for e.N > 0 && mayBeExpiry(e.Kind) {
		e = c.At(e.N - 1)
	}
	if !isReceived(&e, trace.Request) {
		return trace.NoNode
	}
	return e.Peer
}

// RemovalOfKey returns the event that first removed a key, by expiry or deletion, after a client created it in its latest
// call of acquire. It considers the events before end, and reports false if the client did not create the key or still has it.
func RemovalOfKey(c *trace.Cursor, client trace.Node, key trace.KeyID, end int) (removal trace.Event, removed bool) {
	for n := end - 1; n >= max(0, end-maxScanned); n-- {
		e := c.At(n)
		for _, change := range slices.Backward(e.Changes) {
			switch change := change.(type) {
			case *trace.ProcChange:
				if change.Node == client && requestsLock(change) {
					return trace.Event{}, false
				}
			case *trace.KeyChange:
				switch {
				case change.Key != key:
				case change.New.Kind == trace.NoKey:
					removal, removed = e, true
				case change.Old.Kind == trace.NoKey && change.New.Kind == trace.StringKey && requester(c, e) == client:
					return removal, removed
				}
			}
		}
	}
	return trace.Event{}, false
}

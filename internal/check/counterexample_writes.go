package check

import (
	"slices"
	"strings"
	"time"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/servicetraits"
	"lockstep/trace"
)

// This file finds the request that has made each change in a trace. If the trace does not show that, it names none.

// A recordWrite is a change to the existence, the value or the lease of a znode, key or row.
type recordWrite struct {
	record  trace.KeyID
	writer  trace.Node     // NoNode if the record has expired, or the request is not known
	request trace.Event    // the arrival of the writer's request at the server
	did     cause.Activity // Deleted, Overwrote or Shortened; "" if the record is new
	owners  []trace.Node   // the clients that the record names after the write
}

// recordWrites returns the writes of event n. A longer lease or a new child is not a write.
func recordWrites(t *trace.Trace, n int) (writes []recordWrite) {
	e := t.Cursor().At(n)
	for _, change := range e.Changes {
		var w recordWrite
		var ok bool
		switch c := change.(type) {
		case *trace.KeyChange:
			w, ok = keyWrite(t, e, c)
		case *trace.ZnodeChange:
			w, ok = znodeWrite(t, e, c)
		}
		if ok {
			writes = append(writes, w)
		}
	}
	return writes
}

func znodeWrite(t *trace.Trace, e trace.Event, c *trace.ZnodeChange) (recordWrite, bool) {
	w := recordWrite{record: trace.KeyID{Server: c.Key.Server, Name: c.Key.Path}, writer: trace.NoNode}
	var op trace.Op
	switch {
	case c.Old.Mode == trace.NoZnode:
		op = trace.Create
	case c.New.Mode == trace.NoZnode:
		op, w.did = trace.Delete, cause.Deleted
	case c.Old.Version != c.New.Version:
		op, w.did = trace.Set, cause.Overwrote
	default:
		return w, false
	}
	request := fact.Origin(t.Cursor(), e)
	canDoIt := request.Msg.Op == op || request.Msg.Op == trace.Multi // it may only have started the timer that has made the change
	if isRequestArrival(request) && canDoIt {
		w.writer, w.request = request.Peer, request
	}
	if request.Msg.Op != trace.Multi {
		w.owners = clientsNamedIn(t, request.Msg.Text)
	}
	return w, true
}

func keyWrite(t *trace.Trace, e trace.Event, c *trace.KeyChange) (recordWrite, bool) {
	w := recordWrite{record: c.Key, writer: trace.NoNode, owners: t.Owners(c.New)}
	if len(w.owners) == 0 && c.New.Kind == trace.StringKey {
		w.owners = clientsNamedIn(t, c.New.Text)
	}
	switch {
	case c.Old.Kind == trace.NoKey:
	case hasExpired(c.Old, e.At): // a row outlives its lease, and a new lease makes it as good as new
		if c.New.Kind == trace.NoKey || hasExpired(c.New, e.At) {
			return w, true
		}
	case c.New.Kind == trace.NoKey:
		w.did = cause.Deleted
	case c.Old.Kind != c.New.Kind || c.Old.Text != c.New.Text:
		w.did = cause.Overwrote
	case shortensLease(c, e.At):
		w.did = cause.Shortened
	default:
		return w, false
	}
	if request, ok := requestOfChange(t, e, c); ok {
		w.writer, w.request = request.Peer, request
	}
	return w, true
}

// requestOfChange returns the arrival of the request that has changed a key or row in an event. A server notices expiries while
// it serves a request, and the trace then has the request's changes at the last of those.
func requestOfChange(t *trace.Trace, e trace.Event, c *trace.KeyChange) (trace.Event, bool) {
	request := skipExpiries(t, e.N, -1)
	if !isRequestArrival(request) || request.Node != c.Key.Server {
		return request, false
	}
	if isRow(c.Old) || isRow(c.New) {
		// A statement that resumes has no event of its own, so its changes may stand at the arrival of another.
		next := skipExpiries(t, min(e.N+1, t.Len()-1), +1)
		return request, next.Kind == trace.Send && next.Msg.Class == trace.Reply && next.Peer == request.Peer
	}
	isTheExpiry := isKeyExpiry(e) && e.Changes[0] == trace.Change(c)
	return request, !isTheExpiry
}

// leaseRounding is the error in a key's expiry time, which a server keeps in whole milliseconds.
const leaseRounding = time.Millisecond

func hasExpired(k trace.Key, now trace.Time) bool { return k.Expires < now.Add(leaseRounding) }

// shortensLease reports whether a change brings forward the end of a lease that is still running.
func shortensLease(c *trace.KeyChange, now trace.Time) bool {
	hasLeases := c.Old.Expires != trace.Forever && c.New.Expires != trace.Forever
	return hasLeases && max(c.New.Expires, now).Add(leaseRounding) < c.Old.Expires
}

// skipExpiries returns the nearest event from n on, in a direction, that is not the expiry of a key or row at the time of n.
func skipExpiries(t *trace.Trace, n, direction int) trace.Event {
	c := t.Cursor()
	e := c.At(n)
	for isKeyExpiry(e) && e.N+direction >= 0 && e.N+direction < t.Len() {
		next := c.At(e.N + direction)
		if next.At != e.At {
			break
		}
		e = next
	}
	return e
}

func isKeyExpiry(e trace.Event) bool {
	_, ok := servicetraits.ExpiredKey(&e)
	return ok
}

func isRequestArrival(e trace.Event) bool {
	return e.Kind == trace.Recv && e.Msg.Class == trace.Request
}

func isRow(k trace.Key) bool { return k.Kind == trace.Row || k.Kind == trace.OpenRow }

// clientsNamedIn returns the clients whose names or tokens are in a value.
func clientsNamedIn(t *trace.Trace, value string) (clients []trace.Node) {
	isSeparator := func(r rune) bool { return strings.ContainsRune(` #,;:|/"`, r) }
	for word := range strings.FieldsFuncSeq(value, isSeparator) {
		if n, ok := t.NodeNamed(word); ok && t.Nodes[n].Role == trace.Process && !slices.Contains(clients, n) {
			clients = append(clients, n)
		}
	}
	return clients
}

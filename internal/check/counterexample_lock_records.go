package check

import (
	"slices"

	"lockstep/internal/analysis/cause/fromtrace"
	"lockstep/internal/course/board"
	"lockstep/internal/record/recipelog"
	"lockstep/trace"
)

// An acquire may also write records that decide nothing, such as statistics. This file tells the lock from those.

// lockRecords returns the names of the records that have decided whether a holder may enter, given those that its acquire has
// written. They are the key or row my.lock, or else the holder's own znodes and the record that it has tested last.
func (ce *Counterexample) lockRecords(holder trace.Node, event int, written []string) (names []string) {
	t := ce.Run.Trace
	if serviceOf(ce.Run.Plan).Tree {
		names = fromtrace.OwnZnodes(t, holder, event)
	} else if named := namedAsLock(t, written); len(named) > 0 {
		return named
	}
	asides, _ := board.ReplayWithValues(ce.Run)
	if name, ok := lastTested(t, latestAcquire(asides, holder, event)); ok {
		names = append(names, name)
	}
	return names
}

// namedAsLock returns those of some keys or rows that are named my.lock.
func namedAsLock(t *trace.Trace, names []string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return t.Permits[name] == 0 })
}

// latestAcquire returns the asides of a client's main task in its latest acquire before an event.
func latestAcquire(all []recipelog.Aside, client trace.Node, event int) (asides []recipelog.Aside) {
	isInAcquire := false
	for _, a := range all {
		switch {
		case trace.Node(a.Node) != client || a.InTask || a.Before > event:
		case a.Kind == recipelog.Call && a.Function == "acquire":
			asides = nil
			isInAcquire = true
		case a.Kind == recipelog.Return && a.Function == "acquire":
			isInAcquire = false
		case isInAcquire:
			asides = append(asides, a)
		}
	}
	return asides
}

// lastTested returns the record of the last request whose reply a call has tested.
func lastTested(t *trace.Trace, asides []recipelog.Aside) (name string, ok bool) {
	var line int32
	var request trace.Msg
	for _, a := range asides {
		isTest := a.Kind == recipelog.Ran && a.Test != recipelog.NoTest && a.Text != ""
		switch {
		case a.Kind == recipelog.Request:
			line, request = a.Line, requestSent(t, a)
		case isTest && request.Path != "" && (a.Line == line || isSentForItsReply(request)):
			name, ok = request.Path, true
		}
	}
	return name, ok
}

// isSentForItsReply reports whether a request is of no use unless its reply is tested, so that the next test is about it.
func isSentForItsReply(m trace.Msg) bool {
	return m.Op == trace.Get || m.Op == trace.Command("GET") || m.Purpose == trace.Take
}

// requestSent returns the first request that follows the aside of a built-in, or the zero value.
func requestSent(t *trace.Trace, a recipelog.Aside) trace.Msg {
	c := t.Cursor()
	for n := a.Before; n < t.Len(); n++ {
		if e := c.At(n); e.Kind == trace.Send && e.Node == trace.Node(a.Node) && e.Msg.Class == trace.Request {
			return e.Msg
		}
	}
	return trace.Msg{}
}

package check

import (
	"slices"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/record/recipelog"
	"lockstep/trace"
)

// Two holders may both be innocent, because a third client has deleted or overwritten the lock of the first, or shortened
// its lease. This file finds such intrusions in the trace of a counterexample.

// maxIntrusionLines limits the intrusions that a report shows.
const maxIntrusionLines = 3

// intrusionLines returns the lines of the intrusions that some holders have suffered before an event.
func (ce *Counterexample) intrusionLines(holders []trace.Node, event int) (lines []cause.ExecutedLine) {
	t := ce.Run.Trace
	for _, holder := range holders {
		for _, in := range ce.intrusionsOn(holder, event) {
			a, ok := requestAside(t, in.request)
			if !ok {
				continue
			}
			line := cause.ExecutedLine{Client: t.Name(in.writer), Did: in.did, Other: t.Name(holder), Source: ce.sourceOf(a)}
			if !slices.Contains(lines, line) { // each of several servers may have a copy
				lines = append(lines, line)
			}
		}
	}
	return lines[:min(len(lines), maxIntrusionLines)]
}

// requestAside returns the aside of a request that has arrived, if [Counterexample.sourceOf] can find its line.
func requestAside(t *trace.Trace, arrival trace.Event) (recipelog.Aside, bool) {
	for _, a := range slices.Backward(t.Asides) {
		if trace.Node(a.Node) == arrival.Peer && a.Before <= arrival.Cause && a.Kind == recipelog.Request {
			return a, a.Line > 0 || !a.InTask
		}
	}
	return recipelog.Aside{}, false
}

// intrusionsOn returns the writes by which other clients have taken the lock from a client that holds it at an event.
func (ce *Counterexample) intrusionsOn(holder trace.Node, event int) (found []recordWrite) {
	t := ce.Run.Trace
	var names []string                       // of the records that the holder's latest acquire has written
	written := map[trace.KeyID]recordWrite{} // its last write to each of those, while the holder still has the record
	states := t.Cursor()
	for n := range event {
		states.Seek(n)
		procs := states.State().Procs
		if int(holder) >= len(procs) || !procs[holder].IsHolder() && !isAcquiring(procs[holder]) {
			clear(written)
			names, found = nil, nil
			continue
		}
		for _, w := range recordWrites(t, n) {
			writer := w.writer
			own, isWritten := written[w.record]
			switch {
			case writer == trace.NoNode, w.did == "" && writer != holder: // what the holder wrote may be gone
				delete(written, w.record)
			case writer == holder && isAcquiring(procs[holder]):
				written[w.record] = w
				names = append(names, w.record.Name)
				found = slices.DeleteFunc(found, func(in recordWrite) bool { return in.record == w.record }) // they hit an attempt that failed
			case writer != holder && isWritten && w.dispossesses(own, procs[writer]):
				found = append(found, w)
				delete(written, w.record)
			}
			if w.did == cause.Deleted {
				delete(written, w.record)
			}
		}
	}
	if len(found) == 0 {
		return nil
	}
	lock := ce.lockRecords(holder, event, names)
	return slices.DeleteFunc(found, func(w recordWrite) bool { return !slices.Contains(lock, w.record.Name) })
}

func isAcquiring(p trace.Proc) bool { return p.Phase == trace.Acquiring }

// dispossesses reports whether a write by another client takes a record from the holder that has made an earlier write.
func (w recordWrite) dispossesses(earlier recordWrite, writer trace.Proc) bool {
	holder := earlier.writer
	switch {
	case w.did != cause.Overwrote:
		return true
	case slices.Contains(earlier.owners, holder) && w.request.Msg.Op != trace.Multi: // the trace lacks the data of a multi
		return !slices.Contains(w.owners, holder)
	case len(earlier.owners) > 0: // the record is shared, or another client's
		return false
	}
	return !isAcquiring(writer) // the record may be a counter, which every acquire is meant to change
}

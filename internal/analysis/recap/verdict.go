package recap

import (
	"slices"
	"strconv"
	"time"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/realverdict"
	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/trace/fault"
)

var verdictText = i18n.Area("verdict")

// Verdict returns the sentences of the verdict on the real run in t. Those of a timed replay say after their headline what happened,
// because the servers chose that.
func Verdict(t *trace.Trace, v *realverdict.Comparison) []string {
	sentences := v.Sentences()
	if !v.IsTimed() || !t.Kept() {
		return sentences
	}
	events := i18n.JoinSentences(Of(t).aftermath()...)
	if events == "" {
		return sentences
	}
	afterHeadline := 1
	if v.IsWarning() {
		afterHeadline++ // its reason
	}
	return slices.Insert(sentences, afterHeadline, events)
}

// maxVerdictEvents limits the faults and changes of leader that a verdict names.
const maxVerdictEvents = 6

// aftermath describes the faults and the changes of leader in order, and then what became of those who held a lock at the first fault.
func (r Run) aftermath() (sentences []string) {
	t := r.cursor.Trace()
	first, hasFault := fact.FirstFault(t)
	if !hasFault {
		return nil
	}
	facts := slices.Concat(r.facts, fact.Successions(t))
	slices.SortStableFunc(facts, func(a, b fact.Fact) int { return a.Event - b.Event })
	since := r.cursor.At(first).At // the latest fault of a server that has a sentence
	for _, f := range facts {
		switch f.Kind {
		case fact.BecameLeader:
			sentences = append(sentences, verdictText.T("past.leader", "who", r.names(f.Who), "seconds", upperBound(f.At.Sub(since))))
		case fact.Promoted:
			sentences = append(sentences, verdictText.T("past.master", "who", r.names(f.Who), "seconds", upperBound(f.At.Sub(since))))
		case fact.Faulted:
			e := r.cursor.At(f.Event)
			if !r.shapesRun(&e) {
				continue
			}
			sentences = append(sentences, r.injection(&e))
			if t.Nodes[e.Node].Role == trace.Server {
				since = e.At
			}
		}
	}
	if omitted := len(sentences) - maxVerdictEvents; omitted > 0 {
		sentences = append(sentences[:maxVerdictEvents], verdictText.N("past.more", omitted))
	}
	return append(sentences, r.fates(first)...)
}

// upperBound formats a duration in seconds, rounded up to a tenth.
func upperBound(d time.Duration) string {
	const tenth = 100 * time.Millisecond
	return strconv.FormatFloat((d + tenth - 1).Truncate(tenth).Seconds(), 'f', 1, 64)
}

// shapesRun reports whether the fault in e is worth a sentence. Most recoveries are only Lockstep's clean-up at the end, but that of
// a server matters if the service was down until then.
func (r Run) shapesRun(e *trace.Event) bool {
	t := r.cursor.Trace()
	if !t.FaultOf(e).EndsFault() {
		return true
	}
	r.cursor.Seek(e.N)
	return t.Nodes[e.Node].Role == trace.Server && status.OutageAt(t, view.At(r.cursor)).Kind != ""
}

var injectionKeys = map[fault.Kind]string{
	fault.Crash:   "past.crash",
	fault.Pause:   "past.pause",
	fault.Cut:     "past.cut",
	fault.Restart: "past.restart",
	fault.Resume:  "past.resume",
}

// injection describes the fault in e.
func (r Run) injection(e *trace.Event) string {
	t := r.cursor.Trace()
	f := t.FaultOf(e)
	key, isPlain := injectionKeys[f.Kind]
	switch {
	case !isPlain, f.Peer != "":
		return verdictText.T("past.fault", "fault", story.FaultName(f))
	case f.Kind == fault.Crash && t.Nodes[e.Node].Role == trace.Server:
		key = "past.kill"
	}
	return verdictText.T(key, "who", f.Node)
}

// fates says which of the clients that held a lock before an event kept it, and which lost it.
func (r Run) fates(event int) (sentences []string) {
	r.cursor.Seek(event)
	var kept, lost []trace.Node
	for _, n := range r.cursor.State().Holders() {
		switch r.fateOf(n, event) {
		case keptLock:
			kept = append(kept, n)
		case lostLock:
			lost = append(lost, n)
		}
	}
	if kept != nil {
		sentences = append(sentences, verdictText.T("past.kept", "who", r.names(kept)))
	}
	if lost != nil {
		sentences = append(sentences, verdictText.T("past.lost", "who", r.names(lost)))
	}
	return sentences
}

// A fate describes how a client's hold has ended.
type fate int

const (
	unknownFate fate = iota
	keptLock         // until it released the lock, or the run ended
	lostLock         // while it thought that it held the lock
)

// fateOf returns what became of the hold that client n had before an event.
func (r Run) fateOf(n trace.Node, event int) fate {
	t := r.cursor.Trace()
	r.cursor.Seek(event)
	if !view.At(r.cursor).HasLock(n) {
		return unknownFate
	}
	end := t.Len()
	for _, l := range t.Summary().Landmarks {
		if l.Event < event || l.Event >= end || l.Node != n {
			continue
		}
		switch l.Kind {
		case trace.CrashMark:
			return unknownFate
		case trace.LostMark:
			return lostLock
		case trace.ReleasedMark, trace.FailedMark:
			end = l.Event
		}
	}
	r.cursor.Seek(end)
	v := view.At(r.cursor)
	overlaps := func(violation trace.Violation) bool {
		return violation.Event < end && slices.Contains(violation.Holders, n)
	}
	switch {
	case v.Stale(n):
		return lostLock
	case status.OutageAt(t, v).Kind != "", !v.HasLock(n), slices.ContainsFunc(t.Summary().Violations, overlaps):
		return unknownFate
	}
	return keptLock
}

package scenarios

import (
	"time"

	"lockstep/trace"
)

// A run ends when it becomes inactive. That never happens while a client polls for something that will not occur, so the
// runner also stops waiting once clients have been active for a long time without a key event. The routine retries of a
// lock do not count, because they do not keep a run active. The limits below determine the length of released runs.

// Clients seem to poll forever once they have sent this many requests over this much time without a key event.
const (
	minPollingRequests = 20
	minPollingTime     = 2 * time.Minute
)

// pollingState is the runner's record of the clients' progress.
type pollingState struct {
	// progress is the latest key event that pollsForever has seen. Expiries do not count, because a client on a slow link
	// can lose one session after another.
	progress trace.Landmark
	requests int  // the number of requests up to then
	cutOff   bool // whether announceCutoff has a cutoff to report
}

// pollsForever reports whether the runner should abandon the wait w because clients seem to poll forever.
func (r *runner) pollsForever(w *waitSpec) bool {
	t, state := r.backend.Trace(), &r.polling
	sum := t.Summary()
	if len(sum.Landmarks) == 0 {
		return false
	}
	last := sum.Landmarks[len(sum.Landmarks)-1]
	if w.awaitsEnd && r.isUntimedAnswer() && sum.Active.Sub(last.At) > 2*r.plan.World.Timeout+15*time.Second {
		return true // wrong answers often poll forever, so they get less time
	}
	if !r.mode.has(adapting) {
		return false
	}
	requests := t.Head().Counts.Total()
	if last != state.progress && last.Mark != trace.ExpiryMark {
		state.progress, state.requests = last, requests
	}
	patience := max(minPollingTime, 4*r.backend.Timing().Timeout)
	state.cutOff = requests-state.requests >= minPollingRequests && sum.Active.Sub(state.progress.At) > patience
	return state.cutOff
}

// isUntimedAnswer reports whether the lock is an answer to an exercise, and no job has a timed pause that could explain
// a long time without progress.
func (r *runner) isUntimedAnswer() bool {
	p := r.plan
	isAnswer := p.Mend.Ask != "" && !p.forChecker && (r.mode.has(completing) || p.Scenario.editedLock != "")
	return isAnswer && !p.hasTask(func(t *Task) bool { return t.Does != doAcquire && t.For > 0 })
}

// announceCutoff records a "stop" step if the run ends only because clients poll forever. Without that step, a saved
// copy of the run would never end.
func (r *runner) announceCutoff() {
	if r.polling.cutOff {
		r.polling.cutOff = false
		s := &Step{Kind: Finish, Text: branchText.English().T("cutoff")}
		r.do(s, func() error { r.backend.Say(s.Text); return nil })
	}
}

// Package comparability sums up what the clients of a run achieved, and says whether its cost can be compared with that of another run.
// For the ending of a run that was played out, see package findings.
package comparability

import (
	"slices"
	"strings"

	"lockstep/internal/i18n"
)

var msg = i18n.Area("costs")

// A RunOutcome records how a run ended.
type RunOutcome struct {
	Setting Setting

	Acquisitions       int
	Violations         int // intervals with more holders than the lock permits
	LateWrites         int // writes that were accepted after another client had acquired the lock
	Lost               int // the amount that is missing from the account
	FailedExpectations int
	GaveUp             int // attempts to acquire that the client ended, after a timeout or on an order
	FailedAcquires     int // other attempts that ended without the lock

	IsDeadlock bool // some of the Stuck clients are in a deadlock

	other remark // the most serious violation that has no count of its own, such as one of FIFO order

	// Each client that has started and has not crashed is counted in exactly one of these.
	Finished int
	Errors   int // its job has ended with an error
	Stuck    int // the events show that its wait cannot end
	Queued   int // the events show that it waits for a holder
	Waiting  int // it waits for a lock, and the run does not show why
	Watching int // it waits for something other than a lock, which may be its whole job
	Holding  int // it thinks that it holds a lock, rightly or not
	Busy     int // any other client whose job has not finished, even one that has given up
}

// Unfinished returns the number of clients that have started, and have neither finished nor crashed.
func (o RunOutcome) Unfinished() int {
	return o.Errors + o.Stuck + o.Queued + o.Waiting + o.Watching + o.Holding + o.Busy
}

// A remark is a fact about a run.
type remark struct {
	code     string // the same in every language
	count    int
	sentence string
}

func present(all []remark) []remark {
	return slices.DeleteFunc(all, func(r remark) bool { return r.count == 0 })
}

// flaws returns what went wrong in a run, the most serious first.
func (o RunOutcome) flaws() []remark {
	return present([]remark{
		{"violation", o.Violations, msg.N("outcome.violation", o.Violations)},
		{"late_write", o.LateWrites, msg.N("outcome.late_write", o.LateWrites)},
		{"loss", o.Lost, msg.T("outcome.loss", "amount", o.Lost)},
		o.other,
		{"stuck", o.Stuck, o.describeStuck()},
		{"error", o.Errors, msg.N("outcome.error", o.Errors)},
		{"expectation_failed", o.FailedExpectations, msg.N("outcome.expectation_failed", o.FailedExpectations)},
	})
}

// describeStuck counts the clients that are proved to be stuck. If others wait too, it adds the total.
func (o RunOutcome) describeStuck() string {
	stuck := msg.N("outcome.stuck", o.Stuck)
	if o.IsDeadlock {
		stuck = msg.T("outcome.deadlock", "stuck", stuck)
	}
	if waiting := o.Stuck + o.Queued + o.Waiting; waiting > o.Stuck {
		return i18n.JoinSentences(stuck, msg.T("outcome.stuck.total", "n", waiting))
	}
	return stuck
}

// observations returns the facts that a script may well intend.
func (o RunOutcome) observations() []remark {
	all := present([]remark{
		{"holding", o.Holding, msg.N("outcome.holding", o.Holding)},
		{"queued", o.Queued, msg.N("outcome.queued", o.Queued)},
		{"waiting", o.Waiting, msg.N("outcome.waiting", o.Waiting)},
		{"watching", o.Watching, msg.N("outcome.watching", o.Watching)},
		{"unfinished", o.Busy, msg.N("outcome.unfinished", o.Busy)},
		{"gave_up", o.GaveUp, msg.N("outcome.gave_up", o.GaveUp)},
		{"acquire_failed", o.FailedAcquires, msg.N("outcome.acquire_failed", o.FailedAcquires)},
	})
	if o.Finished+o.Unfinished() == 0 { // each client has crashed or never started
		all = append(all, remark{"none_finished", 1, msg.T("outcome.none_finished")})
	}
	return all
}

// HasObservations reports whether there is more to say about a correct run than the work that it did.
func (o RunOutcome) HasObservations() bool { return len(o.observations()) > 0 }

// IsFlawed reports whether something went wrong in the run.
func (o RunOutcome) IsFlawed() bool { return len(o.flaws()) > 0 }

// IsCompleted reports whether nothing went wrong, and the clients that ran to the end have finished their jobs.
func (o RunOutcome) IsCompleted() bool { return !o.IsFlawed() && o.Finished > 0 && o.Unfinished() == 0 }

// Code names the outcome for a program.
func (o RunOutcome) Code() string {
	var codes []string
	if o.IsCompleted() {
		codes = append(codes, "completed")
	}
	for _, r := range append(o.flaws(), o.observations()...) {
		codes = append(codes, r.code)
	}
	return strings.Join(codes, " ")
}

// Describe returns the outcome in whole sentences: the flaws, or else the work done and the observations.
func (o RunOutcome) Describe() string {
	if o.IsFlawed() {
		return i18n.JoinSentences(sentencesOf(o.flaws())...)
	}
	return i18n.JoinSentences(append([]string{o.describeWork()}, sentencesOf(o.observations())...)...)
}

func (o RunOutcome) describeWork() string {
	switch {
	case o.Acquisitions > 0 && o.IsCompleted():
		return msg.N("outcome.completed", o.Acquisitions)
	case o.Acquisitions > 0:
		return msg.N("outcome.acquired", o.Acquisitions)
	case o.Finished > 0:
		return i18n.JoinSentences(msg.T("outcome.unused"), msg.N("outcome.finished", o.Finished))
	}
	return msg.T("outcome.unused")
}

func sentencesOf(remarks []remark) (sentences []string) {
	for _, r := range remarks {
		sentences = append(sentences, r.sentence)
	}
	return sentences
}

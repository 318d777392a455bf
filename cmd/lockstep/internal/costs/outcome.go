package costs

import (
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace"
)

// An Outcome records how a run ended. The zero value is a correct run that uses no lock.
type Outcome struct {
	Acquisitions       int
	Violations         int // intervals with more holders than the lock permits
	LateWrites         int // writes that were accepted after another client had acquired the lock
	Waiting            int // clients that still wait at the end, which may only mean that the script ends early
	FailedAcquires     int
	FailedExpectations int
}

func outcomeOf(r *scenarios.Result, t *trace.Trace) Outcome {
	o := Outcome{
		Acquisitions:   len(r.Acquired),
		Violations:     len(r.Violations),
		LateWrites:     r.Writes.Late,
		Waiting:        len(r.Waiting),
		FailedAcquires: t.Summary().FailedAcquires,
	}
	for _, x := range r.Expectations {
		if !x.OK {
			o.FailedExpectations++
		}
	}
	return o
}

// A flaw is a reason why a run did not complete correctly.
type flaw struct {
	code     string // the same in every language
	count    int
	sentence string
}

// flaws returns the flaws of a run, the most serious first.
func (o Outcome) flaws() []flaw {
	all := []flaw{
		{"violation", o.Violations, msg.N("outcome.violation", o.Violations)},
		{"late_write", o.LateWrites, msg.N("outcome.late_write", o.LateWrites)},
		{"waiting", o.Waiting, msg.N("outcome.waiting", o.Waiting)},
		{"acquire_failed", o.FailedAcquires, msg.N("outcome.acquire_failed", o.FailedAcquires)},
		{"expectation_failed", o.FailedExpectations, msg.N("outcome.expectation_failed", o.FailedExpectations)},
	}
	return slices.DeleteFunc(all, func(f flaw) bool { return f.count == 0 })
}

// IsFlawed reports whether the run did not complete correctly.
func (o Outcome) IsFlawed() bool { return len(o.flaws()) > 0 }

// code names the outcome for a program.
func (o Outcome) code() string {
	if !o.IsFlawed() {
		return "completed"
	}
	var codes []string
	for _, f := range o.flaws() {
		codes = append(codes, f.code)
	}
	return strings.Join(codes, " ")
}

// describe returns the outcome in whole sentences.
func (o Outcome) describe() string {
	var sentences []string
	for _, f := range o.flaws() {
		sentences = append(sentences, f.sentence)
	}
	switch {
	case sentences != nil:
		return i18n.JoinSentences(sentences...)
	case o.Acquisitions == 0:
		return msg.T("outcome.unused")
	}
	return msg.N("outcome.completed", o.Acquisitions)
}

// sign marks an outcome without relying on color.
func (o Outcome) sign() string {
	if o.IsFlawed() {
		return "✗"
	}
	return "✓"
}

// outcomesDiffer reports whether the runs of a row did not all end alike.
func (r *Row) outcomesDiffer() bool {
	return slices.ContainsFunc(r.Costs, func(c Cost) bool { return c.Outcome != r.Costs[0].Outcome })
}

// isComparable reports whether the runs of a row did the same work, and did it correctly. Otherwise a lock would look
// cheap for the work that it left undone.
func (r *Row) isComparable() bool { return !r.outcomesDiffer() && !r.Costs[0].Outcome.IsFlawed() }

// headline says why the costs of a row cannot be compared.
func (r *Row) headline() string {
	switch {
	case r.outcomesDiffer() && r.N == unsized:
		return msg.T("differ")
	case r.outcomesDiffer():
		return msg.N("differ.size", r.N)
	case r.N == unsized:
		return msg.T("flawed")
	}
	return msg.N("flawed.size", r.N)
}

// incomparableRow returns the largest row whose costs cannot be compared, or nil if there is none. Every format for
// people starts with the outcomes of that row, and then has no chart and names no winner.
func (t *Table) incomparableRow() *Row {
	for _, r := range slices.Backward(t.Rows) {
		if !r.isComparable() {
			return &r
		}
	}
	return nil
}

package scenarios

import (
	"slices"

	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/trace/view"
)

// A Part is the outcome of the steps from one "part" step of a script to the next.
type Part struct {
	Title string `json:"title"`
	// Outcome is "survived" or "write rejected" if the lock held, and "deposit lost", "two holders", "client failed" or
	// "blocked" if it did not. It is "unfinished" if the script could not go on for another reason, and "skipped",
	// "running" or "not reached" if the part has no result.
	Outcome string `json:"outcome"`
	Why     string `json:"why,omitempty"`     // the reason for a skip, in English
	Balance int64  `json:"balance,omitempty"` // of the account at the end of the part, or 0
	Event   int    `json:"event"`             // the length of the trace when the part began
}

// Values of Part.Outcome.
const (
	partSurvived      = "survived"
	partWriteRejected = "write rejected"
	partDepositLost   = "deposit lost"
	partTwoHolders    = "two holders"
	partClientFailed  = "client failed"
	partBlocked       = "blocked"
	partUnfinished    = "unfinished"
	partSkipped       = "skipped"
	partRunning       = "running"
	partNotReached    = "not reached"
)

var partText = i18n.Area("parts")

// partsState holds the parts that have begun. Only the last can be running.
type partsState struct {
	begun  []Part
	step   *Step // that began the last one
	before partCounts
}

// partCounts holds the totals that a part may increase.
type partCounts struct {
	lost             int64
	refused, skipped int
}

func (r *runner) partCounts() partCounts {
	t := r.backend.Trace()
	c := partCounts{refused: t.Summary().Writes.Refused, skipped: len(r.skipped)}
	if a := view.AccountAt(t, t.Len()); a != nil {
		c.lost = a.Lost()
	}
	return c
}

// hasParts reports whether the script has a "part" step. Such a script is written for any lock.
func (p *Plan) hasParts() bool {
	return slices.ContainsFunc(p.Script, func(s Step) bool { return s.startsPart })
}

// isInPart reports whether the first part has begun.
func (r *runner) isInPart() bool { return len(r.parts.begun) > 0 }

// partEnd returns the index of the first instruction after the part that starts at the given index.
func partEnd(code []instruction, start int) int {
	for i := start + 1; i < len(code); i++ {
		if code[i].step != nil && code[i].step.startsPart {
			return i
		}
	}
	return len(code)
}

// whySkipped returns the reason why a backend cannot play the instructions of a part, or "" if it can.
func whySkipped(b Backend, part []instruction) string {
	for _, in := range part {
		if in.step == nil || in.step.Kind != Inject || in.step.Fault.Node != TheLeader {
			continue
		}
		if checkSupported(b, in.step) != nil {
			return partText.English().T("why.existing")
		}
		if countServers(b.Trace()) == 1 {
			return partText.English().T("why.standalone")
		}
	}
	return ""
}

// beginPart ends the running part, and begins that of step s. If the backend cannot play that, it moves to its last step.
func (r *runner) beginPart(s *Step) {
	r.endPart()
	end := partEnd(r.code, r.pc)
	part := Part{Title: s.Text, Outcome: partRunning, Why: whySkipped(r.backend, r.code[r.pc:end]), Event: r.backend.Trace().Len()}
	if part.Why != "" {
		part.Outcome = partSkipped
		r.pc = end - 1
	} else {
		r.narrate(s)
	}
	r.parts = partsState{begun: append(slices.Clip(r.parts.begun), part), step: s, before: r.partCounts()}
	if r.partHook != nil {
		r.partHook(r.allParts())
	}
}

// endPart judges the running part, if there is one. A part in which the lock does not hold is a failed expectation.
func (r *runner) endPart() {
	last := len(r.parts.begun) - 1
	if last < 0 || r.parts.begun[last].Outcome != partRunning {
		return
	}
	r.parts.begun = slices.Clone(r.parts.begun) // a clone of the runner may share them
	part, t := &r.parts.begun[last], r.backend.Trace()
	part.Outcome = r.judgePart(part.Event)
	if a := view.AccountAt(t, t.Len()); a != nil {
		part.Balance = a.Holds
	}
	held := part.Outcome == partSurvived || part.Outcome == partWriteRejected
	r.expectations = append(r.expectations, ExpectationResult{"part: " + part.Title, held, part.Outcome, r.parts.step.Pos.Line})
}

// judgePart returns the outcome of the running part, which began at the given event.
func (r *runner) judgePart(from int) string {
	t, now, before := r.backend.Trace(), r.partCounts(), r.parts.before
	stopped := r.failed || now.skipped > before.skipped
	hasLandmark := func(mark trace.Mark, matches func(trace.Node) bool) bool {
		return slices.ContainsFunc(t.Summary().Landmarks, func(l trace.Landmark) bool {
			return l.Event >= from && l.Mark == mark && matches(l.Node)
		})
	}
	// No lock can keep a client whose session has expired from thinking that it is still the holder.
	isLocksFault := func(o trace.Overlap) bool {
		return o.Event >= from && !hasLandmark(trace.ExpiryMark, func(n trace.Node) bool { return slices.Contains(o.Believers, n) })
	}
	switch {
	case now.lost > before.lost:
		return partDepositLost
	case slices.ContainsFunc(t.Summary().Violations, isLocksFault):
		return partTwoHolders
	case hasLandmark(trace.FailedMark, func(trace.Node) bool { return true }):
		return partClientFailed
	case stopped && len(r.result().Waiting) > 0:
		return partBlocked
	case stopped:
		return partUnfinished
	case now.refused > before.refused:
		return partWriteRejected
	}
	return partSurvived
}

// allParts returns the parts that have begun, followed by those that have not.
func (r *runner) allParts() []Part { return r.plan.withUnreachedParts(r.parts.begun) }

func (p *Plan) withUnreachedParts(begun []Part) (all []Part) {
	for _, s := range p.Script {
		switch {
		case !s.startsPart:
		case len(all) < len(begun):
			all = append(all, begun[len(all)])
		default:
			all = append(all, Part{Title: s.Text, Outcome: partNotReached})
		}
	}
	return all
}

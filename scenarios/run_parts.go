package scenarios

import (
	"slices"
	"unicode"
	"unicode/utf8"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/partjudge"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/internal/record/label"
)

// A PartResult is the outcome of the steps from one "part" step of a script to the next.
type PartResult struct {
	Title string `json:"title"`
	// Outcome is "survived" or "write rejected" if the lock held, and "deposit lost", "two holders", "client failed" or
	// "blocked" if it did not. It is "not tested" if the part's fault did not occur as intended, "unfinished" if the
	// script could not go on for another reason, and "skipped", "running" or "not reached" if the part has no result.
	Outcome string           `json:"outcome"`
	Why     string           `json:"why,omitempty"`     // Reason in English, unless the lock held
	Reason  partjudge.Reason `json:"reason,omitzero"`   // the evidence for Outcome
	Balance int64            `json:"balance,omitempty"` // of the account at the end of the part, or 0
	Event   int              `json:"event"`             // the length of the trace when the part began
}

func (p *PartResult) setOutcome(outcome partjudge.PartOutcome, reason partjudge.Reason) {
	p.Outcome = string(outcome)
	p.Reason = reason
	if !outcome.Holds() {
		p.Why = reason.English()
	}
}

// withReasons returns the parts of a trace file, with a Reason for each Why that a release stored without one.
func withReasons(parts []PartResult) []PartResult {
	for i, p := range parts {
		if p.Reason.Kind == "" {
			parts[i].Reason = partjudge.ReleasedReason(p.Why)
		}
	}
	return parts
}

// partsState holds the parts that have begun. Only the last can be running, and the other fields are about that one.
type partsState struct {
	begun   []PartResult
	start   int             // the index of its first instruction
	skipped int             // the number of steps that the run had skipped before it
	stop    *partjudge.Stop // the step that failed, or nil
	aim     aimedDrop
}

// hasParts reports whether the script has a "part" step. Such a script is written for any lock.
func (p *Plan) hasParts() bool {
	return slices.ContainsFunc(p.Script, func(s ScriptStep) bool { return s.startsPart })
}

// isInPart reports whether the first part has begun.
func (r *scriptRunner) isInPart() bool { return len(r.parts.begun) > 0 }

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
func whySkipped(b Backend, part []instruction) partjudge.Kind {
	for _, in := range part {
		if in.step == nil || in.step.Kind != Inject || in.step.Fault.Node != TheLeader {
			continue
		}
		if checkSupported(b, in.step) != nil {
			return partjudge.ExistingServers
		}
		if countServers(b.Trace()) == 1 {
			return partjudge.SingleServer
		}
	}
	return ""
}

// beginPart ends the running part, and begins that of step s. If the backend cannot play that, it moves to its last step.
func (r *scriptRunner) beginPart(s *ScriptStep) {
	r.endPart()
	start, end := r.pc, partEnd(r.code, r.pc)
	part := PartResult{Title: s.Text, Outcome: string(partjudge.Running), Event: r.backend.Trace().Len()}
	if why := whySkipped(r.backend, r.code[start:end]); why != "" {
		part.setOutcome(partjudge.Skipped, partjudge.Reason{Kind: why})
		r.pc = end - 1
	} else {
		heading := *s
		heading.Text = r.plan.partHeading(len(r.parts.begun)+1, s.Text)
		r.narrate(&heading)
	}
	r.parts = partsState{begun: append(slices.Clip(r.parts.begun), part), start: start, skipped: len(r.skipped)}
	if r.observer != nil {
		r.observer.setParts(r.allParts())
	}
}

// partHeading returns the sentence that announces part n. The bare title would read as something that has just happened, and
// would run on into the next sentence.
func (p *Plan) partHeading(n int, title string) string {
	total := 0
	for _, s := range p.Script {
		if s.startsPart {
			total++
		}
	}
	key := "stored.part"
	if last, _ := utf8.DecodeLastRuneInString(title); unicode.Is(unicode.Sentence_Terminal, last) {
		key = "stored.part.sentence"
	}
	return i18n.Display.In(i18n.SourceLanguage).T(key, "n", n, "of", total, "title", title)
}

// endPart judges the running part, if there is one. It is a failed expectation if the lock failed or the script stopped.
func (r *scriptRunner) endPart() {
	last := len(r.parts.begun) - 1
	if last < 0 || partjudge.PartOutcome(r.parts.begun[last].Outcome) != partjudge.Running {
		return
	}
	r.cancelAim()
	r.parts.begun = slices.Clone(r.parts.begun) // a clone of the runner may share them
	part, t := &r.parts.begun[last], r.backend.Trace()
	code := r.partCode()
	isCutShort := slices.ContainsFunc(code, func(in instruction) bool { return in.step != nil && in.step.Kind == Finish })
	run := r.plan.runToJudge(t, findings.Supplement{IsFinal: r.ended && !isCutShort})
	run.From = part.Event
	outcome, reason := partjudge.Judge(run, r.plan.intentOf(code), r.partStop())
	part.setOutcome(outcome, reason)
	if a := view.AccountAt(t, t.Len()); a != nil {
		part.Balance = a.Holds
	}
	at := code[0].step.Pos
	switch failure, failed := reason.Failure(); {
	case outcome != partjudge.NotTested:
		r.addOutcome(at, ExpectationResult{label.Part.Add(part.Title), outcome.Holds(), part.Outcome, at.Line})
	case failed:
		r.addOutcome(at, ExpectationResult{label.EarlyPart.Add(part.Title), false, string(failure), at.Line})
	}
}

// partCode returns the instructions of the running part.
func (r *scriptRunner) partCode() []instruction {
	return r.code[r.parts.start:partEnd(r.code, r.parts.start)]
}

// partStop returns the first step of the running part that failed or was skipped, or nil.
func (r *scriptRunner) partStop() *partjudge.Stop {
	if skipped := r.skipped[r.parts.skipped:]; len(skipped) > 0 {
		return &partjudge.Stop{Step: skipped[0].Text}
	}
	return r.parts.stop
}

// allParts returns the parts that have begun, followed by those that have not.
func (r *scriptRunner) allParts() []PartResult { return r.plan.withUnreachedParts(r.parts.begun) }

func (p *Plan) withUnreachedParts(begun []PartResult) (all []PartResult) {
	for _, s := range p.Script {
		switch {
		case !s.startsPart:
		case len(all) < len(begun):
			all = append(all, begun[len(all)])
		default:
			all = append(all, PartResult{Title: s.Text, Outcome: string(partjudge.NotReached)})
		}
	}
	return all
}

package check

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"

	"lockstep/scenarios"
)

// A lock meets one standard in the course and in a [Survey]. Each trial of the exercises own-lock and harden belongs to one
// case of the survey, which runs it after its own search. A trial that is added to those exercises is thus added here too.

// courseLesson has the last of those exercises, whose trials include those of the first.
const courseLesson = "harden"

var coursePlan = sync.OnceValue(func() *scenarios.Plan {
	s, err := scenarios.Lesson(courseLesson)
	if err != nil {
		panic(err) // the lesson is built in
	}
	p, err := s.Bind(nil)
	if err != nil {
		panic(err)
	}
	return p
})

// suitsCourse reports whether a lock is of the kind that the course builds: an exclusive lock on ZooKeeper.
func suitsCourse(p *scenarios.Plan) bool {
	return serviceOf(p).Tree && p.Recipe.Permits == 1 && p.Recipe.Modes() == nil
}

// caseOf returns the name of the case that a trial belongs to.
func caseOf(t scenarios.Trial) string {
	mix := mixOf(t)
	if f := slices.IndexFunc(mix.Budget[:], func(n int) bool { return n > 0 }); f >= 0 {
		return Fault(f).String()
	}
	switch t.Property {
	case scenarios.Timeouts:
		return timeoutCase
	case operatorWrite:
		return operatorCase
	case scenarios.Reuse:
		return secondRoundCase
	}
	return faultlessCase
}

// trialsOf returns the course's trials of a case, for the lock of p. It leaves out those that exceed the caller's bounds.
func trialsOf(name string, p *scenarios.Plan, w Workload, open Open) (trials []scenarios.Trial) {
	for _, t := range coursePlan().Trials() {
		if caseOf(t) != name || exceedsBounds(t.Plan, p, w, open) {
			continue
		}
		var jobs [][]scenarios.JobTask
		for _, client := range t.Plan.Processes {
			jobs = append(jobs, w.limitTimeouts(withoutAccount(t.Plan.Job(client))))
		}
		plan := Workload{Hold: w.Hold, Writes: w.Writes}.Apply(unscripted(p, jobs...))
		plan.World.Tree = slices.Concat(t.Plan.World.Tree, p.World.Tree)
		plan.Exercise.Breaks = t.Plan.Exercise.Breaks
		t.Plan = plan
		trials = append(trials, t)
	}
	return trials
}

// exceedsBounds reports whether a trial has more clients, rounds or retries than the caller allows.
func exceedsBounds(trial, p *scenarios.Plan, w Workload, open Open) bool {
	returns := func(name string) bool { return countAcquires(trial.Job(name)) > 1 }
	retries := func(name string) bool {
		return anyTask(trial.Job(name), func(t scenarios.JobTask) bool { return t.Does == "try" })
	}
	switch {
	case len(trial.Processes) > len(p.Processes):
		return true
	case w.Rounds == 1 && slices.ContainsFunc(trial.Processes, returns):
		return true
	}
	return !open.Retries && slices.ContainsFunc(trial.Processes, retries)
}

func withoutAccount(job []scenarios.JobTask) []scenarios.JobTask {
	return editTasks(job, func(t *scenarios.JobTask) bool { return t.Does != "read" && t.Does != "write" })
}

// TryCourse completes a case whose search has given out, with the course's trials of that case. The arguments are those of
// that search. If only a trial finds a bug, TryCourse returns that trial's outcome, which no flags select. Otherwise it returns out.
//
// The course also demands things that a lock need not promise. If the lock lacks one, out gets a note. So it does if both have
// found a bug, because those may differ.
func (c *Case) TryCourse(ctx context.Context, out *LockVerdict, p *scenarios.Plan, w Workload, o Options) (*LockVerdict, error) {
	isFinished := out.Mistake != nil || out.Complete
	if !isFinished || !o.Open.Jobs || !suitsCourse(p) {
		return out, nil
	}
	if out.Mistake != nil {
		o = o.Undecisive()
	}
	s := courseSurvey{out: out, options: o.forTrials(), demandsOrder: !InOrder(p)}
	for _, t := range trialsOf(c.Name, p, w, o.Open) {
		failed, err := s.try(ctx, t)
		if failed != nil && out.Mistake != nil {
			out.courseMistake = failed.Mistake
			return out, nil
		}
		if failed != nil || err != nil {
			return out.unlessOutOfTime(failed, err)
		}
	}
	switch {
	case out.Mistake != nil:
	case c.Name == faultlessCase:
		out.noteWaste(ctx, p)
	case c.Name == Crash.String() && o.Open.Clients:
		failed, err := runLongQueue(ctx, w.Apply(p), faultMix{Budget: Budget{Crash: 1}}, s.options)
		return out.unlessOutOfTime(failed, err)
	case c.Name == Expiry.String() && issuesTokens(p):
		return out.unlessOutOfTime(nil, s.tryReplacedParent(ctx, trialsOf(c.Name, p, w, o.Open)))
	}
	return out, nil
}

// forTrials returns the options of a case's search, adapted to the course's trials.
func (o Options) forTrials() Options {
	o.Budget = Budget{}
	o.Open = Open{}
	o.AmpleStates = 0
	o.Requests = 0 // the limit applies to the clients of the main search
	o.MostStates = min(cmp.Or(o.MostStates, trialStates), trialStates)
	o.Runs = min(cmp.Or(o.Runs, trialRuns), trialRuns)
	o.skipVariants = true
	o.findRescue = true
	return o
}

// unlessOutOfTime returns failed or, if that is nil, out. If the check has run out of time, out becomes inconclusive.
func (out *LockVerdict) unlessOutOfTime(failed *LockVerdict, err error) (*LockVerdict, error) {
	if errors.Is(err, context.DeadlineExceeded) {
		out.addDoubt(surveyText.T("out-of-time"))
		return out, nil
	}
	return rejectInvalidCode(cmp.Or(failed, out), err)
}

// A courseSurvey holds what the trials of one case share.
type courseSurvey struct {
	out          *LockVerdict // of the case's own search
	options      Options
	held         heldTrials
	demandsOrder bool // the lock does not promise FIFO order, and no trial has shown that it lacks that
}

// try runs a trial, and returns its outcome if it finds a bug.
func (s *courseSurvey) try(ctx context.Context, t scenarios.Trial) (failed *LockVerdict, _ error) {
	run := t
	run.Plan = new(*t.Plan)
	run.Plan.Promises.FIFO = run.Plan.Promises.FIFO || s.demandsOrder
	found, err := s.held.run(ctx, run, s.options)
	if err != nil {
		return nil, err
	}
	if found.Rescue != nil {
		s.out.note(rescueNote, gradeText.T("note.rescued", "who", found.Rescue.client))
		s.options.findRescue = false
	}
	switch f := found.Mistake; {
	case f == nil:
		return nil, nil
	case f.symptom == herd:
		s.out.note(herdNote, gradeText.T("note.herd"))
	case f.symptom == polling:
		s.out.note(pollingNote, gradeText.T("note.polls"))
	case f.Kind == Overtaken && s.demandsOrder:
		s.out.note(orderNote, surveyText.T("note.order"))
		s.demandsOrder = false
		return s.try(ctx, t) // the search has stopped there
	default:
		found.Property = "" // it names a rule of an exercise
		return found, nil
	}
	return nil, nil
}

// tryReplacedParent is like [LockVerdict.tryReplacedParent], for trials that have passed.
func (s *courseSurvey) tryReplacedParent(ctx context.Context, trials []scenarios.Trial) error {
	broken, _, err := findParentFailure(ctx, trials, s.options)
	switch {
	case broken == nil:
	case broken.Mistake.blamesToken():
		s.out.note(parentNote, surveyText.T("note.parent.token"))
	default:
		s.out.note(parentNote, surveyText.T("note.parent.lock"))
	}
	return err
}

// noteWaste compares the lock's cost with that of the course's solution.
func (out *LockVerdict) noteWaste(ctx context.Context, p *scenarios.Plan) {
	compared := *p
	compared.Exercise.Solution = coursePlan().Exercise.Solution
	if notes := wasteNotes(ctx, &compared); notes != nil && out.notes[herdNote] == "" && out.notes[pollingNote] == "" {
		out.note(pollingNote, notes[0])
	}
}

// A noteKind is a way in which a lock falls short of the course, without breaking a promise.
type noteKind uint8

const (
	orderNote noteKind = iota
	herdNote
	pollingNote
	rescueNote
	parentNote
	numNoteKinds
)

// courseNotes holds at most one line of each kind.
type courseNotes [numNoteKinds]string

func (c *coverage) note(kind noteKind, text string) { c.notes[kind] = cmp.Or(c.notes[kind], text) }

// SurveyNotes returns the notes of all cases of a [Survey], each in one line.
func SurveyNotes(outcomes []*LockVerdict) []string {
	var all coverage
	for _, out := range outcomes {
		for kind, text := range out.notes {
			all.note(noteKind(kind), text)
		}
	}
	if all.notes[pollingNote] != "" { // a lock that polls is always woken by a timer
		all.notes[rescueNote] = ""
	}
	return slices.DeleteFunc(append(all.notes[:], otherMistakeNote(outcomes)), func(text string) bool { return text == "" })
}

// otherMistakeNote describes the first violation in the course's trials that is of another kind than those of all cases, or
// returns "" if there is none.
func otherMistakeNote(outcomes []*LockVerdict) string {
	for _, out := range outcomes {
		f := out.courseMistake
		if f != nil && !slices.ContainsFunc(outcomes, func(o *LockVerdict) bool { return o.hasMistake() && o.Mistake.Kind == f.Kind }) {
			return surveyText.T("note.other", "violation", f)
		}
	}
	return ""
}

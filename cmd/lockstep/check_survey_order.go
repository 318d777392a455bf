package main

import (
	"context"
	"io"
	"runtime"
	"slices"

	"lockstep/cmd/lockstep/internal/lookahead"
	"lockstep/internal/check"
)

// The cases of a survey run on all cores, but its report is that of running them in order. A case starts early on the guess
// that the unfinished ones before it will pass, and starts again if that has changed its premise.

// A premise is all that a case knows of the cases before it.
type premise struct {
	stopsEarly   bool            // see [survey.stopsEarly]
	isDecided    bool            // see [survey.isDecided]
	keepsGrowing bool            // see [survey.keepsGrowing]
	piledUp      bool            // see [check.Options.AfterPile]
	survived     check.Survivals // set only for an extra case
}

// A plannedCase is a main or an extra case of a survey.
type plannedCase struct {
	check.Case      // an extra case has only a name
	isExtra    bool // it is one of [check.ExtraCases]
	fits       bool // the flags allow it
}

func (s *survey) planCases() (cases []plannedCase) {
	for _, sc := range check.Survey(s.plan) {
		sc, fits := sc.Within(s.workload)
		cases = append(cases, plannedCase{Case: sc, fits: fits})
	}
	for _, name := range check.ExtraCases(s.plan, s.workload, s.open()) {
		cases = append(cases, plannedCase{Name: name, isExtra: true, fits: true})
	}
	return cases
}

// runCases runs all cases, and prints their rows in order.
func (s *survey) runCases(ctx context.Context, w io.Writer) error {
	cases := s.planCases()
	unfinished := cases
	var tried []check.Case
	sequence := lookahead.Sequence[premise, *caseRun]{
		Tasks:   len(cases),
		Workers: runtime.GOMAXPROCS(0),
		Memory:  s.sharedMemory(),
		Premise: func(i int) premise { return s.premiseOf(cases[i], unfinished) },
		Try: func(ctx context.Context, i int, p premise, a *lookahead.Attempt) (*caseRun, error) {
			return s.try(ctx, cases[i], p, a)
		},
		Accept: func(i int, r *caseRun) {
			s.accept(w, cases[i], r)
			unfinished = cases[i+1:]
			if r.row != nil && !cases[i].isExtra {
				tried = append(tried, cases[i].Case)
			}
		},
	}
	if err := sequence.Run(ctx); err != nil {
		return err
	}
	s.untried = check.UntriedFaults(s.plan, tried)
	s.skipped = slices.DeleteFunc(s.skipped, func(name string) bool { return slices.Contains(s.untried, name) })
	return nil
}

// searchOverhead is the memory that a search has besides its estimate, mostly for the coroutines of its clients.
const searchOverhead = 24 << 20

// sharedMemory returns the limit for all running cases, or 0 if there is none. --memory omits the overhead of one search, so
// only the others must fit theirs into it.
func (s *survey) sharedMemory() int {
	if s.options.MostBytes == 0 {
		return 0
	}
	return s.options.MostBytes + searchOverhead
}

// premiseOf returns the premise that a case has if the unfinished main cases pass.
func (s *survey) premiseOf(c plannedCase, unfinished []plannedCase) premise {
	p := premise{stopsEarly: s.stopsEarly(), isDecided: s.isDecided(), keepsGrowing: s.keepsGrowing()}
	p.piledUp = len(s.rows) > 0 && s.rows[0].outcome.PiledUp()
	if !c.isExtra {
		return p
	}
	for _, row := range s.rows {
		p.survived.Add(row.name, row.outcome)
	}
	for _, other := range unfinished {
		if other.fits && !other.isExtra {
			p.survived.Presume(other.Name)
		}
	}
	return p
}

// try runs a case. It reads none of the survey's results, which may change meanwhile.
func (s *survey) try(ctx context.Context, c plannedCase, p premise, a *lookahead.Attempt) (r *caseRun, err error) {
	r = &caseRun{checkCommand: *s.checkCommand, cmd: s.cmd, premise: p}
	r.caseName = c.Name
	r.attempt = a
	r.options.OnMemory = func(bytes int) { a.Uses(bytes + searchOverhead) }
	if p.piledUp {
		r.options = r.options.AfterPile()
	}
	r.plan = new(*s.plan)
	r.plan.Recipe = s.plan.Recipe.Fork()
	switch {
	case !c.fits || p.stopsEarly:
	case c.isExtra:
		r.row, err = r.runExtraCase(ctx, c.Name)
	default:
		r.row, err = r.runCase(ctx, c.Case)
	}
	return r, err
}

// accept adds a finished case to the survey, and prints its row.
func (s *survey) accept(w io.Writer, c plannedCase, r *caseRun) {
	s.plan.Recipe.Join(r.plan.Recipe)
	if r.retryNotes != nil {
		s.retryNotes = r.retryNotes
	}
	if r.row == nil {
		s.skipped = append(s.skipped, c.Name)
		return
	}
	r.row.isHasty = r.premise.isDecided
	if c.isExtra {
		s.printExtraRow(w, r.row)
		s.extras = append(s.extras, r.row)
	} else {
		s.printRow(w, r.row)
		s.rows = append(s.rows, r.row)
	}
}

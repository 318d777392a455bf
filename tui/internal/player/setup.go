package player

import (
	"context"
	"errors"
	"strings"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios"
	"lockstep/trace"
)

// changeLock repeats the run, including the user's moves, with a built-in lock.
func (m *Model) changeLock(name string) tea.Cmd {
	old := m.Recording()
	return startMoveJob(m, "lock="+name, func(ctx context.Context, progress func(int)) (*scenarios.Recording, error) {
		return old.WithOtherLock(ctx, name, progress)
	}, func(m *Model, rec *scenarios.Recording, err error) tea.Cmd {
		if err != nil {
			m.notice = otherLockText.T("failed", "why", i18n.ErrorText(err))
			return nil
		}
		m.enterSetup(rec, "")
		return nil
	})
}

// enterSetup adds a run with another set-up as a branch, and shows it.
func (m *Model) enterSetup(rec *scenarios.Recording, lockFile string) {
	b := newBranch(rec, -1)
	b.saved = true // it has no moves of its own to lose
	b.lockFile = lockFile
	b.seekStep(readyStep(rec))
	m.tree.enter(b)
	m.notice = b.openingNotice(m.opts.Context, m.look)
}

// setupChanges returns the settings in which a plan differs from its scenario's default run, such as "n=10".
func setupChanges(p *scenarios.Plan) []string {
	if name := p.OtherLock(); name != "" {
		return append([]string{"lock=" + name}, p.Overrides()...)
	}
	return p.Overrides()
}

// promptValue asks for the value of a parameter. A non-empty problem says why the previous value was rejected.
func (m *Model) promptValue(param scenarios.Param, value, problem string) {
	title := func() string { return param.Name }
	about := func() string { return m.format("setup.value", "allowed", param.DisplayAllowed()) }
	p := newPrompt(title, about, value, func(text string) tea.Cmd {
		return m.changeSetup(param, strings.TrimSpace(text), func(m *Model, why string) { m.promptValue(param, text, why) })
	})
	p.errorText = problem
	m.overlay = p
}

// changeSetup runs the scenario again with another value of a parameter, and without the user's moves. If that is not possible, it
// calls fail with the reason.
func (m *Model) changeSetup(param scenarios.Param, value string, fail func(m *Model, why string)) tea.Cmd {
	old := m.currentBranch()
	return startMoveJob(m, param.Name+"="+value, func(ctx context.Context, progress func(int)) (*scenarios.Recording, error) {
		plan, err := old.rec.Plan.Resolve(&scenarios.RunRef{Values: map[string]string{param.Name: value}})
		if err != nil {
			return nil, err
		}
		return scenarios.Record(ctx, plan, old.rec.Seed, nil, progress)
	}, func(m *Model, rec *scenarios.Recording, err error) tea.Cmd {
		if all, ok := errors.AsType[mistake.Errors](err); ok {
			err = errors.New(all[0].Message())
		}
		if err != nil {
			fail(m, m.format("setup.failed", "why", i18n.ErrorText(err)))
			return nil
		}
		m.enterSetup(rec, old.lockFile)
		return nil
	})
}

// readyStep returns the index of the step before the script's first release or fault. In most lessons, the queue is complete
// there.
func readyStep(rec *scenarios.Recording) int {
	c := rec.Trace.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		releases := e.Kind == trace.Phase && c.State().Procs[e.Node].Phase == trace.Releasing
		if releases || e.Kind == trace.Fault {
			return max(0, rec.StepOf(e.N)-1)
		}
	}
	return 0
}

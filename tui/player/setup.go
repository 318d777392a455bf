package player

import (
	"context"
	"errors"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/i18n"
	"lockstep/mistake"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A preset is a value of a parameter that one key selects.
type preset struct {
	key, param string
	value      any
	name       string // key of the message that names it
}

// presets lists the common questions about a set-up. Of those with the same key, the menu has the first that changes the run.
var presets = []preset{
	{"S", "servers", 3, "setup.servers"},
	{"S", "servers", 1, "setup.server"},
	{"N", "n", 50, "setup.clients"},
	{"T", "timeout", 2 * time.Second, "setup.timeout"},
	{"U", "timeout", 30 * time.Second, "setup.timeout"},
	{"J", "jitter", time.Millisecond, "setup.jitter"},
}

// setupEntries returns the entries that start the scenario again with another value of a parameter.
func (src moveSource) setupEntries() (entries []pickerEntry) {
	plan := src.branch.rec.Plan
	params := src.changeableParams()
	offered := map[string]bool{}
	offer := func(key, name string, param scenarios.Param, value string) {
		if setting := param.Name + "=" + value; value != plan.Values()[param.Name] && !offered[setting] {
			offered[setting] = true
			entries = append(entries, pickerEntry{key: key, name: name, about: describeParam(param), request: setValue{param, value}})
		}
	}
	for _, p := range presets {
		if requested, ok := p.value.(time.Duration); ok && p.param == "timeout" { // offer what the servers will grant
			p.value = plan.World.TimeoutRange.Negotiate(requested, plan.World.Tick)
		}
		i := slices.IndexFunc(params, func(param scenarios.Param) bool { return param.Name == p.param })
		isKeyTaken := slices.ContainsFunc(entries, func(e pickerEntry) bool { return e.key == p.key })
		if i >= 0 && !isKeyTaken && p.fits(params[i]) {
			name, value := p.describe()
			offer(p.key, name, params[i], value)
		}
	}
	for _, param := range params {
		for _, value := range param.Choices() {
			offer("", param.Name+" = "+value, param, value)
		}
		if param.Choices() == nil {
			entries = append(entries, pickerEntry{name: param.Name + " = …", about: describeParam(param), request: askForValue{param}})
		}
	}
	for i := range entries {
		entries[i].column = setupColumn
	}
	return append(entries, src.lockEntries()...)
}

var otherLockText = i18n.Area("otherlock")

// lockEntries returns the entries that repeat the run with another lock. The course has none, because one may be the answer to an
// exercise.
func (src moveSource) lockEntries() (entries []pickerEntry) {
	if src.item != nil || src.branch.rec.CheckEditable() != nil {
		return nil
	}
	for _, recipe := range src.branch.rec.Plan.LockChoices() {
		entries = append(entries, pickerEntry{
			name:    recipe.Name,
			column:  lockColumn,
			about:   otherLockText.T("entry.about", "title", i18n.Text(recipe.Title)),
			request: useLock{recipe.Name},
		})
	}
	return entries
}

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
	m.notice = m.currentBranch().openingNotice(m.look)
}

// setupChanges returns the settings in which a plan differs from its scenario's default run, such as "n=10".
func setupChanges(p *scenarios.Plan) []string {
	if name := p.OtherLock(); name != "" {
		return append([]string{"lock=" + name}, p.Overrides()...)
	}
	return p.Overrides()
}

// changeableParams returns the parameters that the menu offers. The script of a counterexample fits only its own values. The
// course offers only those of the presets, because another one may select the fix that an exercise asks for.
func (src moveSource) changeableParams() []scenarios.Param {
	plan := src.branch.rec.Plan
	if isScheduled(plan) || isExerciseItem(src.item) || plan.Mend.Blank || src.branch.rec.IsShell() {
		return nil
	}
	if src.item == nil {
		return plan.Scenario.Params
	}
	return slices.DeleteFunc(slices.Clone(plan.Scenario.Params), func(param scenarios.Param) bool {
		return !slices.ContainsFunc(presets, func(p preset) bool { return p.param == param.Name })
	})
}

// fits reports whether a parameter accepts the preset's value. A scenario may give the preset's name to one of another type.
func (p preset) fits(param scenarios.Param) bool {
	isSameType := reflect.TypeOf(p.value) == reflect.TypeOf(param.Default)
	return isSameType && param.Accepts(p.value)
}

// describe returns the name of a preset in the menu, and its value as for --set.
func (p preset) describe() (name, value string) {
	if d, ok := p.value.(time.Duration); ok {
		return msg.T(p.name, "n", d.Seconds(), "ms", d.Milliseconds()), fault.Duration(d)
	}
	n := p.value.(int)
	return msg.T(p.name, "n", n), strconv.Itoa(n)
}

func describeParam(param scenarios.Param) string {
	if param.About == "" {
		return param.DisplayAllowed()
	}
	return i18n.Text(param.About)
}

// promptValue asks for the value of a parameter. A non-empty problem says why the previous value was rejected.
func (m *Model) promptValue(param scenarios.Param, value, problem string) {
	title := func() string { return param.Name }
	about := func() string { return m.format("setup.value", "allowed", param.DisplayAllowed()) }
	p := newPrompt(title, about, value, func(m *Model, text string) tea.Cmd {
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

// changesSetup reports whether branch i starts the scenario again with other parameters or another lock.
func (t *branchTree) changesSetup(i int) bool {
	b := t.branches[i]
	if t.changesLock(i) { // a link or --lock opens such a run as a branch of the scenario's own
		return b.rec.Plan.OtherLock() != "" && !b.rec.Edited()
	}
	return i > 0 && b.parent < 0
}

// readyStep returns the index of the step before the script's first release or fault. In most lessons, the queue is complete
// there.
func readyStep(rec *scenarios.Recording) int {
	c := rec.Trace.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		releases := e.Kind == trace.Phase && c.State().Procs[e.Node].Phase == trace.Releasing
		if releases || e.Kind == trace.Fault {
			return max(0, rec.StopOf(e.N)-1)
		}
	}
	return 0
}

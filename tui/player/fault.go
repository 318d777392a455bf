package player

import (
	"context"
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/course"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/tui/internal/topology"
)

// scriptedFault returns the fault that the script injects immediately after the current step, if any. The user may
// inject it instead.
func (m *Model) scriptedFault() (fault.Fault, bool) {
	b := m.currentBranch()
	if b.steps.at(b.stepIndex()).N != b.eventCount() {
		return fault.Fault{}, false
	}
	return m.scriptedFaultAt(b.eventCount())
}

// invitesFaults reports whether the user is invited to inject the script's faults. That is not so before the course
// introduces faults, in a branch, or in a counterexample, whose script dictates the order of its messages.
func (m *Model) invitesFaults() bool {
	if m.opts.Item.Hides(course.Faults) {
		return false
	}
	b := m.currentBranch()
	isScheduled := slices.ContainsFunc(b.rec.Plan.Script, func(s scenarios.Step) bool { return s.Kind == scenarios.Take })
	return len(b.rec.Moves) == 0 && !b.isCounterexample && !isScheduled
}

// scriptedFaultAt returns the fault at event number n, provided that it happens at the same time as the preceding
// event. It reports false if there is no such fault, if the run is live, or if n is 0.
func (m *Model) scriptedFaultAt(n int) (f fault.Fault, ok bool) {
	b := m.currentBranch()
	if m.live || n == 0 || n >= b.rec.Trace.Len() {
		return f, false
	}
	e := b.cursor.At(n)
	if e.Kind != trace.Fault || e.At != b.cursor.At(n-1).At {
		return f, false
	}
	return b.rec.Trace.FaultOf(&e), true
}

// loadOptions starts a background job that lists the faults and events that are possible at the cursor for the most
// relevant nodes. These always include the followed client and the nodes named in include. If the job succeeds, it
// passes the list to done.
func (m *Model) loadOptions(name string, done func(*Model, *scenarios.Options) tea.Cmd, include ...string) tea.Cmd {
	m.pause()
	b := m.currentBranch()
	at := b.eventCount()
	if b.follow != trace.NoNode {
		include = append(include, b.rec.Trace.Name(b.follow))
	}
	return startJob(m, name, func(ctx context.Context, _ func(int)) (*scenarios.Options, error) {
		return b.rec.OptionsAt(ctx, at, include...)
	}, func(m *Model, o *scenarios.Options, err error) tea.Cmd {
		if err != nil {
			m.notice = m.format("notice.possible.failed", "why", err.Error())
			return nil
		}
		return done(m, o)
	})
}

// timeAt returns the time of the last of the first n events, or 0 if n is 0.
func (b *branch) timeAt(n int) trace.Time {
	if n == 0 {
		return 0
	}
	return b.cursor.At(min(n, b.rec.Trace.Len()) - 1).At
}

// openFaultPicker opens the fault picker without a preselected target.
func openFaultPicker(m *Model) tea.Cmd { return m.pickFault(nil) }

// pickFault opens the fault picker. If clicked is not nil, that target is preselected.
func (m *Model) pickFault(clicked *topology.Target) tea.Cmd {
	return m.loadFaultPicker(clicked, func(*faultPicker) {})
}

// loadFaultPicker is like pickFault, and calls then once the picker has loaded.
func (m *Model) loadFaultPicker(clicked *topology.Target, then func(*faultPicker)) tea.Cmd {
	open := func(p *faultPicker) {
		p.open(m, clicked)
		then(p)
	}
	if m.live && m.injector != nil {
		open(m.livePicker(clicked))
		return nil
	}
	var include []string
	if clicked != nil {
		include = append(include, m.currentBranch().rec.Trace.Name(clicked.Node))
	}
	return m.loadOptions(m.format("key.fault.menu"), func(m *Model, o *scenarios.Options) tea.Cmd {
		open(m.branchPicker(o))
		return nil
	}, include...)
}

// branchPicker returns a picker in which choosing a fault starts a branch. If the script injects a fault next, that
// fault is preselected, and choosing it continues the current run instead.
func (m *Model) branchPicker(o *scenarios.Options) *faultPicker {
	p := &faultPicker{title: m.format("title.faults", "t", m.currentBranch().timeAt(o.At).String()), hint: m.format("keys.faults")}
	for _, g := range o.Groups {
		for _, option := range g.Options {
			p.add(m, *option.Move.Fault, g.About)
		}
	}
	next, scripted := m.scriptedFault()
	isScripted := func(f fault.Fault) bool { return scripted && f == next }
	if scripted && !p.selectMatching(isScripted) { // not among the options, for example if its client has not started
		p.add(m, next, m.format("faults.next"))
		p.selectMatching(isScripted)
	}
	p.inject = func(m *Model, f fault.Fault) tea.Cmd {
		if isScripted(f) {
			m.closeOverlay()
			return nextStep(m)
		}
		return m.enterBranch(scenarios.Move{At: o.At, Fault: &f, Lasting: true, Settles: true})
	}
	rec, scriptedAt := m.currentBranch().rec, m.currentBranch().eventCount()
	p.preview = func(ctx context.Context, f fault.Fault) (string, error) {
		if isScripted(f) {
			return rec.Preview(ctx, scenarios.Move{At: scriptedAt})
		}
		return rec.Preview(ctx, scenarios.Move{At: o.At, Fault: &f, Lasting: true, Settles: true})
	}
	p.reorder = func(m *Model) tea.Cmd { return m.showPicks(o, 0) }
	return p
}

// openPickMenu lets the user choose which pending message or timer is processed next.
func openPickMenu(m *Model) tea.Cmd { return m.loadPicks(0) }

func (m *Model) loadPicks(selected int) tea.Cmd {
	return m.loadOptions(m.format("key.pick"), func(m *Model, o *scenarios.Options) tea.Cmd { return m.showPicks(o, selected) })
}

func (m *Model) showPicks(o *scenarios.Options, selected int) tea.Cmd {
	m.closeOverlay()
	if len(o.Picks) == 0 {
		m.notice = m.format("notice.picks.none")
		return nil
	}
	l := &menu{title: m.format("title.picks", "t", m.currentBranch().timeAt(o.At).String()), intro: m.format("picks.about"), hint: m.format("keys.picks")}
	l.selected = selected
	l.reopen = (*Model).loadPicks
	for i, option := range o.Picks {
		item := menuItem{text: option.Text, detail: option.Then}
		if i < 9 {
			item.key = string(rune('1' + i))
		}
		l.items = append(l.items, item)
	}
	l.onChoose = func(m *Model, i int) tea.Cmd { return m.enterBranch(o.Picks[i].Move) }
	m.overlay = l
	return nil
}

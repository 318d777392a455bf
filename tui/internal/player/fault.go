package player

import (
	"context"
	"slices"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/keytext"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/tui/internal/topology"
)

// scriptedFault returns the fault that the script injects immediately after the current step, if any. The user may
// inject it instead, unless the run is live.
func (t *branchTree) scriptedFault() (fault.Fault, bool) {
	b := t.shown()
	if t.showsLiveRun() || b.steps.at(b.stepIndex()).End != b.eventCount() {
		return fault.Fault{}, false
	}
	return b.scriptedFaultAt(b.eventCount())
}

// isScheduled reports whether a script dictates the order of its messages.
func isScheduled(p *scenarios.Plan) bool {
	return slices.ContainsFunc(p.Script, func(s scenarios.ScriptStep) bool { return s.Kind == scenarios.Take })
}

// scriptedFaultAt returns the fault at event number n, provided that it happens at the same time as the preceding
// event. It reports false if there is no such fault, or if n is 0.
func (b *branch) scriptedFaultAt(n int) (f fault.Fault, ok bool) {
	if n == 0 || n >= b.playedEvents() {
		return f, false
	}
	e := b.cursor.At(n)
	if e.Kind != trace.Fault || e.At != b.cursor.At(n-1).At {
		return f, false
	}
	return b.rec.Trace.FaultOf(&e), true
}

// loadOptions starts a background job that lists the moves and events that are possible at the cursor for the most
// relevant nodes. These always include the followed client and the nodes named in include. If the job succeeds, it
// passes the list to done.
func (m *Model) loadOptions(name string, done func(*Model, *scenarios.MoveOptions) tea.Cmd, include ...string) tea.Cmd {
	m.autoplay.pause()
	b := m.currentBranch()
	at := b.eventCount()
	if b.follow != trace.NoNode {
		include = append(include, b.rec.Trace.Name(b.follow))
	}
	return startMoveJob(m, name, func(ctx context.Context, _ func(int)) (*scenarios.MoveOptions, error) {
		return b.rec.OptionsAt(ctx, at, include...)
	}, func(m *Model, o *scenarios.MoveOptions, err error) tea.Cmd {
		if err != nil {
			m.notice = m.format("notice.possible.failed", "why", i18n.ErrorText(err))
			return nil
		}
		return done(m, o)
	})
}

// openPicker opens the menu of moves without a preselected target.
func openPicker(m *Model) tea.Cmd { return m.pickMove(nil) }

// pickMove opens the menu of moves. If clicked is not nil, that target is preselected.
func (m *Model) pickMove(clicked *topology.Target) tea.Cmd {
	if HasCounterpart(m.Recording()) {
		return m.pickMoveInSimulator(clicked)
	}
	if m.replay.repeated != nil {
		m.autoplay.pause()
		return m.replay.leaveForRepeated(m.currentBranch(), clicked)
	}
	return m.loadPicker(clicked, func(*picker) {})
}

// loadPicker is like pickMove, and calls then once the picker is open.
func (m *Model) loadPicker(clicked *topology.Target, then func(*picker)) tea.Cmd {
	open := func(p *picker) {
		m.closeOverlay()
		if refusal := p.open(m.moveSource(), clicked); refusal != "" {
			m.notice = refusal
			return
		}
		m.overlay = p
		then(p)
	}
	if m.injectsLive() {
		m.autoplay.pause()
		open(m.moveSource().livePicker(m.injector, clicked))
		return nil
	}
	var include []string
	if clicked != nil {
		include = append(include, m.currentBranch().rec.Trace.Name(clicked.Node))
	}
	return m.loadOptions(m.format("job.moves"), func(m *Model, o *scenarios.MoveOptions) tea.Cmd {
		open(m.moveSource().branchPicker(o))
		return nil
	}, include...)
}

// openPickMenu lets the user choose which pending message or timer is processed next.
func openPickMenu(m *Model) tea.Cmd { return m.loadPicks(0) }

func (m *Model) loadPicks(selected int) tea.Cmd {
	return m.loadOptions(keytext.Describe(keys.Player, keys.Reorder), func(m *Model, o *scenarios.MoveOptions) tea.Cmd { return m.showPicks(o, selected) })
}

func (m *Model) showPicks(o *scenarios.MoveOptions, selected int) tea.Cmd {
	m.closeOverlay()
	if len(o.Picks) == 0 {
		m.notice = m.format("notice.picks.none")
		return nil
	}
	l := &menu{title: m.format("title.picks", "t", m.currentBranch().timeAt(o.At).String()), intro: m.format("picks.about"), keys: keys.EventList}
	l.selected = selected
	l.reopen = m.loadPicks
	for i, option := range o.Picks {
		item := menuItem{text: option.Text, detail: option.Then}
		if i < 9 {
			item.key = string(rune('1' + i))
		}
		l.items = append(l.items, item)
	}
	l.onChoose = func(i int) tea.Cmd { return m.enterBranch(o.Picks[i].Move) }
	m.overlay = l
	return nil
}

// reloadPicker lists the moves again, in the display language, and keeps the selection.
func (m *Model) reloadPicker(p *picker) tea.Cmd {
	p.clearPreview()
	var selected *topology.Target
	if !p.tabs[p.tab].isIdle {
		selected = p.selectedTarget()
	}
	return m.loadPicker(selected, func(fresh *picker) {
		if selected == nil {
			fresh.tab = min(p.tab, len(fresh.tabs)-1)
		}
		fresh.selectEntry(fresh.tab, p.entry)
		fresh.isAimed = p.isAimed
	})
}

// A FaultInjector injects faults into a live run. The faults take effect immediately and do not create a branch.
type FaultInjector interface {
	// Faults returns the supported client and server faults, in display order.
	Faults() (clientFaults, serverFaults []fault.Kind)
	// InjectFault injects a fault and returns a description of its effect.
	InjectFault(f fault.Fault) (effect string, err error)
}

// SetFaultInjector lets the user inject faults into the live run.
func (m *Model) SetFaultInjector(injector FaultInjector) { m.injector = injector }

func (m *Model) injectsLive() bool { return m.tree.showsLiveRun() && m.injector != nil }

func (m *Model) injectLive(f fault.Fault) tea.Cmd {
	return startJob(m, story.FaultName(f), func(context.Context, func(int)) (string, error) {
		return m.injector.InjectFault(f)
	}, func(m *Model, effect string, err error) tea.Cmd {
		m.SeekLatest() // show the fault's effect
		m.notice = effect
		if err != nil {
			m.notice = m.format("notice.breaks.failed", "why", i18n.ErrorText(err))
		}
		return nil
	})
}

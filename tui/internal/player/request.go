package player

import (
	"cmp"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/tui/internal/topology"
)

// A request is what an overlay returns when a key calls for a change that it cannot make. The player performs it before it handles
// the next key. A [tea.Cmd] would not do, because its message can arrive after later keys.
//
// This file lists every request. A nil request asks for nothing.
type request interface {
	perform(m *Model) tea.Cmd
}

func (m *Model) perform(r request) tea.Cmd {
	if r == nil {
		return nil
	}
	return r.perform(m)
}

// inOrder combines requests.
type inOrder []request

func (all inOrder) perform(m *Model) tea.Cmd {
	var cmds []tea.Cmd
	for _, r := range all {
		cmds = append(cmds, m.perform(r))
	}
	return tea.Batch(cmds...)
}

// command passes a command on to Bubble Tea.
type command tea.Cmd

func (c command) perform(*Model) tea.Cmd { return tea.Cmd(c) }

// callback calls a function that the player gave to a menu or a prompt when it opened it.
type callback func() tea.Cmd

func (f callback) perform(*Model) tea.Cmd { return f() }

// playerAction does what the action's key does while no overlay is open, which may be nothing.
type playerAction keys.Action

func (a playerAction) perform(m *Model) tea.Cmd {
	if act := m.actions[keys.Action(a)]; act != nil {
		return act(m)
	}
	return nil
}

// actInstead closes the overlay for an action of the player, if that has one. If the action opens a pager, the overlay returns
// after it.
type actInstead keys.Action

func (a actInstead) perform(m *Model) tea.Cmd {
	act := m.actions[keys.Action(a)]
	if act == nil {
		return nil
	}
	closed := m.overlay
	m.closeOverlay()
	cmd := act(m)
	if p, ok := m.overlay.(*pager); ok {
		p.previous = closed
	}
	return cmd
}

// notify shows a notice. If it is empty, any earlier notice stays.
type notify string

func (text notify) perform(m *Model) tea.Cmd {
	m.notice = cmp.Or(string(text), m.notice)
	return nil
}

// dismiss closes the overlay, and uncovers any that is behind it.
type dismiss struct{}

func (dismiss) perform(m *Model) tea.Cmd {
	m.overlay = m.overlay.behind()
	return nil
}

// dismissAll closes the overlay, and any that are behind it.
type dismissAll struct{}

func (dismissAll) perform(m *Model) tea.Cmd {
	m.closeOverlay()
	return nil
}

// showPager opens a pager in front of the overlay.
type showPager struct{ pager *pager }

func (r showPager) perform(m *Model) tea.Cmd {
	r.pager.previous = m.overlay
	m.overlay = r.pager
	return nil
}

// askFirst asks a yes-or-no question in front of the overlay, which returns after either answer.
type askFirst struct {
	question phrase
	ifYes    func() request
}

func (r askFirst) perform(m *Model) tea.Cmd {
	d := &confirmDialog{text: r.question, ifYes: r.ifYes}
	d.previous = m.overlay
	m.overlay = d
	return nil
}

// Requests of the menu of moves.
type (
	makeMove    struct{ move scenarios.Move }
	finishRun   struct{}
	injectFault struct{ fault fault.Fault } // into a live run
	useLock     struct{ name string }
	listEvents  struct{ options *scenarios.MoveOptions }
	askForValue struct{ param scenarios.Param }
	pickMoveOf  struct{ target *topology.Target }
	relistMoves struct{ stale *picker } // in the display language
	setValue    struct {
		param scenarios.Param
		value string
	}
	listMovesOf struct {
		client trace.Node
		number int // that the user has typed so far
	}
)

func (r makeMove) perform(m *Model) tea.Cmd    { return m.enterBranch(r.move) }
func (finishRun) perform(m *Model) tea.Cmd     { return m.playOut() }
func (r injectFault) perform(m *Model) tea.Cmd { return m.injectLive(r.fault) }
func (r useLock) perform(m *Model) tea.Cmd     { return m.changeLock(r.name) }
func (r pickMoveOf) perform(m *Model) tea.Cmd  { return m.pickMove(r.target) }
func (r relistMoves) perform(m *Model) tea.Cmd { return m.reloadPicker(r.stale) }
func (r listEvents) perform(m *Model) tea.Cmd  { return m.showPicks(r.options, 0) }

func (r askForValue) perform(m *Model) tea.Cmd {
	m.promptValue(r.param, m.Recording().Plan.Values()[r.param.Name], "")
	return nil
}

func (r setValue) perform(m *Model) tea.Cmd {
	return m.changeSetup(r.param, r.value, func(m *Model, why string) { m.notice = why })
}

func (r listMovesOf) perform(m *Model) tea.Cmd {
	return m.loadPicker(&topology.Target{Node: r.client}, func(fresh *picker) { fresh.number = r.number })
}

// Requests of the summary.
type (
	leaveWith         struct{ msg tea.Msg }
	openTask          struct{} // of the run's exercise
	backToScript      struct{}
	askForCode        struct{}
	pickMoveAtKeyStep struct{ target *topology.Target } // which may be nil
)

func (r leaveWith) perform(m *Model) tea.Cmd         { return m.leave(r.msg) }
func (openTask) perform(m *Model) tea.Cmd            { return m.resumeExercise() }
func (r pickMoveAtKeyStep) perform(m *Model) tea.Cmd { return m.pickMoveFromSummary(r.target) }

func (askForCode) perform(m *Model) tea.Cmd {
	m.AskForCode()
	return nil
}

func (backToScript) perform(m *Model) tea.Cmd {
	m.returnToScript()
	return nil
}

// Requests of the editor, the verdict and the feedback.
type (
	runCode     struct{}
	closeEditor struct{}
	editLine    struct{ find func(code string) int }
	backToCode  struct{}
	startAgain  struct{}
	nextItem    struct{} // of the course
	leaveRun    struct{}
	showRun     struct {
		run    *scenarios.Recording
		events int // up to the end of the step to show
	}
)

func (runCode) perform(m *Model) tea.Cmd     { return m.rerun() }
func (closeEditor) perform(m *Model) tea.Cmd { return m.returnFromEditor() }
func (r editLine) perform(m *Model) tea.Cmd  { return m.editAt(r.find) }
func (backToCode) perform(m *Model) tea.Cmd  { return m.returnToCode() }
func (startAgain) perform(m *Model) tea.Cmd  { return restartExercise(m) }
func (nextItem) perform(m *Model) tea.Cmd    { return m.continueCourse() }
func (leaveRun) perform(m *Model) tea.Cmd    { return goBack(m) }

func (r showRun) perform(m *Model) tea.Cmd {
	m.tree.enterCounterexample(r.run)
	m.GoToStep(r.run.StepOf(r.events-1) + 1)
	return nil
}

package player

import (
	"cmp"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/tui/internal/topology"
)

// A request is what a part returns when a key calls for a change that it cannot make. The player performs it before it handles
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

// playerAction does what the action's key does while no overlay is open.
type playerAction keys.Action

func (a playerAction) perform(m *Model) tea.Cmd { return m.actions[keys.Action(a)](m) }

// notify shows a notice. If it is empty, any earlier notice stays.
type notify string

func (text notify) perform(m *Model) tea.Cmd {
	m.notice = cmp.Or(string(text), m.notice)
	return nil
}

// dismiss closes the overlay, and uncovers any that is behind it.
type dismiss struct{}

func (dismiss) perform(m *Model) tea.Cmd {
	m.overlay = behind(m.overlay)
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
	asker := m.overlay
	m.overlay = &confirmDialog{text: r.question, previous: asker, onConfirm: func(m *Model) tea.Cmd {
		m.overlay = asker
		return m.perform(r.ifYes())
	}}
	return nil
}

// Requests of the menu of moves.
type (
	makeMove    struct{ move scenarios.Move }
	finishRun   struct{}
	injectFault struct{ fault fault.Fault } // into a live run
	useLock     struct{ name string }
	listEvents  struct{ options *scenarios.Options }
	askForValue struct{ param scenarios.Param }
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

// Requests of the editor and the verdict.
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
	m.GoToStep(r.run.StopOf(r.events-1) + 1)
	return nil
}

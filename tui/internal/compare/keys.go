package compare

import (
	"slices"
	"strconv"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/keybar"
)

// screen returns the keys of what is in front.
func (m *Model) screen() *keys.Screen {
	if m.prompt == nil {
		return keys.Comparison
	}
	q := m.prompt.pending[0]
	return keys.OfQuestion(q.run.quiz.Questions[q.index].Choices)
}

// singleRunActions lists the player's actions that a user may well try in a comparison.
var singleRunActions = []keys.Action{keys.WhatIf, keys.Code, keys.Edit, keys.Verify, keys.Copy, keys.About, keys.Reorder, keys.Save}

func (m *Model) handleKey(k tea.KeyPressMsg) tea.Cmd {
	name := k.String()
	if m.prompt != nil {
		switch m.screen().ActionOf(name) {
		case keys.Previous:
			m.postponeQuestion()
			return nil
		case keys.WhatIf, keys.Code, keys.Leave: // the question stays open
		default:
			m.handlePromptKey(k)
			return nil
		}
	}
	switch action := keys.Comparison.ActionOf(name); {
	case action == keys.Proceed && m.continuesCourse():
		m.cancel()
		return func() tea.Msg { return course.Continue{} }
	case action == keys.Back && m.isLastScreen: // the app refuses, so the background work must go on
		return func() tea.Msg { return Quit{} }
	case action == keys.Proceed && m.atLastPage(), action == keys.Leave, action == keys.Back:
		return m.quit()
	case action == keys.Play:
		return m.play()
	case action == keys.Repeat:
		return m.repeat()
	case action == keys.Choose:
		return m.openRun(int(name[0] - '1'))
	case m.opts.Open != nil && slices.Contains(singleRunActions, keys.Player.ActionOf(name)):
		m.notice = m.format("open.first", "key", name, "keys", m.runKeys())
	default:
		m.perform(action)
	}
	return nil
}

// perform carries out an action that stays on this screen.
func (m *Model) perform(action keys.Action) {
	switch action {
	case keys.Next, keys.Proceed:
		m.step(1)
	case keys.Previous:
		m.step(-1)
	case keys.NextKeyEvent:
		m.seekKeyEvent(1)
	case keys.PreviousKeyEvent:
		m.seekKeyEvent(-1)
	case keys.First:
		m.seek(0)
	case keys.Last:
		m.seekLastPage(len(m.positions) - 1)
	case keys.Difference:
		m.seekDifference()
	case keys.View:
		m.toggleView()
	case keys.NextPane:
		m.expanded = !m.expanded
	case keys.Align:
		m.toggleAlignment()
	case keys.Predict:
		m.predict()
	case keys.Scale:
		m.toggleScale()
	case keys.Explain:
		m.chartHidden = false
		m.swapChart()
	case keys.Chart:
		m.chartHidden = !m.chartHidden
	case keys.Up:
		m.chartOffset = max(0, m.chartOffset-1)
	case keys.Down:
		m.chartOffset++
	}
}

// statusBar renders the key bar.
func (m *Model) statusBar() string {
	screen := m.screen()
	hints := keybar.Hints(keys.Comparison, keys.Next, keys.Previous, keys.Help, keys.Leave)
	switch {
	case m.prompt != nil:
		hints = keybar.Of(screen)
	case m.continuesCourse():
		hints = append([]look.KeyHint{keybar.Labelled(screen, keys.Proceed, course.ContinueLabel())},
			keybar.Hints(screen, keys.Previous, keys.Help, keys.Leave)...)
	case m.opts.Open != nil:
		hints = slices.Insert(hints, 2, look.KeyHint{Key: m.runKeys(), Label: keybar.For(screen, keys.Choose).Label})
	}
	if m.prompt == nil && m.opts.Item == nil && m.atLastPage() {
		hints[0] = keybar.Labelled(screen, keys.Proceed, m.format("close")) // there is no next step
	}
	if m.prompt == nil && m.spacing().Gap > 0 && !m.showsSummary() {
		const closingHints = 2 // the help and the way out
		hints = slices.Insert(hints, len(hints)-closingHints, keybar.MorePanes(screen))
	}
	if n, ok := m.nextSize(); ok && m.comparesCosts() && m.showsSummary() {
		hints = slices.Insert(hints, 1, keybar.Labelled(screen, keys.Repeat, m.plural("repeat", n)))
	}
	return keybar.Draw(m.look, m.w, hints...)
}

// unavailableActions returns the actions that have no effect in this comparison.
func (m *Model) unavailableActions() (actions []keys.Action) {
	if m.chart == nil {
		actions = append(actions, keys.Scale, keys.Chart, keys.Explain)
	}
	if _, ok := m.nextSize(); !ok {
		actions = append(actions, keys.Repeat)
	}
	if m.opts.Open == nil {
		actions = append(actions, keys.Choose)
	}
	if !m.showsLessonsAsPictures() {
		actions = append(actions, keys.NextPane)
	}
	return actions
}

// continuesCourse reports whether Enter continues the course.
func (m *Model) continuesCourse() bool { return m.opts.Item != nil && m.atLastPage() }

// runKeys returns the range of keys that open a run.
func (m *Model) runKeys() string { return "1-" + strconv.Itoa(len(m.sides)) }

// openRun shows run i by itself, at its current step.
func (m *Model) openRun(i int) tea.Cmd {
	if m.opts.Open == nil || i >= len(m.sides) {
		return nil
	}
	return m.opts.Open(m.sides[i].rec, m.sides[i].index+1)
}

func (m *Model) toggleScale() {
	if m.chart == nil {
		m.notice = m.format("chart.none")
		return
	}
	m.logScale = !m.logScale
	if m.showsExplanation() { // reveal the chart
		m.swapChart()
	}
}

// swapChart shows the chart in place of the explanation, or the reverse. The last step may have a page for each.
func (m *Model) swapChart() {
	switch {
	case !m.narrates(), !m.atLastStep(), !m.summaryHasChart():
		m.swapped = !m.swapped
	case m.atLastPage():
		m.page = 0
	default:
		m.page = m.lastPage()
	}
}

func (m *Model) quit() tea.Cmd {
	m.cancel()
	return func() tea.Msg { return Quit{} }
}

// handleMouse handles a mouse press. The wheel steps through the runs, or through the choices of a question. Clicking a
// choice selects it, and clicking it again submits it.
func (m *Model) handleMouse(msg tea.Mouse) {
	left, top := m.textOrigin()
	m.clearNotice()
	switch {
	case msg.Button == tea.MouseWheelDown && m.prompt != nil:
		m.handlePromptKey(tea.KeyPressMsg{Code: tea.KeyDown})
	case msg.Button == tea.MouseWheelUp && m.prompt != nil:
		m.handlePromptKey(tea.KeyPressMsg{Code: tea.KeyUp})
	case msg.Button == tea.MouseLeft && m.prompt != nil && msg.X >= left:
		m.answer(m.prompt.Click(msg.Y - top))
	case msg.Button == tea.MouseWheelDown:
		m.step(1)
	case msg.Button == tea.MouseWheelUp:
		m.step(-1)
	}
}

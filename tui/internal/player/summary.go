package player

import (
	"context"
	"errors"
	"reflect"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/caveat"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/tui/internal/chrome"
)

// Continue is the message that asks the app to replace the current run with the run of another plan.
type Continue struct{ Plan *scenarios.Plan }

// Done is the message sent when the user finishes a learning path.
type Done struct{}

// summary is the overlay shown in place of the explanation at the end of a run. It states the lesson's conclusion and
// the run's outcome, and its key bar offers the next actions. Player keys that it does not handle itself remain available.
type summary struct {
	baseOverlay
	maxTop, pageHeight int // of the latest view

	next        *scenarios.Plan // plan that the Enter key starts, or nil
	alternative *scenarios.Plan // plan that the "e" key starts; nil if absent or the same as next
	settings    []string        // the parameter values that distinguish alternative
	top         int             // the first visible line of a text that is too long for the box; view keeps it in range
}

// A runEnd is what the summary needs of the player.
type runEnd struct {
	task
	text   summaryText
	tree   *branchTree
	opts   Options
	replay *realReplay
	width  int // of the key bar

	usualHeight int // of the box that the summary replaces

	// withKeyStepLabel extends a title, within w cells, to say which step the picture shows.
	withKeyStepLabel func(title string, w int) string
}

// openSummary opens the summary of the current run.
func (m *Model) openSummary() tea.Cmd {
	m.autoplay.pause()
	if m.currentBranch().isConfirmed() { // it shows the verdict, and the simulated run is the place to continue from
		m.overlay = &summary{}
		return nil
	}
	plan := m.currentBranch().rec.Plan
	planFor := func(a *scenarios.RunRef) *scenarios.Plan {
		if a == nil {
			return nil
		}
		p, err := plan.Resolve(a)
		if err != nil { // the values are incompatible with this run's other parameters
			m.reportSuggestion(a, err)
			return nil
		}
		return p
	}
	next := plan.Next()
	if m.opts.After != nil && next != nil && next.Lesson != "" {
		if lesson := m.opts.After(plan.Scenario.Lesson()); lesson != "" {
			next = &scenarios.RunRef{Lesson: lesson}
		}
	}
	s := &summary{next: planFor(next)}
	if m.progress.isSolved && s.next != nil && s.next.Scenario == plan.Scenario {
		s.next = planFor(s.next.Next()) // skip the run that shows the fix, which the user has already found
	}
	if plan.Card.Try != nil && !reflect.DeepEqual(plan.Next(), plan.Card.Try) {
		s.alternative, s.settings = planFor(plan.Card.Try), plan.Card.Try.Settings()
	}
	if m.opts.Item != nil { // the course decides what comes next
		if s.alternative == nil && s.next != nil && s.next.Scenario == plan.Scenario && !m.task().exerciseFollows() && !m.task().isCourseExercise() {
			s.alternative, s.settings = s.next, plan.Next().Settings()
		}
		s.next = nil
	}
	m.overlay = s
	if b := m.currentBranch(); b.rec.Edited() && b.verdict == nil {
		return m.checker.start(m.opts.Context, m.tree)
	}
	return m.currentBranch().runAlternative(m.opts.Context)
}

// continueCourse leaves the item. Unlike quitting, it does not ask about unsaved branches: in the course they are
// experiments, and an edited lock is already in its file.
func (m *Model) continueCourse() tea.Cmd {
	m.autoplay.pause()
	return func() tea.Msg { return course.Continue{} }
}

// Finish jumps to the summary of a run that the user has already viewed on another screen.
func (m *Model) Finish() tea.Cmd {
	m.currentBranch().seekStep(m.currentBranch().steps.count() - 1)
	return tea.Batch(m.openSummary(), m.requestReleaseCosts())
}

// alternativeMsg carries the result of the run that the summary suggests, which uses other parameter values.
type alternativeMsg struct {
	rec    *scenarios.Recording
	result *scenarios.Result // nil if err is set
	err    error
}

// runAlternative returns a command that simulates the scenario with the parameter values that its summary suggests. It
// returns nil if there is no suggestion or the result is already known. It also returns nil if the user has injected
// faults or reordered events, because the two runs would not be comparable.
func (b *branch) runAlternative(ctx context.Context) tea.Cmd {
	if b.alternative != nil || b.rec.Plan.Card.Try == nil || len(b.rec.Moves) > 0 {
		return nil
	}
	return func() tea.Msg {
		result, err := b.rec.Plan.RunSuggested(ctx, b.rec.Result)
		return alternativeMsg{b.rec, result, err}
	}
}

// reportSuggestion says why a run that the summary suggests is not available.
func (m *Model) reportSuggestion(run *scenarios.RunRef, err error) {
	m.notice = m.look.Transliterate(caveat.FailedSuggestion(run, err))
}

func (m *Model) handleAlternative(t alternativeMsg) {
	if t.err != nil && !errors.Is(t.err, context.Canceled) {
		m.reportSuggestion(t.rec.Plan.Card.Try, t.err)
	}
	for _, b := range m.tree.branches {
		if b.rec == t.rec {
			b.alternative = t.result
		}
	}
}

func (*summary) screen() *keys.Screen { return keys.Summary }

// actionOf returns the action of a key. A page key steps if there is nothing to scroll in its direction.
func (s *summary) actionOf(key string) keys.Action {
	switch action := keys.Summary.ActionOf(key); {
	case action == keys.PageUp && s.top == 0:
		return keys.Previous
	case action == keys.PageDown && s.top >= s.maxTop:
		return keys.Next
	default:
		return action
	}
}

func (s *summary) handleKey(from host, k tea.KeyPressMsg) request {
	end := from.runEnd()
	switch action := s.actionOf(k.String()); action {
	case keys.Next: // a user who is only stepping on must not start another run
		if s.leadsOn(end) {
			return notify(format(end.look, "notice.end.proceed"))
		}
		return notify(format(end.look, "notice.end"))
	case keys.Proceed:
		return s.proceed(end)
	case keys.Variant:
		if s.alternative != nil {
			return leaveWith{Continue{s.alternative}}
		}
	case keys.Confirm, keys.Compare, keys.Hint: // the summary stays open unless they replace it
		return playerAction(action)
	case keys.Exercise:
		if end.hasOpenExercise() {
			return openTask{}
		}
	case keys.PageUp:
		s.top = max(0, s.top-s.pageHeight)
	case keys.PageDown:
		s.top += s.pageHeight
	case keys.Up:
		s.top = max(0, s.top-1)
	case keys.Down:
		s.top++
	case keys.Code:
		return inOrder{dismiss{}, askForCode{}}
	case keys.WhatIf:
		return pickMoveAtKeyStep{}
	case keys.Previous:
		return dismiss{}
	case keys.Back:
		if end.tree.scriptedBranch() >= 0 {
			return inOrder{dismiss{}, backToScript{}}
		}
		return dismiss{}
	default:
		return actInstead(action)
	}
	return nil
}

// proceed returns what Enter does. See [summary.proceedHint].
func (s *summary) proceed(end runEnd) request {
	switch {
	case s.next != nil:
		return leaveWith{Continue{s.next}}
	case end.exerciseIsOpen():
		return inOrder{dismiss{}, playerAction(keys.Edit)}
	case end.item != nil:
		return nextItem{}
	case end.opts.After != nil:
		return leaveWith{Done{}}
	}
	return notify(format(end.look, "notice.end"))
}

func (*summary) handleClick(_ host, at pointer) request {
	if at.target == nil {
		return nil
	}
	return pickMoveAtKeyStep{at.target}
}

// leadsOn reports whether Enter opens another screen.
func (s *summary) leadsOn(end runEnd) bool {
	return s.next != nil || end.item != nil || end.opts.After != nil
}

func (*summary) replacesExplanation() bool { return true }

func (s *summary) view(from host, w, h int) []string {
	end := from.runEnd()
	inner := w - 4
	title := format(end.look, "title.end")
	if term := end.branch.report(end.look).Card().Term; term != "" && !end.branch.isConfirmed() {
		title = strings.ToUpper(i18n.Text(term))
	}
	room := h - 2
	sections := end.text.sections(inner)
	lines := slices.Concat(sections...)
	if len(lines) > room {
		lines = end.text.lines(inner, true)
	} else if spaced := len(lines) + len(sections) - 1; spaced <= min(room, end.usualHeight-2) {
		lines = joinParagraphs(spaced, sections...)
	}
	room = max(0, min(room, len(lines)))
	s.pageHeight = room
	s.maxTop = len(lines) - room
	s.top = max(0, min(s.top, s.maxTop))
	box := textBox(end.look, end.withKeyStepLabel(title, inner), lines[s.top:s.top+room], w)
	return chrome.WithFooter(end.look, box, strings.TrimSpace(chrome.RangeLabel(end.look, s.top, s.top+room, len(lines))))
}

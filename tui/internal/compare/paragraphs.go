package compare

import (
	"slices"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/text/cells"
	"lockstep/tui/internal/chrome"
)

// A text renders one kind of paragraph about a run in lines of w cells. It returns nil if the run has none in this step.
type text func(s *side, w int) []string

// texts returns the kinds of paragraph that explain the current step, in reading order.
func (m *Model) texts() []text {
	switch {
	case slices.ContainsFunc(m.sides, m.isCatchingUp): // the text waits for its events
		return nil
	case m.hasStory():
		return []text{m.opening, m.calls, m.narration, m.clockNote}
	case !m.hasNews():
		return []text{m.partingNote, m.calls, m.narrationWithQuestions}
	}
	return []text{m.partingNote, m.opening, m.calls, m.narration, m.feedback, m.clockNote}
}

// hasNews reports whether the current step has more to tell than its questions.
func (m *Model) hasNews() bool {
	return slices.ContainsFunc(m.sides, func(s *side) bool {
		return m.account(s) != "" || m.feedback(s, minWidth) != nil
	})
}

// account tells what a run does in this step. A run that opens with a question gives its goal instead.
func (m *Model) account(s *side) string {
	if m.opensWithQuestion(s) {
		return i18n.Text(s.rec.Plan.Scenario.Goal)
	}
	return m.statements(s)
}

// sharedOpening returns the sentences with which every run's account begins.
func (m *Model) sharedOpening() (shared string) {
	first := m.account(m.left)
	for _, end := range append(cells.SentenceEnds(first), len(first)) {
		for _, s := range m.sides {
			account := m.account(s)
			endsSentence := end == len(account) || slices.Contains(cells.SentenceEnds(account), end)
			if !endsSentence || account[:end] != first[:end] {
				return shared
			}
		}
		shared = first[:end]
	}
	return shared
}

// opening tells what the runs have in common, so that their difference stands out.
func (m *Model) opening(_ *side, w int) []string { return m.wrap(m.sharedOpening(), w) }

// calls lists the calls that a run has made since the previous position, which may lie several steps back.
func (m *Model) calls(s *side, w int) []string {
	const maxRows = 2
	moment := m.moment(s)
	moment.From = 0
	if m.index > 0 {
		moment.From = s.steps[m.positions[m.index-1][slices.Index(m.sides, s)]].End
	}
	return s.topology.Calls(moment, w, maxRows)
}

// narration tells the rest of a run's account.
func (m *Model) narration(s *side, w int) []string {
	return m.wrap(strings.TrimSpace(strings.TrimPrefix(m.account(s), m.sharedOpening())), w)
}

func (m *Model) narrationWithQuestions(s *side, w int) []string {
	return m.wrap(m.newReasons(s).String(), w)
}

// feedback gives the answers that a run reveals in this step.
func (m *Model) feedback(s *side, w int) []string {
	if !m.hasAdvanced(slices.Index(m.sides, s)) {
		return nil
	}
	return s.revealed(m.look, chrome.ProseWidth(w))
}

// storyFeedback gives the answer to the story's question, which is about both runs.
func (m *Model) storyFeedback(w int) []string {
	if !m.hasStory() || slices.ContainsFunc(m.sides, m.isCatchingUp) {
		return nil
	}
	return m.feedback(m.left, w)
}

// definition defines the term of a lesson that opens with a question, which may well use it.
func (m *Model) definition(s *side, w int) []string {
	card := s.rec.Plan.Card
	if card.Term == "" || !m.opensWithQuestion(s) {
		return nil
	}
	return m.look.Wrap(look.Note, m.format("definition", "term", i18n.Text(card.Term), "means", i18n.Text(card.Means)), chrome.ProseWidth(w))
}

func (m *Model) opensWithQuestion(s *side) bool { return m.index == 0 && m.statements(s) == "" }

// newReasons returns the explanation of a run's step, or nil if the previous position has given it.
func (m *Model) newReasons(s *side) story.Reasons {
	if !m.hasAdvanced(slices.Index(m.sides, s)) {
		return nil
	}
	return s.reasons(m.moment(s))
}

// statements returns the new narration of a run, without the questions that the quiz asks.
func (m *Model) statements(s *side) string {
	if m.order == asStory {
		return m.storyText(s)
	}
	switch {
	case m.omitsQuestions() && playback.OnlyAsks(s.rec, s.index):
		return ""
	case s.answers != nil: // the narration poses the questions
		return m.newReasons(s).String()
	}
	return playback.WithoutQuestions(s.rec, m.newReasons(s)).String()
}

func (m *Model) wrap(sentences string, w int) []string {
	if sentences == "" {
		return nil
	}
	return chrome.WrapProse(m.look.Transliterate(sentences), w)
}

// A paragraph is a rendered text with the name of the run that it is about.
type paragraph struct {
	name  string
	lines []string
}

// paragraphs renders texts for a box as wide as the screen. A paragraph that is the same in every run appears once. Between
// those, each run's paragraphs stay together.
func (m *Model) paragraphs(texts ...text) (paragraphs []paragraph) {
	w := m.textWidth() - 4 - m.nameMargin()
	byRun := make([][]paragraph, len(m.sides))
	for _, render := range texts {
		first := render(m.left, w)
		differs := func(s *side) bool { return !slices.Equal(render(s, w), first) }
		if first != nil && !slices.ContainsFunc(m.sides[1:], differs) {
			paragraphs = append(paragraphs, slices.Concat(byRun...)...)
			paragraphs = append(paragraphs, paragraph{m.format("narration.each"), first})
			clear(byRun)
			continue
		}
		for i, s := range m.sides {
			if lines := render(s, w); lines != nil {
				byRun[i] = append(byRun[i], paragraph{s.shortLabel(), lines})
			}
		}
	}
	return append(paragraphs, slices.Concat(byRun...)...)
}

func (m *Model) shortLabels() (labels []string) {
	for _, s := range m.sides {
		labels = append(labels, s.shortLabel())
	}
	return labels
}

// nameGap separates the name of a run from its paragraph.
const nameGap = 2

// nameMargin returns the width of the margin for the runs' names. If they would crowd the text, it is only an indent.
func (m *Model) nameMargin() (w int) {
	for _, name := range append(m.shortLabels(), m.format("narration.each")) {
		w = max(w, look.Width(name)+nameGap)
	}
	if w > m.textWidth()/4 {
		return nameGap
	}
	return w
}

// withName puts a name in the margin of a paragraph, or above it if the margin is too narrow.
func (m *Model) withName(name string, body []string) (lines []string) {
	margin := m.nameMargin()
	if look.Width(name)+nameGap > margin {
		lines = m.look.Wrap(look.Title, name, m.textWidth()-4)
		name = ""
	}
	for _, line := range body {
		lines = append(lines, m.look.Fit(m.look.Paint(look.Title, name), margin)+line)
		name = ""
	}
	return lines
}

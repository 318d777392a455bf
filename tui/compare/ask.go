package compare

import (
	"cmp"
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/i18n"
	"lockstep/tui/quiz"
)

// asking is a question on the screen.
type asking struct {
	*quiz.Question
	of []query // the first is the one on the screen, and the others come after it
}

// query is a question of one of the runs.
type query struct {
	run *side
	i   int // by its place on the sheet
}

// queries are the questions that are found in the two runs. One that both have is asked for both, even if only one of them
// has come to it: so the reader says what the difference will be.
func (m *Model) queries(find func(*side) (int, bool)) []query {
	var found []query
	for _, s := range m.sides {
		i, ok := find(s)
		for _, other := range m.sides {
			if !ok && other != s {
				i, ok = find(other)
				ok = ok && s.quiz.Shares(other.quiz, i) && s.quiz.Waits(i, s.cursor.N())
			}
		}
		if ok {
			found = append(found, query{s, i})
		}
	}
	return found
}

// other is the run that a run is compared with.
func (m *Model) other(s *side) *side {
	if s == m.left {
		return m.right
	}
	return m.left
}

// due are the questions that the runs come to between two places.
func (m *Model) due(from, to position) []query {
	return m.queries(func(s *side) (int, bool) {
		i := slices.Index(m.sides, s)
		return s.quiz.Next(s.n(from[i]), s.n(to[i]))
	})
}

// predict asks what waits for an answer.
func (m *Model) predict() {
	if !m.ask(m.queries(func(s *side) (int, bool) { return s.quiz.Open(s.cursor.N()) })) {
		m.notice = quiz.Say(m.look, "none")
	}
}

// ask puts questions, one after the other, and reports whether there is one.
func (m *Model) ask(of []query) bool {
	m.asking = nil
	if len(of) == 0 {
		return false
	}
	for _, q := range of {
		q.run.quiz.Replies[q.i].Asked = true
	}
	run, i := of[0].run, of[0].i
	m.asking = &asking{quiz.Put(m.look, run.quiz.Questions[i]), of}
	m.asking.About = m.say("guess", "name", run.short())
	if other := m.other(run); run.quiz.Shares(other.quiz, i) && other.quiz.Replies[i].Given != "" {
		m.asking.About = m.say("guess.and", "given", i18n.Choice(run.quiz.Questions[i].Ask, other.quiz.Replies[i].Given),
			"other", other.short(), "name", run.short())
	}
	return true
}

// asked takes a key while there is a question.
func (m *Model) asked(k tea.KeyMsg) {
	if k.Type == tea.KeyEsc {
		m.asking = nil
		m.notice = quiz.Say(m.look, "later")
		return
	}
	if k.Type == tea.KeyRight {
		m.notice = quiz.Say(m.look, "choose")
	}
	m.answer(m.asking.Key(k))
}

// answer notes what the reader says, if anything. When nothing is left to ask, the runs go on, and will show it.
func (m *Model) answer(text string) {
	if text == "" {
		return
	}
	q := m.asking.of[0]
	q.run.quiz.Replies[q.i].Given = text
	if !m.ask(m.asking.of[1:]) {
		m.step(1)
	}
}

// takes gives a run its questions, with what the reader has said elsewhere, if that is not nil.
func (s *side) takes(said *quiz.Sheet) {
	if s.quiz = said; said == nil {
		s.quiz = quiz.New(s.rec.Questions, s.stops)
	}
}

// value is the value of the parameter in which the runs differ.
func (s *side) value() string {
	return cmp.Or(s.rec.Plan.Values()[s.rec.Plan.Scenario.Beside], s.label)
}

// short is what tells a run from the other, without what both names begin with.
func (s *side) short() string { return strings.TrimPrefix(s.label, s.rec.Plan.Scenario.Name()+" ") }

package compare

import (
	"cmp"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/presentation/quiz"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/quizdialog"
)

// A prompt is the quiz question on screen.
type prompt struct {
	*quizdialog.Question
	pending []questionRef // the displayed question, then those still to ask
}

// A questionRef identifies a question in one of the runs.
type questionRef struct {
	run   *side
	index int // index in the run's quiz sheet
}

// IsAsking reports whether a question is open.
func (m *Model) IsAsking() bool { return m.prompt != nil }

// findQuestions calls find for each run and returns the questions found. If find returns nothing for a run, that run
// borrows the question found for another run, provided that it has the same question pending. Asking the same question
// about both runs lets the user predict how they differ.
func (m *Model) findQuestions(find func(*side) (int, bool)) []questionRef {
	var found []questionRef
	for _, s := range m.sides {
		i, ok := find(s)
		for _, other := range m.sides {
			if !ok && other != s {
				i, ok = find(other)
				ok = ok && s.quiz.Shares(other.quiz, i) && s.quiz.Pending(i, s.cursor.N())
			}
		}
		if ok {
			found = append(found, questionRef{s, i})
		}
	}
	return found
}

// dueQuestions returns the questions to ask at the position with the given index: the first unasked question that each run
// reaches there. A run that reaches none may borrow another run's question; see findQuestions.
func (m *Model) dueQuestions(index int) []questionRef {
	from, to := position{-1, -1, -1}, m.positions[index]
	if index > 0 {
		from = m.positions[index-1]
	}
	return m.findQuestions(func(s *side) (int, bool) {
		i := slices.Index(m.sides, s)
		return s.quiz.Next(s.eventsAt(from[i]), s.eventsAt(to[i]))
	})
}

// predict asks the user the most recent pending question of each run. If there is none, it shows a notice.
func (m *Model) predict() {
	if !m.ask(m.findQuestions((*side).latestPending)) {
		m.notice = quiz.Format(m.look, "none")
	}
}

// latestPending returns the run's most recent pending question. Failing that, it returns a skipped one that the run has yet
// to reach, because a borrowed question is asked early.
func (s *side) latestPending() (int, bool) {
	if i, ok := s.quiz.LatestPending(s.cursor.N()); ok {
		return i, true
	}
	for i, reply := range s.quiz.Replies {
		if reply.Asked && s.quiz.Pending(i, s.cursor.N()) {
			return i, true
		}
	}
	return 0, false
}

// ask shows the first of the pending questions, and reports whether there was one.
func (m *Model) ask(pending []questionRef) bool {
	m.prompt = nil
	if len(pending) == 0 {
		return false
	}
	for _, q := range pending {
		q.run.quiz.Replies[q.index].Asked = true
	}
	run, i := pending[0].run, pending[0].index
	m.prompt = &prompt{quizdialog.New(m.look, run.quiz.Questions[i]), pending}
	m.prompt.About = m.describeQuestion(pending[0])
	return true
}

// tellsFirst reports whether the current step has pages to read before its questions.
// The last step has none, because its pages give the outcome.
func (m *Model) tellsFirst() bool { return m.narrates() && m.hasNews() && !m.atLastStep() }

// askUnlessTelling asks the questions of a step that the user has just reached, unless it has something to tell first.
func (m *Model) askUnlessTelling() {
	if !m.tellsFirst() {
		m.ask(m.dueQuestions(m.index))
	}
}

// describeQuestion says which run a question is about.
func (m *Model) describeQuestion(q questionRef) string {
	if m.hasStory() {
		return ""
	}
	return m.format("guess", "name", q.run.shortLabel())
}

// postponeQuestion goes back from a question, which is asked again when the user returns. It stays open if nothing precedes it.
func (m *Model) postponeQuestion() {
	if m.index == 0 && !m.tellsFirst() {
		m.notice = m.format("notice.start")
		return
	}
	for _, q := range m.prompt.pending {
		q.run.quiz.Replies[q.index].Asked = false
	}
	m.prompt = nil
	if !m.tellsFirst() {
		m.step(-1)
	}
}

// handlePromptKey handles a key while a question is on screen.
func (m *Model) handlePromptKey(k tea.KeyPressMsg) {
	action := m.screen().ActionOf(k.String())
	if action == keys.Back {
		m.prompt = nil
		m.notice = quiz.Format(m.look, "later")
		return
	}
	text := m.prompt.Key(k)
	if action == keys.Next && text == "" {
		m.notice = quiz.Format(m.look, "choose")
	}
	m.answer(text)
}

// answer records text as the user's answer and asks the next pending question. If there is none, it advances the runs
// by one step. It does nothing if text is empty.
func (m *Model) answer(text string) {
	if text == "" {
		return
	}
	q := m.prompt.pending[0]
	q.run.quiz.Replies[q.index].Given = text
	if m.ask(m.prompt.pending[1:]) {
		return
	}
	m.step(1)
	awaitsResult := func(s *side) bool { return s.quiz.Prediction(m.look, s.cursor.N()) != "" }
	asksAgain := m.prompt != nil // the notice would seem to be about the new question
	if m.notice == "" && !asksAgain && slices.ContainsFunc(m.sides, awaitsResult) {
		m.notice = quiz.Format(m.look, "recorded")
	}
}

// hasQuestionAhead reports whether the current step or a later one has a question that is yet to be asked.
func (s *side) hasQuestionAhead() bool {
	_, found := s.quiz.Next(s.eventsAt(s.index-1), s.eventsAt(s.last()))
	return found
}

// initQuizzes gives each run its questions. A story has one question of its own instead, and runs with the same label have no
// difference to predict.
func (m *Model) initQuizzes() {
	switch {
	case m.opts.NoQuiz:
	case m.hasStory():
		m.left.quiz = m.storyQuiz()
	case m.left.label == m.right.label:
		for _, s := range m.sides {
			s.initAnswers()
		}
	default:
		m.left.initQuiz(m.opts.Quiz[0])
		m.right.initQuiz(m.opts.Quiz[1])
		for _, s := range m.sides[2:] {
			s.initQuiz(nil)
		}
	}
}

// omitsQuestions reports whether the narration leaves out the questions of the runs.
func (m *Model) omitsQuestions() bool { return m.opts.NoQuiz || m.hasStory() }

// isPassedOver reports whether stepping skips the position with an index, because it has only questions that the user skips.
func (m *Model) isPassedOver(index int) bool {
	isInner := 0 < index && index < len(m.positions)-1
	if !m.opts.NoQuiz || m.order == asStory || !isInner {
		return false
	}
	for i, s := range m.sides {
		step := m.positions[index][i]
		if step != m.positions[index-1][i] && !playback.OnlyAsks(s.rec, step) {
			return false
		}
	}
	return true
}

// initQuiz sets the run's quiz sheet to existing, or to a new sheet if existing is nil.
func (s *side) initQuiz(existing *quiz.Sheet) {
	s.quiz = existing
	if existing == nil {
		s.quiz = quiz.New(s.rec.Questions, s.steps)
	}
}

// initAnswers lets a run without a quiz answer the questions that its narration poses.
func (s *side) initAnswers() {
	s.answers = quiz.New(s.rec.Questions, s.steps)
}

// revealed renders the answers that a run reveals in its current step. Each follows its question, unless the user has answered that.
func (s *side) revealed(l *look.Look, w int) []string {
	sheet := *cmp.Or(s.answers, s.quiz)
	sheet.Replies = slices.Clone(sheet.Replies)
	for i, reply := range sheet.Replies {
		sheet.Replies[i].Asked = reply.Given != ""
	}
	return sheet.Verdicts(l, s.cursor.N(), w)
}

// scores renders the user's answers about a run at its end. Each follows its question, which is no longer on the screen. A story
// has none, because its question is about the first release, and the figures at its end are totals.
func (m *Model) scores(s *side, w int) []string {
	if m.hasStory() {
		return nil
	}
	return s.quiz.Results(m.look, w)
}

// namedScores is like scores, with the name of the run in the margin.
func (m *Model) namedScores(s *side, w int) (lines []string) {
	name := s.shortLabel() + ": "
	margin := look.Width(name)
	for _, line := range m.scores(s, max(1, w-margin)) {
		lines = append(lines, m.look.Fit(name, margin)+line)
		name = ""
	}
	return lines
}

// shortLabel returns the run's label without the scenario name.
func (s *side) shortLabel() string {
	return strings.TrimPrefix(s.label, s.rec.Plan.Scenario.Name()+" ")
}

package player

import (
	"strconv"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/quiz"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/quizdialog"
)

// predictions decides when to ask the questions of a branch, and words their results. The replies are on the branch's sheet.
type predictions struct {
	look      *look.Look
	branch    *branch
	isSkipped bool // the user has turned the quiz off
}

// questionBetween returns the index of the first unasked question whose event is in the range [from, to). It reports
// false if there is none or the quiz is disabled.
func (p predictions) questionBetween(from, to int) (int, bool) {
	if p.isSkipped {
		return 0, false
	}
	return p.branch.quiz.Next(from, to)
}

// dueQuestion returns the index of a question in the current step that has not been asked yet.
func (p predictions) dueQuestion() (int, bool) {
	b := p.branch
	return p.questionBetween(b.step.From, b.eventCount())
}

// openQuestion returns the index of the most recent question that can still be answered.
func (p predictions) openQuestion() (int, bool) {
	if p.isSkipped {
		return 0, false
	}
	return p.branch.quiz.LatestPending(p.branch.eventCount())
}

func (p predictions) questionIsDue() bool {
	_, due := p.dueQuestion()
	return due
}

// ask marks question i as asked, and returns its dialog.
func (p predictions) ask(i int) *quizDialog {
	p.branch.quiz.Replies[i].Asked = true
	q := p.branch.quiz.Questions[i]
	return &quizDialog{index: i, keys: keys.OfQuestion(q.Choices), Question: quizdialog.New(p.look, q)}
}

// maxQuestionHeight returns the height of the run's tallest question.
func (p predictions) maxQuestionHeight(w, maxHeight int) (h int) {
	for _, q := range p.branch.rec.Questions {
		if !p.isSkipped && !q.Withdrawn {
			h = max(h, len(quizdialog.New(p.look, q).View(w, maxHeight)))
		}
	}
	return h
}

// longestAnswers returns a sheet on which each of the branch's questions has its longest wrong answer. Without the quiz, the
// questions stay unanswered.
func (p predictions) longestAnswers() *quiz.Sheet {
	sheet := quiz.New(p.branch.rec.Questions, p.branch.steps)
	if p.isSkipped {
		return sheet
	}
	for i, q := range sheet.Questions {
		for _, choice := range q.Choices {
			if !q.IsCorrect(choice) && len(choice) > len(sheet.Replies[i].Given) {
				sheet.Replies[i].Given = choice
			}
		}
	}
	return sheet
}

// quizDialog is the overlay for a quiz question.
type quizDialog struct {
	baseOverlay
	index int
	keys  *keys.Screen
	*quizdialog.Question
}

func (d *quizDialog) screen() *keys.Screen { return d.keys }

// view renders the question in place of the step's text. The calls, which can only be retries here, move to its border. Those of a
// first step have been shown with its opening.
func (d *quizDialog) view(from host, w, h int) []string {
	const corners = 6
	box, n := d.View(w, h), from.narration()
	if calls := n.calls(w-corners, 1); len(calls) > 0 && n.opening() == "" {
		return chrome.WithFooter(n.look, box, calls[0])
	}
	return box
}

func (d *quizDialog) handleKey(from host, k tea.KeyPressMsg) request {
	p := from.predictions()
	action := d.keys.ActionOf(k.String())
	switch action {
	case keys.Previous:
		return d.stepBack(p, from.narration().opening() != "")
	case keys.Code: // the question stays open beside it
		return playerAction(action)
	case keys.LatestEdition:
		return playerAction(action)
	case keys.WhatIf, keys.Leave:
		return inOrder{dismiss{}, playerAction(action)}
	case keys.Back:
		return inOrder{dismiss{}, notify(quiz.Format(p.look, "later"))}
	}
	text := d.Key(k)
	if action == keys.Next && text == "" {
		return notify(quiz.Format(p.look, "choose"))
	}
	return d.answer(p, text)
}

func (d *quizDialog) handlePaste(_ host, text string) request {
	d.Paste(text)
	return nil
}

// stepBack shows the previous step, or the opening text if the question's step has shown one first. The question
// is then asked again when the user returns.
func (d *quizDialog) stepBack(p predictions, followsOpening bool) request {
	if p.branch.stepIndex() == 0 && !followsOpening {
		return playerAction(keys.Previous) // which says that this is the start
	}
	p.branch.quiz.Replies[d.index].Asked = false
	if followsOpening {
		return dismiss{}
	}
	return inOrder{dismiss{}, playerAction(keys.Previous)}
}

func (d *quizDialog) handleClick(from host, at pointer) request {
	if !at.isOnOverlay {
		return nil
	}
	return d.answer(from.predictions(), d.Click(at.y))
}

// answer records text as the user's answer and advances to the next step. It does nothing if text is empty.
func (d *quizDialog) answer(p predictions, text string) request {
	if text == "" {
		return nil
	}
	p.branch.quiz.Replies[d.index].Given = text
	return inOrder{dismiss{}, playerAction(keys.Next)}
}

func (*quizDialog) replacesExplanation() bool { return true }

// feedback renders the results of the questions that the current step resolves.
func (p predictions) feedback(w int) []string {
	if p.isSkipped {
		return nil
	}
	return p.branch.quiz.Verdicts(p.look, p.branch.eventCount(), w)
}

// receipt says in at most w cells that an answer awaits its result. It returns "" if none does, or if there is no room.
func (p predictions) receipt(w int) string {
	quoted := p.branch.quiz.Prediction(p.look, p.branch.eventCount())
	if quoted == "" {
		return ""
	}
	for _, text := range []string{quoted, quiz.Format(p.look, "recorded")} {
		if look.Width(text) <= w {
			return p.look.Paint(look.Voice, text)
		}
	}
	return ""
}

// score formats the quiz score for the questions that the first events resolve. It returns "" if the user has
// answered none of them.
func (b *branch) score(l *look.Look, events int) string {
	right, total := b.quiz.Score(events)
	if total == 0 {
		return ""
	}
	return formatScore(l, right, total)
}

func formatScore(l *look.Look, right, total int) string {
	return walkthrough.Format(l, "score", "right", strconv.Itoa(right), "of", strconv.Itoa(total))
}

// Package linemode steps through a recording with one line of output per step, for "run --step". It only appends lines,
// which suits screen readers.
package linemode

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/caveat"
	"lockstep/internal/presentation/keytext"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/presentation/quiz"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/realio/userio"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/trace"
)

var stepText = i18n.Area("step")

// Options configures [Run].
type Options struct {
	Detail       bool // print each step's messages
	NoQuiz       bool
	PrintSummary func() // called on reaching the end of the recording or the input
}

type stepper struct {
	Options
	out      io.Writer
	rec      *scenarios.Recording
	narrator story.Narrator
	terms    []course.Term // nil unless the run is a lesson

	steps    []scenarios.Step
	current  int // the current step, counted from 1
	cursor   *trace.Cursor
	quiz     quizState
	finished bool // the summary has been printed
}

// Run steps through a recording under the control of commands that it reads from the input. It continues until the
// recording or the input ends, and returns [ErrQuit] if the user quits.
func Run(ctx context.Context, in io.Reader, out io.Writer, rec *scenarios.Recording, o Options) error {
	s := &stepper{Options: o, out: out, rec: rec, steps: shownSteps(rec, o), cursor: rec.Trace.Cursor(), narrator: story.Of(rec.Trace)}
	s.narrator.Detailed = o.Detail
	if course.IsLesson(rec.Plan.Scenario) {
		s.terms = walkthrough.Terms(rec)
	}
	questions := rec.Questions
	if o.NoQuiz {
		questions = nil
	}
	s.quiz = quizState{Sheet: quiz.New(questions, s.steps), openQuestion: -1}
	fmt.Fprintln(out, stepText.T("intro"))
	return s.loop(ctx, bufio.NewReader(in))
}

// shownSteps returns the steps at which stepping stops.
func shownSteps(rec *scenarios.Recording, o Options) (steps []scenarios.Step) {
	isPassedOver := playback.IsPassedOver
	if o.NoQuiz {
		isPassedOver = playback.IsPassedOverWithoutQuiz
	}
	for i := range rec.Steps() {
		if !isPassedOver(rec, i) {
			steps = append(steps, playback.Shown(rec, i))
		}
	}
	return steps
}

// ErrQuit reports that the user quit.
var ErrQuit = errors.New("quit")

// loop executes commands until the recording or the input ends, the user quits or ctx is done. It does not read ahead,
// because a line that the user types after the last command belongs to their shell.
func (s *stepper) loop(ctx context.Context, in *bufio.Reader) error {
	s.forward()
	for {
		line, err := userio.Await(ctx, func() (string, error) { return in.ReadString('\n') })
		if ctx.Err() != nil {
			return ctx.Err()
		}
		text, ok := strings.TrimSpace(line), err == nil || line != ""
		switch action := commandOf(text); {
		case !ok && !s.finished: // print the summary anyway, to explain the exit status
			if s.current < len(s.steps) {
				fmt.Fprintln(s.out, stepText.T("eof"))
			}
			s.finish()
			return nil
		case !ok, text == "" && s.finished:
			return nil
		case text == "":
			s.forward()
		case action == keys.Help:
			s.printHelp()
		case action == keys.Leave:
			return ErrQuit
		case action == keys.Holders:
			fmt.Fprintln(s.out, s.narrator.Status(s.cursor))
		case action == keys.Details:
			s.printMessages()
		case action == keys.Previous:
			s.back()
		case s.quiz.openQuestion >= 0:
			s.answer(text)
		default:
			fmt.Fprintln(s.out, stepText.T("unknown", "command", strconv.Quote(text)))
		}
	}
}

// commandOf returns the action of a line that is one key, or [keys.None].
func commandOf(line string) keys.Action {
	if len(line) != 1 {
		return keys.None
	}
	return keys.Lines.ActionOf(line)
}

func (s *stepper) printHelp() {
	for _, b := range keys.Lines.Bindings {
		fmt.Fprintf(s.out, "%-7s%s\n", keys.InProse(b.Keys[0]), keytext.Describe(keys.Lines, b.Action))
	}
}

// forward prints the next step, if any. After the last step it prints the summary, unless a question is open.
func (s *stepper) forward() {
	s.quiz.openQuestion = -1
	if s.current < len(s.steps) {
		s.current++
		s.printStep()
	}
	if s.current == len(s.steps) && s.quiz.openQuestion < 0 {
		s.finish()
	}
}

// answer takes the answer to the open question and moves on. It repeats the answer, unless the next step gives the result.
func (s *stepper) answer(text string) {
	s.quiz.answer(text)
	i := s.quiz.openQuestion
	if s.current < len(s.steps) && !slices.Contains(s.steps[s.current].Answers, i) {
		given := i18n.Choice(s.quiz.Questions[i].Ask, s.quiz.Replies[i].Given)
		fmt.Fprintln(s.out, quizText.T("said", "given", given))
	}
	s.forward()
}

// back moves to the previous step and prints it. At the first step, it prints a notice instead.
func (s *stepper) back() {
	if s.current < 2 {
		fmt.Fprintln(s.out, stepText.T("first"))
		return
	}
	s.quiz.openQuestion, s.finished = -1, false
	s.current--
	s.printStep()
}

// printStep prints the current step or its question. The time comes last, so that a screen reader user can skip it.
func (s *stepper) printStep() {
	step := s.steps[s.current-1]
	s.cursor.Seek(step.End)
	note, _ := playback.OverholdNote(s.rec, step.From, step.End)
	text := i18n.JoinSentences(s.explain(step), note)
	if step.End == 0 { // the player's opening text mentions an arrow key, which does not work here
		text = stepText.T("begin")
	}
	if ask := s.quiz.ask(s.cursor.N()); ask != "" {
		text = ask
	}
	for _, i := range step.Answers {
		if i < len(s.quiz.Questions) {
			text = i18n.JoinSentences(text, feedback(s.quiz.Questions[i], s.quiz.Replies[i].Given))
		}
	}
	text = i18n.JoinSentences(walkthrough.Primer(s.rec, s.cursor), text)
	if s.quiz.openQuestion < 0 { // a question ends with its choices
		text = i18n.JoinSentences(text, s.definition(step))
	}
	fmt.Fprintf(s.out, "%s (%v s)\n", text, playback.StepTime(s.cursor, step.From, step.End))
	if s.Detail {
		s.printMessages()
	}
}

// explain returns the explanation of the step that ends at the cursor.
func (s *stepper) explain(step scenarios.Step) string {
	reasons := s.narrator.Step(s.cursor, step.From, step.NarrateFrom, step.Repeaters)
	if s.NoQuiz {
		reasons = playback.Statements(s.rec, reasons, s.cursor)
	}
	return reasons.String()
}

// definition defines the term that a step of a lesson introduces, or returns "".
func (s *stepper) definition(step scenarios.Step) string {
	if t, ok := course.NewTerm(s.terms, step.From, step.End); ok {
		return i18n.WithLabel(t.Name, t.Means)
	}
	return ""
}

// printMessages prints the transcript lines for the events of the current step.
func (s *stepper) printMessages() {
	isSkippedQuestion := func(event int) bool { return s.NoQuiz && playback.AsksAt(s.rec, event) }
	for line := range playback.StepLog(s.narrator, s.rec.Trace, s.steps[s.current-1].From, s.cursor.N(), isSkippedQuestion) {
		fmt.Fprintln(s.out, " ", line)
	}
}

// finish prints the summary and the quiz score.
func (s *stepper) finish() {
	s.finished = true
	if note := caveat.UnseenRest(s.rec); note != "" {
		fmt.Fprintln(s.out, note)
	}
	s.PrintSummary()
	if right, total := s.quiz.Score(s.cursor.N()); total > 0 {
		fmt.Fprintln(s.out, " ", stepText.T("score", "right", right, "total", total))
	}
}

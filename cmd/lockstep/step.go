package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/story"
	"lockstep/tui/quiz"
)

var stepText = i18n.Area("step")

// walk is a lesson to listen to. A step is one line, which says what happened and why, as the player does, with the
// time at its end: whoever has heard enough goes on. It only ever appends lines.
type walk struct {
	ctx    context.Context
	out    io.Writer
	rec    *scenarios.Recording
	teller story.Teller
	detail bool // the messages of a step follow it by themselves

	stops  []scenarios.Stop // the steps
	at     int              // how many of them have been told
	cursor *trace.Cursor
	quiz   listened
	over   bool // what the run came to has been told
}

// walkThrough tells a run as the lines of input say.
func walkThrough(cmd *cobra.Command, rec *scenarios.Recording, detail, noQuiz bool) error {
	w := &walk{ctx: cmd.Context(), out: cmd.OutOrStdout(), rec: rec, detail: detail, stops: rec.Stops(), cursor: rec.Trace.Cursor(),
		teller: story.Of(rec.Trace)}
	w.teller.Detailed = detail
	questions := rec.Questions
	if noQuiz {
		questions = nil
	}
	w.quiz = listened{Sheet: quiz.New(questions, w.stops), open: -1}
	printLesson(w.out, rec.Plan)
	fmt.Fprintln(w.out, stepText.T("intro"))
	err := w.listen(cmd.Context(), lines(cmd.InOrStdin()))
	switch {
	case errors.Is(err, errQuit):
		return nil
	case err != nil:
		return err
	case rec.Stopped != nil:
		return rec.Stopped
	}
	return status(rec.Result)
}

// lines gives what is typed, line by line, to whoever may have to leave before there is any. The
// channel is closed at the end of the input.
func lines(r io.Reader) <-chan string {
	typed := make(chan string)
	go func() {
		defer close(typed)
		in := bufio.NewReader(r)
		for {
			line, err := in.ReadString('\n')
			if err == nil || line != "" {
				typed <- strings.TrimSpace(line)
			}
			if err != nil {
				return
			}
		}
	}()
	return typed
}

// errQuit says that the reader does not want to know how it ends.
var errQuit = errors.New("quit")

// listen does what is typed until the lesson or the input ends.
func (w *walk) listen(ctx context.Context, typed <-chan string) error {
	w.forward()
	for {
		var text string
		var ok bool
		select {
		case <-ctx.Done():
			return ctx.Err()
		case text, ok = <-typed:
		}
		switch {
		case !ok && !w.over: // how it ends is told all the same, since the exit status says it too
			if w.at < len(w.stops) {
				fmt.Fprintln(w.out, stepText.T("eof"))
			}
			w.finish()
			return nil
		case !ok, text == "" && w.over:
			return nil
		case text == "":
			w.forward()
		case text == "?":
			fmt.Fprintln(w.out, stepText.T("keys"))
		case text == "q":
			return errQuit
		case text == "l":
			fmt.Fprintln(w.out, w.teller.Standing(w.cursor))
		case text == "d":
			w.messages()
		case text == "b":
			w.back()
		case w.quiz.open >= 0:
			w.quiz.take(text)
			w.forward()
		default:
			fmt.Fprintln(w.out, stepText.T("unknown", "command", strconv.Quote(text)))
		}
	}
}

// forward tells the next step.
func (w *walk) forward() {
	w.quiz.open = -1
	if w.at < len(w.stops) {
		w.at++
		w.tell()
	}
	w.conclude()
}

// back tells the step before again.
func (w *walk) back() {
	if w.at < 2 {
		fmt.Fprintln(w.out, stepText.T("first"))
		return
	}
	w.quiz.open, w.over = -1, false
	w.at--
	w.tell()
}

// tell says what the present step was, and puts the question that it ends with.
func (w *walk) tell() {
	step := w.stops[w.at-1]
	w.cursor.Seek(step.N)
	text := step.Explain(w.teller, w.cursor)
	if ask := w.quiz.put(w.cursor.N()); ask != "" {
		text = ask
	}
	for _, i := range step.Answers {
		if i < len(w.quiz.Questions) {
			text = i18n.Sentences(text, judge(w.quiz.Questions[i], w.quiz.Replies[i].Given))
		}
	}
	fmt.Fprintf(w.out, "%s (%v s)\n", text, w.cursor.State().At)
	if w.detail {
		w.messages()
	}
}

// messages tells the events of the present step, a line each.
func (w *walk) messages() {
	c := w.rec.Trace.Cursor()
	for c.Seek(w.stops[w.at-1].From); c.N() < w.cursor.N(); {
		e, ok := c.Next()
		if !ok {
			return
		}
		if line, ok := w.teller.Tell(c, e); ok {
			fmt.Fprintln(w.out, " ", strings.Join(strings.Fields(line.Format(0)), " "))
		}
	}
}

// conclude says what the run came to, once all of it has been told and no question is open.
func (w *walk) conclude() {
	if w.at == len(w.stops) && w.quiz.open < 0 {
		w.finish()
	}
}

// finish says what the run came to.
func (w *walk) finish() {
	w.over = true
	printResult(w.ctx, w.out, w.rec.Plan, w.rec.Result, w.detail)
	if right, of := w.quiz.Score(w.cursor.N()); of > 0 {
		fmt.Fprintln(w.out, " ", stepText.T("score", "right", right, "total", of))
	}
}

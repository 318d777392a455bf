package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"lockstep/internal/analysis/story"
	"lockstep/internal/record/label"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A transcript prints the events of a trace, which may still be growing. It uses color if the output is a terminal.
type transcript struct {
	out     io.Writer
	script  []scenarios.ScriptStep
	detail  bool
	printed int // the number of events so far

	// abridges is set for a long run that an error has stopped. Its loops would bury the cause.
	abridges bool
}

const (
	minAbridgedEvents = 2000 // the length from which a stopped run counts as long
	maxStretch        = 40   // the lines that an abridged transcript has between two key events
)

// printUpTo prints the events before end that it has not printed yet.
func (p *transcript) printUpTo(ctx context.Context, t *trace.Trace, end int) error {
	out := bufio.NewWriterSize(p.out, 1<<16)
	narrator, width, paint := story.Of(t), story.NodeColumnWidth(t), newPainter()
	narrator.Detailed = p.detail
	c := t.Cursor()
	stretch := 0 // lines since the last key event
	for c.Seek(p.printed); p.printed < end; p.printed++ {
		if ctx.Err() != nil {
			return errors.Join(out.Flush(), ctx.Err())
		}
		e, _ := c.Next()
		if p.abridges && (e.Kind == trace.Say || isKeyEvent(t, e.N)) {
			stretch = 0
		}
		if p.abridges && stretch > maxStretch {
			continue
		}
		line, isTold := narrator.Line(c, e)
		if !isTold || p.isQuestion(e) {
			continue
		}
		text := paint.line(line.Category, line.Format(width))
		stretch++
		if p.abridges && stretch > maxStretch {
			text = "  " + runText.T("abridged")
		}
		if _, err := fmt.Fprintln(out, text); err != nil {
			return err // stop early, because the transcript may be long
		}
	}
	return out.Flush()
}

func isKeyEvent(t *trace.Trace, event int) bool {
	_, found := slices.BinarySearchFunc(t.Summary().Landmarks, event, func(l trace.Landmark, event int) int { return l.Event - event })
	return found
}

// isQuestion reports whether an event asks a quiz question, which only --step can take an answer to. A "say" step may start
// with the same mark.
func (p *transcript) isQuestion(e *trace.Event) bool {
	hasMark := e.Kind == trace.Say && label.Question.Marks(e.Text)
	return hasMark && !says(p.script, e.Text)
}

func says(script []scenarios.ScriptStep, text string) bool {
	return slices.ContainsFunc(script, func(s scenarios.ScriptStep) bool {
		isThisStep := s.Kind == scenarios.Say && s.Text == text
		return isThisStep || says(s.Do, text)
	})
}

package main

import (
	"bufio"
	"fmt"
	"io"
	"slices"

	"lockstep/internal/annotation/stepmark"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/story"
)

// A transcript prints the events of a trace, which may still be growing. It uses color if the output is a terminal.
type transcript struct {
	out     io.Writer
	script  []scenarios.Step
	detail  bool
	printed int // the number of events so far
}

// printUpTo prints the events before end that it has not printed yet.
func (p *transcript) printUpTo(t *trace.Trace, end int) error {
	out := bufio.NewWriterSize(p.out, 1<<16)
	narrator, width, paint := story.Of(t), story.Width(t), newPainter()
	narrator.Detailed = p.detail
	c := t.Cursor()
	for c.Seek(p.printed); p.printed < end; p.printed++ {
		e, _ := c.Next()
		line, isTold := narrator.Tell(c, e)
		if !isTold || p.isQuestion(e) {
			continue
		}
		text := paint.line(line.Sort, line.Format(width))
		if _, err := fmt.Fprintln(out, text); err != nil {
			return err // stop early, because the transcript may be long
		}
	}
	return out.Flush()
}

// isQuestion reports whether an event asks a quiz question, which only --step can take an answer to. A "say" step may start
// with the same mark.
func (p *transcript) isQuestion(e *trace.Event) bool {
	hasMark := e.Kind == trace.Say && stepmark.Question.Marks(e.Text)
	return hasMark && !says(p.script, e.Text)
}

func says(script []scenarios.Step, text string) bool {
	return slices.ContainsFunc(script, func(s scenarios.Step) bool {
		isThisStep := s.Kind == scenarios.Say && s.Text == text
		return isThisStep || says(s.Do, text)
	})
}

package main

import (
	"bufio"
	"fmt"
	"io"
	"strings"

	"lockstep/trace"
	"lockstep/trace/story"
)

// A transcript prints the events of a trace, which may still be growing. It uses color if the output is a terminal.
type transcript struct {
	out     io.Writer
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
		if !isTold || isQuestion(line) {
			continue
		}
		text := paint.line(line.Sort, line.Format(width))
		if _, err := fmt.Fprintln(out, text); err != nil {
			return err // stop early, because the transcript may be long
		}
	}
	return out.Flush()
}

// isQuestion reports whether a line has the mark of a quiz question; see [story.Narration]. Only --step can take an answer.
func isQuestion(l story.Line) bool {
	return l.Sort == story.Narrator && strings.HasPrefix(l.Text, "? ")
}

package main

import (
	"lockstep/internal/analysis/realverdict"
	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/look"
	"lockstep/tui"
)

// A painter colors lines if the output is a terminal that supports it. Colour is never the only indication of meaning.
type painter struct{ look *look.Look }

func newPainter() painter { return painter{lineLook()} }

// lineLook returns the look for line-by-line output, which neither sets nor queries the terminal's background.
func lineLook() *look.Look { return look.New(tui.StdoutProfile(), look.LineBackground, false) }

var lineRoles = map[story.Category]look.Role{
	story.Hold: look.Holder, story.Notification: look.Note, story.Wait: look.Waiter, story.Bad: look.Bad,
	story.Repair: look.Recovery, story.Commentary: look.Voice, story.Plain: look.Faint,
}

func (p painter) line(kind story.Category, text string) string {
	return p.look.Paint(lineRoles[kind], text)
}
func (p painter) bad(text string) string  { return p.line(story.Bad, text) }
func (p painter) good(text string) string { return p.line(story.Hold, text) }

// verdictLines colors the first of the sentences of a verdict, unless it is only a warning, and returns them.
func verdictLines(v *realverdict.Comparison, lines []string) []string {
	switch {
	case v.Agrees():
		lines[0] = newPainter().good(lines[0])
	case !v.IsWarning():
		lines[0] = newPainter().bad(lines[0])
	}
	return lines
}

package main

import (
	"math"
	"regexp"
	"strings"

	"lockstep/internal/presentation/prose"
	"lockstep/internal/text/reflow"
)

var listItem = regexp.MustCompile(`^(?:•|\d+\.) `)

// lessonLines renders a lesson's Markdown, and wraps its prose to width cells. The renderer's own layout is for a screen,
// where it may break a command and cut off the end of a line of code.
func lessonLines(markdown string, width int) (lines []string) {
	const unlimited = math.MaxInt32
	for _, line := range prose.New(lineLook()).Draw(markdown, unlimited) {
		switch isCode := strings.HasPrefix(line, " "); {
		case isCode:
			lines = append(lines, line)
		case listItem.MatchString(line):
			lines = append(lines, reflow.Line(line, width)...)
		default:
			lines = append(lines, reflow.Paragraphs(line, width)...)
		}
	}
	return lines
}

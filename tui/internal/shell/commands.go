package shell

import (
	"regexp"
	"strings"

	"lockstep/internal/presentation/look"
	"lockstep/scenarios"
)

// This file makes the commands in a task's sentences stand out. Many of their names are also ordinary words, so a name counts only
// together with something that shows it to be a command. A miss costs only the color.

// The parts of a command in a sentence.
const (
	clientPrefix = `\bc\d+:`
	option       = `-[a-z]\b`
	argument     = `(?:` + option + `|/[\w/-]*|[A-Z]+\b|\d+m?s\b|c\d+\b)` // or a path, a placeholder, a duration or a client
)

// A commandFinder finds the commands in a sentence. In each match, the one group that is not empty is the command.
type commandFinder struct {
	pattern *regexp.Regexp
	found   map[string][]span // by sentence, because each view measures all the steps of the task
}

func newCommandFinder(session *scenarios.Shell) commandFinder {
	var names []string
	for _, name := range session.Complete("") {
		names = append(names, regexp.QuoteMeta(name))
	}
	name := `\b(?:` + strings.Join(names, "|") + `)\b`
	command := `(?:` + clientPrefix + ` )?` + name
	forms := []string{
		`“(` + command + `[^”]*)”`,                                                   // in quotation marks
		`(?:\b[Tt]ype |\bof |[^\x00-\x7F] ?)(` + command + `(?: ` + argument + `)*)`, // introduced as one, or amid another script
		`^(` + command + `) [^\x00-\x7F]`,
		`(?:^|[^/-])(` + command + `(?: ` + argument + `)+)`, // with arguments
		`(?:^|[^\w/])(` + option + `)`,
		`(` + clientPrefix + `)`,
	}
	return commandFinder{regexp.MustCompile(strings.Join(forms, "|")), map[string][]span{}}
}

const noBreakSpace = "\u00a0"

// paint styles a text in a role, and its commands in that of the prompt. Their spaces no longer break a line.
func (f commandFinder) paint(l *look.Look, role look.Role, text string) string {
	var painted strings.Builder
	done := 0
	for _, span := range f.find(text) {
		command := strings.ReplaceAll(text[span.start:span.end], " ", noBreakSpace)
		painted.WriteString(l.Paint(role, text[done:span.start]) + l.Paint(look.Focus, command))
		done = span.end
	}
	return painted.String() + l.Paint(role, text[done:])
}

// A span is a range of bytes.
type span struct{ start, end int }

func (f commandFinder) find(text string) []span {
	spans, isKnown := f.found[text]
	if isKnown {
		return spans
	}
	for _, match := range f.pattern.FindAllStringSubmatchIndex(text, -1) {
		for group := 2; group < len(match); group += 2 {
			if match[group] >= 0 {
				spans = append(spans, span{match[group], match[group+1]})
			}
		}
	}
	f.found[text] = spans
	return spans
}

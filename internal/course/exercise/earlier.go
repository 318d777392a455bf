package exercise

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"lockstep/internal/course"
	"lockstep/internal/course/board"
	"lockstep/internal/i18n"
	"lockstep/internal/record/recipelog"
	"lockstep/internal/text/mistake"
	"lockstep/internal/text/textfile"
	"lockstep/scenarios"
)

// undefinedName matches the start of a recipe's error for an undefined name, if it has no advice but a guess at a spelling.
var undefinedName = regexp.MustCompile(`^undefined: (\w+)(?: \(did you mean \S+\?\))?(\n|$)`)

// PointToHelpers adds advice to the errors of an answer that uses a helper from an earlier exercise of the course, which
// a learner easily takes for a built-in. It modifies err, and returns it.
//
// saved returns the learner's answer to a lesson, or "" if there is none. It is nil if the caller has no answers.
// Otherwise the advice quotes the helper, because the terminal shows only one exercise at a time.
func PointToHelpers(err error, p *scenarios.Plan, saved func(lesson string) string) error {
	all, _ := errors.AsType[mistake.Errors](err)
	for _, e := range all {
		match := undefinedName.FindStringSubmatch(e.Found)
		if match == nil {
			continue
		}
		name, lineEnd := match[1], match[2]
		if it := findHelper(name, p.Scenario.Lesson(), saved); it != nil {
			advice := i18n.Area("recipe").English().T("error.earlier", "name", it.Name,
				"chapter", it.Chapter.Number, "item", slices.Index(it.Chapter.Items, it)+1)
			if saved != nil {
				advice += quoteDefinition(earlierCode(it.Name, saved), name)
			}
			//i18n:ignore it joins clauses that are translated already
			e.Found = "undefined: " + name + "; " + advice + lineEnd + e.Found[len(match[0]):]
			e.Suggestion = ""
		}
	}
	return err
}

// findHelper returns the latest exercise before a lesson's in the course whose answer defines a function, or nil.
func findHelper(function, lesson string, saved func(lesson string) string) *course.Item {
	exercises := slices.DeleteFunc(course.Items(), func(it *course.Item) bool { return !it.IsExercise() })
	current := slices.IndexFunc(exercises, func(it *course.Item) bool { return it.Name == lesson })
	if current < 0 || slices.Contains(recipelog.EntryPoints, function) {
		return nil
	}
	for _, it := range slices.Backward(exercises[:current]) {
		if strings.Contains("\n"+earlierCode(it.Name, saved), "\ndef "+function+"(") {
			return it
		}
	}
	return nil
}

// quoteDefinition returns the lines of a function without their comments, each after a line break and a bar. The space
// before the bar keeps a line from being translated, and the bar keeps it in the [ErrorMessage].
func quoteDefinition(code, function string) (quote string) {
	start := strings.Index("\n"+code, "\ndef "+function+"(")
	for line := range strings.Lines(textfile.ExpandTabs(code[start:])) {
		spans := board.Highlight(strings.TrimRight(line, "\r\n"))
		text := board.Line{Spans: spans[:len(spans)-1]}.String() // the last span is the comment
		if text == "" {
			continue
		}
		if quote != "" && !strings.HasPrefix(text, " ") {
			break
		}
		quote += "\n | " + text
	}
	return quote
}

// earlierCode returns the learner's answer to a lesson or, if that is unknown, the starter from which it was made.
func earlierCode(lesson string, saved func(lesson string) string) string {
	if saved != nil {
		if code := saved(lesson); code != "" {
			return code
		}
	}
	s, err := scenarios.Lesson(lesson)
	if err != nil {
		panic(err) // the course's lessons are embedded, and tests bind all of them
	}
	p, err := s.Bind(nil)
	if err != nil {
		panic(err)
	}
	return p.Starter()
}

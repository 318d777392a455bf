package main

import (
	"errors"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/internal/i18n/search"
	"lockstep/internal/recipe"
	"lockstep/scenarios"
)

// This file leads from arguments that compare cannot run to the comparison that was meant.

// A spellingError reports a name that is neither a lock, a lesson nor a topic. Package scenarios returns it.
type spellingError interface {
	error
	// Meant returns the file, lock or lesson that the name may be a misspelling of, or "".
	Meant() string
}

// withComparisonsMeant adds commands to try to an error about an unknown argument of compare. It returns any other error as it is.
func withComparisonsMeant(cmd *cobra.Command, err error) error {
	topic, isTopic := errors.AsType[topicError](err)
	_, isUnknown := errors.AsType[spellingError](err)
	if !isTopic && !isUnknown {
		return err
	}
	if cmd.Flags().Changed("matrix") { // it takes locks, and no lessons
		return err
	}
	attempts := comparisonsMeant(cmd.Flags().Args())
	if attempts == nil {
		return err
	}
	if isTopic {
		if name, lessons := topic.Topic(); len(lessons) > 0 {
			err = unknownLesson(name)
		}
	}
	return withAttempts(err, attempts...)
}

// comparisonsMeant returns the commands that the arguments of compare may stand for, best first.
func comparisonsMeant(args []string) []attempt {
	subjects := subjectsOf(searchedArguments(args))
	if command := compareCommand(subjects); command != "" {
		return []attempt{{args: command}}
	}
	first, ok := comparisonAbout(subjects)
	if !ok {
		return comparisonsOnTopic(subjects)
	}
	isLeftOut := func(subject string) bool {
		return scenarioNamed(subject) != nil && !strings.Contains(first.args, subject)
	}
	if !slices.ContainsFunc(subjects, isLeftOut) {
		return []attempt{first}
	}
	return append([]attempt{first}, comparisonsOnTopic(subjects)...)
}

// subjectsOf returns what the arguments ask to compare. It corrects misspelled names, and omits words such as "and" and "vs".
func subjectsOf(args []string) (subjects []string) {
	for _, arg := range args {
		if isOwnInput(arg) || isComparable(arg) {
			subjects = append(subjects, arg)
			continue
		}
		if search.IsImplied(scenarios.SearchIndex(), arg, "compare") {
			continue
		}
		_, err := scenarios.ForLock(arg)
		if unknown, ok := errors.AsType[spellingError](err); ok && unknown.Meant() != "" {
			arg = unknown.Meant()
		}
		subjects = append(subjects, arg)
	}
	return subjects
}

// isOwnInput reports whether an argument names standard input, a saved run or an existing file.
func isOwnInput(arg string) bool {
	if arg == "-" || isSavedRun(arg) {
		return true
	}
	_, err := os.Stat(arg)
	return err == nil && scenarios.IsPath(arg)
}

// isComparable reports whether an argument names a lock, a lesson or a valid file.
func isComparable(arg string) bool {
	_, isLock := recipe.Find(arg)
	return isLock || scenarioNamed(arg) != nil
}

// compareCommand returns the command that compares the subjects. It returns "" if that command would fail, or name one twice.
func compareCommand(subjects []string) string {
	if len(subjects) < 2 {
		return ""
	}
	for i, subject := range subjects {
		if !isComparable(subject) || slices.Contains(subjects[:i], subject) {
			return ""
		}
	}
	return shellJoin(append([]string{"compare"}, subjects...))
}

// comparisonAbout searches for all the subjects together, and returns the comparison of the best lesson that has one.
func comparisonAbout(subjects []string) (attempt, bool) {
	if slices.ContainsFunc(subjects, isOwnInput) { // no lesson's comparison includes it
		return attempt{}, false
	}
	findsNothing := func(word string) bool { return len(scenarios.SearchIndex().Lessons(word)) == 0 }
	words := slices.DeleteFunc(slices.Clone(subjects), findsNothing) // such a word would hide what the others find
	for _, match := range scenarios.SearchIndex().Lessons(strings.Join(words, " ")) {
		if a, ok := lessonComparison(match.Name); ok {
			return a, true
		}
	}
	return attempt{}, false
}

// lessonComparison returns the command that shows the comparison that a lesson specifies, if it has one.
func lessonComparison(lesson string) (attempt, bool) {
	s, err := scenarios.Lesson(lesson)
	if err != nil {
		return attempt{}, false
	}
	if s.Beside != "" {
		return lessonAttempt("play", lesson), true
	}
	p, err := s.Bind(nil)
	if err != nil || p.Card.Compare == nil || p.Card.Compare.Lesson == "" {
		return attempt{}, false
	}
	pair := []string{lesson, p.Card.Compare.Lesson}
	slices.Sort(pair) // so that both lessons lead to the same command
	a := lessonAttempt("compare", pair[0])
	a.args = compareCommand(pair)
	return a, true
}

// comparisonsOnTopic returns a command for each of the best lessons on the first unknown subject. Any other unknown subject gives
// way to the best lesson on it.
func comparisonsOnTopic(subjects []string) (attempts []attempt) {
	first := slices.IndexFunc(subjects, func(subject string) bool { return !isComparable(subject) })
	if first < 0 {
		return nil
	}
	names := slices.Clone(subjects)
	for i, subject := range subjects {
		if lessons := lessonsOnTopic(subject); len(lessons) > 0 {
			names[i] = lessons[0]
		}
	}
	for _, lesson := range lessonsOnTopic(subjects[first]) {
		names[first] = lesson
		a := lessonAttempt("compare", lesson)
		a.args = compareCommand(names)
		if a.args != "" {
			attempts = append(attempts, a)
		}
	}
	return attempts
}

// lessonsOnTopic returns the best lessons about a word, unless it is a name or a path.
func lessonsOnTopic(word string) []string {
	unknown, ok := errors.AsType[topicError](checkLessonName(word))
	if !ok {
		return nil
	}
	_, lessons := unknown.Topic()
	return lessons
}

package main

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/internal/course/claims"
	"lockstep/internal/i18n"
	"lockstep/internal/i18n/search"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios"
)

// This file answers a wrong guess at a command or a lesson. It uses the spelling and the search of lessons, and knows no synonyms.

// rejectUnknownCommand validates the root command's arguments. Any remaining argument is an unknown command.
func rejectUnknownCommand(root *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	return unknownCommandError(root, args, "")
}

// unknownCommandError returns the error for a command line whose first word is no command. flag is an unknown flag among the
// words, or "".
func unknownCommandError(root *cobra.Command, words []string, flag string) error {
	name := words[0]
	err := fmt.Errorf("unknown command %q", name)
	at := slices.IndexFunc(words, func(word string) bool { return slices.Contains(scenarios.Names(), word) })
	switch meant := commandSpelledLike(root, name); {
	case at != 0 && meant != "":
		return withSuggestion(err, meant)
	case at >= 0:
		return withAttempts(err, playAttempt(root, words[at], flag, words))
	}
	if lessons := search.LessonsAbout(scenarios.SearchIndex(), name); len(lessons) > 0 {
		return withAttempts(err, playAttempt(root, lessons[0], flag, words))
	}
	return &guessError{error: err, attempts: firstSteps(), pointsToHelp: true}
}

// commandSpelledLike returns the subcommand or the flag of the root that a word may stand for, or "".
func commandSpelledLike(root *cobra.Command, word string) string {
	if root.Flags().Lookup(word) != nil {
		return "--" + word
	}
	names := subcommandNames(root)
	if meant := mistake.Nearest(word, names); meant != "" {
		return meant
	}
	root.SuggestionsMinimumDistance = 2
	for _, meant := range root.SuggestionsFor(search.Start(word, search.MaxQueryLength)) {
		if word != "" && strings.EqualFold(word[:1], meant[:1]) { // two edits turn "get" into "new"
			return meant
		}
	}
	return ""
}

// playAttempt returns the command that plays a lesson, with the setting that an unknown flag among some words stands for.
func playAttempt(root *cobra.Command, lesson, flag string, words []string) attempt {
	a := lessonAttempt("play", lesson)
	play, _, err := root.Find([]string{"play"})
	if flag == "" || err != nil {
		return a
	}
	setting := flagForSetting(play, []string{lesson}, strings.TrimLeft(flag, "-"), valueAfter(flag, words))
	if strings.HasPrefix(setting, "--set ") && !strings.HasSuffix(setting, valuePlaceholder) {
		a.args += " " + setting
	}
	return a
}

// lessonAttempt returns a command for a lesson, with the lesson's title.
func lessonAttempt(command, lesson string) attempt {
	a := attempt{args: command + " " + lesson}
	if s, err := scenarios.Lesson(lesson); err == nil {
		a.purpose = func() string { return i18n.Text(s.Title) }
	}
	return a
}

// firstSteps returns the commands that show what Lockstep is for.
//
//i18n:ignore commands
func firstSteps() []attempt {
	return []attempt{
		{"", func() string { return i18n.Display.T("usage.course") }},
		{"play queue", func() string { return i18n.Display.T("usage.queue") }},
		{"compare herd queue", func() string { return i18n.Display.T("usage.comparison") }},
		{"play crash-ephemeral", func() string { return i18n.Display.T("usage.crash") }},
	}
}

// A topicError reports a name that no lesson has. Package scenarios returns it.
type topicError interface {
	error
	// Topic returns that name, and the best lessons about it. There are none if the error suggests a file or a spelling instead.
	Topic() (name string, lessons []string)
}

// withCommandsMeant adds commands to try to an error about an unknown name among the arguments of cmd. It returns any other error
// as it is.
func withCommandsMeant(cmd *cobra.Command, err error) error {
	if cmd.Name() == "compare" {
		return withComparisonsMeant(cmd, err)
	}
	return withLessonsOnTopic(cmd, err)
}

// withLessonsOnTopic turns an error about an unknown lesson among the arguments of cmd into commands that do the same with the
// lessons on that topic. It returns any other error as it is.
func withLessonsOnTopic(cmd *cobra.Command, err error) error {
	unknown, ok := errors.AsType[topicError](err)
	if !ok {
		return err
	}
	name, lessons := unknown.Topic()
	args := cmd.Flags().Args()
	if len(lessons) == 0 || !slices.Contains(args, name) {
		return err
	}
	if cmd.ValidateArgs(args) != nil { // an unknown flag has hidden the other arguments
		return withExamples(err, cmd)
	}
	var attempts []attempt
	for _, lesson := range lessons {
		attempts = append(attempts, lessonAttempt(cmd.Name(), lesson))
	}
	return withAttempts(unknownLesson(name), attempts...)
}

// unknownLesson returns the error for a topic, without the lessons that the commands after it will name.
func unknownLesson(name string) error { return fmt.Errorf("unknown lesson %q", name) }

// checkLessonName returns an error if an argument can only be the name of a lesson or a lock, and none has that name.
func checkLessonName(arg string) error {
	if arg == "-" || scenarios.IsPath(arg) || isSavedRun(arg) || scenarios.IsLink(arg) || isAssignment(arg) {
		return nil
	}
	_, err := (&claims.Run{Lesson: arg}).Scenario()
	return err
}

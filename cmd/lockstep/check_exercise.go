package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/check"
	"lockstep/internal/course/board"
	"lockstep/internal/course/exercise"
	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/internal/text/cells"
	"lockstep/internal/text/mistake"
	"lockstep/internal/text/termtext"
	"lockstep/internal/text/textfile"
	"lockstep/scenarios"
)

var gradeText = i18n.Area("grade")

// A grade is the result for one answer, as encoded in JSON.
type grade struct {
	File           string   `json:"file"`
	Grade          string   `json:"grade"`              // right, wrong, inconclusive or invalid
	Property       string   `json:"property,omitempty"` // name of the violated property
	Reason         string   `json:"reason,omitempty"`
	Notes          []string `json:"notes,omitempty"`
	Scope          string   `json:"scope,omitempty"`          // what the grade of a right answer leaves out
	Warnings       []string `json:"warnings,omitempty"`       // valid code that is probably a mistake, regardless of the grade
	Counterexample string   `json:"counterexample,omitempty"` // link that the play command opens

	Cause  *cause.Report    `json:"cause,omitempty"` // of a wrong answer, without the fix
	Log    []board.Entry    `json:"log,omitempty"`   // the counterexample, or the run of a note
	Stages []exercise.Stage `json:"stages,omitempty"`

	message     string // of the first error of an invalid answer, in the display language
	serverScope string // the part of Scope that is printed with each answer; see [exercise.Scope]
	stageNote   string // see [board.Run.StageNote]
	preparation string // names the items of the course that the failed stage needs, in the display language
	status      check.Status
	finding     *check.Counterexample
	outcome     *check.LockVerdict
}

// gradeFlags lists the flags of the check command that apply to --exercise. The exercise determines the rest.
var gradeFlags = []string{"exercise", "format", "set", "save", "force", "tui", "strict", "states", "memory"}

func (c *checkCommand) checkArgs(cmd *cobra.Command, args []string) (err error) {
	switch {
	case isProgram(cmd, args):
		return nil
	case !cmd.Flags().Changed("exercise"):
		return hintAtProgram(requireOneScenario(cmd, args), args...)
	case len(args) == 0:
		return errors.New("check --exercise: expected an exercise and at least one answer, as in --exercise sorted-by-name answer.star")
	case len(args) > 1 && (c.tui || c.save.Path != ""):
		return errors.New("--tui and --save show one counterexample, so they take one answer")
	}
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if f.Changed && !slices.Contains(gradeFlags, f.Name) && cmd.Root().PersistentFlags().Lookup(f.Name) == nil {
			err = fmt.Errorf("--exercise and --%s cannot be used together: the exercise sets its own clients and faults", f.Name)
		}
	})
	return err
}

// exerciseNames returns the names of the lessons that have an exercise.
func exerciseNames() []string {
	return slices.DeleteFunc(scenarios.Names(), func(name string) bool {
		_, ok := findExercise(name)
		return !ok
	})
}

// findExercise returns the exercise of the named lesson, and reports whether there is one.
func findExercise(lesson string) (scenarios.Exercise, bool) {
	s, err := scenarios.Lesson(lesson)
	if err != nil {
		return scenarios.Exercise{}, false
	}
	p, err := s.Bind(nil)
	if err != nil {
		return scenarios.Exercise{}, false
	}
	return p.Exercise, p.Exercise.Ask != ""
}

func completeExercises(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	return exerciseNames(), cobra.ShellCompDirectiveDefault
}

func (c *checkCommand) loadExercise(cmd *cobra.Command) (*scenarios.Plan, error) {
	if !scenarios.IsPath(c.exercise) && !slices.Contains(scenarios.Names(), c.exercise) {
		names := exerciseNames()
		if suggestion := mistake.Nearest(c.exercise, names); suggestion != "" {
			return nil, fmt.Errorf("unknown exercise %q%s", c.exercise, mistake.DidYouMean(suggestion))
		}
		return nil, fmt.Errorf("unknown exercise %q; the exercises are %s", c.exercise, strings.Join(names, ", "))
	}
	s, err := loadScenario(cmd, c.exercise)
	if err != nil {
		return nil, err
	}
	p, err := c.bind(s)
	if err == nil && p.Exercise.Ask == "" {
		err = fmt.Errorf(`%s has no exercise; give a scenario with a "mend" key, or one of %s`, c.exercise, strings.Join(exerciseNames(), ", "))
	}
	return p, err
}

// gradeAll grades each file as an answer to the exercise, and prints the grades.
func (c *checkCommand) gradeAll(cmd *cobra.Command, files []string) (status error) {
	if err := c.validate(cmd); err != nil {
		return err
	}
	task, err := c.loadExercise(cmd)
	if err != nil {
		return err
	}
	var limits check.Options
	if cmd.Flags().Changed("states") || cmd.Flags().Changed("memory") { // as in any other check, 0 means no limit
		limits.MostStates = cmp.Or(c.options.MostStates, math.MaxInt)
		limits.MostBytes = cmp.Or(c.options.MostBytes, math.MaxInt)
	}
	var grades []grade
	for _, file := range files {
		g := gradeFile(cmd.Context(), task, file, limits)
		if err := cmd.Context().Err(); err != nil {
			return err
		}
		grades = append(grades, g)
		if g.status != check.Pass {
			status = &exitError{code: exitCheckFailed}
		}
		if c.format == "text" {
			g.print(cmd.OutOrStdout(), c.openCommand(&g))
		}
		if err := c.showCounterexample(cmd, task, &g); err != nil {
			return err
		}
		grades[len(grades)-1].finding = nil // do not keep a recording for every file
		grades[len(grades)-1].outcome = nil
	}
	isRight := func(g grade) bool { return g.status == check.Pass }
	if c.format == "text" && slices.ContainsFunc(grades, isRight) {
		printHanging(cmd.OutOrStdout(), "", 0, exercise.Coverage(task))
	}
	if c.format == "json" {
		if err := printJSON(cmd.OutOrStdout(), map[string]any{"exercise": c.exercise, "answers": grades}); err != nil {
			return err
		}
	}
	return status
}

func gradeFile(ctx context.Context, task *scenarios.Plan, file string, limits check.Options) (g grade) {
	var out *check.LockVerdict
	defer func() {
		g.Stages = exercise.Stages(task, out)
		g.preparation = exercise.Preparation(task, g.Stages)
		g.outcome = out
	}()
	invalid := func(err error) grade {
		message := i18n.Diagnostic(exercise.ErrorMessage(err))
		return grade{File: file, Grade: "invalid", Reason: err.Error(), message: message, status: check.Fail}
	}
	p, err := loadAnswer(task, file)
	if err != nil {
		return invalid(err)
	}
	defer func() { // the check's runs can add warnings
		for _, w := range p.Recipe.Warnings() {
			g.Warnings = append(g.Warnings, exercise.ErrorMessage(w))
		}
	}()
	out, err = check.Exercise(ctx, p, limits)
	switch {
	case errors.Is(err, recipe.ErrInvalidCode):
		return invalid(err)
	case err != nil:
		return grade{File: file, Grade: "inconclusive", Reason: err.Error(), status: check.Inconclusive}
	case out.Holds():
		g = grade{File: file, Grade: "right", Notes: out.Notes, serverScope: exercise.Scope(task), status: check.Pass}
		g.Scope = i18n.JoinSentences(g.serverScope, exercise.Coverage(task))
		if f := out.Noted(); f != nil {
			g.attach(f)
		}
		return g
	}
	if out.Mistake == nil {
		_, details, _ := strings.Cut(out.Verdict(out.Plan), "\n")
		return grade{File: file, Grade: "inconclusive", Reason: strings.ReplaceAll(details, "\n", " "), status: check.Inconclusive}
	}
	g = grade{File: file, Grade: "wrong", Property: string(out.Property), status: check.Fail}
	b := g.attach(out.Mistake)
	g.Reason = b.Reason()
	g.stageNote = b.StageNote
	g.Cause = b.Diagnosis.ReportWithoutFix()
	return g
}

// attach adds the run of a finding to the grade, and returns its board.
func (g *grade) attach(f *check.Counterexample) *board.Run {
	b := f.Board()
	g.finding, g.Log = f, b.Log
	g.Counterexample, _ = f.Run.Link(0) // a run that is too long for a link is still wrong
	return b
}

var plainRecipeName = regexp.MustCompile(`^[\pL\pN_][\pL\pN_.-]*\.star$`)

// loadAnswer returns the exercise's plan with the code in the file as its lock.
func loadAnswer(task *scenarios.Plan, file string) (*scenarios.Plan, error) {
	f, err := scenarios.OpenFile(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	const maxBytes = 1 << 20 // more than a recipe may have, so a longer file is rejected rather than truncated
	code, err := io.ReadAll(io.LimitReader(f, maxBytes))
	if err != nil {
		return nil, err
	}
	// The name goes into the scenario's text, and must not hide a built-in recipe that the answer loads.
	name := filepath.Base(file)
	if _, err := recipe.Library(name); err == nil || !plainRecipeName.MatchString(name) {
		name = "answer.star"
	}
	p, err := task.WithScript(name, textfile.Decode(string(code)))
	if err != nil {
		return nil, exercise.PointToHelpers(err, task, nil)
	}
	if p.Lock != name { // a parameter that selects the lock can override the edit
		return nil, fmt.Errorf("the scenario does not use %s as its lock", file)
	}
	p.Exercise = task.Exercise // the answer may have the same file name as the solution
	return p, nil
}

// openCommand returns the command that opens the counterexample of a wrong answer, or "" if that is not needed.
func (c *checkCommand) openCommand(g *grade) string {
	if g.finding == nil || c.tui {
		return ""
	}
	words := []string{invocation(), "check --tui --exercise", shellQuote(c.exercise), shellQuote(g.File)}
	for _, pair := range c.set {
		words = append(words, "--set", shellQuote(pair))
	}
	return strings.Join(words, " ")
}

// print prints the grade on one line, followed by the rest of its error, its warnings, and its stages if it was
// checked. The command, if any, opens its counterexample.
func (g *grade) print(w io.Writer, command string) {
	line := g.File
	if reason, _, _ := strings.Cut(cmp.Or(g.message, g.Reason)+strings.Join(g.Notes, " "), "\n"); reason != "" {
		line += ": " + strings.TrimPrefix(reason, g.File+": ")
	}
	if command != "" {
		line = i18n.JoinSentences(line, gradeText.T("open", "command", command))
	}
	const gradeWidth = 13
	indent := cells.Pad("", gradeWidth)
	fmt.Fprintln(w, paintStatus(g.status, cells.Pad(gradeText.T(g.Grade), gradeWidth))+termtext.EscapeLine(line))
	for _, more := range strings.Split(g.message, "\n")[1:] {
		fmt.Fprintln(w, indent+termtext.EscapeLine(more))
	}
	for _, warning := range g.Warnings {
		fmt.Fprintln(w, indent+termtext.EscapeLine(i18n.Diagnostic(warning)))
	}
	for _, stage := range g.Stages {
		if g.Grade != "invalid" {
			fmt.Fprintln(w, indent+stage.String())
		}
	}
	if g.stageNote != "" {
		fmt.Fprintln(w, indent+g.stageNote)
	}
	if g.Grade == "wrong" && g.preparation != "" {
		fmt.Fprintln(w, indent+g.preparation)
	}
	if g.serverScope != "" {
		fmt.Fprintln(w, indent+g.serverScope)
	}
}

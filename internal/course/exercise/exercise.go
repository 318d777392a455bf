package exercise

import (
	"path"
	"slices"
	"strings"

	"lockstep/internal/check"
	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

var gradeText, helpText = i18n.Area("grade"), i18n.Area("exercise")

// A Result is the grade of one stage. Its values appear verbatim in JSON.
type Result string

// These are the possible results.
const (
	Passed       Result = "passed"
	Failed       Result = "failed"
	Inconclusive Result = "inconclusive"
	NotReached   Result = "not reached"
)

var results = map[check.Status]Result{check.Pass: Passed, check.Fail: Failed, check.Inconclusive: Inconclusive}

// A Stage is one stage of an exercise, with its result.
type Stage struct {
	Number int    `json:"stage"` // counts from 1
	Name   string `json:"name"`
	Result Result `json:"result"`
}

// String describes the stage in the display language.
func (s Stage) String() string {
	return gradeText.T("stage", "n", s.Number, "name", i18n.Text(s.Name), "result", gradeText.T("stage."+strings.ReplaceAll(string(s.Result), " ", "-")))
}

// Stages returns the stages of the plan's exercise, if it has any. grade is nil if no answer has been graded.
func Stages(p *scenarios.Plan, grade *check.LockVerdict) (all []Stage) {
	for i, s := range p.Exercise.Stages {
		result := NotReached
		if grade != nil && i < len(grade.Stages) {
			result = results[grade.Stages[i]]
		}
		all = append(all, Stage{i + 1, s.Name, result})
	}
	return all
}

// Current returns the index of the stage that the learner must work on: the one that failed, or else the first that
// did not pass, or else the last. It returns 0 if the exercise has no stages.
func Current(p *scenarios.Plan, grade *check.LockVerdict) int {
	stages := Stages(p, grade)
	if i := slices.IndexFunc(stages, func(s Stage) bool { return s.Result == Failed }); i >= 0 {
		return i
	}
	if i := slices.IndexFunc(stages, func(s Stage) bool { return s.Result != Passed }); i >= 0 {
		return i
	}
	return max(0, len(stages)-1)
}

// Preparation names the items of the course that teach what the failed stage needs. It returns "" if no stage has failed.
func Preparation(p *scenarios.Plan, stages []Stage) string {
	i := slices.IndexFunc(stages, func(s Stage) bool { return s.Result == Failed })
	if i < 0 {
		return ""
	}
	return course.Preparation(p.Scenario.Lesson(), stages[i].Number)
}

// Hints returns the hints of the current stage, or else those of the whole exercise, numbered and in Markdown.
// If the answer fails on a lost reply in release or give_up, it returns hints on that function instead.
func Hints(p *scenarios.Plan, grade *check.LockVerdict) (all []string) {
	hints := p.Exercise.Hints
	if i := Current(p, grade); i < len(p.Exercise.Stages) && p.Exercise.Stages[i].Hints != nil {
		hints = p.Exercise.Stages[i].Hints
	}
	if forCleanup := cleanupHints(p, grade); forCleanup != nil {
		hints = forCleanup
	}
	for i, hint := range hints {
		all = append(all, helpText.T("hint", "n", i+1, "of", len(hints), "text", i18n.Text(hint)))
	}
	return all
}

// Start returns the code on which the editor first opens. If the exercise continues a lesson, earlier is the learner's
// answer to that lesson or "", and note says which code was chosen. An answer is kept unless it is not a valid lock.
func Start(rec *scenarios.Recording, earlier string) (code, note string) {
	if rec.Plan.Exercise.Continues == "" || rec.Edited() || rec.Plan.LockFile() != "" {
		return rec.Plan.Starter(), ""
	}
	if _, err := rec.Plan.WithScript("earlier.star", earlier); err != nil {
		return rec.Plan.Starter(), helpText.T("start.solution")
	}
	return earlier, helpText.T("start.own")
}

// FileStem returns the name, without an extension, of a file in which the learner edits the plan's lock.
func FileStem(p *scenarios.Plan) string {
	name := p.Recipe.Name
	if p.Exercise.Blank {
		name = p.Scenario.Name()
	}
	stem, _, _ := strings.Cut(path.Base(strings.ReplaceAll(name, `\`, "/")), ".")
	return stem
}

// Openings returns the prefixes of the lines at which an editor opens an answer to the plan's exercise, in order of
// preference: the definition of the function with the bug, then that of acquire. An answer without them opens at its end.
func Openings(p *scenarios.Plan) (prefixes []string) {
	if name := faultyFunction(p); name != "" {
		prefixes = append(prefixes, "def "+name+"(")
	}
	return append(prefixes, "def acquire(")
}

// FirstLine returns the line of code, counting from 1, that [Openings] selects.
func FirstLine(p *scenarios.Plan, code string) int {
	lines := strings.Split(code, "\n")
	for _, prefix := range Openings(p) {
		if i := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, prefix) }); i >= 0 {
			return i + 1
		}
	}
	return len(lines)
}

// faultyFunction returns the name of the first function of the plan's lock that has a "# bug:" comment, or "".
func faultyFunction(p *scenarios.Plan) (name string) {
	for line := range strings.Lines(p.Recipe.Inlined()) {
		if signature, ok := strings.CutPrefix(line, "def "); ok {
			name, _, _ = strings.Cut(signature, "(")
		}
		if strings.Contains(line, "# bug:") {
			return name
		}
	}
	return ""
}

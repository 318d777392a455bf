package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/check"
	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/tier"
)

const courseAnswers = "../../internal/check/testdata/exercises/"

// courseGrade returns the course's grade of a file named LESSON.GRADE-NAME.star.
func courseGrade(t *testing.T, file string) *check.LockVerdict {
	t.Helper()
	code, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	lesson, _, _ := strings.Cut(filepath.Base(file), ".")
	plan, err := fixture.LessonPlan(t, lesson).WithScript("answer.star", string(code))
	if err != nil {
		t.Fatal(err)
	}
	grade, err := check.Exercise(t.Context(), plan, check.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return grade
}

var clientName = regexp.MustCompile(`\b[a-z]\d+\b`)

// mentions reports whether any finding or note of the report has a text, apart from the names of its clients.
func (r *surveyReport) mentions(text string) bool {
	said := slices.Clone(r.Warnings)
	for _, row := range r.Cases {
		said = append(said, row.Found)
	}
	for _, row := range r.Extras {
		said = append(said, row.Warning)
	}
	anonymous := func(s string) string { return clientName.ReplaceAllString(s, "c") }
	return strings.Contains(anonymous(strings.Join(said, "\n")), anonymous(text))
}

func (r *surveyReport) fails(name string) bool {
	return slices.ContainsFunc(r.Cases, func(row surveyRow) bool { return row.Case == name && row.Verdict == string(check.Fail) }) ||
		slices.ContainsFunc(r.Extras, func(row extraRow) bool { return row.Case == name && row.Verdict == check.Fail })
}

// sharesFinding reports whether the report has the finding that makes an answer wrong, or the note that stands for it.
func (r *surveyReport) sharesFinding(grade *check.LockVerdict) bool {
	switch {
	case r.mentions(grade.Mistake.String()):
		return true
	case grade.Property == "fifo":
		return r.mentions("in order of arrival")
	case grade.Property == "no-herd", grade.Property == "wakeup":
		return slices.ContainsFunc([]string{"herd effect", "this lock polls", "only a timer wakes", "a missed wakeup"}, r.mentions)
	case grade.Mistake.Kind == check.LostUpdate: // without a token, the account is not used
		return slices.ContainsFunc(r.Cases, func(row surveyRow) bool { return row.Verdict == string(check.FencingNeeded) && !row.Writes })
	}
	return false
}

// blamesSameLine reports whether the default check blames the line that a finding of the course does. One mistake can show
// in several ways.
func blamesSameLine(t *testing.T, file string, f *check.Counterexample) bool {
	d := f.Diagnosis()
	return d != nil && strings.Contains(string(runCheck(t, file)), fmt.Sprintf("%s:%d ", filepath.Base(file), d.Source.Line))
}

// casesOfNotes has, for each of the grader's notes that the default check turns into a failure, the case that fails.
var casesOfNotes = map[string]string{
	"restarts before":     "restart",
	"in a new session":    "new-session",
	"can block the queue": "fault-pairs",
	"leader election":     "election",
	"not yet applied":     "lagging-server",
	"a server that lags":  "lagging-server",
}

// sharesNote reports whether the report has one of the grader's notes, or fails for the same reason. A case that was left out
// builds on one that has failed.
func (r *surveyReport) sharesNote(note string) bool {
	for words, name := range casesOfNotes {
		if strings.Contains(note, words) {
			isRow := func(row extraRow) bool { return row.Case == name }
			wasLeftOut := name != "restart" && !slices.ContainsFunc(r.Extras, isRow)
			lacksFault := name == "fault-pairs" && (r.fails("lost-reply") || r.fails("lost-request"))
			return r.fails(name) || r.Verdict == string(check.Fail) && (wasLeftOut || lacksFault)
		}
	}
	if strings.Contains(note, "parent znode") {
		return r.mentions("parent znode")
	}
	return r.mentions(note)
}

// sampleAnswers returns the file of the hardest answer to an exercise, and those of a sample of n others.
func sampleAnswers(t *testing.T, hardest string, n int) []string {
	lesson, _, _ := strings.Cut(hardest, ".")
	others, _ := filepath.Glob(courseAnswers + lesson + ".*")
	others = slices.DeleteFunc(others, func(file string) bool { return filepath.Base(file) == hardest })
	if len(others) == 0 {
		t.Fatalf("found no answers to %s", lesson)
	}
	return append([]string{courseAnswers + hardest}, tier.Sample(t, n, others, lesson)...)
}

// The law: the default check finds all that the course finds.
func TestCheckFindsWhatTheCourseFinds(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	own := sampleAnswers(t, "own-lock.wrong-two-predecessors.star", 4)
	hardened := sampleAnswers(t, "harden.wrong-plain-delete-in-give-up.star", 1)
	for _, file := range append(own, hardened...) {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			grade := courseGrade(t, file)
			if grade.Mistake == nil && grade.Notes == nil {
				return
			}
			report := checkJSON[surveyReport](t, file)
			if grade.Mistake != nil && !report.sharesFinding(grade) && !blamesSameLine(t, file, grade.Mistake) {
				t.Errorf("the course finds that %s (%s), but check reports:\n%s", grade.Mistake, grade.Property, runCheck(t, file))
			}
			for _, note := range grade.Notes {
				if !report.sharesNote(note) {
					t.Errorf("the course says %q, but check reports:\n%s", note, runCheck(t, file))
				}
			}
		})
	}
}

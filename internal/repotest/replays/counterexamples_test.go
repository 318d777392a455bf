package replays

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"lockstep/internal/check"
	"lockstep/internal/course/catalog"
	"lockstep/internal/recipe"
	"lockstep/scenarios"
)

const root = "../../.."

// testdataRecipes returns the path from the root of every recipe in any testdata directory.
func testdataRecipes(t *testing.T) (files []string) {
	err := fs.WalkDir(os.DirFS(root), ".", func(file string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && slices.Contains([]string{"node_modules", ".git"}, entry.Name()):
			return fs.SkipDir
		case strings.Contains(file, "/testdata/") && recipe.IsScript(file):
			files = append(files, file)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// caseName turns a path into the name of one subtest.
func caseName(file string) string {
	return strings.NewReplacer("/testdata/", "_", "/", "_").Replace(strings.TrimSuffix(file, ".star"))
}

// exerciseByDirectory gives the exercise of the answers whose paths do not name it.
var exerciseByDirectory = map[string]string{
	"internal/presentation/parttable/testdata": "harden", // the finale plays this exercise's answer
	"cmd/lockstep/testdata/examples":           "sorted-by-name",
	"cmd/lockstep/testdata/examples/answers":   "sorted-by-name",
}

// exerciseInPath matches LESSON.GRADE.star, LESSON--IDEA.star and exercise-LESSON/FILE.
var exerciseInPath = regexp.MustCompile(`/exercise-([a-z-]+)/|/([a-z-]+?)(?:--[^/]+|\.[^/]+)\.star$`)

// exerciseOf returns the lesson whose exercise a file answers, or "".
func exerciseOf(file string) string {
	if match := exerciseInPath.FindStringSubmatch(file); match != nil && slices.Contains(scenarios.Names(), match[1]+match[2]) {
		return match[1] + match[2]
	}
	return exerciseByDirectory[path.Dir(file)]
}

// notWrong matches the answers for which other tests require another grade. They take the longest to grade.
var notWrong = regexp.MustCompile(`\.(right-.*|inconclusive-.*|solution)\.star$|^internal/course/survival/`)

// A serviceFilter selects the locks of a group by their service.
type serviceFilter func(recipe.Service) bool

func onZooKeeper(s recipe.Service) bool     { return s == recipe.ZooKeeper }
func onOtherServices(s recipe.Service) bool { return s != recipe.ZooKeeper }

// answerCases grades every answer to an exercise that may be wrong.
func answerCases(t *testing.T, uses serviceFilter) (cases []testCase) {
	for _, file := range testdataRecipes(t) {
		lesson := exerciseOf(file)
		if lesson == "" || notWrong.MatchString(file) {
			continue
		}
		exercise := lessonPlan(t, lesson)
		if !uses(exercise.Recipe.On) {
			continue
		}
		code, err := os.ReadFile(filepath.Join(root, file))
		if err != nil {
			t.Fatal(err)
		}
		cases = append(cases, testCase{caseName(file), func(t *testing.T) *subject {
			found := grade(t, exercise, string(code))
			if found == nil && strings.Contains(file, ".wrong-") {
				t.Fatal("the wrong answer has no counterexample")
			}
			return found
		}})
	}
	return cases
}

// grade returns the counterexample to an answer, or nil if the answer is right or invalid.
func grade(t *testing.T, exercise *scenarios.Plan, code string) *subject {
	plan, err := exercise.WithScript("answer.star", code)
	if err != nil {
		t.Logf("the answer is invalid: %v", err)
		return nil
	}
	out, err := check.Exercise(t.Context(), plan, check.Options{})
	if errors.Is(err, recipe.ErrInvalidCode) {
		t.Logf("the answer is invalid: %v", err)
		return nil
	}
	if err != nil {
		t.Fatal(err)
	}
	return counterexample(t, out.Mistake)
}

// bundledLockCases checks the built-in locks that have a known bug, or those that have none.
func bundledLockCases(t *testing.T, uses serviceFilter, faulty bool) (cases []testCase) {
	for _, name := range recipe.Names() {
		r, _ := recipe.Find(name)
		if !r.IsLock() || !uses(r.On) || r.Faulty != faulty {
			continue
		}
		s, err := scenarios.ForLock(r.Name)
		if err != nil {
			t.Fatal(err)
		}
		cases = append(cases, surveyCases(r.Name, bind(t, s))...)
	}
	return cases
}

// otherLockCases checks the locks in the testdata that answer no exercise, such as ports of published locks.
func otherLockCases(t *testing.T, uses serviceFilter) (cases []testCase) {
	for _, file := range testdataRecipes(t) {
		if exerciseOf(file) != "" {
			continue
		}
		s, err := scenarios.Find(filepath.Join(root, file))
		if err != nil {
			continue // many of the files test error messages
		}
		plan, err := s.Bind(nil)
		if err == nil && uses(plan.Recipe.On) && plan.Recipe.IsLock() && !strings.HasPrefix(file, brokenRecipes) {
			cases = append(cases, surveyCases(caseName(file), plan)...)
		}
	}
	return cases
}

// brokenRecipes is the directory of the recipes that exceed the interpreter's limits or misuse the language.
const brokenRecipes = "scenarios/testdata/recipes/"

// surveyLimits end the check of a case that the lock survives. A counterexample needs far fewer states than a proof, and
// random runs of a lock that polls can take a minute.
var surveyLimits = check.Options{MostStates: 5000, Runs: -1}

// surveyCases checks a lock under each kind of fault, as "lockstep check" does. If the lock fails without
// faults, only that case has a run, because the others would repeat it.
func surveyCases(name string, plan *scenarios.Plan) (cases []testCase) {
	survey := check.Survey(plan)
	withoutFaults := sync.OnceValues(func() (*check.Counterexample, error) { return checkCase(plan, survey[0]) })
	for i, c := range survey {
		cases = append(cases, testCase{name + "." + c.Name, func(t *testing.T) *subject {
			found, err := withoutFaults()
			if i > 0 && found != nil {
				return nil
			}
			if i > 0 {
				found, err = checkCase(plan, c)
			}
			if err != nil { // some locks test that the checker rejects them
				t.Logf("the lock cannot be checked: %v", err)
			}
			return counterexample(t, found)
		}})
	}
	return cases
}

func checkCase(plan *scenarios.Plan, c check.Case) (*check.Counterexample, error) {
	sizes, err := check.PlansBySize(plan, c.Workload, 0, true)
	if err != nil {
		return nil, err
	}
	out, err := check.Run(context.Background(), sizes, c.Options(surveyLimits))
	if err != nil {
		return nil, err
	}
	return out.Found(), nil
}

// counterexample returns the run of a finding as "lockstep run" gets it from the file that "check --save" wrote. It
// returns nil if f is nil.
func counterexample(t testing.TB, f *check.Counterexample) *subject {
	if f == nil {
		return nil
	}
	var file bytes.Buffer
	if err := f.Run.Save(&file); err != nil {
		t.Fatal(err)
	}
	return &subject{run: recordSource(t, file.Bytes()), violation: f.Kind, description: f.String(), file: file.Bytes()}
}

// challengeCases wins every challenge, including the one that only released links open.
func challengeCases(*testing.T) (cases []testCase) {
	for _, name := range append(catalog.ChallengeNames(), "go-zookeeper") {
		cases = append(cases, testCase{name, func(t *testing.T) *subject { return win(t, name) }})
	}
	return cases
}

// win follows a challenge's hints, and returns the run that the link of the win opens.
func win(t testing.TB, name string) *subject {
	challenge, err := catalog.FindChallenge(name)
	if err != nil {
		t.Fatal(err)
	}
	game, err := check.NewGame(t.Context(), challenge)
	if err != nil {
		t.Fatal(err)
	}
	position, err := game.Play(t.Context(), nil)
	for err == nil && position.Outlook == check.Winnable {
		position, err = game.Play(t.Context(), append(position.Moves, position.Best))
	}
	if err != nil || position.Outlook != check.Won {
		t.Fatalf("the hints do not win: %v", err)
	}
	link, err := position.Run.Link(0)
	if err != nil {
		t.Fatal(err)
	}
	rec, _, err := scenarios.OpenLink(t.Context(), link, nil)
	if err != nil {
		t.Fatal(err)
	}
	return &subject{run: rec, violation: violationOfWin[name]}
}

var violationOfWin = map[string]check.ViolationKind{
	"no-lock":         check.LostUpdate,
	"last-check":      check.LostUpdate,
	"queue":           check.NeedsFencing,
	"queue-by-name":   check.TooManyHolders,
	"queue-unchecked": check.TooManyHolders,
	"one-znode":       check.TooManyHolders,
	"persistent":      check.Stuck,
	"queue-unseen":    check.Stuck,
	"orphan":          check.Stuck,
	"go-zookeeper":    check.Stuck,
}

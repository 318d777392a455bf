package locklimits

import (
	_ "embed"
	"slices"
	"sync"

	"github.com/goccy/go-yaml"

	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/internal/service"
	"lockstep/scenarios"
)

//go:embed limits.yaml
var source []byte

var msg = i18n.Area("limits")

// A caseResult is what the runs of one case have shown. Its value is a key of limits.yaml and of the messages.
type caseResult string

const (
	secondHolder caseResult = "second-holder" // unlike the overlap of a stale holder, the lock could have prevented it
	twoHolders   caseResult = "two-holders"
	lostUpdate   caseResult = "lost-update"
	fencedOut    caseResult = "fenced-out" // the protected resource rejects the current holder's token
	stuck        caseResult = "stuck"
	overtaken    caseResult = "overtaken"
	failed       caseResult = "error"
	unusedPermit caseResult = "unused-permit" // no violation, but the check warns
	proved       caseResult = "proved"        // the exhaustive search found no violation
	sampled      caseResult = "sampled"       // random runs found no violation
)

// outcomes lists the outcomes, worst first.
var outcomes = []caseResult{secondHolder, twoHolders, lostUpdate, fencedOut, stuck, overtaken, failed, unusedPermit, proved, sampled}

// A Lock holds the test results of one lock.
type Lock struct {
	Name    string   // of the recipe's file, without the extension
	Tasks   []string // the shell tasks that build this lock by hand
	Lessons []string // the lessons whose own code loads this lock
	Writes  bool     // the lock issues fencing tokens, so its holders write to the account

	Cases map[caseResult][]string // the names of the cases, by outcome
}

// declared returns the results that limits.yaml lists for each lock.
var declared = sync.OnceValue(func() (all []*Lock) {
	if err := yaml.UnmarshalWithOptions(source, &all, yaml.Strict()); err != nil {
		panic(err)
	}
	return all
})

func find(matches func(*Lock) bool) *Lock {
	if i := slices.IndexFunc(declared(), matches); i >= 0 {
		return declared()[i]
	}
	return nil
}

// OfRecipe returns the results of a bundled recipe. It returns nil if the recipe has a known bug, or if any of its code
// is not Lockstep's. r may be nil.
func OfRecipe(r *recipe.Recipe) *Lock {
	if r == nil || len(r.Sources) == 0 {
		return nil
	}
	for _, s := range r.Sources {
		if bundled, err := recipe.Library(s.File); err != nil || bundled != s.Text {
			return nil
		}
	}
	return find(func(l *Lock) bool { return l.Name+".star" == r.Sources[0].File })
}

// OfRun returns the results of a run's lock, or nil if there are none.
func OfRun(rec *scenarios.Recording) *Lock {
	if rec.Edited() {
		return nil
	}
	if l := OfRecipe(rec.Plan.Recipe); l != nil {
		return l
	}
	return find(func(l *Lock) bool { return slices.Contains(l.Lessons, rec.Plan.Scenario.Lesson()) })
}

// OfTask returns the results of the lock that a task builds, or nil if there are none. task may be nil.
func OfTask(task *scenarios.ShellTask) *Lock {
	return find(func(l *Lock) bool { return task != nil && slices.Contains(l.Tasks, task.Name) })
}

// Title returns the heading of a lock's results. Like all text in this package, it is in the display language.
func Title() string { return msg.T("title") }

// Label returns the label of the key that shows a lock's results.
func Label() string { return msg.T("short") }

// hasSessions reports whether the lock runs on ZooKeeper.
func (l *Lock) hasSessions() bool {
	r, err := recipe.Read(l.Name+".star", recipe.Library)
	if err != nil {
		panic(err) // limits.yaml names only bundled recipes
	}
	return service.Of(r.On).Tree
}

// command returns the command that repeats the checker's cases.
func (l *Lock) command() string {
	command := "lockstep check " + l.Name
	if l.Writes {
		command += " --writes"
	}
	return command
}

package main

import (
	"errors"
	"flag"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/check"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

const adviceLocks = "testdata/advice/"

var adviceClients = flag.String("advice.clients", "2", "the `number` of clients with which TestAdviceWorks begins for a bundled lock")

var (
	// printedCommand matches a command on a line of its own, or after a label. Its verb stands for the program.
	printedCommand = `(?m)^(?:  |Next: +|Lesson: +)%s (check|play|run) (\S+.*)$`
	// advisedStates matches the advice on a limit that is part of a sentence.
	advisedStates = regexp.MustCompile(`(?:with|Try)\s+--states\s+(\d+)`)
	openCase      = regexp.MustCompile(`(?m)^(\S+ +)?INCONCLUSIVE`)
	explored      = regexp.MustCompile(`incomplete search of ([\d,]+) states`)
)

// A printedCheck is the output of a check.
type printedCheck struct {
	args []string
	text string
	err  error
}

func (c printedCheck) String() string { return "check " + strings.Join(c.args, " ") }

// isRejected reports whether the command has ended with an error, and not with a verdict.
func (c printedCheck) isRejected() bool { return c.err != nil && !errors.As(c.err, new(*exitError)) }

// hasTooFewClients reports whether a complete search has found that no client ever had to wait. That is an error, but only the search
// can show it, and it says what to change.
func (c printedCheck) hasTooFewClients() bool {
	return c.isRejected() && strings.Contains(c.err.Error(), "Mutual exclusion was not tested")
}

// openCases counts the verdicts that prove nothing.
func (c printedCheck) openCases() int { return len(openCase.FindAllString(c.text, -1)) }

func (c printedCheck) hasVerdict() bool { return !strings.Contains("\n"+c.text, "\nINCONCLUSIVE:") }

// isNearerThan reports whether c has a verdict, leaves fewer cases open than an earlier check, or stops at another place.
func (c printedCheck) isNearerThan(earlier printedCheck) bool {
	return c.hasVerdict() || c.openCases() < earlier.openCases() || explored.FindString(c.text) != explored.FindString(earlier.text) ||
		!strings.Contains(c.text, "reached its state limit") && strings.Contains(earlier.text, "reached its state limit")
}

// An adviceFollower runs the commands that checks print.
type adviceFollower struct {
	*testing.T
	done map[string]printedCheck // by their settings
}

// settings is like [checkSettings], but fails the test if the flags are invalid.
func (f *adviceFollower) settings(args []string) string {
	settings, err := checkSettings(args)
	if err != nil {
		f.Fatalf("check %s: %v", strings.Join(args, " "), err)
	}
	return settings
}

func isTUI(arg string) bool { return arg == "--tui" }

// run prints the run of a check instead of opening the player.
func (f *adviceFollower) run(args []string) printedCheck {
	args = slices.DeleteFunc(slices.Clone(args), isTUI)
	key := f.settings(args)
	if _, ok := f.done[key]; !ok {
		out, err := executeCheck(f.T, args...)
		f.done[key] = printedCheck{args, string(out), err}
		checkShowsCauseOrLine(f.T, f.done[key])
	}
	return f.done[key]
}

// checksIn returns the arguments of the checks that an output advises. It verifies its other commands at once.
func (f *adviceFollower) checksIn(c printedCheck) (checks [][]string) {
	commands := regexp.MustCompile(fmt.Sprintf(printedCommand, regexp.QuoteMeta(invocation())))
	if strings.Contains(c.text, "\nNext:") && !commands.MatchString(c.text) {
		f.Errorf("%v has a next step that is no command:\n%s", c, c.text)
	}
	for _, match := range commands.FindAllStringSubmatch(c.text, -1) {
		switch args := strings.Fields(match[2]); match[1] {
		case "check":
			checks = append(checks, args)
		case "play":
			if !slices.Contains(scenarios.Names(), args[0]) {
				f.Errorf("%v names the unknown lesson %s", c, args[0])
			}
		case "run":
			f.saveAndRun(c)
		}
	}
	for _, match := range advisedStates.FindAllStringSubmatch(c.text, -1) {
		checks = append(checks, append(slices.Clone(c.args), "--states", match[1]))
	}
	return checks
}

// saveAndRun follows the advice to save a counterexample. Package follow runs such files on real servers.
func (f *adviceFollower) saveAndRun(c printedCheck) {
	file := filepath.Join(f.TempDir(), suggestedFile)
	if saved := f.run(append(slices.Clone(c.args), "--save", file)); saved.isRejected() {
		f.Errorf("%v: %v", saved, saved.err)
	} else if _, err := scenarios.Find(file); err != nil {
		f.Errorf("%v: %v", saved, err)
	}
}

// follow runs each check that c advises, and so on, to the given depth.
func (f *adviceFollower) follow(c printedCheck, depth int) {
	for _, args := range f.checksIn(c) {
		if f.settings(slices.DeleteFunc(slices.Clone(args), isTUI)) == f.settings(c.args) && slices.ContainsFunc(args, isTUI) {
			f.saveAndRun(c) // the survey opens a run that no other flags select, and --save takes the same one
			continue
		}
		if f.settings(args) == f.settings(c.args) {
			f.Errorf("%v advises itself:\n%s", c, c.text)
			continue
		}
		switch next := f.run(args); {
		case next.hasTooFewClients():
		case next.isRejected():
			f.Errorf("%v advises %v: %v", c, next, next.err)
		case slices.Contains(args, "--tui") && !strings.Contains(next.text, "\nCounterexample:"):
			f.Errorf("%v advises %v, which has no run to open:\n%s", c, next, next.text)
		case !c.hasVerdict() && !next.isNearerThan(c):
			f.Errorf("%v advises %v, which comes no nearer to a verdict:\n%s", c, next, next.text)
		case depth > 1:
			f.follow(next, depth-1)
		}
	}
}

// adviceSubjects returns the bundled locks, and the locks in the tests of the checker, with their first arguments.
func adviceSubjects(t *testing.T) map[string][]string {
	all := map[string][]string{}
	for _, name := range scenarios.LockNames() {
		all[name] = []string{name, "--clients", *adviceClients}
	}
	for _, pattern := range []string{"testdata/*/*.star", "../../internal/check/testdata/*/*.star"} {
		files, err := filepath.Glob(pattern)
		if err != nil {
			t.Fatal(err)
		}
		for _, file := range files {
			all[strings.ReplaceAll(file, "/", "_")] = []string{file, "--clients", "2", "--memory", "20"} // some never finish
		}
	}
	return all
}

// TestAdviceWorks runs each command that check prints, and then each that those print. See make long SUITE=advice.
func TestAdviceWorks(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	subjects := adviceSubjects(t)
	for _, name := range tier.Sample(t, 2, slices.Sorted(maps.Keys(subjects)), "advice") {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := &adviceFollower{T: t, done: map[string]printedCheck{}}
			for _, flags := range []string{"", "--crash 1", "--crash 1 --states 20"} {
				args := slices.Concat(subjects[name], strings.Fields(flags), []string{"--runs", "2"})
				first := f.run(args)
				if first.isRejected() { // some files are invalid on purpose
					continue
				}
				if flags == "" {
					checkEndingNamesCases(t, first.text)
				}
				f.follow(first, 2)
			}
		})
	}
}

// next runs the last command of a check.
func (f *adviceFollower) next(c printedCheck) printedCheck {
	f.Helper()
	_, line, ok := strings.Cut(c.text, "\nNext:")
	if !ok {
		f.Fatalf("%v has no next step:\n%s", c, c.text)
	}
	_, args, _ := strings.Cut(line, " check ")
	return f.run(strings.Fields(args))
}

func TestLargeSearchIsOfferedBoundsThatFinish(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	f := &adviceFollower{T: t, done: map[string]printedCheck{}}
	for _, args := range []string{ // each limit is enough only for two clients
		"queue-marked --all-faults --states 2500",
		adviceLocks + "slow-trylock.star --lost-connection 1 --states 2500",
	} {
		first := f.run(surveyArgs(args))
		if first.hasVerdict() || strings.Contains(first.text, "sorted(children())") {
			t.Errorf("want no verdict, and no advice to sort a sorted list, from %v:\n%s", first, first.text)
		}
		if second := f.next(first); !second.hasVerdict() || !strings.Contains(second.String(), "--clients 2") {
			t.Errorf("want a verdict for two clients from %v:\n%s", second, second.text)
		}
	}
}

// This lock's list of tries grows without end, so every limit on memory stops its search.
func TestMemoryLimitLeadsToNoLargerOne(t *testing.T) {
	t.Parallel()
	out := string(runCheck(t, strings.Fields("../../internal/check/testdata/piles/variable.star --clients 2 --crash 1 --memory 2 --runs 1")...))
	if !strings.Contains(out, "memory limit of 2 MB") || strings.Contains(out, "\nNext:") {
		t.Errorf("want the limit as the reason, and no next command, got\n%s", out)
	}
}

func TestSortingIsAdvisedWhereItHelps(t *testing.T) {
	t.Parallel()
	const recipe = `
def acquire(my):
    my.node = create("n-", EPHEMERAL_SEQUENTIAL)
    while True:
        my.names = LISTING
        if min(my.names) == my.node:
            return
        w = watch(min(my.names))
        if w:
            wait(w)

def release(my):
    delete(my.node)
`
	for listing, wantsAdvice := range map[string]bool{"children()": true, "sorted(children())": false, "sorted(retry(children))": false} {
		file := new(fixCase).save(t, strings.Replace(recipe, "LISTING", listing, 1))
		out := string(runCheck(t, file, "--crash", "1", "--clients", "4", "--states", "400", "--runs", "1"))
		if !strings.HasPrefix(out, "INCONCLUSIVE") || strings.Contains(out, "sorted(children())") != wantsAdvice {
			t.Errorf("%s: want the advice to sort: %v, got\n%s", listing, wantsAdvice, out)
		}
	}
}

func TestExtraCasesFinish(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, args := range []string{"semaphore", "semaphore --states 0"} {
		if out := string(runCheck(t, surveyArgs(args)...)); strings.Contains(out, "INCONCLUSIVE") || strings.Contains(out, "--states 0") {
			t.Errorf("%s: want every case decided, got\n%s", args, out)
		}
	}
}

func TestPairsIncludeARestart(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	got := checkJSON[surveyJSON](t, surveyArgs(adviceLocks+"name-as-mark.star --clients 2")...).Extras[0]
	if got.Verdict != check.Fail || !strings.Contains(got.Warning, "restart") || !strings.HasPrefix(followCommand(t, got.Command), "FAIL") {
		t.Errorf("want a failure with a restart, with a command that fails, got %+v", got)
	}
}

func TestUnusedPermitIsAWarning(t *testing.T) {
	t.Parallel()
	const warning = "keeps waiting although"
	for lock, warns := range map[string]bool{adviceLocks + "idle-permit.star": true, "semaphore": false} {
		out := strings.Join(strings.Fields(string(runCheck(t, lock, "--crash", "1", "--runs", "1"))), " ")
		if !strings.HasPrefix(out, "PASS") || strings.Contains(out, warning) != warns {
			t.Errorf("%s: want a pass, with a warning: %v, got\n%s", lock, warns, out)
		}
	}
}

func TestSurveyIsShortAndNamesWhatStaysOpen(t *testing.T) {
	t.Parallel()
	out := string(runCheck(t, surveyArgs("queue --clients 2 --states 150")...))
	words := strings.Join(strings.Fields(out), " ")
	for _, reason := range []string{"reached its state limit", "which is not a proof"} {
		if n := strings.Count(words, reason); n > 1 {
			t.Errorf("%q is stated %d times:\n%s", reason, n, out)
		}
	}
	if ending := checkEndingNamesCases(t, out); !strings.HasPrefix(ending, "FAIL") || !strings.Contains(out, " INCONCLUSIVE") {
		t.Errorf("want a failure and an open case, got\n%s", out)
	}
}

// checkEndingNamesCases checks that the verdict of a survey names each case that failed or, if none did, stayed open or has a
// warning. It returns all that follows the table.
func checkEndingNamesCases(t *testing.T, out string) string {
	t.Helper()
	table, ending, _ := strings.Cut(out, "\n\n")
	if strings.HasPrefix(ending, "FAIL: the lock fails without any fault") {
		return ending
	}
	verdicts := "INCONCLUSIVE"
	if strings.HasPrefix(ending, "FAIL") {
		verdicts = "FAIL"
	}
	for _, row := range regexp.MustCompile(`(?m)^(\S+) +`+verdicts).FindAllStringSubmatch(table, -1) {
		if !strings.Contains(ending, row[1]) {
			t.Errorf("the ending omits %s:\n%s", row[1], out)
		}
	}
	if strings.Contains(table, " WARNING ") && !strings.Contains(ending, "\nWarning: ") {
		t.Errorf("the ending omits the warning:\n%s", out)
	}
	return ending
}

// A lock that fails without faults fails in nearly every case, and in the same way.
func TestAllFaultsAfterAFaultlessFailure(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	out := string(runCheck(t, surveyArgs(adviceLocks+"lease-deleted.star --all-faults")...))
	checkEndingNamesCases(t, out)
	if n := strings.Count(out, " FAIL "); n < 10 {
		t.Errorf("want ten cases that fail, got %d:\n%s", n, out)
	}
	if n := strings.Count(out, "--tui"); n != 1 {
		t.Errorf("want one command for the one failure, got %d:\n%s", n, out)
	}
}

func TestFewerClientsAreAdvisedOnlyIfOneStillWaits(t *testing.T) {
	t.Parallel()
	for args, wantsAdvice := range map[string]bool{
		"queue --clients 2 --states 20":      false,
		"queue --clients 3 --states 100":     true,
		"semaphore --clients 3 --states 100": false,
	} {
		out := string(runCheck(t, strings.Fields(args+" --crash 1 --runs 1")...))
		if !strings.Contains(out, "state limit") || strings.Contains(out, "Fewer clients") != wantsAdvice {
			t.Errorf("%s: want a limit, and the advice to use fewer clients: %v, got\n%s", args, wantsAdvice, out)
		}
	}
}

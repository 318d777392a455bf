package main

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
)

const (
	slowestPackages = 10
	excerptLines    = 25
)

// follow prints a line for each package that ends, as "go test" does, after the whole output of its failed tests.
func follow(w io.Writer, events io.Reader) error {
	var r run
	return readEvents(events, func(e event) {
		if e.Action == textAction {
			fmt.Fprint(w, e.Output)
		}
		switch p := r.add(e); {
		case p == nil || p.action == "skip":
		case p.action == "pass":
			fmt.Fprintf(w, "ok  \t%s\t%.3fs\n", p.name, p.seconds)
		default:
			for _, t := range p.failedTests() {
				fmt.Fprint(w, t.output.String())
			}
			fmt.Fprint(w, p.output.String())
		}
	})
}

// failedTests returns the tests that have failed, and those that were running when their package crashed, timed out or was
// interrupted. It omits a test that has nothing to add to the failure of its subtest.
func (p *packageResult) failedTests() (failed []*testResult) {
	if p.action == "pass" {
		return nil
	}
	for _, t := range sortedValues(p.tests) {
		if wasRunning := t.action == "" && !t.isPaused; t.action == "fail" || wasRunning {
			failed = append(failed, t)
		}
	}
	isExplained := func(t *testResult) bool {
		isSubtest := func(other *testResult) bool { return strings.HasPrefix(other.name, t.name+"/") }
		hasOnlyResultLine := strings.Count(t.output.String(), "\n") <= 1
		return hasOnlyResultLine && slices.ContainsFunc(failed, isSubtest)
	}
	return slices.DeleteFunc(slices.Clone(failed), isExplained)
}

// summarize prints the slowest packages, the failures, and the number of tests with each result.
func summarize(w io.Writer, runs []*run) {
	printSlowest(w, runs)
	results := map[string]string{} // by package and test
	for _, r := range runs {
		for _, p := range sortedValues(r.packages) {
			printFailures(w, r, p)
			for _, t := range p.tests {
				isTopLevel := !strings.Contains(t.name, "/")
				if key := p.name + " " + t.name; isTopLevel && severity(t.action) > severity(results[key]) {
					results[key] = t.action
				}
			}
		}
	}
	counts := map[string]int{}
	for _, action := range results {
		counts[action]++
	}
	fmt.Fprintf(w, "\n%d passed, %d failed, %d skipped\n", counts["pass"], counts["fail"], counts["skip"])
}

// severity ranks the results of a test that is part of several runs.
func severity(action string) int { return slices.Index([]string{"", "skip", "pass", "fail"}, action) }

func printSlowest(w io.Writer, runs []*run) {
	type row struct {
		*packageResult
		run string
	}
	var rows []row
	for _, r := range runs {
		for _, p := range sortedValues(r.packages) {
			rows = append(rows, row{p, r.name})
		}
	}
	slices.SortStableFunc(rows, func(a, b row) int { return cmp.Compare(b.seconds, a.seconds) })
	fmt.Fprintln(w, "Slowest packages:")
	for _, row := range rows[:min(len(rows), slowestPackages)] {
		fmt.Fprintf(w, "%8.0f s  %s (%s)\n", row.seconds, row.name, row.run)
	}
}

func printFailures(w io.Writer, r *run, p *packageResult) {
	failed := p.failedTests()
	for _, t := range failed {
		t.printFailure(w, fmt.Sprintf("%s %s (%s)", p.name, t.name, r.name))
	}
	if failed == nil && (p.action == "fail" || p.action == "") { // as after an error of the compiler, or in TestMain
		p.printFailure(w, fmt.Sprintf("%s (%s)", p.name, r.name))
	}
}

func (r *result) printFailure(w io.Writer, title string) {
	label := "FAILED"
	if r.action == "" {
		label = "UNFINISHED"
	}
	fmt.Fprintf(w, "\n%s: %s\n", label, title)
	for _, line := range excerpt(r.output.String()) {
		fmt.Fprintln(w, "    "+strings.TrimSuffix(line, "\n"))
	}
}

// excerpt returns the last lines of an output. After a crash, those are unrelated stacks, so it returns the lines from the
// crash on.
func excerpt(output string) []string {
	lines := slices.Collect(strings.Lines(output))
	isCrash := func(line string) bool {
		return strings.HasPrefix(line, "panic: ") || strings.HasPrefix(line, "fatal error: ")
	}
	if start := slices.IndexFunc(lines, isCrash); start >= 0 {
		return lines[start:min(len(lines), start+excerptLines)]
	}
	return lines[max(0, len(lines)-excerptLines):]
}

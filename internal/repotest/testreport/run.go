package main

import (
	"bufio"
	"encoding/json"
	"io"
	"maps"
	"slices"
	"strings"

	"lockstep/internal/repotest/tier"
)

// An event is one line of the output of "go test -json"; see "go doc cmd/test2json" and "go help buildjson".
type event struct {
	Action      string
	Package     string
	Test        string
	Elapsed     float64 // in seconds
	Output      string
	Key         string // of an attribute
	ImportPath  string // of a package that is being built
	FailedBuild string // the ImportPath whose errors have failed Package
}

// textAction marks a line that is no event, such as one that make has printed.
const textAction = "text"

func readEvents(r io.Reader, handle func(event)) error {
	lines := bufio.NewScanner(r)
	lines.Buffer(nil, 1<<26)
	for lines.Scan() {
		var e event
		if json.Unmarshal(lines.Bytes(), &e) != nil || e.Action == "" {
			e = event{Action: textAction, Output: lines.Text() + "\n"}
		}
		handle(e)
	}
	return lines.Err()
}

// A run holds the results of one "go test" command.
type run struct {
	name        string
	packages    map[string]*packageResult
	buildOutput map[string]string // by import path
}

// A result is that of a test or of a package.
type result struct {
	name    string
	action  string // "pass", "fail" or "skip", or "" until it has ended
	seconds float64
	output  strings.Builder // without that of its subtests or tests
}

type packageResult struct {
	result
	tests map[string]*testResult
}

type testResult struct {
	result
	isReduced bool // it has left out cases, because it ran in the quick tier
	isPaused  bool // it waits for its turn to run in parallel
}

// add records an event, and returns the package that it has ended, or nil.
func (r *run) add(e event) (ended *packageResult) {
	if r.packages == nil {
		r.packages = map[string]*packageResult{}
		r.buildOutput = map[string]string{}
	}
	if e.Action == "build-output" {
		r.buildOutput[e.ImportPath] += e.Output
	}
	if e.Package == "" {
		return nil
	}
	p := r.packages[e.Package]
	if p == nil {
		p = &packageResult{name: e.Package, tests: map[string]*testResult{}}
		r.packages[e.Package] = p
	}
	if e.Test != "" {
		p.addToTest(e)
		return nil
	}
	if e.FailedBuild != "" {
		p.output.WriteString(r.buildOutput[e.FailedBuild])
	}
	if p.update(e); p.action == "" {
		return nil
	}
	return p
}

func (p *packageResult) addToTest(e event) {
	t := p.tests[e.Test]
	if t == nil {
		t = &testResult{name: e.Test}
		p.tests[e.Test] = t
	}
	switch e.Action {
	case "attr":
		t.isReduced = t.isReduced || e.Key == tier.ReducedAttribute
	case "pause", "cont":
		t.isPaused = e.Action == "pause"
	}
	t.update(e)
}

func (r *result) update(e event) {
	switch e.Action {
	case "pass", "fail", "skip":
		r.action = e.Action
		r.seconds = e.Elapsed
	case "output":
		if isFraming := strings.HasPrefix(e.Output, "=== "); !isFraming {
			r.output.WriteString(e.Output)
		}
	}
}

// sortedValues returns the values of a map in the order of their keys.
func sortedValues[T any](m map[string]T) (values []T) {
	for _, key := range slices.Sorted(maps.Keys(m)) {
		values = append(values, m[key])
	}
	return values
}

// incomplete returns the tests that have been skipped or reduced, also in a subtest, or have not ended, as their packages and
// a pattern for -run. It adds all tests of the packages in whole. A package that has failed may not have reached some tests, but its
// failure is reported anyway.
func (r *run) incomplete(whole []string) (packages []string, pattern string) {
	names := map[string]bool{}
	for _, p := range sortedValues(r.packages) {
		isNeeded := false
		for _, t := range p.tests {
			if t.action == "skip" || t.action == "" || t.isReduced || slices.Contains(whole, p.name) {
				top, _, _ := strings.Cut(t.name, "/")
				names[top] = true
				isNeeded = true
			}
		}
		if isNeeded {
			packages = append(packages, p.name)
		}
	}
	return packages, "^(" + strings.Join(slices.Sorted(maps.Keys(names)), "|") + ")$"
}

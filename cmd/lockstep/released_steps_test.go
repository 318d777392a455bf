package main

import (
	"bytes"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/cmd/lockstep/internal/export"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
	"lockstep/tui/uitest"
)

// stepsFile has a line for each lesson, with its defaults and with each listed value of a parameter. The line has the arguments
// of run, and after a tab the largest --from or --to that a release accepts with them.
const stepsFile = "testdata/released/steps.tsv"

func readReleasedSteps(t *testing.T) map[string]int {
	text, err := os.ReadFile(stepsFile)
	if err != nil {
		t.Fatal(err)
	}
	steps := map[string]int{}
	for line := range strings.Lines(string(text)) {
		args, last, _ := strings.Cut(strings.TrimSpace(line), "\t")
		if steps[args], err = strconv.Atoi(last); err != nil {
			t.Fatalf("%s: %v", stepsFile, err)
		}
	}
	return steps
}

// Every --from and --to that a release accepts for a lesson's name still works. An edition that has the last of those steps has
// the others too, so only that step is tried through the command. TestEveryStepIsDrawn covers the rest.
func TestReleasedSteps(t *testing.T) {
	tier.Slow(t)
	steps := readReleasedSteps(t)
	for _, args := range slices.Sorted(maps.Keys(steps)) {
		t.Run(args, func(t *testing.T) {
			last := steps[args]
			expectDrawing(t, "<svg", fmt.Sprintf("run %s --format svg --to %d", args, last))
			expectDrawing(t, "sequenceDiagram", fmt.Sprintf("run %s --format mermaid --from %d", args, last))
			if isLessonName := !strings.Contains(args, " "); isLessonName {
				expectDrawing(t, "sequenceDiagram", fmt.Sprintf("run %s --format mermaid --to %d", args, last))
				expectDrawing(t, "<svg", fmt.Sprintf("run %s --beside %[1]s --format svg --to %d", args, last))
			}
		})
	}
	if *release && !t.Failed() {
		recordSteps(t, steps)
	}
}

// expectDrawing runs a command line in this process, which is much faster than starting another.
func expectDrawing(t *testing.T, prefix, line string) {
	t.Helper()
	var out bytes.Buffer
	root := newRootCmd(&out)
	root.SetErr(io.Discard)
	root.SetArgs(strings.Fields(line))
	if err := root.ExecuteContext(t.Context()); err != nil {
		t.Errorf("%s: %v", line, err)
	} else if !strings.HasPrefix(out.String(), prefix) {
		t.Errorf("%s: the output does not start with %q", line, prefix)
	}
}

// recordSteps raises the released numbers to those of this build, and writes them.
func recordSteps(t *testing.T, steps map[string]int) {
	for _, name := range scenarios.Names() {
		latest := uitest.Record(t, name)
		steps[name] = max(steps[name], len(latest.Stops()))
		for _, p := range latest.Plan.Scenario.Params {
			for _, value := range p.Choices() {
				if value != fmt.Sprint(p.Default) {
					args := fmt.Sprintf("%s --set %s=%s", name, p.Name, value)
					steps[args] = max(steps[args], len(uitest.Record(t, name, p.Name, value).Stops()))
				}
			}
		}
	}
	var text []byte
	for _, args := range slices.Sorted(maps.Keys(steps)) {
		text = fmt.Appendf(text, "%s\t%d\n", args, steps[args])
	}
	if err := os.WriteFile(stepsFile, text, 0o666); err != nil {
		t.Fatal(err)
	}
}

// Both formats can draw each step of each edition of each lesson.
func TestEveryStepIsDrawn(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, name := range scenarios.Names() {
		for edition := 1; edition <= scenarios.LatestEdition(name); edition++ {
			rec := uitest.RecordEdition(t, name, edition)
			for step := 1; step <= len(rec.Stops()); step++ {
				var picture, diagram strings.Builder
				if err := export.SVG(&picture, step, rec); err != nil || !strings.Contains(picture.String(), `class="client`) {
					t.Errorf("%s, edition %d, step %d: got a picture without clients, and the error %v", name, edition, step, err)
				}
				if err := export.Mermaid(&diagram, rec, step, step); err != nil || !strings.Contains(diagram.String(), "participant") {
					t.Errorf("%s, edition %d, step %d: got a diagram without participants, and the error %v", name, edition, step, err)
				}
			}
		}
	}
}

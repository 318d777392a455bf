package program

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/program/judge"
	"lockstep/internal/repotest/tier"
)

func TestFindingsDoNotHideEverydayBugs(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	command, _ := buildFiles(t, "go", withAdapter(t, "go", "testdata/everyday/main.go"), false)
	const clean, herd, polls, deaf = "No violation", "herd effect", "It polls", "No call of try gave up"
	for _, c := range []struct {
		variant, want string
		unwanted      []string
	}{
		{"none", clean, []string{herd, polls, deaf, "Finding"}},
		{"herd", herd, []string{polls, deaf}},
		{"spin", polls, []string{herd}},
		{"deaf", deaf, []string{herd}},
		{"barge", "Finding", []string{clean}},
	} {
		t.Run(c.variant, func(t *testing.T) {
			t.Parallel()
			o := options(command[0], c.variant)
			o.Runs = 2 * shortSearch // a chosen number is not cut short on a slow machine
			o.Patience = 4 * time.Second
			o.Hold = DefaultHold
			out := mustCheck(t, o)
			if out.Finding == nil {
				t.Error("found no violation, want a znode that is left behind")
			}
			got := fmt.Sprint(out.WithoutFaults().Lines)
			says := func(text string) bool { return strings.Contains(got, text) }
			if !says(c.want) || slices.ContainsFunc(c.unwanted, says) {
				t.Errorf("got %s, want %q and none of %q", got, c.want, c.unwanted)
			}
		})
	}
}

func TestWithoutFaultsNeedsEvidence(t *testing.T) {
	clean := &result{steps: mustParse(t, "1o,1a")}
	crashed := &result{steps: mustParse(t, "1o,1a,1C")}
	unfinished := &result{steps: clean.steps, abandoned: "stopped"}
	suspect := &result{steps: mustParse(t, "1o,1a,1L"), verdict: judge.RecordVerdict{Violation: &judge.Violation{Property: judge.Exclusion}}}
	for _, c := range []struct {
		name string
		runs []*result
		want []string
	}{
		{"no runs", nil, nil},
		{"only faults", []*result{crashed}, nil},
		{"mostly unfinished", []*result{clean, unfinished, unfinished}, nil},
		{"an unconfirmed violation", []*result{clean, clean, suspect}, nil},
		{"clean", []*result{clean, clean, crashed}, []string{"No violation in 2 schedules."}},
	} {
		var out CheckResult
		for _, r := range c.runs {
			out.add(r)
		}
		if got := out.WithoutFaults().Lines; !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

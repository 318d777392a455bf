package program

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/check/faultbudget"
	"lockstep/internal/program/judge"
	"lockstep/internal/repotest/tier"
	"lockstep/trace"
)

// Package locktest tests the rules for an outage, a partition, a delete and a joint start in virtual time. These tests cover what
// only a process has: its TCP connections, its library and its report.

func TestProductionFaultsInProcesses(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const leads = "1o,2o,1a,1s,1s,1s,2a,2s,2s,2s,2s,"
	for _, c := range []struct {
		file, schedule string // without a schedule, the check injects no fault
		want           judge.Symptom
		says           []string
	}{
		{"startup-race", "", judge.CreateRace, []string{"open failed", "had created it first", "startup-race.py:10", "treat NodeExists"}},
		{"queued-at-open", "1o", judge.Orphan, []string{"open created /turns/t-0000000000", "queued-at-open.py:11", "Create the znode in acquire"}},
		{"vanished-first", "", judge.VanishedChild, []string{"was deleted before", "vanished-first.py:16", "List the children again"}},
		{"steps-down-late", leads + "1P", judge.HoldsWhileCut, []string{"still answered yes", "SUSPENDED"}},
		{"election", leads + "1P", "", nil},
	} {
		if c.want == "" && !*all { // its replays take half a minute
			continue
		}
		t.Run(c.file, func(t *testing.T) {
			t.Parallel()
			o := caseOptions(t, c.file)
			o.Budget, o.Runs, o.Patience = new(faultbudget.Budget), 24, 3*time.Second
			if c.schedule != "" {
				o.Schedule, o.Runs = mustParse(t, c.schedule), 1
			}
			out := mustCheck(t, o)
			if c.want == "" {
				expect(t, out, "", "")
				return
			}
			i := slices.Index(symptomsOf(out), c.want)
			if i < 0 {
				t.Fatalf("found %q, want %q", symptomsOf(out), c.want)
			}
			f := out.Findings[i]
			got := fmt.Sprint(f.Explanation(), f.Source.Listing(), f.Fix())
			for _, want := range c.says {
				if !strings.Contains(got, want) || f.Lesson() == "" {
					t.Errorf("got %s with the lesson %q, want %q and a lesson", got, f.Lesson(), want)
				}
			}
		})
	}
}

func TestSerialSearchTriesFewSlowProbes(t *testing.T) {
	create := site{call: trace.Acquiring, op: trace.Create, nth: 1}
	list := site{call: trace.Acquiring, op: trace.GetChildren, nth: 1}
	remove := site{call: trace.Releasing, op: trace.Delete, nth: 1}
	cov := newCoverage((&Options{Clients: 3}).siteFaults())
	cov.sites = []site{create, list, remove}
	cov.holds = []site{{route: brokenHold}}
	count := func(a action) int {
		return len(slices.DeleteFunc(cov.probes(), func(p probe) bool { return p.action != a }))
	}
	if got := [3]int{count(outage), count(partition), count(lateRetry)}; got != [3]int{7, 2, 4} {
		t.Errorf("overlapping runs have %v outages, partitions and late retries", got)
	}
	cov.isSerial = true
	if got := [3]int{count(outage), count(partition), count(lateRetry)}; got != [3]int{2, 1, 2} {
		t.Errorf("serial runs have %v outages, partitions and late retries", got)
	}
	for _, p := range cov.probes() {
		cov.passes[p]++
	}
	if got, want := fmt.Sprint(cov.describe()), "outage: at only 2 of 7, to save time"; !strings.Contains(got, want) {
		t.Errorf("got %s, want %q", got, want)
	}
}

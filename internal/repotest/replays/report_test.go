package replays

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"text/tabwriter"
)

const (
	// minShare is the percentage of the counterexamples that must reproduce, among those that are not refused.
	minShare = 95
	// minFaultyRuns is the number of runs with a client fault that all the seeds must give, without the refused ones.
	minFaultyRuns = 500
)

type status int

const (
	noRun status = iota // the checker found no counterexample, or none that is new
	reproduced
	differed
	refused
)

// A result is what became of one case.
type result struct {
	status         status
	cause          string // of a difference or a refusal
	replies        int
	hasClientFault bool
	isEnsemble     bool
}

// A tally collects the results of a group.
type tally struct {
	group
	chosen, total int // numbers of cases

	mu      sync.Mutex
	results []result
}

func (g *tally) add(r result) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.results = append(g.results, r)
}

func (g *tally) count(matches func(result) bool) (n int) {
	for _, r := range g.results {
		if matches(r) {
			n++
		}
	}
	return n
}

func (g *tally) with(s status) int { return g.count(func(r result) bool { return r.status == s }) }
func (g *tally) faultyRuns() int   { return g.count(func(r result) bool { return r.hasClientFault }) }

// describe returns the number of results that have a status, and their causes.
func (g *tally) describe(s status) string {
	causes := map[string]int{}
	for _, r := range g.results {
		if r.status == s {
			causes[r.cause]++
		}
	}
	var parts []string
	for _, cause := range slices.Sorted(maps.Keys(causes)) {
		parts = append(parts, fmt.Sprint(causes[cause], " ", cause))
	}
	if parts == nil {
		return "0"
	}
	return strings.Join(parts, ", ")
}

type report struct{ groups []*tally }

func (r *report) addGroup(g group, chosen, total int) *tally {
	added := &tally{group: g, chosen: chosen, total: total}
	r.groups = append(r.groups, added)
	return added
}

func (r *report) String() string {
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "group\tcases\tno run\treproduced\tdiffered\trefused\tclient fault\tensemble\treplies")
	for _, g := range r.groups {
		replies := 0
		for _, res := range g.results {
			replies += res.replies
		}
		ensembles := g.count(func(r result) bool { return r.isEnsemble })
		fmt.Fprintf(w, "%s\t%d of %d\t%d\t%d\t%s\t%s\t%d\t%d\t%d\n", g.name, len(g.results), g.total, g.with(noRun),
			g.with(reproduced), g.describe(differed), g.describe(refused), g.faultyRuns(), ensembles, replies)
	}
	w.Flush()
	return b.String()
}

// unmetDemands checks the counts. It passes over a group of which -run has selected only some cases.
func (r *report) unmetDemands() (errs []error) {
	var agreeing, followed, faultyRuns, wholeGroups, tried int
	for _, g := range r.groups {
		tried += len(g.results)
		if len(g.results) < g.chosen {
			continue
		}
		if g.chosen == g.total {
			wholeGroups++
		}
		if g.with(reproduced) == 0 {
			errs = append(errs, fmt.Errorf("no run of the group %s reproduced", g.name))
		}
		switch g.demand {
		case allReproduce:
			if g.with(reproduced) < g.chosen {
				errs = append(errs, fmt.Errorf("%d of the %d %s reproduced, want all", g.with(reproduced), g.chosen, g.name))
			}
		case mostReproduce:
			agreeing += g.with(reproduced)
			followed += g.with(reproduced) + g.with(differed)
		case enoughFaults:
			faultyRuns += g.faultyRuns()
		}
	}
	if tried == 0 {
		errs = append(errs, errors.New("no case has that name"))
	}
	if 100*agreeing < minShare*followed {
		errs = append(errs, fmt.Errorf("%d of %d counterexamples reproduced, want at least %d %%", agreeing, followed, minShare))
	}
	if wholeGroups == len(groups) && faultyRuns < minFaultyRuns {
		errs = append(errs, fmt.Errorf("the server followed %d runs with a client fault, want at least %d", faultyRuns, minFaultyRuns))
	}
	return errs
}

func TestDemandsCanFail(t *testing.T) {
	good := result{status: reproduced, hasClientFault: true}
	many := func(n int, r result) []result { return slices.Repeat([]result{r}, n) }
	for _, test := range []struct {
		changed demand
		results []result
		want    string
	}{
		{mostReproduce, append(many(95, good), many(5, result{status: differed})...), ""},
		{mostReproduce, append(many(94, good), many(6, result{status: differed})...), "want at least 95 %"},
		{mostReproduce, append(many(1, good), many(9, result{status: refused})...), ""},
		{mostReproduce, many(3, result{status: noRun}), "no run of the group"},
		{mostReproduce, nil, "no run of the group"},
		{allReproduce, []result{good, {status: refused}}, "want all"},
		{enoughFaults, append(many(249, good), many(9, result{status: reproduced})...), "498 runs with a client fault"},
	} {
		var r report
		for _, g := range groups {
			results := many(minFaultyRuns, good)
			if g.demand == test.changed {
				results = test.results
			}
			r.addGroup(g, len(results), len(results)).results = results
		}
		errs := r.unmetDemands()
		if (errs == nil) != (test.want == "") || !strings.Contains(fmt.Sprint(errs), test.want) {
			t.Errorf("got %v, want %q, for\n%v", errs, test.want, &r)
		}
	}
}

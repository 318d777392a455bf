package releasecost

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	"lockstep/internal/recipe"
	"lockstep/internal/repotest/randomrun"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
)

func barsOf(t *testing.T, rec *scenarios.Recording) *Run {
	t.Helper()
	r, err := Of(t.Context(), rec.Trace)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func recordSource(t *testing.T, source string) *scenarios.Recording {
	t.Helper()
	s, err := scenarios.Parse("test.yaml", []byte(source))
	if err != nil {
		t.Fatal(err)
	}
	plan, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	rec, err := scenarios.Record(t.Context(), plan, 1, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return rec
}

// countByEvent returns the cost before the first release and after each, without the trace's counts or landmarks.
func countByEvent(t *trace.Trace) []Cost {
	costs := []Cost{{}}
	c := t.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		for _, change := range e.Changes {
			if p, ok := change.(*trace.ProcChange); ok && p.Old.Phase != trace.Releasing && p.New.Phase == trace.Releasing {
				costs = append(costs, Cost{})
			}
		}
		switch last := &costs[len(costs)-1]; {
		case e.Kind != trace.Send:
		case e.Msg.Class == trace.Request:
			last.Requests++
			last.Messages++
		case e.Msg.Class == trace.Reply:
			last.Messages++
		case e.Msg.Class == trace.Notice:
			last.Notifications++
			last.Messages++
		}
	}
	return costs
}

// The random scenarios have faults, and cover every bundled lock of each service, including the semaphores.
func TestBarsAddUpToTotals(t *testing.T) {
	seeds := tier.Sample(t, 2, tier.Range(0, 19), "bars")
	bars := 0
	for i, lockRecipe := range randomrun.Locks() {
		for _, seed := range seeds {
			source := randomrun.Scenario(uint64(100*i+seed), []*recipe.Recipe{lockRecipe})
			rec := recordSource(t, source)
			r := barsOf(t, rec)
			bars += len(r.Bars)
			beforeReleases := r.TotalAfter(0)
			parts := []Cost{beforeReleases}
			for _, b := range r.Bars {
				parts = append(parts, b.Cost)
			}
			if want := countByEvent(rec.Trace); !slices.Equal(parts, want) {
				t.Fatalf("got %v, want %v for\n%s", parts, want, source)
			}
			want := CostOf(rec.Result)
			if r.Total != want || beforeReleases.minus(r.Other) != r.Join {
				t.Fatalf("%+v does not add up to %v for\n%s", r, want, source)
			}
		}
	}
	if runs := len(seeds) * len(randomrun.Locks()); bars < runs {
		t.Errorf("only %d bars in %d runs", bars, runs)
	}
}

func TestHerdFallsAndQueueIsFlat(t *testing.T) {
	const n = 20
	herd, queue := barsOf(t, uitest.Record(t, "herd", "n", "20")), barsOf(t, uitest.Record(t, "queue", "n", "20"))
	for i := range n - 1 {
		waiters := n - 1 - i
		if herd.Bars[i].Cost != (Cost{2 * waiters, waiters, 5 * waiters}) || queue.Bars[i].Cost != (Cost{2, 1, 5}) {
			t.Errorf("%d waiters: herd %v, queue %v", waiters, herd.Bars[i], queue.Bars[i])
		}
	}
	if herd.JoinLabel() != "joining took 39" || queue.JoinLabel() != "joining took 59" {
		t.Errorf("got %q and %q", herd.JoinLabel(), queue.JoinLabel())
	}
}

func TestRejoiningIsNotCalledJoining(t *testing.T) {
	rec := recordSource(t, "title: Rounds\nlock: queue\nprocesses: 3\njob: {rounds: 2, hold: 200ms}\nscript:\n  - start: all\n  - until: everybody done\n")
	if got, want := barsOf(t, rec).JoinLabel(), "8 before release 1"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestMovesAreNotCalledJoining(t *testing.T) {
	const allWait, someWait = 104, 61 // event numbers in the lesson
	for _, test := range []struct {
		event      int
		move, want string
	}{
		{allWait, "give+up+c3", "joining took 14; other: 3"},
		{allWait, "crash+c3", "joining took 14; other: 2"},
		{allWait, "close+c3", "joining took 14; other: 2"},
		{allWait, "delete+/lock/lock-0000000002", "joining took 14; other: 3"},
		{someWait, "give+up+c2", "17 before release 1"}, // other clients join afterwards
	} {
		link := fmt.Sprintf("lesson=queue,edition=2,move=%d+do+%s", test.event, test.move)
		rec, _, err := scenarios.OpenLink(t.Context(), link, nil)
		if err == nil {
			rec, err = rec.Branch(t.Context(), rec.FinishMove(), nil)
		}
		if err != nil {
			t.Fatalf("%s: %v", link, err)
		}
		r := barsOf(t, rec)
		if got := r.JoinLabel(); got != test.want {
			t.Errorf("%s: got %q, want %q", link, got, test.want)
		}
		if r.TotalAfter(0).minus(r.Other) != r.Join {
			t.Errorf("%s: the parts of %+v do not add up", link, r)
		}
	}
}

func TestColumnsHideNoPeak(t *testing.T) {
	const releases = 23
	for peak := range releases {
		r := &Run{Bars: make([]Bar, releases)}
		r.Bars[peak].Requests = 9
		for limit := 1; limit <= releases+1; limit++ {
			if columns := r.Columns(limit); len(columns) != min(limit, releases) || Tallest(columns).Requests != 9 {
				t.Fatalf("peak %d in %d columns: %v", peak, limit, columns)
			}
		}
	}
}

func TestRatio(t *testing.T) {
	for want, messages := range map[string][2]int{
		"a needs 23.0× as many messages as b: 25,150 vs. 1,095.": {25150, 1095},
		"b needs 1.3× as many messages as a: 8 vs. 6.":           {6, 8},
		"a needs as many messages as b: 7 vs. 7.":                {7, 7},
		"b needs 1 more message than a: 101 vs. 100.":            {100, 101},
		"a needs 1,005 more messages than b: 1,005 vs. 0.":       {1005, 0},
	} {
		if got, _, _ := Ratio(Total{"a", Cost{Messages: messages[0]}}, Total{"b", Cost{Messages: messages[1]}}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// With fewer requests, a lock can still need more messages.
func TestRatioRanksByMessages(t *testing.T) {
	_, brief, full := Ratio(Total{"a", Cost{1200, 0, 2400}}, Total{"b", Cost{1000, 2800, 4800}})
	const want = "These include 1,000 vs. 1,200 requests and 2,800 vs. 0 notifications.\n" +
		"These include 1,000 vs. 1,200 requests, their replies, and 2,800 vs. 0 notifications."
	if got := brief + "\n" + full; got != want {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}

func TestCancellation(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := Of(ctx, uitest.Record(t, "herd").Trace); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want %v", err, context.Canceled)
	}
}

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

func TestSitesAreCovered(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	command, _ := build(t, "go", true)
	queueSites := []string{"create #1 of acquire", "getChildren #1 of acquire", "exists #1 of acquire", "delete #1 of release",
		"getChildren #2 of acquire"}
	lossSites := []string{"create #1 of acquire on a free lock", "getChildren #1 of acquire on a free lock",
		"delete #1 of a release without a waiter", "delete #1 after try has timed out"}
	for _, c := range []struct {
		name   string
		budget *faultbudget.Budget
		faults []string
	}{
		{"by default", nil, []string{"lost-request", "lost-reply", "burst", "expiry-between-requests", "lost-connection",
			"late-retry", "partition", "delete", "outage"}},
		{"with a fault flag", &faultbudget.Budget{faultbudget.Crash: 1, faultbudget.LostReply: 1}, []string{"crash", "lost-reply", "late-retry"}},
		{"with several lost requests", &faultbudget.Budget{faultbudget.LostRequest: 2}, []string{"lost-request", "burst", "late-retry"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			o := options(command[0], "correct")
			o.Budget = c.budget
			if c.budget != nil {
				o.Runs = 3 * shortSearch
			}
			out := mustCheck(t, o)
			expect(t, out, "", "")
			if got := fmt.Sprint(out.coverage.sites); got != fmt.Sprint(queueSites) {
				t.Errorf("found the sites %s, want %s", got, queueSites)
			}
			if got := fmt.Sprint(slices.Concat(out.coverage.uncontended, out.coverage.cleanups)); got != fmt.Sprint(lossSites) {
				t.Errorf("found the further sites %s, want %s", got, lossSites)
			}
			var faults []string
			for _, row := range out.Report(nil, nil).Sites {
				faults = append(faults, row.Fault)
				if row.Fault == "expiry-between-requests" { // it has other sites; see TestEveryGapIsProbed
					continue
				}
				reached := row.Covered
				if row.Fault == "burst" { // the lock retries forever
					reached = len(row.Outlasted)
				}
				const writes = 5 // a create and a delete with and without contention, and the delete after a timeout
				want := len(queueSites)
				switch row.Fault {
				case "outage": // and in the hold, with and without a release
					want += len(lossSites) + writes + 2
				case "late-retry": // after a lost request, a lost reply, or each in turn
					want = writes
					if c.budget == nil {
						want *= 2
					}
				case "partition", "delete":
					want = 2
				case "lost-request", "lost-reply":
					want += len(lossSites)
				case "lost-connection": // during the hold
					want = 1
				}
				if reached != want {
					t.Errorf("got %+v, want every site", row)
				}
			}
			if !slices.Equal(faults, c.faults) {
				t.Errorf("the sites got %q, want %q", faults, c.faults)
			}
			for p, losses := range out.coverage.outlasted {
				if c.budget != nil && losses != c.budget[faultbudget.LostRequest] {
					t.Errorf("the burst at %v lost %d requests", p.site, losses)
				}
			}
		})
	}
	t.Run("a short search says what it has missed", func(t *testing.T) {
		t.Parallel()
		o := options(command[0], "correct")
		o.Runs = 1
		got := fmt.Sprint(mustCheck(t, o).Details())
		for _, want := range []string{"burst: at 0 of 5, but not at create #1 of acquire", "an outage longer than"} {
			if !strings.Contains(got, want) {
				t.Errorf("the details lack %q: %s", want, got)
			}
		}
	})
}

func TestBurstsUseUpRetries(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	command, _ := build(t, "go", true)
	for _, c := range []struct {
		variant string
		want    judge.Property
		says    string
	}{
		{"two-retries+optimist", judge.Exclusion, "requests in a row"},
		{"two-retries", judge.Cleanup, "acquire does not return on c"}, // the znode that it leaves blocks another client
		{"two-retries+cleans-up", "", ""},
		{"slow-retry", "", "may have been hanging or only backing off"},
	} {
		t.Run(c.variant, func(t *testing.T) {
			t.Parallel()
			o := options(command[0], c.variant)
			o.Runs, o.Patience = shortSearch, 4*time.Second
			out := mustCheck(t, o)
			got, said := judge.Property(""), fmt.Sprint(out.doubts())
			if f := out.Finding; f != nil {
				got, said = f.violation.Property, fmt.Sprint(f.Explanation())
				if replay := mustParse(t, f.Schedule.String()); !replay.has(burst) {
					t.Errorf("the schedule %v has no burst", replay)
				}
			}
			if got != c.want || !strings.Contains(said, c.says) {
				t.Errorf("found %q with %s, want %q with %q", got, said, c.want, c.says)
			}
		})
	}
}

func TestWrappersOfCurator(t *testing.T) {
	if !*all {
		t.Skip("run make long SUITE=programs; TestBurstsUseUpRetries has the same wrappers in Go")
	}
	t.Parallel()
	command, _ := build(t, "java", true)
	for wrapper, want := range map[string]judge.Property{"optimist": judge.Exclusion, "careful": ""} {
		t.Run(wrapper, func(t *testing.T) {
			t.Parallel()
			expect(t, mustCheck(t, options(slices.Concat(command, []string{"CuratorLock", wrapper})...)), want, "")
		})
	}
}

func TestLengthOfBurst(t *testing.T) {
	for _, c := range []struct {
		why             string
		losses, planned int
		elapsed         time.Duration
		over            bool
	}{
		{"a fifth retry is lost too", 5, 0, 20 * time.Second, false},
		{"a sixth retry gets through", 6, 0, 7 * time.Second, true},
		{"quick retries go on", 11, 0, 2 * time.Second, false},
		{"but not forever", 12, 0, 2 * time.Second, true},
		{"long backoffs end a burst early", 4, 0, 30 * time.Second, true},
		{"a replay ignores time", 8, 9, time.Minute, false},
		{"a replay loses no more", 2, 2, 0, true},
	} {
		if got := isBurstOver(c.losses, c.planned, toTicks(c.elapsed), c.elapsed); got != c.over {
			t.Errorf("%s: over = %v", c.why, got)
		}
	}
}

func TestProbeIsRepeatedUntilItFires(t *testing.T) {
	p := probe{site{call: trace.Acquiring, op: trace.Create, nth: 1}, loseReply}
	cov := newCoverage([]action{loseReply})
	cov.sites = []site{p.site}
	attempts := 1
	for cov.add(&tour{probe: p}, new(result)) {
		attempts++
	}
	if missed := cov.report()[0].Missed; attempts != maxAttempts || len(missed) != 1 {
		t.Errorf("after %d attempts, the missed sites are %q", attempts, missed)
	}
}

func TestBurstCoversSiteOnlyIfRetriesRunOut(t *testing.T) {
	p := probe{site{call: trace.Acquiring, op: trace.Create, nth: 1}, burst}
	for _, c := range []struct {
		schedule    string
		usedUp      bool
		want, wrong string // parts of the details
	}{
		{"1o,1a,1B4create", true, "burst: at 1 of 1.", "still retrying"},
		{"1o,1a,1B6create", false, "again with --lost-request 15", "at 1 of 1"},
		{"1o,1a,1B15create", false, "allow it fewer retries", "--lost-request 15"},
	} {
		out := &CheckResult{coverage: newCoverage([]action{burst})}
		out.coverage.sites = []site{p.site}
		r := &result{steps: mustParse(t, c.schedule), verdict: judge.RecordVerdict{RetriesUsedUp: c.usedUp}}
		out.add(r)
		out.coverage.add(&tour{probe: p, fired: true}, r)
		if got := fmt.Sprint(out.Details()); !strings.Contains(got, c.want) || strings.Contains(got, c.wrong) {
			t.Errorf("%s: got %s, want %q and not %q", c.schedule, got, c.want, c.wrong)
		}
		if got := fmt.Sprint(out.Cases()); strings.Contains(got, "not used up") == c.usedUp {
			t.Errorf("%s: the score card is %s", c.schedule, got)
		}
	}
}

package program

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/check/faultbudget"
	"lockstep/internal/program/judge"
	"lockstep/internal/repotest/tier"
	"lockstep/trace"
)

// buildTicket builds the lock in testdata/ticket, and returns the program.
func buildTicket(t *testing.T) string {
	command, _ := buildFiles(t, "go", withAdapter(t, "go", "testdata/ticket/lock.go"), false)
	return command[0]
}

func TestExpiryBetweenAnyTwoRequests(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	program := buildTicket(t)
	expiredWaiter := []judge.Symptom{judge.ExpiredWaiter}
	for checks, want := range map[string][]judge.Symptom{"never": expiredWaiter, "first": expiredWaiter, "later": expiredWaiter, "always": nil} {
		t.Run(checks, func(t *testing.T) {
			t.Parallel()
			o := options(program, checks)
			o.Runs = 2 * shortSearch // enough to probe every gap
			out := mustCheck(t, o)
			if got := symptomsOf(out); !slices.Equal(got, want) {
				t.Fatalf("found %q, want %q", got, want)
			}
			if out.coverage.lacksAddresses() {
				t.Error("three addresses were taken for too few")
			}
			if want != nil {
				o.Schedule = mustParse(t, out.Finding.Schedule.String())
				expect(t, mustCheck(t, o), judge.Exclusion, "session-expiry")
			}
		})
	}
}

// onlyExpiry spares the ticket lock an outage, in which CreateProtectedEphemeralSequential leaves its znode behind.
var onlyExpiry = &faultbudget.Budget{faultbudget.Expiry: 1}

// TestUnseenMissOfGap checks a lock whose library fails the request after the gap without sending it, the first time.
func TestUnseenMissOfGap(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	program := buildTicket(t)
	for _, isolate := range []bool{false, true} {
		t.Run(fmt.Sprint("isolate=", isolate), func(t *testing.T) {
			t.Parallel()
			marker := filepath.Join(t.TempDir(), "missed")
			o := options(program, "later", marker)
			o.Isolate, o.Runs = isolate, 2*shortSearch
			o.Budget = onlyExpiry
			if got := symptomsOf(mustCheck(t, o)); !slices.Equal(got, []judge.Symptom{judge.ExpiredWaiter}) {
				t.Errorf("found %q", got)
			}
			if _, err := os.Stat(marker); err != nil {
				t.Errorf("no request has failed: %v", err)
			}
		})
	}
}

func TestEveryGapIsProbed(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	program := buildTicket(t)
	gaps := []string{"create #1 of acquire on a free lock", "create #2 of acquire on a free lock", "create #1 of acquire",
		"create #2 of acquire", "getChildren #1 of acquire", "getData #1 of acquire", "notification #1 of acquire"}
	for _, budget := range []*faultbudget.Budget{nil, {faultbudget.Expiry: 1}} {
		o := options(program, "always")
		o.Budget, o.Runs = budget, 2*shortSearch
		cov := mustCheck(t, o).coverage
		if got := fmt.Sprint(cov.gaps); got != fmt.Sprint(gaps) {
			t.Errorf("found the gaps %s, want %s", got, gaps)
		}
		for _, at := range cov.gaps {
			if cov.attempts[probe{at, expireInGap}] == 0 {
				t.Errorf("with the budget %v, no expiry followed %v", budget, at)
			}
		}
	}
}

func TestMissedGapIsTriedAgain(t *testing.T) {
	missed := result{missedGap: true}
	violating := result{missedGap: true, verdict: judge.RecordVerdict{Violation: new(judge.Violation)}}
	for _, results := range [][]result{{{}}, {missed, {}}, {missed, violating}, slices.Repeat([]result{missed}, maxGapAttempts)} {
		attempts := 0
		hitGap(func() *run {
			attempts++
			return &run{result: results[min(attempts, len(results))-1]}
		})
		if attempts != len(results) {
			t.Errorf("made %d attempts, want %d", attempts, len(results))
		}
	}
}

func TestGapNeedsSeveralPasses(t *testing.T) {
	p := probe{site{call: trace.Acquiring, op: trace.Create, nth: 1}, expireInGap}
	clean, missed := result{}, result{missedGap: true}
	for name, c := range map[string]struct {
		results []result
		covered int
	}{
		"clean":         {slices.Repeat([]result{clean}, gapPasses), 1},
		"missed first":  {append([]result{missed, missed}, slices.Repeat([]result{clean}, gapPasses)...), 1},
		"always missed": {slices.Repeat([]result{missed}, maxGapAttempts), 0},
		"exit":          {[]result{{exit: errors.New("exit status 1")}}, 1},
		"abandoned":     {[]result{{abandoned: "stopped"}}, 0},
	} {
		cov := newCoverage([]action{expireInGap})
		cov.gaps = []site{p.site}
		for i, r := range c.results {
			if got, want := cov.add(&tour{probe: p, fired: true}, &r), i < len(c.results)-1; got != want {
				t.Errorf("%s: after run %d, needsAnother = %v", name, i+1, got)
			}
		}
		if row := cov.report()[0]; row.Covered != c.covered {
			t.Errorf("%s: got %+v, want %d covered", name, row, c.covered)
		}
	}
}

// The lock checks that the znode is its own and then deletes it, by which time it may be its successor's.
func TestExpiryInRelease(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	command, _ := build(t, "go", true)
	o := options(command[0], "single+ensemble")
	o.Runs = defaultRuns
	out := mustCheck(t, o)
	if got := symptomsOf(out); !slices.Equal(got, []judge.Symptom{judge.Theft}) || !out.Finding.Schedule.has(expire) {
		t.Fatalf("found %q, want a foreign delete after an expiry", got)
	}
	if gaps := fmt.Sprint(out.coverage.gaps); !strings.Contains(gaps, "exists #1 of release") {
		t.Errorf("the gaps lack that of release: %s", gaps)
	}
}

func TestEachSessionExpiresAlone(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for listensTo, want := range map[string][]judge.Symptom{"data": {judge.KeepsHolding}, "lock": nil} {
		t.Run(listensTo, func(t *testing.T) {
			t.Parallel()
			o := caseOptions(t, "two-sessions", listensTo)
			o.Runs = 2 * shortSearch
			o.Patience = 4 * time.Second
			out := mustCheck(t, o)
			if got := symptomsOf(out); !slices.Equal(got, want) {
				t.Fatalf("found %q, want %q", got, want)
			}
			if gaps := fmt.Sprint(out.coverage.gaps); !strings.Contains(gaps, "session 1 alone") || !strings.Contains(gaps, "session 2 alone") {
				t.Errorf("the gaps lack a session: %s", gaps)
			}
			if want == nil {
				return
			}
			o.Schedule = mustParse(t, out.Finding.Schedule.String())
			if got := reportOf(mustCheck(t, o)); !strings.Contains(got, "only one of them had expired") {
				t.Errorf("the replay does not name the session: %s", got)
			}
		})
	}
}

func TestTooFewAddresses(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	t.Run("every gap is missed", func(t *testing.T) {
		t.Parallel()
		o := options(buildTicket(t), "later+one-address")
		o.Budget, o.Runs = onlyExpiry, 2*shortSearch
		out := mustCheck(t, o)
		if err := out.Err(); err == nil || !strings.Contains(err.Error(), "address, address, address") {
			t.Errorf("got the error %v, want the edit", err)
		}
		if got := reportOf(out); !strings.Contains(got, "expiry-between-requests: at 0 of 7") {
			t.Errorf("some gap counts as covered: %s", got)
		}
	})
	t.Run("a retry reaches the new session", func(t *testing.T) {
		t.Parallel()
		command, _ := build(t, "go", true)
		o := options(command[0], "correct")
		o.Budget = &faultbudget.Budget{faultbudget.Expiry: 1}
		o.Runs = shortSearch
		if out := mustCheck(t, o); out.Finding != nil || out.Err() != nil {
			t.Errorf("got %s and the error %v", out.Verdict(), out.Err())
		}
	})
}

func TestGapAfterPauseOfLibrary(t *testing.T) {
	request := func(op trace.Op, nth int) message {
		return message{site: site{call: trace.Acquiring, op: op, nth: nth}, request: requestKind{op: op}}
	}
	list, create, watch := request(trace.GetChildren, 1), request(trace.Create, 1), request(trace.Exists, 1)
	faultless := new(tour)
	faultless.messages[1] = []message{list, create, request(trace.GetChildren, 2), watch}
	paused := func(sequel message) reconnection { return reconnection{paused: true, sequel: sequel.request} }
	for _, c := range []struct {
		name    string
		gap     message
		seen    reconnection
		covered bool
	}{
		{"the call fails", list, paused(message{}), false},
		{"the call cleans up", list, paused(request(trace.Delete, 1)), false},
		{"the call retries", list, paused(create), true},
		{"the call may have started over", create, paused(list), false},
		{"the call fails without a pause", list, reconnection{reopened: true}, true},
		{"the library is another one", list, reconnection{}, true},
	} {
		out := &CheckResult{coverage: newCoverage([]action{expireInGap})}
		cov := &out.coverage
		cov.tour = faultless
		cov.gaps = []site{c.gap.site}
		probed := &tour{probe: probe{c.gap.site, expireInGap}, fired: true}
		for cov.add(probed, &result{reconnection: c.seen}) {
		}
		namesEdit := strings.Contains(fmt.Sprint(out.doubts()), "three times")
		if covered := cov.report()[0].Covered == 1; covered != c.covered || namesEdit == covered || (out.Err() == nil) != covered {
			t.Errorf("%s: got %+v, the notes %q and the error %v", c.name, cov.report(), out.doubts(), out.Err())
		}
	}
}

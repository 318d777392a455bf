package agreement_test

import (
	"strings"
	"testing"
	"time"

	"lockstep/internal/backend/agreement"
	"lockstep/scenarios"
)

// simulateBusy runs a plan with a delay on every message, as a busy machine would.
func simulateBusy(t *testing.T, p *scenarios.Plan, delay time.Duration) agreement.Side {
	t.Helper()
	setup := p.Setup(1, true)
	setup.Latency = delay
	b, err := scenarios.Simulate(setup)
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	r, err := scenarios.Run(t.Context(), p, b, 1)
	if err != nil {
		t.Fatal(err)
	}
	return agreement.SideOf(r, b)
}

func rowNamed(t *testing.T, r *agreement.Report, what string) agreement.Row {
	t.Helper()
	for _, row := range r.Rows {
		if row.What == what {
			return row
		}
	}
	t.Fatalf("no row %q in\n%s", what, formatReport(r, false))
	return agreement.Row{}
}

// The lesson pauses the holder 100 ms after a renewal. A late renewal misses that moment, so the lease expires 10 s sooner.
func TestLateRenewalIsNotADifference(t *testing.T) {
	p := bindLesson(t, "watchdog", nil)
	r := agreement.Compare(p, simulate(t, p), simulateBusy(t, p, 50*time.Millisecond))
	if row := rowNamed(t, r, "renewals"); row.Sim == row.Real {
		t.Fatalf("the delay did not change the number of renewals:\n%s", formatReport(r, false))
	}
	if row := rowNamed(t, r, "time between acquisitions (worst)"); !strings.HasPrefix(row.Real, "80.") {
		t.Fatalf("the lease did not expire sooner:\n%s", formatReport(r, false))
	}
	if !r.OK() {
		t.Error(formatReport(r, false))
	}
}

func TestMissingRenewalsAreADifference(t *testing.T) {
	hold := func(duration string) *scenarios.Plan {
		s, err := scenarios.Parse("hold.yaml", []byte("{title: Hold, chapter: Tests, goal: Renew., processes: 1, world: {lease: 30s}, "+
			"lock: redisson, job: {hold: "+duration+"}, script: [start: all]}"))
		if err != nil {
			t.Fatal(err)
		}
		p, err := s.Bind(nil)
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
	p := hold("65s")
	for duration, agrees := range map[string]bool{"55s": true, "75s": true, "45s": false, "5s": false, "85s": false} {
		r := agreement.Compare(p, simulate(t, p), simulate(t, hold(duration)))
		if r.OK() != agrees || rowNamed(t, r, "renewals").OK != agrees {
			t.Errorf("a hold of %s:\n%s", duration, formatReport(r, false))
		}
	}
}

// The time left on a lease, and the number of retries and renewals, are never the first difference.
func TestFirstDifferenceIgnoresTiming(t *testing.T) {
	for _, lesson := range []string{"watchdog", "redis-lock"} {
		p := bindLesson(t, lesson, nil)
		busy := simulateBusy(t, p, 50*time.Millisecond)
		busy.Result.MaxHolders++
		r := agreement.Compare(p, simulate(t, p), busy)
		if !strings.Contains(r.First, `The runs first differ in "max concurrent holders"`) {
			t.Errorf("%s: %s", lesson, r.First)
		}
	}
}

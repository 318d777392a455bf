package program

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/check/faultbudget"
	"lockstep/internal/repotest/tier"
)

func TestOmittedFaultsAreNamed(t *testing.T) {
	for name, c := range map[string]struct {
		options Options
		want    []string
	}{
		"default":    {Options{}, nil},
		"all faults": {Options{AllFaults: true}, nil},
		"a budget": {Options{Budget: &faultbudget.Budget{faultbudget.Crash: 1, faultbudget.LostReply: 2}},
			[]string{"delete", "expiry", "lost-connection", "lost-request", "outage", "partition"}},
		"a schedule": {Options{Schedule: mustParse(t, "1o,1a,1D,1U")}, []string{"crash", "delete", "expiry", "lost-reply", "lost-request", "partition"}},
	} {
		out := &CheckResult{options: c.options}
		if got := slices.Sorted(slices.Values(out.Report(nil, nil).Report.NotTried)); !slices.Equal(got, c.want) {
			t.Errorf("%s: the report has %q, want %q", name, got, c.want)
		}
		details := fmt.Sprint(out.Details())
		if got, want := strings.Contains(details, "a disconnection while"), slices.Contains(c.want, "lost-connection"); got != want {
			t.Errorf("%s: got %s, want a disconnection named = %t", name, details, want)
		}
	}
}

func TestBusyLoopInLaterRoundIsNoted(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for variant, polls := range map[string]bool{"never-cleared": true, "ok": false} {
		t.Run(variant, func(t *testing.T) {
			t.Parallel()
			o := caseOptions(t, "waiter-event", variant)
			o.Runs = 1 // without a long hold, the first schedule watches the waiters
			out := mustCheck(t, o)
			if out.Finding != nil || out.observed.Polls != polls {
				t.Errorf("got %s %v, want no finding and polling = %t", out.Verdict(), out.WithoutFaults(), polls)
			}
		})
	}
}

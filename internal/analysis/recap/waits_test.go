package recap_test

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/recap"
	"lockstep/internal/repotest/fixture"
	"lockstep/scenarios"
)

// periodsOf returns the sentences of a summary that give the periods of a wait, or say that it omits some.
func periodsOf(rec *scenarios.Recording) (periods []string) {
	for _, sentence := range recap.Of(rec.Trace).Sentences() {
		if strings.HasPrefix(sentence, "From ") || strings.Contains(sentence, "not listed") {
			periods = append(periods, strings.Join(strings.Fields(sentence), " "))
		}
	}
	return periods
}

func TestPeriodsOfAWait(t *testing.T) {
	const (
		crashedHolder = "start: c1, until: c1 holds, start: c2, until: c2 waits, crash: c1"
		elections     = "{repeat: 5, do: [wait: 2s, crash: leader, wait: 2s, restart: leader]}"
	)
	for _, test := range []struct {
		name string
		rec  *scenarios.Recording
		want []string
	}{
		{"a real server takes time to confirm a key", fixture.OpenRealTrace(t, "slow-reply"), []string{
			"From 1.005 s to 5.306 s, c2 waited although no running client held the lock.",
		}},
		{"retries follow a dropped reply", fixture.Record(t, "lock: redis", "processes: 1",
			"script: [drop reply: c1, start: c1, until: c1 holds]"), []string{
			"From 0.002 s to 10.100 s, c1 was blocked by its own key.",
		}},
		{"elections divide a wait", fixture.Record(t, "lock: queue", "world: {servers: 3, timeout: 6s}", "processes: 2",
			"script: ["+crashedHolder+", "+elections+", until: c2 holds]"), []string{
			"From 2.205 s to 6.030 s, c2 was blocked by the znode of c1, which had crashed.",
			"From 18.405 s to 26.002 s, c2 was blocked by the znode of c1, which had crashed.",
			"c2 was also held up at other times, which are not listed.",
		}},
	} {
		if got := periodsOf(test.rec); !slices.Equal(got, test.want) {
			t.Errorf("%s:\ngot  %q\nwant %q", test.name, got, test.want)
		}
	}
}

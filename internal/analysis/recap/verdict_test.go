package recap_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/recap"
	"lockstep/internal/repotest/fixture"
)

func TestVerdictSaysWhatHappened(t *testing.T) {
	seconds := regexp.MustCompile(`\d+\.\d s`)
	for run, want := range map[string]string{
		"crash-leader":                "zk3 was killed. zk2 became the leader within T. c1 kept the lock.",
		"partition-leader":            "zk3 was partitioned. zk2 became the leader within T. c1 lost the lock.",
		"quorum-loss-restart-release": "zk3 was killed. zk2 became the leader within T. zk2 was killed. zk2 was restarted. zk2 became the leader within T. c1 kept the lock.",
		"redis-master-crash":          "r1 was killed. r2 became the master within T. A lost the lock.",
	} {
		rec := fixture.OpenRealTrace(t, run)
		sentences := recap.Verdict(rec.Trace, rec.Result.Verdict)
		if got := seconds.ReplaceAllString(sentences[1], "T"); got != want {
			t.Errorf("%s: got %q, want %q", run, got, want)
		}
		if slices.ContainsFunc(sentences, func(s string) bool { return strings.Contains(s, "no client") }) {
			t.Errorf("%s: the verdict has an empty list: %q", run, sentences)
		}
	}
}

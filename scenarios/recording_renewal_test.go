package scenarios

import (
	"os"
	"strings"
	"testing"

	"lockstep/internal/analysis/recap"
)

func TestNarrationOfRenewalsOnSeveralMasters(t *testing.T) {
	source, err := os.ReadFile("testdata/redlock-renewal.yaml")
	if err != nil {
		t.Fatal(err)
	}
	const extend = `redis.call("pexpire", KEYS[1], ARGV[2])`
	for call, wants := range map[string][]string{
		extend: {
			"c1's renewal fails on r1.",
			"c1's renewal fails on r1 and r2, so it has no majority of the 3 masters.",
			"A background task of c1 fails: the renewal has no majority.",
		},
		// The later renewals of this script are in no step, and links depend on that.
		`redis.call("set", KEYS[1], ARGV[1], "PX", ARGV[2])`: {"c1's renewal fails on r1."},
	} {
		rec := recordBody(t, strings.Replace(string(source), extend, call, 1))
		steps := explanations(rec)
		const failure = "A background task of c1 failed: the renewal has no majority"
		for _, want := range wants {
			if !strings.Contains(steps, want) {
				t.Errorf("%s: no %q in:\n%s", call, want, steps)
			}
		}
		if strings.Contains(steps, "keeps renewing") || strings.Count(steps, "masters confirm") != 1 {
			t.Errorf("%s: a failed renewal is told as a success or as an acquisition:\n%s", call, steps)
		}
		if got := recap.TaskFailure(rec.Trace, rec.Findings()); len(got) != 1 || !strings.HasPrefix(got[0], failure) {
			t.Errorf("%s: the summary has %q, want %q", call, got, failure)
		}
	}
}

func TestScriptThatSetsHeldKeyIsRenewal(t *testing.T) {
	steps := explanations(recordBody(t, `processes: 1
script: [start: c1, until: c1 holds, wait: 3s, pause: c1, wait: 20s, resume: c1, wait: 1s]
lock: |
  service = "redis"
  load("redis.star", "release", take = "acquire")
  EXTEND = """
      if redis.call("get", KEYS[1]) ~= ARGV[1] then return 0 end
      return redis.call("set", KEYS[1], ARGV[1], "PX", ARGV[2])
  """
  def renew(my):
      pause(2000)
      while eval(EXTEND, [my.lock], [my.token, my.lease]):
          pause(2000)
  def acquire(my):
      take(my)
      background(renew, my)
`))
	for _, want := range []string{"c1 renews its lease", "c1 cannot renew its lease"} {
		if !strings.Contains(steps, want) {
			t.Errorf("no %q in:\n%s", want, steps)
		}
	}
}

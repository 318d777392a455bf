package check

import (
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
)

func TestCountedTriesBehindAForgottenZnode(t *testing.T) {
	tier.Slow(t)
	for _, loop := range []string{"for _ in range(100):", "n = 0\n    while n < 60:\n        n += 1"} {
		p := mustPlan(t, strings.Replace(readBase(t, "search/counted-tries").Inlined(), "for _ in range(100):", loop, 1), 1)
		r := mustSearch(t, p, Options{Budget: oneLostReply})
		if r.Mistake == nil || r.Mistake.Kind != Stuck {
			t.Fatalf("%q: %s", loop, r.Verdict(p))
		}
		checkSavedCounterexample(t, r.Mistake)
	}
}

func TestAdviceOnGrowingSequenceNumbers(t *testing.T) {
	const joins = "my.node = create('n-', EPHEMERAL_SEQUENTIAL)"
	const subtracts = "int(my.node[-10:]) - int(min(children())[-10:]) > 0"
	const requeues = ":\n    delete(my.node)\n    pause(1000)\n    " + joins
	search := func(loop string) *Result {
		return mustSearch(t, mustPlan(t, ownerLock(joins+"\nwhile "+loop, "delete(my.node)"), 2), Options{})
	}
	if got := search(subtracts + requeues).Verdict(nil); !strings.Contains(got, msg.T("limit.sequence", "name", "/lock/n-N")) {
		t.Errorf("got %s\nwant the advice on sequence numbers", got)
	}
	for _, fixed := range []string{subtracts + ":\n    pause(1000)", "by_number(children(), 'n-')[0] != my.node" + requeues} {
		if r := search(fixed); !r.isConclusive() {
			t.Errorf("%q follows the advice, but gets %s", fixed, r.Verdict(nil))
		}
	}
}

package check

import (
	"strings"
	"testing"
)

func TestTryLockGetsAHint(t *testing.T) {
	const queues = "n = create('n-', EPHEMERAL_SEQUENTIAL)\nif min(children()) != n:\n    delete(n)\n    return False"
	for acquire, wantHint := range map[string]bool{
		"return take() != None":       true,
		"if not take(): fail('busy')": true,
		queues:                        true,
		"return False":                false,
		"take()\nreturn False":        false,
		"transaction().create('owner', EPHEMERAL).commit()": false,
	} {
		out := checkText(t, ownerLock(acquire, deletesOwner), Workload{}, Options{})
		if out.Mistake == nil {
			t.Fatalf("%q: %s", acquire, out.Verdict(out.Plan))
		}
		if got := out.Mistake.Explanation(); strings.Contains(got, msg.T("hint.try-lock")) != wantHint {
			t.Errorf("%q: the hint is wanted: %v, but the explanation is:\n%s", acquire, wantHint, got)
		}
	}
}

package serverversion

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
)

// outcomeRecorder records how a test would have ended. It keeps the first outcome, because its methods return.
type outcomeRecorder struct {
	testing.TB
	outcome string
}

func (r *outcomeRecorder) Skipf(format string, args ...any) {
	r.outcome = cmp.Or(r.outcome, "skip: "+fmt.Sprintf(format, args...))
}

func (r *outcomeRecorder) Fatalf(format string, args ...any) {
	r.outcome = cmp.Or(r.outcome, "fail: "+fmt.Sprintf(format, args...))
}

func TestUnknownVersion(t *testing.T) {
	for _, c := range []struct{ setting, release, want string }{
		{"", "3.9.3", ""},
		{"require", "3.8.0", ""},
		{"", "3.8.4", "skip"},
		{"", "3.9.30", "skip"},
		{"require", "3.8.4", "fail"},
	} {
		t.Setenv("LOCKSTEP_REAL", c.setting)
		r := &outcomeRecorder{TB: t}
		need(r, "ZooKeeper", zooKeeperRE, "Zookeeper version: "+c.release+"-1, built on Monday", "3.8.0", "3.9.3")
		got, reason, _ := strings.Cut(r.outcome, ":")
		if got != c.want {
			t.Errorf("%+v: got %q", c, r.outcome)
		}
		if got != "" && !strings.Contains(reason, "the server is ZooKeeper "+c.release) {
			t.Errorf("%+v: the reason %q does not name the version", c, reason)
		}
	}
}

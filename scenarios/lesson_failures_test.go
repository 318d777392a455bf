package scenarios

import (
	"os"
	"slices"
	"strings"
	"testing"

	"lockstep/trace"
)

// recordPassingLesson records a lesson that must meet its expectations and show all of its text.
func recordPassingLesson(t *testing.T, name string, values map[string]string) *Recording {
	t.Helper()
	rec := recordLesson(t, name, values)
	if !rec.Result.OK() {
		t.Errorf("%s %v: expectations: %+v", name, values, rec.Result.Expectations)
	}
	for _, n := range rec.Trace.WithdrawnEvents() {
		t.Errorf("%s %v: withdrawn: %s", name, values, rec.Trace.Cursor().At(n).Text)
	}
	return rec
}

func TestRedisFailoverAroundCriticalLag(t *testing.T) {
	for lag, want := range map[string]int{"0s": 1, "11ms": 1, "12ms": 2} {
		rec := recordPassingLesson(t, "redis-failover", map[string]string{"lag": lag, "down_after": "1s"})
		if got := rec.Result.MaxHolders; got != want {
			t.Errorf("lag=%s: %d holders, want %d", lag, got, want)
		}
	}
}

func TestGCPauseOfAnyLength(t *testing.T) {
	for _, c := range []struct{ pause, fenced, balance string }{
		{"2s", "false", "170"},  // c1 resumes in time
		{"2s", "true", "170"},   // fencing rejects nothing
		{"9s", "false", "120"},  // c1 writes during c2's turn, and c2 overwrites it
		{"15s", "false", "150"}, // c1 overwrites c2
		{"15s", "true", "120"},  // c1 is rejected
	} {
		for _, service := range []string{"zookeeper", "redis", "database"} {
			values := map[string]string{"pause": c.pause, "fenced": c.fenced, "service": service}
			if got := recordPassingLesson(t, "gc-pause", values).Questions[0].AnswerText(); got != c.balance {
				t.Errorf("%v: the balance is %s, want %s", values, got, c.balance)
			}
		}
	}
}

func TestFailoverServesZooKeeperClientsInOrder(t *testing.T) {
	rec := recordPassingLesson(t, "failover", map[string]string{"service": "zookeeper"})
	if got, want := rec.Result.Acquired, []string{"c1", "c2", "c3"}; !slices.Equal(got, want) {
		t.Errorf("acquired = %v, want %v", got, want)
	}
}

func TestLeaderFailoverShowsHolderKeepingLock(t *testing.T) {
	for _, values := range []map[string]string{{"n": "3"}, {"tick": "1m"}, {"servers": "1"}} {
		if got := recordPassingLesson(t, "leader-failover", values).Questions[0].AnswerText(); got != "c1" {
			t.Errorf("%v: %s holds the lock after the outage, want c1", values, got)
		}
	}
}

func TestLeaderFailoverPassesLockBeforeRestart(t *testing.T) {
	rec := recordPassingLesson(t, "leader-failover", nil)
	var faults []string
	for c := rec.Trace.Cursor(); ; {
		e, ok := c.Next()
		if !ok {
			t.Fatal("c2 never acquires the lock")
		}
		if e.Kind == trace.Fault {
			faults = append(faults, e.Text)
		}
		if e.Kind == trace.Phase && rec.Trace.Nodes[e.Node].Name == "c2" && c.State().Procs[e.Node].Phase == trace.Holding {
			break
		}
	}
	if len(faults) != 1 {
		t.Errorf("faults before c2 acquires the lock: %q, want only the crash", faults)
	}
}

// These texts are shown for every parameter value, or describe several libraries, so they must state their conditions.
func TestFailureTextsStateTheirConditions(t *testing.T) {
	for _, c := range []struct{ file, want, omit string }{
		{"lessons/redis-failover.yaml", "If A's key has not reached r2", "r2 does not have A's key"},
		{"lessons/gc-pause.yaml", "Unless the account rejects its write", "**overwrites**"},
		{"lessons/after-expiry.yaml", "a library like Curator sends it", "c1's library will send"},
		{"../docs/libraries.md", "Only Curator resends", "new session with three addresses"},
		{"../docs/primer.md", "reads its own writes", ""},
		{"lessons/stale-read.yaml", "reads its own writes", ""},
		{"../internal/i18n/messages/en/course.txt", "`lockstep play failover`", "wait=true"},
		{"../internal/i18n/messages/zh/course.txt", "`lockstep play failover`", "wait=true"},
	} {
		data, err := os.ReadFile(c.file)
		if err != nil {
			t.Fatal(err)
		}
		text := strings.Join(strings.Fields(string(data)), " ")
		if !strings.Contains(text, c.want) {
			t.Errorf("%s lacks %q", c.file, c.want)
		}
		if c.omit != "" && strings.Contains(text, c.omit) {
			t.Errorf("%s says %q", c.file, c.omit)
		}
	}
}

package scenarios

import (
	"strings"
	"testing"
)

// TestProductionIncidentLessons reproduces reported incidents and their fixes. It checks the maximum number of concurrent
// holders and the number of late writes that were accepted.
func TestProductionIncidentLessons(t *testing.T) {
	for _, c := range []struct {
		report, lesson, set string
		holders, late       int
	}{
		{"ClickHouse#33714, restart inside T: the old znode stays until the session expires", "former-session", "fixed=true", 1, 0},
		{"the same after an orderly close", "former-session", "orderly=true", 1, 0},
		{"CURATOR-604, znode left by the former session", "former-session", "", 2, 0},
		{"node-zookeeper-client#20, silent partition", "silent-partition", "tolerate=0", 2, 0},
		{"the same, giving up the lock before the session expires", "silent-partition", "fixed=true", 1, 0},
		{"CURATOR-460, suspended for too long", "silent-partition", "tolerate=100", 2, 0},
		{"the same, for a third of T", "silent-partition", "tolerate=33", 1, 0},
		{"CURATOR-206, the lock never notices", "session-expiry", "", 2, 0},
		{"HBase, stale holder after a GC pause", "gc-pause", "pause=79s", 2, 1},
		{"the same, with a fencing token", "gc-pause", "pause=79s fenced=true", 2, 0},

		{"laravel#26213, delete without a check", "redis-delete", "", 2, 0},
		{"the same, with compare-and-delete", "redis-delete", "fixed=true", 2, 0},
		{"redis-py#818, SETNX and then PEXPIRE", "redis-expire", "", 0, 0},
		{"the same, in one command", "redis-expire", "fixed=true", 1, 0},
		{"redisson#2669, failover", "redis-failover", "", 2, 0},
		{"the same, replicated in time", "redis-failover", "lag=0s", 1, 0},
		{"the same, with WAIT", "redis-failover", "wait=true", 1, 0},
		{"redisson#5698, starved watchdog", "watchdog", "", 2, 0},
		{"the same, when the pause is short", "watchdog", "pause=15s", 1, 0},
		{"redisson#3891, missed unlock", "missed-unlock", "", 1, 0},
		{"the same, with a retry", "missed-unlock", "fixed=true", 1, 0},
		{"Kleppmann 2016, clock jump", "redlock-clock", "", 2, 0},
		{"the same on ZooKeeper", "redlock-clock", "fixed=true", 1, 0},
		{"Kleppmann 2016, pause before the check", "redlock-pause", "", 2, 0},
		{"the same, checked", "redlock-pause", "fixed=true", 1, 0},
		{"a pause after the check", "redlock-pause", "fixed=true when=after", 2, 0},
		{"a master that restarts empty", "redlock-restart", "", 2, 0},
		{"the same, after the lease", "redlock-restart", "fixed=true", 1, 0},
		{"redsync#72, slow node", "redlock-slow", "", 2, 0},
		{"the same, with a short request timeout", "redlock-slow", "fixed=true", 1, 0},
		{"redlock-py, quorum reached and error raised", "redlock-error", "", 1, 0},
		{"the same, treating an error as a missing vote", "redlock-error", "fixed=true", 1, 0},
	} {
		values := map[string]string{}
		for pair := range strings.FieldsSeq(c.set) {
			name, value, _ := strings.Cut(pair, "=")
			values[name] = value
		}
		_, r := mustSimulate(t, lessonPlan(t, c.lesson, values), 1)
		if !r.OK() || r.MaxHolders != c.holders || r.Writes.Late != c.late {
			t.Errorf("%s (%s %s): %d holders, %d late writes, want %d and %d; %+v", c.report, c.lesson, c.set,
				r.MaxHolders, r.Writes.Late, c.holders, c.late, r.Expectations)
		}
	}
}

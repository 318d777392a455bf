package scenarios

import (
	"bytes"
	"maps"
	"slices"
	"testing"

	"lockstep/trace"
)

func TestRunIsIdleOnlyAfterFailover(t *testing.T) {
	for _, timeout := range []string{"4s", "6s"} {
		for _, move := range []string{"cut zk3", "cut zk1", "pause zk3", "crash zk3"} {
			t.Run(timeout+" "+move, func(t *testing.T) {
				values := map[string]string{"n": "3", "timeout": timeout}
				r := driveLesson(t, "leader-failover", values, 1, move)
				later := driveLesson(t, "leader-failover", values, 1, move, "wait 60s")
				if whenIdle, final := r.Trace.Head().ServerRoles, later.Trace.Head().ServerRoles; !maps.Equal(whenIdle, final) {
					t.Errorf("the roles are %v when idle, and %v a minute later", whenIdle, final)
				}
				if !slices.Equal(r.Result.Acquired, later.Result.Acquired) || countExpiries(r) != countExpiries(later) {
					t.Errorf("acquired by %q with %d expiries when idle, and by %q with %d a minute later",
						r.Result.Acquired, countExpiries(r), later.Result.Acquired, countExpiries(later))
				}
				var file bytes.Buffer
				if err := r.Save(&file); err != nil {
					t.Fatal(err)
				}
				saved := mustRecord(t, mustBind(t, mustParse(t, file.String()), nil))
				if at, differ := trace.Difference(r.Trace, saved.Trace); differ {
					t.Errorf("the saved scenario differs at event %d", at)
				}
			})
		}
	}
}

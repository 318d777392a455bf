package scenarios

import (
	"fmt"
	"slices"
	"testing"

	"lockstep/trace/fault"
)

// A client with the menu's delay must still connect, keep its session or lease, and finish its job.
func TestOfferedDelayLeavesClientWorking(t *testing.T) {
	const format = "title: t\nchapter: c\ngoal: g\nworld: {%s}\nlock: %s\nprocesses: 2\njob: {hold: %s}\n" +
		"script:\n  - start: c1\n  - until: c1 holds\n  - start: c2\n  - until: ended\n"
	for _, c := range []struct{ world, lock, hold, want string }{
		{"", "queue", "20s", "400ms"},
		{"timeout: 40s", "queue", "90s", "400ms"},
		{"tick: 500ms, timeout: 1s", "queue", "5s", "100ms"},
		{"tick: 50ms, timeout: 100ms", "queue", "1s", "10ms"},
		{"timeout: 1s", "queue", "20s", "400ms"}, // the server raises the timeout to two ticks
		{"servers: 3", "queue", "20s", "400ms"},
		{"servers: 5, latency: 50ms, jitter: 20ms", "queue", "20s", "200ms"},
		{"latency: 300ms", "queue", "20s", "100ms"},
		{"latency: 480ms", "queue", "20s", ""},
		{"", "redis", "1s", "1s"},
		{"lease: 1s", "redisson", "5s", "100ms"},
		{"", "redlock", "1s", "20ms"},
		{"patience: 500ms", "table-lease", "1s", "200ms"},
	} {
		t.Run(c.lock+" "+c.world, func(t *testing.T) {
			r := mustRecord(t, mustBind(t, mustParse(t, fmt.Sprintf(format, c.world, c.lock, c.hold)), nil))
			started := slices.IndexFunc(r.actions, func(a action) bool { return slices.Contains(a.step.Targets, "c2") })
			options := mustOptions(t, r, r.actions[started].eventsAfter, "c2").Faults()
			i := slices.IndexFunc(options, func(o MoveOption) bool { return o.Move.Fault.Kind == fault.Delay && o.Move.Fault.Node == "c2" })
			if i < 0 {
				if c.want != "" {
					t.Errorf("no delay is offered, want %s", c.want)
				}
				return
			}
			if got := options[i].Text; got != "delay c2 by "+c.want {
				t.Errorf("the menu offers %q, want a delay of %q", got, c.want)
			}
			slow := mustBranch(t, r, options[i].Move)
			if c2 := slow.Trace.Head().Procs[1]; !inState(Done, c2) || len(slow.Result.Violations) > 0 || slow.Result.Session.Expired > 0 {
				t.Errorf("c2 is %v; violations %v, sessions %v", c2.Phase, slow.Result.Violations, slow.Result.Session)
			}
		})
	}
}

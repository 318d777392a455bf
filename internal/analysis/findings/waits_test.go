package findings_test

import "testing"

func TestEndsInDeadlock(t *testing.T) {
	const queued = "\nprocesses: 2\nscript: [start: c1, until: c1 holds, start: c2, wait: 1s, "
	const crossed = `lock: queue
locks: [a, b]
processes:
  x: [{acquire: a}, {wait: 1s}, {acquire: b}]
  y: [{acquire: b}, {wait: 1s}, {acquire: a}]
script: [start: all, until: ended]`
	for name, test := range map[string]struct {
		source string
		want   bool
	}{
		"persistent znode":        {"lock: persistent" + queued + "crash: c1, until: ended]", true},
		"row without a lease":     {"lock: table" + queued + "crash: c1, until: ended]", true},
		"cycle":                   {crossed, true},
		"ephemeral znode":         {"lock: herd" + queued + "crash: c1, until: ended]", false},
		"session not yet expired": {"lock: herd" + queued + "crash: c1, stop: true]", false},
		"lease not yet expired":   {"lock: redis" + queued + "crash: c1, stop: true]", false},
		"server down":             {"lock: redis" + queued + "crash: redis, until: ended]", false},
		"healthy holder":          {"lock: persistent" + queued + "stop: true]", false},
	} {
		if got := record(t, test.source).Findings().EndsInDeadlock(); got != test.want {
			t.Errorf("%s: got %t, want %t", name, got, test.want)
		}
	}
}

package scenarios

import (
	"fmt"
	"strings"
	"testing"
)

// A lock that counts its holds must be told of the release, although its znode is gone.
func TestTryReleasesAfterExpiry(t *testing.T) {
	const scenario = `lock: %s
world: {new_session: %t}
processes:
  A: [{repeat: 2, do: [{try: [acquire, hold: {for: 5s, step_back: 3s}, release], else: [wait: 1s]}]}]
  B: [acquire, hold: 8s, release]
script: [start: A, until: A holds, start: B, until: settled, expire: A, wait: 5s, stop: End.]
`
	for _, lock := range []string{"reentrant", "readwrite"} {
		for _, newSession := range []bool{false, true} {
			run := mustRecord(t, mustBind(t, mustParse(t, fmt.Sprintf(scenario, lock, newSession)), nil))
			if got := fmt.Sprint(run.Result.Acquired); got != "[A B]" {
				t.Errorf("%s with new_session %t: acquired by %s, want [A B], because B still holds it", lock, newSession, got)
			}
			if waits := run.Trace.Head().Procs[0].WantsLock(); waits != newSession {
				t.Errorf("%s with new_session %t: A waits: %t", lock, newSession, waits)
			}
		}
	}
}

// TestJobOutcomes checks the order of acquisitions and each client's final phase for a variety of jobs.
func TestJobOutcomes(t *testing.T) {
	const steps = "script:\n  - start: all\n  - until: ended\n"
	for _, c := range []struct{ name, file, want string }{
		{"short and long form", "lock: queue\nprocesses:\n  A: {rounds: 2, hold: 1s}\n  B: [{repeat: 2, do: [acquire, hold: 1s, release]}]\n" + steps,
			"[A B A B] A done, B done"},
		{"a failed acquire ends the job", "lock: queue\nprocesses:\n  A: [acquire, hold: 3s, release]\n  B: [acquire: {within: 1s}, release]\n" + steps,
			"[A] A done, B failed"},
		{"try recovers from a failed acquire", "lock: queue\nprocesses:\n  A: [acquire, hold: 3s, release]\n  B: [{try: [acquire: {within: 1s}], else: [wait: 5s, acquire]}, release]\n" + steps,
			"[A B] A done, B done"},
		{"a failed try releases its locks", "lock: queue\nlocks: [x, y]\nprocesses:\n  A: [acquire: y, hold: 9s, release: y]\n" +
			"  B: [try: [acquire: x, acquire: {lock: y, within: 1s}], wait: 1s]\n  C: [wait: 500ms, acquire: x, release: x]\n" + steps, "[A B C] A done, B done, C done"},
		{"release without acquire fails", "lock: queue\nprocesses:\n  A: [release]\n  B:\n" + steps, "[B] A failed, B holding"},
		{"independent locks", "lock: queue\nlocks: [x, y]\nprocesses:\n  A: [acquire: x, hold: 1s, release: x]\n  B: [acquire: y, hold: 1s, release: y]\n" + steps,
			"[A B] A done, B done"},
		{"writes use the latest token", "lock: fenced\nprocesses:\n  A: [acquire, read, hold: 1s, write, release]\n  B: [acquire, read, write, release]\n" + steps,
			"[A B] A done, B done, 170"},
		{"initial znodes", "lock: queue\nworld: {tree: {/lock/config: x, /lock: {next: 7}}}\nprocesses:\n  A:\n  B:\n" + steps,
			"[A] A holding, B acquiring"},
		{"a waiter whose znode is deleted fails", "lock: queue\nprocesses:\n  A: [acquire, hold: 3s, release]\n  B: [wait: 1s, acquire]\n" +
			"  operator: [wait: 2s, delete: /lock/lock-0000000001]\n" + steps, "[A] A done, B failed, operator done"},
		{"sequence number overflow", "lock: queue\nworld: {tree: {/lock: {next: 2147483647}}}\nprocesses:\n  A:\n  B: [wait: 1s, acquire]\n" + steps,
			"[A] A holding, B failed"},
	} {
		s, err := Parse("job.yaml", []byte("title: T\nchapter: C\ngoal: G\n"+c.file))
		if err != nil {
			t.Errorf("%s: %v", c.name, err)
			continue
		}
		p := mustBind(t, s, nil)
		run := mustRecord(t, p)
		var phases []string
		for n, name := range p.Processes {
			phases = append(phases, fmt.Sprintf("%s %v", name, run.Trace.Head().Procs[n].Phase))
		}
		got := fmt.Sprintf("%v %s", run.Result.Acquired, strings.Join(phases, ", "))
		if run.Result.Account.Due > 0 {
			got += fmt.Sprint(", ", run.Result.Account.Holds)
		}
		if got != c.want || run.Result.MaxHolders > 1 {
			t.Errorf("%s: got %s, want %s; %d concurrent holders", c.name, got, c.want, run.Result.MaxHolders)
		}
	}
}

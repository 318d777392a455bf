package scenarios

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/analysis/story"
	"lockstep/trace"
)

// explanations returns the texts of a recording's steps, one per line.
func explanations(r *Recording) string {
	var b strings.Builder
	c := r.Trace.Cursor()
	for _, step := range r.Steps() {
		c.Seek(step.End)
		fmt.Fprintln(&b, step.Explain(story.Of(r.Trace), c))
	}
	return b.String()
}

// recordBody records a scenario that lacks only its title, chapter and goal.
func recordBody(t *testing.T, body string) *Recording {
	t.Helper()
	s, err := Read("test.yaml", strings.NewReader("title: T\nchapter: C\ngoal: G\n"+body))
	if err != nil {
		t.Fatal(err)
	}
	return mustRecord(t, mustBind(t, s, nil))
}

func TestLessonNarration(t *testing.T) {
	for _, c := range []struct {
		lesson         string
		values         map[string]string
		want, unwanted string
	}{
		{"election", nil, "each think they are the leader", "mutual exclusion"},
		{"redlock-pause", nil, "5 of 5 confirmations, but they are out of date", "masters confirm c1's key"},
		{"redlock-error", nil, "does not treat the lock as acquired", "confirm c1's key. No reply"},
		{"last-check", nil, "arrives only now", "c1 adds 50"},
		{"sorted-by-name", nil, "c1 lists", "znode ahead"},
		{"downgrade", nil, "w1 releases one of its holds", "w1 starts to release"},
		{"downgrade", nil, "it is already a holder, so it skips the wait", "no writer is ahead"},
		{"redis-lock", map[string]string{"work": "8s", "drift": "50"}, "runs fast, so c1's 10 s lease expires after only 6.67 s", "first client to retry will"},
		{"redis-lock", map[string]string{"drift": "-50"}, "10 s lease takes 20 s to expire", "TTL of 20 s"},
		{"redis-lock", nil, "expires after its TTL of 10 s", "clock"},
		{"barrier", nil, "c4 creates the ephemeral znode “ready”, so the server notifies", "creates the ephemeral znode “ready”."},
		{"read-write", nil, "ben releases the lock by deleting read-1.", "also takes part"},
		{"read-write", nil, "cat, a reader, watches the nearest earlier writer, wim's write-2", "cat watches its predecessor"},
		{"redis-stale-lock", nil, "C deletes the key that A left behind when it crashed", "although it belongs to A"},
		{"crash-ephemeral", nil, "Without a heartbeat, c1's 6 s timeout will run out", "at 10 s"},
		{"table-connection", nil, "c2's statement would normally wait for c1", "cannot claim"},
		{"table", nil, "cannot claim the row", "would normally wait"},
		{"redis-stale-lock", nil, `gets "A#1 t=10s"`, "17672256"},
		{"orphan", nil, "zk has processed c1's request, but the reply is lost", "A message from"},
		{"last-check", nil, "c1 sends the new balance to the account", "sends a message"},
		{"leader-failover", nil, "the most recent data", "wins the election and becomes the leader. c"},
		{"failure-detector", nil, "m lists no children", "0 children"},
		{"semaphore", nil, "the limit is 2. c4 and c5 watch the children", "the limit is 2. c5 watches the children of /lock.\nThe semaphore"},
		{"last-check", nil, "checks sessions only every 2 s. At its next check, c1's session expires", "without waiting for the timeout"},
		{"multi-lock", map[string]string{"fixed": "true"}, "c3 now holds “left”.", "a share"},
		{"all-standby", nil, "it has already created “active” itself", "c1 gets NodeExists, because c1 created"},
		{"redis-semaphore", nil, "C takes number 3 from the counter lock:tickets", "changed the key"},
	} {
		if got := explanations(recordLesson(t, c.lesson, c.values)); !strings.Contains(got, c.want) || strings.Contains(got, c.unwanted) {
			t.Errorf("%s %v: want %q and not %q in\n%s", c.lesson, c.values, c.want, c.unwanted, got)
		}
	}
}

func TestStepsIncludeTheirCause(t *testing.T) {
	const (
		operator = "processes: {c1: , c2: , admin: [delete: /lock/lock-0000000000]}\nlock: queue\n"
		script   = "script: [start: c1, until: c1 holds, start: c2, until: settled, start: admin, until: settled]\n"
		deletion = "admin deletes c1's lock-0, but c1 is not notified."
	)
	watcher := func(write string) string {
		return `processes: {c1: [run: look], c2: [run: change]}
script: [start: c1, until: settled, start: c2, until: settled]
lock: |
  def look(my):
      create("x", PERSISTENT)
      wait(watch("x"))
  def change(my):
      ` + write + "\n"
	}
	for name, c := range map[string]struct{ body, want string }{
		"operator":             {operator + script, deletion},
		"operator in ensemble": {operator + script + "world: {servers: 3}\n", deletion},
		"no watcher":           {operator + "script: [start: c1, until: c1 holds, start: admin, until: settled, start: c2, until: settled]\n", deletion},
		"setData":              {watcher(`set("x", "new")`), "to the znode “x”. The server notifies c1. c1 wakes up"},
		"exhausted counter": {"world: {tree: {/lock: {next: 2147483646}}}\nlock: queue\nprocesses: 3\n" +
			"script: [{repeat: 3, do: [start: next, until: settled]}]\n", "The counter of /lock is exhausted"},
	} {
		if got := explanations(recordBody(t, c.body)); !strings.Contains(got, c.want) {
			t.Errorf("%s: want %q in\n%s", name, c.want, got)
		}
	}
}

func TestSuccessfulRetryIsNotCountedAsFailed(t *testing.T) {
	r := recordBody(t, "lock: redlock\nprocesses: 2\n"+
		"script: [start: c1, until: c1 holds, start: c2, wait: 1s, release: c1, until: c2 holds]\n")
	c := r.Trace.Cursor()
	c.Seek(r.Trace.Len())
	from, refused := 0, 0 // the start of c2's first attempt, and the last retry that r1 refuses
	for n := range c.N() {
		switch e := c.At(n); {
		case e.Kind != trace.Recv || e.Msg.Purpose != trace.Take || e.Msg.Err == "" || r.Trace.Name(e.Peer) != "r1":
		case e.Msg.Again:
			refused = n
		default:
			from = n
		}
	}
	for end, want := range map[int]bool{refused + 1: true, r.Trace.Len(): false} {
		c.Seek(end)
		reasons, got := story.Of(r.Trace).Step(c, from, from, nil), ""
		for i := range reasons {
			got += reasons[i:i+1].String() + "\n"
		}
		if strings.Contains(got, "c2 has retried without success.") != want {
			t.Errorf("up to event %d, want a failed retry: %t; got\n%s", end, want, got)
		}
	}
}

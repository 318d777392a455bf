package compare

import (
	"strings"
	"testing"

	"lockstep/internal/presentation/chart"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace/fault"
)

// The last release has no waiters to notify.
func TestReleaseWithoutWaiters(t *testing.T) {
	d := openHerdAndQueue(t, Options{})
	d.press("G").wantText("c5 unlocks: no waiters to notify").wantNoText("no notifications yet")
}

// The step of a release already shows the number of notifications, and the summary agrees with the counts.
func TestReleaseShowsNotificationCount(t *testing.T) {
	d := openHerdAndQueue(t, Options{})
	d.press("n", "n").wantText("c1 unlocks: 4 notifications ", "This release: 4 notifications, ", "c1 unlocks: 1 notification, c2 wakes ", "This release: 1 notification, ")
}

// The text "no notifications yet" appears only if a notification follows.
func TestPendingNotifications(t *testing.T) {
	d := open(t, uitest.Record(t, "crash-persistent"), uitest.Record(t, "crash-ephemeral"), Options{NoQuiz: true})
	for !strings.Contains(d.screen(), "c1 crashes: no notifications yet") {
		d.press("right")
	}
	d.wantText("c1 crashes: no client is notified ").press("G").wantText("c1's session expires: no client is notified ").wantNoText("no notifications yet")
}

// A branch is labeled with its move, and its parent as the run without it.
func TestBranchTitles(t *testing.T) {
	rec := uitest.Record(t, "queue")
	o, err := rec.OptionsAt(t.Context(), 30)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		move scenarios.Move
		want string
	}{
		{scenarios.FaultAt(30, scenarios.FaultMove, fault.Fault{Kind: fault.Crash, Node: "c1"}), "╭ crash c1  "},
		{o.Picks[0].Move, " first  "},
	} {
		branch, err := rec.Branch(t.Context(), c.move, nil)
		if err != nil {
			t.Fatal(err)
		}
		d := open(t, rec, branch, Options{})
		d.wantText("╭ without your move  ", c.want)
		d.SetSize(60, 24)
		d.wantText("╭ without your move  ", strings.TrimRight(c.want, " "))
	}
}

// Identical runs are reported as such without a key press.
func TestIdenticalRunsAreReported(t *testing.T) {
	d := open(t, uitest.Record(t, "queue"), uitest.Record(t, "queue"), Options{})
	d.wantText("The runs have the same", "no difference").press("right").wantText("no difference")
	openHerdAndQueue(t, Options{}).wantNoText("no difference", "The runs have the same")
}

// When the chart displaces the sequence diagrams, it names the key that hides it.
func TestChartShowsHideHint(t *testing.T) {
	d := openHerdAndQueue(t, Options{})
	d.wantNoText("c: diagrams")
	for _, size := range [][2]int{{60, 18}, {60, 24}, {70, 20}} {
		d.SetSize(size[0], size[1])
		d.wantText("c: diagrams").wantNoText(" c5 ", " zk ").press("c").wantText(" zk ").wantNoText("c: diagrams").press("c")
	}
}

// A lock that deadlocks is not reported as cheaper.
func TestDeadlockedRunIsNotReportedAsCheaper(t *testing.T) {
	var entrants []chart.Entrant
	for _, name := range []string{"crash-persistent", "crash-ephemeral"} {
		s, err := scenarios.Lesson(name)
		if err != nil {
			t.Fatal(err)
		}
		entrants = append(entrants, Simulated(name, s, nil, 1))
	}
	open(t, uitest.Record(t, "crash-persistent"), uitest.Record(t, "crash-ephemeral"), Options{Entrants: entrants, Sizes: []int{2, 4}, NoQuiz: true}).
		wantNoText("✗ stuck").press("w").wantText("✗ stuck", " 44 (19)").wantNoText("is cheaper")
}

// A stale holder is not described as holding the lock.
func TestStaleHolderSummary(t *testing.T) {
	d := open(t, uitest.Record(t, "gc-pause"), uitest.Record(t, "gc-pause", "fenced", "true"), Options{NoQuiz: true})
	for !strings.Contains(d.screen(), "c2 unlocks: ") {
		d.press("right")
	}
	d.wantText("c2 unlocks: c1 still thinks it holds the lock").wantNoText("already holds")
}

// After a restart, the session that expires is not the one that the client has now.
func TestExpiryOfPreviousSession(t *testing.T) {
	d := open(t, uitest.Record(t, "former-session"), uitest.Record(t, "former-session", "fixed", "true"), Options{NoQuiz: true})
	d.SetSize(140, 40)
	named := false
	_, steps := d.Step()
	for range steps {
		d.press("right").wantNoText("c1's session expires")
		named = named || strings.Contains(d.screen(), "c1's previous session expires")
	}
	if !named {
		t.Error("no step shows the expiry of the previous session")
	}
}

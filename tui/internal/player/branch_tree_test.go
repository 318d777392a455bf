package player

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// atFirstHolder opens the queue lesson at the step where the first client holds the lock.
func atFirstHolder(t *testing.T) *driver {
	t.Helper()
	d := openLesson(t, "queue", Options{NoQuiz: true}, "n", "3")
	return d.press("n")
}

// crashHolder enters the branch in which c1 crashes.
func (d *driver) crashHolder() *driver {
	d.t.Helper()
	d.run(d.m.enterBranch(scenarios.FaultAt(d.m.currentBranch().eventCount(), scenarios.FaultMove, fault.Fault{Kind: fault.Crash, Node: "c1"})))
	return d.expect("crash c1")
}

func TestBranchKeepsPosition(t *testing.T) {
	d := atFirstHolder(t)
	before := d.content()
	main := d.m.currentBranch().rec
	length := main.Trace.Len()
	d.crashHolder().expect("New branch: crash c1.", "╭ sessions")
	marks := []trace.LandmarkKind{}
	for _, l := range d.m.currentBranch().rec.Trace.Summary().Landmarks {
		if l.Event >= d.m.currentBranch().step.From {
			marks = append(marks, l.Kind)
		}
	}
	if !strings.HasPrefix(strings.Join(markNames(marks), " "), "crash fault") && !strings.HasPrefix(strings.Join(markNames(marks), " "), "fault crash") ||
		!strings.Contains(strings.Join(markNames(marks), " "), "expiry acquired") {
		t.Errorf("key events of the branch = %v", markNames(marks))
	}
	d.press("right", "right")
	position := d.content()
	d.press("b").expect("main", "crash c1", "you are at step").press("up", "enter").expect("Switched to branch “main”.")
	d.press("x")
	if d.content() != before || d.m.currentBranch().rec != main || main.Trace.Len() != length {
		t.Errorf("the original run changed:\n%s\nwant\n%s", d.screen(), before)
	}
	d.press("b", "down", "enter", "x")
	if d.content() != position {
		t.Errorf("the position in the branch changed:\n%s\nwant\n%s", d.screen(), position)
	}
}

func markNames(marks []trace.LandmarkKind) []string {
	var out []string
	for _, m := range marks {
		for _, l := range []struct {
			m trace.LandmarkKind
			s string
		}{{trace.CrashMark, "crash"}, {trace.FaultMark, "fault"}, {trace.ExpiryMark, "expiry"}, {trace.AcquiredMark, "acquired"}} {
			if l.m == m {
				out = append(out, l.s)
			}
		}
	}
	return out
}

func TestNestedBranches(t *testing.T) {
	d := atFirstHolder(t).crashHolder()
	d.press("right")
	d.run(d.m.enterBranch(scenarios.FaultAt(d.m.currentBranch().eventCount(), scenarios.FaultMove, fault.Fault{Kind: fault.Pause, Node: "c2"})))
	d.press("b").expect("main", "╰─ crash c1", "  ╰─ pause c2")
}

func TestBranchHasOwnQuiz(t *testing.T) {
	d := openLesson(t, "queue", Options{}, "n", "3")
	d.press("n") // the question about the release is asked only if the holder releases
	d.run(d.m.enterBranch(scenarios.PickAt(d.m.currentBranch().eventCount(), scenarios.Pick{Node: scenarios.NextStep})))
	for range 60 {
		if d.m.overlay != nil || d.m.currentBranch().atEnd() {
			break
		}
		d.press("right")
	}
	d.expect("what do you think?").press("esc")
	d.press("b", "up", "enter", "n").expect("what do you think?") // each branch has its own quiz sheet
}

func TestSaveBranch(t *testing.T) {
	t.Chdir(t.TempDir())
	d := atFirstHolder(t)
	d.press("W").expect("There is no branch to save.")
	d.crashHolder().press("W").expect("save this branch", "queue-crash-c1.yaml").press("enter").
		expect("Replay it with: lockstep run queue-crash-c1.yaml")
	saved, err := os.ReadFile("queue-crash-c1.yaml")
	if err != nil || len(saved) == 0 {
		t.Fatalf("saved %d bytes: %v", len(saved), err)
	}
	reopened, err := scenarios.Find("queue-crash-c1.yaml")
	if err != nil {
		t.Fatal(err)
	}
	plan, err := reopened.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	run, err := scenarios.Record(context.Background(), plan, 0, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	if got, want := run.Result.Acquired, d.m.Recording().Result.Acquired; !slices.Equal(got, want) || run.Trace.End() != d.m.Recording().Trace.End() {
		t.Errorf("the saved branch acquires %v and ends at %v, not %v at %v", got, run.Trace.End(), want, d.m.Recording().Trace.End())
	}
	if err := os.WriteFile("queue-crash-c1.yaml", []byte("mine"), 0o666); err != nil {
		t.Fatal(err)
	}
	d.press("W", "enter").expect("queue-crash-c1.yaml already exists. Overwrite it?").press("n").expectAbsent("╭ confirm")
	if now, _ := os.ReadFile("queue-crash-c1.yaml"); string(now) != "mine" {
		t.Error("the file was overwritten without confirmation")
	}
	d.press("W", "enter", "y").expect("Saved.")
	if now, _ := os.ReadFile("queue-crash-c1.yaml"); string(now) != string(saved) {
		t.Error("the file was not overwritten")
	}
	d.press("W", "ctrl+u")
	for _, c := range filepath.Join("no", "such", "x.yaml") {
		d.press(string(c))
	}
	d.press("enter").expect("Cannot save: no such file or directory", filepath.Join("no", "such", "x.yaml"))
	if n := strings.Count(d.screen(), "x.yaml"); n != 1 {
		t.Errorf("the path is shown %d times, want 1:\n%s", n, d.screen())
	}
	d.press("esc").expectAbsent("save this branch")
	d.press("q")
	if len(d.sent) != 1 {
		t.Error("q asks although the branch is saved")
	}
}

// Pressing y copies a link to the current step. Opening the link restores both the branch and its parent.
func TestLinkRestoresBranch(t *testing.T) {
	d := atFirstHolder(t)
	copyLink := func(wantPrefix string) string {
		d.press("y")
		link := string(d.sent[len(d.sent)-1].(Link))
		if !strings.HasPrefix(link, wantPrefix) {
			t.Errorf("copied %s, want %s…", link, wantPrefix)
		}
		return link
	}
	copyLink("#lesson=queue,edition=2,set=n=3,step=3")
	d.m.opts.Base = "https://example.org/locks/"
	d.crashHolder().press("right")
	link := copyLink("https://example.org/locks/queue.html#lesson=queue,edition=2,set=n=3,move=")
	position := d.content()
	rec, step, err := scenarios.OpenLink(t.Context(), link, nil)
	if err != nil {
		t.Fatal(err)
	}
	reopened := openRecording(t, rec, Options{NoQuiz: true})
	reopened.m.GoToStep(step)
	if got := reopened.content(); got != position {
		t.Errorf("%s leads to\n%s\nfrom\n%s", link, got, position)
	}
	reopened.press("b").expect("main", "crash c1").press("esc", "q")
	if len(reopened.sent) != 1 {
		t.Error("q asks although the branch has a link")
	}
}

func TestCanceledJobAddsNoBranch(t *testing.T) {
	d := atFirstHolder(t)
	cmd := d.m.enterBranch(scenarios.FaultAt(d.m.currentBranch().eventCount(), scenarios.FaultMove, fault.Fault{Kind: fault.Crash, Node: "c1"}))
	if !d.m.Busy() {
		t.Error("not busy while a branch is recorded")
	}
	d.update(jobMsg{job: d.m.overlay.(*job)})
	d.expect("Working…", "esc cancel")
	d.press("esc").expect("Stopped.")
	d.run(cmd)
	if d.m.Busy() || len(d.m.tree.branches) != 1 {
		t.Error("a cancelled job added a branch")
	}
}

// A run that stops early because it is too long reports this both when it opens and in its summary.
func TestTruncatedRunNotice(t *testing.T) {
	rec := *uitest.Record(t, "queue", "n", "2")
	rec.Stopped = errors.New("the run has more than 12 events, and is not shown further")
	d := openRecording(t, &rec, Options{NoQuiz: true})
	d.expect("The run stopped early: the run has more than 12 events").press("right").expectAbsent("stopped early")
	d.press("end").expect("✗ The run stopped early: the run has more than 12 events")
}

// Delaying a server from the start produces a long run, which can be navigated like any other.
func TestBranchWithSlowServer(t *testing.T) {
	d := openLesson(t, "failover", Options{NoQuiz: true}, "service", "zookeeper")
	d.press("f", "0").expect("l delay zk3 by 1s").press("l").expect("New branch: delay zk3 by 1s.")
	for range 30 {
		d.press("right")
	}
	d.press("end").expect(summaryHeader).press("n").expect("There are no later key events.").press("left", "g").expect("step 1/")
	d.press("b", "up", "enter").expect("Switched to branch “main”.")
}

func TestSaveShellBranch(t *testing.T) {
	t.Chdir(t.TempDir())
	d := openRecording(t, uitest.RecordShell(t, "create -e /a", "c2: stat -w /a"), Options{NoQuiz: true})
	d.press("G").crashHolder().press("W").expect("shell-crash-c1.trace").press("enter").expect("lockstep play shell-crash-c1.trace")
	saved, err := scenarios.OpenTrace(strings.NewReader(readFile(t, "shell-crash-c1.trace")))
	if err != nil {
		t.Fatal(err)
	}
	if got, want := saved.Trace.Len(), d.m.Recording().Trace.Len(); got != want || len(saved.Moves) != 3 {
		t.Errorf("saved %d events and the moves %v, want %d events and 3 moves", got, saved.Moves, want)
	}
}

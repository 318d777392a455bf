package tui

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course/matrix"
	"lockstep/internal/course/progress"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

func startPlayer(t *testing.T, lesson string) *driver {
	t.Helper()
	d := &driver{t, Play(t.Context(), lessonPlan(t, lesson), lesson, Options{Seed: 1, NoQuiz: true}), false}
	d.send(tea.WindowSizeMsg{Width: 120, Height: 40})
	d.runCmd(d.Init())
	return d
}

// Pressing c in the player compares the run with a suitable counterpart.
func TestCompareFromPlayer(t *testing.T) {
	d := startPlayer(t, "queue")
	d.press("c", "queue vs. herd", "1/5")
	d.press("q", "The queue", "╭ why")
	if d.quit {
		t.Fatal("the program ended with the comparison")
	}

	d = startPlayer(t, "predecessor-died")
	d.press("c", "predecessor-died: fixed=false vs. fixed=true")
	if strings.Contains(uitest.Plain(d.View()), "contenders") {
		t.Error("there is a chart of a lesson without n")
	}

	startPlayer(t, "session-expiry").press("c", "session-expiry: timeout=6s vs. timeout=12s")
	startPlayer(t, "herd").press("c", "herd vs. queue")

	d = startPlayer(t, "queue")
	d.press("n")
	d.press("f", "what if …")
	d.press("c", "crash c1")
	d.press("c", "queue: without your move vs. crash c1")
	d.press("d", "first difference in")
	d.press("q", "╭ why", "├ crash c1")
}

func TestNeighbourIsComparedInTheSameSetup(t *testing.T) {
	for _, c := range []struct {
		lesson    string
		values    map[string]string
		neighbour string
		want      string
	}{
		{"queue", nil, "herd", ""},
		{"herd", map[string]string{"jitter": "1ms"}, "queue", "jitter=1ms"},
		{"queue", map[string]string{"n": "7", "servers": "3", "timeout": "30s"}, "herd", "n=7 timeout=30s servers=3"},
		{"crash-ephemeral", map[string]string{"servers": "3", "tick": "1s"}, "crash-persistent", "servers=3"},
	} {
		p, err := lessonPlan(t, c.lesson).Scenario.Bind(c.values)
		if err != nil {
			t.Fatal(err)
		}
		rec, err := scenarios.Record(t.Context(), p, 1, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		other, _ := counterpart(rec, nil)
		name, got := other.Scenario.Name(), strings.Join(other.Overrides(), " ")
		if name != c.neighbour || got != c.want {
			t.Errorf("%s %v is compared with %s %q, want %s %q", c.lesson, c.values, name, got, c.neighbour, c.want)
		}
	}
}

// A matrix cell is compared with the same lock without faults.
func TestCompareMatrixCell(t *testing.T) {
	s, err := matrix.Scenario()
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(map[string]string{"lock": "redis", "fault": "holder-pause"})
	if err != nil {
		t.Fatal(err)
	}
	d := &driver{t, Play(t.Context(), p, "", Options{Seed: 1, NoQuiz: true}), false}
	d.send(tea.WindowSizeMsg{Width: 120, Height: 40})
	d.runCmd(d.Init())
	d.press("c", "matrix: fault=holder-pause vs. fault=nothing")
}

func TestCompareScreen(t *testing.T) {
	d := &driver{T: t}
	launchCompare("herd", "queue")(t, d)
	d.send(tea.WindowSizeMsg{Width: 120, Height: 40})
	if s := uitest.Plain(d.View()); !strings.Contains(s, "Running") {
		t.Errorf("before the runs:\n%s", s)
	}
	d.runCmd(d.Init())
	d.press("n", "herd vs. queue", "/5")
	d.press("q")
	if !d.quit || d.Err() != nil {
		t.Errorf("after q: quit = %v, err = %v", d.quit, d.Err())
	}
}

// A lesson that compares several runs opens on the comparison, and is done once the user has stepped through it.
func TestLessonOpensOnComparison(t *testing.T) {
	d := startPlayer(t, "failover")
	d.press("right", "1 Redis", "2 ZooKeeper", "3 Database", "c1's lock", "╭ why")
	if at := d.progress.Of("failover"); at != progress.Opened {
		t.Errorf("progress = %v, want Opened", at)
	}
	for range 60 {
		d.press("right")
	}
	d.press("right", "summary  9/9", "the lock survived")
	if at := d.progress.Of("failover"); at != progress.Done {
		t.Errorf("progress at the end = %v, want Done", at)
	}
	d.press("enter", "WHICH TO CHOOSE")
	if d.quit {
		t.Error("the program quit instead of showing the summary")
	}
	if d.press("q"); !d.quit {
		t.Error("another screen was hidden beneath the overview")
	}
}

// The last lesson of a learning path leads to the overview of learning paths.
func TestEndOfLearningPath(t *testing.T) {
	d := startBrowser(t, Options{NoQuiz: true})
	d.press("m", "Twenty minutes")
	d.press("2", "0 of 7 items done")
	d.press("G", "▸ · Database, Redis or ZooKeeper?")
	d.press("enter", "2 ZooKeeper")
	d.press("end", "WHICH TO CHOOSE")
	d.press("right", "WHICH TO CHOOSE")
	d.press("enter", "╭ learning paths", "0 of 7 items done")
}

// A question answered in the comparison is not asked again in the player, and vice versa.
func TestAnswersAreSharedBetweenScreens(t *testing.T) {
	d := &driver{T: t}
	launchPlay("failover")(t, d)
	d.send(tea.WindowSizeMsg{Width: 120, Height: 40})
	d.runCmd(d.Init())
	step := func(to string) {
		t.Helper()
		for range 20 {
			if screen := uitest.Plain(d.View()); strings.Contains(screen, to) {
				return
			} else if strings.Contains(screen, "what do you think?") {
				t.Fatalf("the question is asked again:\n%s", screen)
			}
			d.press("right")
		}
		t.Fatalf("no %q:\n%s", to, uitest.Plain(d.View()))
	}
	step("what do you think?")
	d.expectAfter("f what if", "2", "1", "1", "enter", "g", "1")
	step("✓ Correct: “2”.")

	d = &driver{T: t}
	launchPlay("gc-pause")(t, d)
	d.send(tea.WindowSizeMsg{Width: 120, Height: 40})
	d.runCmd(d.Init())
	step("what do you think?")
	d.press("down")
	d.press("enter")
	d.press("c")
	step("Your prediction for fenced=true:")
}

// The lecture shows the ephemeral and the persistent lock side by side.
func TestLectureComparesKindsOfZnode(t *testing.T) {
	d := playAsNewUser(t, "crash-ephemeral")
	d.pressEach("right enter right c right")
	d.press("enter", "crash-ephemeral vs. crash-persistent", "c1 crashes")
	d.press("right", "lock-node deleted", "outlives the session")
	d.press("G", "c2 holds the lock", "3 clients are stuck")
}

func TestOtherLockReplacesTitle(t *testing.T) {
	d := startPlayer(t, "crash-ephemeral")
	other, err := shownRun(d).WithOtherLock(t.Context(), "persistent", nil)
	if err != nil {
		t.Fatal(err)
	}
	header, _, _ := strings.Cut(uitest.Plain(startSmall(t, Show(t.Context(), other, 0, freshHome(t))).View()), "\n")
	if !strings.Contains(header, "crash-ephemeral with the lock persistent") {
		t.Errorf("the header is %q", header)
	}
}

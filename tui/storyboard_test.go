package tui

import (
	"flag"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/presentation/chart"
	"lockstep/internal/repotest/screenlaws"
	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/tui/internal/compare"
	"lockstep/tui/internal/player"
)

var printedLesson = flag.String("lesson", "", "make TestStoryboards print the screens of a lesson, such as 'orphan fixed=true', or of a trace file")

var mainLessons = []string{"herd", "queue", "crash-persistent", "crash-ephemeral", "session-expiry", "redis-failover", "failover"}

// pictureLessons have the kinds of picture that neither the main lessons nor the course have.
var pictureLessons = []string{
	"kinds",            // nested znodes
	"two-locks",        // several locks
	"redis-stale-lock", // Redis commands, and the value of a key
	"table",            // SQL statements, and the value of a row
	"read-write",       // readers and writers
	"election",         // a leader and its standbys
}

// storyboardRuns returns each lesson that has a storyboard, followed by the settings with which the course plays it.
func storyboardRuns() []string {
	runs := slices.Concat(mainLessons, pictureLessons)
	for _, item := range course.Items() {
		if item.Kind != course.Watch {
			continue
		}
		run := item.Name
		for _, name := range slices.Sorted(maps.Keys(item.Set)) {
			run += " " + name + "=" + item.Set[name]
		}
		runs = append(runs, run)
	}
	slices.Sort(runs)
	return slices.Compact(runs)
}

// A storyboard has every screen of a lesson at 80×24, as a new user sees it. Its diff shows what a change to a general
// rule does to the lesson, so read it after running this test with -update.
func TestStoryboards(t *testing.T) {
	if strings.HasSuffix(*printedLesson, ".trace") {
		fmt.Print(playTraceFile(t, *printedLesson).storyboard())
		return
	}
	if words := strings.Fields(*printedLesson); len(words) > 0 {
		fmt.Print(playAsNewUser(t, words[0], words[1:]...).storyboard())
		return
	}
	for _, run := range storyboardRuns() {
		words := strings.Fields(run)
		lesson, settings := words[0], words[1:]
		t.Run(lesson, func(t *testing.T) {
			checkStoryboard(playAsNewUser(t, lesson, settings...), lesson, "lockstep play "+strings.Join(words, " --set "))
		})
	}
	t.Run("after-expiry", func(t *testing.T) {
		d := playAsNewUser(t, "after-expiry")
		checkStoryboard(d, "after-expiry", "lockstep play after-expiry")
		d.press("enter")
		checkStoryboard(d, "after-expiry-fixed", "lockstep play after-expiry # after Enter on its summary")
	})
	t.Run("herd-vs-queue", func(t *testing.T) {
		herd, queue := lessonPlan(t, "herd"), lessonPlan(t, "queue")
		entrants := []chart.Entrant{
			compare.Simulated("herd", herd.Scenario, nil, 1),
			compare.Simulated("queue", queue.Scenario, nil, 1),
		}
		d := startSmall(t, Compare(t.Context(), herd, queue, entrants, nil, freshHome(t)))
		checkStoryboard(d, "herd-vs-queue", "lockstep compare herd queue --tui")
	})
}

// The title of a summary is the lesson's term, so only the header shows that the storyboard has ended.
func TestStoryboardOfVariantEndsAtItsSummary(t *testing.T) {
	screens := strings.Split(playAsNewUser(t, "redlock-pause", "fixed=true", "when=after").storyboard(), "=== screen")
	if last := screens[len(screens)-1]; !strings.Contains(last, "Max concurrent holders") {
		t.Errorf("the last screen is not the summary:\n%s", last)
	}
}

func TestStoryboardOfExerciseEndsInTheEditor(t *testing.T) {
	if storyboard := playAsNewUser(t, "own-lock").storyboard(); strings.Count(storyboard, "=== screen") != 1 {
		t.Errorf("want only the editor, got\n%s", storyboard)
	}
}

// playAsNewUser opens a lesson with settings such as "fixed=true".
func playAsNewUser(t *testing.T, lesson string, settings ...string) *driver {
	t.Helper()
	s, err := scenarios.Lesson(lesson)
	if err != nil {
		t.Fatal(err)
	}
	values := map[string]string{}
	for _, setting := range settings {
		name, value, ok := strings.Cut(setting, "=")
		if !ok {
			t.Fatalf("%q is not of the form NAME=VALUE", setting)
		}
		values[name] = value
	}
	plan, err := s.Bind(values)
	if err != nil {
		t.Fatal(err)
	}
	return startSmall(t, Play(t.Context(), plan, lesson, freshHome(t)))
}

// startSmall starts an app in a terminal of 80×24 cells.
func startSmall(t *testing.T, a *App) *driver {
	d := &driver{T: t, App: a}
	d.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	d.runCmd(d.Init())
	return d
}

// checkStoryboard compares the screens with those that are stored under a name, and checks that each picture agrees with its text.
func checkStoryboard(d *driver, name, command string) {
	file := filepath.Join("testdata", "storyboards", name+".txt")
	checkGolden(d.T, file, []byte("$ "+command+"\n"+d.storyboard()))
	top := d.top()
	if c, ok := top.(*confirmation); ok {
		top = c.screen
	}
	if p, ok := top.(*player.Model); ok { // the runs of a comparison have storyboards of their own
		if err := screenlaws.Err(p.Recording()); err != nil {
			d.Error(err)
		}
	}
}

// storyboard steps to the end of a lesson, submitting the first choice of each question, and returns all screens.
func (d *driver) storyboard() string {
	const maxScreens = 100
	var all strings.Builder
	for n := 1; n <= maxScreens; n++ {
		screen := uitest.Plain(d.View())
		teatest.CheckLayout(d.T, screen)
		fmt.Fprintf(&all, "\n=== screen %d\n%s\n", n, screen)
		header, _, _ := strings.Cut(screen, "\n")
		switch keyBar := screen[strings.LastIndex(screen, "\n"):]; {
		case strings.Contains(header, "summary"), strings.Contains(screen, "╭ summary"), strings.Contains(keyBar, "enter close"):
			return all.String()
		case strings.Contains(keyBar, "save and run"): // an exercise from an empty file has no steps
			return all.String()
		case strings.Contains(keyBar, "enter submit"):
			d.press("enter")
		default:
			d.press("right")
		}
	}
	d.Fatalf("the lesson has not ended after %d screens:\n%s", maxScreens, uitest.Plain(d.View()))
	return ""
}

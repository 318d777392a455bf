package tui

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/course/progress"
	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// A driver simulates a user of an App: it presses keys, runs the resulting commands and checks the screen.
type driver struct {
	*testing.T
	*App
	quit bool
}

func (d *driver) send(msg tea.Msg) {
	d.Helper()
	_, cmd := d.App.Update(msg)
	d.runCmd(cmd)
}

// View returns the content of the app's view.
func (d *driver) View() string { return d.App.View().Content }

// typeAhead types a text so quickly that no command finishes before the last key.
func (d *driver) typeAhead(text string) {
	d.Helper()
	var cmds []tea.Cmd
	for _, r := range text {
		_, cmd := d.App.Update(teatest.Key(string(r)))
		cmds = append(cmds, cmd)
	}
	d.runCmd(tea.Batch(cmds...))
}

// typeKey sends the key with a name, or else types the name as text.
func (d *driver) typeKey(name string) {
	d.Helper()
	if key := teatest.Key(name); key.Code != tea.KeyExtended {
		d.send(key)
	} else {
		d.typeAhead(name)
	}
}

// runCmd runs a command as a Bubble Tea program would, but skips timers.
func (d *driver) runCmd(cmd tea.Cmd) {
	d.Helper()
	if cmd == nil || teatest.IsTimer(cmd) {
		return
	}
	got := make(chan tea.Msg, 1)
	go func() { got <- cmd() }()
	switch msg := receive(d.T, "a command to finish", got).(type) {
	case nil:
	case tea.QuitMsg:
		d.quit = true
	case tea.BatchMsg:
		for _, cmd := range slices.DeleteFunc(msg, teatest.IsTimer) {
			d.runCmd(cmd)
		}
	default:
		d.send(msg)
	}
}

// receive returns the next value from ch. It fails the test after a timeout that is far longer than even a slow machine
// needs.
func receive[T any](t *testing.T, what string, ch <-chan T) (value T) {
	t.Helper()
	select {
	case value = <-ch:
	case <-time.After(5 * time.Minute):
		t.Fatalf("timed out waiting for %s", what)
	}
	return value
}

func (d *driver) press(key string, want ...string) {
	d.Helper()
	d.typeKey(key)
	screen := uitest.Plain(d.View())
	for _, w := range want {
		if !strings.Contains(screen, w) {
			d.Fatalf("after %q there is no %q:\n%s", key, w, screen)
		}
	}
}

// pressUntilUnchanged presses a key until it no longer changes the screen.
func (d *driver) pressUntilUnchanged(key string) {
	d.Helper()
	const maxPresses = 200
	before := d.View()
	for range maxPresses {
		d.typeKey(key)
		after := d.View()
		if after == before {
			return
		}
		before = after
	}
}

// expectAfter presses the keys, and then checks that the screen contains want.
func (d *driver) expectAfter(want string, keys ...string) {
	d.Helper()
	for _, key := range keys {
		d.typeKey(key)
	}
	if screen := uitest.Plain(d.View()); !strings.Contains(screen, want) {
		d.Fatalf("after %q, no %q in:\n%s", keys, want, screen)
	}
}

func startCourse(t *testing.T, opts Options) *driver {
	t.Helper()
	opts.Seed = 1
	a, err := Browse(t.Context(), opts)
	if err != nil {
		t.Fatal(err)
	}
	d := &driver{t, a, false}
	d.runCmd(a.Init())
	d.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	return d
}

func startBrowser(t *testing.T, opts Options) *driver {
	t.Helper()
	d := startCourse(t, opts)
	d.press("l")
	return d
}

func TestAdvanceToNextLesson(t *testing.T) {
	path := filepath.Join(t.TempDir(), "progress.json")
	d := startBrowser(t, Options{Progress: path, NoQuiz: true})
	d.press("enter", "The herd", "step 1/")
	if got := progress.Open(path).Of("herd"); got != progress.Opened {
		t.Errorf("an opened lesson is %v, want Opened", got)
	}
	for range 10_000 {
		if progress.Open(path).Of("herd") == progress.Done {
			break
		}
		d.press("right")
	}
	if progress.Open(path).Of("herd") != progress.Done {
		t.Fatal("→ does not lead to the end of the lesson")
	}
	d.press("right", "HERD EFFECT", "  5 clients:    10 notifications", "100 clients: 4,950 notifications", "enter next: The queue", "e run with n=100")
	d.press("enter", "› The queue", "step 1/")
	if got := progress.Open(path).Of("queue"); got != progress.Opened {
		t.Errorf("the next lesson is %v, want Opened", got)
	}
	d.press("q", "✓ The herd", "▸ ◐ The queue", fmt.Sprintf("1 of %d lessons done", len(scenarios.Names())))
	if d.quit {
		t.Fatal("the program ended too early")
	}
	d.press("q", fmt.Sprintf("1 of %d course items done", len(course.Items())))
	d.press("q")
	if !d.quit {
		t.Error("q in the course does not end the program")
	}
}

// Each action on the summary takes a single key, and starting another run replaces the current one.
func TestSummaryActions(t *testing.T) {
	d := startBrowser(t, Options{NoQuiz: true})
	d.press("enter", "The herd")
	d.press("end", "HERD EFFECT")
	d.press("c", "herd vs. queue")
	d.press("q", "HERD EFFECT")
	d.press("e", "100 clients", "step 1/")
	d.press("end", "100 clients: 4,950 notifications, 4,851 unnecessary", "enter next: The queue")
	if s := uitest.Plain(d.View()); strings.Contains(s, "with n=100") {
		t.Errorf("the summary offers the current parameters:\n%s", s)
	}
	d.press("q", "▸ ◐ The herd")
}

// After the last lesson, the only remaining action is to quit.
func TestLastLessonOffersQuit(t *testing.T) {
	d := startPlayer(t, "failover")
	d.press("1", "f what if") // one run of the overview
	d.press("end", "enter run again with service=database")
	d.press("enter", "service=database", "╭ why")
	d.press("end", "end of run")
	d.press("enter", "Press q to leave")
	d.press("q", "1-3 open")
	d.press("q")
	if !d.quit {
		t.Error("q does not quit")
	}
}

func TestCtrlCQuits(t *testing.T) {
	d := startBrowser(t, Options{})
	d.press("ctrl+c")
	if !d.quit {
		t.Error("Ctrl-C does not end the program in the list of lessons")
	}
	d = startBrowser(t, Options{})
	d.press("?")
	d.press("ctrl+c")
	if !d.quit {
		t.Error("Ctrl-C does not end the program in the help")
	}
	d = startBrowser(t, Options{})
	d.press("enter")
	d.press("ctrl+c")
	if !d.quit {
		t.Error("Ctrl-C does not end the program in the player")
	}
}

func TestCtrlZSuspends(t *testing.T) {
	d := startBrowser(t, Options{})
	_, cmd := d.App.Update(teatest.Key("ctrl+z"))
	if _, ok := cmd().(tea.SuspendMsg); !ok {
		t.Error("Ctrl-Z does not suspend the program")
	}
}

func lessonPlan(t *testing.T, lesson string) *scenarios.Plan {
	t.Helper()
	s, err := scenarios.Lesson(lesson)
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestPlayOpensLesson(t *testing.T) {
	path := filepath.Join(t.TempDir(), "progress.json")
	d := &driver{t, Play(t.Context(), lessonPlan(t, "queue"), "queue", Options{Seed: 1, Progress: path}), false}
	d.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	uitest.CheckSize(t, d.View(), 80, 24)
	if s := uitest.Plain(d.View()); !strings.Contains(s, "Running: 0 events so far") {
		t.Errorf("before the run:\n%s", s)
	}
	d.runCmd(d.Init())
	d.press("right", "The queue", "why")
	if got := progress.Open(path).Of("queue"); got != progress.Opened {
		t.Errorf("queue is %v, want Opened", got)
	}
	d.press("q")
	if !d.quit || d.Err() != nil {
		t.Errorf("after q: quit = %v, err = %v", d.quit, d.Err())
	}
}

func TestPlayCancelledWhileLoading(t *testing.T) {
	d := &driver{t, Play(t.Context(), lessonPlan(t, "queue"), "queue", Options{Seed: 1}), false}
	d.press("q")
	d.runCmd(d.Init())
	if !d.quit || d.Err() != nil {
		t.Errorf("after q while loading: quit = %v, err = %v", d.quit, d.Err())
	}
	ctx, cancel := context.WithCancel(t.Context())
	d = &driver{t, Play(ctx, lessonPlan(t, "queue"), "queue", Options{Seed: 1}), false}
	cancel()
	d.runCmd(d.Init())
	if !d.quit || !errors.Is(d.Err(), context.Canceled) {
		t.Errorf("after a signal while loading: quit = %v, err = %v", d.quit, d.Err())
	}
}

func TestNeedsASCII(t *testing.T) {
	for _, c := range []struct {
		env  map[string]string
		want bool
	}{
		{nil, false},
		{map[string]string{"LANG": "en_US.UTF-8"}, false},
		{map[string]string{"LANG": "en_US.utf8"}, false},
		{map[string]string{"LANG": "C"}, true},
		{map[string]string{"LANG": "POSIX"}, true},
		{map[string]string{"LANG": "de_DE.ISO-8859-1"}, true},
		{map[string]string{"LANG": "en_US.UTF-8", "LC_ALL": "C"}, true},
		{map[string]string{"LANG": "C", "LC_CTYPE": "C.UTF-8"}, false},
		{map[string]string{"LC_CTYPE": "C", "LC_ALL": "C.UTF-8"}, false},
	} {
		if got := NeedsASCII(func(name string) string { return c.env[name] }); got != c.want {
			t.Errorf("%v: %v, want %v", c.env, got, c.want)
		}
	}
}

func TestDamagedProgressIsAnnounced(t *testing.T) {
	opts := Options{Progress: filepath.Join(t.TempDir(), "progress.json"), Seed: 1}
	for _, start := range []func() *App{
		func() *App { return startCourse(t, opts).App },
		func() *App { return Play(t.Context(), lessonPlan(t, "queue"), "queue", opts) },
	} {
		if err := os.WriteFile(opts.Progress, []byte(`{"version": 1,}`), 0o644); err != nil {
			t.Fatal(err)
		}
		d := &driver{t, start(), false}
		d.send(tea.WindowSizeMsg{Width: 80, Height: 24})
		d.runCmd(d.Init())
		if screen := uitest.Plain(d.View()); !strings.Contains(screen, "Your progress file could not be read") {
			t.Errorf("no notice:\n%s", screen)
		}
	}
}

package library

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"
	"pgregory.net/rapid"

	"lockstep/internal/course/claims"
	"lockstep/internal/course/progress"
	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/tui/internal/loading"
)

func newBrowser(t interface{ Fatal(...any) }, opts Options, w, h int) *Model {
	opts.Seed = 1
	m, err := New(opts)
	if err != nil {
		t.Fatal(err)
	}
	m.look.MarksClicks = true
	m.SetSize(w, h)
	return m
}

// A driver presses keys in a browser and checks its screen.
type driver struct {
	*testing.T
	*Model
	cmd tea.Cmd // returned by the last key press
}

func newDriver(t *testing.T, w, h int) *driver {
	return &driver{t, newBrowser(t, Options{}, w, h), nil}
}

func (d *driver) screen() string { return uitest.WithCursor(d.View()) }

// press sends a key and checks that the screen contains each wanted string. A string with the prefix "-" must be absent
// instead.
func (d *driver) press(key string, want ...string) {
	d.Helper()
	d.cmd = d.Model.Update(uitest.Key(key))
	uitest.CheckSize(d, d.View(), d.w, d.h)
	if len(want) > 0 {
		d.check(key, want...)
	}
}

func (d *driver) check(after string, want ...string) {
	d.Helper()
	screen := d.screen()
	for _, w := range want {
		if absent, ok := strings.CutPrefix(w, "-"); ok && strings.Contains(screen, absent) {
			d.Fatalf("after %q there is still %q:\n%s", after, absent, screen)
		} else if !ok && !strings.Contains(screen, w) {
			d.Fatalf("after %q there is no %q:\n%s", after, w, screen)
		}
	}
}

// play finishes the recording that the last key started, and returns the resulting message.
func (d *driver) play() Play {
	d.Helper()
	cmd := d.Model.Update(record(d.T, d.cmd))
	if cmd == nil {
		d.Fatalf("no run is played:\n%s", d.screen())
	}
	d.EndLoading()
	return cmd().(Play)
}

// record runs a command that starts a recording, and returns the result.
func record(t *testing.T, cmd tea.Cmd) loading.Done {
	t.Helper()
	if cmd == nil {
		t.Fatal("nothing is recorded")
	}
	for _, c := range cmd().(tea.BatchMsg) {
		got := make(chan tea.Msg, 1)
		go func() { got <- c() }()
		select {
		case msg := <-got:
			if done, ok := msg.(loading.Done); ok {
				return done
			}
		case <-time.After(time.Minute):
			t.Fatal("timed out waiting for the recording")
		}
	}
	t.Fatal("nothing is recorded")
	return loading.Done{}
}

func TestFirstScreen(t *testing.T) {
	d := newDriver(t, 80, 24)
	d.check("the start", "Waiting for a lock", "Holder failures", "Beyond locks", "▸ · The herd", "  · The queue",
		doneLabel(0), "See what a release costs", "n = 5  1 to 20000", "number of clients", "enter start", "q course")
	d.press("enter")
	if got := d.play(); got.Lesson != "herd" || got.Rec.Plan.Lock != "herd" {
		t.Errorf("Enter plays %q, want herd", got.Lesson)
	}
	d.check("the lesson", "▸ ◐ The herd")
	d.MarkFinished("herd")
	d.check("the end of the lesson", "✓ The herd", "▸ · The queue", doneLabel(1))
	d.press("enter")
	if got := d.play(); got.Lesson != "queue" {
		t.Errorf("then Enter plays %q, want queue", got.Lesson)
	}
}

// Claims are listed after the lessons, with their verdicts. Enter plays the run that contradicts the claim.
func TestClaimEntries(t *testing.T) {
	d := newDriver(t, 80, 24)
	d.press("/")
	for _, c := range "unique key" {
		d.press(string(c))
	}
	for range scenarios.SearchIndex().Lessons("unique key") {
		d.press("down")
	}
	d.check("the claim", "▸ · A row with a unique key", "Is this claim true?", "True if nothing fails.", "crashed, and its row", "fault = holder-crash")
	d.press("enter")
	d.press("enter")
	if got := d.play(); got.Lesson != "" || got.Rec.Plan.Lock != "table" || len(got.Rec.Result.Waiting) != 2 {
		t.Errorf("Enter plays %s, where %v wait", got.Rec.Plan.Lock, got.Rec.Result.Waiting)
	}
}

func TestNavigation(t *testing.T) {
	d := newDriver(t, 80, 24)
	d.press("j", "▸ · The queue", "Avoid the herd effect")
	d.press("down", "▸ · Child watches")
	d.press("k", "▸ · The queue lock  ", "-▸ · The herd")
	names := scenarios.Names()
	all, err := claims.All()
	if err != nil {
		t.Fatal(err)
	}
	title := func(back int) string { return "▸ · " + all[len(all)-back].Says[:14] } // the part that fits on one line
	d.press("G", title(1))
	d.press("j", title(1))
	d.press("k", title(2))
	d.press("g", "▸ · The herd")
	for range slices.Index(names, "predecessor-died") {
		d.press("j")
	}
	d.check("a lesson with a choice", "▸ · When a predecessor crashes", "fixed = false  true or false", "check the queue again")
	d.press("g", "▸ · The herd")
	d.press("up", "▸ · The herd", "1-12 of")
	d.press(" ", "-1-12 of", "Each release wakes")
	d.press("pgup", "1-12 of")
	d.press("J", "2-13 of")
	d.press("j", "1-12 of")
	d.press("?", "◐ started")
	d.press("G", "select the first or the last lesson")
	d.press("x", "-select the first")
	d.press("q")
	if _, ok := d.cmd().(Quit); !ok {
		t.Error("q does not quit")
	}
}

// doneLabel returns the header's text for n finished lessons.
func doneLabel(n int) string { return fmt.Sprintf("%d of %d lessons done", n, len(scenarios.Names())) }

func TestFilterLessons(t *testing.T) {
	d := newDriver(t, 80, 24)
	d.press("/", "lessons: │", "type to filter")
	d.press("j", "lessons: j│") // letters are text here, not commands
	d.press("backspace", "lessons: │")
	for k := range strings.SplitSeq("crashes wakeup", "") {
		d.press(k)
	}
	d.check("crashes wakeup", "▸ · When a predecessor crashes", "-The herd")
	d.press("ctrl+u", "Beyond locks")
	for k := range strings.SplitSeq("predecessor", "") {
		d.press(k)
	}
	d.check("predecessor", "The queue", "▸ · When a predecessor crashes", "-The herd") // matched by their tags
	d.press("down", "▸ · The queue")
	d.press("up", "▸ · When a predecessor crashes")
	d.press("enter", "lessons: predecessor", "▸ · When a predecessor crashes", "enter start")
	d.press("j", "▸ · The queue")
	d.press("esc", "-lessons:", "The herd", "▸ · The queue")
	d.press("/")
	d.press("xyz", "No lessons match")
	d.press("enter")
	d.press("enter", "No lessons match")
	d.press("e", "No lessons match")
	d.press("esc", "The herd")
	d.press("/")
	d.press("whole child queue", "▸ · Child watches", "-The herd")
}

func TestFilterRanksLikeSearch(t *testing.T) {
	const query = "ephemeral node not deleted"
	d := newDriver(t, 160, 60)
	d.press("/")
	d.press(query, "▸ · Ephemeral znodes", "Questions that this lesson answers", "Why is my ephemeral node still there?")
	matches := scenarios.SearchIndex().Search(query)
	if len(d.visible) != len(matches) {
		t.Fatalf("the list has %d entries, want %v", len(d.visible), matches)
	}
	for i, match := range matches {
		if got := d.entries[d.visible[i]].searchEntry(); got != match.Entry {
			t.Errorf("entry %d is %v, want %v", i, got, match.Entry)
		}
	}
}

func TestFilterOffersTheClosest(t *testing.T) {
	d := newDriver(t, 80, 24)
	d.press("/")
	d.press("JVM pauses", "Nothing matches the whole", "▸ · GC pauses")
	if len(d.visible) != 3 {
		t.Errorf("the list has %d entries, want 3", len(d.visible))
	}
	d.press("ctrl+u", "-Nothing matches")
	d.press("pauses", "GC pauses", "-Nothing matches")
}

func TestFilterFindsGlossaryTerms(t *testing.T) {
	d := newDriver(t, 80, 24)
	d.press("/")
	d.press("zxid", "Glossary", "▸ · zxid", "transaction ID")
	d.press("enter")
	d.press("enter", "▸ · zxid")
	d.press("esc", "The herd", "-zxid")
}

func TestFilterFindsAnswers(t *testing.T) {
	d := newDriver(t, 80, 24)
	d.press("/")
	d.press("NoAuth", "Errors, symptoms and terms", "▸ · NoAuth", "(ACL)", "-The herd")
	d.press("enter")
	d.press("enter", "▸ · NoAuth")
	d.press("esc", "The herd", "-NoAuth")
}

func TestParameterForm(t *testing.T) {
	d := newDriver(t, 80, 24)
	d.press("e", "▸ n       = 5│", "an integer from 1 to 20000, default 5")
	d.press("x", "n       = 5x│")
	d.press("enter", `✗ invalid value "5x"; expected an integer from 1 to 20000`)
	d.press("backspace", "n       = 5│")
	d.press("left", "n       = │5")
	d.press("1", "n       = 1│5")
	d.press("enter")
	if got := d.play().Rec.Plan.Params["n"]; got != 15 {
		t.Errorf("n is %v, want 15", got)
	}
	d.check("start", "n = 15  1 to 20000, default 5")
	d.press("e", "n       = 15│")
	d.press("ctrl+u", "n       = │")
	d.press("esc", "n = 15  1 to", "-n       = │")
	d.press("/")
	d.press("session-expiry", "▸ · Session expiry")
	d.press("enter")
	d.press("e", "timeout = 6s│", "  tick    = 2s")
	d.press("tab", "▸ tick    = 2s│")
	d.press("ctrl+u")
	d.press("1ms")
	d.press("up", "▸ timeout = 6s│")
	d.press("enter", "▸ tick    = 1ms│", "✗ invalid value \"1ms\"; expected a duration from 50ms to 1m, such as 2s")
}

func TestOpenFile(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	write := func(name, text string) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	const mine = "title: My own\nchapter: Mine\ngoal: A file of mine\nlock: queue\nprocesses: 2\nscript:\n  - start: all\n  - until: settled\n"
	write("mine", mine)
	write("bad.yaml", "titel: x\n")
	d := newDriver(t, 80, 24)
	d.press("o", "Enter the path of a scenario file:")
	d.press("enter", "Type the path of a file")
	d.press("herd", "herd│")
	d.press("enter", "✗ ./herd: no such file") // treated as a path, not a lesson name
	d.press("ctrl+u", "-no such file")
	d.press("bad.yaml")
	d.press("enter", "titel", "you mean title?")
	d.press("ctrl+u")
	d.press("mine")
	d.press("enter", "▸ · My own", "A file of mine", "Your files", "Press Enter to start.", "This scenario has no parameters.")
	d.press("enter")
	if got := d.play(); got.Lesson != "" || got.Rec.Plan.Scenario.Title != "My own" {
		t.Errorf("plays %q, %q", got.Lesson, got.Rec.Plan.Scenario.Title)
	}
	write("mine", strings.Replace(mine, "My own", "My second", 1))
	d.press("g")
	d.press("o")
	d.press("mine")
	d.press("enter", "▸ · My second", "-My own")
	d.press("o")
	d.press("esc", "-the path of")
}

func TestResetProgress(t *testing.T) {
	path := filepath.Join(t.TempDir(), "progress.json")
	store := progress.Open(path)
	store.Reach("herd", progress.Done)
	store.Reach("queue", progress.Opened)
	d := &driver{t, newBrowser(t, Options{Progress: store}, 80, 24), nil}
	d.check("the start", "✓ The herd", "▸ ◐ The queue", doneLabel(1)) // the first unfinished lesson is selected
	d.press("R", "Reset your progress")
	d.press("n", doneLabel(1), "-Reset your")
	d.press("R")
	d.press("y", doneLabel(0), "▸ · The herd", "Your progress has been reset.")
	if got := progress.Open(path).Of("herd"); got != progress.New {
		t.Errorf("herd is %v in the file, want New", got)
	}
}

func TestNewerProgressFileCannotBeReset(t *testing.T) {
	path := filepath.Join(t.TempDir(), "progress.json")
	if err := os.WriteFile(path, []byte(`{"version": 9}`), 0o644); err != nil {
		t.Fatal(err)
	}
	d := &driver{t, newBrowser(t, Options{Progress: progress.Open(path)}, 80, 24), nil}
	d.press("R")
	d.press("y", "newer", doneLabel(0))
}

func TestCancelRecording(t *testing.T) {
	d := newDriver(t, 80, 24)
	d.press("e")
	d.press("ctrl+u")
	d.press("20000")
	d.press("enter", "Running: 0 events so far", "esc cancel")
	if !d.Busy() {
		t.Error("Ctrl-C would end the program, not the recording")
	}
	start := d.cmd
	d.press("j", "▸ · The herd")
	d.press("ctrl+c")
	if d.loading == nil {
		t.Fatal("the loader was dropped before the recording ended")
	}
	d.Model.Update(record(t, start))
	d.check("the end of the recording", "Stopped.", "▸ · The herd")
	d.press("j", "enter start", "-Stopped.")
}

// A late result from a canceled recording does not affect the current one.
func TestStaleRecordingIsIgnored(t *testing.T) {
	d := newDriver(t, 80, 24)
	d.press("enter")
	d.Model.Update(loading.Done{Err: context.Canceled})
	if d.loading == nil {
		t.Error("a stale result ended the current recording")
	}
	d.play()
}

func TestNarrowLayout(t *testing.T) {
	d := newDriver(t, 60, 18)
	d.check("the start", "▸ · The herd", "tab text", "-See what a release")
	d.press("tab", "See what a release", "tab list", "space scroll", "-▸")
	d.press("j", "Avoid the herd effect")
	d.press("tab", "▸ · The queue")
	d.SetSize(60, 40)
	d.check("a higher window", "▸ · The queue", "Avoid the herd effect")
	d.SetSize(59, 40)
	d.check("a narrower window", "Lockstep needs a window of 60 by 18; this one is 59 by")
	d.SetSize(60, 17)
	d.check("a lower window", "Lockstep needs a window of 60 by 18; this one is 60 by 17.")
}

func TestASCIIOnly(t *testing.T) {
	store := progress.Open("")
	store.Reach("herd", progress.Done)
	store.Reach("queue", progress.Opened)
	d := &driver{t, newBrowser(t, Options{Look: &look.Look{Signs: look.ASCII}, Progress: store}, 80, 24), nil}
	d.check("the start", "v The herd", "> ~ The queue", ". Child watches", "+ lessons ")
	d.press("?", "~ started   v done")
	d.press("?")
	d.press("g")
	d.SetSize(240, 70)
	for range d.entries {
		for _, c := range d.View() {
			if c > '~' {
				t.Fatalf("there is %q on the screen:\n%s", c, d.screen())
			}
		}
		d.press("j")
	}
}

func TestMouseInput(t *testing.T) {
	d := newDriver(t, 80, 24)
	click := func(text string) tea.Cmd {
		t.Helper()
		for y, line := range strings.Split(d.screen(), "\n") {
			if strings.Contains(line, text) {
				return d.Model.Update(tea.MouseClickMsg{X: 5, Y: y, Button: tea.MouseLeft})
			}
		}
		t.Fatalf("there is no %q", text)
		return nil
	}
	click("Child watches")
	d.check("a click", "▸ · Child watches")
	click("Holder failures") // a chapter heading, which is not selectable
	d.check("a click on a heading", "▸ · Child watches")
	d.Model.Update(tea.MouseWheelMsg{X: 5, Y: 5, Button: tea.MouseWheelUp})
	d.check("the wheel on the list", "▸ · The queue ")
	d.Model.Update(tea.MouseWheelMsg{X: 60, Y: 5, Button: tea.MouseWheelDown})
	d.check("the wheel on the text", "4-15 of")
	d.cmd = click("▸ · The queue")
	if got := d.play(); got.Lesson != "queue" {
		t.Errorf("a click on the chosen lesson plays %q, want queue", got.Lesson)
	}
}

// The view keeps its exact size for any sequence of keys.
func TestViewKeepsSize(t *testing.T) {
	tier.Slow(t)
	dir := t.TempDir()
	long := filepath.Join(dir, "long.yaml")
	params := "params:\n"
	for _, p := range "abcdefghijklmnop" {
		params += "  " + strings.Repeat(string(p), 30) + ": {default: 1, about: " + strings.Repeat("锁 ", 60) + "}\n"
	}
	text := "title: " + strings.Repeat("锁", 70) + "\nchapter: " + strings.Repeat("long ", 30) + "\ngoal: x\ntags: [" + strings.Repeat("y", 90) + "]\n" +
		"text: |\n  " + strings.Repeat("z", 300) + "\n\n  | a | b |\n  |---|---|\n  | 1 | 2 |\n" + params + "lock: queue\nprocesses: 1\nscript:\n  - start: all\n"
	if err := os.WriteFile(long, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	keys := []string{"j", "k", "g", "G", " ", "pgup", "J", "/", "e", "o", "tab", "R", "?", "esc", "n", "x", "锁", "up", "left", "backspace", "ctrl+u", "enter", long}
	rapid.Check(t, func(t *rapid.T) {
		l := &look.Look{Signs: look.Unicode}
		opts := Options{Look: l}
		if rapid.Bool().Draw(t, "colours") {
			opts.Look = look.New(colorprofile.ANSI256, look.BlackBackground, rapid.Bool().Draw(t, "ascii"))
		}
		m := newBrowser(t, opts, 0, 0)
		size := func() {
			w := rapid.OneOf(rapid.IntRange(60, 240), rapid.IntRange(0, 60)).Draw(t, "w")
			h := rapid.OneOf(rapid.IntRange(18, 70), rapid.IntRange(0, 18)).Draw(t, "h")
			m.SetSize(w, h)
		}
		if rapid.Bool().Draw(t, "own") {
			for _, k := range []string{"o", long, "enter"} {
				m.Update(uitest.Key(k))
			}
		}
		size()
		for range rapid.IntRange(0, 12).Draw(t, "n") {
			if rapid.IntRange(0, 4).Draw(t, "resize") == 0 {
				size()
			}
			m.Update(uitest.Key(rapid.SampledFrom(keys).Draw(t, "key")))
			uitest.CheckSize(t, m.View(), m.w, m.h)
		}
	})
}

func BenchmarkKey(b *testing.B) {
	m := newBrowser(b, Options{Look: uitest.ColourLook(look.BlackBackground)}, 160, 50)
	for i := 0; b.Loop(); i++ {
		m.Update(uitest.Key([]string{"j", "k"}[i%2]))
		m.View()
	}
}

// The list and the player's header show the chapter followed by the lesson's title, so the two must differ.
func TestChapterDiffersFromTitle(t *testing.T) {
	for _, name := range scenarios.Names() {
		if s, err := scenarios.Lesson(name); err != nil || s.Chapter == s.Title {
			t.Errorf("%s: %q is in the chapter %q (%v)", name, s.Title, s.Chapter, err)
		}
	}
}

func TestPageKeysScrollTheList(t *testing.T) {
	d := newDriver(t, 80, 24)
	d.press("pgdown", "-▸ · The herd")
	d.press("pgdown", "-The herd effect")
	d.press("pgup", "-▸ · The herd")
	d.press("pgup")
	d.press("pgup", "▸ · The herd")
}

func TestEscapeWithoutAFilterQuits(t *testing.T) {
	d := newDriver(t, 80, 24)
	d.press("esc")
	if _, ok := d.cmd().(Quit); !ok {
		t.Error("Esc does not quit")
	}
}

func TestStarIsExplainedOnceEarned(t *testing.T) {
	d := newDriver(t, 80, 24)
	d.press("j", "-solved, or won")
	d.progress.Reach("crash-persistent", progress.Solved)
	d.press("k", "★ solved, or won at par")
}

// Tags are terms for the search. They appear only in the list, to explain a match.
func TestPreviewOmitsSearchTerms(t *testing.T) {
	d := newDriver(t, 200, 300)
	d.check("the start", "The herd effect", doneLabel(0), "-naive lock", "-thundering herd, ")
	d.press("/")
	for _, letter := range "naive" {
		d.press(string(letter))
	}
	d.check("a search", "naive lock")
}

package tui

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/tui/internal/coursemap"
)

func (d *driver) screen() string { return uitest.Plain(d.View()) }

func (d *driver) lastLine() string {
	screen := d.screen()
	return screen[strings.LastIndex(screen, "\n")+1:]
}

// openItem starts a new user's course, in any language, and opens an item.
func openItem(t *testing.T, id string) *driver {
	t.Helper()
	d := startCourse(t, freshHome(t))
	d.expectAfter("", keysToOpen(d.App, course.Find(id))...)
	return d
}

// screensByKeys lists a way to each kind of screen, dialog and text field: an item of the course, and the keys to press
// in it. "q l" leads to the library.
var screensByKeys = []struct{ name, item, keys string }{
	{"chapter", "watch.herd", "q"},
	{"map", "watch.herd", "q m"},
	{"library", "watch.herd", "q l"},
	{"library filter", "watch.herd", "q l / a"},
	{"parameters", "watch.herd", "q l e"},
	{"open a file", "watch.herd", "q l o"},
	{"game", "break.no-lock", ""},
	{"game code", "break.no-lock", "c"},
	{"win", "break.no-lock", "1 2 1 2"},
	{"no real server", "break.no-lock", "1 2 1 2 Z"},
	{"task", "type.tree", "a"},
	{"task's menu", "type.tree", "tab"},
	{"lesson", "watch.herd", ""},
	{"notice", "watch.herd", "left"},
	{"question", "watch.herd", "n n n"},
	{"filter", "watch.herd", "/"},
	{"faults", "watch.herd", "right f down"},
	{"messages", "watch.herd", "right right m down"},
	{"branches", "watch.herd", "b"},
	{"pager", "watch.herd", "i"},
	{"summary", "watch.herd", "G"},
	{"comparison", "watch.herd", "c"},
	{"first difference", "watch.herd", "c d"},
	{"editor", "fix.crash-persistent", "x"},
	{"editor's menu", "fix.crash-persistent", "x esc"},
	{"discard", "fix.crash-persistent", "x esc esc"},
	{"exercise's task", "fix.crash-persistent", "esc esc"},
	{"error", "fix.crash-persistent", "x ctrl+s"},
	{"verdict", "fix.crash-persistent", "ctrl+s"},
	{"counterexample", "fix.crash-persistent", "ctrl+s p"},
}

func onEveryScreen(t *testing.T, check func(*driver)) {
	for _, c := range screensByKeys {
		t.Run(c.name, func(t *testing.T) {
			defer i18n.Use("en")()
			d := openItem(t, c.item)
			d.expectAfter("", strings.Fields(c.keys)...)
			check(d)
		})
	}
}

func TestHelpOnEveryScreen(t *testing.T) {
	tier.Slow(t)
	onEveryScreen(t, func(d *driver) {
		d.press("f1", "╭ help")
		d.press("end", "Also while you type", "f2      switch the language")
		d.press("esc")
		before := d.screen() // without any notice
		d.expectAfter("", "f1", "f1")
		if d.screen() != before || strings.Contains(before, "╭ help") {
			d.Errorf("the help changes\n%s\nto\n%s", before, d.screen())
		}
	})
}

// After F2, a screen is as if the program had started in that language, except that it names the way back.
func TestLanguageOnEveryScreen(t *testing.T) {
	tier.Slow(t)
	for _, c := range screensByKeys {
		t.Run(c.name, func(t *testing.T) {
			open := func(language string) *driver {
				i18n.Use(language)
				d := openItem(t, c.item)
				d.expectAfter("", strings.Fields(c.keys)...)
				d.expectAfter("", "f1", "f1") // clears any notice
				return d
			}
			defer i18n.Use("en")()
			chinese := open("zh").screen()
			d := open("en")
			d.press("f2", "f2 English")
			got, want := strings.Split(d.screen(), "\n"), strings.Split(chinese, "\n")
			for i := range got[:len(got)-1] {
				if isPath := strings.Contains(got[i], ".star ") || strings.Contains(got[i], "╭ /"); got[i] != want[i] && !isPath {
					t.Fatalf("line %d differs. Got\n%s\nwant\n%s", i+1, d.screen(), chinese)
				}
			}
		})
	}
}

func TestAccidentalLanguageSwitchNamesTheWayBack(t *testing.T) {
	defer i18n.Use("en")()
	d := openItem(t, "watch.herd")
	d.expectAfter("f2 English", "L", "right", "/", "L")
	if d.press("f2", "▸ L"); i18n.Language() != "en" || strings.Contains(d.lastLine(), "f2") {
		t.Errorf("F2 does not lead back:\n%s", d.screen())
	}
}

func TestEveryScreenNamesAKeyToLeave(t *testing.T) {
	tier.Slow(t)
	onEveryScreen(t, func(d *driver) {
		for _, window := range []tea.WindowSizeMsg{size(80, 24), size(60, 18), size(59, 24), size(30, 5)} {
			if d.send(window); !leaveKey.MatchString(d.lastLine()) {
				d.Errorf("at %v:\n%s", window, d.screen())
			}
		}
	})
}

func TestEscapeLeadsHome(t *testing.T) {
	onEveryScreen(t, func(d *driver) {
		for range 6 {
			if d.press("esc"); yesKey.MatchString(d.lastLine()) {
				d.press("y")
			}
		}
		if d.quit || !isActive[*coursemap.Model](d.App) || !strings.Contains(d.screen(), "or go straight to") {
			d.Errorf("quit: %v\n%s", d.quit, d.screen())
		}
	})
}

func TestEscapeDoesNothingAtHome(t *testing.T) {
	d := startCourse(t, freshHome(t))
	for _, keys := range [][]string{nil, {"m", "down"}} {
		d.expectAfter("", keys...)
		before := d.screen()
		if d.press("esc"); d.screen() != before || d.quit {
			t.Errorf("Esc changes\n%s\nto\n%s", before, d.screen())
		}
	}
}

// The second key arrives before the app has acted on the first.
func TestRepeatedKeyClosesOneScreen(t *testing.T) {
	for _, key := range []string{"esc", "q"} {
		d := openItem(t, "watch.herd")
		_, first := d.Update(teatest.Key(key))
		_, second := d.Update(teatest.Key(key))
		d.runCmd(first)
		d.runCmd(second)
		if d.quit || !isActive[*coursemap.Model](d.App) {
			t.Errorf("%s twice: quit is %v", key, d.quit)
		}
	}
}

func TestHintKey(t *testing.T) {
	for _, it := range course.Items() {
		if !it.IsInteractive() {
			continue
		}
		d := openItem(t, it.ID())
		if d.press("ctrl+g"); !strings.Contains(strings.ToLower(d.screen()), "hint:") && !strings.Contains(d.screen(), "Hint 1") {
			t.Errorf("%s has no hint:\n%s", it.ID(), d.screen())
		}
	}
	for _, keys := range [][]string{{"esc"}, {"esc", "esc"}, {"ctrl+s"}, {"ctrl+s", "p"}, {"ctrl+f"}} {
		openItem(t, "fix.crash-persistent").expectAfter("Hint 1", append(keys, "ctrl+g")...)
	}
	openItem(t, "type.tree").expectAfter("> abc", "abc", "ctrl+g")
}

// Each field takes each key at each position of a few short texts.
func TestEveryKeyInEveryLineField(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct{ item, keys string }{
		{"type.tree", ""}, {"watch.herd", "/"}, {"watch.herd", "q l /"}, {"watch.herd", "q l e"}, {"watch.herd", "q l o"},
	} {
		d := openItem(t, c.item)
		d.expectAfter("", strings.Fields(c.keys)...)
		for _, text := range []string{"a", " ", "a b", "锁 "} {
			for left := range len([]rune(text)) + 1 {
				for key := range strings.FieldsSeq("alt+d alt+delete alt+backspace alt+left alt+right ctrl+w ctrl+k ctrl+t delete") {
					d.expectAfter("", "end", "ctrl+u")
					d.send(tea.PasteMsg{Content: text})
					for range left {
						d.send(teatest.Key("left"))
					}
					d.send(teatest.Key(key))
					uitest.CheckSize(t, d.View(), 80, 24)
				}
			}
		}
	}
	openItem(t, "type.tree").expectAfter("> b  ", "ba", "left", "alt+d")
}

func TestDigitThenEnterShowsTheStepThatAnswers(t *testing.T) {
	answer := func(keys ...string) string {
		d := openItem(t, "watch.session-expiry")
		for !strings.Contains(d.screen(), "what do you think?") {
			d.press("enter")
		}
		d.expectAfter("", keys...)
		return d.screen()
	}
	if got, want := answer("1", "enter"), answer("down", "enter"); got != want {
		t.Errorf("a digit and Enter lead to\n%s\nwant\n%s", got, want)
	}
}

func TestNoticesHideNeitherTheWinNorTheKeys(t *testing.T) {
	d := openItem(t, "break.no-lock")
	d.expectAfter("You win", "1", "2", "1", "2")
	d.press("9", "You win", "Number 9 is not on offer now.", "enter ▸ continue")
	for _, c := range []struct{ item, keys, notice string }{
		{"watch.herd", "left", "This is the first step."},
		{"watch.herd", "c left", "This is the first step."},
		{"watch.herd", "q l R y", "has been reset"},
		{"type.tree", "a esc", "Press Esc again"},
	} {
		d := openItem(t, c.item)
		if d.expectAfter(c.notice, strings.Fields(c.keys)...); !leaveKey.MatchString(d.lastLine()) {
			t.Errorf("%s hides the keys:\n%s", c.keys, d.screen())
		}
	}
}

// A screen whose background work ignores its cancellation cannot keep the program alive.
func TestSecondInterruptAlwaysQuits(t *testing.T) {
	d := &driver{t, Play(t.Context(), lessonPlan(t, "queue"), "queue", Options{}), false} // its recording never runs
	if d.press("ctrl+c"); d.quit {
		t.Error("the first Ctrl-C does not wait for the cancellation")
	}
	if d.press("ctrl+c"); !d.quit {
		t.Error("the second Ctrl-C does not quit")
	}
}

package tui

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/coursemap"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/internal/player"
)

// A beginner can only press the twelve keys and type.
type beginner struct{ d *driver }

func (b beginner) press(actions ...keys.Action) {
	for _, a := range actions {
		b.d.press(keys.CoreKey(a))
	}
}

func (b beginner) write(text string) {
	b.d.send(tea.PasteMsg{Content: text})
}

// replaceCode deletes the editor's text from its end, and types the solution.
func (b beginner) replaceCode() {
	plan := b.d.top().(*player.Model).Recording().Plan
	solution := plan.Exercise.Solution.Inlined()
	longest := plan.Starter() + solution // the text may be an earlier answer
	for range strings.Count(longest, "\n") {
		b.d.send(tea.KeyPressMsg{Code: tea.KeyDown})
	}
	for range 200 {
		b.d.send(tea.KeyPressMsg{Code: tea.KeyRight})
	}
	for range len(longest) {
		b.d.send(tea.KeyPressMsg{Code: tea.KeyBackspace})
	}
	b.write(solution)
}

// finish does what the open item asks for.
func (b beginner) finish() {
	switch s := b.d.top().(type) {
	case *shellScreen:
		for _, line := range s.Task().Solution {
			b.write(line)
			b.press(keys.Proceed)
		}
	case *challengeScreen:
		for range s.Position.Par {
			b.press(keys.Hint, keys.Hint, keys.Proceed)
		}
	default:
		if b.d.item.IsExercise() {
			b.replaceCode()
			b.press(keys.Back, keys.Proceed)
		}
		for i := 0; i < 200 && !b.d.continues(); i++ {
			b.press(keys.Proceed)
		}
	}
}

func TestCourseNeedsOnlyTheTwelveKeys(t *testing.T) {
	tier.Slow(t)
	d := startCourse(t, freshHome(t))
	b := beginner{d}
	for _, it := range course.Items() {
		for i := 0; i < 2 && isActive[*coursemap.Model](d.App); i++ { // a chapter's summary may come first
			b.press(keys.Proceed)
		}
		if d.item != it {
			t.Fatalf("%s does not open:\n%s", it.ID(), d.screen())
		}
		b.finish()
		b.press(keys.Proceed)
		if !d.course.Finished(it) {
			t.Fatalf("%s is not finished:\n%s", it.ID(), d.screen())
		}
	}
	b.press(keys.Proceed)
	d.expectText("You broke locks, fixed them and wrote your own.")
	if b.press(keys.Leave); !d.quit {
		t.Error("the program does not end")
	}
}

var barEntry = regexp.MustCompile(`[^ ]+( [^ ]+)*`)

func TestKeyBarsAreShort(t *testing.T) {
	tier.Slow(t)
	onEveryScreen(t, func(d *driver) {
		d.send(size(200, 50))
		for range 2 { // the other language adds the way back
			if entries := barEntry.FindAllString(d.lastLine(), -1); len(entries) == 0 || len(entries) > keybar.MaxHints {
				d.Errorf("in %s, the bar has the entries %q", i18n.Language(), entries)
			}
			d.press("f2")
		}
	})
}

func TestPlayersKeyBar(t *testing.T) {
	d := &driver{t, Play(t.Context(), lessonPlan(t, "queue"), "queue", Options{Seed: 1, NoQuiz: true}), false}
	d.send(size(80, 24))
	d.runCmd(d.Init())
	for _, c := range []struct{ keys, want string }{
		{"right right right right", "→ next  ← back  f what if  s code  i read more  ? help  q leave"},
		{"s", "→ next  ← back  f what if  E edit  esc close  ? help  q leave"},
		{"esc f 3 c", "→ next  ← back  f what if  esc to lesson  i read more  ? help  q leave"},
	} {
		if d.pressEach(c.keys); strings.TrimSpace(d.lastLine()) != c.want {
			t.Errorf("after %s, got %q, want %q", c.keys, d.lastLine(), c.want)
		}
	}
	for i := 0; i < 50 && !strings.Contains(d.lastLine(), "enter what next"); i++ {
		d.press("right")
	}
	d.expectText("b branches W save")
}

func TestHelpStartsWithTheTwelveKeys(t *testing.T) {
	tier.Slow(t)
	want := []string{"Twelve keys", "← →", "↑ ↓", "enter", "esc", "1-9", "f", "s", "h", "?", "q"}
	onEveryScreen(t, func(d *driver) {
		isTyped := d.cursor() != nil || isActive[*shellScreen](d.App) || offersUndo(d.top())
		d.press("f1")
		if isTyped {
			if strings.Contains(d.screen(), want[0]) {
				d.Errorf("the help lists keys that are text:\n%s", d.screen())
			}
			return
		}
		lines := strings.Split(d.screen(), "\n")
		top := slices.IndexFunc(lines, func(line string) bool { return strings.Contains(line, "╭ help") })
		for i, start := range want {
			if !strings.Contains(lines[top+1+i], "│ "+start+"  ") {
				d.Fatalf("line %d of the help does not start with %q:\n%s", i+1, start, d.screen())
			}
		}
	})
}

func TestDigitsOpenNoPane(t *testing.T) {
	d := openItem(t, "watch.queue")
	before := d.screen()
	if d.pressEach("1 2 3 4 5 6 7"); d.screen() != before {
		t.Errorf("got\n%s", d.screen())
	}
	for _, title := range []string{"queue", "znodes", "sessions", "counts", "servers"} {
		d.press("tab", "╭ ▸ "+title)
	}
	if d.press("tab"); d.screen() != before {
		t.Errorf("Tab does not lead back to the picture:\n%s", d.screen())
	}
}

func TestCourseDoesNotWarnOfUnsavedBranches(t *testing.T) {
	d := openItem(t, "watch.herd")
	if d.pressEach("right right right f c q"); !isActive[*coursemap.Model](d.App) {
		t.Errorf("the lesson is still open:\n%s", d.screen())
	}
}

// advancedKey matches a hint for a key that a beginner does not need.
var advancedKey = regexp.MustCompile(`(^ +|  |─ )([TzEnyZW]|alt\+z) [a-z]`)

func TestFirstChaptersAdvertiseNoAdvancedKeys(t *testing.T) {
	for _, it := range course.Items() {
		if it.Chapter.Number > 3 {
			break
		}
		d := openItem(t, it.ID())
		check := func() {
			if hint := advancedKey.FindString(d.screen()); hint != "" {
				t.Fatalf("%s advertises %q:\n%s", it.ID(), hint, d.screen())
			}
		}
		check()
		if it.IsExercise() {
			d.press("ctrl+s")
			check()
		} else if it.Kind == course.Watch {
			d.press("s")
			check()
			d.press("esc")
			for i := 0; i < 200 && !d.continues(); i++ {
				d.press("enter")
				check()
			}
		} else {
			d.finish()
			check()
		}
	}
}

func TestQuestionSurvivesAStepBack(t *testing.T) {
	const question = "what do you think?"
	for _, lesson := range []string{"queue", "failover"} {
		d := &driver{t, Play(t.Context(), lessonPlan(t, lesson), lesson, Options{Seed: 1}), false}
		d.send(size(80, 24))
		d.runCmd(d.Init())
		for i := 0; i < 20 && !strings.Contains(d.screen(), question); i++ {
			d.press("right")
		}
		d.press("s", question)
		if d.press("left"); strings.Contains(d.screen(), question) {
			t.Errorf("%s: the question is still open:\n%s", lesson, d.screen())
		}
		for i := 0; i < 2 && !strings.Contains(d.screen(), question); i++ { // a comparison asks before it steps on
			d.press("right")
		}
		d.expectText(question)
	}
}

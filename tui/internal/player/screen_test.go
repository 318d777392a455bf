package player

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/uitest"
)

func TestInitialPanes(t *testing.T) {
	d := openLesson(t, "queue", Options{})
	d.m.SetSize(80, 24)
	d.expect("╭ sequence diagram ─", "╭ queue ─", "╭ why ").expectAbsent("╭ znodes", "╭ sessions", "╭ counts", "╭ code")
	for _, size := range [][2]int{{100, 30}, {160, 50}} { // these also have the panes of later steps
		d.m.SetSize(size[0], size[1])
		d.expect("╭ sequence diagram ─", "╭ queue ─", "╭ znodes", "╭ counts", "╭ why ").expectAbsent("╭ sessions", "╭ code")
	}
}

// largestSmallWindow returns the size up to which the side panes follow the steps.
func largestSmallWindow() (w, h int) { return largeWidth - 1, largeHeight - 1 }

func TestPanesOpenWhenNeeded(t *testing.T) {
	d := openRecording(t, uitest.RecordEdition(t, "session-expiry", 1), Options{NoQuiz: true}) // which is played to its end
	d.m.SetSize(largestSmallWindow())
	d.expect("╭ znodes").expectAbsent("╭ sessions", "╭ counts").press("right").expect("✗ cut c1", "╭ sessions").expectAbsent("╭ counts")
	d.stepUntil("The server checks sessions only every 2 s")
	d.expect("╭ znodes", "╭ sessions")
	d.m.SetSize(100, 34) // make room for the summary
	d.press("end").expect("╭ counts", "SESSION EXPIRY")
	d.m.SetSize(largestSmallWindow())
	d.press("g").expectAbsent("╭ sessions", "╭ counts")
}

func TestPaneKeys(t *testing.T) {
	d := openLesson(t, "queue", Options{NoQuiz: true})
	d.focus(sessionsPane).expect("╭ sessions").press("esc").expectAbsent("╭ sessions").press("s").expect("╭ code").press("s").expectAbsent("╭ code")
	d.m.SetSize(80, 24)
	d.expect("╭ queue").press("tab").expect("╭ queue").focus(countsPane).expect("╭ counts", "╭ queue")
	d.press("shift+tab").expect("╭ ▸ sessions").press("tab").expect("╭ ▸ counts").focus(queuePane).expect("╭ queue")
	d.m.SetSize(160, 50)
	d.press("s").expect("╭ code", "╭ queue", "╭ sequence diagram")
}

func TestWindowTooSmall(t *testing.T) {
	d := openLesson(t, "queue", Options{})
	d.update(tea.WindowSizeMsg{Width: 59, Height: 40})
	d.expect("This window is 59 × 40.", "The player needs 60 × 18.")
	d.update(tea.WindowSizeMsg{Width: 60, Height: 18})
	d.expect("╭ sequence diagram", "╭ queue", "╭ why").press("right").expect("step 2/")
}

func TestHelpOverlay(t *testing.T) {
	d := openLesson(t, "queue", Options{})
	d.press("?").expect("Twelve keys", "This pane: sequence diagram").press("?").expectAbsent("Twelve keys")
	d.expectInHelp("The server numbers a sequential znode", "Click a pane", "On this screen", "go to a given step or time")
	d.press("tab", "?").expect("This pane: queue").press("esc").expectAbsent("Twelve keys")
	d.m.SetSize(60, 18)
	d.press("?").expect("Twelve keys", "1–14 of ", "↓")
	d.press("pgdown").expect("This pane: queue", "Shows the lock holder")
	d.press("pgdown", "pgdown").expectAbsent("This pane: queue").expect("↑")
	for range 80 {
		d.press("down")
	}
	d.expect("Also while you type").expectAbsent("↓ ─").press("q").expectAbsent("Also while you type")
	if len(d.sent) != 0 {
		t.Errorf("q left the run from the help: %v", d.sent)
	}
}

func TestQuitAndCompare(t *testing.T) {
	d := openLesson(t, "queue", Options{})
	d.press("c")
	if c, ok := d.sent[0].(Compare); !ok || c.Rec != d.m.Recording() {
		t.Errorf("c sent %v", d.sent)
	}
	d.press("q")
	if _, ok := d.sent[1].(Quit); !ok {
		t.Errorf("q sent %v", d.sent)
	}
}

func TestMouseInput(t *testing.T) {
	d := openLesson(t, "queue", Options{NoQuiz: true})
	d.update(tea.MouseClickMsg{X: 90, Y: 5, Button: tea.MouseLeft})
	d.press("?").expect("This pane: queue").press("esc")
	d.update(tea.MouseWheelMsg{X: 10, Y: 5, Button: tea.MouseWheelDown})
	d.expect("step 2/")
	d.update(tea.MouseWheelMsg{X: 10, Y: 5, Button: tea.MouseWheelUp})
	d.expect("step 1/")
	d.update(tea.MouseClickMsg{X: 99, Y: 28, Button: tea.MouseLeft})
	if d.m.currentBranch().stepIndex() < d.m.currentBranch().steps.count()/2 {
		t.Errorf("a click on the end of the timeline leads to step %d", d.m.currentBranch().stepIndex()+1)
	}
}

// click clicks on the first occurrence of text on the screen.
func (d *driver) click(text string) *driver {
	d.t.Helper()
	for y, line := range strings.Split(d.screen(), "\n") {
		if before, _, ok := strings.Cut(line, text); ok {
			d.run(d.update(tea.MouseClickMsg{X: look.Width(before), Y: y, Button: tea.MouseLeft}))
			return d
		}
	}
	d.t.Fatalf("there is no %q to click on:\n%s", text, d.screen())
	return d
}

// In every list, a click selects an item and a second click activates it.
func TestClicksInLists(t *testing.T) {
	d := atFirstHolder(t)
	d.press("f").click("crash c1").expect("▸ c crash c1").click("pause c1").expect("▸ p pause c1").click("pause c1").expect("New branch: pause c1.")
	d.press("b").click("main").expect("▸   main").click("main").expect("Switched to branch “main”.")
	d.press("m").click("c2 → zk").expect("New branch: ")
	d = openLesson(t, "queue", Options{}, "n", "3")
	d.press("n", "n").click("3  c3").expect("▸ 3  c3").click("3  c3").press("right").expect("✗ You answered “c3”. Correct answer: “c2”.")
	d.press("?").click("Twelve keys").expect("Twelve keys")
}

func TestASCIIOnly(t *testing.T) {
	l := uitest.PlainLook(true)
	d := openLesson(t, "queue", Options{Look: l, NoQuiz: true})
	for _, keys := range [][]string{{"?"}, {"esc", "/", "x", "enter"}, {" "}, {" ", "esc", "b"}, {"esc", "-", "-"}, {"end"}, {"t"}} {
		d.press(keys...)
		for _, c := range d.screen() {
			if c > 127 {
				t.Fatalf("%q is not ASCII:\n%s", c, d.screen())
			}
		}
	}
}

func TestNarrationNamesKeysInASCII(t *testing.T) {
	rec := fixture.Record(t, "lock: queue", "processes: 2", "script: [start: all]")
	openRecording(t, rec, Options{Look: uitest.PlainLook(true)}).expect("Press -> to take the first step.")
}

// When space is short, the counts pane yields to the queue and the sessions, unless the user opens it.
func TestCountsPaneHasLowPriority(t *testing.T) {
	d := openLesson(t, "queue", Options{NoQuiz: true})
	d.m.SetSize(100, 33) // with the crash's narration, this leaves room for exactly the panes that come first
	for !strings.Contains(d.screen(), "├ releases") {
		d.press("right")
	}
	d.expect("╭ counts")
	d.press("f", "c").expect("╭ sessions", "○ c5  lock-4", "c5 connected").expectAbsent("╭ counts", "… and")
	d.focus(countsPane).expect("╭ counts")
	d = openLesson(t, "minority", Options{NoQuiz: true})
	for !strings.Contains(d.screen(), "crash zk2") {
		d.press("right")
	}
	d.expect("zk1 no leader", "zk2 down", "zk3 down")
}

// expectInHelp opens the help, scrolls until it has shown each text in turn, and closes it.
func (d *driver) expectInHelp(texts ...string) *driver {
	d.t.Helper()
	d.press("?")
	for _, text := range texts {
		for i := 0; i < 100 && !strings.Contains(d.screen(), text); i++ {
			d.press("down")
		}
		d.expect(text)
	}
	return d.press("esc")
}

package tui

import (
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/check"
	"lockstep/internal/course/catalog"
	"lockstep/internal/course/progress"
	"lockstep/internal/i18n"
	"lockstep/internal/repotest/uitest"
)

func TestChallengesFromTheList(t *testing.T) {
	defer i18n.Use("en")()
	file := filepath.Join(t.TempDir(), "progress.json")
	d := startBrowser(t, Options{Progress: file})
	d.expectAfter("Break this lock", "m", "3", "G")
	d.press("k") // queue-by-name is the last but one
	d.expectAfter("c1,c2▸   my.place = create(", "enter")
	d.expectAfter("c1 creates c1-0.", "9", "0", "1")
	if screen := uitest.Plain(d.View()); strings.Contains(screen, "Dead end") || strings.Contains(screen, "bug") {
		t.Errorf("the screen gives the answer away:\n%s", screen)
	}
	d.expectAfter("Dead end", "h")
	d.expectAfter("死路", "L", "h")
	d.expectAfter("4 moves away", "L", "u", "u", "h", "h")
	d.expectAfter("You broke the lock in 4 moves", "enter", "h", "h", "enter", "h", "h", "enter", "h", "h", "enter")
	d.expectAfter("▸ 4. c1 lists the children")
	d.expectAfter("queue = sorted(children())")
	d.expectAfter("# bug: sorts by name")
	d.expectAfter("▸ 3. ", "left")
	d.expectAfter("T shrink", "T")
	d.expectAfter("Watch your run", "2")
	d.press("3")
	if next := d.top().(*challengeScreen).Challenge.Name; next != "one-znode" {
		t.Errorf("the next challenge is %s", next)
	}
	d.expectAfter("Break this lock", "q", "G")
	for range len(catalog.ChallengeNames()) - 2 {
		d.press("k")
	}
	d.expectAfter("Lock everyone out", "enter")
	d.expectAfter("You broke the lock in 5 moves", "2", "1", "1", "2", "4")
	d.expectAfter("persistent", "enter")
	if d.lesson != "crash-persistent" {
		t.Errorf("the win leads to the lesson %q", d.lesson)
	}
	for name, want := range map[string]progress.State{"queue-by-name": progress.Solved, "persistent": progress.Done, "queue": progress.New} {
		if got := progress.Open(file).Of(catalog.ChallengeKey(name)); got != want {
			t.Errorf("%s has the state %d, want %d", name, got, want)
		}
	}
}

func TestChallengeFitsAnyWindow(t *testing.T) {
	app := newApp(t.Context(), Options{Look: uitest.PlainLook(true)})
	app.openChallenge("queue-unchecked")
	d := &driver{T: t, App: app}
	for key := range strings.FieldsSeq("1 1 2 3 3 3 c down esc 4") {
		d.send(uitest.Key(key))
		for _, size := range [][2]int{{0, 0}, {20, 5}, {60, 18}, {200, 60}, {80, 24}} {
			d.send(tea.WindowSizeMsg{Width: size[0], Height: size[1]})
			screen := uitest.Plain(d.View())
			if size[0] >= 60 && (strings.Count(screen, "\n") != size[1]-1 || !leaveKey.MatchString(d.lastLine())) {
				t.Fatalf("after %s at %v:\n%s", key, size, screen)
			}
			if i := strings.IndexFunc(screen, func(r rune) bool { return r > '~' }); i >= 0 {
				t.Fatalf("after %s at %v, not ASCII: %.20s", key, size, screen[i:])
			}
		}
	}
}

func TestHintAtADeadEndSaysWhatToDo(t *testing.T) {
	defer i18n.Use("en")()
	app := newApp(t.Context(), Options{})
	app.openChallenge("persistent")
	d := &driver{T: t, App: app}
	d.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	for game := app.screens[0].(*challengeScreen); len(game.Position.Choices) > 0; {
		d.send(uitest.Key(strconv.Itoa(game.Position.Choices[0].Number)))
	}
	d.expectAfter("Dead end")
	d.expectAfter("Hint: no move is left", "h")
}

func TestChallengeNumbersAndHints(t *testing.T) {
	defer i18n.Use("en")()
	app := newApp(t.Context(), Options{})
	app.openChallenge("queue-unchecked")
	game := app.screens[0].(*challengeScreen)
	d := &driver{T: t, App: app}
	d.send(tea.WindowSizeMsg{Width: 120, Height: 40})
	for len(game.Position.Choices) > 0 {
		p := game.Position
		d.expectAfter(p.Nudge[:30], "h")
		d.expectAfter(p.Hint[:30], "h")
		best := p.Choices[slices.IndexFunc(p.Choices, func(c check.Choice) bool { return c.ID == p.Best })]
		d.expectAfter(fmt.Sprintf("▸%d %s", best.Number, best.Text))
		d.press(strconv.Itoa(best.Number))
		if moves := game.Position.Moves; moves[len(moves)-1] != best.ID {
			t.Fatalf("the key %d played %v, want %s last", best.Number, moves, best.ID)
		}
	}
	d.expectAfter("You broke the lock")
}

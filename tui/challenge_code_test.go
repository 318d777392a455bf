package tui

import (
	"strings"
	"testing"

	"lockstep/internal/course/board"
	"lockstep/internal/i18n"
)

// expectWholeCode checks that the screen has every line of the code.
func (g *gameWatcher) expectWholeCode() {
	g.Helper()
	b, err := board.New(g.game.Challenge, g.game.Position.Trace, false)
	if err != nil {
		g.Fatal(err)
	}
	for _, line := range b.Code {
		g.expect(strings.TrimSpace(line.String()))
	}
}

func TestFullCodeStaysBesideTheMoves(t *testing.T) {
	watchGames(t, Options{}, 80, 24, func(g *gameWatcher) {
		g.press("s")
		for _, key := range []string{"1", "enter"} {
			if g.game.Challenge.Name != unlistedChallenge { // which is longer than the window
				g.expectWholeCode()
			}
			g.checkMenu()
			g.press(key)
			g.expectWrapped(g.game.Position.Events[0])
		}
		if moves := g.game.Position.Moves; len(moves) != 2 {
			g.fail("two keys made the moves %v", moves)
		}
	})
}

func TestCodeSaysThatItContinues(t *testing.T) {
	defer i18n.Use("en")()
	for _, window := range [][2]int{{60, 18}, {120, 12}} {
		g := openGame(t, Options{}, "last-check", window[0], window[1])
		g.expect("the code continues: s show all")
		g.press("s")
		g.expect("the code continues ↓")
		for range 20 {
			g.press("down")
		}
		g.expect("the code continues ↑")
		g.expect("delete(my.place)")
		g.expect("▸4 expire c2's session")
		for range 20 {
			g.press("up")
		}
		g.expect("def acquire(my):")
		g.press("s")
		g.expect(" ZooKeeper ")
	}
}

func TestLongMoveIsNotCut(t *testing.T) {
	for _, language := range i18n.Languages() {
		t.Cleanup(i18n.Use(language))
		for _, window := range [][2]int{{60, 18}, {80, 24}} {
			g := watchGame(t, Options{}, "last-check", window[0], window[1])
			g.play("1", "1", "1", "3")
			g.expectWrapped(g.game.Position.Events[0])
			g.press("s")
			g.expectWrapped(g.game.Position.Events[0])
		}
	}
}

func TestDeadEndNamesTheKeyThatStartsOver(t *testing.T) {
	defer i18n.Use("en")()
	for _, keys := range [][]string{{"1", "1", "2", "2"}, {"1", "1", "h"}} {
		g := watchGame(t, Options{}, "no-lock", 60, 18)
		g.play(keys...)
		g.expect("r start over")
		g.play("r")
		g.expect("moves: 0")
	}
}

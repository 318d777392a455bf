package challenge

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/internal/course/catalog"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
)

// win returns the screen of a challenge after its shortest win.
func win(t *testing.T, name string) *Model {
	t.Helper()
	c, err := catalog.FindChallenge(name)
	if err != nil {
		t.Fatal(err)
	}
	m, err := New(t.Context(), c, nil, uitest.PlainLook(false), "")
	if err != nil {
		t.Fatal(err)
	}
	m.SetSize(80, 24)
	for !m.hasWon() {
		if err := m.play(append(m.Position.Moves, m.Position.Best)); err != nil {
			t.Fatal(err)
		}
	}
	return m
}

func TestWatchShowsEachMoveFromTheStart(t *testing.T) {
	for _, name := range catalog.ChallengeNames() {
		t.Run(name, func(t *testing.T) {
			if name != "no-lock" && name != "persistent" {
				tier.Slow(t)
			}
			m := win(t, name)
			number := 1 + slices.IndexFunc(m.options(), func(o option) bool { return o.Text == "Watch your run" })
			for move := range m.Position.Moves {
				if cmd := m.Update(uitest.Key(strconv.Itoa(number))); cmd != nil {
					t.Fatalf("watching sends %T", cmd())
				}
				screen := uitest.Plain(m.View())
				if !strings.Contains(screen, fmt.Sprintf("▸%2d. ", move+1)) || strings.Contains(screen, "counterexample") {
					t.Fatalf("move %d is shown as\n%s", move+1, screen)
				}
			}
			if !m.showsWinningMove() {
				t.Errorf("watching ends at move %d", m.move+1)
			}
		})
	}
}

package challenge

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/internal/check"
	"lockstep/internal/course/catalog"
	"lockstep/internal/i18n"
	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/tui/internal/topology"
)

// forEachLock calls test for each challenge that has a lock, listed or not.
func forEachLock(t *testing.T, test func(*testing.T, *Model)) {
	for _, name := range append(catalog.ChallengeNames(), "go-zookeeper") {
		c, err := catalog.FindChallenge(name)
		if err != nil {
			t.Fatal(err)
		}
		m, err := New(t.Context(), c, nil, uitest.PlainLook(false), "")
		if err != nil {
			t.Fatal(err)
		}
		if m.hasLock() {
			t.Run(name, func(t *testing.T) { test(t, m) })
		}
	}
}

// visitPositions calls visit in each position of the shortest win and of some random games, and at each move of a win.
func visitPositions(t *testing.T, m *Model, visit func()) {
	const randomGames = 2
	for game := range uint64(1 + randomGames) {
		random := rand.New(rand.NewPCG(game, 0))
		var moves []string
		for {
			if err := m.play(moves); err != nil {
				t.Fatal(err)
			}
			visit()
			p := m.Position
			if len(p.Choices) == 0 {
				break
			}
			next := p.Best
			if game > 0 {
				next = p.Choices[random.IntN(len(p.Choices))].ID
			}
			moves = append(moves, next)
		}
		for m.hasWon() && m.move > 0 {
			m.move--
			visit()
		}
	}
}

// clientColumns returns the columns of each client's box or bar.
func clientColumns(m *Model, p *topology.Picture, size topology.Size) map[string][]int {
	y := int(size) - 2 // the last line is for faults and accesses
	columns := map[string][]int{}
	for x := range m.w {
		if target := p.TargetAt(x, y); target != nil {
			name := m.Position.Trace.Name(target.Node)
			columns[name] = append(columns[name], x)
		}
	}
	return columns
}

// Whoever moves first, and whatever fault strikes, the clients keep their columns, and no label touches another.
func TestClientsKeepTheirColumns(t *testing.T) {
	tier.Slow(t)
	type window struct {
		w    int
		size topology.Size
	}
	windows := []window{{60, topology.Compact}, {80, topology.Compact}, {80, topology.Boxed}, {120, topology.Boxed}}
	for _, language := range i18n.Languages() {
		restore := i18n.Use(language)
		forEachLock(t, func(t *testing.T, m *Model) {
			first := map[window]map[string][]int{}
			visitPositions(t, m, func() {
				for _, win := range windows {
					m.w = win.w
					p := m.lockPicture(m.w, layout{size: win.size})
					columns := clientColumns(m, p, win.size)
					if first[win] == nil {
						first[win] = columns
					}
					faults := slices.Concat(teatest.PictureFlaws(p.Lines()), seatingFaults(m, columns), labelFaults(p.Lines()))
					if !maps.EqualFunc(columns, first[win], slices.Equal) {
						faults = append(faults, "the clients have moved")
					}
					if len(faults) > 0 {
						t.Fatalf("after %v: %q\n%s", m.Position.Moves, faults, uitest.Text(p.Lines()))
					}
				}
			})
		})
		restore()
	}
}

// seatingFaults names the clients that are missing, out of their declared order, or next to another without a gap.
func seatingFaults(m *Model, columns map[string][]int) (faults []string) {
	free := 0 // the first column that the next client may take
	for n := range m.Challenge.Clients {
		name := fmt.Sprintf("c%d", n+1)
		if len(columns[name]) == 0 || columns[name][0] < free {
			return append(faults, name+" is out of place")
		}
		free = slices.Max(columns[name]) + 2
	}
	return faults
}

// collision matches two statuses that have run together, or one that has replaced the corner of a box.
var collision = regexp.MustCompile(`(ing|HOLDER|EARLY|crashed|done)[a-z]|[╝╯][a-zA-Z]|[a-zA-Z][╚╰]`)

func labelFaults(lines []string) []string { return collision.FindAllString(uitest.Text(lines), -1) }

var holderLabel = regexp.MustCompile(`c\d (HOLDER|STALE|EARLY)`)

// The count agrees with the game's judge: it exceeds one exactly when a second holder has won the game.
func TestReadoutCountsTheHolders(t *testing.T) {
	defer i18n.Use("en")()
	forEachLock(t, func(t *testing.T, m *Model) {
		if m.hasAccount {
			return
		}
		m.w = 80
		visitPositions(t, m, func() {
			picture := uitest.Text(m.lockPicture(m.w, layout{size: topology.Compact}).Lines())
			holders := len(holderLabel.FindAllString(picture, -1))
			title, figure := " holders ", strconv.Itoa(holders)
			switch {
			case m.showsWinningMove() && holders > 1:
				title = " HOLDERS "
			case m.showsWinningMove():
				title, figure = " STUCK ", "∞"
			case holders > 1 && m.Position.Outlook != check.Won:
				t.Fatalf("after %v, two holders have not won:\n%s", m.Position.Moves, picture)
			}
			for _, want := range append(topology.DrawBigText(m.look, figure, topology.SmallText), title) {
				if !strings.Contains(picture, want) {
					t.Fatalf("after %v, want %q for %s in:\n%s", m.Position.Moves, want, figure, picture)
				}
			}
		})
	})
}

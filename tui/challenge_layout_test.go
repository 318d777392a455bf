package tui

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/check"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/tui/internal/cellcount"
	"lockstep/tui/uitest"
)

// A gameWatcher plays a challenge, and checks its screens.
type gameWatcher struct {
	*driver
	game *challengeScreen
	menu [2]int // line and width of the menu's top border on the first screen
}

// watchGames calls test for each challenge in each language.
func watchGames(t *testing.T, opts Options, w, h int, test func(*gameWatcher)) {
	for _, language := range i18n.Languages() {
		for _, name := range scenarios.ChallengeNames() {
			t.Run(fmt.Sprintf("%s-%s-%dx%d", name, language, w, h), func(t *testing.T) {
				defer i18n.Use(language)()
				app := newApp(t.Context(), opts)
				app.openChallenge(name)
				g := &gameWatcher{driver: &driver{T: t, App: app}, game: app.screens[0].(*challengeScreen)}
				g.send(size(w, h))
				g.menu = g.findMenu()
				test(g)
			})
		}
	}
}

// playToWin calls check in each position before the win, with and without a hint. It also checks that the menu stays.
func (g *gameWatcher) playToWin(check func(*check.Position)) {
	for len(g.game.Position.Choices) > 0 {
		check(g.game.Position)
		for _, key := range []string{"h", "h", "enter"} {
			g.checkClientsAreVisible()
			g.press(key)
			uitest.CheckSize(g.T, g.View(), g.w, g.h)
			if got := g.findMenu(); got != g.menu {
				g.Fatalf("the menu has moved from %v to %v:\n%s", g.menu, got, g.screen())
			}
		}
	}
}

func (g *gameWatcher) screen() string { return uitest.Plain(g.View()) }

func (g *gameWatcher) expect(text string) {
	g.Helper()
	if !strings.Contains(g.screen(), text) {
		g.Fatalf("no %q in:\n%s", text, g.screen())
	}
}

func (g *gameWatcher) findMenu() [2]int {
	text := i18n.Area("challenge")
	border := regexp.MustCompile(`^[╭+] (` + text.T("choices") + `|` + text.T("onward") + `) .*?[╮+]`)
	for y, line := range strings.Split(g.screen(), "\n") {
		if menu := border.FindString(line); menu != "" {
			return [2]int{y, cellcount.Width(menu)}
		}
	}
	g.Fatalf("there is no menu:\n%s", g.screen())
	return [2]int{}
}

func (g *gameWatcher) checkClientsAreVisible() {
	if g.game.Challenge.Lock == "" { // each client's card has its own steps
		return
	}
	for _, line := range g.game.Position.Code {
		if line.Clients != nil {
			g.expect(strings.Join(line.Clients, ",") + g.look.Signs.Point)
		}
	}
}

// checkWin checks that the screen shows the breaking move and the line at fault.
func (g *gameWatcher) checkWin() {
	win := g.game.Position.Board
	g.expect(fmt.Sprintf("%s%2d. c", g.look.Signs.Point, win.Breaking+1))
	for _, line := range win.Listing(win.Breaking) {
		if line.AtFault {
			g.expect(string([]rune(line.Comment)[:5]))
		}
	}
}

// From 80×24 on, each position shows every move and every line of the lock, unwrapped, and the win shows the damage.
func TestChallengesAreWhole(t *testing.T) {
	for _, window := range [][2]int{{80, 24}, {120, 36}} {
		watchGames(t, Options{}, window[0], window[1], func(g *gameWatcher) {
			g.playToWin(func(p *check.Position) {
				for _, line := range p.Code {
					if g.game.Challenge.Lock != "" {
						g.expect(strings.TrimSpace(line.Text))
					}
				}
				for _, choice := range p.Choices {
					g.expect(choice.Text)
				}
				if strings.Contains(g.screen(), "…") {
					g.Fatalf("something is cut:\n%s", g.screen())
				}
			})
			g.checkWin()
			text := i18n.Area("game")
			titles := []string{text.T("damage.lost"), text.T("damage.holders"), text.T("damage.stuck")}
			if !slices.ContainsFunc(titles, func(title string) bool { return strings.Contains(g.screen(), " "+title+" ═") }) &&
				!strings.Contains(g.screen(), "╔ "+text.T("damage.lost")) {
				g.Errorf("the win shows no damage:\n%s", g.screen())
			}
			g.press("home", "▸ 1. c")
		})
	}
}

func TestChallengesInTheSmallestWindow(t *testing.T) {
	watchGames(t, Options{ASCII: true}, 60, 18, func(g *gameWatcher) {
		checkASCII := func(*check.Position) {
			isSign := func(r rune) bool { return '~' < r && r < 0x3000 }
			if i := strings.IndexFunc(g.screen(), isSign); i >= 0 {
				g.Fatalf("not ASCII: %.20s", g.screen()[i:])
			}
		}
		g.playToWin(checkASCII)
		g.checkWin()
		checkASCII(nil)
		g.press("T")
		checkASCII(nil)
	})
}

func TestPictureTakesWhatTheCodeLeaves(t *testing.T) {
	for name, showsPicture := range map[string]bool{"persistent": true, "last-check": true, "orphan": false, "one-znode": false} {
		app := newApp(t.Context(), Options{})
		app.openChallenge(name)
		d := &driver{T: t, App: app}
		d.send(size(80, 24))
		if !showsPicture {
			d.expectAfter("Znodes: none")
			d.expectAfter("T picture")
			d.press("T", "T code")
		}
		d.expectAfter("no znodes")
	}
}

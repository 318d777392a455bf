package tui

import (
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/check"
	"lockstep/internal/course/board"
	"lockstep/internal/course/catalog"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/tui/internal/topology"
)

// unlistedChallenge opens only by name or link.
const unlistedChallenge = "go-zookeeper"

// A gameWatcher plays a challenge, and checks each screen on the way.
type gameWatcher struct {
	*driver
	game       *challengeScreen
	view, text string // the screen after the latest key, with and without styles

	// These are as on the first screen.
	menu        [2]int // line and column of the menu's title
	pictureRows int
}

// watchGames calls test for challenges in one language each. It tries all challenges only in the small window.
func watchGames(t *testing.T, opts Options, w, h int, test func(*gameWatcher)) {
	names := append([]string{unlistedChallenge}, catalog.ChallengeNames()...) // the first has the longest code
	if [2]int{w, h} != tier.SmallWindow {
		names = tier.FirstAndSample(t, 2, names, fmt.Sprint(w, h))
	}
	for _, name := range names {
		for _, language := range tier.Sample(t, 1, i18n.Languages(), fmt.Sprint(t.Name(), name, w, h)) {
			t.Run(fmt.Sprintf("%s-%s-%dx%d", name, language, w, h), func(t *testing.T) {
				defer i18n.Use(language)()
				test(watchGame(t, opts, name, w, h))
			})
		}
	}
}

// openGame opens a challenge, and checks nothing.
func openGame(t *testing.T, opts Options, name string, w, h int) *gameWatcher {
	app := newApp(t.Context(), opts)
	app.openChallenge(name)
	g := &gameWatcher{driver: &driver{T: t, App: app}, game: app.screens[0].(*challengeScreen)}
	g.update(size(w, h))
	return g
}

func watchGame(t *testing.T, opts Options, name string, w, h int) *gameWatcher {
	g := openGame(t, opts, name, w, h)
	g.menu = g.findMenu()
	g.pictureRows = g.countPictureRows()
	g.check()
	return g
}

// update sends a message, and renders the screen once for all checks.
func (g *gameWatcher) update(msg tea.Msg) {
	g.send(msg)
	g.view = g.View()
	g.text = uitest.Plain(g.view)
}

func (g *gameWatcher) press(key string) { g.update(uitest.Key(key)) }

func (g *gameWatcher) screen() string { return g.text }

// play presses keys, and checks the screen after each.
func (g *gameWatcher) play(keys ...string) {
	g.Helper()
	for _, key := range keys {
		g.press(key)
		g.check()
	}
}

// playToWin follows the hints, and then steps back through the win.
func (g *gameWatcher) playToWin() {
	g.play("0") // never on offer, and so gives a notice
	for !g.hasWon() {
		g.play("h", "h", "enter")
		if g.showsWholeMoves() {
			g.expectWrapped(g.game.Position.Events[0])
		}
	}
	g.checkWin()
	for move := g.game.Position.Board.Breaking - 1; move >= 0; move-- {
		g.press("left")
		g.checkFrame()
		g.checkCode(g.game.Position.Board.Listing(move))
		g.expect(fmt.Sprintf("%s%2d. ", g.look.Signs.Point, move+1))
	}
}

// playAtRandom starts again, and makes moves until the game ends. Each subtest has its own seed.
func (g *gameWatcher) playAtRandom() {
	random := rand.New(rand.NewPCG(uint64(crc32.ChecksumIEEE([]byte(g.Name()))), 0))
	for g.play("r"); len(g.game.Position.Choices) > 0; g.play("enter") {
		for range random.IntN(len(g.game.Position.Choices)) {
			g.send(uitest.Key("down"))
		}
	}
	if g.hasWon() {
		g.checkWin()
	}
}

func (g *gameWatcher) hasWon() bool { return g.game.Position.Outlook == check.Won }

func (g *gameWatcher) hasLock() bool { return g.game.Challenge.Lock != "" }

// isSmall reports whether the window is so small that code may wrap, and the menu may scroll.
func (g *gameWatcher) isSmall() bool { return g.w < 80 || g.h < 24 }

// showsWholeMoves reports whether the log has the full width, and rows for any move. A failed acquire in the unlisted
// challenge takes more.
func (g *gameWatcher) showsWholeMoves() bool {
	return g.hasLock() && g.w == 80 && !g.isSmall() && g.game.Challenge.Name != unlistedChallenge
}

func (g *gameWatcher) lines() []string { return strings.Split(g.screen(), "\n") }

func (g *gameWatcher) fail(format string, args ...any) {
	g.Helper()
	g.Fatalf("after %v, %s:\n%s", g.game.Position.Moves, fmt.Sprintf(format, args...), g.screen())
}

func (g *gameWatcher) expect(text string) {
	g.Helper()
	if !strings.Contains(g.screen(), g.look.Transliterate(text)) {
		g.fail("there is no %q", text)
	}
}

// expectWrapped is like expect for a text that may take several lines of the leftmost pane.
func (g *gameWatcher) expectWrapped(text string) {
	g.Helper()
	var pane strings.Builder
	for _, line := range g.lines() {
		left, _, _ := strings.Cut(strings.TrimPrefix(line, g.look.Signs.Vertical), g.look.Signs.Vertical)
		pane.WriteString(left)
	}
	squeeze := func(s string) string { return strings.Join(strings.Fields(s), "") }
	if !strings.Contains(squeeze(pane.String()), squeeze(g.look.Transliterate(text))) {
		g.fail("%q is not whole", text)
	}
}

func (g *gameWatcher) findMenu() [2]int {
	text := i18n.Area("challenge")
	title := regexp.MustCompile(`[╭├─+|-] (` + text.T("choices") + `|` + text.T("onward") + `) `)
	for y, line := range g.lines() {
		if at := title.FindStringIndex(line); at != nil {
			return [2]int{y, teatest.Width(line[:at[0]])}
		}
	}
	g.fail("there is no menu")
	return [2]int{}
}

// countPictureRows returns the number of lines between the header and the goal.
func (g *gameWatcher) countPictureRows() int {
	start := string([]rune(g.look.Transliterate(i18n.Text(g.game.Challenge.Goal)))[:5])
	return slices.IndexFunc(g.lines()[1:], func(line string) bool { return strings.Contains(line, start) })
}

// check checks what holds in every position.
func (g *gameWatcher) check() {
	g.Helper()
	g.checkFrame()
	p := g.game.Position
	if g.hasWon() {
		if !g.isSmall() { // where the explanation leaves room only for the line at fault
			g.checkCode(p.Board.Listing(p.Board.Breaking))
		}
		return
	}
	b, err := board.New(g.game.Challenge, p.Trace, false)
	if err != nil {
		g.Fatal(err)
	}
	g.checkCode(b.Code)
	g.checkMenu()
}

// checkFrame checks the picture, and that nothing has moved.
func (g *gameWatcher) checkFrame() {
	g.Helper()
	uitest.CheckSize(g.T, g.view, g.w, g.h)
	if g.look.Signs != look.ASCII && !g.isSmall() {
		teatest.CheckLayout(g.T, g.view)
	}
	if got := g.findMenu(); got != g.menu {
		g.fail("the menu has moved from %v to %v", g.menu, got)
	}
	if g.look.Signs == look.ASCII {
		isSign := func(r rune) bool { return '~' < r && r < 0x3000 }
		if i := strings.IndexFunc(g.screen(), isSign); i >= 0 {
			g.fail("%.5q is not ASCII", g.screen()[i:])
		}
	}
	if !g.hasLock() {
		if !g.isSmall() || !g.hasWon() { // where the damage takes the place of the cards
			g.expect(" c1 ")
		}
		return
	}
	if g.pictureRows < int(topology.Compact) {
		g.fail("the picture has %d rows", g.pictureRows)
	}
	picture := g.lines()[1 : 1+g.pictureRows]
	if !strings.Contains(picture[0], " ZooKeeper ") {
		g.fail("the picture is not under the header")
	}
	if faults := teatest.PictureFlaws(picture); len(faults) > 0 {
		g.fail("the picture has the faults %q", faults)
	}
	var names []string
	for n := range g.game.Challenge.Clients {
		names = append(names, fmt.Sprintf(`\bc%d `, n+1))
	}
	if !slices.ContainsFunc(picture, regexp.MustCompile(strings.Join(names, ".*")).MatchString) {
		g.fail("the picture does not have the clients in order")
	}
}

// checkCode checks that each client's line is visible, and that no line of the listing is too long for its pane.
func (g *gameWatcher) checkCode(listing []board.Line) {
	g.Helper()
	if !g.hasLock() { // each client's card has its own steps
		return
	}
	for _, line := range listing {
		if line.Clients != nil {
			g.expect(strings.Join(line.Clients, ",") + g.look.Signs.Point)
		}
	}
	if g.isSmall() {
		return
	}
	for _, row := range g.codeRows() {
		isRow := func(line board.Line) bool {
			code := strings.TrimSpace(strings.TrimSuffix(line.String(), line.Comment))
			isBugBelowItsLine := line.AtFault && (row == code || row == line.Comment)
			return row == strings.TrimSpace(line.String()) || isBugBelowItsLine && g.w > 80
		}
		if !slices.ContainsFunc(listing, isRow) {
			g.fail("%q is not a whole line of the code", row)
		}
	}
}

// codeRows returns the rows of the code's pane that have code, without their margin.
func (g *gameWatcher) codeRows() (rows []string) {
	lines := g.lines()
	top := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, "╭ "+i18n.Area("challenge").T("code")) })
	if top < 0 {
		g.fail("there is no code")
	}
	row := regexp.MustCompile(`^│[ ┄]*(?:[c\d,]*▸)? *(.*?) *│`)
	for _, line := range lines[top+1:] {
		match := row.FindStringSubmatch(line)
		if match == nil {
			break
		}
		if match[1] != "" {
			rows = append(rows, match[1])
		}
	}
	return rows
}

// checkMenu checks that every move is readable. A menu may scroll only in a small window, or to offer the orders of a
// listing in the unlisted challenge.
func (g *gameWatcher) checkMenu() {
	g.Helper()
	choices := g.game.Position.Choices
	isHidden := func(c check.Choice) bool {
		return !strings.Contains(g.screen(), fmt.Sprintf("%d %s", c.Number, c.Text))
	}
	hidden := slices.DeleteFunc(slices.Clone(choices), func(c check.Choice) bool { return !isHidden(c) })
	if len(hidden) == 0 {
		return
	}
	if !g.isSmall() && g.game.Challenge.Name != unlistedChallenge {
		g.fail("the menu hides %v", hidden)
	}
	selected := slices.IndexFunc(choices, func(c check.Choice) bool {
		return strings.Contains(g.screen(), fmt.Sprintf("%s%d ", g.look.Signs.Point, c.Number))
	})
	for range choices {
		g.press("up")
	}
	for _, choice := range choices {
		if isHidden(choice) {
			g.fail("the selected move %q is not whole", choice.Text)
		}
		g.press("down")
	}
	for range len(choices) - 1 - selected {
		g.press("up")
	}
}

// checkWin checks that the screen shows the damage, the explanation, the breaking move and the line at fault.
func (g *gameWatcher) checkWin() {
	g.Helper()
	win, text := g.game.Position.Board, i18n.Area("game")
	titles := []string{text.T("damage.lost"), text.T("damage.holders"), text.T("damage.stuck")}
	if !regexp.MustCompile(`[═╔=#+] (` + strings.Join(titles, "|") + `) [═╗=#+]`).MatchString(g.screen()) {
		g.fail("the win shows no damage")
	}
	g.expectWrapped(win.Cause)
	g.expect(fmt.Sprintf("%s%2d. ", g.look.Signs.Point, win.Breaking+1))
	for _, line := range win.Listing(win.Breaking) {
		if line.AtFault {
			g.expect(string([]rune(line.Comment)[:5]))
		}
	}
}

// In every position, the picture is under the header, each client's line is visible, no line of code wraps, every move is
// readable, and the menu stays in its place. The picture's own test checks that the clients do too.
func TestChallengesAreWhole(t *testing.T) {
	tier.Slow(t)
	for _, window := range [][2]int{tier.SmallWindow, tier.MediumWindow, tier.LargeWindow} {
		watchGames(t, Options{}, window[0], window[1], func(g *gameWatcher) {
			g.playToWin()
			g.playAtRandom()
		})
	}
}

func TestChallengesInTheSmallestWindow(t *testing.T) {
	tier.Slow(t)
	watchGames(t, Options{Look: uitest.PlainLook(true)}, 60, 18, func(g *gameWatcher) {
		g.playToWin()
		g.playAtRandom()
	})
}

// The panes change their arrangement between these windows.
func TestChallengesInOtherWindows(t *testing.T) {
	tier.Slow(t)
	defer i18n.Use("en")()
	for _, window := range [][2]int{{60, 24}, {80, 20}, {80, 40}, {100, 30}, {120, 18}, {120, 24}, {200, 50}} {
		for _, name := range tier.Sample(t, 1, []string{"queue-unchecked", "orphan"}, fmt.Sprint(window)) {
			t.Run(fmt.Sprintf("%s-%dx%d", name, window[0], window[1]), func(t *testing.T) {
				watchGame(t, Options{}, name, window[0], window[1]).playToWin()
			})
		}
	}
}

func TestKeyResizesTheChallengePicture(t *testing.T) {
	defer i18n.Use("en")()
	for _, test := range []struct {
		w, h          int
		before, after topology.Size
		spareRows     int
	}{
		{60, 18, topology.Compact, topology.Boxed, 0},
		{80, 24, topology.Compact, topology.Boxed, 0},
		{120, 36, topology.Boxed, topology.Compact, 1},
	} {
		g := watchGame(t, Options{}, "queue-unchecked", test.w, test.h)
		for _, want := range []topology.Size{test.before, test.after, test.before} {
			if got := g.countPictureRows(); got != int(want)+test.spareRows {
				g.fail("the picture has %d rows, want %d", got, int(want)+test.spareRows)
			}
			g.expect("6 crash c3")
			g.press("T")
		}
	}
}

func TestChallengeMovesAreClickable(t *testing.T) {
	defer i18n.Use("en")()
	for _, window := range [][2]int{{60, 18}, {80, 24}, {120, 36}} {
		g := watchGame(t, Options{}, "queue-unchecked", window[0], window[1])
		g.clickOn("c2: create a znode", "c2 creates lock-0")
		g.clickOn("crash c3", "c3 crashes")
	}
}

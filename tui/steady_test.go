package tui

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/tui/look"
	"lockstep/tui/uitest"
)

// A grid is a screen with one rune for each cell.
type grid [][]rune

func newGrid(screen string) (g grid) {
	for line := range strings.SplitSeq(uitest.Plain(screen), "\n") {
		var row []rune
		for _, r := range line {
			row = append(row, slices.Repeat([]rune{r}, look.Width(string(r)))...)
		}
		g = append(g, row)
	}
	return g
}

// boxAt returns the bottom right corner of the box whose top left corner is at x and y, or false if it is not closed.
func (g grid) boxAt(x, y int) (right, bottom int, ok bool) {
	right = x + slices.IndexFunc(g[y][x:], func(r rune) bool { return r == '╮' || r == '╗' })
	bottom = y + 1
	for strings.ContainsRune("│║┆", g[bottom][x]) {
		bottom++
	}
	return right, bottom, strings.ContainsRune("╰╚", g[bottom][x])
}

var (
	boxedClient = regexp.MustCompile(`[│║┆] *[●○◆▸·✗!] (c\d+|[A-Z])\b`)
	bareClient  = regexp.MustCompile(`[●○◆▸·✗!] (c\d+|[A-Z])\b`)
	server      = regexp.MustCompile(`\[[★✗]?(zk\d*|[rs]\d|account)\b[^]]*]|╭─* [★✗]?(zk\d|[rs]\d|account) ─*╮|[★✗]?\b([rs]\d)\b( \S+)*`)
)

// places describes where each picture on the screen has its frame, its clients and its servers. A client that a
// dialog partly covers is left out.
func (g grid) places() map[string]string {
	places := map[string]string{}
	for left, n := 0, 0; left < len(g[1]); n++ {
		right, bottom, _ := g.boxAt(left, 1)
		if n > 0 && right-left < len(g[1])/2-1 { // a side pane
			break
		}
		places[fmt.Sprint(n, " frame")] = fmt.Sprint(left, right, bottom)
		for y := 3; y < bottom; y++ {
			line := string(g[y][left+1 : right])
			column := func(i int) int { return left + 1 + len([]rune(line[:i])) }
			note := func(name, place string) {
				if key := fmt.Sprint(n, " ", name); places[key] == "" {
					places[key] = fmt.Sprintf("line %d, %s", y, place)
				}
			}
			for _, m := range boxedClient.FindAllStringSubmatchIndex(line, -1) {
				if x := column(m[0]); strings.ContainsRune("╭╔", g[y-1][x]) {
					boxRight, boxBottom, closed := g.boxAt(x, y-1)
					if !closed || boxBottom >= bottom {
						note(line[m[2]:m[3]], covered)
					}
					note(line[m[2]:m[3]], fmt.Sprint("box ", x, boxRight, boxBottom))
				}
			}
			for _, m := range bareClient.FindAllStringSubmatchIndex(line, -1) {
				note(line[m[2]:m[3]], fmt.Sprint("column ", column(m[0])))
			}
			for _, m := range server.FindAllStringSubmatchIndex(line, -1) {
				x, name := column(m[0]), ""
				for i := 2; name == ""; i += 2 {
					if m[i] >= 0 {
						name = line[m[i]:m[i+1]]
					}
				}
				if y < 8 && !strings.Contains(string(g[y]), ". ") {
					note(name, fmt.Sprint("center ", x+(column(m[1])-x)/2))
				}
			}
		}
		left = right + 1
	}
	maps.DeleteFunc(places, func(_, place string) bool { return strings.HasSuffix(place, covered) })
	return places
}

const covered = "covered"

// The test answers each question with its first choice and then with its last, so that it sees both kinds of verdict.
func TestPictureKeepsItsPlaceInCourseLessons(t *testing.T) {
	for _, it := range course.Items() {
		if it.Kind != course.Watch && it.Kind != course.Compare {
			continue
		}
		for _, language := range i18n.Languages() {
			for _, size := range []tea.WindowSizeMsg{{Width: 80, Height: 24}, {Width: 140, Height: 45}} {
				t.Run(fmt.Sprint(it.ID(), "/", language, "/", size.Width), func(t *testing.T) {
					for _, downs := range []int{0, 9} {
						d := startAt(t, freshHome(t), it.ID())
						restore := i18n.Use(language)
						d.send(size)
						checkSteady(d, downs)
						restore()
					}
				})
			}
		}
	}
}

// checkSteady steps to the end of a lesson. Only the closing summary may cover the picture's last lines.
func checkSteady(d *driver, downs int) {
	first := newGrid(d.View()).places()
	if len(first) < 3 { // the frame, a server and a client
		d.Errorf("found only %v in:\n%s", first, uitest.Plain(d.View()))
	}
	for {
		screen := uitest.Plain(d.View())
		keyBar := screen[strings.LastIndex(screen, "\n"):]
		ended := strings.Contains(keyBar, course.ContinueLabel())
		places := newGrid(screen).places()
		for name, want := range first {
			if got, visible := places[name]; got != want && (!ended || visible && !strings.HasSuffix(name, "frame")) {
				d.Errorf("%s was at %q and is now at %q:\n%s", name, want, got, screen)
				return
			}
		}
		if ended {
			return
		}
		if strings.Contains(keyBar, "↑/↓") {
			for range downs {
				d.press("down")
			}
		}
		d.press("enter")
	}
}

func TestCourseShowsOnlyWhatItHasIntroduced(t *testing.T) {
	open := func(id string) *driver {
		d := startAt(t, freshHome(t), id)
		d.send(tea.WindowSizeMsg{Width: 140, Height: 45})
		return d
	}
	for _, c := range []struct {
		id            string
		shown, hidden []string
	}{
		{"watch.crash-ephemeral", []string{"▇", "╭ sequence diagram", "✗ c1"}, []string{"Your turn", "f what if", "tab pane", "╭ queue", "╭ znodes", "╭ sessions"}},
		{"watch.queue", []string{"╭ queue", "tab pane"}, []string{"f what if"}},
		{"watch.session-expiry", []string{"f what if", "╭ sequence diagram"}, nil},
		{"watch.redis-failover", []string{"Your turn"}, nil},
	} {
		seen := open(c.id).finish()
		for _, text := range slices.Concat(c.shown, c.hidden) {
			if got := strings.Contains(seen, text); got != slices.Contains(c.shown, text) {
				t.Errorf("%s shows %q: %v", c.id, text, got)
			}
		}
	}

	d := open("watch.herd")
	d.press("3", "znodes ─")
	d.expectAfter("╭ znodes", "1", "right", "right")
	d.press("f", "crash c1")
	open("watch.herd").press("tab", "queue ─")
}

func TestComparisonNeverFavorsTheHerd(t *testing.T) {
	requests := regexp.MustCompile(`requests (\d+) |(\d+) requests?\b`)
	for _, view := range []string{"", "T"} {
		for _, size := range []tea.WindowSizeMsg{{Width: 80, Height: 24}, {Width: 140, Height: 45}} {
			d := startAt(t, freshHome(t), "compare.queue")
			d.send(size)
			if view != "" {
				d.press(view)
			}
			seen := ""
			for ; !d.continues(); d.press("right") {
				seen += d.text()
				var counts []int
				for _, m := range requests.FindAllStringSubmatch(d.text(), 2) {
					var n int
					fmt.Sscan(m[1]+m[2], &n)
					counts = append(counts, n)
				}
				if len(counts) == 2 && counts[0] > counts[1] {
					t.Errorf("the queue has sent %d requests and the herd only %d:\n%s", counts[0], counts[1], uitest.Plain(d.View()))
				}
			}
			for _, want := range []string{"This release: 4 wakeups, 8 requests", "This release: 1 wakeup, 2 requests"} {
				if !strings.Contains(seen, want) {
					t.Errorf("%v %s: no step shows %q", size, view, want)
				}
			}
			d.expectText("First release: 4 wakeups, 8 requests")
			d.expectText("First release: 1 wakeup, 2 requests")
		}
	}
}

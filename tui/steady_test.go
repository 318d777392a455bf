package tui

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/releasecost"
	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/tui/internal/topology"
)

// A client's name follows the sign of its state.
var clientLabel = regexp.MustCompile(`[●○◆▸·✗!] (c\d+|[A-Z])\b`)

// picturePlaces describes where the pictures on a screen have their frames and their clients' boxes or bars.
func picturePlaces(screen string) map[string]string {
	lines := strings.Split(uitest.Plain(screen), "\n")
	startsWith := func(corner string) func(string) bool {
		return func(line string) bool { return strings.HasPrefix(line, corner) }
	}
	top, bottom := slices.IndexFunc(lines, startsWith("╭")), slices.IndexFunc(lines, startsWith("╰"))
	size := topology.Boxed
	if bottom-top < 3 {
		size = topology.Compact
	}
	clients := bottom + slices.IndexFunc(lines[bottom:], clientLabel.MatchString)
	picture := lines[top : clients+1]
	corner := look.Width(lines[top][:strings.Index(lines[top], "╮")])
	places := map[string]string{"frame": fmt.Sprintf("lines %d to %d, up to column %d", top, bottom, corner)}
	seen := map[string]int{}
	for y, line := range picture[bottom-top+1:] {
		for _, m := range clientLabel.FindAllStringSubmatchIndex(line, -1) {
			name := line[m[2]:m[3]]
			seen[name]++
			place := fmt.Sprint("line ", y, ", number ", len(places))
			if size == topology.Boxed {
				place += fmt.Sprint(", column ", look.Width(line[:strings.LastIndexAny(line[:m[0]], "│║┆")+1]))
			}
			places[fmt.Sprint(name, " of picture ", seen[name])] = place
		}
	}
	return places
}

// The test answers each question with its first choice and then with its last, so that it sees both kinds of verdict.
func TestPictureKeepsItsPlaceInCourseLessons(t *testing.T) {
	tier.Slow(t)
	for _, it := range course.Items() {
		if it.Kind != course.Watch && it.Kind != course.Compare {
			continue
		}
		for _, language := range tier.Sample(t, 1, i18n.Languages(), it.ID()) {
			for _, size := range tier.Sample(t, 1, []tea.WindowSizeMsg{size(80, 24), size(120, 36), size(140, 40)}, it.ID()+language) {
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

// checkSteady steps to the end of a lesson.
func checkSteady(d *driver, downs int) {
	first := picturePlaces(d.View())
	if len(first) < 2 { // the frame and a client
		d.Errorf("found only %v in:\n%s", first, uitest.Plain(d.View()))
	}
	for {
		screen := uitest.Plain(d.View())
		teatest.CheckLayout(d.T, screen)
		keyBar := screen[strings.LastIndex(screen, "\n"):]
		ended := strings.Contains(keyBar, course.ContinueLabel())
		hasBars := strings.Contains(screen, "╭ "+releasecost.Title("herd")) || strings.Contains(screen, "╭ "+releasecost.Title(""))
		if ended && hasBars { // they replace the picture
			return
		}
		if places := picturePlaces(screen); !maps.Equal(places, first) {
			d.Errorf("the places were %v and are now %v:\n%s", first, places, screen)
			return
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
		{"watch.crash-ephemeral", []string{"▇", "╭ sequence diagram", "✗ c1"}, []string{"Your turn", "f what if", "╭ queue", "╭ znodes", "╭ sessions"}},
		{"watch.queue", []string{"╭ queue", "s code"}, []string{"f what if"}},
		{"watch.session-expiry", []string{"f what if", "╭ sequence diagram"}, nil},
	} {
		d := open(c.id)
		d.press("T")
		d.press("T") // back to the picture, now with the other panes
		seen := d.finish()
		for _, text := range slices.Concat(c.shown, c.hidden) {
			if got := strings.Contains(seen, text); got != slices.Contains(c.shown, text) {
				t.Errorf("%s shows %q: %v", c.id, text, got)
			}
		}
	}

	d := open("watch.herd")
	d.press("tab")
	d.press("tab", "znodes ─")
	d.expectAfter("znodes ─", "right", "right")
	d.press("f", "crash c1")
	open("watch.herd").press("tab", "queue ─")
}

func TestComparisonNeverFavorsTheHerd(t *testing.T) {
	tier.Slow(t)
	requests := regexp.MustCompile(`requests (\d+) |(\d+) requests?\b`)
	for _, view := range []string{"", "T"} {
		for _, size := range []tea.WindowSizeMsg{{Width: 80, Height: 24}, {Width: 140, Height: 40}} {
			opts := freshHome(t)
			opts.NoQuiz = true // its question is about the cost of joining
			d := startAt(t, opts, "compare.queue")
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
			latest := "This release"
			if size.Width == 80 {
				latest = "Release"
			}
			for _, want := range []string{latest + ": 4 notifications, 8 requests", latest + ": 1 notification, 2 requests"} {
				if !strings.Contains(seen, want) {
					t.Errorf("%v %s: no step shows %q", size, view, want)
				}
			}
			ending := []string{"requests per release", "23 in total", "30 in total", "herd needs 1.4× as many messages as queue:"}
			if view == "T" {
				ending = []string{"First release:", "4 notifications, 8 requests", "1 notification, 2 requests"}
			}
			for _, want := range ending {
				d.expectText(want)
			}
		}
	}
}

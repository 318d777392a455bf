package player

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/tui/internal/topology"
)

var pictureWindows = [][2]int{{80, 24}, {120, 36}}

// A pictureWatch checks that the picture stays as it was first seen.
type pictureWatch struct {
	*driver
	places map[string]string // of the frame, and of each client by name
}

func watchPicture(t *testing.T, rec *scenarios.Recording, window [2]int, opts Options) *pictureWatch {
	d := &driver{t: t, m: New(rec, opts)}
	d.m.SetSize(window[0], window[1])
	return &pictureWatch{d, map[string]string{}}
}

// check compares the screen with the picture that the player has drawn, and that with the earlier ones.
func (w *pictureWatch) check() {
	w.t.Helper()
	if w.m.showsReleaseBars() {
		w.expect("█").expectAbsent("╭ ZooKeeper")
		return
	}
	screen := strings.Split(w.screen(), "\n")
	r := w.m.layout()[0]
	picture := w.m.drawPicture(r)
	lines := screen[r.y:w.m.geometry().figureBottom()]
	if drawn := uitest.Text(picture.Lines()[:len(lines)]); uitest.Text(lines) != drawn {
		w.t.Fatalf("the picture is covered, or is not in its place:\n%s", w.screen())
	}
	if faults := teatest.PictureFlaws(lines); faults != nil {
		w.t.Fatalf("%q in:\n%s", faults, w.screen())
	}
	g := w.m.geometry()
	strip := g.addedStripRows(r.w) + g.gapBelowPicture(r.w) // a move that makes a timeout matter adds lifelines beneath the picture
	w.compare("the area", fmt.Sprint(r.x, r.y, r.w, r.h-strip))
	w.compare(fmt.Sprint("the strip after the moves ", w.m.Recording().Moves), fmt.Sprint(strip))
	if w.m.panes.topology.IsOutline(w.m.Recording()) {
		return
	}
	if r.w != w.m.w || len(lines) != topology.Boxed.Spaced(g.spacing()) {
		w.t.Fatalf("the picture is not boxed at the full width:\n%s", w.screen())
	}
	for _, client := range w.m.currentBranch().processes() {
		if place := placeOf(picture, client, r.w, len(lines)); place != "" {
			w.compare(w.m.Recording().Trace.Name(client), place)
		} else {
			w.t.Fatalf("%s is missing:\n%s", w.m.Recording().Trace.Name(client), w.screen())
		}
	}
}

func (w *pictureWatch) compare(name, place string) {
	w.t.Helper()
	if before, ok := w.places[name]; ok && before != place {
		w.t.Fatalf("%s was at %s and is now at %s:\n%s", name, before, place, w.screen())
	}
	w.places[name] = place
}

// placeOf describes the first line of a client's box, or returns "" if the picture has none.
func placeOf(p *topology.Picture, client trace.Node, w, h int) string {
	for y := range h {
		var columns []int
		for x := range w {
			if target := p.TargetAt(x, y); target != nil && *target == (topology.Target{Node: client}) {
				columns = append(columns, x)
			}
		}
		if columns != nil {
			return fmt.Sprintf("line %d, columns %d to %d", y, columns[0], slices.Max(columns))
		}
	}
	return ""
}

// play presses each key, and checks the picture after it.
func (w *pictureWatch) play(keys ...string) *pictureWatch {
	w.t.Helper()
	for _, key := range keys {
		w.press(key)
		w.check()
	}
	return w
}

// The test presses → at each question, so that it also sees the question above a notice.
func TestPictureIsSteadyInEveryLesson(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range uitest.SampleLessons(t) {
		rec := uitest.Record(t, lesson)
		for _, language := range tier.Sample(t, 1, i18n.Languages(), lesson) {
			for _, window := range tier.FirstAndSample(t, 1, append(pictureWindows, tier.LargeWindow), lesson+language) {
				t.Run(fmt.Sprint(lesson, "/", language, "/", window[0]), func(t *testing.T) {
					defer i18n.Use(language)()
					w := watchPicture(t, rec, window, Options{})
					w.check()
					for !w.m.isSummaryOpen() {
						if _, asks := w.m.overlay.(*quizDialog); asks {
							w.play("right", "1", "enter")
						} else {
							w.play("right")
						}
					}
				})
			}
		}
	}
}

func TestPictureIsSteadyInDrivenRuns(t *testing.T) {
	tier.Slow(t)
	moves := []string{"f 2 c", "f w", "f 1 x", "f w", "f w", "f w", "f w", "f s c", "f w", "f home right down down esc", "f y", "esc"}
	lessons := []string{"leader-failover", "queue", "herd", "gc-pause", "read-write", "redis-lock", "redlock", "table"}
	for _, lesson := range tier.FirstAndSample(t, 2, lessons, "driven") {
		rec := uitest.Record(t, lesson)
		for _, window := range tier.Sample(t, 1, append(pictureWindows, [2]int{200, 50}), lesson) {
			t.Run(fmt.Sprint(lesson, "/", window[0]), func(t *testing.T) {
				w := watchPicture(t, rec, window, Options{NoQuiz: true})
				w.m.GoToStep(readyStep(rec) + 1)
				w.check()
				mostMoves := 0
				for _, move := range moves {
					w.play(strings.Fields(move)...)
					mostMoves = max(mostMoves, len(w.m.Recording().Moves))
					if _, isOpen := w.m.overlay.(*picker); isOpen { // this run does not offer the move
						w.play("esc")
					}
					for w.m.Recording().Driven() && !w.m.currentBranch().atEnd() {
						w.play("right")
					}
				}
				if mostMoves < 4 {
					t.Errorf("only %d moves were made", mostMoves)
				}
			})
		}
	}
}

func TestArrivingClientTakesTheLastPlace(t *testing.T) {
	d := openSmall(t, "queue", "n", "3")
	d.m.GoToStep(readyStep(d.m.Recording()) + 1)
	d.press("f", "n")
	clients := regexp.MustCompile(`c1 .* c2 .* c3 .* c4 `)
	if !slices.ContainsFunc(strings.Split(d.screen(), "\n")[1:d.m.geometry().figureBottom()], clients.MatchString) {
		t.Errorf("the clients are not in their order of arrival:\n%s", d.screen())
	}
}

func TestPanesOpenBeneathThePicture(t *testing.T) {
	w := watchPicture(t, uitest.Record(t, "session-expiry"), [2]int{120, 36}, Options{NoQuiz: true})
	w.press("T", "T")
	w.play("right").expect("╭ sequence diagram", "╭ sessions")
	w.play("s").expect("╭ ▸ code")
	w.play("s").focus(countsPane).expect("╭ ▸ counts", "╭ sequence diagram")
	w.click("sequence diagram").expectAbsent("╭ ▸ counts")
	w.focus(queuePane).press("z").expect("╭ ▸ queue").expectAbsent("╭ ZooKeeper")
}

func TestDialogsNeverCoverPartOfThePicture(t *testing.T) {
	tier.Slow(t)
	for _, window := range [][2]int{{60, 18}, {80, 24}, {120, 36}, {200, 50}} {
		for _, key := range []string{"i", "w", "t", "/", "m", "f", "G"} {
			w := watchPicture(t, uitest.Record(t, "queue"), window, Options{NoQuiz: true})
			w.m.GoToStep(5)
			if w.press(key); w.m.overlay == nil {
				t.Fatalf("%s opens no dialog", key)
			}
			if w.m.showsReleaseBars() {
				w.expect(barsTitle, "release  ")
				continue
			}
			_, _, top := w.m.renderOverlay()
			isBeneath := top >= w.m.geometry().figureBottom()
			area := uitest.Text(strings.Split(w.screen(), "\n")[1:w.m.geometry().figureBottom()])
			if strings.Contains(area, "╭ ZooKeeper") != isBeneath || strings.Contains(area, "○ c5") != isBeneath {
				t.Errorf("the dialog of %s covers part of the picture:\n%s", key, w.screen())
			}
		}
	}
}

func TestSummaryShowsTheStepThatItIsAbout(t *testing.T) {
	d := openSmall(t, "session-expiry").press("G")
	d.expect(summaryHeader, "shown: step 6, too many holders", "2 HOLDERS: c1 and c2", "lock-1")
	d.press("w", "esc").expect("shown: step 6")
	d.press("left").expect("step 9/9", "c2 holds the lock.").expectAbsent("shown:", "2 HOLDERS")
	d.press("T", "G").expect("SESSION EXPIRY").expectAbsent("shown:")

	defer i18n.Use("zh")()
	openSmall(t, "session-expiry").press("G").expect("图示：第 6 步，持有者过多")
}

func TestLongSummaryScrollsBeneathThePicture(t *testing.T) {
	w := watchPicture(t, uitest.Record(t, "finale"), [2]int{80, 24}, Options{NoQuiz: true})
	w.play("G").expect("A holder crashes", "The leader is killed", "↓").expectAbsent("amount lost 0")
	w.play(slices.Repeat([]string{"down"}, 20)...).expect("amount lost 0", "↑").expectAbsent("A holder crashes")
	w.play("up").expect("↓")
}

func TestMoveFromSummaryAppliesToTheStepShown(t *testing.T) {
	openSmall(t, "session-expiry").press("G", "f").expect("step 6/9", "what if", "STALE HOLDER")
	openSmall(t, "queue").press("G").click("○ c4").expect("steps 6–7/14", "[c4]", "crash c4")
	openSmall(t, "queue").press("G", "left", "f").expect("step 14/14", "what if")
}

func TestEveryLessonNamesTheStepAboveItsSummary(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range scenarios.Names() {
		d := openSmall(t, lesson)
		d.press("G")
		d.expect(d.m.shownKeyStep().Labels()[0])
	}
}

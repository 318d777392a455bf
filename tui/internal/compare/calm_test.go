package compare

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
)

// Each lesson is compared with the one that it suggests, or else with the queue.
func TestLargeWindowShowsOnlyPicturesAndOneText(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range uitest.SampleLessons(t) {
		left, other := uitest.Record(t, lesson), "queue"
		if suggested := left.Plan.Card.Compare; suggested != nil && suggested.Lesson != "" {
			other = suggested.Lesson
		}
		right := uitest.Record(t, other)
		windows := [][2]int{{100, 30}, {120, 36}, {140, 40}, {200, 50}, {160, 22}, {160, 14}}
		for _, window := range tier.Sample(t, 3, windows, lesson) {
			d := &driver{t: t, Model: New(left, right, Options{NoQuiz: true})}
			d.SetSize(window[0], window[1])
			for ; !d.atLastPage(); d.press("right") {
				screen := d.screen()
				if strings.Contains(screen, "╭ sequence diagram") || strings.Count(screen, "╭ why") != 1 {
					t.Fatalf("%s and %s have other panes at %v:\n%s", lesson, other, window, screen)
				}
				if title := strings.Split(screen, "\n")[1]; strings.TrimSpace(title) == "" {
					t.Fatalf("the pictures of %s and %s have moved at %v:\n%s", lesson, other, window, screen)
				}
			}
		}
	}
}

func TestSwitchingTheViewOpensTheDiagrams(t *testing.T) {
	d := &driver{t: t, Model: New(uitest.Record(t, "herd"), uitest.Record(t, "queue"), Options{NoQuiz: true})}
	d.SetSize(140, 40)
	d.wantText("╭ ZooKeeper", "T/tab more panes").wantNoText("╭ sequence diagram")
	d.press("T").wantText("herd", "queue", "zk").wantNoText("╭ ZooKeeper", "more panes")
	d.press("T").wantText("╭ ZooKeeper", "╭ sequence diagram").wantNoText("more panes")
}

func TestTabAddsTheDiagramsToThePictures(t *testing.T) {
	d := &driver{t: t, Model: New(uitest.Record(t, "herd"), uitest.Record(t, "queue"), Options{NoQuiz: true})}
	d.SetSize(140, 40)
	calm := d.screen()
	d.press("tab").wantText("╭ ZooKeeper", "╭ sequence diagram").wantNoText("more panes")
	if got := d.press("tab").screen(); got != calm {
		t.Errorf("a second Tab gives\n%s\nwant\n%s", got, calm)
	}
}

func TestDiagramsTakeTheLinesOfAHiddenChart(t *testing.T) {
	d := &driver{t: t, Model: New(uitest.Record(t, "herd"), uitest.Record(t, "queue"), Options{NoQuiz: true})}
	d.SetSize(80, 24)
	d.wantNoText("╭ sequence diagram").press("c").wantText("╭ sequence diagram")
}

// Clicks on a question are measured from its origin.
func TestQuestionIsAtItsOrigin(t *testing.T) {
	d := &driver{t: t, Model: New(uitest.Record(t, "herd"), uitest.Record(t, "queue"), Options{})}
	d.SetSize(140, 40)
	for d.prompt == nil {
		d.press("right")
	}
	lines := strings.Split(d.screen(), "\n")
	drawn := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, "╭ what do you think?") })
	if _, top := d.textOrigin(); top != drawn {
		t.Errorf("the origin is line %d, and the question starts at line %d:\n%s", top, drawn, d.screen())
	}
}

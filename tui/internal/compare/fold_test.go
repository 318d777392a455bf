package compare

import (
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
)

func TestLowWindowCutsNothing(t *testing.T) {
	for _, language := range i18n.Languages() {
		t.Run(language, func(t *testing.T) {
			defer i18n.Use(language)()
			for _, size := range [][2]int{{120, 12}, {180, 14}, {121, 17}} {
				for _, d := range []*driver{openCosts(t, size[0], size[1], "5").finishWork(), openCrashes(t, size[0], size[1], Options{})} {
					d.look = uitest.TruncationLook()
					for ; !d.atLastPage(); d.press("enter") {
						d.wantNoText(uitest.TruncationMark)
						if screen := d.screen(); strings.Count(screen, "╭ ZooKeeper") != 2 || strings.Count(screen, "╭") != strings.Count(screen, "╯") {
							t.Fatalf("a picture or a box is cut:\n%s", screen)
						}
					}
					d.wantNoText(uitest.TruncationMark)
					if d.chart == nil {
						d.wantText(d.format("outcome"))
					}
				}
			}
		})
	}
}

func TestClickOnChoiceInRightColumn(t *testing.T) {
	d := openCrashes(t, 120, 12, Options{}).stepToQuestion()
	y := slices.IndexFunc(d.lines(), func(line string) bool { return strings.Contains(line, "│ ▸") })
	for _, c := range []struct {
		x       int
		answers bool
	}{{10, false}, {90, true}} {
		for range 2 {
			d.Update(tea.MouseClickMsg{Button: tea.MouseLeft, X: c.x, Y: y})
		}
		if given := d.left.quiz.Replies[0].Given; (given != "") != c.answers {
			t.Errorf("after clicks in column %d, the answer is %q", c.x, given)
		}
	}
}

func TestPresentationRemoteSteps(t *testing.T) {
	openCosts(t, 80, 24, "5").press("pgdown").wantText("2/5").press("pgup").wantText(" 1/5")
}

func TestLowWindowKeepsArrowsOfHerd(t *testing.T) {
	d := openCosts(t, 120, 12, "5").press("n")
	if n := strings.Count(strings.ReplaceAll(d.screen(), "▼ notifies", ""), "▼"); n != 4+1 {
		t.Errorf("%d arrows, want 4 for the herd and 1 for the queue:\n%s", n, d.screen())
	}
}

func TestEveryLessonsTextFitsRightColumn(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range uitest.SampleLessons(t) {
		rec := uitest.Record(t, lesson)
		d := &driver{t: t, Model: New(rec, rec, Options{Names: [2]string{lesson, "other"}})}
		d.SetSize(120, 12)
		for ; !d.exited; d.press("enter") {
			if len(d.drawBottom()) > d.bodyHeight() {
				t.Errorf("the text is cut:\n%s", d.screen())
			}
		}
	}
}

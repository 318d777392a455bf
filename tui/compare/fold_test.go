package compare

import (
	"slices"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/i18n"
	"lockstep/tui/uitest"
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
	}{{10, false}, {70, true}} {
		for range 2 {
			d.Update(tea.MouseMsg{Action: tea.MouseActionPress, Button: tea.MouseButtonLeft, X: c.x, Y: y})
		}
		if given := d.left.quiz.Replies[0].Given; (given != "") != c.answers {
			t.Errorf("after clicks in column %d, the answer is %q", c.x, given)
		}
	}
}

func TestPresentationRemoteSteps(t *testing.T) {
	openCosts(t, 80, 24, "5").press("pgdown").wantText("2/11").press("pgup").wantText(" 1/11")
}

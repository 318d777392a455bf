package player

import (
	"testing"

	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
)

// The explanation box keeps its height from step to step, so the panes do not move.
func TestExplanationHeightIsStable(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range uitest.SampleLessons(t) {
		rec := uitest.Record(t, lesson)
		for _, size := range [][2]int{{60, 24}, {80, 24}, {100, 30}, {160, 50}} {
			d := openRecording(t, rec, Options{NoQuiz: true})
			d.m.SetSize(size[0], size[1])
			h := d.m.explanationHeight()
			for ; !d.m.currentBranch().atEnd(); d.press("right") {
				if got := d.m.explanationHeight(); got != h {
					t.Errorf("%s at %v: the explanation of step %d takes %d lines, want %d", lesson, size, d.m.currentBranch().stepIndex()+1, got, h)
				}
			}
		}
	}
}

// A long notice wraps instead of being truncated.
func TestLongNoticeWraps(t *testing.T) {
	d := openLesson(t, "queue", Options{NoQuiz: true, Look: &look.Look{Signs: look.Unicode}})
	d.m.SetSize(60, 18)
	d.press("F").expect("Following c1: the arrow keys stop only at its steps. Press\n Esc to show all.")
	d.press("esc").expectAbsent("to show all.").expect("? help  q leave")
}

// The explanation is the most expensive part of the screen, so it is computed once per step, however often the screen
// is rendered.
func TestExplanationIsComputedOnce(t *testing.T) {
	d := openLesson(t, "herd", Options{NoQuiz: true})
	d.m.View() // the first view scans all steps to size the layout
	for !d.m.currentBranch().atEnd() {
		d.update(uitest.Key("right"))
		first := d.m.moment().Reasons()
		d.m.View()
		d.m.View()
		if last := d.m.moment().Reasons(); !d.m.currentBranch().atEnd() && &last[0] != &first[0] {
			t.Fatalf("at step %d the explanation was computed again", d.m.currentBranch().stepIndex()+1)
		}
	}
}

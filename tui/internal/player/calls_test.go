package player

import (
	"strings"
	"testing"

	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/screenlaws"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
)

// requestsOnScreen returns the number of requests for which the calls on the screen stand.
func (d *driver) requestsOnScreen() int {
	const borders, questionBorders = 4, 6
	screen, n := d.screen(), d.m.narration()
	for rows := d.m.explanationHeight(); rows > 0; rows-- {
		for _, w := range []int{d.m.w - borders, d.m.w - questionBorders} {
			calls := strings.Split(uitest.Text(n.calls(w, rows)), "\n")
			if strings.Contains(unwrap(screen), unwrap(strings.Join(calls, ""))) {
				return screenlaws.AddUpCalls(calls)
			}
		}
	}
	return 0
}

// addUpCalls steps to the summary, and checks that each screen accounts for the requests that it is the first to count. It returns
// their total, and the steps that it has seen.
func (d *driver) addUpCalls() (total int, steps map[int]bool) {
	b := d.m.currentBranch()
	steps = map[int]bool{}
	for !d.m.isSummaryOpen() {
		steps[b.stepIndex()] = true
		if added := b.cursor.State().Counts.Total() - total; added > 0 {
			if shown := d.requestsOnScreen(); shown != added {
				d.t.Errorf("the screen adds %d requests, but its calls stand for %d:\n%s", added, shown, d.screen())
			}
			total += added
		}
		if o, asks := d.m.overlay.(*quizDialog); asks {
			d.run(d.m.perform(o.answer(d.m.predictions(), d.m.predictions().longestAnswers().Replies[o.index].Given)))
		} else {
			d.press("right")
		}
	}
	return total, steps
}

func TestLearnerSeesAllThatSummaryCounts(t *testing.T) {
	for lesson, want := range map[string]int{"queue": 23, "herd": 30} {
		rec := uitest.Record(t, lesson)
		if total, _ := openAsNewUser(t, rec, Options{}).addUpCalls(); total != want || rec.Result.Requests["total"] != want {
			t.Errorf("%s: the screens have %d requests and the summary %d, want %d", lesson, total, rec.Result.Requests["total"], want)
		}
	}
}

func TestEveryStepIsReachedWithItsCalls(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range uitest.SampleLessons(t) {
		t.Run(lesson, func(t *testing.T) {
			rec := uitest.Record(t, lesson)
			for _, window := range [][2]int{tier.SmallWindow, tier.LargeWindow} {
				if _, steps := openAsNewUser(t, rec, Options{}).in(window).addUpCalls(); len(steps) != len(rec.Steps()) {
					t.Errorf("→ reaches %d of %d steps", len(steps), len(rec.Steps()))
				}
			}
		})
	}
}

func TestRealRunsShowTheirCalls(t *testing.T) {
	for _, name := range []string{"herd", "queue", "crash-ephemeral"} {
		rec := fixture.OpenRealTrace(t, name)
		if total, _ := openAsNewUser(t, rec, Options{}).addUpCalls(); total != rec.Result.Requests["total"] {
			t.Errorf("%s: the screens have %d requests, want %d", name, total, rec.Result.Requests["total"])
		}
	}
}

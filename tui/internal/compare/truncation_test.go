package compare

import (
	"strings"
	"testing"

	"lockstep/internal/presentation/chart"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// No text is truncated when two runs are compared.
func TestViewIsNotTruncated(t *testing.T) {
	tier.Slow(t)
	names := uitest.SampleLessons(t)
	recs := make([]*scenarios.Recording, len(names))
	for i, name := range names {
		recs[i] = uitest.Record(t, name)
	}
	for i, name := range names {
		for _, size := range tier.SampleSizes(t, [2]int{60, 18}, 1, [][2]int{{60, 40}, {160, 50}}, name) {
			var entrants []chart.Entrant
			for _, n := range []string{name, names[(i+1)%len(names)]} {
				s, err := scenarios.Lesson(n)
				if err != nil {
					t.Fatal(err)
				}
				if _, err := s.Bind(map[string]string{"n": "2"}); err == nil {
					entrants = append(entrants, Simulated(n, s, nil, 1))
				}
			}
			d := open(t, recs[i], recs[(i+1)%len(recs)], Options{Look: uitest.TruncationLook(), Entrants: entrants, Sizes: []int{2, 4}})
			d.SetSize(size[0], size[1])
			for d.prompt != nil { // dismiss the questions of the first step
				d.checkNotTruncated()
				d.press("esc")
			}
			for _, keys := range [][]string{{}, {"?"}, {"esc", "d"}, {"s"}, {"s", "c"}, {"g"}} {
				d.press(keys...).checkNotTruncated()
			}
			for d.index < len(d.positions)-1 {
				if d.prompt != nil {
					d.press("enter").checkNotTruncated()
				} else {
					d.press("right").checkNotTruncated()
				}
			}
		}
	}
}

// checkNotTruncated reports an error if a line of the screen is truncated.
func (d *driver) checkNotTruncated() {
	d.t.Helper()
	view := d.View()
	if d.help.IsOpen() { // text hidden by the help box does not count
		view = strings.Join(d.help.Over(d.look, make([]string, 200), d.w, d.Model.screen(), nil), "\n")
	}
	for line := range strings.SplitSeq(uitest.Plain(view), "\n") {
		if strings.Contains(line, uitest.TruncationMark) {
			d.t.Errorf("%s vs. %s at %d × %d:\n%s", d.Model.left.name, d.right.name, d.w, d.h, uitest.Plain(view))
			return
		}
	}
}

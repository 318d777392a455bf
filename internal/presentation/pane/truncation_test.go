package pane_test

import (
	"strings"
	"testing"

	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// forEachRun calls visit for a sample of the lessons, and of the branches created by injecting a fault halfway through them.
func forEachRun(t *testing.T, visit func(name string, r *scenarios.Recording, branch bool)) {
	t.Helper()
	for _, lesson := range uitest.SampleLessons(t, "table", "redlock") {
		r := uitest.Record(t, lesson)
		visit(lesson, r, false)
		steps := r.Steps()
		o, err := r.OptionsAt(t.Context(), steps[len(steps)/2].End)
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range tier.Sample(t, 4, o.Faults(), lesson) {
			branch, err := r.Branch(t.Context(), f.Move, nil)
			if err != nil {
				t.Fatal(err)
			}
			visit(lesson+", "+f.Text, branch, true)
		}
	}
}

// checkNotTruncated reports an error for each truncated line of the pane.
func checkNotTruncated(t *testing.T, p pane.Pane, m *pane.Moment, run string, w, h int) {
	t.Helper()
	m.Look = uitest.TruncationLook()
	for _, line := range p.View(m, w, h) {
		if strings.Contains(line, uitest.TruncationMark) {
			t.Errorf("%s at %v: %s in %d × %d: %s", run, m.Now(), p.Name(), w, h, uitest.Plain(line))
		}
	}
}

// Side panes are at least 26 cells wide. At that width and above, no text is truncated and no row is dropped without a
// summary.
func TestPanesAreNotTruncated(t *testing.T) {
	tier.Slow(t)
	forEachRun(t, func(run string, r *scenarios.Recording, branch bool) {
		panes := []pane.Pane{pane.NewQueue(), pane.NewZnodes(), pane.NewSessions(), pane.NewCounts(), pane.NewServers(), pane.NewAccount()}
		if !servicetraits.Of(r.Trace).Tree {
			panes[1], panes[2] = pane.NewKeys(), pane.NewLeases()
		}
		widths, heights, step := []int{26, 27, 28, 30, 34, 44, 58}, []int{2, 5, 12}, 1
		if branch {
			widths, heights, step = widths[:3], heights[1:2], 1+len(r.Beats)/8
		}
		for beat := 0; beat <= len(r.Beats); beat += step {
			m := uitest.At(r, beat)
			for _, p := range panes {
				for _, w := range widths {
					for _, h := range heights {
						checkNotTruncated(t, p, m, run, w, h)
					}
				}
			}
		}
	})
}

// The sequence diagram is at least 30 cells wide. The test renders each whole run at every narrow width. Because the
// overflow lane depends on the moment, it also renders every beat at two of the narrowest widths.
func TestSequenceDiagramIsNotTruncated(t *testing.T) {
	tier.Slow(t)
	const fullHeight = 3000
	lanes := pane.NewLanes()
	forEachRun(t, func(run string, r *scenarios.Recording, branch bool) {
		maxWidth := 60
		if branch {
			maxWidth = 40
		}
		end := uitest.At(r, len(r.Beats))
		const besideSidebar, alone = 46, 78 // the diagram's widths in 80 columns
		widths := tier.Range(30, maxWidth)
		for _, w := range append(tier.FirstAndSample(t, len(widths)/4, widths, run), besideSidebar, alone) {
			checkNotTruncated(t, lanes, end, run, w, fullHeight)
		}
		for beat := 0; beat <= len(r.Beats) && !branch; beat++ {
			for _, w := range []int{30, 37} {
				checkNotTruncated(t, lanes, uitest.At(r, beat), run, w, 14)
			}
		}
	})
}

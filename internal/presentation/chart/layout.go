package chart

import (
	"strconv"

	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/releasecost"
)

const (
	margin      = 1 // blank cells at each side
	cellEighths = 8
	maxPitch    = 10 // wider bars would look like areas
)

// A layout places the bars of a run. It ignores how many have been played, so that nothing moves while they grow.
type layout struct {
	columns     []releasecost.Bar
	left, right int  // the bars lie in the cells [left, right)
	pitch       int  // cells from one bar to the next
	axis        int  // the line beneath the bars
	scale       int  // requests of the tallest bar of any run
	rows        int  // height of that bar
	labelsEach  bool // every bar has its value above it, and its number beneath
}

// newLayout lays out one of the runs in h lines of w cells. The bars are as tall as the labels of all runs allow.
func newLayout(r *releasecost.Run, runs []*releasecost.Run, w, h int) layout {
	scale := releasecost.Scale(runs...)
	own := spread(r, scale, w, h)
	for _, run := range runs {
		other := spread(run, scale, w, h)
		for other.rows > 1 && !other.fitsLabels(run) {
			other.rows--
		}
		own.rows = min(own.rows, other.rows)
	}
	return own
}

// spread distributes a run's bars over the width, and gives them the full height.
func spread(r *releasecost.Run, scale, w, h int) layout {
	l := layout{right: w - margin, axis: h - 1, scale: scale, rows: h - 1}
	valueWidth := len(story.Thousands(scale))
	labelledPitch := max(valueWidth, len(strconv.Itoa(len(r.Bars)))) + 1
	l.left = margin + look.Width(releasecost.AxisLabel()) + 1
	l.labelsEach = len(r.Bars)*labelledPitch <= l.right-l.left
	if !l.labelsEach {
		l.left = margin + valueWidth + 1
	}
	l.columns = r.Columns(l.right - l.left)
	l.pitch = min(maxPitch, (l.right-l.left)/max(1, len(l.columns)))
	return l
}

// fitsLabels reports whether every bar, with its value, stays inside the chart and clear of the totals.
func (l *layout) fitsLabels(r *releasecost.Run) bool {
	const partialMargin = 2 // the label of a running total may be wider than the final one
	totals := totalsOf(r, len(r.Bars))
	for i, b := range l.columns {
		top := l.axis - (l.eighths(b)+cellEighths-1)/cellEighths
		if l.labelsEach {
			top--
		}
		if top < 0 {
			return false
		}
		for y, text := range totals {
			if top <= y && l.x(i)+l.barWidth() > l.right-look.Width(text)-partialMargin {
				return false
			}
		}
	}
	return true
}

func (l *layout) x(column int) int { return l.left + column*l.pitch }

// barWidth leaves a gap between the bars if there is room for one.
func (l *layout) barWidth() int { return max(1, l.pitch-1) }

// eighths returns the height of a bar in eighths of a cell. Only a release without requests has no bar.
func (l *layout) eighths(b releasecost.Bar) int {
	if b.Requests == 0 {
		return 0
	}
	return max(1, (b.Requests*l.rows*cellEighths+l.scale/2)/l.scale)
}

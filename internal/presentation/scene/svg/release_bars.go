package svg

import (
	"fmt"

	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/releasecost"
)

// ReleaseBars is a chart with one bar for each release of a run.
type ReleaseBars struct {
	Run   *releasecost.Run // it has at least one bar
	Scale int              // the requests of a bar of full height
}

// Draw lays out the chart below its title and totals.
func (b ReleaseBars) Draw(width, height int) Picture {
	const (
		plotTop     = 72
		axisHeight  = 24
		minBarWidth = 3
		font        = 15
	)
	run := b.Run
	left, right := float64(margin), float64(width-margin)
	base := float64(height - axisHeight)
	heading := releasecost.Title("")
	total := run.TotalLabel(len(run.Bars))
	join := run.JoinLabel()
	half := (right - left) / 2
	parts := []Element{
		label{heading, "muted start", font}.fit(half).elementAt(point{left, 18}),
		label{total, "strong last", 24}.fit(half).elementAt(point{right, 16}),
		label{join, "muted last", font}.fit(half).elementAt(point{right, 41}),
		label{releasecost.ReleaseLabel(1), "muted start", font}.elementAt(point{left, base + 13}),
		label{story.Thousands(len(run.Bars)), "muted last", font}.elementAt(point{right, base + 13}),
	}

	columns := run.Columns(int(right-left) / minBarWidth)
	tallest := releasecost.Tallest(columns)
	pitch := (right - left) / float64(len(columns))
	valueWidth := textWidth(story.Thousands(tallest.Requests)) * font
	labelsEveryBar := valueWidth+gap <= pitch
	var outlines []string
	for i, bar := range columns {
		x := left + (float64(i)+0.5)*pitch
		length := (base - plotTop) * float64(bar.Requests) / float64(b.Scale)
		if bar.Requests > 0 {
			length = max(length, 1) // it must not look like none
		}
		outlines = append(outlines, fmt.Sprintf("M%.1f %dv-%.1f", x, round(base), length))
		if labelsEveryBar || bar == tallest {
			at := point{max(left+valueWidth/2, min(x, right-valueWidth/2)), base - length - 10}
			parts = append(parts, label{story.Thousands(bar.Requests), "strong", font}.elementAt(at))
		}
	}
	bars := pathElement("columns", outlines...)
	bars.Attrs["stroke-width"] = fmt.Sprintf("%.1f", 0.85*pitch)

	text := msg.T("releases.text", "n", story.Thousands(len(run.Bars)), "first", story.Thousands(run.Bars[0].Requests),
		"most", story.Thousands(tallest.Requests), "last", story.Thousands(run.Bars[len(run.Bars)-1].Requests), "total", total, "join", join)
	shape := group("releases", barClass(tallest.Notifications), append(parts, bars)...)
	return Picture{Width: width, Height: height, Text: text, Shapes: []Element{shape}}
}

// barClass returns the class of a bar that shows the cost of a release. Only one client can take the lock, so it is costly
// to notify more.
func barClass(notifications int) string { return classes("bar", classIf(notifications > 1, "costly")) }

package svg

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"lockstep/internal/analysis/story"
)

// An axis is a linear scale. It starts at zero, so that lengths can be compared.
type axis struct {
	limit, step int     // the largest value, and the distance between ticks
	from, to    float64 // the positions of zero and of limit
}

// newAxis returns an axis up to limit. Its step is the smallest of 1, 2, 5, 10, 20 and so on that leaves room for the
// labels of the ticks.
func newAxis(limit int, from, to float64) axis {
	const maxSteps = 6
	a := axis{limit: max(1, limit), from: from, to: to}
	labelWidth := (textWidth(story.Thousands(limit)) + 2) * tickSize
	steps := maxSteps
	if isHorizontal := from < to; isHorizontal {
		steps = max(1, min(maxSteps, int((to-from)/labelWidth)))
	}
	for power := 1; ; power *= 10 {
		for _, factor := range []int{1, 2, 5} {
			if a.step = factor * power; a.step*steps >= a.limit {
				return a
			}
		}
	}
}

// rounded extends the axis to end at a tick.
func (a axis) rounded() axis {
	a.limit = int(math.Ceil(float64(a.limit)/float64(a.step))) * a.step
	return a
}

func (a axis) position(value int) float64 {
	return a.from + (a.to-a.from)*float64(value)/float64(a.limit)
}

// drawHorizontal draws the axis below the plot.
func (a axis) drawHorizontal(name string) []Element {
	shapes := []Element{stroke(pathThrough(point{a.from, plotBottom}, point{a.to, plotBottom}), slideInk, 2)}
	for value := 0; value <= a.limit; value += a.step {
		x := a.position(value)
		shapes = append(shapes, stroke(pathThrough(point{x, plotBottom}, point{x, plotBottom + 8}), slideInk, 2))
		shapes = append(shapes, slideText(label{text: story.Thousands(value), size: tickSize}, point{x, plotBottom + 30}, "middle", slideFaint))
	}
	return append(shapes, slideText(label{text: name, size: slideTextSize}, point{(a.from + a.to) / 2, plotBottom + 68}, "middle", slideInk))
}

// drawVertical draws the axis to the left of the plot, with grid lines along x.
func (a axis) drawVertical(name string, x axis) (shapes []Element) {
	for value := 0; value <= a.limit; value += a.step {
		y := a.position(value)
		shapes = append(shapes, stroke(pathThrough(point{x.from, y}, point{x.to, y}), slideHair, 1))
		shapes = append(shapes, slideText(label{text: story.Thousands(value), size: tickSize}, point{x.from - labelGap, y}, "end", slideFaint))
	}
	centre := point{slideMargin + slideTextSize/2, (a.from + a.to) / 2}
	text := slideText(label{text: name, size: slideTextSize}, centre, "middle", slideInk)
	text.Attrs["transform"] = fmt.Sprintf("rotate(-90 %d %d)", round(centre.x), round(centre.y))
	return append(shapes, text)
}

// spreadLabels returns the vertical centres of labels with the given heights. They are near the wanted centres and in
// the same order, but do not overlap. The heights must add up to at most bottom-top.
func spreadLabels(wanted, heights []float64, top, bottom float64) []float64 {
	const maxPadding = 12
	var order []int
	spare := bottom - top
	for i, height := range heights {
		order = append(order, i)
		spare -= height
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(wanted[a], wanted[b]) })
	padding := min(maxPadding, spare/float64(len(order)))
	centres := make([]float64, len(wanted))
	for _, i := range order { // push each label below the previous one
		centres[i] = max(wanted[i], top+heights[i]/2)
		top = centres[i] + heights[i]/2 + padding
	}
	for _, i := range slices.Backward(order) { // and back up, if that pushed it too far
		centres[i] = min(centres[i], bottom-heights[i]/2)
		bottom = centres[i] - heights[i]/2 - padding
	}
	return centres
}

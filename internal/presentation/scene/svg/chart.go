package svg

import (
	"io"
	"slices"
	"strings"

	"lockstep/internal/analysis/story"
)

// A Chart holds one or more series of counts, which are not negative.
type Chart struct {
	XTitle, YTitle string
	Names          []string // one for each series
	X              []int    // in increasing order
	Y              [][]int  // indexed by series, then like X
}

// The geometry of a chart, in pixels.
const (
	plotTop    = slideBodyTop + 16
	plotBottom = slideBodyBottom - 84 // above the ticks and the title of the horizontal axis
	tickSize   = 24
	labelGap   = 14
)

// WriteLines writes a slide with a line for each series, labelled at its end. Markers stand only for data, so the labels
// have none. The chart needs at least two values of X.
func (s Slide) WriteLines(w io.Writer, c Chart) error {
	const leaderWidth = 56
	names, nameWidth := fitNames(c.Names, plotBottom-plotTop)
	size := names[0].size
	nameX := slideWidth - slideMargin - c.valueWidth(size) - labelGap - nameWidth

	y := newAxis(c.maxY(), plotBottom, plotTop).rounded()
	left := slideMargin + slideTextSize + 2*labelGap + textWidth(story.Thousands(y.limit))*tickSize
	x := newAxis(c.X[len(c.X)-1], left, nameX-leaderWidth)
	body := slices.Concat(y.drawVertical(c.YTitle, x), x.drawHorizontal(c.XTitle))

	var ends, heights []float64
	for i := range c.Names {
		ends = append(ends, y.position(c.last(i)))
		heights = append(heights, names[i].height())
	}
	for i, labelY := range spreadLabels(ends, heights, plotTop, plotBottom) {
		var points []point
		for j, count := range c.Y[i] {
			points = append(points, point{x.position(c.X[j]), y.position(count)})
		}
		pen := penFor(i)
		shapes := []Element{title(c.Names[i])}
		shapes = append(shapes, stroke(pathThrough(point{x.to + labelGap, ends[i]}, point{nameX - labelGap/2, labelY}), slideFaint, 1))
		shapes = append(shapes, pen.line(points...))
		for _, p := range points {
			shapes = append(shapes, pen.markerAt(p))
		}
		shapes = append(shapes, names[i].draw(point{nameX, labelY}, pen.color)...)
		value := label{text: story.Thousands(c.last(i)), size: size}
		shapes = append(shapes, bold(slideText(value, point{slideWidth - slideMargin, labelY}, "end", pen.color)))
		body = append(body, Element{Tag: "g", Children: shapes})
	}
	return s.write(w, c.describe(), body)
}

// WriteBars writes a slide with a horizontal bar for the last count of each series.
func (s Slide) WriteBars(w io.Writer, c Chart) error {
	const maxBarHeight = 88
	names, nameWidth := fitNames(c.Names, plotBottom-plotTop)
	size := names[0].size
	x := newAxis(c.maxY(), slideMargin+nameWidth+2*labelGap, slideWidth-slideMargin-c.valueWidth(size)-labelGap).rounded()
	body := x.drawHorizontal(c.YTitle)
	body = append(body, stroke(pathThrough(point{x.from, plotTop}, point{x.from, plotBottom}), slideInk, 2))
	rowHeight := (plotBottom - plotTop) / float64(len(names))
	barHeight := min(maxBarHeight, rowHeight*0.7)
	for i, name := range names {
		y := plotTop + (float64(i)+0.5)*rowHeight
		end := x.position(c.last(i))
		bar := attrs{"x": round(x.from), "y": round(y - barHeight/2), "width": round(end - x.from), "height": round(barHeight), "fill": penFor(i).color}
		shapes := []Element{title(c.Names[i]), {Tag: "rect", Attrs: bar}}
		shapes = append(shapes, name.draw(point{slideMargin, y}, slideInk)...)
		shapes = append(shapes, bold(slideText(label{text: story.Thousands(c.last(i)), size: size}, point{end + labelGap, y}, "start", slideInk)))
		body = append(body, Element{Tag: "g", Children: shapes})
	}
	return s.write(w, c.describe(), body)
}

func (c Chart) last(series int) int { return c.Y[series][len(c.X)-1] }

func (c Chart) maxY() int { return slices.Max(slices.Concat(c.Y...)) }

// valueWidth returns the room for any count of the chart.
func (c Chart) valueWidth(size float64) float64 { return textWidth(story.Thousands(c.maxY())) * size }

// describe lists the count with which each series is labelled.
func (c Chart) describe() string {
	var items []string
	for i, name := range c.Names {
		items = append(items, name+": "+story.Thousands(c.last(i)))
	}
	return strings.Join(items, "; ")
}

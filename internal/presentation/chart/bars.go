package chart

import (
	"strconv"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/releasecost"
)

// This file draws the bars of package releasecost in a terminal.

// MinBarsWidth and MinBarsHeight are the size of the smallest box in which a chart is legible.
const (
	MinBarsWidth  = 26
	MinBarsHeight = 7
)

// ReleaseBars shows the bars of one run, with its totals.
type ReleaseBars struct {
	Name   string           // may be empty
	Run    *releasecost.Run // nil while it is being computed
	Role   look.Role        // the color of the bars
	Hidden int              // number of releases at the end that have not been played yet
}

// BarRole returns the color of the bars of totals[i]. Only a total that is known to be lower than all others is green. One that is
// known to be higher than another has the color of notifications. A negative total is unknown.
func BarRole(totals []int, i int) look.Role {
	role := look.Holder
	for j, other := range totals {
		switch {
		case 0 <= other && other < totals[i]:
			return look.Note
		case j != i && other <= totals[i]:
			role = look.Faint
		}
	}
	return role
}

// Box renders the chart in a titled frame of h lines of w cells. Charts of one height that list each other's runs in beside
// have the same scale.
func (c ReleaseBars) Box(l *look.Look, w, h int, beside ...*releasecost.Run) []string {
	lines := []string{" " + l.Paint(look.Faint, l.Transliterate(releasecost.PendingLabel()))}
	if c.Run != nil {
		lines = c.lines(l, w-2, h-2, beside)
	}
	const titleMargin = 4
	title := releasecost.Title(c.Name)
	if look.Width(title)+titleMargin > w && c.Name != "" {
		title = releasecost.ShortTitle(c.Name)
	}
	return l.Box(title, lines, w, h, false)
}

func (c ReleaseBars) lines(l *look.Look, w, h int, beside []*releasecost.Run) []string {
	if w < MinBarsWidth-2 || h < MinBarsHeight-2 || len(c.Run.Bars) == 0 {
		return look.Indent(totalsOf(c.Run, c.played()))
	}
	runs := append([]*releasecost.Run{c.Run}, beside...)
	p := &plot{ReleaseBars: c, layout: newLayout(c.Run, runs, w, h), canvas: look.NewCanvas(l, w, h)}
	p.drawBars()
	p.drawAxis()
	p.drawTotals()
	return p.canvas.Lines()
}

func (c ReleaseBars) played() int { return len(c.Run.Bars) - c.Hidden }

func totalsOf(r *releasecost.Run, played int) []string {
	return []string{r.TotalLabel(played), r.JoinLabel()}
}

// A plot is a chart that is being drawn.
type plot struct {
	ReleaseBars
	layout
	canvas *look.Canvas
}

// The signs for a cell that is filled by 0 to 8 eighths.
var (
	blocks      = strings.Split(" ▁▂▃▄▅▆▇█", "")
	asciiBlocks = strings.Split(" ___==###", "")
)

func (p *plot) drawBars() {
	signs := blocks
	if p.canvas.Look.Signs == look.ASCII {
		signs = asciiBlocks
	}
	tallest := releasecost.Tallest(p.columns)
	for i, b := range p.columns {
		if b.Release > p.played() {
			break
		}
		y := p.axis - 1
		for rest := p.eighths(b); rest > 0; rest -= cellEighths {
			for x := range p.barWidth() {
				p.canvas.Text(p.x(i)+x, y, signs[min(rest, cellEighths)], p.Role)
			}
			y--
		}
		switch value := story.Thousands(b.Requests); {
		case p.labelsEach:
			p.centre(i, y, value, look.Normal)
		case b == tallest:
			p.canvas.Text(p.left-1-len(value), min(y+1, p.axis-1), value, look.Normal)
		}
	}
}

// centre draws a number in the middle of a column.
func (p *plot) centre(column, y int, number string, role look.Role) {
	p.canvas.Text(p.x(column)+(p.barWidth()-len(number))/2, y, number, role)
}

func (p *plot) drawAxis() {
	if p.labelsEach {
		p.canvas.Text(margin, p.axis, releasecost.AxisLabel(), look.Faint)
		for i, b := range p.columns {
			p.centre(i, p.axis, strconv.Itoa(b.Release), look.Faint)
		}
		return
	}
	end := p.x(len(p.columns)-1) + p.barWidth()
	first, last := p.axisEnds(end - p.left)
	after := p.canvas.Text(p.left, p.axis, first, look.Faint)
	p.canvas.Text(max(after+1, end-look.Width(last)), p.axis, last, look.Faint)
}

// axisEnds returns the labels of the first and the last release, with their waiters as far as w cells allow.
func (p *plot) axisEnds(w int) (first, last string) {
	const gap = 2
	bars := p.Run.Bars
	first, last = releasecost.ReleaseLabel(1), story.Thousands(len(bars))
	longFirst, longLast := bars[0].WithWaiters(first), bars[len(bars)-1].WithWaiters(last)
	switch {
	case look.Width(longFirst+longLast)+gap <= w:
		return longFirst, longLast
	case look.Width(longFirst+last)+gap <= w:
		return longFirst, last
	}
	return first, last
}

// drawTotals writes in the top right corner, which the layout keeps free.
func (p *plot) drawTotals() {
	roles := []look.Role{look.Title, look.Faint}
	for y, text := range totalsOf(p.Run, p.played()) {
		p.canvas.Text(p.right-look.Width(text), y, text, roles[y])
	}
}

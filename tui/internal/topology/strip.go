package topology

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"lockstep/internal/presentation/lifeline"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/cells"
	"lockstep/trace"
)

// The sizes of the strip of lifelines.
const (
	// MinStripWidth is the width below which a picture has no lifelines.
	MinStripWidth = 56

	minStripHeight = 2 // a client in trouble and a healthy one, without the axis

	// UsualStripHeight is the height of two lifelines and their axis.
	UsualStripHeight = 3

	nameShare   = 4 // the names take at most one part in so many of the width
	statusWidth = 19
)

type stroke struct {
	sign string
	role look.Role
}

var spanStrokes = map[lifeline.SpanKind]stroke{
	lifeline.Alive:   {"─", look.Faint},
	lifeline.Silence: {"━", look.Bad},
	lifeline.Lease:   {"─", look.Normal},
	lifeline.Tick:    {"━", look.Waiter},
}

var markStrokes = map[lifeline.MarkKind]stroke{
	lifeline.Contact:   {"•", look.Voice},
	lifeline.KeepAlive: {"♥", look.Voice},
	lifeline.Crash:     {"✗", look.Bad},
	lifeline.Pause:     {"‖", look.Bad},
	lifeline.Partition: {"╱", look.Bad},
	lifeline.Recovery:  {"✓", look.Recovery},
	lifeline.Timeout:   {"┫", look.Bad},
	lifeline.Expiry:    {"◷", look.Bad},
}

// A stripSource returns the strip of the picture's moment, with at most the given number of rows.
type stripSource func(rows int) *lifeline.Strip

// A stripPen draws one strip.
type stripPen struct {
	*Picture
	strip       *lifeline.Strip
	left, right int // the first and last column of the axis
	end         int // the column after the statuses
}

// drawFramedStrip draws the lifelines in a frame that fills r.
func (p *Picture) drawFramedStrip(r rect) {
	p.drawStrip(rect{r.x + 1, r.y + 1, r.w - 2, r.h - frameHeight})
	p.text(r.x+1, r.y, " "+msg.T("lifelines")+" ", look.Title)
	p.drawFrame(r, thinBorder)
}

// drawStrip draws the lifelines in r. It omits the axis before it omits the second lifeline, unless the picture must keep
// the axis.
func (p *Picture) drawStrip(r rect) {
	start, end := r.x+1, r.x+r.w-1
	top, h := r.y, r.h
	rows := h - 1
	if !p.keepsAxis {
		rows = max(rows, min(h, minStripHeight))
	}
	s := p.lifelines(rows)
	p.endTarget()
	if len(s.Rows) == 0 {
		note := cells.WrapWithin(cmp.Or(s.Note, msg.T("lifelines.none")), end-start, h, "…")
		for y, line := range note {
			p.text(start, top+y, line, look.Faint)
		}
		return
	}
	names := 0 // the widths of the columns beside the lines
	statuses := statusWidth
	for _, row := range s.Rows {
		names = max(names, min(look.Width(row.Name), r.w/nameShare))
		statuses = max(statuses, look.Width(row.Status))
	}
	pen := stripPen{Picture: p, strip: s, left: start + names + 1, right: end - statuses - 2, end: end}
	p.canvas.Strict = false // marks and labels lie over the lines
	for y, row := range s.Rows {
		p.text(start, top+y, abbreviate(row.Name, names), look.Normal)
		pen.drawRow(row, top+y)
	}
	p.canvas.Strict = true
	if len(s.Rows) < h {
		pen.drawAxis(top + len(s.Rows))
	}
}

func (p stripPen) column(t trace.Time) int {
	return p.left + int(math.Round(p.strip.Position(t)*float64(p.right-p.left)))
}

func (p stripPen) drawRow(row lifeline.Row, y int) {
	for _, span := range row.Spans {
		from, to := p.column(span.From), p.column(span.To)
		p.text(from, y, strings.Repeat("┄", to-from+1), look.Faint)
		if span.From <= p.strip.Now {
			passed, line := p.column(min(span.To, p.strip.Now)), spanStrokes[span.Kind]
			p.text(from, y, strings.Repeat(line.sign, passed-from+1), line.role)
		}
	}
	marked := p.drawMarks(row.Marks, y)
	for _, span := range row.Spans {
		p.drawLabel(span, marked, y)
	}
	role := look.Faint
	if row.Alarm {
		role = look.Bad
	}
	p.text(p.right+2, y, row.Status, role)
}

// drawMarks returns the columns that it has used. A fault moves aside rather than hide the contact that starts or ends its silence.
func (p stripPen) drawMarks(marks []lifeline.Mark, y int) (used []int) {
	for _, m := range marks {
		x, mark := p.column(m.At), markStrokes[m.Kind]
		isTaken := slices.Contains(used, x)
		switch m.Kind {
		case lifeline.Crash, lifeline.Pause, lifeline.Partition:
			if isTaken {
				x = min(x+1, p.right)
			}
		case lifeline.Recovery:
			if isTaken {
				x = max(x-1, p.left)
			}
		}
		if m.IsForecast {
			mark.role = look.Faint
		}
		p.text(x, y, mark.sign, mark.role)
		if !slices.Contains(used, x) {
			used = append(used, x)
		}
	}
	return used
}

// drawLabel draws the label of a span in its widest stretch that has no mark.
func (p stripPen) drawLabel(span lifeline.Span, marked []int, y int) {
	var widest rect
	start, end := p.column(span.From)+1, p.column(span.To)
	for x := start; x <= end; x++ {
		if x < end && !slices.Contains(marked, x) {
			continue
		}
		if x-start >= widest.w {
			widest = rect{start, y, x - start, 1}
		}
		start = x + 1
	}
	label := fit(widest.w, span.Labels...)
	if label == "" && span.Kind == lifeline.Tick {
		p.nameCheck(span, marked, y)
		return
	}
	if label != "" && look.Width(label)+2 <= widest.w {
		label = " " + label + " "
	}
	p.centered(widest, 0, label, spanStrokes[span.Kind].role)
}

// nameCheck names the check after its mark, for a wait that is too short for a label. The line ends there, so the place is free
// unless the axis ends too.
func (p stripPen) nameCheck(wait lifeline.Span, marked []int, y int) {
	check := p.column(wait.To)
	label := wait.Labels[len(wait.Labels)-1]
	start := check + 2
	isLastMark := len(marked) > 0 && slices.Max(marked) == check
	if isLastMark && start+look.Width(label) <= p.right+1 {
		p.text(start, y, label, spanStrokes[wait.Kind].role)
	}
}

// drawAxis draws the times, each starting at its column, and the legend.
func (p stripPen) drawAxis(y int) {
	const minDivisionWidth = 7
	legend := markStrokes[lifeline.KeepAlive].sign + " " + p.strip.Legend
	legendStart := min(p.right+2, p.end-look.Width(legend))
	p.text(legendStart, y, legend, look.Faint)
	free := p.left
	for _, d := range p.strip.Axis((p.right - p.left) / minDivisionWidth) {
		x := p.column(d.At)
		if end := x + look.Width(d.Label); x >= free && end < legendStart {
			p.text(x, y, d.Label, look.Faint)
			free = end + 1
		}
	}
}

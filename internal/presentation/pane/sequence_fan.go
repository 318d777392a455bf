package pane

import (
	"slices"

	"lockstep/internal/presentation/look"
	"lockstep/trace"
)

// This file draws rows that involve several servers. A fan is one message sent by a node to several others (fan-out),
// or by several nodes to one (fan-in).

// crossingSign returns the symbol for a message line that passes through the column of a participant.
func crossingSign(s *look.Signs) string { return pickSign(s, "┼", "+") }

// columnXs returns the distinct x positions of the nodes' columns, from left to right.
func (s *seqRenderer) columnXs(nodes ...trace.Node) []int {
	var xs []int
	for _, n := range nodes {
		if i := s.cols.indexOf(n); i >= 0 {
			xs = append(xs, s.cols.columns[i].x)
		}
	}
	slices.Sort(xs)
	return slices.Compact(xs)
}

// drawExchange draws an exchange of messages as a dotted line through the participants' columns.
func (s *seqRenderer) drawExchange(c lineCanvas, r *row) {
	xs := s.columnXs(append([]trace.Node{r.from, r.to}, r.fan...)...)
	for x := xs[0] + 1; x < xs[len(xs)-1]; x++ {
		c.put(x, s.m.Look.Signs.Dotted, s.rowRole(r))
	}
	for _, x := range xs {
		c.put(x, s.m.Look.Signs.Point, s.rowRole(r))
	}
	s.drawFanLabel(c, r, xs)
}

// drawFan draws a message that one node sends to several, or that several send to one.
func (s *seqRenderer) drawFan(c lineCanvas, r *row) {
	signs, role := s.m.Look.Signs, s.rowRole(r)
	if r.shape == shapeInFlight {
		inFlight := *signs
		inFlight.Horizontal, inFlight.ToLeft, inFlight.ToRight = signs.Dotted, s.m.Look.Transliterate("◁"), s.m.Look.Transliterate("▷")
		signs = &inFlight
	}
	hub := r.from
	if r.fanIn {
		hub = r.to
	}
	ends := s.columnXs(r.ends()...)
	at := s.cols.columns[s.cols.indexOf(hub)].x
	xs := slices.Sorted(slices.Values(append([]int{at}, ends...)))
	for x := xs[0] + 1; x < xs[len(xs)-1]; x++ {
		c.put(x, signs.Horizontal, role)
	}
	for _, x := range ends {
		left, outermost := x < at, x == xs[0] || x == xs[len(xs)-1]
		switch {
		case r.fanIn && left:
			c.put(x, signs.FromLeft, role)
		case r.fanIn:
			c.put(x, signs.FromRight, role)
		case left:
			c.put(x+1, signs.ToLeft, role)
		default:
			c.put(x-1, signs.ToRight, role)
		}
		if !r.fanIn && !outermost {
			c.put(x, crossingSign(s.m.Look.Signs), role)
		} else if !r.fanIn {
			c.put(x, signs.Vertical, look.Faint)
		}
	}
	leftward, rightward := xs[0] < at, xs[len(xs)-1] > at
	switch {
	case r.fanIn:
		if leftward {
			c.put(at-1, signs.ToRight, role)
		}
		if rightward {
			c.put(at+1, signs.ToLeft, role)
		}
		c.put(at, signs.Vertical, look.Faint)
	case leftward && rightward:
		c.put(at, crossingSign(s.m.Look.Signs), role)
	case leftward:
		c.put(at, signs.FromRight, role)
	default:
		c.put(at, signs.FromLeft, role)
	}
	s.drawFanLabel(c, r, xs)
}

// maxSideLabel is the preferred maximum width of a label placed to the left of its row.
const maxSideLabel = 22

// drawFanLabel writes a row's text in the widest gap between the columns at positions xs, or else to their left. If
// neither has room, the text spans the inner columns.
func (s *seqRenderer) drawFanLabel(c lineCanvas, r *row, xs []int) {
	from, room := 0, 0
	for i := 1; i < len(xs); i++ {
		if gap := xs[i] - xs[i-1] - 5; gap >= room {
			from, room = xs[i-1], gap
		}
	}
	forms, role := s.text(r), s.rowRole(r)
	left := xs[0] - 3
	if across := xs[len(xs)-1] - xs[0] - 5; forms.minWidth() > max(room, left) && across > room {
		from, room = xs[0], across
	}
	if !forms.fits(room) && left > room {
		label := s.m.fitOrTruncate(forms, min(left, maxSideLabel))
		c.put(xs[0]-2-look.Width(label), " "+label+" ", role)
		return
	}
	if label := s.m.fitOrTruncate(forms, room); label != "" {
		c.put(from+2+(room+1-look.Width(label))/2, " "+label+" ", role)
	}
}

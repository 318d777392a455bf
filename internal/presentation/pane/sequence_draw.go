package pane

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/presentation/look"
	"lockstep/trace"
)

// lifelineInputs holds the state of the processes and links at one row of the diagram, from which the lifelines are
// drawn.
type lifelineInputs struct {
	procs    []trace.Proc
	cutLinks map[trace.Node]int // number of partitioned links from each node to servers
	nodes    []trace.NodeInfo
}

func (s *seqRenderer) currentState() *lifelineInputs {
	state := s.m.State()
	li := &lifelineInputs{slices.Clone(state.Procs), map[trace.Node]int{}, s.m.Trace().Nodes}
	for key, link := range state.Links {
		li.countLink(key, link, 1)
	}
	return li
}

func (li *lifelineInputs) countLink(key trace.LinkKey, l trace.Link, delta int) {
	if !l.Partitioned {
		return
	}
	if li.nodes[key.B].Role == trace.Server {
		li.cutLinks[key.A] += delta
	}
	if li.nodes[key.A].Role == trace.Server {
		li.cutLinks[key.B] += delta
	}
}

func (li *lifelineInputs) undo(u undo) {
	if u.proc != nil {
		li.procs[u.proc.Node] = u.proc.Old
	}
	if u.link != nil {
		li.countLink(u.link.Key, u.link.New, -1)
		li.countLink(u.link.Key, u.link.Old, 1)
	}
}

// emptyLine returns a line that shows only the current lifelines.
func (s *seqRenderer) emptyLine() lineCanvas { return s.lifelineCanvas(s.currentState()) }

// lifelineCanvas returns a line that shows only the lifelines for state.
func (s *seqRenderer) lifelineCanvas(state *lifelineInputs) lineCanvas {
	signs := s.m.Look.Signs
	c := newLineCanvas(s.m.Look, s.width)
	for i, life := range s.lifelines(state) {
		x := s.cols.columns[i].x
		if i == s.cols.overflow {
			c.put(x, signs.Folded, look.Faint)
			continue
		}
		sign, role := lifelineSign(signs, life.Life)
		c.put(x, sign, role)
		if life.Cut {
			c.put(x+1, partitionSign(signs), look.Bad)
		}
	}
	return c
}

// A Lifeline is the state of a column's node at a given row.
type Lifeline struct {
	Life
	Cut bool // a client is cut off from some server, or a server from all others
}

// lifelines returns the lifeline of each column. The overflow column has the zero Lifeline.
func (s *seqRenderer) lifelines(state *lifelineInputs) []Lifeline {
	lifelines := make([]Lifeline, len(s.cols.columns))
	permitsExceeded := s.m.Trace().ExceedsPermits(state.procs)
	others := max(1, len(s.m.Servers().Nodes)-1) // a server counts as partitioned only if it can reach no other server
	for i, l := range s.cols.columns {
		if i != s.cols.overflow {
			server := s.m.Trace().Nodes[l.node].Serves()
			n := state.cutLinks[l.node]
			life := lifelineState(state.procs[l.displayedNode(state.procs)], server, permitsExceeded)
			lifelines[i] = Lifeline{life, life != Gone && n > 0 && (!server || n >= others)}
		}
	}
	return lifelines
}

// drawRow renders r as one or more lines.
func (s *seqRenderer) drawRow(r *row, state *lifelineInputs) []lineCanvas {
	if r.shape == shapeNarration {
		return s.narrationLines(r.args[1])
	}
	if r.shape == shapeExchange && r.count == 1 && r.original != nil {
		r = r.original
	}
	c := s.lifelineCanvas(state)
	out := []lineCanvas{c}
	a, b := s.cols.indexOf(r.from), s.cols.indexOf(r.to)
	switch {
	case a < 0: // the node has no column
	case r.shape == shapeLocal || b < 0 || a == b:
		out = s.drawLocal(c, r, a, state)
	case r.shape == shapeExchange:
		s.drawExchange(c, r)
	case len(r.fan) > 0:
		s.drawFan(c, r)
	case r.shape == shapeLinkFault:
		s.drawLinkFault(c, r, s.cols.columns[a].x, s.cols.columns[b].x)
	default:
		s.drawArrow(c, r, s.cols.columns[a].x, s.cols.columns[b].x)
	}
	if s.cols.timeX >= 0 && r.shape != shapeInFlight { // a message in flight has no arrival time yet
		c.put(s.cols.timeX, r.at.String(), look.Faint)
	}
	return out
}

// rowRole returns the role of a row's text. A row of the current step is highlighted if its role is otherwise
// look.Normal.
func (s *seqRenderer) rowRole(r *row) look.Role {
	if r.role == look.Normal && r.event >= s.m.From {
		return look.Fresh
	}
	return r.role
}

// rightEdge returns the x position just past the space that is available to rows.
func (s *seqRenderer) rightEdge() int {
	if s.cols.timeX >= 0 {
		return s.cols.timeX - 1
	}
	return s.width
}

// nextServerX returns the x position of the first server column to the right of x, or the right edge if there is none.
func (s *seqRenderer) nextServerX(x int) int {
	for i, l := range s.cols.columns {
		if i != s.cols.overflow && l.x > x && s.m.Trace().Nodes[l.node].Serves() {
			return l.x
		}
	}
	return s.rightEdge()
}

// drawLocal draws an event at one node: a symbol in the column, and the text on whichever side has room, preferably
// without crossing a server column. A failure reason that does not fit is wrapped onto further lines.
func (s *seqRenderer) drawLocal(c lineCanvas, r *row, col int, state *lifelineInputs) []lineCanvas {
	x, role, forms := s.cols.columns[col].x, s.rowRole(r), s.text(r)
	sign := cmp.Or(r.sign, s.m.Look.Signs.Point)
	right, left := s.nextServerX(x)-x-3, x-3
	if forms.minWidth() > max(left, right) { // let the text cross the server columns
		right = s.rightEdge() - x - 3
	}
	out := []lineCanvas{c}
	atServer := s.cols.columns[col].node != trace.NoNode && s.m.Trace().Nodes[s.cols.columns[col].node].Serves()
	switch {
	case look.Width(forms.preferred[0]) > right && r.kind == rowFailure && r.count == 1 && max(left, right) >= shortReasonWidth:
		at, room := x+2, right
		lines := look.Wrap(forms.preferred[0], room)
		if left > right {
			lines = look.Wrap(forms.preferred[0], left)
			at = x - 2 - maxWidth(left, lines...)
		}
		for i, line := range lines[:min(len(lines), maxReasonLines)] {
			if i > 0 {
				out = append(out, s.lifelineCanvas(state))
			}
			out[i].put(at-1, " "+line+" ", role)
		}
	case left > right && (atServer || look.Width(forms.preferred[0]) > right):
		text := s.m.fitOrTruncate(forms, left)
		c.put(x-1-look.Width(text)-1, " "+text+" ", role)
	default:
		c.put(x+1, " "+s.m.fitOrTruncate(forms, right)+" ", role)
	}
	c.put(x, sign, role)
	return out
}

// maxReasonLines limits the lines of a wrapped failure reason.
const maxReasonLines = 3

// drawLinkFault draws a link fault as a dotted line between the x positions a and b.
func (s *seqRenderer) drawLinkFault(c lineCanvas, r *row, a, b int) {
	signs, role := s.m.Look.Signs, s.rowRole(r)
	a, b = min(a, b), max(a, b)
	for x := a + 1; x < b; x++ {
		c.put(x, signs.Dotted, role)
	}
	forms, room := s.text(r), b-a-5
	if !forms.fits(room) { // extend the text over the columns to the left
		room = b - 5
	}
	text := " " + r.sign + " "
	if label := s.m.fitOrTruncate(forms, room); label != "" {
		text += label + " "
	}
	c.put(min(a+(b-a-look.Width(text)+1)/2, b-look.Width(text)), text, role)
}

// drawArrow draws a message as an arrow from x position a to x position b.
func (s *seqRenderer) drawArrow(c lineCanvas, r *row, a, b int) {
	signs, role := s.m.Look.Signs, s.rowRole(r)
	step, from, head, hollow := 1, signs.FromLeft, signs.ToRight, "▷"
	if b < a {
		step, from, head, hollow = -1, signs.FromRight, signs.ToLeft, "◁"
	}
	length := (b - a) * step // distance between the columns, in cells
	room := length - 5
	if r.shape == shapeLost { // the arrow stops short of the column
		room--
	}
	forms := s.text(r)
	before := min(a, b) // cells available to the left of the arrow
	if r.msg.Class == trace.Peer {
		before = min(before, maxSideLabel+3)
	}
	after := s.rightEdge() - max(a, b) - 3
	text := ""
	switch { // a label that does not fit on the arrow goes next to it, preferably on the left
	case !forms.fits(room) && forms.fits(before-3) && before-3 > room:
		label := s.m.fitOrTruncate(forms, before-3)
		c.put(min(a, b)-2-look.Width(label), " "+label+" ", role)
	case forms.minWidth() > room && forms.minWidth() <= after:
		c.put(max(a, b)+1, " "+s.m.fitOrTruncate(forms, after)+" ", role)
	default:
		text = s.m.fitOrTruncate(forms, room)
	}
	reach := length - 1 // offset of the arrowhead
	shaft := signs.Horizontal
	switch r.shape {
	case shapeInFlight:
		shaft, head = signs.Dotted, s.m.Look.Transliterate(hollow)
	case shapeLost:
		head = signs.Lost
		reach = min(length-2, max(length*3/4, look.Width(text)+4))
	}
	c.put(a, from, role)
	for i := 1; i < reach; i++ {
		c.put(a+i*step, shaft, role)
	}
	c.put(a+reach*step, head, role)
	if text == "" {
		return
	}
	text = " " + text + " "
	x := a + 2
	if step < 0 {
		x = a - 1 - look.Width(text)
		text = strings.TrimRight(text, " ") + " "
	}
	c.put(x, text, role)
}

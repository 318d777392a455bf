package pane

import (
	"slices"

	"lockstep/internal/presentation/look"
	"lockstep/trace"
)

// Diagram provides the content of the [Lanes] pane without a terminal layout. Its columns are fixed for the whole run.
type Diagram struct{ layout *columnLayout }

// A Diagram has as many columns as would fit in diagramWidth cells, and limits the text of a row to maxRowText cells.
const diagramWidth, maxRowText = 100, 60

// A Column is the vertical strip of the sequence diagram that shows the events of one node or a group of nodes.
type Column struct {
	Name string
	X    int // position, from 0 (first column) to 100 (last)
}

// Relative gaps between columns. The gap between clients and servers is the widest, because it holds the request
// labels.
const processGap, serverGap, requestGap = 2, 3, 4

// A Row is a message between columns or an event in one column.
type Row struct {
	At       trace.Time
	From, To []int  // column indexes; To is set only for arrows
	Sign     string // symbol of a row that is not a message
	Role     look.Role
	Text     string
	Lives    []Lifeline // lifeline of each column
	// Way determines how the row is drawn.
	Way RowKind
}

// RowKind determines how a row is drawn.
type RowKind uint8

const (
	Delivered  RowKind = iota // a message that has arrived
	InFlight                  // a message that has not arrived yet
	Lost                      // a message that will never arrive
	Local                     // an event within one column
	Undirected                // an exchange of several messages, or a link fault
	Narration                 // the narrator's text
)

// rowKinds maps each shape to its exported equivalent.
var rowKinds = [...]RowKind{shapeArrow: Delivered, shapeInFlight: InFlight, shapeLost: Lost, shapeLocal: Local, shapeLinkFault: Undirected, shapeExchange: Undirected, shapeNarration: Narration}

// NewDiagram returns a diagram with one column per node. Nodes that do not fit share a column.
func NewDiagram(m *Moment) *Diagram { return &Diagram{m.layoutColumns(diagramWidth, nil)} }

// Columns returns the columns from left to right.
func (d *Diagram) Columns(t *trace.Trace) []Column {
	isServer := func(i int) bool { return i != d.layout.overflow && t.Nodes[d.layout.columns[i].node].Serves() }
	var all []Column
	x := 0
	for i, l := range d.layout.columns {
		switch {
		case i == 0:
		case isServer(i) && !isServer(i-1), i == d.layout.overflow: // the overflow column has a long name
			x += requestGap
		case isServer(i):
			x += serverGap
		default:
			x += processGap
		}
		all = append(all, Column{l.name, x})
	}
	for i := range all {
		all[i].X = all[i].X * 100 / max(1, x)
	}
	return all
}

// Signs returns the status symbol of each column's node. The column for the clients that do not fit has no symbol.
func (d *Diagram) Signs(m *Moment) []Part {
	signs := make([]Part, len(d.layout.columns))
	for i, l := range d.layout.columns {
		if i != d.layout.overflow {
			sign, role := m.columnSign(&l)
			signs[i] = Part{role, sign}
		}
	}
	return signs
}

// Rows returns the rows of the current step, oldest first, followed by the messages still in flight.
func (d *Diagram) Rows(m *Moment) []Row {
	s := &seqRenderer{m: m, cols: d.layout, walker: newWalker(m)}
	raw, _ := s.walker.recentRows(0)
	for _, r := range raw {
		s.add(r)
	}
	for r, ok := s.walker.next(); ok && r.event >= m.From; r, ok = s.walker.next() {
		s.add(r)
	}
	state, undone := s.currentState(), 0
	var rows []Row // newest first
	for i := range s.rows {
		r := &s.rows[i]
		for r.shape != shapeInFlight && undone < len(s.walker.undos) && s.walker.undos[undone].event > r.event {
			state.undo(s.walker.undos[undone])
			undone++
		}
		if out, ok := s.exportRow(r); ok {
			out.Lives = s.lifelines(state)
			rows = append(rows, out)
		}
	}
	slices.Reverse(rows)
	return rows
}

// exportRow converts r to a Row. It reports false if r's node has no column.
func (s *seqRenderer) exportRow(r *row) (Row, bool) {
	if r.shape == shapeNarration {
		return Row{At: r.at, Role: look.Voice, Text: r.args[1], Way: Narration}, true
	}
	if r.shape == shapeExchange && r.count == 1 && r.original != nil {
		r = r.original
	}
	out := Row{At: r.at, Sign: r.sign, Role: r.role, Text: s.m.fitOrTruncate(s.text(r), maxRowText), Way: rowKinds[r.shape]}
	a, b := s.cols.indexOf(r.from), s.cols.indexOf(r.to)
	switch {
	case a < 0:
		return out, false
	case r.shape == shapeLocal || b < 0 || a == b:
		out.From, out.Way = []int{a}, Local
		return out, true
	case r.shape == shapeExchange || r.shape == shapeLinkFault:
		out.From = s.columnIndexes(append([]trace.Node{r.from, r.to}, r.fan...))
	case r.fanIn:
		out.From, out.To = s.columnIndexes(r.ends()), []int{b}
	case len(r.fan) > 0:
		out.From, out.To = []int{a}, s.columnIndexes(r.ends())
	default:
		out.From, out.To = []int{a}, []int{b}
	}
	return out, true
}

// columnIndexes returns the sorted, distinct indexes of the nodes' columns.
func (s *seqRenderer) columnIndexes(nodes []trace.Node) []int {
	var indexes []int
	for _, n := range nodes {
		if i := s.cols.indexOf(n); i >= 0 && !slices.Contains(indexes, i) {
			indexes = append(indexes, i)
		}
	}
	slices.Sort(indexes)
	return indexes
}

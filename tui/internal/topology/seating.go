package topology

import (
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene"
	"lockstep/tui/internal/chrome"
)

const (
	boxHeight      = 3
	minColumnWidth = 6 // of a client, including the gap
	maxColumnWidth = 32
	clientWidth    = 22
)

// A seating holds the places of the frame, the readout and the clients. Nothing that happens in a run changes it, because
// it depends on neither the entries nor the states of the clients.
type seating struct {
	frame, inside rect
	readout       rect   // of no width if there is none
	shared        []rect // the columns for shared entries beside a queue
	columns       []rect // of the clients; nil for a crowd
	clients       []rect // the clients' boxes or bars, each in the middle of its column
}

// lengthen adds spare rows to the wires. At most two of their rows lie below the frame, where they are blank while no client
// has a wire. A crowd has no wires, so its frame takes all of the rows, including the gap below the picture.
func (s *seating) lengthen(spacing chrome.Spacing) {
	const maxAddedBelow = 1
	inside := max(0, spacing.Arrows-maxAddedBelow)
	if s.isCrowd() {
		inside = spacing.Arrows + spacing.Gap
	}
	s.frame.h += inside
	s.inside.h += inside
	s.readout.h = max(s.readout.h, s.frame.h)
	for i := range s.clients {
		s.clients[i].y += spacing.Arrows
		s.columns[i].y += spacing.Arrows
	}
}

func newSeating(s *scene.Scene, w int, size Size, hasReadout bool) *seating {
	seats := &seating{frame: rect{0, 0, w, frameHeight + size.itemHeight()}}
	if width := readoutWidth(w); hasReadout && width > 0 {
		seats.readout = rect{w - width, 0, width, readoutHeight}
		seats.frame.w -= width + 1
	}
	seats.inside = rect{1, 1, seats.frame.w - 2, size.itemHeight()}

	// The bottom of the frame and the line below it are for the wires.
	row := rect{1, seats.frame.h + 1, seats.inside.w, size.itemHeight()}
	shared, n := s.SharedColumns, len(s.Clients)
	if n == 0 {
		return seats
	}
	nameWidth := widestName(s.Clients) + len("* ")
	needed := max(minColumnWidth, min(nameWidth, clientWidth/2)+len("[] "))
	if row.w/(shared+n) < needed {
		shared = 0 // the entries can shift instead
	}
	if row.w/n < needed {
		return seats
	}
	row = row.narrow((shared + n) * maxColumnWidth)
	for i := range shared {
		seats.shared = append(seats.shared, row.column(i, shared+n))
	}
	for i := range n {
		column := row.column(shared+i, shared+n)
		seats.columns = append(seats.columns, column)
		seats.clients = append(seats.clients, column.narrow(min(column.w-1, max(clientWidth, nameWidth+padding))))
	}
	return seats
}

// isCrowd reports whether the clients are too many to have a column each.
func (s *seating) isCrowd() bool { return s.columns == nil }

func widestName(clients []scene.Client) (w int) {
	for _, c := range clients {
		w = max(w, look.Width(c.Name))
	}
	return w
}

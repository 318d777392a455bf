package topology

import (
	"slices"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene"
	"lockstep/tui/internal/chrome"
)

// A Size is the height of the picture of a lock. Both sizes show the clients in the same columns.
type Size int

// In a Compact picture, each entry and client is a bar of one line. In a Boxed one, it is a box of three.
const (
	Compact Size = 6
	Boxed   Size = 10
)

// SizeFor returns the size for a screen that can spare the given number of rows.
func SizeFor(rows int) Size {
	if rows >= int(Boxed) {
		return Boxed
	}
	return Compact
}

// Spaced returns the height of a picture of this size with its spare rows, including the gap below it.
func (s Size) Spaced(spacing chrome.Spacing) int { return int(s) + spacing.Arrows + spacing.Gap }

// itemHeight returns the height of a client, which is also the height inside the frame.
func (s Size) itemHeight() int {
	if s == Boxed {
		return boxHeight
	}
	return 1
}

// A Lock is the picture at the top of a screen.
type Lock struct {
	Scene *scene.Scene

	// Run holds the other scenes that the screen can show, if they are known. The entries then have the same form in all.
	Run []*scene.Scene

	// Readout takes the place of the account. It narrows the frame, so a screen has one in every move or in none.
	Readout *Readout

	Asides []string // alternatives for the right end of the frame's title, the longest first

	Spacing chrome.Spacing
}

// minWidth is the width below which a picture is blank.
const minWidth = 16

// Draw returns the picture in lines of w cells. Their number is that of [Size.Spaced].
func (k Lock) Draw(l *look.Look, w int, size Size) *Picture {
	p := newPicture(k.Scene.AsRow(), l, max(0, w), size.Spaced(k.Spacing), k.Run...)
	p.spacing = k.Spacing
	if w >= minWidth {
		p.drawLock(size, k.Readout, k.Asides)
	}
	return p
}

// drawLock draws the scene at the top of the picture. It returns its seating, and reports whether one of titleNotes fits.
func (p *Picture) drawLock(size Size, readout *Readout, titleNotes []string) (_ *seating, hasNote bool) {
	s := p.scene
	if readout == nil {
		readout = accountReadout(s)
	}
	seats := newSeating(s, p.width, size, readout != nil)
	seats.lengthen(p.spacing)
	servers := p.serverRows(seats.frame.w, size)
	hasNote = p.drawTitle(seats.frame, servers, titleNotes)
	room := seats.inside
	room.y += servers.lines
	room.h -= servers.lines

	if seats.isCrowd() {
		p.drawEntryList(room)
		p.drawGrid(rect{0, seats.frame.h, seats.frame.w, size.Spaced(p.spacing) - seats.frame.h})
	} else {
		p.drawEntriesAndWires(seats, rect{room.x, room.y, room.w, min(room.h, size.itemHeight())})
		p.drawClients(seats)
	}
	p.endTarget()
	if len(s.Entries) == 0 {
		p.centered(room, room.h/2, fit(room.w, s.Vacancy), look.Faint)
	}
	frame := thinBorder
	if s.HasOnlyAccount() {
		frame = dottedBorder
	}
	p.drawFrame(seats.frame, frame)
	if seats.readout.w > 0 {
		p.drawReadout(readout, seats.readout)
	}
	return seats, hasNote
}

// drawEntriesAndWires draws the entries in the given part of the frame, and joins them to the clients.
func (p *Picture) drawEntriesAndWires(seats *seating, room rect) {
	row := p.entryRow(seats, room)
	g, isRouted := seats.arrange(p.scene, row)
	for i, at := range g.entries {
		if at.w > 0 {
			p.drawEntry(i, at)
		}
	}
	if g.hidden > 0 {
		p.endTarget()
		p.text(row.x+row.w-look.Width(hiddenLabel(g.hidden)), row.y+row.h/2, hiddenLabel(g.hidden), look.Faint)
	}
	if isRouted {
		p.drawWires(g.nets, g.channel)
	} else {
		p.drawOwnerNames(g.entries, seats.frame.h-1)
		p.drawWireNames(seats.columns)
	}
}

// entryRow returns the lines of room that the entries take. They are boxes if there are three lines, and otherwise bars on
// the last line. If the wires of some scene need more tracks, the entries give up their last lines in every scene.
func (p *Picture) entryRow(seats *seating, room rect) rect {
	rows := []rect{room}
	if room.h < boxHeight {
		rows[0] = rect{room.x, room.y + room.h - 1, room.w, 1}
	}
	for h := room.h - 1; h > 0; h-- {
		rows = append(rows, rect{room.x, room.y, room.w, h})
	}
	chosen := 0
	for _, s := range p.run {
		s = s.AsRow()
		if chosen == len(rows)-1 || s.Tree || len(s.Clients) != len(seats.clients) || isShuffled(s) {
			continue
		}
		fitsWires := func(row rect) bool {
			_, isRouted := seats.arrange(s, row)
			return isRouted
		}
		chosen += max(0, slices.IndexFunc(rows[chosen:], fitsWires))
	}
	return rows[chosen]
}

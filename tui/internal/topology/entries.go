package topology

import (
	"cmp"

	"lockstep/internal/scene"
	"lockstep/tui/look"
)

// drawEntry draws the entry with the given index as a box or, if r has fewer lines, as a bar.
func (p *Picture) drawEntry(i int, r rect) {
	e := p.scene.Entries[i]
	p.canvas.Tag = e.Path // sets its cells apart, without making them a target
	switch r.h {
	case 1:
		p.drawEntryBar(e, r)
		return
	case 2:
		p.centered(r, 0, entryDetails(e, r.w), entryRole(e))
		nameOnly := scene.Entry{Path: e.Path, Name: e.Name, Grants: e.Grants, Missing: e.Missing}
		p.drawEntryBar(nameOnly, rect{r.x, r.y + 1, r.w, 1})
		return
	}
	frame := thinBorder
	if e.Missing {
		frame = dottedBorder
	}
	long, short := e.Contents()
	p.box(r, frame, entryRole(e), entryLabel(e, r.w-2), shortEntryName(e, r.w-2), fit(r.w-2, long, short, e.Data))
}

func (p *Picture) drawEntryBar(e scene.Entry, r rect) {
	role, name := entryRole(e), shortEntryName(e, r.w-2)
	details := entryDetails(e, r.w-3-look.Width(name))
	switch {
	case e.Missing && details == "": // without its label, it would look like an entry that exists
		p.centered(r, 0, "✗"+shortEntryName(e, r.w-1), role)
	case e.Missing:
		p.box(r, border{"┄", "┄", 4: "┄"}, role, join(" ", name, details))
	case name != e.Name && look.Width(e.Name) <= r.w: // drop the brackets rather than truncate the name
		p.centered(r, 0, e.Name, role)
	case r.w > entryWidth: // the line shows that it spans the clients
		p.box(r, border{"[", "]", 4: "─"}, role, join(" ", name, details))
	default:
		p.box(r, border{"[", "]", 4: " "}, role, join(" ", name, details))
	}
}

// entryDetails returns the label and the data of an entry, or as much of them as fits in w cells.
func entryDetails(e scene.Entry, w int) string {
	long, short := e.Contents()
	for _, data := range []string{long, short} {
		if label := entryLabel(e, w-look.Width(data)-2); data != "" && label != "" {
			return label + "  " + data
		}
	}
	return cmp.Or(fit(w, long, short, e.Data), entryLabel(e, w))
}

// shortEntryName shortens the name of an entry to w cells. If too little of the name would remain, it returns only the
// sequence number.
func shortEntryName(e scene.Entry, w int) string {
	const minElidedWidth = 8
	if number := e.Number(); number != "" && w < min(minElidedWidth, look.Width(e.Name)) {
		return abbreviate(number, w)
	}
	return abbreviate(e.Name, w)
}

package topology

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene"
)

// drawEntry draws the entry with the given index as a box or, if r has fewer lines, as a bar.
func (p *Picture) drawEntry(i int, r rect) {
	e := p.scene.Entries[i]
	p.canvas.Tag = e.Path // sets its cells apart, without making them a target
	var details string
	switch r.h {
	case 1:
		details = p.drawEntryBar(e, r)
	case 2:
		details = entryDetails(e, r.w)
		p.centered(r, 0, details, entryRole(e))
		nameOnly := scene.Entry{Path: e.Path, Name: e.Name, Grants: e.Grants, Orphan: e.Orphan, Missing: e.Missing}
		p.drawEntryBar(nameOnly, rect{r.x, r.y + 1, r.w, 1})
	default:
		details = p.drawEntryBox(e, r)
	}
	p.noteTimer(i, details)
}

// noteTimer records whether the text that has been drawn for entry i had room for its timer.
func (p *Picture) noteTimer(i int, text string) {
	if timer := p.scene.Entries[i].Timer; timer != nil && strings.Contains(text, timer.Label) {
		p.timedEntries = append(p.timedEntries, i)
	}
}

// showsTimerOf reports whether one of a client's entries has been drawn with the countdown of its session.
func (p *Picture) showsTimerOf(client int) bool {
	session := p.scene.Clients[client].Session
	if session == nil || !session.Draining {
		return false
	}
	return slices.ContainsFunc(p.scene.Edges, func(e scene.Edge) bool {
		isTimed := e.Kind == scene.Owns && e.Client == client && slices.Contains(p.timedEntries, e.Entry)
		return isTimed && *p.scene.Entries[e.Entry].Timer == *session // and not that of a previous session
	})
}

// expiryFreesLock reports whether a client's session is running out, and will take an entry that grants the lock with it.
func (p *Picture) expiryFreesLock(c scene.Client) bool {
	if c.Session == nil || !c.Session.Draining {
		return false
	}
	return slices.ContainsFunc(p.scene.Edges, func(e scene.Edge) bool {
		isOwn := e.Kind == scene.Owns && p.scene.Clients[e.Client].Node == c.Node
		return isOwn && p.scene.Entries[e.Entry].Grants && p.scene.Entries[e.Entry].Tied
	})
}

// drawEntryBox returns the label that it has drawn.
func (p *Picture) drawEntryBox(e scene.Entry, r rect) string {
	frame := thinBorder
	if e.Missing {
		frame = dottedBorder
	}
	long, short := e.Contents()
	label := entryLabel(e, r.w-2)
	p.box(r, frame, entryRole(e), label, shortEntryName(e, r.w-2), fit(r.w-2, long, short, e.Data))
	return label
}

// drawEntryBar returns the details that it has drawn after the name.
func (p *Picture) drawEntryBar(e scene.Entry, r rect) string {
	role, name := entryRole(e), shortEntryName(e, r.w-2)
	details := entryDetails(e, r.w-3-look.Width(name))
	switch {
	case e.Missing && details == "": // without its label, it would look like an entry that exists
		p.centered(r, 0, missingEntryText(e, r.w), role)
	case e.Missing:
		p.box(r, border{"┄", "┄", 4: "┄"}, role, join(" ", name, details))
	case name != e.Name && look.Width(e.Name) <= r.w: // drop the brackets rather than truncate the name
		p.centered(r, 0, e.Name, role)
		return ""
	case r.w > entryWidth: // the line shows that it spans the clients
		p.box(r, border{"[", "]", 4: "─"}, role, join(" ", name, details))
	default:
		p.box(r, border{"[", "]", 4: " "}, role, join(" ", name, details))
	}
	return details
}

// missingEntryText marks an entry that does not exist, in w cells. If only the number of a sequential znode would fit, a word is clearer.
func missingEntryText(e scene.Entry, w int) string {
	name := shortEntryName(e, w-1)
	if name == e.Name || e.Number() == "" {
		return "✗" + name
	}
	return fit(w, e.Label, scene.GoneLabel(), "✗")
}

// entryDetails returns the label and the data of an entry, or as much of them as fits in w cells.
func entryDetails(e scene.Entry, w int) string {
	long, short := e.Contents()
	if label := entryLabel(e, w); long == e.Value { // a value takes no room from the label
		return join("  ", label, fit(w-look.Width(label)-2, long, short))
	}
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

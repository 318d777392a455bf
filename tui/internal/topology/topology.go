// Package topology draws a scene in terminal cells. It is intended for Lockstep's own use.
//
// From top to bottom, a picture has a caption, the counters, the servers, the figure and a line for network traffic.
// The figure is a graph if every client can have a column, and otherwise a list of entries above a grid of clients,
// which shrink to dots. For a scene that is a tree, it is an outline above a list of clients.
// Every state has a symbol as well as a color.
package topology

import (
	"slices"

	"lockstep/internal/i18n"
	"lockstep/internal/scene"
	"lockstep/trace"
	"lockstep/trace/story"
	"lockstep/tui/internal/canvas"
	"lockstep/tui/look"
)

var msg = i18n.Area("topology")

// A Target is a selectable part of the picture: a client or server or, if Link is set, that node's network link.
type Target struct {
	Node trace.Node
	Link bool
}

// A Picture is a scene that has been drawn onto a grid of terminal cells.
type Picture struct {
	canvas        *canvas.Canvas
	width, height int
	scene         *scene.Scene
	run           []*scene.Scene // the scenes that must all fit the picture's form, including scene
	selected      *Target
}

const spaciousHeight = 22 // minimum height for a two-line footer and boxes around the servers

// Draw draws s in h lines of w cells, and highlights selected unless it is nil. If the other scenes of the run are given,
// it chooses a form that fits them all, so that nothing moves between them.
func Draw(s *scene.Scene, l *look.Look, w, h int, selected *Target, run ...*scene.Scene) *Picture {
	p := newPicture(s, l, w, h, run...)
	p.selected = selected
	if w < 8 || h == 0 {
		return p
	}
	top, bottom := p.drawCaption(), h
	if bottom-top > 2 && !s.HasOnlyAccount() {
		p.drawCounters(top)
		top++
	}
	if len(s.Servers) > 1 || s.HasOnlyAccount() {
		top += p.drawServers(rect{0, top, w, bottom - top - MinFigureHeight - 1})
	}
	footer := 0
	if h >= spaciousHeight {
		footer = 2
	} else if spare := bottom - top - MinFigureHeight; spare > 1 || spare == 1 && !p.needsNotes() {
		footer = 1
	}
	bottom -= footer
	figure, legend := rect{0, top, w, bottom - top}, msg.T("legend.lines")
	if slices.ContainsFunc(s.Edges, func(e scene.Edge) bool { return e.Kind == scene.Suspended }) {
		legend = fit(w-2, legend+"  "+msg.T("legend.suspended"), legend)
	}
	switch {
	case figure.h <= 0:
	case s.Tree:
		p.drawTree(figure)
		legend = msg.T("legend.tree")
	case len(s.Clients) > 0 && p.drawGraph(figure, paneStyle, p.needsNotes()) == nil:
		p.drawGrid(figure)
		legend = msg.T("legend.dots")
	}
	p.canvas.Tag = nil
	if footer > 0 && (!p.drawTraffic(bottom) || footer > 1) && !s.HasOnlyAccount() {
		p.text(1, h-1, fit(w-2, legend), look.Faint)
	}
	return p
}

// Lines returns the picture as styled text.
func (p *Picture) Lines() []string { return p.canvas.Lines() }

// TargetAt returns the target drawn in a cell, or nil.
func (p *Picture) TargetAt(x, y int) *Target {
	if c := p.canvas.At(x, y); c != nil && c.Tag != nil {
		return c.Tag.(*Target)
	}
	return nil
}

// beginTarget marks the cells that are drawn next as part of t, so that TargetAt can find it. It returns the role to
// draw them in: look.Select if t is selected, and the given role otherwise.
func (p *Picture) beginTarget(t Target, role look.Role) look.Role {
	p.canvas.Tag = &t
	if p.selected != nil && *p.selected == t {
		return look.Select
	}
	return role
}

// drawCaption draws the scene's headline and, if it fits, its outlook. It returns the number of lines reserved for
// them.
func (p *Picture) drawCaption() int {
	const usualLength = 70
	s, w, role := p.scene, p.width-2, look.Title
	if s.Alarm {
		role = look.Bad
	}
	reserved := min(ceilDiv(usualLength, w), 3, max(1, p.height-MinFigureHeight-1))
	for _, other := range p.run {
		if look.Width(other.Headline) > w {
			reserved = max(reserved, min(len(look.Wrap(other.Headline, w)), p.height))
		}
	}
	lines := look.Wrap(s.Headline, w)
	lines = lines[:min(len(lines), p.height)]
	for y, line := range lines {
		p.text(1, y, line, role)
	}
	if outlook := look.Wrap(s.Outlook, w); len(lines)+len(outlook) <= reserved {
		for y, line := range outlook {
			p.text(1, len(lines)+y, line, look.Note)
		}
	} else {
		x := look.Width(lines[len(lines)-1]) + 1
		p.text(1+x, len(lines)-1, fit(w-x, s.Outlook), look.Note)
	}
	return reserved
}

// drawCounters draws the message counts on line y. If there is only one server, it is drawn on the same line.
func (p *Picture) drawCounters(y int) {
	s, room := p.scene, p.width-2
	if len(s.Servers) == 1 {
		server := s.Servers[0]
		server.Leader = false // a standalone server is not marked as leader
		name := serverName(server)
		name = fit(room/2, "["+join(" ", name, server.Label)+"]", "["+abbreviate(name, room/2-2)+"]")
		p.text(1, y, name, p.beginTarget(Target{Node: server.Node}, serverRole(server)))
		room -= look.Width(name) + 1
		p.canvas.Tag = nil
	}
	if s.OnlyRelease {
		return
	}
	requests := story.Thousands(s.Requests)
	text := fit(room+1, msg.T("counts", "requests", requests, "notifications", story.Thousands(s.Notifications)),
		msg.T("counts.short", "requests", requests))
	p.text(p.width-1-min(room, look.Width(text)), y, text, look.Fresh)
}

// drawTraffic draws the faulty links, the writes and the messages in flight, and reports whether there are any.
func (p *Picture) drawTraffic(y int) bool {
	s, x := p.scene, 1
	if len(s.Links) > 0 {
		var links routes
		for _, l := range s.Links {
			arrow := "───"
			if l.Cut {
				arrow = "─╳─"
			}
			links.add(s.Name(l.A), arrow, s.Name(l.B), l.Label)
		}
		text := fit(p.width-2, links.format(true), links.format(false), msg.N("links", len(s.Links)))
		p.text(x, y, text, look.Bad)
		x += look.Width(text) + 3
	}
	if len(s.Writes) > 0 {
		var writes routes
		role := look.Fresh
		for _, m := range s.Writes {
			writes.add(s.Name(m.From), "─▶", s.Name(m.To), m.Label)
			if m.Rejected {
				role = look.Bad
			}
		}
		text := fit(p.width-1-x, writes.format(true), writes.format(false))
		p.text(x, y, text, role)
		x += look.Width(text) + 3
	}
	if len(s.Messages) > 0 {
		var messages routes
		for _, m := range s.Messages {
			arrow := "┄▷"
			if m.Blocked {
				arrow = "┄╳"
			}
			messages.add(s.Name(m.From), arrow, s.Name(m.To), m.Label)
		}
		p.text(x, y, fit(p.width-1-x, msg.T("flight", "messages", messages.format(true)),
			msg.T("flight", "messages", messages.format(false)), msg.N("flight.count", len(s.Messages))), look.Note)
	}
	return len(s.Links)+len(s.Writes)+len(s.Messages) > 0
}

// routes groups links or messages that share a label and one end.
type routes []route

type route struct {
	from, to     []string
	arrow, label string
}

func (rs *routes) add(from, arrow, to, label string) {
	for i := range *rs {
		switch r := &(*rs)[i]; {
		case r.label != label, r.arrow != arrow:
		case slices.Contains(r.from, from) && slices.Contains(r.to, to):
			return
		case len(r.from) == 1 && r.from[0] == from:
			r.to = append(r.to, to)
			return
		case len(r.to) == 1 && r.to[0] == to:
			r.from = append(r.from, from)
			return
		}
	}
	*rs = append(*rs, route{[]string{from}, []string{to}, arrow, label})
}

func (rs routes) format(labels bool) (text string) {
	for _, r := range rs {
		text = join("; ", text, join(" ", shortNameList(r.from), r.arrow, shortNameList(r.to)))
		if labels {
			text += " (" + r.label + ")"
		}
	}
	return text
}

func shortNameList(names []string) string {
	if len(names) > 5 {
		return names[0] + " " + msg.N("more", len(names)-1)
	}
	return join(", ", names...)
}

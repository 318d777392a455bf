package topology

import (
	"slices"

	"lockstep/internal/presentation/scene"
	"lockstep/trace"
	"lockstep/tui/look"
)

// drawTraffic draws the faulty links, the writes and the messages in flight from column x of line y. It returns the
// column after them, or 0 if there are none.
func (p *Picture) drawTraffic(x, y int) (end int) {
	s := p.scene
	add := func(text string, role look.Role) {
		if text == "" {
			return
		}
		p.text(x, y, text, role)
		end = x + look.Width(text)
		x = end + footerSpacing
	}
	if len(s.Links) > 0 {
		links := p.links()
		text := fit(p.width-1-x, links.format(true), links.format(false), msg.N("links", len(s.Links)))
		add(text, look.Bad)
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
		add(text, role)
	}
	if len(s.Messages) > 0 {
		var messages routes
		for _, m := range mergeLabels(s.Messages) {
			arrow := "┄▷"
			if m.Blocked {
				arrow = "┄╳"
			}
			messages.add(s.Name(m.From), arrow, s.Name(m.To), m.Label)
		}
		add(fit(p.width-1-x, msg.T("flight", "messages", messages.format(true)),
			msg.T("flight", "messages", messages.format(false)), msg.N("flight.count", len(s.Messages))), look.Note)
	}
	return end
}

func (p *Picture) links() (links routes) {
	for _, l := range p.scene.Links {
		arrow := "───"
		if l.Cut {
			arrow = "─╳─"
		}
		links.add(p.scene.Name(l.A), arrow, p.scene.Name(l.B), l.Label)
	}
	return links
}

// namesLinksFrom reports whether the faulty links, if any, fit in a line from column x. Only a delay needs its label.
func (p *Picture) namesLinksFrom(x int) bool {
	hasDelay := slices.ContainsFunc(p.scene.Links, func(l scene.Link) bool { return !l.Cut })
	return len(p.scene.Links) == 0 || x+look.Width(p.links().format(hasDelay)) < p.width
}

// mergeLabels returns one message for each sender and recipient, with the distinct labels of all that travel between them.
func mergeLabels(messages []scene.Message) (merged []scene.Message) {
	type ends struct{ from, to trace.Node }
	labels := map[ends][]string{}
	for _, m := range messages {
		key := ends{m.From, m.To}
		if labels[key] == nil {
			merged = append(merged, m)
		}
		if !slices.Contains(labels[key], m.Label) {
			labels[key] = append(labels[key], m.Label)
		}
	}
	for i, m := range merged {
		merged[i].Label = join(", ", labels[ends{m.From, m.To}]...)
	}
	return merged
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

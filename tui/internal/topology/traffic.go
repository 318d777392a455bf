package topology

import (
	"slices"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene"
	"lockstep/trace"
)

// drawTraffic draws the faulty links, the writes, the lost messages, the note on omitted details, and the messages in
// flight in w cells from column x of line y. It returns the column after them, or 0 if there are none.
func (p *Picture) drawTraffic(x, y, w int) (end int) {
	s, limit := p.scene, x+w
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
		text := fit(limit-x, links.format(true), links.format(false), msg.N("links", len(s.Links)))
		add(text, look.Bad)
	}
	if len(s.Writes) > 0 {
		role := look.Fresh
		if slices.ContainsFunc(s.Writes, func(m scene.Message) bool { return m.Rejected }) {
			role = look.Bad
		}
		add(fit(limit-x, p.writeForms()...), role)
	}
	if len(s.Lost) > 0 {
		long, short := p.messageRoutes(s.Lost, "┄╳")
		add(fit(limit-x, long.format(true), short.format(true), short.format(false)), look.Bad)
	}
	add(fit(limit-x, s.Omission...), look.Faint)
	if len(s.Messages) > 0 {
		add(fit(limit-x, p.flightForms()...), look.Note)
	}
	return end
}

// writeForms returns the forms of the step's writes, the longest first.
func (p *Picture) writeForms() []string {
	var long, short routes
	var bySender []string
	for _, m := range p.scene.Writes {
		from, to := p.scene.Name(m.From), p.scene.Name(m.To)
		long.add(from, "─▶", to, m.LongLabel())
		short.add(from, "─▶", to, m.Label)
		bySender = append(bySender, i18n.WithLabel(from, m.LongLabel()))
	}
	return []string{long.format(true), join("; ", bySender...), short.format(true), short.format(false)}
}

// flightForms returns the forms of the messages in flight, the most informative first.
func (p *Picture) flightForms() []string {
	key, countKey := "flight", "flight.count"
	if !slices.ContainsFunc(p.scene.Messages, p.hasRunningRecipient) { // they may have arrived long ago
		key, countKey = "unread", "unread.count"
	}
	inFlight := func(messages string) string { return msg.T(key, "messages", messages) }
	long, short := p.messageRoutes(p.scene.Messages, "┄▷")
	detailed, plain := long.format(true), short.format(true)
	forms := []string{inFlight(plain), inFlight(short.format(false)), msg.N(countKey, len(p.scene.Messages))}
	if detailed == plain {
		return forms
	}
	return append([]string{inFlight(detailed), detailed}, forms...)
}

func (p *Picture) hasRunningRecipient(m scene.Message) bool {
	return !slices.ContainsFunc(p.scene.Clients, func(c scene.Client) bool { return c.Node == m.To && c.Paused })
}

// messageRoutes groups messages with and without their contents. The arrow is for those that no partition blocks.
func (p *Picture) messageRoutes(messages []scene.Message, arrow string) (long, short routes) {
	group := func(messages []scene.Message) (rs routes) {
		for _, m := range mergeLabels(messages) {
			sign := arrow
			if m.Blocked {
				sign = "┄╱"
			}
			rs.add(p.scene.Name(m.From), sign, p.scene.Name(m.To), m.Label)
		}
		return rs
	}
	detailed := slices.Clone(messages)
	for i, m := range detailed {
		detailed[i].Label = m.LongLabel()
	}
	return group(detailed), group(messages)
}

func (p *Picture) links() (links routes) {
	for _, l := range p.scene.Links {
		arrow := "───"
		if l.Cut {
			arrow = "─╱─"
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

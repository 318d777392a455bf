package svg

import (
	"fmt"
	"maps"
	"math"
	"slices"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/scene"
	"lockstep/trace"
)

// curveBetween returns the curve from node a to node b, and reports whether the picture shows both.
func (l *layout) curveBetween(a, b trace.Node) (curve, bool) {
	from, hasFrom := l.nodes[a]
	to, hasTo := l.nodes[b]
	switch {
	case a == l.host:
		return straight(l.doorway(to)), hasTo
	case b == l.host:
		server, client := l.doorway(from)
		return straight(client, server), hasFrom
	}
	return l.connect(from, to), hasFrom && hasTo
}

// doorway returns the ends of the connection between a client and the server that encloses the entries. It runs beside
// the client's edges.
func (l *layout) doorway(client box) (atServer, atClient point) {
	if l.clientsAsDots {
		return l.store.border(client.point), client.border(l.store.point)
	}
	if l.rows != nil {
		atClient = client.add(-client.w/2, client.h/3)
		return point{l.store.x + l.store.w/2, atClient.y}, atClient
	}
	atClient = client.add(client.w*0.3, -client.h/2)
	return point{atClient.x, l.store.y + l.store.h/2}, atClient
}

// hitArea returns an invisible line that is wide enough to click.
func hitArea(c curve) Element {
	e := c.line()
	e.Attrs["class"] = "hit"
	return e
}

// drawConnections draws the replication between servers and the connections of the clients. A ring and a tree omit the
// latter, which would cross their edges.
func (p *painter) drawConnections() {
	for _, link := range p.Connections {
		c, ok := p.curveBetween(link.From, link.To)
		from, to := p.Name(link.From), p.Name(link.To)
		switch {
		case !ok:
		case link.Replicates:
			p.add("replicates "+from+" "+to, classes("replicates", classIf(link.Broken, "broken")), c.line(), c.head(8))
		case !p.clientsAsDots && !p.Tree:
			p.add("wire "+from+" "+to, classes("wire", p.wireClass(link)), c.line(), hitArea(c))["data-link"] = from
		}
	}
}

// wireClass returns the class of a client's connection. An unused one is invisible, but a user can still point at it.
func (p *painter) wireClass(link scene.Connection) string {
	switch {
	case p.showsFault(link):
		return "unused"
	case link.Broken:
		return "broken"
	case p.host != trace.NoNode: // with one server, the line would tell nothing
		return "unused"
	}
	return ""
}

// showsFault reports whether another line already tells what is wrong with a client's connection.
func (p *painter) showsFault(link scene.Connection) bool {
	key := trace.NewLinkKey(link.From, link.To)
	isCut := func(l scene.Link) bool { return l.Cut && trace.NewLinkKey(l.A, l.B) == key }
	isLost := func(m scene.Message) bool { return trace.NewLinkKey(m.From, m.To) == key }
	leadsToHost := func(e scene.Edge) bool {
		return link.To == p.host && p.Clients[e.Client].Node == link.From && p.isAbandoned(e)
	}
	return slices.ContainsFunc(p.Links, isCut) || slices.ContainsFunc(p.Lost, isLost) || slices.ContainsFunc(p.Edges, leadsToHost)
}

// faultPosition is the part of a link's length at which a partition is marked, and at which a message fails.
const faultPosition = 0.5

func cross(at point) Element {
	return Element{Tag: "path", Attrs: attrs{"class": "cross", "d": fmt.Sprintf("M%vl12 12m0 -12l-12 12", at.add(-6, -6))}}
}

func (p *painter) drawLinks() {
	for _, l := range p.Links {
		c, ok := p.curveBetween(l.A, l.B)
		if !ok {
			continue
		}
		parts := []Element{title(l.Label), c.line(), hitArea(c)}
		if l.Cut {
			at := c.pointAt(faultPosition)
			parts = append(parts, cross(at))
			p.captions = append(p.captions, box{at, 14, 14})
		} else { // a delay leaves the line itself to the messages
			parts = append(parts, p.caption(label{l.Label, "halo", 12}, 54, c, 1, -1, 0)...)
		}
		target := l.A // link faults are listed under the client, if there is one
		if slices.ContainsFunc(p.Clients, func(c scene.Client) bool { return c.Node == l.B }) {
			target = l.B
		}
		p.add(fmt.Sprint("link ", l.A, l.B), "link", parts...)["data-link"] = p.Name(target)
	}
}

// caption returns a label at the first free place along a curve, or nothing if there is none. It tries the given sides
// in order: -1 for the left of the curve, 0 for the curve itself and 1 for its right. It wraps the label to width.
func (p *painter) caption(text label, width float64, c curve, sides ...float64) []Element {
	taken := slices.Concat(p.captions, []box{p.store}, slices.Collect(maps.Values(p.nodes)))
	plainWidth := min(width, textWidth(text.text)*text.size+1)
	w := plainWidth * text.stretch()
	h := float64(len(text.wrap(width))) * text.size * lineHeight
	for _, side := range sides {
		for _, t := range []float64{0.5, 0.22, 0.78, 0.12, 0.88} {
			b := box{c.pointAt(t).add(side*(w/2+gap), 0), w, h}
			b.x = min(max(b.x, w/2), p.width-w/2)
			if !slices.ContainsFunc(taken, b.overlaps) {
				p.captions = append(p.captions, b)
				return box{b.point, plainWidth, h}.stack(text)
			}
		}
	}
	return nil
}

// messageCaption is like caption, but adds the contents of a message to its label if there is room.
func (p *painter) messageCaption(m scene.Message, text label, width float64, c curve, sides ...float64) []Element {
	long := text
	long.text = m.LongLabel()
	if parts := p.caption(long, width, c, sides...); parts != nil {
		return parts
	}
	return p.caption(text, width, c, sides...)
}

// drawMessages draws one arrow for each pair of sender and recipient, with a label if there is room. The stages of a
// write take precedence. It skips notifications that an edge already shows, routine replies, and the replies to the
// writes that it draws.
func (p *painter) drawMessages() {
	notified := map[trace.Node]bool{} // clients whose notification is shown by an edge
	for _, e := range p.Edges {
		if _, shown := p.entries[e.Entry]; shown && e.Kind == scene.Notifies {
			notified[p.Clients[e.Client].Node] = true
		}
	}
	stages := slices.DeleteFunc(slices.Clone(p.Messages), func(m scene.Message) bool { return !m.Stage })
	drawn := map[[2]trace.Node]bool{}
	for i, m := range slices.Concat(p.Writes, stages, p.Messages) {
		c, ok := p.curveBetween(m.From, m.To)
		hasEdge := m.Notification && !m.Blocked && notified[m.To]
		if !ok || hasEdge || m.Routine || drawn[[2]trace.Node{m.From, m.To}] {
			continue
		}
		drawn[[2]trace.Node{m.From, m.To}] = true
		text := label{m.Label, "halo", 13}
		if isWrite := i < len(p.Writes); isWrite {
			text.class = "halo strong"
			drawn[[2]trace.Node{m.To, m.From}] = true // omit the reply
		}
		if m.Blocked {
			const clearance = 7 // half the size of the partition's mark
			c = c.prefix(faultPosition - min(0.1, clearance/c.from.distance(c.to)))
		}
		parts := p.arrow(c)
		if !p.clientsAsDots && (m.Stage || p.nodes[m.From].y != p.nodes[m.To].y) {
			parts = append(parts, p.messageCaption(m, text, 150, c, 0)...)
		}
		class := classes("message", classIf(m.Rejected, "rejected"), classIf(p.isDense(), "dense"))
		p.add("message "+p.Name(m.From)+" "+p.Name(m.To), class, parts...)
	}
}

// drawLost draws each message that the step has lost, up to the point where it failed.
func (p *painter) drawLost() {
	drawn := map[string]bool{}
	for _, m := range p.Lost {
		c, ok := p.curveBetween(m.From, m.To)
		key := "lost " + p.Name(m.From) + " " + p.Name(m.To)
		if !ok || drawn[key] {
			continue
		}
		drawn[key] = true
		way := c.prefix(faultPosition)
		parts := []Element{way.line(), cross(way.to)}
		if !p.clientsAsDots {
			p.captions = append(p.captions, box{way.to, 10, 10})
			parts = append(parts, p.lostCaption(m, c)...)
		}
		p.add(key, "message rejected", parts...)
	}
}

// lostCaption returns the label of a lost message, on the side of its way that faces its client. It names that client if it
// stands nearer to another.
func (p *painter) lostCaption(m scene.Message, c curve) []Element {
	const width = 150
	client := clientOf(p.Scene, m.From, m.To)
	side := math.Copysign(1.2, p.nodes[client].x-c.pointAt(faultPosition).x)
	placed := len(p.captions)
	parts := p.messageCaption(m, label{m.Label, "halo strong", 15}, width, c, side, -side, 0)
	if parts == nil || !(view{p.Scene, p.layout}).misleads(p.captions[placed].point, client) {
		return parts
	}
	p.captions = p.captions[:placed]
	return p.caption(label{i18n.WithLabel(p.Name(client), m.Label), "halo strong", 15}, width, c, side, -side, 0)
}

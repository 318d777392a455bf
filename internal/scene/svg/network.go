package svg

import (
	"fmt"
	"slices"

	"lockstep/internal/scene"
	"lockstep/trace"
)

// The fractions of a link's length at which its faults are marked. A delay leaves the middle to the label of a message.
const cutPosition, delayPosition = 0.5, 0.15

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
			p.add("wire "+from+" "+to, "wire", c.line(), hitArea(c))["data-link"] = from
		}
	}
}

func (p *painter) drawLinks() {
	for _, l := range p.Links {
		c, ok := p.curveBetween(l.A, l.B)
		if !ok {
			continue
		}
		sign, position := label{l.Label, "halo", 12}, delayPosition
		if l.Cut {
			sign, position = label{"✕", "halo strong", 18}, cutPosition
		}
		target := l.A // link faults are listed under the client, if there is one
		if slices.ContainsFunc(p.Clients, func(c scene.Client) bool { return c.Node == l.B }) {
			target = l.B
		}
		p.add(fmt.Sprint("link ", l.A, l.B), "link", title(l.Label), c.line(), hitArea(c), sign.elementAt(c.pointAt(position)))["data-link"] = p.Name(target)
	}
}

// drawMessages draws one arrow for each pair of sender and recipient, with a label if there is room. It skips
// notifications that an edge already shows, and the replies to the writes that it draws.
func (p *painter) drawMessages() {
	notified := map[trace.Node]bool{} // clients whose notification is shown by an edge
	for _, e := range p.Edges {
		if _, shown := p.entries[e.Entry]; shown && e.Kind == scene.Notifies {
			notified[p.Clients[e.Client].Node] = true
		}
	}
	drawn := map[[2]trace.Node]bool{}
	var labelled []point
	for i, m := range slices.Concat(p.Writes, p.Messages) {
		c, ok := p.curveBetween(m.From, m.To)
		if !ok || drawn[[2]trace.Node{m.From, m.To}] || m.Notification && !m.Blocked && notified[m.To] {
			continue
		}
		drawn[[2]trace.Node{m.From, m.To}] = true
		text, level := label{m.Label, "halo", 13}.fit(78), c.from.y == c.to.y
		if i < len(p.Writes) {
			drawn[[2]trace.Node{m.To, m.From}], text = true, label{m.Label, "halo strong", 13}.fit(150)
		}
		at := c.pointAt(0.5)
		if m.Blocked {
			const clearance = 7 // half the size of the partition's mark
			c = c.prefix(cutPosition - min(0.25, clearance/c.from.distance(c.to)))
			at = c.pointAt(0.3)
		}
		parts := p.arrow(c)
		crowded := slices.ContainsFunc(labelled, func(q point) bool { return q.distance(at) < 80 })
		if !p.clientsAsDots && !crowded && !level {
			half := textWidth(text.text) * text.size / 2
			at.x = min(max(at.x, half), p.width-half)
			parts, labelled = append(parts, text.elementAt(at)), append(labelled, at)
		}
		class := classes("message", classIf(m.Rejected, "rejected"), classIf(p.isDense(), "dense"))
		p.add("message "+p.Name(m.From)+" "+p.Name(m.To), class, parts...)
	}
}

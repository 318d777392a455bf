package svg

import (
	"slices"

	"lockstep/internal/presentation/scene"
	"lockstep/trace"
)

// A label seems to belong to the nearest client. So the label of a message must stay near its own client, or else name it.

// clientOf returns the client that sends or receives a message, or trace.NoNode if it passes between servers.
func clientOf(s *scene.Scene, from, to trace.Node) trace.Node {
	if i := slices.IndexFunc(s.Clients, func(c scene.Client) bool { return c.Node == from || c.Node == to }); i >= 0 {
		return s.Clients[i].Node
	}
	return trace.NoNode
}

// soleClient returns the client of a wave, or trace.NoNode if it has none or several.
func soleClient(s *scene.Scene, wave scene.Wave) trace.Node {
	client := clientOf(s, wave[0].From, wave[0].To)
	if slices.ContainsFunc(wave, func(h scene.Hop) bool { return h.From != client && h.To != client }) {
		return trace.NoNode
	}
	return client
}

// misleads reports whether a label about a client is nearer to another one. The label of a ring has a fixed place, and suggests
// no client.
func (v view) misleads(at point, client trace.Node) bool {
	own, shown := v.nodes[client]
	if !shown || v.clientsAsDots {
		return false
	}
	return slices.ContainsFunc(v.Clients, func(c scene.Client) bool {
		other, shown := v.nodes[c.Node]
		return shown && at.distance(other.point) < at.distance(own.point)
	})
}

package svg

import (
	"math"

	"lockstep/internal/presentation/scene"
)

// separate moves the points of an edge aside if another edge joins the same client and entry, as when a client watches its own
// znode. The line of ownership stays in place. A tree spreads its edges itself.
func (p *painter) separate(points []point, e scene.Edge) {
	const spacing, ringSpacing = 14, 5
	rank := 0.0
	for _, other := range p.Edges {
		hasSameEnds := other.Client == e.Client && other.Entry == e.Entry
		comesFirst := other.Kind == scene.Owns || other.Kind > e.Kind
		if hasSameEnds && comesFirst {
			rank++
		}
	}
	if p.Tree || e.Kind == scene.Owns || rank == 0 {
		return
	}
	from, to := points[0], points[len(points)-1]
	shift := point{math.Copysign(spacing, to.x-from.x), 0} // toward the middle of the entry, so that the arrow still ends on it
	if p.clientsAsDots {
		scale := ringSpacing / max(1, from.distance(to))
		shift = point{(to.y - from.y) * scale, (from.x - to.x) * scale}
	}
	for i := range points {
		points[i] = points[i].add(rank*shift.x, rank*shift.y)
	}
}

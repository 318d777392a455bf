package topology

import (
	"slices"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene"
	"lockstep/trace"
)

// drawLosses draws the step's lost messages above their clients. It uses only the cells that the picture has left free.
func (p *Picture) drawLosses(seats *seating) {
	if seats.isCrowd() {
		return
	}
	p.endTarget()
	s := p.scene
	for i, column := range seats.columns {
		if len(seats.columns) == 1 { // the mark cannot be mistaken for that of a neighbor
			column.x, column.w = seats.inside.x, seats.inside.w
		}
		p.drawLoss(s.Clients[i].Node, column)
	}
}

// drawLoss marks the first message that a client has lost, beside the wires above its column.
func (p *Picture) drawLoss(client trace.Node, column rect) {
	i := slices.IndexFunc(p.scene.Lost, func(m scene.Message) bool { return m.From == client || m.To == client })
	if i < 0 {
		return
	}
	m := p.scene.Lost[i]
	for _, label := range []string{m.LongLabel(), m.Label} {
		if p.drawNear(column.center(), rect{column.x, column.y - 1, column.w, 1}, "╳ "+label, look.Bad) {
			return
		}
	}
}

// drawNear draws a text in the free cells of a line, with a space on each side, as close to column center as possible. It
// reports whether there is room.
func (p *Picture) drawNear(center int, line rect, text string, role look.Role) bool {
	w := look.Width(text)
	distance := func(x int) int { return max(x+w/2-center, center-x-w/2) }
	best, free := -1, 0
	for x := line.x; x < line.x+line.w; x++ {
		free++
		if p.canvas.At(x, line.y).Used {
			free = 0
		}
		isCloser := best < 0 || distance(x-w) <= distance(best)
		if free >= w+2 && isCloser {
			best = x - w
		}
	}
	if best >= 0 {
		p.text(best, line.y, text, role)
	}
	return best >= 0
}

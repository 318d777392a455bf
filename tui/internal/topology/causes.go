package topology

import (
	"slices"

	"lockstep/internal/presentation/scene"
	"lockstep/trace"
	"lockstep/tui/look"
)

// drawCauses draws the step's lost messages above their clients, and its commands on line y beneath them. It uses only the
// cells that the picture has left free. Commands that do not fit are left to [Picture.drawTraffic].
func (p *Picture) drawCauses(seats *seating, y int) {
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
	if len(s.Commands) == 0 {
		return
	}
	last := s.Commands[len(s.Commands)-1]
	sender := slices.IndexFunc(s.Clients, func(c scene.Client) bool { return c.Node == last.Client })
	if sender < 0 {
		return
	}
	for _, form := range p.commandForms() {
		if p.drawNear(seats.columns[sender].center(), rect{0, y, p.width, 1}, form, look.Voice) {
			p.hasCommands = true
			return
		}
	}
}

// commandForms returns the forms of the commands as they are drawn, because their arrows are wider in ASCII.
func (p *Picture) commandForms() []string {
	forms := p.scene.CommandForms()
	for i, form := range forms {
		forms[i] = p.transliterate(form)
	}
	return forms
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

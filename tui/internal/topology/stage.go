package topology

import (
	"slices"
	"strconv"

	"lockstep/internal/scene"
	"lockstep/trace/view"
	"lockstep/tui/internal/bigtext"
	"lockstep/tui/look"
)

// A Stage is the picture of a game. It reads downwards: the znodes, the clients, and what is at stake.
type Stage struct {
	Scene   *scene.Scene
	Account *view.Account // nil if the game has none
	Damage  *Damage       // nil before a win
}

const (
	frameHeight    = 2
	maxGraphHeight = 14 // more would only lengthen the wires
	minWireHeight  = 1
	maxWireHeight  = 3
)

// In a stage, the clients keep their boxes longer than the entries do.
var stageStyle = graphStyle{sizes: []graphSize{{4, 4, 3}, {3, 3, 2}, {1, 3, 2}, {1, 2, 2}, {1, 1, 2}}, tight: true}

// MinStageHeight returns the height that a stage needs before a win.
func MinStageHeight(hasAccount bool) int {
	if hasAccount {
		return MinFigureHeight + minWireHeight + frameHeight + int(bigtext.Plain)
	}
	return MinFigureHeight
}

// Draw returns h lines of w cells.
func (s Stage) Draw(l *look.Look, w, h int) []string {
	p := newPicture(s.Scene, l, max(0, w), max(0, h))
	if s.Scene.HasOnlyAccount() {
		s.drawDeposits(p)
	} else {
		s.drawLock(p)
	}
	if s.Damage != nil {
		return bigtext.Solid(l, p.Lines())
	}
	return p.Lines()
}

// drawLock draws the graph above the account or the damage.
func (s Stage) drawLock(p *Picture) {
	const roomyGraphHeight = 11
	foot, size := 0, bigtext.Plain
	if s.Damage != nil {
		size = s.Damage.sizeFor(p.canvas.Look, p.width, p.height-minWireHeight-roomyGraphHeight)
	}
	if s.Damage != nil || s.Account != nil {
		foot = frameHeight + int(size)
	}
	wire := 0
	if s.Account != nil {
		wire = max(minWireHeight, min(p.height-foot-roomyGraphHeight, maxWireHeight))
	}
	area := rect{0, 0, p.width, min(p.height-foot-wire, maxGraphHeight)}
	if area.h < MinFigureHeight && s.Damage != nil {
		s.drawOnlyDamage(p)
		return
	}
	area.y = max(0, p.height-area.h-wire-foot) / 2
	var clients []rect
	if g := p.drawGraph(area, stageStyle, true); g != nil {
		clients = g.clients
		s.drawVacancy(p, g)
	} else if area.h > 0 {
		p.drawGrid(area)
	}
	if foot > 0 {
		s.drawStake(p, rect{0, area.y + area.h + wire, p.width, foot}, size, clients)
	}
}

// drawOnlyDamage draws a win that has no room for anything else.
func (s Stage) drawOnlyDamage(p *Picture) {
	size := s.Damage.sizeFor(p.canvas.Look, p.width, p.height)
	h := frameHeight + int(size)
	s.drawStake(p, rect{0, max(0, p.height-h) / 2, p.width, h}, size, nil)
}

// drawVacancy fills the row of the entries while there are none.
func (s Stage) drawVacancy(p *Picture, g *graph) {
	if len(s.Scene.Entries) > 0 {
		return
	}
	r := g.entryRow.narrow(min(g.entryRow.w-2, entryWidth))
	if r.h == 1 {
		p.centered(r, 0, msg.T("stage.empty"), look.Faint)
		return
	}
	lines := make([]string, r.h)
	lines[1] = msg.T("stage.empty")
	p.box(r, dottedBorder, look.Faint, lines...)
}

// drawStake draws the account or the damage in the middle of a row, and the clients' accesses above it.
func (s Stage) drawStake(p *Picture, row rect, size bigtext.Size, clients []rect) {
	const overhang = 13 // leaves room for the labels of the outer wires
	width := 0
	if s.Account != nil && clients != nil {
		width = clients[len(clients)-1].center() - clients[0].center() + overhang
		for i, client := range clients {
			s.drawAccess(p, i, client, row.y)
		}
	}
	if s.Damage != nil {
		s.Damage.draw(p, row.narrow(max(width, s.Damage.Width(p.canvas.Look, size))), size)
		return
	}
	balance := bigtext.Draw(p.canvas.Look, strconv.FormatInt(s.Account.Holds, 10), size)
	box := row.narrow(max(width, look.Width(balance[0])+overhang))
	p.box(box, thinBorder, look.Normal, slices.Concat([]string{msg.T("stage.account")}, balance, []string{""})...)
}

// drawDeposits draws a game without a lock. Each client is a card with the two steps of its deposit.
func (s Stage) drawDeposits(p *Picture) {
	const cardHeight, cardWidth, columnWidth = 4, 31, 34
	room := p.height - cardHeight - minWireHeight
	fitsFigure := room >= frameHeight+int(bigtext.Small)
	size := bigtext.Plain
	switch {
	case s.Damage != nil && !fitsFigure:
		s.drawOnlyDamage(p)
		return
	case s.Damage != nil:
		size = s.Damage.sizeFor(p.canvas.Look, p.width, room)
	case fitsFigure:
		size = bigtext.Small
	}
	foot := frameHeight + int(size)
	wire := max(minWireHeight, min(p.height-cardHeight-foot, maxWireHeight))
	top := max(0, p.height-cardHeight-wire-foot) / 2
	n := len(s.Scene.Clients)
	row := rect{0, top, p.width, cardHeight}.narrow(n * columnWidth)
	var cards []rect
	for i := range n {
		cards = append(cards, row.column(i, n).narrow(cardWidth))
		s.drawCard(p, i, cards[i])
	}
	s.drawStake(p, rect{0, top + cardHeight + wire, p.width, foot}, size, cards)
}

func (s Stage) drawCard(p *Picture, client int, r rect) {
	share := s.share(client)
	p.box(r, thinBorder, look.Normal, s.Scene.Clients[client].Name, "", "", "")
	p.canvas.Strict = false // the steps replace the blank inside of the box
	defer func() { p.canvas.Strict = true }()
	steps := []struct {
		text           string
		isDone, isNext bool
	}{
		{msg.T("stage.step.read"), share.Read != 0, share.Read == 0},
		{msg.T("stage.step.write"), share.Wrote != 0, share.Read != 0},
	}
	for i, step := range steps {
		sign, role := " ", look.Normal
		if step.isDone {
			sign, role = "✓", look.Faint
		} else if step.isNext {
			sign, role = "▸", look.Title
		}
		p.text(r.x+2, r.y+1+i, sign+" "+step.text, role)
	}
}

// share returns what a client has read and written. No balance of a game is 0, so that means no access.
func (s Stage) share(client int) view.Share {
	for _, share := range s.Account.Shares {
		if share.Node == s.Scene.Clients[client].Node {
			return share
		}
	}
	return view.Share{}
}

// drawAccess draws a client's latest access, as a wire from its box down to the line above end.
func (s Stage) drawAccess(p *Picture, client int, box rect, end int) {
	share, x, start := s.share(client), box.center(), box.y+box.h
	if cell := p.canvas.At(x, start); cell != nil && cell.Used { // by the client's note
		start++
	}
	if share.Read == 0 {
		for y := start; y < end; y++ {
			p.text(x, y, "┆", look.Faint)
		}
		return
	}
	verb, value, arrow, arrowY, role := msg.T("stage.read"), share.Read, "▲", start, look.Voice
	if share.Wrote != 0 {
		verb, value, arrow, arrowY = msg.T("stage.write"), share.Wrote, "▼", end-1
	}
	if share.Lost > 0 {
		arrow, role = "✗", look.Bad
	}
	p.text(x, arrowY, arrow, role)
	labelY, number := (start+end)/2, strconv.FormatInt(value, 10)
	if look.Width(verb)+1 <= box.w/2 {
		p.text(x-1-look.Width(verb), labelY, verb, role)
		p.text(x+2, labelY, number, role)
	} else {
		p.text(min(x+2, box.x+box.w-len(number)), labelY, number, role)
	}
	for y := start; y < end; y++ { // the canvas keeps the arrow
		p.text(x, y, "│", role)
	}
}

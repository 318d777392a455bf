package topology

import (
	"slices"
	"strconv"

	"lockstep/internal/analysis/view"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene"
	"lockstep/tui/internal/chrome"
)

// Deposits is the picture of a game without a lock. Each client is a card with the two steps of its deposit, above the
// account.
type Deposits struct {
	Scene   *scene.Scene
	Account *view.Account
	Damage  *Readout // nil before a win
	Spacing chrome.Spacing
}

const (
	cardHeight                     = 4
	minWireHeight, usualWireHeight = 1, 3
)

// DepositsHeight returns the height at which [Deposits] has its usual wires and its largest figure, with the spare rows for the wires.
func DepositsHeight(spacing chrome.Spacing) int {
	return cardHeight + usualWireHeight + spacing.Arrows + frameHeight + int(LargeText)
}

// Draw returns h lines of w cells.
func (s Deposits) Draw(l *look.Look, w, h int) []string {
	p := newPicture(s.Scene, l, max(0, w), max(0, h))
	s.drawDeposits(p)
	if s.Damage != nil || s.hasLargeBalance() {
		return SolidText(l, p.Lines())
	}
	return p.Lines()
}

// hasLargeBalance reports whether the balance fills the rows that a win needs, so that they do not add to the gap below the picture.
func (s Deposits) hasLargeBalance() bool { return s.Spacing.Gap > 0 }

// damageSize returns the size of the figure for a box that should take at most w by h cells. It is never plain.
func (s Deposits) damageSize(l *look.Look, w, h int) TextSize {
	large := DrawBigText(l, s.Damage.Figure, LargeText)
	if look.Width(large[0])+padding <= w && len(large)+frameHeight <= h {
		return LargeText
	}
	return SmallText
}

// damageWidth returns the width that the damage needs for its longest caption and a figure of the given size.
func (s Deposits) damageWidth(l *look.Look, size TextSize) int {
	figure := DrawBigText(l, s.Damage.Figure, size)[0]
	return max(look.Width(figure), look.Width(s.Damage.Title), look.Width(s.Damage.Captions[0])) + 2*padding
}

// drawOnlyDamage draws a win that has no room for anything else.
func (s Deposits) drawOnlyDamage(p *Picture) {
	size := s.damageSize(p.canvas.Look, p.width, p.height)
	h := frameHeight + int(size)
	s.drawReadout(p, rect{0, max(0, p.height-h) / 2, p.width, h}, size, nil)
}

// drawReadout draws the account or the damage in the middle of a row, and the clients' accesses above it.
func (s Deposits) drawReadout(p *Picture, row rect, size TextSize, clients []rect) {
	const overhang = 13 // leaves room for the labels of the outer wires
	width := 0
	if clients != nil {
		width = clients[len(clients)-1].center() - clients[0].center() + overhang
		for i, client := range clients {
			s.drawAccess(p, i, client, row.y)
		}
	}
	if s.Damage != nil {
		s.Damage.draw(p, row.narrow(max(width, s.damageWidth(p.canvas.Look, size))), size, look.Bad)
		return
	}
	balance := DrawBigText(p.canvas.Look, strconv.FormatInt(s.Account.Holds, 10), size)
	box := row.narrow(max(width, look.Width(balance[0])+overhang))
	p.box(box, thinBorder, look.Normal, slices.Concat([]string{msg.T("account")}, balance, []string{""})...)
}

func (s Deposits) drawDeposits(p *Picture) {
	const cardWidth, columnWidth = 31, 34
	room := p.height - cardHeight - minWireHeight
	fitsFigure := room >= frameHeight+int(SmallText)
	size := PlainText
	switch {
	case s.Damage != nil && !fitsFigure:
		s.drawOnlyDamage(p)
		return
	case s.Damage != nil:
		size = s.damageSize(p.canvas.Look, p.width, room)
	case s.hasLargeBalance():
		size = LargeText
	case fitsFigure:
		size = SmallText
	}
	foot := frameHeight + int(size)
	wire := max(minWireHeight, min(p.height-cardHeight-foot, usualWireHeight+s.Spacing.Arrows))
	top := max(0, p.height-cardHeight-wire-foot) / 2
	n := len(s.Scene.Clients)
	row := rect{0, top, p.width, cardHeight}.narrow(n * columnWidth)
	var cards []rect
	for i := range n {
		cards = append(cards, row.column(i, n).narrow(cardWidth))
		s.drawCard(p, i, cards[i])
	}
	s.drawReadout(p, rect{0, top + cardHeight + wire, p.width, foot}, size, cards)
}

func (s Deposits) drawCard(p *Picture, client int, r rect) {
	share := s.share(client)
	p.box(r, thinBorder, look.Normal, s.Scene.Clients[client].Name, "", "", "")
	p.canvas.Strict = false // the steps replace the blank inside of the box
	defer func() { p.canvas.Strict = true }()
	steps := []struct {
		text           string
		isDone, isNext bool
	}{
		{msg.T("deposit.step.read"), share.Read != 0, share.Read == 0},
		{msg.T("deposit.step.write"), share.Wrote != 0, share.Read != 0},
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
func (s Deposits) share(client int) view.AccountUsage {
	for _, share := range s.Account.Shares {
		if share.Node == s.Scene.Clients[client].Node {
			return share
		}
	}
	return view.AccountUsage{}
}

// drawAccess draws a client's latest access, as a wire from its box down to the line above end.
func (s Deposits) drawAccess(p *Picture, client int, box rect, end int) {
	share, x, start := s.share(client), box.center(), box.y+box.h
	if share.Read == 0 {
		for y := start; y < end; y++ {
			p.text(x, y, "┆", look.Faint)
		}
		return
	}
	verb, value, arrow, arrowY, role := msg.T("deposit.read"), share.Read, "▲", start, look.Voice
	if share.Wrote != 0 {
		verb, value, arrow, arrowY = msg.T("deposit.write"), share.Wrote, "▼", end-1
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

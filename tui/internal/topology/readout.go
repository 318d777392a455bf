package topology

import (
	"strconv"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene"
)

// A Readout is a box beside the picture that shows a large figure between a title and a caption. The figure is the account's
// balance, the number of holders, or the damage that the winning move of a challenge has done.
type Readout struct {
	Title    string
	Figure   string   // see [DrawBigText]
	Captions []string // alternatives, the longest first
	Broken   bool     // the figure shows a violation, so the box is highlighted
}

// Holders returns the readout of a run without an account: the number of clients that hold the lock.
func Holders(n int) *Readout { return &Readout{Title: msg.T("holders"), Figure: strconv.Itoa(n)} }

const readoutHeight = frameHeight + int(SmallText)

// readoutWidth returns the width of the readout in a picture of w cells, or 0 if it has no room for one.
func readoutWidth(w int) int {
	switch {
	case w >= 76:
		return 19 // for a caption with a fencing token
	case w >= 56:
		return 16 // for three large digits
	case w >= 36:
		return 9 // for the title
	case w >= 22:
		return 5 // for three plain digits
	}
	return 0
}

// accountReadout returns the readout that shows the scene's account, or nil if it has none.
func accountReadout(s *scene.Scene) *Readout {
	if s.Account == nil {
		return nil
	}
	readout := &Readout{Title: msg.T("account"), Figure: strconv.FormatInt(s.Account.Holds, 10)}
	server := s.Resource()
	switch lost := s.Account.Lost(); {
	case server != nil && server.Down:
		readout.Captions = []string{server.Label}
	case lost > 0:
		readout.Broken = true
		readout.Captions = []string{msg.T("account.lost", "n", lost), strconv.FormatInt(-lost, 10)}
	case s.MaxToken != "":
		readout.Captions = tokenForms(s.MaxToken)
	}
	return readout
}

// drawReadout draws the readout beside the frame. A click on it selects the account, if the run has one.
func (p *Picture) drawReadout(readout *Readout, r rect) {
	p.endTarget()
	role := readout.role()
	if server := p.scene.Resource(); server != nil {
		role = p.beginTarget(Target{Node: server.Node}, role)
	}
	readout.draw(p, r, SmallText, role)
}

func (s *Readout) role() look.Role {
	if s.Broken {
		return look.Bad
	}
	return look.Voice
}

// draw draws the readout in r, which must be at least as high as a figure of the given size in a box.
func (s *Readout) draw(p *Picture, r rect, size TextSize, role look.Role) {
	frame, inside := thinBorder, r.w-2
	if s.Broken {
		frame = doubleBorder
	}
	figure := DrawBigText(p.canvas.Look, s.Figure, size)
	if look.Width(figure[0]) > inside {
		figure = make([]string, size)
		figure[size/2] = abbreviate(s.Figure, inside)
	}
	lines := make([]string, r.h)
	lines[0] = fit(inside, s.Title)
	copy(lines[(r.h-len(figure)+1)/2:], figure)
	lines[r.h-1] = fit(inside, s.Captions...)
	p.box(r, frame, role, lines...)
}

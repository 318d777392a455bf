package topology

import (
	"slices"
	"strconv"

	"lockstep/internal/scene"
	"lockstep/tui/internal/bigtext"
	"lockstep/tui/look"
)

// A Stake is what the lock protects, or what a win has broken: a large figure between a title and a caption.
type Stake struct {
	Title    string
	Figure   string   // see [bigtext.Draw]
	Captions []string // alternatives, the longest first
	Broken   bool
}

// Holders returns the stake of a run without an account: the number of clients that hold the lock.
func Holders(n int) *Stake { return &Stake{Title: msg.T("holders"), Figure: strconv.Itoa(n)} }

const stakeHeight = frameHeight + int(bigtext.Small)

// stakeWidth returns the width of the stake in a picture of w cells, or 0 if it has no room for one.
func stakeWidth(w int) int {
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

// accountStake returns the stake that shows the scene's account, or nil if it has none.
func accountStake(s *scene.Scene) *Stake {
	if s.Account == nil {
		return nil
	}
	stake := &Stake{Title: msg.T("account"), Figure: strconv.FormatInt(s.Account.Holds, 10)}
	server := s.Resource()
	switch lost := s.Account.Lost(); {
	case server != nil && server.Down:
		stake.Captions = []string{server.Label}
	case lost > 0:
		stake.Broken = true
		stake.Captions = []string{msg.T("account.lost", "n", lost), strconv.FormatInt(-lost, 10)}
	case s.MaxToken != "":
		stake.Captions = tokenForms(s.MaxToken)
	}
	return stake
}

// drawStake draws the stake beside the frame. A click on it selects the account, if the run has one.
func (p *Picture) drawStake(stake *Stake, r rect) {
	p.endTarget()
	role := stake.role()
	if server := p.scene.Resource(); server != nil {
		role = p.beginTarget(Target{Node: server.Node}, role)
	}
	stake.draw(p, r, bigtext.Small, role)
}

func (s *Stake) role() look.Role {
	if s.Broken {
		return look.Bad
	}
	return look.Voice
}

// draw draws the stake in r, which must be as high as a figure of the given size in a box.
func (s *Stake) draw(p *Picture, r rect, size bigtext.Size, role look.Role) {
	frame, inside := thinBorder, r.w-2
	if s.Broken {
		frame = doubleBorder
	}
	figure := bigtext.Draw(p.canvas.Look, s.Figure, size)
	if look.Width(figure[0]) > inside {
		figure = make([]string, size)
		figure[size/2] = abbreviate(s.Figure, inside)
	}
	p.box(r, frame, role, slices.Concat([]string{fit(inside, s.Title)}, figure, []string{fit(inside, s.Captions...)})...)
}

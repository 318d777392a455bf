package simulator

import (
	"context"

	"lockstep/internal/check"
	"lockstep/internal/course/board"
	"lockstep/internal/course/catalog"
	"lockstep/internal/page/pagedata"
	"lockstep/internal/presentation/scene"
	"lockstep/trace"
)

// challengeResponse is the response to a "challenge" request.
type challengeResponse struct {
	*check.Position
	Board   *board.Board           `json:"board"`
	Win     *boardView             `json:"win,omitempty"`
	Picture *pagedata.Picture      `json:"picture"`
	Confirm *pagedata.ConfirmOffer `json:"confirm,omitempty"`
}

// playChallenge returns the position that a challenge's link describes.
func (s *Simulator) playChallenge(ctx context.Context, link string) (any, error) {
	c, moves, err := catalog.OpenChallenge(link)
	if err != nil {
		return nil, err
	}
	if s.challenge != c.Name {
		game, err := check.NewGame(ctx, c)
		if err != nil {
			return nil, err
		}
		s.challenge, s.game = c.Name, game
	}
	p, err := s.game.Play(ctx, moves)
	if err != nil {
		return nil, err
	}
	b, err := board.New(c, p.Trace, p.Outlook == check.Won)
	if err != nil {
		return nil, err
	}
	newLayout := func(t *trace.Trace) *scene.Layout { return scene.NewChallengeLayout(t, c.Faults["lost-reply"]) }
	resp := challengeResponse{Position: p, Board: b, Picture: pagedata.LastPicture(p.Trace, newLayout(p.Trace).End(p.From), p.From)}
	resp.Win = newBoardView(p.Board, p.Run, newLayout) // in the game's layout, so that nothing moves at the win
	if p.Run != nil {
		resp.Confirm = pagedata.ConfirmOfferFor(p.Run)
	}
	return resp, nil
}

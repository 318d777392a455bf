package boardview

import (
	"lockstep/internal/course/board"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/topology"
)

// maxFormMoves limits the moves of each run that decide whether its znodes are boxes or bars.
const maxFormMoves = 40

// A picture holds what the pictures of all moves have in common. None of it depends on the display language, so it stays
// valid when the run is translated.
type picture struct {
	layout     *scene.Layout // of the view's run
	lineup     scene.Lineup
	scenes     []*scene.Scene // of the first moves of every run of the screen
	hasAccount bool           // some run of the screen has one
}

func newPicture(run *board.Run, series []*board.Run) *picture {
	p := &picture{layout: scene.NewLayout(run.Trace)}
	if series == nil {
		series = []*board.Run{run}
	}
	p.lineup.OnlyConnected = len(series) > 1 // the operator of one replay would narrow the clients of all
	for _, each := range series {
		layout, cursor := p.layout, each.Trace.Cursor()
		if each != run {
			layout = scene.NewLayout(each.Trace)
		}
		for _, move := range each.Log[:min(len(each.Log), maxFormMoves)] {
			cursor.Seek(move.To)
			s := layout.At(cursor, move.From)
			p.lineup.Add(s)
			p.scenes = append(p.scenes, s)
			p.hasAccount = p.hasAccount || s.Account != nil
		}
	}
	for i, s := range p.scenes {
		p.scenes[i] = p.lineup.Arrange(s)
	}
	return p
}

// drawPicture renders the picture after the selected move.
func (v *View) drawPicture(l *look.Look, w int, size topology.Size, spacing chrome.Spacing) []string {
	if v.picture == nil {
		v.picture = newPicture(v.Run, v.series)
	}
	p, cursor := v.picture, v.Run.Trace.Cursor()
	cursor.Seek(v.Entry().To)
	lock := topology.Lock{Scene: p.lineup.Arrange(p.layout.At(cursor, v.Entry().From)), Run: p.scenes, Spacing: spacing}
	if p.hasAccount && lock.Scene.Account == nil { // the clients would otherwise spread into the account's columns
		holders := len(v.Run.Holders(v.Move))
		lock.Readout = topology.Holders(holders)
	}
	return lock.Draw(l, w, size).Lines()
}

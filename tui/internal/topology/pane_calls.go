package topology

import (
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/presentation/scene"
)

// A callsCache holds the calls of the latest moment, because one redraw asks for them several times.
type callsCache struct {
	layout   *scene.Layout // which changes with the run and the language
	since, n int
	calls    scene.Calls
}

// Calls renders the calls that lead to the picture of a moment, in at most h lines of w cells. A screen shows them at the top of
// the moment's text.
func (p *Pane) Calls(m *pane.Moment, w, h int) []string {
	lines := p.callsAt(m).Lines(h, fitsIn(m.Look, w))
	for i, line := range lines {
		lines[i] = m.Look.Paint(look.Voice, m.Look.Transliterate(line))
	}
	return lines
}

// CallRows returns the fewest lines of w cells, from least to most, in which [Pane.Calls] avoids a loss, or else most.
func (p *Pane) CallRows(m *pane.Moment, loss scene.Loss, w, least, most int) int {
	return p.callsAt(m).RowsToAvoid(loss, least, most, fitsIn(m.Look, w))
}

func (p *Pane) callsAt(m *pane.Moment) scene.Calls {
	p.load(m.Rec)
	since := playback.CountedBefore(m.Rec, m.From)
	if c := &p.latestCalls; c.layout != p.layout || c.since != since || c.n != m.N() {
		*c = callsCache{p.layout, since, m.N(), p.layout.Calls(m.Cursor, since)}
	}
	return p.latestCalls.calls
}

func fitsIn(l *look.Look, w int) func(line string) bool {
	return func(line string) bool { return look.Width(l.Transliterate(line)) <= w }
}

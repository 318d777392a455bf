package boardview

import (
	"slices"

	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/internal/topology"
)

// Heights of the parts below the picture, with their frames.
const (
	// fullBoardHeight is for the verdict, the code and the log. With less, the first screen often lacks the faulty line.
	fullBoardHeight = 22
	minCodeHeight   = 8 // for the code and the log
	minLogHeight    = 5 // for two rows of moves and the line that the last one ran
)

// Text is what a screen says about a run. Its lines have been wrapped.
type Text struct {
	Verdict []string // below the picture
	Hint    []string // at the bottom

	// MaxVerdictHeight is the height of the longest verdict in the series of a replay. The picture leaves room for that one,
	// so that it has the same size in each.
	MaxVerdictHeight int
}

// FitsWithReplay reports whether h lines hold both the whole verdict and a picture.
func (t Text) FitsWithReplay(h int) bool { return h-t.MaxVerdictHeight >= int(topology.Compact) }

// hasRoomForAll reports whether h lines hold the picture as well as the code.
func hasRoomForAll(h int) bool { return h >= fullBoardHeight+int(topology.Compact) }

// showsCode reports whether the view includes the code if it has h lines. Otherwise the picture takes its room.
func (v *View) showsCode(h int) bool { return hasRoomForAll(h) || v.toggled == v.isReplay() }

// ToggleHint returns the hint for the key that switches between the code and the picture, in a view of h lines.
func (v *View) ToggleHint(h int) look.KeyHint {
	if v.showsCode(h) {
		return keybar.For(keys.Board, keys.View)
	}
	return keybar.For(keys.Board, keys.Code)
}

// pictureSize returns the size of the picture in a view of h lines, or 0 if it is hidden. It depends on neither the move
// nor the hint.
func (v *View) pictureSize(h int, text Text) topology.Size {
	verdictAndLog := max(len(text.Verdict), text.MaxVerdictHeight) + minLogHeight
	switch {
	case !v.showsCode(h):
		return topology.SizeFor(h - verdictAndLog)
	case hasRoomForAll(h) && !v.toggled:
		return topology.SizeFor(h - max(fullBoardHeight, verdictAndLog))
	}
	return 0
}

// spacing divides those of the h lines beneath the picture that neither the verdict, the whole code nor the usual log needs.
func (v *View) spacing(h int, text Text) chrome.Spacing {
	const gaps = 2 // above and below the verdict
	const usualLogRows = 8
	run := v.Run
	if v.isReplay() { // all pictures of a series have the same size
		run = v.series[0]
	}
	verdict := max(len(text.Verdict), text.MaxVerdictHeight)
	return chrome.Spread(h-verdict-len(run.Code(run.Opening))-usualLogRows-stackedBorders, gaps)
}

// Render returns h lines of w cells: the picture, the verdict, the code, the log and the hint. If there is no room for
// both the picture and the code, T switches between them.
func (v *View) Render(l *look.Look, w, h int, text Text) []string {
	var top []string
	if size := v.pictureSize(h, text); size > 0 {
		spacing := v.spacing(h-int(size), text)
		top = v.drawPicture(l, w, size, spacing)
		text.Verdict = slices.Concat(text.Verdict, spacing.Blank(l, w))
	}
	drawRun, minRunHeight := v.logAndLine, minLogHeight
	if v.showsCode(h) {
		drawRun, minRunHeight = v.codeAndLog, minCodeHeight
	}
	room := max(0, h-len(top)-len(text.Hint))
	verdictHeight := len(text.Verdict)
	if !v.isReplay() { // the notes on a pass matter more than its moves
		const minVerdictHeight = 2
		verdictHeight = min(verdictHeight, max(minVerdictHeight, room-minRunHeight))
	}
	var run []string
	if room-verdictHeight > border {
		run = drawRun(l, w, room-verdictHeight)
	}
	middle := l.FitAll(append(l.FitAll(text.Verdict, w, verdictHeight), run...), w, room)
	return l.FitAll(slices.Concat(top, middle, text.Hint), w, h)
}

package uitest

import (
	"io"
	"strings"

	"github.com/charmbracelet/lipgloss"
	"github.com/muesli/termenv"

	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/scenarios"
	"lockstep/trace"
)

// PlainLook returns a look without colors.
func PlainLook(ascii bool) *look.Look { return look.New(lipgloss.NewRenderer(io.Discard), ascii) }

// ColourRenderer returns a renderer for a 256-color terminal with a dark or light background.
func ColourRenderer(dark bool) *lipgloss.Renderer {
	r := lipgloss.NewRenderer(io.Discard, termenv.WithProfile(termenv.ANSI256))
	r.SetColorProfile(termenv.ANSI256)
	r.SetHasDarkBackground(dark)
	return r
}

// TruncationMark is the symbol with which [TruncationLook] marks truncated text.
const TruncationMark = "✂"

// TruncationLook returns a look that marks text truncated for lack of space, so that tests can distinguish it from a
// deliberate ellipsis.
func TruncationLook() *look.Look {
	signs := *look.Unicode
	signs.Cut = TruncationMark
	return &look.Look{Signs: &signs}
}

// At returns the moment after the given number of beats of a recording; see [scenarios.Recording.Beats]. If beat is 0,
// that is the start of the run.
func At(r *scenarios.Recording, beat int) *pane.Moment {
	m := &pane.Moment{Rec: r, Cursor: r.Trace.Cursor(), Look: PlainLook(false),
		Narrator: story.Of(r.Trace), Follow: trace.NoNode}
	end := func(beat int) int {
		if beat < len(r.Beats) {
			return r.Beats[beat]
		}
		return r.Trace.Len()
	}
	if beat > 0 {
		m.From = end(beat - 1)
	}
	m.Cursor.Seek(end(beat))
	return m
}

// Text joins the lines of a view and strips them as [Plain] does.
func Text(lines []string) string { return Plain(strings.Join(lines, "\n")) }

package uitest

import (
	"strings"

	"github.com/charmbracelet/colorprofile"

	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/scenarios"
	"lockstep/trace"
)

// PlainLook returns a look without colors.
func PlainLook(ascii bool) *look.Look {
	return look.New(colorprofile.NoTTY, look.UnknownBackground, ascii)
}

// ColourLook returns a look for a 256-color terminal.
func ColourLook(bg look.Background) *look.Look { return look.New(colorprofile.ANSI256, bg, false) }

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

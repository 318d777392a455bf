package page

import (
	"regexp"
	"strings"

	"lockstep/internal/presentation/scene/svg"
)

// The style sheets name the kinds of window in the syntax of custom media queries, which browsers do not support yet.
//
// A window is either roomy or compact. The compact layout has one column, as on a phone. If a compact window is wider
// than tall, it is also sideways, and the picture or the editor moves to a pane beside that column.
//
// A compact page scrolls as a whole, because a finger cannot tell which of several small panes it will move. Only code,
// a board's list of moves and the sequence diagram scroll by themselves, and controls stick over nothing but the editor.
var mediaQueries = strings.NewReplacer(
	"(--roomy)", "screen and (width > 800px) and (height > 600px)",
	"(--compact)", "screen and ((width <= 800px) or (height <= 600px))",
	"(--sideways)", "screen and (orientation: landscape) and (width >= 560px) and ((width <= 800px) or (height <= 600px))",
	"(--touch)", "(hover: none) and (pointer: coarse)",
)

var styleComment = regexp.MustCompile(`(?s)\s*/\*.*?\*/`)

// styleSpace matches punctuation with the white space that means nothing beside it. A space before a colon is a combinator.
var styleSpace = regexp.MustCompile(`\s*([{};])\s*|([:,])\s+`)

// styleSheet returns the style that all pages share, followed by a page's own. Every page of a site repeats it, so it has
// no comments and no layout.
func styleSheet(own string) string {
	style := styleComment.ReplaceAllString(svg.PageStyle()+flightStyle+baseStyle+own, "")
	return styleSpace.ReplaceAllString(mediaQueries.Replace(style), "$1$2")
}

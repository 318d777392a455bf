package topology

import (
	"regexp"
	"strings"

	"lockstep/internal/presentation/look"
	"lockstep/internal/text/termtext"
)

// This file draws figures that are several lines high.

// A TextSize is the height of a text in lines.
type TextSize int

// A pixel of a Small text is half a cell, and one of a Large text is two cells wide.
const (
	PlainText TextSize = 1
	SmallText TextSize = 3
	LargeText TextSize = 5
)

const glyphHeight = 5

// glyphs holds the rows of pixels of each character.
var glyphs = map[rune][glyphHeight]string{
	'0': {"###", "# #", "# #", "# #", "###"},
	'1': {" # ", "## ", " # ", " # ", "###"},
	'2': {"###", "  #", "###", "#  ", "###"},
	'3': {"###", "  #", "###", "  #", "###"},
	'4': {"# #", "# #", "###", "  #", "  #"},
	'5': {"###", "#  ", "###", "  #", "###"},
	'6': {"###", "#  ", "###", "# #", "###"},
	'7': {"###", "  #", "  #", "  #", "  #"},
	'8': {"###", "# #", "###", "# #", "###"},
	'9': {"###", "# #", "###", "  #", "###"},
	'-': {"   ", "   ", "###", "   ", "   "},
	'/': {"  #", "  #", " # ", "#  ", "#  "},
	'∞': {" ###   ### ", "#   # #   #", "#    #    #", "#   # #   #", " ###   ### "},
}

// DrawBigText returns lines of equal width. text may have digits and the signs "-", "/" and "∞". ASCII has no half cells, so
// there a Small text is a plain one between blank lines.
func DrawBigText(l *look.Look, text string, size TextSize) []string {
	switch {
	case size == LargeText:
		return drawLarge(l, pixels(text))
	case size == SmallText && l.Signs != look.ASCII:
		return drawSmall(pixels(text))
	}
	lines := make([]string, size)
	lines[size/2] = l.Transliterate(text)
	return l.FitAll(lines, look.Width(lines[size/2]), len(lines))
}

// pixels returns the rows of a text, with one blank column between its characters.
func pixels(text string) (rows [glyphHeight]string) {
	for y := range rows {
		var parts []string
		for _, r := range text {
			parts = append(parts, glyphs[r][y])
		}
		rows[y] = strings.Join(parts, " ")
	}
	return rows
}

func drawLarge(l *look.Look, rows [glyphHeight]string) (lines []string) {
	block := "██"
	if l.Signs == look.ASCII {
		block = "##"
	}
	widen := strings.NewReplacer("#", block, " ", "  ")
	for _, row := range rows {
		lines = append(lines, widen.Replace(row))
	}
	return lines
}

// halfBlocks maps two pixels, the upper one first, to their cell.
var halfBlocks = map[string]string{"  ": " ", "# ": "▀", " #": "▄", "##": "█"}

func drawSmall(rows [glyphHeight]string) (lines []string) {
	padded := append(rows[:], strings.Repeat(" ", len(rows[0])))
	for y := 0; y < len(padded); y += 2 {
		var line strings.Builder
		for x := range padded[y] {
			line.WriteString(halfBlocks[padded[y][x:x+1]+padded[y+1][x:x+1]])
		}
		lines = append(lines, line.String())
	}
	return lines
}

// SolidText redraws the full blocks of styled lines as reversed spaces, because many fonts leave a seam between two blocks.
func SolidText(l *look.Look, lines []string) []string {
	if !l.Styled() {
		return lines
	}
	solid := make([]string, len(lines))
	for i, line := range lines {
		solid[i] = blocks.ReplaceAllStringFunc(line, func(run string) string {
			return termtext.Style("7") + strings.Repeat(" ", look.Width(run)) + termtext.Style("27")
		})
	}
	return solid
}

var blocks = regexp.MustCompile(`█+`)

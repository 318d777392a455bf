package svg

import (
	"slices"
	"strings"
	"unicode"

	"lockstep/internal/presentation/scene"
	"lockstep/internal/text/cells"
)

const (
	minFontSize = 10
	lineHeight  = 1.2
	boldWidth   = 1.12 // relative to textWidth
)

// textWidth estimates the width of text in ems. The viewer chooses the font, so the estimate assumes a wide font.
func textWidth(text string) (width float64) {
	for _, r := range text {
		switch {
		case strings.ContainsRune(" .,:;!'-/fijlrtI", r):
			width += 0.38
		case strings.ContainsRune("mwMW…", r):
			width += 0.95
		case unicode.IsUpper(r):
			width += 0.74
		case r <= unicode.MaxASCII:
			width += 0.62
		case unicode.IsLetter(r) && cells.Width(string(r)) == 2:
			width++ // ideographs are normally square
		default:
			width += 0.7 * float64(cells.Width(string(r)))
		}
	}
	return width
}

// label is a line of text with its preferred font size.
type label struct {
	text, class string
	size        float64
}

// stretch returns the factor by which the label is wider than textWidth estimates, because of its weight.
func (l label) stretch() float64 {
	if slices.Contains(strings.Fields(l.class), "strong") {
		return boldWidth
	}
	return 1
}

// fit reduces the font size, down to minFontSize, until the label fits in width. If that is not enough, it abbreviates
// status words, and then elides the middle of the text, because names tend to differ at the end.
func (l label) fit(width float64) label {
	if textWidth(l.text)*minFontSize > width {
		l.text = scene.Abbreviate(l.text)
	}
	l.size = max(minFontSize, float64(int(min(l.size, width/max(0.1, textWidth(l.text))))))
	return l.elide(width)
}

// elide replaces as much of the middle of the text by an ellipsis as it takes to fit the label in width.
func (l label) elide(width float64) label {
	runes := []rune(l.text)
	for keep := min(len(runes)-1, int(width)); keep >= 0 && textWidth(l.text)*l.size > width; keep-- {
		l.text = string(runes[:keep/2]) + "…" + string(runes[len(runes)-(keep+1)/2:])
	}
	return l
}

// wrap splits the label into two lines of similar length if one line would need a much smaller font.
func (l label) wrap(width float64) []label {
	lines := []label{l}
	widest := textWidth(l.text)
	if widest*l.size*0.85 <= width {
		return lines
	}
	segments := cells.Segments(l.text)
	for i := 1; i < len(segments); i++ {
		first := strings.TrimRight(strings.Join(segments[:i], ""), " ")
		second := strings.Join(segments[i:], "")
		if w := max(textWidth(first), textWidth(second)); w < widest {
			size := min(l.size, width/w)
			lines = []label{{first, l.class, size}, {second, l.class, size}}
			widest = w
		}
	}
	return lines
}

// elementAt returns a text element that shows the label at p. The text is centred unless its class sets another
// alignment.
func (l label) elementAt(p point) Element {
	e := Element{Tag: "text", Text: l.text, Attrs: attrs{"x": round(p.x), "y": round(p.y + l.size*0.35), "font-size": round(l.size)}}
	if l.class != "" {
		e.Attrs["class"] = l.class
	}
	return e
}

// stack returns text elements that centre the labels in the box, one below the other. Labels are wrapped and shrunk to
// fit, and empty ones are skipped.
func (b box) stack(labels ...label) (texts []Element) {
	var lines []label
	height := 0.0
	for _, l := range labels {
		if l.text == "" {
			continue
		}
		for _, line := range l.wrap(b.w) {
			line = line.fit(b.w)
			lines = append(lines, line)
			height += line.size * lineHeight
		}
	}
	scale := min(1, b.h/max(1, height))
	y := b.y - height*scale/2
	for _, line := range lines {
		line.size *= scale
		texts = append(texts, line.elementAt(point{b.x, y + line.size*lineHeight/2}))
		y += line.size * lineHeight
	}
	return texts
}

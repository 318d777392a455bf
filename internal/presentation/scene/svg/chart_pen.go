package svg

import "fmt"

// A pen draws one series of a chart. Its dashes and marker identify the series without color.
type pen struct {
	color, dashes string
	marker        marker
}

// A marker is a path around the origin. Filled and hollow markers alternate, so that two equal series both show.
type marker struct {
	path     string
	isFilled bool
}

// The lengths of penDashes and penMarkers have no common factor, so every combination is used before one repeats.
var (
	penColors  = []string{"#1b5fa6", "#b34700", "#1c1d20", "#95308a", "#0b6478", "#835400", "#55575e"}
	penDashes  = []string{"none", "14 8", "4 6", "18 6 4 6", "8 4"}
	penMarkers = []marker{
		{"M-6 0 a6 6 0 1 0 12 0 a6 6 0 1 0 -12 0Z", true},       // circle
		{"M-9 -9 H9 V9 H-9Z", false},                            // square
		{"M0 -8 L7 6 H-7Z", true},                               // triangle
		{"M0 -12 L12 0 L0 12 L-12 0Z", false},                   // diamond
		{"M0 8 L7 -6 H-7Z", true},                               // inverted triangle
		{"M-10 0 a10 10 0 1 0 20 0 a10 10 0 1 0 -20 0Z", false}, // ring
	}
)

func penFor(series int) pen {
	return pen{penColors[series%len(penColors)], penDashes[series%len(penDashes)], penMarkers[series%len(penMarkers)]}
}

func (p pen) line(points ...point) Element {
	e := stroke(pathThrough(points...), p.color, 4)
	e.Attrs["stroke-dasharray"] = p.dashes
	return e
}

func (p pen) markerAt(at point) Element {
	e := stroke(p.marker.path, p.color, 3)
	e.Attrs["transform"] = fmt.Sprintf("translate(%.1f %.1f)", at.x, at.y)
	if p.marker.isFilled {
		e.Attrs["fill"] = p.color
	}
	return e
}

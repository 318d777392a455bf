package svg

import (
	"fmt"
	"math"
	"sort"
	"strings"
)

type point struct{ x, y float64 }

// round rounds v to the nearest integer. It adds a tiny offset so that values halfway between two integers round the
// same way on every platform.
func round(v float64) int { return int(math.Round(v + 1e-6)) }

func (p point) String() string           { return fmt.Sprintf("%d %d", round(p.x), round(p.y)) }
func (p point) add(x, y float64) point   { return point{p.x + x, p.y + y} }
func (p point) distance(q point) float64 { return math.Hypot(q.x-p.x, q.y-p.y) }

// interpolate returns the point that lies the given fraction of the way from p to q.
func (p point) interpolate(q point, fraction float64) point {
	return p.add((q.x-p.x)*fraction, (q.y-p.y)*fraction)
}

// box is a rectangle, given by its centre and size.
type box struct {
	point
	w, h float64
}

func (b box) rect(class string, radius float64) Element {
	return Element{Tag: "rect", Attrs: attrs{"class": class, "x": round(b.x - b.w/2), "y": round(b.y - b.h/2),
		"width": round(b.w), "height": round(b.h), "rx": round(radius)}}
}

func (b box) overlaps(other box) bool {
	return math.Abs(b.x-other.x) < (b.w+other.w)/2 && math.Abs(b.y-other.y) < (b.h+other.h)/2
}

// border returns the point at which the line from the centre to p leaves the box, or p if p is inside.
func (b box) border(p point) point {
	return b.interpolate(p, 1/max(math.Abs(p.x-b.x)*2/b.w, math.Abs(p.y-b.y)*2/b.h, 1))
}

// port returns the point at which a line to p attaches to the top or bottom side of the box. Lines from different
// directions attach at different points, so that their arrowheads stay apart.
func (b box) port(p point) point {
	const spread = 260 // horizontal distance that moves a port about 70% of the way to the corner
	return b.add(math.Tanh((p.x-b.x)/spread)*b.w*0.45, math.Copysign(b.h/2, p.y-b.y))
}

// curve is a quadratic Bézier curve.
type curve struct{ from, control, to point }

func straight(from, to point) curve { return curve{from, from.interpolate(to, 0.5), to} }

func (c curve) pointAt(t float64) point {
	return c.from.interpolate(c.control, t).interpolate(c.control.interpolate(c.to, t), t)
}

// prefix returns the part of the curve from its start to pointAt(t).
func (c curve) prefix(t float64) curve {
	return curve{c.from, c.from.interpolate(c.control, t), c.pointAt(t)}
}

func (c curve) line() Element {
	if c == straight(c.from, c.to) {
		return polyline(c.from, c.to)
	}
	return Element{Tag: "path", Attrs: attrs{"class": "line", "d": fmt.Sprintf("M%vQ%v %v", c.from, c.control, c.to)}}
}

func polyline(points ...point) Element {
	var d strings.Builder
	d.WriteString("M" + points[0].String())
	for _, p := range points[1:] {
		d.WriteString("L" + p.String())
	}
	return Element{Tag: "path", Attrs: attrs{"class": "line", "d": d.String()}}
}

// head returns an arrowhead whose tip is the end of the curve.
func (c curve) head(size float64) Element {
	base := c.to.interpolate(c.control, size/max(1, c.to.distance(c.control)))
	dx, dy := (c.to.y-base.y)*0.45, (base.x-c.to.x)*0.45
	return Element{Tag: "path", Attrs: attrs{"class": "head", "d": fmt.Sprintf("M%vL%v %vZ", c.to, base.add(dx, dy), base.add(-dx, -dy))}}
}

// ring returns n evenly spaced points on the ellipse inside b, clockwise from the top, and their spacing.
func (b box) ring(n int) (points []point, spacing float64) {
	const samples = 2048
	at := func(i int) point {
		sin, cos := math.Sincos(2 * math.Pi * float64(i) / samples)
		return b.add(sin*b.w/2, -cos*b.h/2)
	}
	lengths := make([]float64, samples+1)
	for i := range samples {
		lengths[i+1] = lengths[i] + at(i).distance(at(i+1))
	}
	spacing = lengths[samples] / float64(n)
	for i := range n {
		points = append(points, at(sort.SearchFloat64s(lengths, spacing*float64(i)-1e-6)))
	}
	return points, spacing
}

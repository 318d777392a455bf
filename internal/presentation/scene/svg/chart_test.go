package svg

import (
	"encoding/xml"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
)

// A slideLabel is a line of text on a slide, with its estimated bounds.
type slideLabel struct {
	Text      string  `xml:",chardata"`
	X         float64 `xml:"x,attr"`
	Y         float64 `xml:"y,attr"`
	Size      float64 `xml:"font-size,attr"`
	Anchor    string  `xml:"text-anchor,attr"`
	Transform string  `xml:"transform,attr"`
}

func (l slideLabel) bounds() (left, top, right, bottom float64) {
	width := textWidth(l.Text) * l.Size
	if l.Transform != "" { // the title of the vertical axis
		return l.X - l.Size/2, l.Y - width/2, l.X + l.Size/2, l.Y + width/2
	}
	left = l.X - width*map[string]float64{"middle": 0.5, "end": 1}[l.Anchor]
	return left, l.Y - 0.85*l.Size, left + width, l.Y + 0.2*l.Size
}

func checkSlideLabels(t *testing.T, write func(io.Writer) error) {
	t.Helper()
	var b strings.Builder
	if err := write(&b); err != nil {
		t.Fatal(err)
	}
	var slide struct {
		Labels  []slideLabel `xml:"text"`
		Grouped []slideLabel `xml:"g>text"`
	}
	if err := xml.Unmarshal([]byte(b.String()), &slide); err != nil {
		t.Fatal(err)
	}
	labels := slices.Concat(slide.Labels, slide.Grouped)
	if len(labels) < 6 {
		t.Errorf("too few labels: %v", labels)
	}
	for i, l := range labels {
		left, top, right, bottom := l.bounds()
		if left < 0 || top < 0 || right > slideWidth || bottom > slideHeight {
			t.Errorf("%+v leaves the slide", l)
		}
		for _, other := range labels[:i] {
			otherLeft, otherTop, otherRight, otherBottom := other.bounds()
			if max(left, otherLeft) < min(right, otherRight) && max(top, otherTop) < min(bottom, otherBottom) {
				t.Errorf("%+v overlaps %+v", l, other)
			}
		}
	}
}

func TestSlideLabelsDoNotCollide(t *testing.T) {
	slide := Slide{Title: "Title", Subtitle: "Subtitle", Footnote: "Footnote"}
	for _, name := range []string{"a", strings.Repeat("WIDE/", 40), strings.Repeat("队列锁", 12)} {
		for _, series := range []int{2, 5, 12, 30} {
			for _, last := range []int{0, 7, 1000, 1_000_000_000} { // the series are all equal
				c := Chart{XTitle: "Clients", YTitle: "Messages per run", X: []int{2, 20000}}
				var findings []Statement
				for i := range series {
					c.Names = append(c.Names, fmt.Sprint(name, i))
					c.Y = append(c.Y, []int{0, last})
					findings = append(findings, Statement{Name: c.Names[i], Text: strings.Repeat("Clients are still waiting. ", 5)})
				}
				checkSlideLabels(t, func(w io.Writer) error { return slide.WriteLines(w, c) })
				checkSlideLabels(t, func(w io.Writer) error { return slide.WriteBars(w, c) })
				checkSlideLabels(t, func(w io.Writer) error { return slide.WriteStatements(w, findings) })
			}
		}
	}
}

func TestOnlyDataPointsHaveMarkers(t *testing.T) {
	c := Chart{Names: []string{"a", "b"}, X: []int{2, 5, 10}, Y: [][]int{{1, 2, 3}, {4, 5, 6}}}
	var b strings.Builder
	if err := (Slide{Title: "Title"}).WriteLines(&b, c); err != nil {
		t.Fatal(err)
	}
	for i, name := range c.Names {
		if got := strings.Count(b.String(), penFor(i).marker.path); got != len(c.X) {
			t.Errorf("%s has %d markers for %d points", name, got, len(c.X))
		}
	}
}

func TestShortenedNamesStayDistinct(t *testing.T) {
	padding := strings.Repeat("x", 60)
	blocks, _ := fitNames([]string{padding + "a" + padding, padding + "b" + padding}, 400)
	if slices.Equal(blocks[0].lines, blocks[1].lines) {
		t.Errorf("both names are shown as %q", blocks[0].lines)
	}
}

func TestPensDifferWithoutColor(t *testing.T) {
	seen := map[pen]bool{}
	for i := range 30 {
		p := penFor(i)
		p.color = ""
		if seen[p] {
			t.Errorf("series %d repeats the dashes and marker of an earlier one", i)
		}
		seen[p] = true
	}
}

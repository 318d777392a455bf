package svg

import (
	"encoding/json"
	"encoding/xml"
	"fmt"
	"hash/maphash"
	"maps"
	"slices"
	"strings"
)

// Element is an SVG element. Its text precedes its children.
type Element struct {
	Tag      string
	Attrs    map[string]any // values are strings or ints
	Text     string
	Children []Element
}

type attrs = map[string]any

// MarshalJSON encodes the element as [tag, attributes, ...content], from which a page builds DOM nodes.
func (e Element) MarshalJSON() ([]byte, error) { return json.Marshal(e.list()) }

func (e Element) equal(other Element) bool {
	sameContent := e.Text == other.Text && slices.EqualFunc(e.Children, other.Children, Element.equal)
	return e.Tag == other.Tag && sameContent && maps.Equal(e.Attrs, other.Attrs)
}

var hashSeed = maphash.MakeSeed()

// hash returns the same number for equal elements, within one process.
func (e Element) hash() uint64 {
	sum := maphash.String(hashSeed, e.Text)
	for _, value := range e.Attrs { // addition does not depend on the order
		sum += maphash.Comparable(hashSeed, value)
	}
	for _, child := range e.Children {
		sum = maphash.Comparable(hashSeed, [2]uint64{sum, child.hash()})
	}
	return sum
}

func (e Element) list() []any {
	list := []any{e.Tag, e.Attrs}
	if e.Text != "" {
		list = append(list, e.Text)
	}
	for _, child := range e.Children {
		list = append(list, child.list())
	}
	return list
}

func (e Element) writeXML(b *strings.Builder) {
	b.WriteString("<" + e.Tag)
	for _, name := range slices.Sorted(maps.Keys(e.Attrs)) {
		b.WriteString(" " + name + `="`)
		xml.EscapeText(b, fmt.Append(nil, e.Attrs[name]))
		b.WriteString(`"`)
	}
	b.WriteString(">")
	xml.EscapeText(b, []byte(e.Text))
	for _, child := range e.Children {
		child.writeXML(b)
	}
	b.WriteString("</" + e.Tag + ">\n")
}

func title(text string) Element { return Element{Tag: "title", Attrs: attrs{}, Text: text} }

// group returns a shape; see [Picture.Shapes].
func group(key, class string, children ...Element) Element {
	return Element{Tag: "g", Attrs: attrs{"data-key": key, "class": class}, Children: children}
}

func pathElement(class string, subpaths ...string) Element {
	return Element{Tag: "path", Attrs: attrs{"class": class, "d": strings.Join(subpaths, "")}}
}

// classes joins the non-empty names with single spaces.
func classes(names ...string) string {
	return strings.Join(strings.Fields(strings.Join(names, " ")), " ")
}

func classIf(condition bool, class string) string {
	if condition {
		return class
	}
	return ""
}

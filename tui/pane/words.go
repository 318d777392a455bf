package pane

import (
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/service/traits"
	"lockstep/trace"
	"lockstep/trace/story"
	"lockstep/tui/look"
)

var paneText = i18n.Area("pane")

// messages returns the pane text for the run's service.
func (m *Moment) messages() i18n.Messages {
	if m.Teller.Rows {
		return paneText.For(traits.Database.Messages)
	}
	return paneText.All()
}

// label formats a message. The teller's catalogue takes precedence over the pane text.
func (m *Moment) label(key string, pairs ...string) string {
	if _, ok := m.Teller.Catalogue[key]; ok {
		return m.Teller.Catalogue.Say(key, pairs...)
	}
	return story.Catalogue(m.messages()).Say(key, pairs...)
}

// forms formats each form of a message separately, so that a value may contain a bar.
func (m *Moment) forms(key string, pairs ...string) wording {
	return worded(m.label(key)).each(func(form string) string {
		text, _ := i18n.Expand(form, pairs...)
		return strings.TrimSpace(text)
	})
}

// wording is a text in several forms, from the longest to the shortest. The tight ones lose what the
// others say: they are for where there is no room although all else has given way, so whoever divides
// the room asks for that of a usual one.
type wording struct{ usual, tight []string }

// worded reads the forms of a text: between them stands a bar, and before the tight ones two.
func worded(text string) wording {
	usual, tight, found := strings.Cut(text, "||")
	w := wording{usual: strings.Split(usual, "|")}
	if found {
		w.tight = strings.Split(tight, "|")
	}
	return w
}

// all are the forms, the tight ones last.
func (f wording) all() []string { return slices.Concat(f.usual, f.tight) }

// each makes another text of each form.
func (f wording) each(change func(string) string) wording {
	out := wording{}
	for _, form := range f.usual {
		out.usual = append(out.usual, change(form))
	}
	for _, form := range f.tight {
		out.tight = append(out.tight, change(form))
	}
	return out
}

// or adds a form for where no other has room.
func (f wording) or(last string) wording {
	f.tight = append(slices.Clip(f.tight), last)
	return f
}

// fits reports whether some usual form has room in w cells.
func (f wording) fits(w int) bool { return look.Width(longest(w, f.usual)) <= w }

// fit is the longest form that has room in w cells, or the shortest.
func (f wording) fit(w int) string { return longest(w, f.all()) }

// shortest is the last of the usual forms.
func (f wording) shortest() string { return f.usual[len(f.usual)-1] }

// fitting says the longest form of a label that fits into w cells, or the shortest.
func (m *Moment) fitting(w int, key string, pairs ...string) string {
	return worded(m.label(key, pairs...)).fit(w)
}

// least is how many cells the shortest form takes.
func (f wording) least() int { return look.Width(f.fit(0)) }

// longest is the first of some texts that fits into w cells, or the last.
func longest(w int, forms []string) string {
	for _, f := range forms {
		if look.Width(f) <= w {
			return f
		}
	}
	return forms[len(forms)-1]
}

// clean makes text safe for a line: whatever would move the terminal's cursor becomes a blank.
func clean(s string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' || r >= 0x7f && r < 0xa0 {
			return ' '
		}
		return r
	}, s)
}

// who is a node's name on the screen.
func (m *Moment) who(n trace.Node) string { return clean(m.Trace().Name(n)) }

// znode is what a znode is called on the screen.
func znode(path string) string { return clean(story.Called(path)) }

// widest is how many cells the widest text takes, most at most.
func widest(most int, texts ...string) int {
	w := 0
	for _, t := range texts {
		w = max(w, look.Width(t))
	}
	return min(w, most)
}

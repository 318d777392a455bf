package pane

import (
	"slices"
	"strings"

	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/trace"
)

var paneText = i18n.Area("pane")

// messages returns the panes' messages, using the database variants if the run uses a database.
func (m *Moment) messages() i18n.Messages {
	if m.Narrator.Rows {
		return paneText.For(servicetraits.Database.Messages)
	}
	return paneText.All()
}

// label formats the message with the given key, which belongs to the panes or to the transcript.
func (m *Moment) label(key string, pairs ...string) string {
	messages := m.messages()
	if !messages.Has(key) {
		return m.Narrator.Say(key, pairs...)
	}
	text, _ := i18n.FormatPartial(messages, key, pairs...)
	return text
}

// forms returns the forms of a message (see [textForms]). It splits the message before substituting the values, so that
// a value may contain "|".
func (m *Moment) forms(key string, pairs ...string) textForms {
	return parseForms(m.label(key)).transform(func(form string) string {
		text, _ := i18n.Expand(form, pairs...)
		return strings.TrimSpace(text)
	})
}

// textForms holds alternative forms of a text, from longest to shortest. Layout code reserves space for one of the
// preferred forms. The fallback forms omit information and are used only if no preferred form fits.
type textForms struct{ preferred, fallback []string }

// parseForms splits text into forms. Forms are separated by "|", and the fallback forms follow "||".
func parseForms(text string) textForms {
	preferred, fallback, found := strings.Cut(text, "||")
	f := textForms{preferred: strings.Split(preferred, "|")}
	if found {
		f.fallback = strings.Split(fallback, "|")
	}
	return f
}

// all returns the preferred forms followed by the fallback forms.
func (f textForms) all() []string { return slices.Concat(f.preferred, f.fallback) }

// transform returns a copy of f in which change has been applied to every form.
func (f textForms) transform(change func(string) string) textForms {
	out := textForms{}
	for _, form := range f.preferred {
		out.preferred = append(out.preferred, change(form))
	}
	for _, form := range f.fallback {
		out.fallback = append(out.fallback, change(form))
	}
	return out
}

// withFallback returns f with an additional last-resort form.
func (f textForms) withFallback(last string) textForms {
	f.fallback = append(slices.Clip(f.fallback), last)
	return f
}

// fits reports whether a preferred form fits in w cells.
func (f textForms) fits(w int) bool { return look.Width(firstFit(w, f.preferred)) <= w }

// fit returns the longest form that fits in w cells, or else the shortest.
func (f textForms) fit(w int) string { return firstFit(w, f.all()) }

// shortest returns the shortest preferred form.
func (f textForms) shortest() string { return f.preferred[len(f.preferred)-1] }

// fitLabel formats a message and returns its longest form that fits in w cells, or else its shortest.
func (m *Moment) fitLabel(w int, key string, pairs ...string) string {
	return parseForms(m.label(key, pairs...)).fit(w)
}

// minWidth returns the width of the shortest form, including fallbacks.
func (f textForms) minWidth() int { return look.Width(f.fit(0)) }

// firstFit returns the first of forms that fits in w cells, or else the last.
func firstFit(w int, forms []string) string {
	for _, f := range forms {
		if look.Width(f) <= w {
			return f
		}
	}
	return forms[len(forms)-1]
}

// nodeName returns the display name of a node, or "" for NoNode.
func (m *Moment) nodeName(n trace.Node) string { return m.Trace().Name(n) }

// maxWidth returns the width of the widest text, capped at limit.
func maxWidth(limit int, texts ...string) int {
	w := 0
	for _, t := range texts {
		w = max(w, look.Width(t))
	}
	return min(w, limit)
}

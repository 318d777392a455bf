package page

import (
	"encoding/json"
	"html"
	"io"
	"maps"
	"slices"

	"lockstep/internal/i18n"
)

// An activityPage is a page that cannot work without the simulator, because the user makes every move.
type activityPage struct {
	template, style, script string

	title, about string   // in the display language
	data         any      // embedded as JSON
	pairs        []string // more placeholders of the template, each followed by its HTML
}

// A placement describes a page's position in a site. The zero value describes a page that stands alone.
type placement struct {
	home      string // URL of the index
	next      string // URL of the page to continue with, or ""
	languages string // HTML for the links to the page's translations
}

// write writes the page. Outside a site, it embeds the simulator and its translation.
func (p activityPage) write(w io.Writer, at placement) error {
	data, err := json.Marshal(p.data)
	if err != nil {
		return err
	}
	inSite := at.home != ""
	simulator := `"` + simulators[0] + `.js"`
	if !inSite {
		if simulator, err = simulatorJSON(simulators[0]); err != nil {
			return err
		}
	}
	return fillTemplate(w, p.template, p.style, p.script, simulatorPolicy, slices.Concat(p.pairs, []string{
		"{{title}}", html.EscapeString(p.title), "{{about}}", html.EscapeString(p.about), "{{data}}", string(data),
		"{{simulator}}", simulator, "{{translation}}", translationResource(inSite),
		"{{home}}", at.home, "{{next}}", at.next, "{{languages}}", at.languages})...)
}

// scriptMessages returns the messages that an activity's script needs: its own, and those for a failure to load.
func scriptMessages(own *i18n.Catalog) map[string]string {
	messages := maps.Clone(own.All())
	for _, key := range []string{"link.failed", "simulator.missing", "simulator.stopped"} {
		messages[key] = msg.All()[key]
	}
	return messages
}

// simulatorPolicy is what a page's Content Security Policy must add to run the simulator.
const simulatorPolicy = " 'strict-dynamic' 'wasm-unsafe-eval'; worker-src blob:"

// translationResource returns, as JSON, the translation that the simulator needs or the name of the site's file that
// holds it.
func translationResource(inSite bool) string {
	switch {
	case i18n.Language() == i18n.SourceLanguage:
		return "null"
	case inSite:
		return `"` + translationFile() + `"`
	}
	return translationJSON()
}

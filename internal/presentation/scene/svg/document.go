package svg

import (
	_ "embed"
	"fmt"
	"io"
	"strings"

	"lockstep/internal/i18n"
)

//go:embed style.css
var styleRules string

// palette holds the colors of pictures and pages.
var palette = []struct{ name, light, dark string }{
	{"ground", "#fcfcfa", "#15171a"},
	{"raised", "#f3f3ef", "#1e2125"},
	{"ink", "#1c1d20", "#e9e9e6"},
	{"faint", "#63656c", "#a0a3ab"},
	{"hair", "#d4d5d9", "#3b3f46"},
	{"holder", "#17743a", "#74d491"},
	{"waiter", "#835400", "#e7b95c"},
	{"note", "#95308a", "#e59add"},
	{"lit", "#f5c4ee", "#70306a"},
	{"bad", "#bf2626", "#ff9188"},
	{"mend", "#0b6478", "#6fd3e6"},
	{"voice", "#1b5fa6", "#86bdf6"},
}

func withDarkMode(light, dark string) string {
	return light + "@media (prefers-color-scheme: dark) {\n" + dark + "}\n"
}

// PageStyle returns the CSS for pictures inside an element of class "scene". It also defines the
// palette as custom properties for the rest of the page.
func PageStyle() string {
	var light, dark string
	for _, c := range palette {
		light += "--" + c.name + ": " + c.light + "; "
		dark += "--" + c.name + ": " + c.dark + "; "
	}
	return withDarkMode(":root { "+light+"}\n", ":root { "+dark+"}\n") + styleRules
}

// fileStyle returns the CSS for a standalone file. It inlines the colors, because not every SVG viewer supports custom
// properties.
func fileStyle() string {
	light, dark := styleRules, styleRules
	for _, c := range palette {
		light = strings.ReplaceAll(light, "var(--"+c.name+")", c.light)
		dark = strings.ReplaceAll(dark, "var(--"+c.name+")", c.dark)
	}
	return withDarkMode(light, dark)
}

// Panel is a picture with a heading.
type Panel struct {
	Title string
	Picture
}

// fileFormat is a standalone file. Its operands are the width, the height, the title and description, the CSS and the shapes.
const fileFormat = `<svg xmlns="http://www.w3.org/2000/svg" class="scene" role="img" width="%[1]d" height="%[2]d" viewBox="0 0 %[1]d %[2]d">
%[3]s<style>
%[4]s</style>
<rect class="backdrop" width="%[1]d" height="%[2]d" rx="12"/>
%[5]s</svg>
`

// Write writes an SVG file that shows the panels side by side.
func Write(w io.Writer, panels ...Panel) error {
	const padding, heading = 20, 48
	var body strings.Builder
	var titles, texts []string
	width, height := padding, 0
	for _, p := range panels {
		name := label{i18n.Text(p.Title), "strong heading", 24}.fit(float64(p.Width)).elementAt(point{float64(p.Width) / 2, -18})
		Element{Tag: "g", Attrs: attrs{"transform": fmt.Sprintf("translate(%d %d)", width, heading)},
			Children: append([]Element{name}, p.Shapes...)}.writeXML(&body)
		width += p.Width + padding
		height = max(height, heading+p.Height+padding/2)
		titles = append(titles, i18n.Text(p.Title))
		texts = append(texts, i18n.Text(p.Title)+": "+p.Text)
	}
	var head strings.Builder
	title(strings.Join(titles, " · ")).writeXML(&head)
	Element{Tag: "desc", Text: strings.Join(texts, " ")}.writeXML(&head)
	_, err := fmt.Fprintf(w, fileFormat, width, height, &head, fileStyle(), &body)
	return err
}

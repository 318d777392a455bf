package page

import (
	"fmt"
	"html"
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

// pathsHTML returns the index's list of learning paths, which link to the given lessons. It omits a path that has no
// lesson, because its activities need a terminal.
func pathsHTML(lessons []indexEntry) string {
	var b strings.Builder
	for _, path := range scenarios.Ways {
		if len(path.Lessons) == 0 {
			continue
		}
		title := msg.T("index.path", "title", i18n.Text(path.Title), "for", i18n.Text(path.For), "n", len(path.Lessons))
		fmt.Fprintf(&b, "<details><summary>%s</summary><ol>\n", html.EscapeString(title))
		for _, name := range path.Lessons {
			if i := slices.IndexFunc(lessons, func(e indexEntry) bool { return e.Name == name }); i >= 0 {
				fmt.Fprintf(&b, "<li><a href=\"%s\">%s</a></li>\n", html.EscapeString(lessons[i].File), html.EscapeString(i18n.Text(lessons[i].Title)))
			}
		}
		b.WriteString("</ol></details>\n")
	}
	return b.String()
}

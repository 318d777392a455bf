package page

import (
	"cmp"
	"fmt"
	"html"
	"slices"
	"strings"

	"lockstep/internal/course/catalog"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

// pathsHTML returns the index's list of learning paths, which link to the given entries. It omits the items that have
// no entry, and a path that has no other.
func pathsHTML(entries []indexEntry) string {
	var b strings.Builder
	for n, path := range catalog.LearningPaths {
		var items []string
		for _, key := range path.Items() {
			if i := slices.IndexFunc(entries, func(e indexEntry) bool { return cmp.Or(e.Key, e.Name) == key }); i >= 0 {
				items = append(items, fmt.Sprintf("<li data-item=\"%s\">%s</li>\n", html.EscapeString(key), entries[i].link(i18n.Text(entries[i].Title))))
			}
		}
		if items != nil {
			title := msg.T("index.path", "title", i18n.Text(path.Title), "for", i18n.Text(path.For), "n", len(items))
			fmt.Fprintf(&b, "<details data-path=\"%d\"><summary>%s</summary><ol>\n%s</ol></details>\n", n+1, html.EscapeString(title), strings.Join(items, ""))
		}
	}
	return b.String()
}

// nextOnPaths returns the page and title of the lesson that follows the given one on each learning path that has both.
// The paths are numbered from 1.
func nextOnPaths(lesson string) (map[int][2]string, error) {
	next := map[int][2]string{}
	for n, path := range catalog.LearningPaths {
		if name := path.After(lesson); name != "" {
			s, err := scenarios.Lesson(name)
			if err != nil {
				return nil, err
			}
			next[n+1] = [2]string{name + ".html", i18n.Text(s.Title)}
		}
	}
	return next, nil
}

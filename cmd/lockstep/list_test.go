package main

import (
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/internal/text/cells"
	"lockstep/scenarios"
)

func TestListColumnsAlign(t *testing.T) {
	lessons, err := loadLessons(scenarios.Names())
	if err != nil {
		t.Fatal(err)
	}
	for _, language := range i18n.Languages() {
		restore := i18n.Use(language)
		columns := map[[2]int]string{}
		for _, s := range lessons {
			var line strings.Builder
			newListColumns(lessons, tableWidth()).printEntry(&line, s)
			column := func(text string) int { return cells.Width(line.String()[:strings.LastIndex(line.String(), text)]) }
			tags := column(i18n.JoinItems(s.DisplayTags()...))
			title := strings.Index(line.String(), " "+i18n.Text(s.Title))
			columns[[2]int{title, tags}] = s.Name()
		}
		if len(columns) != 1 {
			t.Errorf("%s: titles and tags start in the columns %v", language, columns)
		}
		restore()
	}
}

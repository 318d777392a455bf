package tui

import (
	"os"
	"regexp"
	"testing"

	"lockstep/internal/i18n"
)

var (
	textBlock = regexp.MustCompile("(?s)```text\n.*?```")
	blankRows = regexp.MustCompile(`\n{3,}`) // they would only push the rest of a README down
)

// Each README shows the course's opening game, in its own language. make screens regenerates the screens.
func TestReadmeScreenIsUpToDate(t *testing.T) {
	for language, file := range map[string]string{"en": "../README.md", "zh": "../README.zh-CN.md"} {
		t.Run(language, func(t *testing.T) {
			defer i18n.Use(language)()
			launch := func(t *testing.T, d *driver) { d.App = startCourse(t, freshHome(t)).App }
			game := capture{title: "opening game", w: 80, h: 24, start: launch, keys: []string{"enter", "1", "2"}, want: []string{"100"}}
			screen := "```text\n" + blankRows.ReplaceAllString(game.screen(t), "\n\n") + "\n```"
			readme, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			if n := len(textBlock.FindAll(readme, -1)); n != 1 {
				t.Fatalf("%s has %d blocks marked as text, want one for the screen", file, n)
			}
			checkGolden(t, file, textBlock.ReplaceAllLiteral(readme, []byte(screen)))
		})
	}
}

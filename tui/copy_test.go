package tui

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
	"lockstep/internal/repotest/uitest"
)

func TestCopiedLinkComesWithItsCommand(t *testing.T) {
	defer i18n.Use(i18n.Language())()
	withoutSpaces := func(text string) string { return strings.Join(strings.Fields(text), "") }
	for _, c := range []struct {
		subcommand string
		open       func(*driver) tea.Cmd
		keys       []string
	}{
		{"play", (*driver).openLibrary, []string{"enter", "y"}},
		{"challenge", func(d *driver) tea.Cmd { return d.openChallenge("persistent") }, []string{"y"}},
		{"shell", func(d *driver) tea.Cmd { return d.openShell("lock", nil) }, []string{"l", "i", "n", "k", "enter"}},
	} {
		i18n.Use("en")
		d := startCourse(t, Options{NoQuiz: true})
		d.runCmd(c.open(d))
		d.expectAfter("", c.keys...)
		if d.copied == "" || !strings.Contains(d.openCopied, " "+c.subcommand+" ") || !strings.Contains(d.openCopied, d.copied) {
			t.Fatalf("%s: copied %q, to be opened with %q", c.subcommand, d.copied, d.openCopied)
		}
		for language, advice := range map[string]string{"en": "To open it, run:", "zh": "要打开它，请运行："} {
			i18n.Use(language)
			for _, width := range []int{60, 80} {
				d.send(tea.WindowSizeMsg{Width: width, Height: 24})
				if screen := uitest.Plain(d.View()); !strings.Contains(withoutSpaces(screen), withoutSpaces(advice+d.openCopied)) {
					t.Errorf("%s: no advice in:\n%s", c.subcommand, screen)
				}
			}
		}
	}
}

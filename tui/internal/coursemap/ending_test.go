package coursemap

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/lipgloss"
	"github.com/charmbracelet/x/ansi"

	"lockstep/internal/cmdline"
	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/tui/look"
	"lockstep/tui/player"
	"lockstep/tui/progress"
)

// atEnding returns the ending at 80×24 for a user who has written a lock, and the file of that lock.
func atEnding(t *testing.T) (m *Model, answer string) {
	t.Chdir(t.TempDir())
	var last *course.Item
	for _, it := range course.Items() {
		if it.Kind == course.Write {
			last = it
		}
	}
	const locks = "Users/Ann Lee/AppData/Roaming/lockstep/locks"
	answer = filepath.Join(locks, "exercise-"+last.Name, "mine.star")
	store := progress.Open("progress.json")
	err := errors.Join(os.MkdirAll(filepath.Dir(answer), 0o777), os.WriteFile(answer, nil, 0o666), store.Reach(last.Key(), progress.Solved))
	if err != nil {
		t.Fatal(err)
	}
	m = New(look.Lines(lipgloss.DefaultRenderer()), store, locks)
	m.SetSize(80, 24)
	m.page = endPage
	return m, answer
}

func TestEndingOnWindows(t *testing.T) {
	for _, shell := range cmdline.Cmd.Peers() {
		for _, language := range i18n.Languages() {
			t.Run(shell.String()+"/"+language, func(t *testing.T) {
				m, answer := atEnding(t)
				defer cmdline.Use(shell)()
				defer i18n.Use(language)()
				screen := ansi.Strip(m.View())
				t.Log(screen)
				text := strings.Join(strings.Fields(screen), " ")
				for _, want := range []string{shell.String(), `"` + answer + `"`, "zk://host:port", "WSL", "new --for python --blank", "Redis"} {
					if !strings.Contains(text, want) {
						t.Errorf("the ending lacks %s", want)
					}
				}
				if strings.Contains(text, "--on real") {
					t.Error("the ending offers local servers")
				}
				want := shell.Invocation("") + ` run "` + answer + `"`
				if copied := m.Update(tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune("y")})(); copied != player.Link(want) {
					t.Errorf("y copies %s, want %s", copied, want)
				}
			})
		}
	}
}

package player

import (
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/repotest/teatest"
)

// Every key returns at every position of a few short texts, and undo reverses what it has done.
func TestEveryKeyAtEveryPosition(t *testing.T) {
	commands := strings.Fields("esc ctrl+c ctrl+s ctrl+r ctrl+l ctrl+f ctrl+z ctrl+y f1 alt+enter alt+up alt+down " +
		"alt+s alt+r alt+U alt+Y alt+R alt+S alt+L alt+?")
	send := func(d *driver, name string, times int) {
		for range times {
			d.m.Update(teatest.Key(name))
		}
	}
	for _, text := range []string{"", " ", "a", " a b ", "\n \n", "锁\ne\u0301"} {
		d, _ := openEditable(t, "herd")
		d.press("E", "ctrl+end")
		for d.editorText() != "" {
			send(d, "ctrl+u", 1)
		}
		d.m.Update(tea.PasteMsg{Content: text})
		d.m.View()
		for _, key := range slices.DeleteFunc(slices.Clone(teatest.AllKeys()), func(k tea.KeyPressMsg) bool { return slices.Contains(commands, k.String()) }) {
			for position := range len([]rune(text)) + 1 {
				send(d, "ctrl+home", 1)
				send(d, "right", position)
				if d.m.Update(key); d.editorText() != text {
					send(d, "ctrl+z", 1)
				}
				if d.editorText() != text {
					t.Fatalf("%v at %d of %q, undone, gives %q", key, position, text, d.editorText())
				}
			}
		}
	}
}

func TestRunsOfDeletionsAreUndoneTogether(t *testing.T) {
	d, _ := openEditable(t, "herd")
	d.press("E", "ctrl+home", "down", "end")
	repeat := func(key string) (before string) {
		before = d.editorText()
		for range 10 {
			d.m.Update(teatest.Key(key))
		}
		return before
	}
	texts := []string{repeat("x"), repeat("backspace"), repeat("delete"), repeat("backspace")}
	d.press("left") // a move ends the run
	texts = append(texts, repeat("backspace"))
	for i, want := range slices.Backward(texts) {
		if got := d.press("ctrl+z").editorText(); got != want {
			t.Fatalf("undoing run %d gives\n%s\nwant\n%s", i+1, got, want)
		}
	}
}

func TestEditorHelpListsOnlyKeysThatWork(t *testing.T) {
	d, _ := openEditable(t, "herd") // which has no exercise
	d.m.SetSize(100, 50)
	d.press("E", "f1").expect("ctrl+s", "ctrl+z", "ctrl+c").expectAbsent("Twelve keys", "what if", "ctrl+l", "alt+z")
}

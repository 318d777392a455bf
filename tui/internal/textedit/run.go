package textedit

import (
	"strings"

	tea "charm.land/bubbletea/v2"
)

// A Run is a kind of edit that a user repeats for each character. Consecutive edits of one kind are undone together.
type Run int

const (
	NoRun            Run = iota // the edit is undone by itself
	typing                      // of one word
	deletingBackward            // one character at a time
	deletingForward
)

// RunOf returns the kind of run that a key starts or continues.
func RunOf(k tea.KeyPressMsg) Run {
	if strings.TrimSpace(k.Text) != "" {
		return typing
	}
	switch k.String() {
	case "backspace", "ctrl+h":
		return deletingBackward
	case "delete", "ctrl+d":
		return deletingForward
	}
	return NoRun
}

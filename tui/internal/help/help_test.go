package help

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
)

// Where letters are text, the help lists one of the twelve keys exactly if the screen binds it.
func TestTypedScreensListOnlyTheirOwnKeys(t *testing.T) {
	const w, h = 120, 60
	for _, screen := range keys.Screens() {
		if !screen.IsTyped {
			continue
		}
		var sheet Sheet
		sheet.Open()
		lines := sheet.Over(&look.Look{Signs: look.Unicode}, make([]string, h), w, screen, nil)
		var listed []string
		for _, line := range lines {
			_, row, _ := strings.Cut(line, "│ ")
			column, _, _ := strings.Cut(row, "  ")
			column, _, _ = strings.Cut(column, ",") // the way through the menu follows
			listed = append(listed, strings.Fields(column)...)
		}
		for _, b := range keys.Core {
			isBound := screen.ActionOf(b.Keys[0]) != keys.None
			if isListed := slices.Contains(listed, keys.InBar(b.Keys[0])); isListed != isBound {
				t.Errorf("%s: %s is listed: %v, and bound: %v", screen.Name, b.Keys[0], isListed, isBound)
			}
		}
	}
}

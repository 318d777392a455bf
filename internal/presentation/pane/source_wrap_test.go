package pane

import (
	"strings"
	"testing"
	"unicode/utf8"

	"lockstep/internal/course/board"
	"lockstep/internal/presentation/look"
)

func TestWrapCodeByCells(t *testing.T) {
	m := &Moment{Look: &look.Look{Signs: look.Unicode}}
	squeeze := strings.NewReplacer(" ", "").Replace
	for _, word := range []string{"服务器", "größe", "e\u0301", "👩‍💻", "a锁 ", "#"} {
		code, comment := `    create("`+strings.Repeat(word, 9)+`")  `, "# "+strings.Repeat(word, 30)
		for w := 12; w < 60; w++ {
			rows := m.wrapCode(code, comment, codeStyle{spans: board.Highlight(strings.TrimSpace(code))}, w)
			if squeeze(strings.Join(rows, "")) != squeeze(code+comment) {
				t.Fatalf("width %d loses text: %q", w, rows)
			}
			for _, row := range rows {
				if !utf8.ValidString(row) || look.Width(row) > w {
					t.Fatalf("width %d: bad row %q", w, row)
				}
			}
		}
	}
}

func TestWrapCodeKeepsPunctuationWithItsText(t *testing.T) {
	m := &Moment{Look: &look.Look{Signs: look.Unicode}}
	for w := 12; w < 40; w++ {
		for _, row := range m.wrapCode("", "# 见（abcdefghijklmnopqrstuvwxyz）。", codeStyle{}, w) {
			if row = strings.TrimSpace(row); strings.HasSuffix(row, "（") || strings.IndexAny(row, "）。") == 0 {
				t.Errorf("width %d: bad row %q", w, row)
			}
		}
	}
}

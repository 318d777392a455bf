package page

import (
	"fmt"
	"testing"
)

func TestMarkdownDecodesEscapesOutsideCode(t *testing.T) {
	got := fmt.Sprint(markdownElements("\\*a\\*&lt;b&gt;*R&amp;D*`\\*&amp;`"))
	if want := `[[p *a*<b> [em R&D] [code \*&amp;]]]`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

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

func TestMarkdownElements(t *testing.T) {
	for source, want := range map[string]string{
		"- *a*\n- **b**":                  "[[ul [li [em a]] [li [strong b]]]]",
		"1. a\n\n2. b":                    "[[ol [li [p a]] [li [p b]]]]",
		"`a\nb`":                          "[[p [code a b]]]",
		"<a@example.com>![b](c)<i>":       "[[p a@example.com b <i>]]",
		"[&#27;](&#x202e;)":               "[[p &#27;  &#x202e;]]",
		"| *a* |\n|---|":                  "[[pre | *a* |\n|---|]]",
		"```\n&amp;\n```":                 "[[pre &amp;\n]]",
		"<script>\nalert(1)\n</script>\n": "[[pre <script>\nalert(1)\n</script>\n]]",
		"[a]\n\n[a]: /b \"c\"":            `[[p a  /b] [pre [a]: /b "c"]]`,
	} {
		if got := fmt.Sprint(markdownElements(source)); got != want {
			t.Errorf("markdownElements(%q) = %q, want %q", source, got, want)
		}
	}
}

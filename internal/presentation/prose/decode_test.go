package prose

import (
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"
)

func TestDecode(t *testing.T) {
	for text, want := range map[string]string{
		`\*a\* snake\_case 1\.`:      "*a* snake_case 1.",
		`&lt;a&gt; R&amp;D &copy;`:   "<a> R&D ©",
		`&#38; &#x9501; &#X26;`:      "& 锁 &",
		`\&amp; &amp;lt; &#92;* \\*`: `&amp; &lt; \* \*`,
	} {
		if got := DecodeText(text); got != want {
			t.Errorf("Decode(%q) = %q, want %q", text, got, want)
		}
	}
}

func TestDecodeKeepsOtherText(t *testing.T) {
	for _, text := range []string{`C:\dir\锁\`, "R&D; & &; &amp &nosuch; &#; &#x; &#-1; &", "&#27; &#0; &#x202e; &#xd800; &#99999999999;"} {
		if got := DecodeText(text); got != text {
			t.Errorf("Decode(%q) = %q", text, got)
		}
	}
}

func FuzzDecode(f *testing.F) {
	f.Add(`\*锁 &amp; &#x1b;`)
	isPrintable := func(s string) bool { return utf8.ValidString(s) && !strings.ContainsFunc(s, unicode.IsControl) }
	f.Fuzz(func(t *testing.T, text string) {
		if got := DecodeText(text); isPrintable(text) && !isPrintable(got) {
			t.Errorf("Decode(%q) = %q", text, got)
		}
	})
}

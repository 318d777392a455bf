package textfile

import (
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/iotest"
	"unicode/utf8"
)

func TestDecode(t *testing.T) {
	for _, data := range []string{"a\n锁", "a\r\n锁", "a\r锁", "a\r\r\n锁", "\ufeffa\r\n锁",
		"\xff\xfea\x00\r\x00\n\x00\x01\x95", "\xfe\xff\x00a\x00\n\x95\x01"} {
		if got := Decode(data); got != "a\n锁" || Check(got) != nil {
			t.Errorf("Decode(%q) = %q, %v", data, got, Check(got))
		}
	}
}

func TestDecodeMarksInvalidUTF16(t *testing.T) {
	for data, want := range map[string]string{"\xff\xfea\x00b": "a\ufffd", "\xff\xfe\x00\xd8a\x00": "\ufffda"} {
		if got := Decode(data); got != want {
			t.Errorf("Decode(%q) = %q, want %q", data, got, want)
		}
	}
}

func TestCheck(t *testing.T) {
	for data, want := range map[string]string{
		"a\r\n# \xcb\xf8": "2:3: invalid UTF-8",
		"a\x00b\x00":      "1:2: unexpected NUL",
		"\ufeffa\r# \xe9": "2:3: invalid UTF-8",
		"锁\x1b[0m":        "1:2: control character U+001B",
	} {
		p := Check(Decode(data))
		if p == nil || !strings.HasPrefix(fmt.Sprintf("%d:%d: %s", p.Line, p.Column, p.Message), want) {
			t.Errorf("%q: got %v, want %s", data, p, want)
		}
	}
}

func FuzzDecode(f *testing.F) {
	f.Add("\xff\xfea\x00\r\x00")
	f.Add("\ufeff\ufeffa\r\n")
	f.Fuzz(func(t *testing.T, data string) {
		text := Decode(data)
		if Check(text) == nil && (!utf8.ValidString(text) || strings.ContainsAny(text, "\r\x1b\ufeff")) {
			t.Errorf("accepted %q", text)
		}
	})
}

// readLines returns the lines of data, which arrives one byte at a time, joined with LF.
func readLines(data string, limit int) (string, error) {
	var all []string
	for lines := NewLines(iotest.OneByteReader(strings.NewReader(data)), limit); ; {
		line, err := lines.Next()
		all = append(all, line)
		if err != nil {
			return strings.Join(all, "\n"), err
		}
	}
}

func TestLines(t *testing.T) {
	for _, data := range []string{"a\n上", "a\r\n上", "a\r上", "\ufeffa\r\n上", "\xff\xfea\x00\r\x00\n\x00\x0a\x4e", "\xfe\xff\x00a\x00\n\x4e\x0a"} {
		if got, err := readLines(data, 10); got != "a\n上" || err != io.EOF {
			t.Errorf("%q: got %q, %v", data, got, err)
		}
	}
	for data, want := range map[string]string{"a\r\n# \xcb\xf8": "2:3: invalid UTF-8", "a\x00\n\x00": "1:2: unexpected NUL"} {
		if _, err := readLines(data, 10); !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", data, err, want)
		}
	}
	if got, err := readLines("abc上上\nd", 4); got != "abc\xe4\nd" || err != io.EOF {
		t.Errorf("a long line: got %q, %v", got, err)
	}
}

func TestLinesDoesNotReadAhead(t *testing.T) {
	for _, data := range []string{"\n", "a\r", "?\n", "\r\n", "\ufeff\n", "\xff\xfea\x00\r\x00"} {
		more := iotest.ErrReader(io.ErrNoProgress)
		if _, err := NewLines(io.MultiReader(strings.NewReader(data), more), 10).Next(); err != nil {
			t.Errorf("%q: %v", data, err)
		}
	}
}

func FuzzLines(f *testing.F) {
	f.Add("\xff\xfea\x00\r\x00\n\x00")
	f.Add("a\r\rb\r\n")
	f.Fuzz(func(t *testing.T, data string) {
		got, err := readLines(data, 3*len(data)+1) // one byte can decode to U+FFFD
		want := Decode(data)
		words := func(text string) string { return strings.Join(strings.Fields(text), " ") }
		if Check(want) == nil && (err != io.EOF || words(got) != words(want)) {
			t.Errorf("got %q, %v; a file gives %q", got, err, want)
		}
	})
}

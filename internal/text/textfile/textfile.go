// Package textfile decodes text files in the encodings that editors commonly use, and diagnoses stray characters. The
// readers of scenarios, recipes and shell input share it.
package textfile

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"lockstep/internal/text/termtext"
)

// newDecoder returns the decoder of files and streams. It passes invalid UTF-8 through, so that [CheckEncoding] can
// locate it. It replaces invalid UTF-16 with U+FFFD.
func newDecoder() transform.Transformer { return unicode.BOMOverride(transform.Nop) }

var newlines = strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n")

// Decode converts UTF-8, or UTF-16 with a byte order mark, to UTF-8 with LF line endings and no byte order mark.
// It never guesses: bytes in other encodings are left for [Check] to report.
func Decode(data string) string {
	text, _, _ := transform.String(newDecoder(), data) // the decoder accepts any bytes
	return newlines.Replace(text)
}

// Problem describes text that a file must not contain. Line and Column are 1-based.
type Problem struct {
	Line, Column int
	Message      string
}

func (p *Problem) Error() string { return fmt.Sprintf("%d:%d: %s", p.Line, p.Column, p.Message) }

// Check returns the first problem that it finds in decoded text: an unsupported encoding, a leading Markdown code
// fence, or a control character. It returns nil if there is none.
func Check(text string) *Problem {
	if p := CheckEncoding(text); p != nil {
		return p
	}
	if rest := strings.TrimLeft(text, " \t\n"); strings.HasPrefix(rest, "```") {
		return problemAt(text, len(text)-len(rest), "the file starts with a Markdown code fence; delete the ``` lines")
	}
	if what, i := termtext.FindUnprintable(text); what != "" {
		r, _ := utf8.DecodeRuneInString(text[i:])
		return problemAt(text, i, fmt.Sprintf("control character %U is not allowed; delete it", r))
	}
	return nil
}

// CheckEncoding returns the first sign that decoded text was in an unsupported encoding, or nil if there is none.
func CheckEncoding(text string) *Problem {
	for i, r := range text {
		switch {
		case r == 0:
			return problemAt(text, i, "unexpected NUL byte (the file may be binary, or UTF-16 without a byte order mark); save the file as UTF-8")
		case r == utf8.RuneError && !strings.HasPrefix(text[i:], string(r)):
			return problemAt(text, i, "invalid UTF-8 (the file may be encoded as GBK or Windows-1252); save the file as UTF-8")
		}
	}
	return nil
}

func problemAt(text string, offset int, message string) *Problem {
	before := text[:offset]
	line := before[strings.LastIndexByte(before, '\n')+1:]
	return &Problem{1 + strings.Count(before, "\n"), 1 + utf8.RuneCountInString(line), message}
}

// ExpandTabs replaces each tab with four spaces.
func ExpandTabs(text string) string { return strings.ReplaceAll(text, "\t", "    ") }

// HasExt reports whether name ends in one of the extensions, ignoring case.
func HasExt(name string, exts ...string) bool {
	return slices.ContainsFunc(exts, func(ext string) bool { return strings.EqualFold(filepath.Ext(name), ext) })
}

// TrimExt removes the extension of name if it is one of exts, ignoring case.
func TrimExt(name string, exts ...string) string {
	if HasExt(name, exts...) {
		return strings.TrimSuffix(name, filepath.Ext(name))
	}
	return name
}

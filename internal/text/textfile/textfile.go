// Package textfile decodes text files in the encodings that editors commonly use, and diagnoses stray characters. The
// readers of scenarios, recipes and shell input share it. It is intended for Lockstep's own use.
package textfile

import (
	"encoding/binary"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"lockstep/trace"
)

// The byte order marks of UTF-16.
const (
	littleEndianBOM = "\xff\xfe"
	bigEndianBOM    = "\xfe\xff"
)

var newlines = strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n")

// Decode converts UTF-8, or UTF-16 with a byte order mark, to UTF-8 with LF line endings
// and no byte order mark. It never guesses: bytes in other encodings are left for [Check]
// to report. Decoding twice gives the same result as decoding once.
func Decode(data string) string {
	switch {
	case strings.HasPrefix(data, littleEndianBOM):
		data = fromUTF16([]byte(data), binary.LittleEndian)
	case strings.HasPrefix(data, bigEndianBOM):
		data = fromUTF16([]byte(data), binary.BigEndian)
	}
	if !utf8.ValidString(data) {
		return data
	}
	return newlines.Replace(strings.TrimLeft(data, "\ufeff"))
}

// fromUTF16 converts UTF-16 to UTF-8. It returns data unchanged if it is not valid UTF-16.
func fromUTF16(data []byte, order binary.ByteOrder) string {
	units := make([]uint16, len(data)/2)
	for i := range units {
		units[i] = order.Uint16(data[2*i:])
	}
	runes := utf16.Decode(units)
	if len(data)%2 != 0 || !slices.Equal(utf16.Encode(runes), units) {
		return string(data)
	}
	return string(runes)
}

// Problem describes text that a file must not contain. Line and Column are 1-based.
type Problem struct {
	Line, Column int
	Message      string
}

// Check returns the first problem that it finds in decoded text: an unsupported encoding, a leading Markdown code
// fence, or a control character. It returns nil if there is none.
func Check(text string) *Problem {
	if p := checkEncoding(text); p != nil {
		return p
	}
	if rest := strings.TrimLeft(text, " \t\n"); strings.HasPrefix(rest, "```") {
		return problemAt(text, len(text)-len(rest), "the file starts with a Markdown code fence; delete the ``` lines")
	}
	if what, i := trace.FindUnprintable(text); what != "" {
		r, _ := utf8.DecodeRuneInString(text[i:])
		return problemAt(text, i, fmt.Sprintf("control character %U is not allowed; delete it", r))
	}
	return nil
}

func checkEncoding(text string) *Problem {
	if strings.HasPrefix(text, littleEndianBOM) || strings.HasPrefix(text, bigEndianBOM) { // Decode has rejected it
		return problemAt(text, 0, "invalid UTF-16 (the file may be truncated, or mix encodings); save the file as UTF-8")
	}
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

package prose

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/util"
)

// This file decodes the text of Markdown nodes, which goldmark's parser leaves as it is written.

// NodeText returns the text of a node. Text in a code span is not decoded.
func NodeText(n *ast.Text, source []byte) string {
	if n.IsRaw() {
		return string(n.Value(source))
	}
	return DecodeText(string(n.Value(source)))
}

// DecodeText replaces backslash escapes and character references, such as \* and &amp;. It makes one pass, so the result of
// one is never part of another.
func DecodeText(text string) string {
	var decoded strings.Builder
	for text != "" {
		value, length := decodeFirst(text)
		decoded.WriteString(value)
		text = text[length:]
	}
	return decoded.String()
}

// decodeFirst returns the value and the length of the escape, reference or byte at the start of text.
func decodeFirst(text string) (value string, length int) {
	const maxReference = len("&CounterClockwiseContourIntegral;")
	switch {
	case text[0] == '\\' && len(text) > 1 && util.IsPunct(text[1]):
		return text[1:2], 2
	case text[0] == '&':
		name, _, isClosed := strings.Cut(text[1:min(len(text), maxReference)], ";")
		if value := resolve(name); isClosed && isVisible(value) {
			return value, len(name) + len("&;")
		}
	}
	return text[:1], 1
}

// resolve returns the characters that a reference such as "amp", "#38" or "#x26" names, or "".
func resolve(name string) string {
	digits, isNumber := strings.CutPrefix(strings.ToLower(name), "#")
	if !isNumber {
		if entity, ok := util.LookUpHTML5EntityByName(name); ok {
			return string(entity.Characters)
		}
		return ""
	}
	base := 10
	if hex, ok := strings.CutPrefix(digits, "x"); ok {
		digits = hex
		base = 16
	}
	code, err := strconv.ParseUint(digits, base, 31)
	if err != nil || !utf8.ValidRune(rune(code)) {
		return ""
	}
	return string(rune(code))
}

// isVisible reports whether a reference may be replaced by value. One that names a control or formatting character stays
// as it is written, because such a character could alter or hide the text around it.
func isVisible(value string) bool {
	return value != "" && !strings.ContainsFunc(value, func(r rune) bool { return !unicode.IsGraphic(r) })
}

package prose

import (
	"regexp"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/text"
)

var escapeOrReference = regexp.MustCompile(`\\[[:punct:]]|&#?[[:alnum:]]+;`)

// DecodeText replaces backslash escapes and character references, such as \* and &amp;. Unlike the Value methods of
// goldmark, it leaves a reference to an invalid, control or formatting character as it is written, because such a character
// could alter or hide the text around it.
func DecodeText(markdown string) string {
	return escapeOrReference.ReplaceAllStringFunc(markdown, func(written string) string {
		decoded := string(text.NewDecoder().Decode([]byte(written)))
		if strings.ContainsFunc(decoded, isUnprintable) {
			return written
		}
		return decoded
	})
}

func isUnprintable(r rune) bool { return r == unicode.ReplacementChar || !unicode.IsGraphic(r) }

// Verbatim returns the text of a block that is not formatted: code, HTML, a link definition or a table. For any
// other node, ok is false.
func Verbatim(n ast.Node, source []byte) (content string, ok bool) {
	switch n := n.(type) {
	case *ast.CodeBlock:
		return n.Value.Str(source), true
	case *ast.HTMLBlock:
		return n.Value.Str(source), true
	case *ast.LinkReferenceDefinition:
		content = "[" + n.Label.Str(source) + "]: " + n.Destination.Str(source)
		if !n.Title.IsEmpty() {
			content += ` "` + n.Title.Str(source) + `"`
		}
		return content, true
	case *ast.Paragraph:
		if lines := text.NewLines(n.Source()).Str(source); strings.HasPrefix(lines, "|") {
			return lines, true
		}
	}
	return "", false
}

// Package prose renders Markdown lesson text for the terminal, in color where available. [DecodeText] and [Verbatim] serve
// any renderer of Markdown.
package prose

import (
	"fmt"
	"strings"

	"github.com/charmbracelet/x/ansi"
	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/parser"

	"lockstep/internal/presentation/look"
	"lockstep/internal/text/cells"
	"lockstep/internal/text/termtext"
)

// Text renders Markdown. It caches the last result and renders again only if the source, the width or the look changes.
type Text struct {
	look *look.Look

	source string
	width  int
	drawn  look.Look // the value of look, which changes when the terminal describes itself
	lines  []string
}

// New returns a Text that renders with l.
func New(l *look.Look) *Text { return &Text{look: l} }

// Draw renders source as lines of at most w cells.
func (t *Text) Draw(source string, w int) []string {
	if source == t.source && w == t.width && *t.look == t.drawn {
		return t.lines
	}
	t.source, t.width, t.lines = source, w, nil
	t.drawn = *t.look
	if w > 0 {
		r := renderer{look: t.look, source: []byte(t.look.Transliterate(source))}
		t.lines = r.blocks(parser.New().Parse(r.source), w)
	}
	for i, line := range t.lines {
		t.lines[i] = cells.Truncate(line, w, "") // a wide character overflows if w is 1
	}
	return t.lines
}

// A renderer holds the state for rendering one Markdown document.
type renderer struct {
	look   *look.Look
	source []byte
}

// blocks renders the children of parent. Blank lines separate paragraphs, but not the items of a tight list.
func (r *renderer) blocks(parent ast.Node, w int) (lines []string) {
	for n := parent.FirstChild(); n != nil; n = n.NextSibling() {
		if lines != nil && n.(ast.BlockNode).HasBlankPreviousLines() || n.PreviousSibling() != nil && parent.Kind() == ast.KindDocument {
			lines = append(lines, "")
		}
		lines = append(lines, r.block(n, w)...)
	}
	return lines
}

func (r *renderer) block(n ast.Node, w int) (lines []string) {
	if content, ok := Verbatim(n, r.source); ok {
		for l := range strings.SplitSeq(strings.TrimSuffix(content, "\n"), "\n") {
			lines = append(lines, cells.Truncate("  "+l, w, ""))
		}
		return lines
	}
	switch n := n.(type) {
	case *ast.List:
		return r.blocks(n, w)
	case *ast.ListItem:
		mark := "• "
		if list := n.Parent().(*ast.List); list.IsOrdered() {
			number := list.Start
			for before := n.PreviousSibling(); before != nil; before = before.PreviousSibling() {
				number++
			}
			mark = fmt.Sprintf("%d. ", number)
		} else if r.look.Signs == look.ASCII {
			mark = "- "
		}
		return r.indented(mark, strings.Repeat(" ", look.Width(mark)), n, w)
	case *ast.Blockquote:
		return r.indented("| ", "| ", n, w)
	case *ast.ThematicBreak:
		return []string{strings.Repeat("-", min(w, 8))}
	case *ast.Heading:
		return look.Wrap(r.inline(n, r.style(look.Voice).Bold()), w)
	}
	return look.Wrap(r.inline(n, nil), w)
}

// indented renders the children of n, with firstPrefix before the first line and restPrefix before the others. It omits
// the prefixes if they leave no room.
func (r *renderer) indented(firstPrefix, restPrefix string, n ast.Node, w int) []string {
	if look.Width(firstPrefix) >= w {
		return r.blocks(n, w)
	}
	lines := r.blocks(n, w-look.Width(firstPrefix))
	for i := range lines {
		lines[i] = strings.TrimRight(firstPrefix+lines[i], " ")
		firstPrefix = restPrefix
	}
	return lines
}

// inline renders the inline content of parent in style s.
func (r *renderer) inline(parent ast.Node, s ansi.Style) string {
	var b strings.Builder
	for n := parent.FirstChild(); n != nil; n = n.NextSibling() {
		switch n := n.(type) {
		case *ast.Text:
			b.WriteString(r.paint(s, r.look.Transliterate(DecodeText(n.Value.Str(r.source)))))
			if n.HardLineBreak() {
				b.WriteByte('\n')
			} else if n.SoftLineBreak() {
				b.WriteString(r.paint(s, " "))
			}
		case *ast.Emphasis:
			b.WriteString(r.inline(n, s.Italic(true)))
		case *ast.Strong:
			b.WriteString(r.inline(n, s.Bold()))
		case *ast.CodeSpan:
			code := r.paint(r.style(look.Voice), n.Value.Value(r.source))
			if !r.look.Styled() {
				code = "`" + code + "`"
			}
			b.WriteString(code)
		case *ast.AutoLink:
			b.WriteString(r.paint(s.Underline(true), n.Label.Value(r.source)))
		case *ast.RawHTML:
			b.WriteString(r.paint(s, n.Value.Value(r.source)))
		case *ast.Link:
			b.WriteString(r.inline(n, s) + " " + r.paint(s.Underline(true), DecodeText(n.Destination.Str(r.source))))
		default:
			b.WriteString(r.inline(n, s))
		}
	}
	return b.String()
}

// style returns the style that sets the color of role.
func (r *renderer) style(role look.Role) ansi.Style {
	if c := r.look.Colour(role); c != "" {
		return ansi.Style{"38;5;" + c}
	}
	return nil
}

func (r *renderer) paint(s ansi.Style, content string) string {
	if s == nil || content == "" || !r.look.Styled() {
		return content
	}
	return termtext.Style(strings.Join(s, ";")) + content + termtext.Reset
}

// Package prose renders Markdown lesson text for the terminal, in colour where available.
package prose

import (
	"fmt"
	"strings"

	"github.com/charmbracelet/x/ansi"
	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/text"

	"lockstep/tui/look"
)

// Text draws Markdown, and keeps what it drew last: a lesson is drawn again only for another width or another
// text.
type Text struct {
	look *look.Look

	source string
	w      int
	lines  []string
}

func New(l *look.Look) *Text { return &Text{look: l} }

// Draw breaks a text into lines of at most w cells.
func (t *Text) Draw(source string, w int) []string {
	if source == t.source && w == t.w {
		return t.lines
	}
	t.source, t.w, t.lines = source, w, nil
	if w > 0 {
		p := page{look: t.look, source: []byte(t.look.Spell(source))}
		t.lines = p.blocks(goldmark.DefaultParser().Parse(text.NewReader(p.source)), w)
	}
	for i, line := range t.lines {
		t.lines[i] = ansi.Truncate(line, w, "") // a wide character cannot be wrapped into one cell
	}
	return t.lines
}

// page is a text that is being drawn.
type page struct {
	look   *look.Look
	source []byte
}

// blocks draws what is in a block, with empty lines between paragraphs, and none within a list that has none.
func (p *page) blocks(in ast.Node, w int) (lines []string) {
	for n := in.FirstChild(); n != nil; n = n.NextSibling() {
		if lines != nil && n.HasBlankPreviousLines() || n.PreviousSibling() != nil && in.Kind() == ast.KindDocument {
			lines = append(lines, "")
		}
		lines = append(lines, p.block(n, w)...)
	}
	return lines
}

func (p *page) block(n ast.Node, w int) (lines []string) {
	switch n := n.(type) {
	case *ast.List:
		return p.blocks(n, w)
	case *ast.ListItem:
		mark := "• "
		if list := n.Parent().(*ast.List); list.IsOrdered() {
			place := list.Start
			for before := n.PreviousSibling(); before != nil; before = before.PreviousSibling() {
				place++
			}
			mark = fmt.Sprintf("%d. ", place)
		} else if p.look.Signs == look.ASCII {
			mark = "- "
		}
		return p.indented(mark, strings.Repeat(" ", look.Width(mark)), n, w)
	case *ast.Blockquote:
		return p.indented("| ", "| ", n, w)
	case *ast.ThematicBreak:
		return []string{strings.Repeat("-", min(w, 8))}
	case *ast.Heading:
		return look.Wrap(p.inline(n, p.style(look.Voice).Bold()), w)
	case *ast.Paragraph, *ast.TextBlock:
		if !strings.HasPrefix(string(n.Lines().Value(p.source)), "|") { // a table is drawn as it is written
			return look.Wrap(p.inline(n, nil), w)
		}
	}
	for _, l := range strings.Split(strings.TrimSuffix(string(n.Lines().Value(p.source)), "\n"), "\n") {
		lines = append(lines, ansi.Truncate("  "+l, w, ""))
	}
	return lines
}

// indented draws a block with something before its first line, and before all others. Where that leaves no room, it is left out.
func (p *page) indented(first, others string, n ast.Node, w int) []string {
	if look.Width(first) >= w {
		return p.blocks(n, w)
	}
	lines := p.blocks(n, w-look.Width(first))
	for i := range lines {
		lines[i] = strings.TrimRight(first+lines[i], " ")
		first = others
	}
	return lines
}

// inline draws the words of a block.
func (p *page) inline(in ast.Node, s ansi.Style) string {
	var b strings.Builder
	for n := in.FirstChild(); n != nil; n = n.NextSibling() {
		switch n := n.(type) {
		case *ast.Text:
			b.WriteString(p.paint(s, string(n.Value(p.source))))
			if n.HardLineBreak() {
				b.WriteByte('\n')
			} else if n.SoftLineBreak() {
				b.WriteString(p.paint(s, " "))
			}
		case *ast.String:
			b.WriteString(p.paint(s, string(n.Value)))
		case *ast.Emphasis:
			if n.Level == 1 {
				b.WriteString(p.inline(n, s.Italic(true)))
			} else {
				b.WriteString(p.inline(n, s.Bold()))
			}
		case *ast.CodeSpan:
			code := p.inline(n, p.style(look.Voice))
			if !p.look.Styled() {
				code = "`" + code + "`"
			}
			b.WriteString(code)
		case *ast.AutoLink:
			b.WriteString(p.paint(s.Underline(true), string(n.URL(p.source))))
		case *ast.RawHTML:
			b.WriteString(p.paint(s, string(n.Segments.Value(p.source))))
		case *ast.Link:
			b.WriteString(p.inline(n, s) + " " + p.paint(s.Underline(true), string(n.Destination)))
		default:
			b.WriteString(p.inline(n, s))
		}
	}
	return b.String()
}

// style is that of a role's colour.
func (p *page) style(r look.Role) ansi.Style {
	if c := p.look.Colour(r); c != "" {
		return ansi.Style{"38;5;" + c}
	}
	return nil
}

func (p *page) paint(s ansi.Style, words string) string {
	if s == nil || words == "" || !p.look.Styled() {
		return words
	}
	return s.Styled(words)
}

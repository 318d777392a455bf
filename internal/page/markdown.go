package page

import (
	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer/html"

	"lockstep/internal/presentation/prose"
)

// markdownElements converts Markdown into the tree from which a page builds DOM elements: strings, and lists that start
// with a tag name. Only the tags named in this file are produced, regardless of the input.
func markdownElements(source string) []any {
	p := []byte(source)
	return childElements(parser.New().Parse(p), p)
}

func childElements(parent ast.Node, source []byte) (all []any) {
	for n := parent.FirstChild(); n != nil; n = n.NextSibling() {
		element := "p"
		switch n := n.(type) {
		case *ast.Text:
			content := prose.DecodeText(n.Value.Str(source))
			if n.SoftLineBreak() || n.HardLineBreak() {
				content += " "
			}
			all = append(all, content)
			continue
		case *ast.CodeSpan:
			all = append(all, []any{"code", n.Value.Value(source)})
			continue
		case *ast.AutoLink:
			all = append(all, n.Label.Value(source))
			continue
		case *ast.RawHTML:
			all = append(all, n.Value.Value(source))
			continue
		case *ast.Link:
			all = append(append(all, childElements(n, source)...), " "+prose.DecodeText(n.Destination.Str(source)))
			continue
		case *ast.Emphasis:
			element = "em"
		case *ast.Strong:
			element = "strong"
		case *ast.List:
			element = "ul"
			if n.IsOrdered() {
				element = "ol"
			}
		case *ast.ListItem:
			element = "li"
		case *ast.Heading:
			element = "h3"
		case *ast.Blockquote:
			element = "blockquote"
		case *ast.ThematicBreak:
			element = "hr"
		case *ast.Paragraph:
			if html.IsInTightBlock(n) {
				all = append(all, childElements(n, source)...)
				continue
			}
		case *ast.Image: // keep its alternative text
			all = append(all, childElements(n, source)...)
			continue
		}
		if content, ok := prose.Verbatim(n, source); ok {
			all = append(all, []any{"pre", content})
			continue
		}
		all = append(all, append([]any{element}, childElements(n, source)...))
	}
	return all
}

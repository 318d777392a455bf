package page

import (
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/text"

	"lockstep/internal/presentation/prose"
)

// markdownElements converts Markdown into the tree from which a page builds DOM elements: strings, and lists that start
// with a tag name. Only the tags named in this file are produced, regardless of the input.
func markdownElements(source string) []any {
	p := []byte(source)
	return childElements(goldmark.DefaultParser().Parse(text.NewReader(p)), p)
}

func childElements(parent ast.Node, source []byte) (all []any) {
	for n := parent.FirstChild(); n != nil; n = n.NextSibling() {
		element := ""
		switch n := n.(type) {
		case *ast.Text:
			content := prose.NodeText(n, source)
			if n.SoftLineBreak() || n.HardLineBreak() {
				content += " "
			}
			all = append(all, content)
			continue
		case *ast.String:
			all = append(all, string(n.Value))
			continue
		case *ast.AutoLink:
			all = append(all, string(n.URL(source)))
			continue
		case *ast.RawHTML:
			all = append(all, string(n.Segments.Value(source)))
			continue
		case *ast.Link:
			all = append(append(all, childElements(n, source)...), " "+prose.DecodeText(string(n.Destination)))
			continue
		case *ast.Emphasis:
			element = []string{"em", "strong"}[min(n.Level, 2)-1]
		case *ast.List:
			element = "ul"
			if n.IsOrdered() {
				element = "ol"
			}
		case *ast.CodeSpan:
			element = "code"
		case *ast.ListItem:
			element = "li"
		case *ast.Heading:
			element = "h3"
		case *ast.Blockquote:
			element = "blockquote"
		case *ast.ThematicBreak:
			element = "hr"
		case *ast.TextBlock:
			all = append(all, childElements(n, source)...)
			continue
		}
		if element == "" && n.Type() == ast.TypeInline { // an image: keep its alternative text
			all = append(all, childElements(n, source)...)
			continue
		}
		if element == "" { // a paragraph, or verbatim text such as code or a table
			raw := string(n.Lines().Value(source))
			if _, ok := n.(*ast.Paragraph); !ok || strings.HasPrefix(raw, "|") {
				all = append(all, []any{"pre", raw})
				continue
			}
			element = "p"
		}
		all = append(all, append([]any{element}, childElements(n, source)...))
	}
	return all
}

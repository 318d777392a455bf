package scenarios

import (
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/text/textfile"
	"lockstep/scenarios/internal/expression"
	"lockstep/scenarios/internal/yamltree"
)

// maxExpandedBytes limits the total amount of text that expressions produce.
const maxExpandedBytes = 1 << 20

// text parses a string, substitutes the values of its {{expressions}}, and removes trailing newlines.
func (b *binder) text(n *yamltree.Node) string { return b.expand(n, false) }

// narration is like text. A lesson's totals appear beside those of its picture, so they get the same thousands separators.
func (b *binder) narration(n *yamltree.Node) string { return b.expand(n, b.isLesson) }

func (b *binder) expand(n *yamltree.Node, groupsDigits bool) string {
	var out strings.Builder
	for before, src := range b.splitTemplate(n) {
		out.WriteString(before)
		if src == nil {
			break
		}
		v, ok := b.eval(*src)
		if !ok {
			continue
		}
		formatted := expression.Format(v)
		isWord := strings.HasSuffix(before, " ") // and not the end of a name, such as c1000
		if number, isInt := v.(int); isInt && isWord && groupsDigits {
			formatted = story.Thousands(number)
		}
		if b.namesUnknownTick(*src) {
			formatted = unknownTick
		}
		b.expandedBytes += len(formatted)
		if b.expandedBytes > maxExpandedBytes {
			b.reportIfTaken(n, fmt.Sprintf("expressions produce too much text (the limit is %d MiB)", maxExpandedBytes>>20), "")
			break
		}
		out.WriteString(formatted)
	}
	return strings.TrimRight(out.String(), "\n")
}

// splitTemplate yields each {{expression}} in a string with the literal text before it. The last pair has the remaining
// text and a nil expression.
func (b *binder) splitTemplate(n *yamltree.Node) iter.Seq2[string, *exprSource] {
	return func(yield func(string, *exprSource) bool) {
		if n == nil || !b.checkText(n) {
			return
		}
		text := n.Text
		if n.Block {
			text = textfile.ExpandTabs(text)
		}
		before, rest, found := strings.Cut(text, "{{")
		for found {
			inside, after, closed := strings.Cut(rest, "}}")
			if !closed {
				b.reportAt(b.source.Locate(n, "{{"+strings.SplitN(inside, "\n", 2)[0]), `unclosed "{{"`, `"}}" after the expression`)
				break
			}
			if !yield(before, templateExpr(n, inside)) {
				return
			}
			before, rest, found = strings.Cut(after, "{{")
		}
		yield(before, nil)
	}
}

// templateExpr returns the exprSource for one {{expression}} in the scalar n, given the text between the braces.
func templateExpr(n *yamltree.Node, inside string) *exprSource {
	text := strings.TrimSpace(inside)
	before, after, _ := strings.Cut(inside, text)
	return &exprSource{n, "{{" + before, text, after + "}}"}
}

// A template is a string whose {{expressions}} refer to results, and so are evaluated after the run.
type template struct {
	parts  []templatePart
	params map[string]any
}

type templatePart struct {
	prefix  string
	formula *expression.Formula // nil in the last part
}

// template compiles a string whose expressions refer to the results of a run.
func (b *binder) template(n *yamltree.Node) template {
	t := b.templateIn(n, b.results)
	t.params = b.plan.Params
	return t
}

// templateIn compiles a string whose expressions use the names of a scope.
func (b *binder) templateIn(n *yamltree.Node, in expression.Scope) (t template) {
	for before, src := range b.splitTemplate(n) {
		p := templatePart{prefix: before}
		if src != nil {
			p.formula, _ = b.formula(*src, in)
		}
		t.parts = append(t.parts, p)
	}
	return t
}

// values evaluates and formats the template's expressions for the given results. An expression that fails yields its
// error message.
func (t template) values(results map[string]any) []string {
	values := []string{}
	for _, p := range t.parts {
		if p.formula == nil {
			continue
		}
		v, err := p.formula.Eval(results, t.params)
		if err != nil {
			v = err.Error()
		}
		values = append(values, expression.Format(v))
	}
	return values
}

// countNames are the results that count messages. Another number may be a token or an amount, whose digits are not grouped.
var countNames = []string{"requests", "failed", "watch_events", "in_vain", "messages", "peer_messages", "pings"}

// groupCounts returns a copy of the template's values in which the counts of messages have thousands separators.
func (t template) groupCounts(values []string) []string {
	isCount := func(name string) bool { return slices.Contains(countNames, name) }
	values = slices.Clone(values)
	for i, p := range t.parts {
		if i >= len(values) || p.formula == nil {
			break
		}
		if n, err := strconv.Atoi(values[i]); err == nil && slices.ContainsFunc(p.formula.Names, isCount) {
			values[i] = story.Thousands(n)
		}
	}
	return values
}

// render returns the template's text with values[i] in place of expression i, right-aligned to widths[i] characters. It
// returns "" if values is nil.
func (t template) render(values []string, widths []int) string {
	if values == nil {
		return ""
	}
	var out strings.Builder
	for i, p := range t.parts {
		out.WriteString(p.prefix)
		if i < len(values) {
			fmt.Fprintf(&out, "%*s", widths[i], values[i])
		}
	}
	return strings.TrimRight(out.String(), "\n ")
}

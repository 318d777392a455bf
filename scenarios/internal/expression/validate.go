package expression

import (
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"

	"lockstep/internal/text/mistake"
)

// An exprValidator walks an expression, collects the names that it uses, and rejects constructs that scenarios do not
// allow.
type exprValidator struct {
	Scope
	names       []string
	fields      []string
	usesMissing bool
	err         *Error // the leftmost error
}

// unsupportedSyntax returns a description of n if expressions do not support it, and "" otherwise.
func unsupportedSyntax(n ast.Node) string {
	switch n := n.(type) {
	case *ast.NilNode:
		return "nil"
	case *ast.BytesNode:
		return "byte strings"
	case *ast.ChainNode:
		return "optional chaining (?.)"
	case *ast.VariableDeclaratorNode:
		return "variables (let)"
	case *ast.SequenceNode:
		return "sequences (;)"
	case *ast.MapNode, *ast.PairNode:
		return "maps"
	case *ast.BinaryNode:
		switch n.Operator {
		case "..", "matches", "??":
			return "the operator " + n.Operator
		}
	case *ast.MemberNode:
		if n.Optional {
			return "optional chaining (?.)"
		}
	case *ast.CallNode:
		if _, ok := n.Callee.(*ast.IdentifierNode); !ok {
			return "method calls"
		}
	}
	return ""
}

// Visit implements ast.Visitor. Children are visited first, so a function's name is seen before the call.
func (v *exprValidator) Visit(ptr *ast.Node) {
	n := *ptr
	if feature := unsupportedSyntax(n); feature != "" {
		v.report(n, "expressions do not support "+feature, "", "")
		return
	}
	switch n := n.(type) {
	case *ast.IdentifierNode:
		if _, declared := v.Lookup(n.Value); !declared {
			if word := strings.ToLower(n.Value); word == "true" || word == "false" {
				ast.Patch(ptr, &ast.BoolNode{Value: word == "true"})
				return
			}
			n.Value = strings.ReplaceAll(n.Value, hyphenMask, "-")
		}
		v.checkName(n)
	case *ast.MemberNode:
		v.checkMember(n)
		if field, ok := n.Property.(*ast.StringNode); ok {
			v.fields = append(v.fields, field.Value)
		}
	case *ast.BuiltinNode:
		if !slices.Contains(Functions, n.Name) {
			v.reportUndefined(n, "", n.Name, Functions)
		}
		for _, argument := range n.Arguments {
			if p, ok := argument.(*ast.PredicateNode); ok && containsPredicate(p.Node) {
				v.report(p, "predicates cannot be nested", "", "")
			}
		}
	}
}

func containsPredicate(n ast.Node) bool {
	return ast.Find(n, func(n ast.Node) bool { _, ok := n.(*ast.PredicateNode); return ok }) != nil
}

func (v *exprValidator) checkName(n *ast.IdentifierNode) {
	if slices.Contains(Functions, n.Value) {
		return
	}
	switch _, ok := v.Lookup(n.Value); {
	case ok:
		if !slices.Contains(v.names, n.Value) {
			v.names = append(v.names, n.Value)
		}
	case v.Incomplete || v.Missing[n.Value]:
		v.usesMissing = true
	case slices.Contains(v.Results, n.Value):
		v.report(n, n.Value+" is not available until the run ends", v.ResultHint, "")
	default:
		v.reportUndefined(n, "", n.Value, v.Scope.names())
	}
}

// checkMember reports an error if n selects a member that its variable does not have. The check is needed because
// expr-lang returns zero for a missing map key.
func (v *exprValidator) checkMember(n *ast.MemberNode) {
	base, ok := n.Node.(*ast.IdentifierNode)
	if !ok {
		return
	}
	property, ok := n.Property.(*ast.StringNode)
	if !ok {
		return
	}
	value, _ := v.Lookup(base.Value)
	members := Members(value)
	if len(members) > 0 && !slices.Contains(members, property.Value) {
		v.reportUndefined(property, base.Value+".", property.Value, members)
	}
}

// Members returns the member names that an expression can select from v: the keys of a map, or the "expr" tags of a
// struct's fields.
func Members(v any) []string {
	var names []string
	switch t := reflect.TypeOf(v); {
	case t == nil:
	case t.Kind() == reflect.Map:
		for _, k := range reflect.ValueOf(v).MapKeys() {
			names = append(names, k.String())
		}
		slices.Sort(names)
	case t.Kind() == reflect.Struct:
		for _, f := range reflect.VisibleFields(t) {
			if tag := f.Tag.Get("expr"); tag != "" {
				names = append(names, tag)
			}
		}
	}
	return names
}

func (v *exprValidator) reportUndefined(n ast.Node, prefix, name string, candidates []string) {
	expected := ""
	if len(candidates) > 0 {
		expected = mistake.Either(candidates)
	}
	v.report(n, "undefined: "+prefix+name, expected, mistake.Nearest(name, candidates))
}

func (v *exprValidator) report(n ast.Node, found, expected, suggestion string) {
	if at := n.Location().From; v.err == nil || at < v.err.Offset {
		v.err = &Error{at, found, expected, suggestion}
	}
}

// hyphenMask replaces the hyphens in a name while an expression is parsed. Unicode classifies this character as a
// letter, so worker-1 stays one identifier and every position stays the same.
const hyphenMask = "\u02c9"

var stringOrName = regexp.MustCompile(`"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|` + "`[^`]*`" + `|\.[\pL\p{Nd}_]+|[\pL\p{Nd}_][\pL\p{Nd}_-]*`)

// maskHyphens replaces the hyphens of the declared names in an expression with hyphenMask. It prefers the longest
// matching name, and leaves the remaining hyphens as minus signs.
func (s Scope) maskHyphens(text string) string {
	if !strings.Contains(text, "-") {
		return text
	}
	return stringOrName.ReplaceAllStringFunc(text, func(word string) string {
		if strings.ContainsAny(word[:1], "\"'`.") {
			return word
		}
		var terms []string
		for parts := strings.Split(word, "-"); len(parts) > 0; {
			n := min(len(parts), 32)
			for ; n > 1; n-- {
				name := strings.Join(parts[:n], "-")
				if _, ok := s.Lookup(name); ok || s.Missing[name] {
					break
				}
			}
			terms, parts = append(terms, strings.Join(parts[:n], hyphenMask)), parts[n:]
		}
		return strings.Join(terms, "-")
	})
}

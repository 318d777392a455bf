package main

import (
	"go/ast"
	"go/token"
	"regexp"
	"strconv"
	"strings"
)

// This file turns a Go string expression into a pattern. The name of each placeholder says what may stand in its place;
// see i18n.Diagnostic.

// patternOf returns the pattern of a literal or a concatenation. If it is a format, args are its arguments, as far as they
// are known.
func patternOf(e ast.Expr, args []ast.Expr) string { return replaceVerbs(formatOf(e), args) }

// formatOf returns the text of a literal or a concatenation, with a placeholder for each other operand.
func formatOf(e ast.Expr) string {
	var b strings.Builder
	for _, operand := range operandsOf(e) {
		if text, ok := stringValue(operand); ok {
			b.WriteString(text)
		} else {
			b.WriteString(placeholderFor(operand, 's'))
		}
	}
	return b.String()
}

// operandsOf returns the parts of a concatenation, or e itself.
func operandsOf(e ast.Expr) []ast.Expr {
	if sum, ok := ast.Unparen(e).(*ast.BinaryExpr); ok && sum.Op == token.ADD {
		return append(operandsOf(sum.X), operandsOf(sum.Y)...)
	}
	return []ast.Expr{e}
}

func stringValue(e ast.Expr) (string, bool) {
	literal, ok := e.(*ast.BasicLit)
	if !ok || literal.Kind != token.STRING {
		return "", false
	}
	text, err := strconv.Unquote(literal.Value)
	return text, err == nil
}

// verb matches a verb of package fmt. Its groups are the index of the argument, and the letter.
var verb = regexp.MustCompile(`%[+#]?[\d.]*(?:\[(\d+)\])?([a-zA-Z%])`)

func isFormat(e ast.Expr) bool { return verb.MatchString(formatOf(e)) }

func replaceVerbs(format string, args []ast.Expr) string {
	next := 0
	return verb.ReplaceAllStringFunc(format, func(text string) string {
		groups := verb.FindStringSubmatch(text)
		letter := groups[2][0]
		if letter == '%' {
			return "%"
		}
		if index, err := strconv.Atoi(groups[1]); err == nil {
			next = index - 1
		}
		var arg ast.Expr
		if next < len(args) {
			arg = args[next]
		}
		next++
		return placeholderFor(arg, letter)
	})
}

// placeholderFor returns the placeholder for a value that is formatted with a verb.
func placeholderFor(value ast.Expr, verb byte) string {
	call, isCall := value.(*ast.CallExpr)
	variable, isVariable := value.(*ast.Ident)
	switch {
	case strings.IndexByte("dgfxbcU", verb) >= 0:
		return "{word}"
	case verb == 'q', isCall && strings.EqualFold(calleeName(call), "quote"):
		return "{quoted}"
	case isCall && calleeName(call) == "Either":
		return "{choices}"
	case isVariable && isKindName(variable.Name):
		return "{kind}"
	}
	return "{text}"
}

// calleeName returns the name of a called function or method, without its package or receiver.
func calleeName(call *ast.CallExpr) string {
	switch function := call.Fun.(type) {
	case *ast.Ident:
		return function.Name
	case *ast.SelectorExpr:
		return function.Sel.Name
	}
	return ""
}

// openEnds adds a placeholder to each end of a pattern at which the source evidently attaches more text. It also marks the
// text after "expected" as a possible list.
func openEnds(pattern string) string {
	if strings.IndexAny(pattern, " ,;") == 0 {
		pattern = "{text}" + pattern
	}
	if strings.HasSuffix(pattern, " ") {
		pattern += "{text}"
	}
	return expectedText.ReplaceAllString(pattern, "expected {choices}")
}

var expectedText = regexp.MustCompile(`\bexpected \{text\}`)

// numberPlaceholders makes the names of placeholders unique, as in {text}, {text2}.
func numberPlaceholders(pattern string) string {
	counts := map[string]int{}
	return placeholderPattern.ReplaceAllStringFunc(pattern, func(placeholder string) string {
		counts[placeholder]++
		if counts[placeholder] == 1 {
			return placeholder
		}
		return strings.TrimSuffix(placeholder, "}") + strconv.Itoa(counts[placeholder]) + "}"
	})
}

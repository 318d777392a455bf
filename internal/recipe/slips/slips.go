// Package slips finds valid code that cannot do what its author meant: a comparison whose result cannot vary, a
// statement without effect, and a loop that can never repeat.
//
// A note is shown even on a lock that passes, so it must hold in every run. Whatever the package cannot prove from the
// source, it leaves alone.
package slips

import (
	"slices"
	"strings"

	"go.starlark.net/resolve"
	"go.starlark.net/syntax"

	"lockstep/internal/i18n"
	"lockstep/internal/recipe/instrument"
)

var messages = i18n.Area("recipe")

// A File is a resolved recipe file.
type File struct {
	Tree *syntax.File
	Text string

	IsZooKeeper bool // the results of other services' built-ins are unknown here
	CoercesSQL  bool // comparisons convert their operands, so values of different types may be equal
	IsAlone     bool // no other file of the recipe can read or assign a field of "my"
}

// A Note describes one slip.
type Note struct {
	At      syntax.Position
	Clauses []string // in English; see i18n.Diagnostic
	Fix     string   // replaces the line, including its indentation; "" unless the correction is certain
}

// Find returns the notes on a file, in the order of their lines.
func Find(f File) []Note {
	c := newChecker(f)
	for _, stmt := range f.Tree.Stmts {
		if def, ok := stmt.(*syntax.DefStmt); ok {
			c.checkFunction(def)
		}
	}
	slices.SortStableFunc(c.notes, func(a, b Note) int { return int(a.At.Line - b.At.Line) })
	return c.notes
}

type checker struct {
	File
	*variables
	lines    []string
	function *syntax.DefStmt // the top-level function that is being checked
	notes    []Note
}

func newChecker(f File) *checker {
	return &checker{File: f, variables: findVariables(f.Tree), lines: strings.Split(f.Text, "\n")}
}

func (c *checker) checkFunction(def *syntax.DefStmt) {
	c.function = def
	syntax.Walk(def, func(n syntax.Node) bool {
		for _, block := range blocksOf(n) {
			c.checkReachable(block)
		}
		for _, operand := range c.dataOperands(n) {
			c.checkCalled(operand)
		}
		switch n := n.(type) {
		case *syntax.BinaryExpr:
			c.checkComparison(n)
		case *syntax.CallExpr:
			c.checkCallee(n)
		case *syntax.ExprStmt:
			c.checkDiscarded(n.X)
		case *syntax.AssignStmt:
			c.checkRead(n)
		case *syntax.WhileStmt:
			c.checkRepeats(n.While, n.Body)
		case *syntax.ForStmt:
			c.checkRepeats(n.For, n.Body)
		}
		return true
	})
}

func (c *checker) note(at syntax.Position, fix string, clauses ...string) {
	clauses = slices.DeleteFunc(clauses, func(clause string) bool { return clause == "" })
	c.notes = append(c.notes, Note{At: at, Clauses: clauses, Fix: fix})
}

// builtinName returns the name of the predeclared function or constant to which e refers, or "".
func builtinName(e syntax.Expr) string {
	id, ok := instrument.Unparen(e).(*syntax.Ident)
	if !ok {
		return ""
	}
	if scope := scopeOf(id); scope == resolve.Predeclared || scope == resolve.Universal {
		return id.Name
	}
	return ""
}

func scopeOf(id *syntax.Ident) resolve.Scope {
	if b, ok := id.Binding.(*resolve.Binding); ok {
		return b.Scope
	}
	return resolve.Undefined
}

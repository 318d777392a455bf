package recipe

import (
	"slices"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/recipe/instrument"
	"lockstep/internal/text/mistake"
	"lockstep/zk"
)

// A name that starts with a slash is not relative to the lock's znode. That is right for a znode that the lock keeps
// elsewhere, so this file warns only if the rest of the recipe looks for the same znode below the lock's.

// A znodeName is an argument that names a znode.
type znodeName struct {
	at       syntax.Position
	function string
	// pattern is the name, with unknownText for each part that is not constant.
	pattern    string
	sequential bool
}

const unknownText = "…"

// isAtRoot reports whether the name is that of a child of the root, such as "/lock-".
func (n znodeName) isAtRoot() bool { return strings.LastIndex(n.pattern, "/") == 0 && n.pattern != "/" }

func (n znodeName) isCreated() bool { return n.function == "create" }

func (n znodeName) isListed() bool { return slices.Contains(listingBuiltins, n.function) }

var (
	listingBuiltins = []string{"children", "get_children", "watch_children"}
	znodeBuiltins   = append([]string{"create", "delete", "exists", "get", "set", "watch", "watch_data"}, listingBuiltins...)
)

// slashWarnings returns a warning for each name whose leading slash seems to be a mistake.
func (m *module) slashWarnings(assigned assignments) (all []*mistake.Error) {
	if !m.asSlipsFile(true).IsAlone || m.mentionsField("create") {
		return nil // another file or a transaction may create the znodes
	}
	names := m.znodeNames(assigned)
	for _, n := range names {
		if n.isAtRoot() && !n.isListed() && isMeantAsRelative(n, names) {
			all = append(all, m.warningAt(n.at, "warning.slash"))
		}
	}
	return all
}

// isMeantAsRelative reports whether the other names of a file show that a name at the root belongs below the lock's znode.
func isMeantAsRelative(n znodeName, all []znodeName) bool {
	has := func(matches func(znodeName) bool) bool { return slices.ContainsFunc(all, matches) }
	listsLock := has(func(o znodeName) bool { return o.isListed() && o.pattern == "" })
	listsOther := has(func(o znodeName) bool { return o.isListed() && o.pattern != "" })
	createsAtRoot := has(func(o znodeName) bool { return o.isCreated() && o.isAtRoot() })
	createsElsewhere := has(func(o znodeName) bool { return o.isCreated() && !o.isAtRoot() })
	queuesElsewhere := has(func(o znodeName) bool { return o.sequential && !o.isAtRoot() })
	switch {
	case !strings.Contains(n.pattern, unknownText) && has(func(o znodeName) bool { return o.pattern == n.pattern[1:] }):
		return true // the file spells one name in both ways
	case listsOther:
		return false
	case n.isCreated():
		return n.sequential && listsLock && !queuesElsewhere // the queue would always be empty
	}
	return n.pattern == "/"+unknownText && createsElsewhere && !createsAtRoot
}

// znodeNames returns the names that the file passes to built-ins. The pattern of an omitted name is "".
func (m *module) znodeNames(assigned assignments) (names []znodeName) {
	syntax.Walk(m.tree, func(n syntax.Node) bool {
		call, ok := n.(*syntax.CallExpr)
		if !ok {
			return true
		}
		b, _ := m.callee(call)
		if b == nil || !slices.Contains(znodeBuiltins, b.name) {
			return true
		}
		args := m.argumentsOf(call, b.name)
		mode, _ := m.constantValue(args["mode"]).(znodeMode)
		name := znodeName{function: b.name, sequential: zk.Mode(mode).IsSequential() || isIdent(args["sequence"], "True")}
		isLock := args["name"] == nil || variableKey(args["name"]) == "lock"
		if !isLock {
			name.at = syntax.Start(args["name"])
			name.pattern = m.namePattern(args["name"], assigned)
		}
		names = append(names, name)
		return true
	})
	return names
}

// namePattern returns the pattern of a name. It follows a variable with one source, but not the variables in that source.
func (m *module) namePattern(e syntax.Expr, assigned assignments) string {
	e = instrument.Unparen(e)
	if text, ok := m.constantValue(e).(starlark.String); ok {
		return string(text)
	}
	if variableKey(e) == "lock" {
		return "/" + unknownText + "/" // a path of any depth
	}
	if sources := assigned[variableKey(e)]; len(sources) == 1 && sources[0] != nil {
		return m.namePattern(sources[0], nil)
	}
	switch operation, _ := e.(*syntax.BinaryExpr); {
	case operation == nil:
	case operation.Op == syntax.PLUS:
		return m.namePattern(operation.X, assigned) + m.namePattern(operation.Y, assigned)
	case operation.Op == syntax.PERCENT:
		return strings.NewReplacer("%s", unknownText, "%d", unknownText).Replace(m.namePattern(operation.X, assigned))
	}
	return unknownText
}

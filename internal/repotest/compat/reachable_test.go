package compat

import (
	"go/types"
	"reflect"
	"strings"
	"testing"

	"golang.org/x/exp/apidiff"
)

// internalChanges returns the incompatible changes to the internal types that a released signature leads to. Users cannot name
// such a type, but they can use its exported fields and methods, which apidiff does not compare.
func internalChanges(released, current *apidiff.Module) []string {
	scopes := map[string]*types.Scope{}
	for _, p := range current.Packages {
		scopes[p.Path()] = p.Scope()
	}
	w := typeWalk{seen: map[string]bool{}}
	for _, p := range released.Packages {
		scope := scopes[p.Path()]
		for _, name := range p.Scope().Names() {
			if old := p.Scope().Lookup(name); old.Exported() && scope != nil && scope.Lookup(name) != nil {
				w.compare("", old.Type(), scope.Lookup(name).Type())
			}
		}
	}
	return w.changes
}

// A typeWalk follows a released type and its current version side by side, so the names of internal types do not matter.
type typeWalk struct {
	seen    map[string]bool // released defined types
	changes []string
}

// report records a change to a member of an internal type. member is "" for anything else, which is left to apidiff.
func (w *typeWalk) report(member, change string) {
	if member != "" {
		w.changes = append(w.changes, member+": "+change)
	}
}

func (w *typeWalk) compare(member string, old, current types.Type) {
	old, current = types.Unalias(old), types.Unalias(current)
	if !haveSameShape(old, current) {
		w.report(member, "changed from "+old.String()+" to "+current.String())
		return
	}
	switch old := old.(type) {
	case *types.Named:
		w.compareNamed(old, current.(*types.Named))
	case *types.Struct:
		w.compareMembers(member, old, current)
	}
	currentParts := componentsOf(current)
	for i, part := range componentsOf(old) {
		w.compare(member, part, currentParts[i])
	}
}

func (w *typeWalk) compareNamed(old, current *types.Named) {
	if !isOwnType(old) || w.seen[old.String()] {
		return
	}
	w.seen[old.String()] = true
	name := ""
	if isInternal(old.Obj().Pkg().Path()) {
		name = old.String()
	}
	w.compareMembers(name, old, current)
	w.compare(name, old.Underlying(), current.Underlying())
}

// compareMembers compares the fields of a struct type, or the methods of a defined type. Both include promoted ones.
func (w *typeWalk) compareMembers(owner string, old, current types.Type) {
	for _, m := range exportedMembers(old) {
		member := ""
		if owner != "" {
			member = owner + "." + m.Name()
		}
		if now, _, _ := types.LookupFieldOrMethod(current, true, nil, m.Name()); now == nil {
			w.report(member, "removed")
		} else {
			w.compare(member, m.Type(), now.Type())
		}
	}
}

func exportedMembers(t types.Type) (members []types.Object) {
	if s, ok := t.(*types.Struct); ok {
		for f := range s.Fields() {
			if f.Exported() {
				members = append(members, f)
			} else if f.Embedded() {
				members = append(members, exportedMembers(f.Type().Underlying())...)
			}
		}
		return members
	}
	if !types.IsInterface(t) {
		t = types.NewPointer(t)
	}
	for m := range types.NewMethodSet(t).Methods() {
		if m.Obj().Exported() {
			members = append(members, m.Obj())
		}
	}
	return members
}

func isOwnType(t *types.Named) bool {
	return t.Obj().Pkg() != nil && strings.HasPrefix(t.Obj().Pkg().Path(), module+"/")
}

// haveSameShape reports whether two types differ at most in their components and members.
func haveSameShape(a, b types.Type) bool {
	if reflect.TypeOf(a) != reflect.TypeOf(b) || len(componentsOf(a)) != len(componentsOf(b)) {
		return false
	}
	switch a := a.(type) {
	case *types.Basic:
		return types.Identical(a, b)
	case *types.Named:
		return isOwnType(a) || a.Obj().Name() == b.(*types.Named).Obj().Name()
	}
	return true
}

// componentsOf returns the element, key, parameter and result types of t, or its type arguments.
func componentsOf(t types.Type) (parts []types.Type) {
	switch t := t.(type) {
	case *types.Map:
		return []types.Type{t.Key(), t.Elem()}
	case interface{ Elem() types.Type }:
		return []types.Type{t.Elem()}
	case *types.Signature:
		return []types.Type{t.Params(), t.Results()}
	case *types.Tuple:
		for v := range t.Variables() {
			parts = append(parts, v.Type())
		}
	case *types.Named:
		for arg := range t.TypeArgs().Types() {
			parts = append(parts, arg)
		}
	}
	return parts
}

func TestReleasedAPIDetectsChangesToInternalTypes(t *testing.T) {
	const (
		user     = `import "lockstep/internal/x"; type Finding struct{}; func (*Finding) Board() *x.Run { return nil }`
		original = "type Run struct{ Title string; Moves []Move; cache int }; type Move struct{ Line int }; " +
			"func (*Run) Close() {}; type Unreachable struct{ Size int }"
	)
	released := compile(t, "internal/x", original, "a", user)
	for _, c := range []struct{ name, old, new, want string }{
		{"field removed", "Title string;", "", "Run.Title: removed"},
		{"nested field removed", "Line int", "", "Move.Line: removed"},
		{"field retyped", "Line int", "Line string", "Move.Line: changed from int to string"},
		{"method removed", "Close", "close", "Run.Close: removed"},
		{"field added", "Line int", "Line, Column int", ""},
		{"unexported field removed", "cache int", "", ""},
		{"unreachable field removed", "Size int", "", ""},
		{"nested type renamed", "Move; cache int }; type Move", "Step }; type Step", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			current := compile(t, "internal/x", strings.Replace(original, c.old, c.new, 1), "a", user)
			got := strings.Join(incompatibleChanges(released, current), "\n")
			if !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

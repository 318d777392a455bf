package compat

import (
	"cmp"
	"go/types"
	"maps"
	"slices"
	"strings"
	"testing"

	"golang.org/x/exp/apidiff"
)

// newNamesFile lists the names exported since the last release, each with the reason why users need it.
const newNamesFile = "testdata/new-names.txt"

// exportedNames returns every name that a user of m can write, such as "trace.Event" and "trace.Event.At". Unlike
// apidiff, it follows aliases into internal packages, whose fields and methods are then just as public.
func exportedNames(m *apidiff.Module) map[string]bool {
	names := map[string]bool{}
	for _, p := range m.Packages {
		for _, name := range p.Scope().Names() {
			obj := p.Scope().Lookup(name)
			if !obj.Exported() {
				continue
			}
			name = strings.TrimPrefix(p.Path(), module+"/") + "." + name
			names[name] = true
			if _, isType := obj.(*types.TypeName); isType {
				for _, member := range members(obj.Type()) {
					names[name+"."+member] = true
				}
			}
		}
	}
	return names
}

// members returns the exported fields and methods of a type, including promoted ones.
func members(t types.Type) (names []string) {
	receiver := t
	if !types.IsInterface(t) {
		receiver = types.NewPointer(t)
	}
	for m := range types.NewMethodSet(receiver).Methods() {
		if m.Obj().Exported() {
			names = append(names, m.Obj().Name())
		}
	}
	return append(names, fields(t, map[*types.Struct]bool{})...)
}

func fields(t types.Type, seen map[*types.Struct]bool) (names []string) {
	if pointer, ok := t.Underlying().(*types.Pointer); ok {
		t = pointer.Elem()
	}
	s, ok := t.Underlying().(*types.Struct)
	if !ok || seen[s] {
		return nil
	}
	seen[s] = true
	for f := range s.Fields() {
		if f.Exported() {
			names = append(names, f.Name())
		}
		if f.Embedded() {
			names = append(names, fields(f.Type(), seen)...)
		}
	}
	return names
}

// nameProblems compares the exported names of two modules. list is the text of newNamesFile.
func nameProblems(released, current *apidiff.Module, list string) (problems []string) {
	before, now, listed := exportedNames(released), exportedNames(current), map[string]bool{}
	for line := range strings.Lines(list) {
		words := strings.Fields(line)
		if len(words) == 0 || strings.HasPrefix(words[0], "#") {
			continue
		}
		name := words[0]
		listed[name] = true
		if len(words) == 1 {
			problems = append(problems, name+": listed in "+newNamesFile+" without a reason")
		} else if before[name] || !now[name] {
			problems = append(problems, name+": listed in "+newNamesFile+", but not a new name")
		}
	}
	for _, name := range slices.Sorted(maps.Keys(now)) {
		if !before[name] && !listed[name] {
			problems = append(problems, name+": newly exported; unexport it, make it internal, or say in "+newNamesFile+" why users need it")
		}
	}
	for _, name := range slices.Sorted(maps.Keys(before)) {
		if !now[name] {
			problems = append(problems, name+": no longer exported")
		}
	}
	return problems
}

func TestReleasedAPIDetectsNewNames(t *testing.T) {
	const (
		internal = "type Conn struct{ ID int }; "
		public   = `import "lockstep/internal/x"; type Conn = x.Conn; type base struct{}; type Server struct{ *base }; `
	)
	released := compile(t, "internal/x", internal, "a", public, "b", "")
	for _, c := range []struct{ name, internal, a, b, list, want string }{
		{name: "unexported", a: "func helper() {}; func (Server) close() {}"},
		{name: "internal", internal: internal + "func Dial() {}"},
		{name: "function", a: "func New() {}", want: "a.New: newly exported"},
		{name: "other package", b: "const Max = 1", want: "b.Max: newly exported"},
		{name: "method", a: "func (*Server) Close() {}", want: "a.Server.Close: newly exported"},
		{name: "promoted method", a: "func (*base) Close() {}", want: "a.Server.Close: newly exported"},
		{name: "field behind an alias", internal: "type Conn struct{ ID, Port int }", want: "a.Conn.Port: newly exported"},
		{name: "field removed behind an alias", internal: "type Conn struct{}", want: "a.Conn.ID: no longer exported"},
		{name: "listed", a: "func New() {}", list: "# Comment\n\na.New Tests need a server.\n"},
		{name: "field of a listed type", a: "type T struct{ N int }", list: "a.T A reason.", want: "a.T.N: newly exported"},
		{name: "no reason", a: "func New() {}", list: "a.New\n", want: "without a reason"},
		{name: "stale entry", list: "a.Server A reason.", want: "not a new name"},
	} {
		t.Run(c.name, func(t *testing.T) {
			current := compile(t, "internal/x", cmp.Or(c.internal, internal), "a", public+c.a, "b", c.b)
			got := strings.Join(nameProblems(released, current, c.list), "\n")
			if !strings.Contains(got, c.want) || c.want == "" && got != "" {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

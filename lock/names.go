package lock

import (
	"math"
	"slices"
	"strings"

	"go.starlark.net/starlark"
)

// listing is a list of children as the client gave it. It is good until the process asks for another, or waits: then the
// client uses its memory again.
type listing struct {
	l    *Lock
	list []string
	old  bool
}

// names are those of children. By number they stand in order, but they are sorted only if somebody looks at all of them:
// how many there are, the first, and the one before another are found in one pass.
type names struct {
	opaque
	*listing
	number bool // only those to which the server has appended one, in order
	series
	sorted []string

	// What is known without sorting.
	size   int    // how many there are; −1: they are not counted
	first  string // the lowest
	sought string // the last one that was looked for,
	at     int    // and its place; −1: it is not there
	before string // who is at the place before
}

func byNumber(l *Lock, _ *starlark.Thread, a arguments) (starlark.Value, error) {
	n := &names{number: true, series: seriesOf(string(a.of(1).(starlark.String))), size: -1}
	if from, ok := a.of(0).(*names); ok {
		n.listing = from.listing
		return n, nil
	}
	n.listing = &listing{l: l}
	for v := range starlark.Elements(a.of(0).(*starlark.List)) {
		s, ok := v.(starlark.String)
		if !ok {
			return nil, problem("by_number needs a list of strings, but the list contains %s", shown(v))
		}
		n.list = append(n.list, string(s))
	}
	return n, nil
}

func (*names) String() string { return "children()" }
func (*names) Type() string   { return "list of children" }

// fresh halts a script that goes on with an old list.
func (n *names) fresh() {
	if n.old {
		l := n.l
		l.env.Halt(l.recipe.fault(here(l.main), problem("this list of children is stale; call children() again after waiting, or keep a copy with list(…)")))
	}
}

// look counts the names, and finds the lowest, where one of them stands, and who is before it.
func (n *names) look(sought string) {
	n.fresh()
	own, there := n.rank(sought)
	size, at, lower, first, before := 0, -1, 0, "", ""
	lowest, nearest := rank{head: math.MaxUint64}, rank{}
	series := n.series
	for _, name := range n.list {
		r, ok := series.rank(name)
		if !ok {
			continue
		}
		size++
		if lowest.above(r) {
			first, lowest = name, r
		}
		switch {
		case !there || r.above(own):
		case r == own:
			if name == sought {
				at = 0
			}
		default:
			if lower++; before == "" || r.above(nearest) {
				before, nearest = name, r
			}
		}
	}
	if at == 0 {
		at = lower
	}
	n.sought, n.size, n.at, n.first, n.before = sought, size, at, first, before
}

// all are the names, in order.
func (n *names) all() []string {
	n.fresh()
	if !n.number {
		return n.list
	}
	if n.sorted == nil {
		n.sorted = slices.DeleteFunc(slices.Clone(n.list), func(s string) bool { _, ok := n.rank(s); return !ok })
		slices.SortFunc(n.sorted, func(a, b string) int {
			x, _ := n.rank(a)
			y, _ := n.rank(b)
			switch {
			case x.above(y):
				return 1
			case y.above(x):
				return -1
			}
			return strings.Compare(a, b)
		})
	}
	return n.sorted
}

func (n *names) Len() int {
	n.fresh()
	if !n.number {
		return len(n.list)
	}
	if n.size < 0 {
		n.look("")
	}
	return n.size
}

func (n *names) Truth() starlark.Bool { return n.Len() > 0 }

func (n *names) Index(i int) starlark.Value {
	switch {
	case n.number && i == 0:
		return starlark.String(n.first)
	case n.number && i == n.at-1:
		return starlark.String(n.before)
	}
	return starlark.String(n.all()[i])
}

func (n *names) Slice(start, end, step int) starlark.Value {
	var list []starlark.Value
	for i := start; (end-i)*step > 0; i += step {
		list = append(list, starlark.String(n.all()[i]))
	}
	return starlark.NewList(list)
}

func (n *names) Iterate() starlark.Iterator { return &nameIterator{slices.Clone(n.all())} }

type nameIterator struct{ left []string }

func (it *nameIterator) Next(p *starlark.Value) bool {
	if len(it.left) == 0 {
		return false
	}
	*p, it.left = starlark.String(it.left[0]), it.left[1:]
	return true
}

func (*nameIterator) Done() {}

// place is that of a name, −1 if it is not there.
func (n *names) place(name string) int {
	if !n.number {
		n.fresh()
		return slices.Index(n.list, name)
	}
	if n.size < 0 || n.sought != name {
		n.look(name)
	}
	return n.at
}

// Has reports whether a name is there.
func (n *names) Has(v starlark.Value) (bool, error) {
	s, ok := v.(starlark.String)
	return ok && n.place(string(s)) >= 0, nil
}

func (*names) AttrNames() []string { return []string{"index"} }

func (n *names) Attr(name string) (starlark.Value, error) {
	if name != "index" {
		return nil, nil
	}
	return starlark.NewBuiltin(name, n.index).BindReceiver(n), nil
}

// index is the place of the process's own znode, as a rule. Who is not there has lost its place, and with it the lock.
func (n *names) index(_ *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple, _ []starlark.Tuple) (starlark.Value, error) {
	if len(args) != 1 || !is[starlark.String](args[0]) {
		return nil, wrong("index takes one string argument", "names.index(name)")
	}
	if i := n.place(string(args[0].(starlark.String))); i >= 0 {
		return starlark.MakeInt(i), nil
	}
	return nil, happened{ErrPlaceLost}
}

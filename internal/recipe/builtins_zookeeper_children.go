package recipe

import (
	"errors"
	"math"
	"slices"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/record/recipelog"
	"lockstep/zk"
)

// maxKeptChildren is the length of the longest list of children that stays valid indefinitely. Thousands of waiting
// clients could not each keep a list of all the others.
const maxKeptChildren = 256

// childList is a list of children as returned by the ZooKeeper client. If it is longer than maxKeptChildren, it is valid
// only until the recipe lists children again, waits or returns from an entry point; the client then reuses its memory.
type childList struct {
	lock   *Lock
	parent string // path of the znode that was listed, or "" if the recipe built the list
	list   []string
	stale  bool
}

// createdElsewhere returns the path of the client's latest znode if it has the given name, but another parent than the
// list's. Otherwise it returns "".
func (c *childList) createdElsewhere(name string) string {
	path := c.lock.lastCreated
	if c.parent == "" || path == "" || zk.Base(path) != name || zk.Parent(path) == c.parent {
		return ""
	}
	return path
}

// childNames is the Starlark value that holds the names from the "children", "watch_children" and "by_number"
// built-ins. The result of "by_number" is ordered by sequence number, but it is sorted only on demand: its length, its
// first name and the predecessor of a name are found in a single pass. An operation that needs an ordinary list
// calls asList, after which that list holds the value.
type childNames struct {
	opaqueValue
	*childList
	bySequence bool // keep only matching names, in order of sequence number
	prefixMatcher
	sorted []string
	items  *starlark.List // nil until asList is called

	// Results of the latest scan.
	size        int    // number of matching names; -1 before the first scan
	first       string // name with the lowest sequence number
	target      string // name that was searched for
	targetIndex int    // index of target, or -1 if it is absent
	predecessor string // name that precedes target
	tied        bool   // another name may have the number of target or of predecessor
}

func byNumber(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	names, err := sortBySequence(l, a)
	if err == nil && l != nil && l.reporter != nil {
		l.reporter.noteOrder(t, recipelog.SortedByKey, string(a.get(1).(starlark.String)), starlark.Elements(names))
	}
	return names, err
}

func sortBySequence(l *Lock, a arguments) (*childNames, error) {
	n := &childNames{bySequence: true, prefixMatcher: newPrefixMatcher(string(a.get(1).(starlark.String))), size: -1}
	if from, ok := a.get(0).(*childNames); ok && from.items == nil {
		n.childList = from.childList
		return n, nil
	}
	n.childList = &childList{lock: l}
	for v := range starlark.Elements(a.get(0).(starlark.Iterable)) {
		s, ok := v.(starlark.String)
		if !ok {
			return nil, diagnosticf("by_number needs a list of strings, but the list contains %s", describeValue(v))
		}
		n.list = append(n.list, string(s))
	}
	return n, nil
}

func (n *childNames) String() string { return n.asList().String() }

// Type must not return "list", because the interpreter would then assume a *starlark.List in comparisons.
func (*childNames) Type() string { return "list of children" }

// asList converts n to an ordinary list, which the recipe may modify.
func (n *childNames) asList() *starlark.List {
	if n.items == nil {
		n.items = starlark.NewList(slices.Collect(starlark.Elements(n)))
	}
	return n.items
}

// plainList returns the ordinary list behind a list of children, and any other value unchanged.
func plainList(v starlark.Value) starlark.Value {
	if n, ok := v.(*childNames); ok {
		return n.asList()
	}
	return v
}

// Binary implements concatenation and repetition.
func (n *childNames) Binary(op syntax.Token, other starlark.Value, side starlark.Side) (starlark.Value, error) {
	switch {
	case op != syntax.PLUS && op != syntax.STAR:
		return nil, nil
	case side == starlark.Left:
		return starlark.Binary(op, n.asList(), plainList(other))
	}
	return starlark.Binary(op, plainList(other), n.asList())
}

func (n *childNames) SetIndex(i int, v starlark.Value) error { return n.asList().SetIndex(i, v) }

// checkValid halts the run if the list is stale, which means that its memory may have been reused.
func (n *childNames) checkValid() {
	if n.stale {
		l := n.lock
		l.env.Halt(l.recipe.errorAt(currentPosition(l.mainThread), diagnosticf("this list of children is stale; call children() again after waiting, or keep a copy with list(…)")))
	}
}

// scan makes one pass over the names that have the prefix and a sequence number, and stores the results in n. It counts
// those names and finds the one with the lowest number. It also finds the index that target would have in sorted order,
// and the name that would precede it.
func (n *childNames) scan(target string) {
	n.checkValid()
	targetKey, valid := n.key(target)
	size, at, lower, first, before := 0, -1, 0, "", ""
	lowest, nearest := sequenceKey{head: math.MaxUint64}, sequenceKey{}
	matcher := n.prefixMatcher
	n.tied = false
	for _, name := range n.list {
		r, ok := matcher.key(name)
		if !ok {
			continue
		}
		size++
		if lowest.greater(r) {
			first, lowest = name, r
		}
		switch {
		case !valid || r.greater(targetKey):
		case r == targetKey:
			if name == target {
				at = 0
			} else {
				n.tied = true
			}
		default:
			lower++
			if before == "" || r.greater(nearest) {
				before, nearest = name, r
			} else if r == nearest {
				n.tied = true
			}
		}
	}
	if at == 0 {
		at = lower
	}
	n.target, n.size, n.targetIndex, n.first, n.predecessor = target, size, at, first, before
}

// names returns the names in the list. If n.bySequence is set, it drops those that lack the prefix or a sequence number,
// and sorts the rest by that number.
func (n *childNames) names() []string {
	n.checkValid()
	if !n.bySequence {
		return n.list
	}
	if n.sorted == nil {
		n.sorted = slices.DeleteFunc(slices.Clone(n.list), func(s string) bool { _, ok := n.key(s); return !ok })
		slices.SortFunc(n.sorted, func(a, b string) int {
			x, _ := n.key(a)
			y, _ := n.key(b)
			switch {
			case x.greater(y):
				return 1
			case y.greater(x):
				return -1
			}
			return strings.Compare(a, b)
		})
	}
	return n.sorted
}

func (n *childNames) Len() int {
	if n.items != nil {
		return n.items.Len()
	}
	n.checkValid()
	if !n.bySequence {
		return len(n.list)
	}
	if n.size < 0 {
		n.scan("")
	}
	return n.size
}

func (n *childNames) Truth() starlark.Bool { return n.Len() > 0 }

func (n *childNames) Index(i int) starlark.Value {
	switch {
	case n.items != nil:
		return n.items.Index(i)
	case n.tied: // positions must agree with the result of indexOf
	case n.bySequence && i == 0:
		return starlark.String(n.first)
	case n.bySequence && i == n.targetIndex-1:
		return starlark.String(n.predecessor)
	}
	return starlark.String(n.names()[i])
}

func (n *childNames) Slice(start, end, step int) starlark.Value {
	if n.items != nil {
		return n.items.Slice(start, end, step)
	}
	var list []starlark.Value
	for i := start; (end-i)*step > 0; i += step {
		list = append(list, starlark.String(n.names()[i]))
	}
	return starlark.NewList(list)
}

func (n *childNames) Iterate() starlark.Iterator {
	if n.items != nil {
		return n.items.Iterate()
	}
	return &nameIterator{slices.Clone(n.names())}
}

type nameIterator struct{ remaining []string }

func (it *nameIterator) Next(p *starlark.Value) bool {
	if len(it.remaining) == 0 {
		return false
	}
	*p, it.remaining = starlark.String(it.remaining[0]), it.remaining[1:]
	return true
}

func (*nameIterator) Done() {}

// indexOf returns the index of name, or -1 if it is absent.
func (n *childNames) indexOf(name string) int {
	if n.items != nil {
		return slices.Index(slices.Collect(n.items.Elements()), starlark.Value(starlark.String(name)))
	}
	if !n.bySequence {
		n.checkValid()
		return slices.Index(n.list, name)
	}
	if n.size < 0 || n.target != name {
		n.scan(name)
	}
	if n.tied { // one pass cannot order equal numbers by name
		return slices.Index(n.names(), name)
	}
	return n.targetIndex
}

// Has implements Starlark's "in" operator.
func (n *childNames) Has(v starlark.Value) (bool, error) {
	if n.items != nil {
		return n.items.Has(v)
	}
	s, ok := v.(starlark.String)
	return ok && n.indexOf(string(s)) >= 0, nil
}

func (*childNames) AttrNames() []string { return new(starlark.List).AttrNames() }

func (n *childNames) Attr(name string) (starlark.Value, error) {
	if name != "index" {
		return n.asList().Attr(name)
	}
	return starlark.NewBuiltin(name, n.index).BindReceiver(n), nil
}

// index implements the list's "index" method. Recipes normally use it to find the client's own znode, so it fails with
// [ErrPlaceLost] if the name is missing.
func (n *childNames) index(t *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple, kwargs []starlark.Tuple) (starlark.Value, error) {
	if len(args) == 1 && !is[starlark.String](args[0]) && n.items == nil {
		return nil, diagnosticf("%s", messages.English().T("error.absent", "text", describeValue(args[0])))
	}
	if len(args) != 1 || !is[starlark.String](args[0]) {
		method, _ := n.asList().Attr("index")
		return guardBuiltin(method.(*starlark.Builtin)).CallInternal(t, args, kwargs)
	}
	name := string(args[0].(starlark.String))
	if i := n.indexOf(name); i >= 0 {
		return starlark.MakeInt(i), nil
	}
	if n.items == nil && slices.Contains(n.list, name) {
		return nil, operationError{errors.New(messages.English().T("error.left-out"))}
	}
	if path := n.createdElsewhere(name); path != "" {
		return nil, operationError{neverListedError(messages.English().T("error.elsewhere", "name", path, "other", n.parent))}
	}
	if strings.Contains(name, "/") || n.bySequence && !hasSequenceNumber(name) {
		absent := messages.English().T("error.absent", "text", describeValue(args[0]))
		return nil, operationError{neverListedError(absent + "; " + hintFor("error.names"))}
	}
	return nil, operationError{ErrPlaceLost}
}

// A neverListedError is the error of "index" for a text that cannot be the name of a listed znode, such as a path, only
// the prefix, or the name of a znode with another parent. It matches [ErrPlaceLost], but does not claim that a znode was
// deleted.
type neverListedError string

func (e neverListedError) Error() string { return string(e) }

func (neverListedError) Unwrap() error { return ErrPlaceLost }

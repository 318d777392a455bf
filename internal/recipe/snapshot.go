package recipe

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"go.starlark.net/starlark"

	"lockstep/internal/recipe/instrument"
	"lockstep/lock"
	"lockstep/trace"
	"lockstep/zk"
)

// Snapshot encodes the state of a blocked client: its call stacks, its live variables and the fields of "my". Clients
// with equal snapshots behave alike, regardless of their histories. The recipe must come from [Recipe.Instrumented].
type Snapshot struct {
	// Source and Deadline encode values that belong to the Env. They are called only for reachable values.
	Source   func(zk.Source) string
	Deadline func(since lock.Mark, d time.Duration) string

	Key       []byte
	Variables []Variable
	// Opaque names a value or call that could not be encoded. If it is set, Key does not identify the state.
	Opaque string

	relevance *instrument.Relevance // of the lock that is being added
	seen      []starlark.Value      // mutable values already encoded, so that aliases and cycles become references
	partial   []*starlark.Dict      // dicts in seen whose irrelevant entries have been left out
}

// Variable is a live variable and its encoded value.
type Variable struct {
	Name  string
	At    trace.SourcePos // position of its definition; zero for a field of "my" or a loop counter
	Value string
}

// Add appends the state of l to the snapshot.
func (s *Snapshot) Add(l *Lock) {
	s.relevance = l.recipe.analysis.Relevance
	s.printf("lock %d %q %v %v;", l.holdCount, l.vars.mode, l.timePassed, l.setupErr != nil)
	if l.sessionClosed {
		s.write("stopped;")
	}
	if l.comparedStats {
		s.Opaque = "stat == stat"
	}
	for _, f := range slices.SortedFunc(slices.Values(l.vars.fields), func(a, b field) int { return strings.Compare(a.name, b.name) }) {
		if f.value != starlark.None && (f.name == fenceField || l.recipe.analysis.Fields[f.name]) {
			s.writeVariable("my."+f.name, trace.SourcePos{}, f.value, s.relevance.Field(f.name))
		}
	}
	for _, n := range l.subscriptions {
		if !n.closed {
			s.writeValue(n)
		}
	}
	for _, p := range l.watchingPipelines {
		if p != nil {
			s.writeValue(p)
		}
	}
	for _, h := range l.threads {
		if h.thread.CallStackDepth() > 0 {
			s.writeThread(h)
		}
	}
}

func (s *Snapshot) write(text string) { s.Key = append(s.Key, text...) }

func (s *Snapshot) printf(format string, args ...any) { s.Key = fmt.Appendf(s.Key, format, args...) }

func (s *Snapshot) writeThread(h *hiddenState) {
	depth := h.thread.CallStackDepth()
	s.write("thread;")
	if h.thread != h.lock.mainThread && h.lock.servesRunningCall(h.thread) {
		s.write("of the call;")
	}
	for i := range depth {
		switch f := h.thread.DebugFrame(i); callee := f.Callable().(type) {
		case *builtin:
			s.writeValue(callee)
		case *starlark.Function:
			s.writeValue(callee)
			s.writeFrame(f, h.lock.recipe.analysis)
		default:
			s.Opaque = callee.Name() + "() with a request or wait in its callback"
		}
	}
	for _, o := range h.operands {
		if o.depth <= depth {
			s.writeValue(o.value)
		}
	}
	for _, l := range h.loops {
		switch {
		case l.deadline != nil:
			s.writeValue(l.deadline)
		case l.items != nil:
			s.writeValue(l.items[l.consumed:])
		default:
			s.writeVariable(l.String(), trace.SourcePos{}, starlark.MakeInt(l.consumed), instrument.Whole)
		}
	}
}

func (s *Snapshot) writeFrame(f starlark.DebugFrame, a *instrument.Analysis) {
	at := instrument.SiteOf(f.Position())
	live, analyzed := a.Live[at]
	s.printf("@%d:%d;", at.Line, at.Col)
	for i := range f.NumLocals() {
		b, v := f.Local(i)
		captured := v != nil && v.Type() == "cell"
		if captured {
			v = cellContent(v)
		}
		if captured || !analyzed || live[b.Name] {
			s.writeVariable(b.Name, trace.SourcePos{File: at.File, Line: b.Pos.Line}, v, s.relevance.Variable(instrument.SiteOf(b.Pos)))
		}
	}
}

// limitTo applies a variable's ceiling to its value. It replaces an irrelevant number or string with the zero value of
// its type, unless the recipe parses that string.
func limitTo(use instrument.Use, v starlark.Value) starlark.Value {
	c := use.Ceiling
	if use.IsParsed && is[starlark.String](v) {
		return v
	}
	if n, ok := v.(starlark.Int); ok && c != instrument.Irrelevant {
		if i, small := n.Int64(); small && i > int64(c) {
			return starlark.MakeInt64(int64(c))
		}
	}
	if c == instrument.Irrelevant {
		switch v.(type) {
		case starlark.Int:
			return starlark.MakeInt(0)
		case starlark.Float:
			return starlark.Float(0)
		case starlark.String:
			return starlark.String("")
		}
	}
	return v
}

// cellContent reads a variable that a closure has captured. The interpreter's debugging API returns the cell, and
// has no accessor for its only field.
func cellContent(cell starlark.Value) starlark.Value {
	f := reflect.ValueOf(cell).Elem().Field(0)
	return *reflect.NewAt(f.Type(), f.Addr().UnsafePointer()).Interface().(*starlark.Value)
}

func (s *Snapshot) writeVariable(name string, at trace.SourcePos, v starlark.Value, use instrument.Use) {
	s.write(name)
	s.write("=")
	from := len(s.Key)
	s.writeUsed(v, use)
	s.Variables = append(s.Variables, Variable{name, at, string(s.Key[from:])})
}

// writeUsed encodes as much of v as its use can observe.
func (s *Snapshot) writeUsed(v starlark.Value, use instrument.Use) {
	if log, ok := v.(*starlark.List); ok && use.IsLog {
		types := map[string]bool{} // join fails unless all elements are strings
		for x := range log.Elements() {
			types[x.Type()] = true
		}
		s.printf("(log %v)", slices.Sorted(maps.Keys(types)))
	} else if table, ok := v.(*starlark.List); ok && use.IsTable {
		s.write("(table")
		for x := range table.Elements() {
			s.writeValue(limitTo(use, x))
		}
		s.write(")")
	} else if d, ok := v.(*starlark.Dict); ok && use.Ceiling == instrument.Irrelevant {
		s.writeUsedEntries(d)
	} else {
		s.writeValue(limitTo(use, v))
	}
}

// writeUsedEntries encodes a dict as far as accesses by constant keys can observe it.
func (s *Snapshot) writeUsedEntries(d *starlark.Dict) {
	s.write("(entries")
	if !s.writeReference(d) {
		s.partial = append(s.partial, d)
		for _, item := range d.Items() {
			use := instrument.Whole
			if key, ok := item[0].(starlark.String); ok {
				use = s.relevance.Key(string(key))
			}
			s.writeValue(item[0])
			s.writeUsed(item[1], use)
		}
	}
	s.write(")")
}

// writeReference writes a back reference if the mutable value v has already been encoded, and reports whether it did.
// Otherwise it records v as seen.
func (s *Snapshot) writeReference(v starlark.Value) bool {
	i := slices.Index(s.seen, v)
	if i < 0 {
		s.seen = append(s.seen, v)
	} else {
		s.printf("^%d", i)
	}
	return i >= 0
}

// maxSnapshotSize bounds the size of a key in bytes. Tuples that share their elements would otherwise expand
// exponentially.
const maxSnapshotSize = 1 << 18

func (s *Snapshot) writeValue(v starlark.Value) {
	if len(s.Key) > maxSnapshotSize {
		s.Opaque = "a value larger than 256 kB"
		return
	}
	s.Key = append(s.Key, '(')
	switch v := v.(type) {
	case nil:
	case starlark.String:
		s.Key = append(append(strconv.AppendInt(s.Key, int64(len(v)), 10), '"'), v...)
	case starlark.NoneType, starlark.Bool, starlark.Int, starlark.Float, starlark.Bytes, lostReply, znodeMode, connectionState, *clientVars:
		s.Key = append(s.Key, v.String()...)
	case starlark.Tuple:
		s.Key = append(s.Key, 't')
		for _, x := range v {
			s.writeValue(x)
		}
	case *starlark.List:
		s.write("list")
		if !s.writeReference(v) {
			s.writeValue(starlark.Tuple(slices.Collect(v.Elements())))
		}
	case *starlark.Dict:
		s.write("dict")
		if !s.writeReference(v) || slices.Contains(s.partial, v) {
			s.partial = slices.DeleteFunc(s.partial, func(d *starlark.Dict) bool { return d == v })
			for _, item := range v.Items() {
				s.writeValue(item)
			}
		}
	case *starlark.Function:
		s.writeFunction(v)
	case *starlark.Builtin:
		s.write(v.Name())
		s.writeValue(v.Receiver())
	case *builtin:
		s.write(v.name)
		s.writeValue(v.receiver)
	case *childNames:
		if v.items != nil {
			s.write("children")
			s.writeValue(v.items)
			break
		}
		s.writeReference(v) // it may be modified later, so aliases matter
		s.printf("%v %q %v %q %q %q", v.bySequence, v.prefix, v.stale, v.list, v.target, v.predecessor)
	case *caughtError:
		s.printf("error %q", v.err)
	case statValue:
		s.printf("%v", v.Stat)
	case *pipeline:
		s.writePipeline(v)
	case *multiRequest:
		v.snapshot(s)
	case *watchValue:
		s.printf("%v %d %s", v.absent, v.event, s.Source(v.Source))
		stat, _ := v.Attr("stat")
		s.writeValue(stat)
	case *subscription:
		s.printf("%v %s", v.closed, s.Source(v.Subscription))
	case *deadline:
		s.write(s.Deadline(v.since, v.duration))
	default:
		s.printf("%v", v)
		if v.Type() != "range" {
			s.Opaque = "a value of type " + v.Type()
		}
	}
	s.Key = append(s.Key, ')')
}

func (s *Snapshot) writeFunction(f *starlark.Function) {
	if s.writeReference(f) {
		return
	}
	s.printf("%v", f.Position())
	for i := range f.NumParams() {
		s.writeValue(f.ParamDefault(i))
	}
	for i := range f.NumFreeVars() {
		b, v := f.FreeVar(i)
		s.writeUsed(v, s.relevance.Variable(instrument.SiteOf(b.Pos)))
	}
}

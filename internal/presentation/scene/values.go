package scene

import (
	"maps"
	"slices"
	"strings"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// A revision is one state of a znode's data.
type revision struct {
	path string
	zxid int64
}

// values holds what a run reveals about the data that it uses. A trace has a znode's data only in the messages that carry it.
type values struct {
	paths    []string            // the znodes that have data from the start, or that a client sets
	data     map[revision]string // quoted
	replaced map[revision]int64  // the transaction of the revision before
	initial  map[string]int64    // the transaction that wrote the data that a znode has from the start, by path
	counters map[string]bool     // the hashes whose only field has counted from 1 to 2, by name

	incremented map[string]bool // the keys to which a client sends INCR
}

func newValues() values {
	return values{
		data:        map[revision]string{},
		replaced:    map[revision]int64{},
		initial:     map[string]int64{},
		counters:    map[string]bool{},
		incremented: map[string]bool{},
	}
}

func (v *values) isCounter(key string) bool { return v.incremented[key] }

// answersRead reports whether a server sends the data of a znode in e.
func answersRead(e *trace.Event) bool {
	return e.Kind == trace.Send && e.Msg.Class == trace.Reply && e.Msg.Op == trace.Get && e.Msg.Err == ""
}

// note records what e, the latest event of c, reveals.
func (v *values) note(c *trace.Cursor, e *trace.Event) {
	if e.Msg.Purpose == trace.Increment {
		v.incremented[e.Msg.Path] = true
	}
	if m := &e.Msg; answersRead(e) && v.has(m.Path) {
		v.data[v.revisionRead(c, e)] = m.Text
	}
	for _, change := range e.Changes {
		switch change := change.(type) {
		case *trace.ZnodeChange:
			v.noteZnode(c, e, change)
		case *trace.KeyChange:
			if onlyValue(change.Old) == "1" && onlyValue(change.New) == "2" {
				v.counters[change.Key.Name] = true
			}
		}
	}
}

// revisionRead returns the revision that a reply carries. A real server can lag behind its inferred tree, which only the reply's
// zxid shows.
func (v *values) revisionRead(c *trace.Cursor, reply *trace.Event) revision {
	m := &reply.Msg
	r := revision{m.Path, c.State().Znodes[trace.ZnodeKey{Server: reply.Node, Path: m.Path}].Mzxid}
	for m.Zxid > 0 && r.zxid > m.Zxid {
		r.zxid = v.replaced[r]
	}
	return r
}

func (v *values) noteZnode(c *trace.Cursor, e *trace.Event, change *trace.ZnodeChange) {
	path, z := change.Key.Path, change.New
	switch {
	case z.Version == 0 && isPreset(z):
		v.initial[path] = z.Mzxid
	case z.Version == 0 && z.Size > 0 && change.Old.Mode == trace.NoZnode:
		origin := fact.Origin(c, *e)
		if _, known := v.data[revision{path, z.Mzxid}]; !known && origin.Msg.Op == trace.Create && asksToWrite(&origin.Msg, path) {
			v.data[revision{path, z.Mzxid}] = origin.Msg.Text
		}
		return
	case z.Version > change.Old.Version:
		if change.Old.Mzxid < z.Mzxid {
			v.replaced[revision{path, z.Mzxid}] = change.Old.Mzxid
		}
		// A server can also receive the write while it catches up, long after the request.
		request := fact.Origin(c, *e).Msg
		if _, known := v.data[revision{path, z.Mzxid}]; !known && request.Op == trace.Set && request.Path == path {
			v.data[revision{path, z.Mzxid}] = request.Text
		}
	default:
		return
	}
	if !v.has(path) {
		v.paths = append(v.paths, path)
	}
}

// isPreset reports whether a znode has data, and is part of the tree with which the run starts.
func isPreset(z trace.Znode) bool { return z.Creator == trace.NoNode && z.Size > 0 }

func (v *values) has(path string) bool { return slices.Contains(v.paths, path) }

// inherit adds what an earlier run on the same screen has revealed about the data that both start with.
func (v *values) inherit(earlier *values) {
	for path, zxid := range v.initial {
		if before, ok := earlier.initial[path]; ok && v.data[revision{path, zxid}] == "" {
			v.data[revision{path, zxid}] = earlier.data[revision{path, before}]
		}
	}
	maps.Copy(v.counters, earlier.counters)
}

// onlyValue returns the value of a hash that has one field, or "" for any other key.
func onlyValue(key trace.Key) string {
	if key.Kind != trace.HashKey || strings.Count(key.Text, "=") != 1 {
		return ""
	}
	_, value, _ := strings.Cut(key.Text, "=")
	return value
}

// addValues gives the znodes that have data their current value. It also adds their tokens.
func (b *builder) addValues() {
	if b.isTree() || b.isPastIndex() {
		return
	}
	for i := range b.Entries {
		if e := &b.Entries[i]; b.values.has(e.Path) && !e.Missing {
			z := b.znode(e.Path)
			e.Data = b.values.data[revision{e.Path, z.Mzxid}]
			e.Version = int(z.Version)
		} else if data := b.values.data[revision{e.Path, b.znode(e.Path).Mzxid}]; data != "" && !e.Missing {
			e.Value = excerpt(data)
			e.briefValue = shortenData(e.Value)
		}
	}
	b.addZnodeTokens()
}

// addCounters adds an entry for each counter that has a reserved position.
func (b *builder) addCounters() {
	masters := view.Masters(b.state)
	if len(masters) != 1 {
		return
	}
	for _, name := range b.shared {
		key := b.state.Keys[trace.KeyID{Server: masters[0], Name: name}]
		if !b.values.isCounter(name) || key.Kind != trace.StringKey || key.Owner != trace.NoNode {
			continue
		}
		e := b.editEntry(name)
		e.Missing = false
		e.Label = payloadText.T("key.counter")
		e.setValue(key)
	}
}

// setValue shows the value of a string, or the columns of a row.
func (e *Entry) setValue(key trace.Key) {
	switch key.Kind {
	case trace.StringKey:
		e.briefValue = `"` + excerpt(key.Text) + `"`
		e.Value = payloadText.T("key.value", "value", e.briefValue)
	case trace.Row, trace.OpenRow:
		e.briefValue = excerpt(key.Text)
		e.Value = payloadText.T("row.value", "value", e.briefValue)
	}
}

// describeUndrawn names what is stored while the scene has no entries, such as a key without an owner, or returns "" if nothing is.
func (b *builder) describeUndrawn() string {
	var names []string
	masters := view.Masters(b.state)
	for at := range b.state.Keys {
		if slices.Contains(masters, at.Server) {
			names = append(names, at.Name)
		}
	}
	for at := range b.state.Znodes {
		isLockRoot := strings.Count(at.Path, "/") == 1 // it is always there
		if at.Server == b.view.Servers().Shown && !isLockRoot {
			names = append(names, story.ShortName(at.Path))
		}
	}
	slices.Sort(names)
	names = slices.Compact(names)
	const most = 2
	key := "only.znodes"
	if b.service.Rows {
		key = "only.rows"
	} else if b.hasKeys {
		key = "only.keys"
	}
	switch {
	case len(names) == 0:
		return ""
	case len(names) > most:
		names = append(names[:1], storedText.N("others", len(names)-1))
		return storedText.N(key, most, "names", i18n.List(names))
	}
	return storedText.N(key, len(names), "names", i18n.List(names))
}

package recipe

import (
	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/zk"
)

// statValue is the stat of a znode as a Starlark value.
type statValue struct {
	opaqueValue
	zk.Stat
	lock *Lock
}

// statFields maps the field names of kazoo's ZnodeStat to accessors.
var statFields = map[string]func(zk.Stat) int64{
	"czxid":          func(s zk.Stat) int64 { return s.Czxid },
	"mzxid":          func(s zk.Stat) int64 { return s.Mzxid },
	"pzxid":          func(s zk.Stat) int64 { return s.Pzxid },
	"ctime":          func(s zk.Stat) int64 { return s.Ctime },
	"mtime":          func(s zk.Stat) int64 { return s.Mtime },
	"version":        func(s zk.Stat) int64 { return int64(s.Version) },
	"cversion":       func(s zk.Stat) int64 { return int64(s.Cversion) },
	"aversion":       func(s zk.Stat) int64 { return int64(s.Aversion) },
	"ephemeralOwner": func(s zk.Stat) int64 { return s.EphemeralOwner },
	"dataLength":     func(s zk.Stat) int64 { return int64(s.DataLength) },
	"numChildren":    func(s zk.Stat) int64 { return int64(s.NumChildren) },
}

var statFieldNames = sortedKeys(statFields)

func (l *Lock) newStat(s zk.Stat) statValue { return statValue{Stat: s, lock: l} }

func (statValue) String() string      { return "znode" }
func (statValue) Type() string        { return "znode" }
func (statValue) AttrNames() []string { return statFieldNames }

func (s statValue) Attr(name string) (starlark.Value, error) {
	if field := statFields[name]; field != nil {
		return starlark.MakeInt64(field(s.Stat)), nil
	}
	return nil, nil
}

// CompareSameType compares all fields of two stats. The model checker tracks only the fields that a recipe names, so
// the comparison is recorded in Lock.comparedStats, which makes later snapshots opaque.
func (s statValue) CompareSameType(op syntax.Token, other starlark.Value, _ int) (bool, error) {
	if op != syntax.EQL && op != syntax.NEQ {
		return false, diagnosticf("invalid operation: znode %v znode", op)
	}
	s.lock.comparedStats = true
	return (s.Stat == other.(statValue).Stat) == (op == syntax.EQL), nil
}

// watchValue is a watch on a znode, on its children or on the connection state.
type watchValue struct {
	opaqueValue
	zk.Source
	stat   *statValue   // stat at the time the watch was set, or nil
	event  zk.EventType // type of the event that fired; set when "wait" returns a znode watch
	absent bool         // the znode does not exist, and the watch fires when it is created
	znode  string       // its name for display, if the recipe reports values
}

// eventTypes maps event types to their names in kazoo's EventType.
var eventTypes = map[zk.EventType]starlark.String{zk.EventCreated: "CREATED", zk.EventDeleted: "DELETED",
	zk.EventDataChanged: "CHANGED", zk.EventChildrenChanged: "CHILD"}

func (w *watchValue) Truth() starlark.Bool { return starlark.Bool(!w.absent) }
func (*watchValue) Type() string           { return "watch" }
func (*watchValue) AttrNames() []string    { return []string{"stat", "type"} }

func (w *watchValue) Attr(name string) (starlark.Value, error) {
	switch {
	case name == "stat" && w.stat != nil:
		return *w.stat, nil
	case name == "type" && w.event != 0:
		return eventTypes[w.event], nil
	case name == "stat" || name == "type":
		return starlark.None, nil
	}
	return nil, nil
}

package lock

import (
	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/zk"
)

// znode is the stat of a znode.
type znode struct {
	opaque
	zk.Stat
	lock *Lock
}

// statFields are named as in kazoo's ZnodeStat.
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

var statFieldNames = keys(statFields)

func (l *Lock) stat(s zk.Stat) znode { return znode{Stat: s, lock: l} }

func (znode) String() string      { return "znode" }
func (znode) Type() string        { return "znode" }
func (znode) AttrNames() []string { return statFieldNames }

func (z znode) Attr(name string) (starlark.Value, error) {
	if field := statFields[name]; field != nil {
		return starlark.MakeInt64(field(z.Stat)), nil
	}
	return nil, nil
}

// CompareSameType compares all fields. The checker tracks only those that a recipe names, so it has to know.
func (z znode) CompareSameType(op syntax.Token, other starlark.Value, _ int) (bool, error) {
	if op != syntax.EQL && op != syntax.NEQ {
		return false, problem("invalid operation: znode %v znode", op)
	}
	z.lock.comparedStats = true
	return (z.Stat == other.(znode).Stat) == (op == syntax.EQL), nil
}

// source is a watch on a znode, on its children or on the connection state.
type source struct {
	opaque
	zk.Source
	stat   *znode       // when the watch was set; nil if there is none
	event  zk.EventType // set when wait returns the watch
	absent bool         // the znode does not exist, and the watch fires when it is created
}

// eventTypes are named as in kazoo's EventType.
var eventTypes = map[zk.EventType]starlark.String{zk.EventCreated: "CREATED", zk.EventDeleted: "DELETED",
	zk.EventDataChanged: "CHANGED", zk.EventChildrenChanged: "CHILD"}

func (s *source) Truth() starlark.Bool { return starlark.Bool(!s.absent) }
func (*source) Type() string           { return "watch" }
func (*source) AttrNames() []string    { return []string{"stat", "type"} }

func (s *source) Attr(name string) (starlark.Value, error) {
	switch {
	case name == "stat" && s.stat != nil:
		return *s.stat, nil
	case name == "type" && s.event != 0:
		return eventTypes[s.event], nil
	case name == "stat" || name == "type":
		return starlark.None, nil
	}
	return nil, nil
}

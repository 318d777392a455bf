package tracefile

import (
	"slices"

	"lockstep/trace"
)

// A numbering maps a file's numbers for one enumerated type to the program's constants.
type numbering struct {
	typeName   string   // name of the type, for error messages
	names      []string // the file's names, indexed by the file's numbers
	values     []int    // the program's values, indexed like names; -1 if unknown
	knownNames []string
}

func newNumbering(typeName string, names, known []string) *numbering {
	n := &numbering{typeName: typeName, names: names, knownNames: known}
	for _, name := range names {
		n.values = append(n.values, slices.Index(known, name))
	}
	return n
}

// numberings holds a file's numbering for each enumerated type that is used in events and state changes.
type numberings struct {
	kind, class, op, phase, view, life, znodeMode, watch, session, key, serverRole, purpose, work, fault, serverMode *numbering
}

func newNumberings(file trace.EnumNames) numberings {
	k := trace.AllEnumNames()
	return numberings{
		kind:       newNumbering("event kind", file.Kind, k.Kind),
		class:      newNumbering("message class", file.Class, k.Class),
		op:         newNumbering("operation", file.Op, k.Op),
		phase:      newNumbering("phase", file.Phase, k.Phase),
		view:       newNumbering("client session state", file.ConnState, k.ConnState),
		life:       newNumbering("life", file.Health, k.Health),
		znodeMode:  newNumbering("znode mode", file.ZnodeMode, k.ZnodeMode),
		watch:      newNumbering("watch kind", file.WatchKind, k.WatchKind),
		session:    newNumbering("session state", file.Session, k.Session),
		key:        newNumbering("key kind", file.KeyKind, k.KeyKind),
		serverRole: newNumbering("server role", file.ServerRole, k.ServerRole),
		purpose:    newNumbering("command purpose", file.Purpose, k.Purpose),
		work:       newNumbering("internal action", file.Work, k.Work),
		fault:      newNumbering("fault", file.Fault, k.Fault),
		serverMode: newNumbering("server mode", file.Server, k.Server),
	}
}

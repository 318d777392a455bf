package lock

import (
	"errors"
	"slices"
	"time"

	"go.starlark.net/starlark"

	"lockstep/redis"
	"lockstep/zk"
)

// opaque is what values have in common that can only be used.
type opaque struct{}

func (opaque) Freeze()               {}
func (opaque) Truth() starlark.Bool  { return true }
func (opaque) Hash() (uint32, error) { return 0, errors.New("this value cannot be a dict key") }

// ownFields are those of my from the beginning.
var ownFields = []string{"name", "lock", "lease", "mode"}

// my is what a process keeps from one call to the next.
type my struct {
	opaque
	name, lock string
	mode       string // what its acquire or release is for
	lease      time.Duration
	fields     []field
}

type field struct {
	name  string
	value starlark.Value
}

func (*my) String() string      { return "my" }
func (*my) Type() string        { return "my" }
func (*my) AttrNames() []string { return nil }

func (m *my) Attr(name string) (starlark.Value, error) { return m.get(name), nil }

// get gives a field; None if it was never set.
func (m *my) get(name string) starlark.Value {
	for i := range m.fields {
		if m.fields[i].name == name {
			return m.fields[i].value
		}
	}
	switch name {
	case "name":
		return starlark.String(m.name)
	case "lock":
		return starlark.String(m.lock)
	case "lease":
		return starlark.MakeInt64(m.lease.Milliseconds())
	case "mode":
		if m.mode != "" {
			return starlark.String(m.mode)
		}
	}
	return starlark.None
}

func (m *my) SetField(name string, v starlark.Value) error {
	if slices.Contains(ownFields, name) {
		return problem("cannot assign to my.%s, which is read-only", name)
	}
	for i := range m.fields {
		if m.fields[i].name == name {
			m.fields[i].value = v
			return nil
		}
	}
	m.fields = append(m.fields, field{name, v})
	return nil
}

// lost is what attempt gives where no answer came.
type lost struct{ opaque }

func (lost) String() string       { return "LOST" }
func (lost) Type() string         { return "LOST" }
func (lost) Truth() starlark.Bool { return false }

// mode says what sort of znode is created.
type mode zk.Mode

var modes = map[string]zk.Mode{"PERSISTENT": zk.Persistent, "EPHEMERAL": zk.Ephemeral, "PERSISTENT_SEQUENTIAL": zk.PersistentSequential,
	"EPHEMERAL_SEQUENTIAL": zk.EphemeralSequential, "CONTAINER": zk.Container}

func (m mode) String() string {
	for name, is := range modes {
		if is == zk.Mode(m) {
			return name
		}
	}
	return ""
}
func (mode) Type() string            { return "mode" }
func (mode) Freeze()                 {}
func (mode) Truth() starlark.Bool    { return true }
func (m mode) Hash() (uint32, error) { return uint32(m), nil }

// sourceOf is what the world knows a value as that can be waited for, nil if it cannot.
func sourceOf(v starlark.Value) zk.Source {
	switch v := v.(type) {
	case *source:
		return v.Source
	case *subscription:
		return v.Subscription
	}
	return nil
}

// subscription tells of what is published.
type subscription struct {
	opaque
	redis.Subscription
	over bool
}

func (*subscription) Type() string { return "subscription" }

// close ends it once.
func (s *subscription) close() error {
	if s.over {
		return nil
	}
	s.over = true
	return s.Close()
}

// deadline is a moment to come.
type deadline struct {
	opaque
	lock  *Lock
	since Mark
	d     time.Duration
}

func (*deadline) String() string      { return "deadline" }
func (*deadline) Type() string        { return "deadline" }
func (*deadline) AttrNames() []string { return []string{"passed"} }

func (d *deadline) Attr(name string) (starlark.Value, error) {
	if name != "passed" {
		return nil, nil
	}
	return starlark.Bool(d.passed()), nil
}

func (d *deadline) passed() bool {
	l := d.lock
	passed := l.env.Passed(d.since, d.d)
	l.timePassed = l.timePassed || passed && l.busy
	return passed
}

package recipe

import (
	"errors"
	"slices"
	"time"

	"go.starlark.net/starlark"

	"lockstep/internal/record/recipelog"
	"lockstep/internal/redis"
	"lockstep/lock"
	"lockstep/zk"
)

// opaqueValue provides default methods for Starlark values that are truthy and unhashable.
type opaqueValue struct{}

func (opaqueValue) Freeze()               {}
func (opaqueValue) Truth() starlark.Bool  { return true }
func (opaqueValue) Hash() (uint32, error) { return 0, errors.New("this value cannot be a dict key") }

// predefinedFields lists the read-only fields that "my" always has.
var predefinedFields = []string{"name", "lock", "lease", "mode"}

// clientVars is the value that a recipe's functions receive as "my". It holds the client's variables from one call to
// the next.
type clientVars struct {
	opaqueValue
	name, lock string
	mode       string // mode of the current acquire or release; see Lock.SetMode
	lease      time.Duration
	fields     []field
}

type field struct {
	name  string
	value starlark.Value
}

func (*clientVars) String() string      { return "my" }
func (*clientVars) Type() string        { return "my" }
func (*clientVars) AttrNames() []string { return nil }

func (c *clientVars) Attr(name string) (starlark.Value, error) { return c.get(name), nil }

// get returns the value of a field, or None if it has not been set.
func (c *clientVars) get(name string) starlark.Value {
	for i := range c.fields {
		if c.fields[i].name == name {
			return c.fields[i].value
		}
	}
	switch name {
	case "name":
		return starlark.String(c.name)
	case "lock":
		return starlark.String(c.lock)
	case "lease":
		return starlark.MakeInt64(c.lease.Milliseconds())
	case "mode":
		if c.mode != "" {
			return starlark.String(c.mode)
		}
	}
	return starlark.None
}

func (c *clientVars) SetField(name string, v starlark.Value) error {
	if slices.Contains(predefinedFields, name) {
		return diagnosticf("cannot assign to my.%s, which is read-only; %s", name, hintFor("error.read-only"))
	}
	for i := range c.fields {
		if c.fields[i].name == name {
			c.fields[i].value = v
			return nil
		}
	}
	c.fields = append(c.fields, field{name, v})
	return nil
}

// lostReply is the type of the value LOST, which the "attempt" built-in returns if a request is unanswered; see
// isUnanswered.
type lostReply struct{ opaqueValue }

func (lostReply) String() string       { return "LOST" }
func (lostReply) Type() string         { return "LOST" }
func (lostReply) Truth() starlark.Bool { return false }

// znodeMode is a create mode, such as EPHEMERAL, as a Starlark value.
type znodeMode zk.Mode

var znodeModes = map[string]zk.Mode{"PERSISTENT": zk.Persistent, "EPHEMERAL": zk.Ephemeral, "PERSISTENT_SEQUENTIAL": zk.PersistentSequential,
	"EPHEMERAL_SEQUENTIAL": zk.EphemeralSequential, "CONTAINER": zk.Container}

func (m znodeMode) String() string {
	for name, value := range znodeModes {
		if value == zk.Mode(m) {
			return name
		}
	}
	return ""
}
func (znodeMode) Type() string            { return "mode" }
func (znodeMode) Freeze()                 {}
func (znodeMode) Truth() starlark.Bool    { return true }
func (m znodeMode) Hash() (uint32, error) { return uint32(m), nil }

// sourceOf returns the event source behind v, or nil if v cannot be waited for.
func sourceOf(v starlark.Value) zk.Source {
	switch v := v.(type) {
	case *watchValue:
		return v.Source
	case *subscription:
		return v.Subscription
	}
	return nil
}

// subscription is a Redis subscription as a Starlark value.
type subscription struct {
	opaqueValue
	redis.Subscription
	closed bool
}

func (*subscription) Type() string { return "subscription" }

// close ends the subscription. Further calls do nothing.
func (s *subscription) close() error {
	if s.closed {
		return nil
	}
	s.closed = true
	return s.Close()
}

// deadline is the result of the "deadline" built-in. It passes once its duration has elapsed since it was created.
type deadline struct {
	opaqueValue
	lock     *Lock
	since    lock.Mark
	duration time.Duration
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
	passed := l.env.Passed(d.since, d.duration)
	if passed {
		l.noteTimePassed(recipelog.DeadlinePassed)
		l.recordAt(l.mainThread, recipelog.DeadlinePassed, d.duration)
	}
	return passed
}

package lock

import (
	"slices"
	"strings"

	"go.starlark.net/starlark"

	"lockstep/zk"
)

const createSignature = "create(name, mode = …, parents = …, ttl = …, value = …, ephemeral = …, sequence = …)"

// errNoMode rejects a create that has only a name, where a persistent znode is more often an oversight than a choice.
var errNoMode = wrong(`missing argument "mode" in call to create`, zooKeeperKinds["mode"].is)

// withTTL maps a mode to its variant with a time to live.
var withTTL = map[zk.Mode]zk.Mode{zk.Persistent: zk.PersistentTTL, zk.PersistentSequential: zk.PersistentSequentialTTL}

// isModeOrData accepts the second argument of create, where kazoo has the data. A quoted mode is a mistake.
func isModeOrData(v starlark.Value) bool {
	if text, ok := v.(starlark.String); ok {
		_, quotedMode := modes[strings.ToUpper(string(text))]
		return !quotedMode
	}
	return is[mode](v)
}

// createRequest interprets the arguments of createSignature.
func (l *Lock) createRequest(a arguments) (r zk.CreateRequest, err error) {
	if len(a.positional) < 2 && !slices.ContainsFunc(a.keywords[1:], func(v starlark.Value) bool { return v != nil }) {
		return r, errNoMode
	}
	second, ttl, value, ephemeral, sequence := a.of(1), a.of(3), a.of(4), a.of(5), a.of(6)
	kind := zk.Persistent
	switch second := second.(type) {
	case mode:
		if kind = zk.Mode(second); !isOmitted(ephemeral) || !isOmitted(sequence) {
			return r, problem("%s", hints.T("zookeeper.create.mode"))
		}
	case starlark.String:
		if !isOmitted(value) {
			return r, problem("%s", hints.T("zookeeper.create.value"))
		}
		value = second
	}
	if ephemeral == starlark.True {
		kind |= zk.Ephemeral
	}
	if sequence == starlark.True {
		kind |= zk.PersistentSequential
	}
	var data []byte
	if !isOmitted(value) {
		data = []byte(textOf(value))
	}
	if isOmitted(ttl) {
		return zk.MakeCreate(l.path(a.of(0)), data, kind, nil, 0), nil
	}
	lasting, ok := withTTL[kind]
	if !ok {
		return r, wrong("cannot use ttl with "+mode(kind).String(), "PERSISTENT or PERSISTENT_SEQUENTIAL")
	}
	return zk.MakeCreate(l.path(a.of(0)), data, lasting, nil, millis(ttl).Milliseconds()), nil
}

// parentMode returns the mode for missing parents, and whether the call asks for them.
func parentMode(a arguments) (zk.Mode, bool) {
	if m, ok := a.of(2).(mode); ok {
		return zk.Mode(m), true
	}
	return zk.Persistent, a.of(2) == starlark.True
}

func create(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	r, err := l.createRequest(a)
	if err != nil {
		return nil, err
	}
	if err := l.asks(t); err != nil {
		return nil, err
	}
	var options []zk.CreateOption
	if r.Mode.IsTTL() {
		options = append(options, zk.WithTTL(r.TTL))
	}
	made, err := l.at.ZK.Create(r.Path, r.Data, r.Mode, options...)
	for kind, parents := parentMode(a); parents && err == zk.ErrNoNode; { // a parent may be deleted again at any time
		if err := l.createPath(zk.Parent(r.Path), kind); err != nil {
			return nil, happened{err}
		}
		made, err = l.at.ZK.Create(r.Path, r.Data, r.Mode, options...)
	}
	if expected(t, err, zk.ErrNodeExists) && !r.Mode.IsSequential() { // a sequential name collides only after the counter overflows
		return starlark.None, nil
	}
	return given(starlark.String(zk.Base(made)), err)
}

// createPath creates a znode and its ancestors unless they exist. The pending request determines the next step, so
// there is nothing to remember.
func (l *Lock) createPath(path string, kind zk.Mode) error {
	for {
		switch _, err := l.at.ZK.Create(path, nil, kind); {
		case err == zk.ErrNodeExists:
			return nil
		case err != zk.ErrNoNode || path == "/":
			return err
		}
		if err := l.createPath(zk.Parent(path), kind); err != nil {
			return err
		}
	}
}

func ensurePath(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if err := l.asks(t); err != nil {
		return nil, err
	}
	return given(l.ensurePath(l.path(a.of(0))))
}

// ensurePath makes the same requests as kazoo. It returns the znode's name if it created it, and True otherwise.
func (l *Lock) ensurePath(path string) (starlark.Value, error) {
	if _, found, err := l.at.ZK.Exists(path); found || err != nil || path == "/" {
		return starlark.True, err
	}
	if _, err := l.ensurePath(zk.Parent(path)); err != nil {
		return nil, err
	}
	_, err := l.at.ZK.Create(path, nil, zk.Persistent)
	if err == zk.ErrNodeExists {
		return starlark.True, nil
	}
	return starlark.String(zk.Base(path)), err
}

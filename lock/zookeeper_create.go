package lock

import (
	"slices"
	"strings"

	"go.starlark.net/starlark"

	"lockstep/zk"
)

const createSignature = "create(name, mode = …, parents = …, ttl = …, value = …, ephemeral = …, sequence = …)"

// The indexes of the optional parameters in createSignature.
const (
	modeParam = iota + 1
	parentsParam
	ttlParam
	valueParam
	ephemeralParam
	sequenceParam
)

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

// createMode validates the arguments of createSignature, and returns the mode that they select.
func createMode(a arguments) (kind zk.Mode, err error) {
	if len(a.positional) < 2 && !slices.ContainsFunc(a.keywords[1:], func(v starlark.Value) bool { return v != nil }) {
		return 0, errNoMode
	}
	ephemeral, sequence := a.of(ephemeralParam), a.of(sequenceParam)
	switch second := a.of(modeParam).(type) {
	case mode:
		if kind = zk.Mode(second); !isOmitted(ephemeral) || !isOmitted(sequence) {
			return 0, problem("%s", hints.T("zookeeper.create.mode"))
		}
	case starlark.String:
		if !isOmitted(a.of(valueParam)) {
			return 0, problem("%s", hints.T("zookeeper.create.value"))
		}
	}
	if ephemeral == starlark.True {
		kind |= zk.Ephemeral
	}
	if sequence == starlark.True {
		kind |= zk.PersistentSequential
	}
	if isOmitted(a.of(ttlParam)) {
		return kind, nil
	}
	lasting, ok := withTTL[kind]
	if !ok {
		return 0, wrong("cannot use ttl with "+mode(kind).String(), "PERSISTENT or PERSISTENT_SEQUENTIAL")
	}
	return lasting, nil
}

// createData returns the new znode's data, which is either the second argument or the one named value.
func createData(a arguments) []byte {
	if text, ok := a.of(modeParam).(starlark.String); ok {
		return []byte(text)
	}
	if value := a.of(valueParam); !isOmitted(value) {
		return []byte(textOf(value))
	}
	return nil
}

// createTTL returns the new znode's time to live in milliseconds, or 0.
func createTTL(a arguments) int64 { return millis(a.of(ttlParam)).Milliseconds() }

// parentMode returns the mode for missing parents, and whether the call asks for them.
func parentMode(a arguments) (zk.Mode, bool) {
	if m, ok := a.of(parentsParam).(mode); ok {
		return zk.Mode(m), true
	}
	return zk.Persistent, a.of(parentsParam) == starlark.True
}

func create(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	kind, err := createMode(a)
	if err != nil {
		return nil, err
	}
	if err := l.asks(t); err != nil {
		return nil, err
	}
	path, data := l.path(a.of(0)), createData(a)
	var options []zk.CreateOption
	if kind.IsTTL() {
		options = append(options, zk.WithTTL(createTTL(a)))
	}
	made, err := l.at.ZK.Create(path, data, kind, options...)
	for err == zk.ErrNoNode { // a parent may be deleted again at any time
		parentKind, parents := parentMode(a)
		if !parents {
			break
		}
		if err := l.createPath(zk.Parent(path), parentKind); err != nil {
			return nil, happened{err}
		}
		made, err = l.at.ZK.Create(path, data, kind, options...)
	}
	if expected(t, err, zk.ErrNodeExists) && !kind.IsSequential() { // a sequential name collides only after the counter overflows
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

package recipe

import (
	"slices"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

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

// create implements the built-in of that name. It blocks until the server has replied, and returns the new znode's name, or
// None if that name is taken.
func create(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	mode, err := createMode(a)
	if err != nil {
		return nil, err
	}
	if err := l.beforeBlocking(t); err != nil {
		return nil, err
	}
	path, data := l.path(a.get(0)), createData(t, a)
	var options []zk.CreateOption
	if mode.IsTTL() {
		options = append(options, zk.WithTTL(createTTL(a)))
	}
	created, err := l.place.ZK.Create(path, data, mode, options...)
	for err == zk.ErrNoNode { // a parent may be deleted again at any time
		parentsMode, parents := parentMode(a)
		if !parents {
			break
		}
		if err := l.createPath(zk.Parent(path), parentsMode); err != nil {
			return nil, operationError{err}
		}
		created, err = l.place.ZK.Create(path, data, mode, options...)
	}
	if isExpected(t, err, zk.ErrNodeExists) && !mode.IsSequential() { // a sequential name does not normally collide
		return starlark.None, nil
	}
	l.lastCreated = created
	if err == nil {
		if err := l.countCreation(t); err != nil {
			return nil, err
		}
	}
	return requestResult(starlark.String(zk.Base(created)), err)
}

// createPath creates a znode and its ancestors unless they exist. It blocks more than once, but does not need
// retainOperands, because the pending request alone determines its next step.
func (l *Lock) createPath(path string, mode zk.Mode) error {
	for {
		switch _, err := l.place.ZK.Create(path, nil, mode); {
		case err == zk.ErrNodeExists:
			return nil
		case err != zk.ErrNoNode || path == "/":
			return err
		}
		if err := l.createPath(zk.Parent(path), mode); err != nil {
			return err
		}
	}
}

func ensurePath(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if err := l.beforeBlocking(t); err != nil {
		return nil, err
	}
	return requestResult(l.ensurePath(l.path(a.get(0))))
}

// ensurePath creates a znode and its ancestors unless they exist, using the same requests as kazoo. It returns the
// znode's name if it created the znode, and True otherwise.
func (l *Lock) ensurePath(path string) (starlark.Value, error) {
	if _, found, err := l.place.ZK.Exists(path); found || err != nil || path == "/" {
		return starlark.True, err
	}
	if _, err := l.ensurePath(zk.Parent(path)); err != nil {
		return nil, err
	}
	_, err := l.place.ZK.Create(path, nil, zk.Persistent)
	if err == zk.ErrNodeExists {
		return starlark.True, nil
	}
	return starlark.String(zk.Base(path)), err
}

// errNoMode is the error for a call of "create" that passes only a name. There is no default mode, because a persistent
// znode would usually not be what the author intended.
var errNoMode = newDiagnostic(`missing argument "mode" in call to create`, zooKeeperParamKinds["mode"].description)

// ttlModes maps a mode to its variant with a time to live.
var ttlModes = map[zk.Mode]zk.Mode{zk.Persistent: zk.PersistentTTL, zk.PersistentSequential: zk.PersistentSequentialTTL}

// isModeOrData reports whether v is valid as the second argument of "create": a mode or, as in kazoo, the data.
func isModeOrData(v starlark.Value) bool { return is[znodeMode](v) || is[starlark.String](v) }

// checkQuotedMode returns an error if the second argument of "create" is the name of a mode as a string, which would
// silently become the data of a persistent znode. It does not apply to a call that passes the ephemeral flag.
func checkQuotedMode(v starlark.Value) error {
	text, _ := v.(starlark.String)
	name := strings.ToUpper(string(text))
	if _, isMode := znodeModes[name]; !isMode {
		return nil
	}
	return diagnosticf("cannot use %s as the mode argument of create; %s", text, messages.English().T("zookeeper.create.quoted", "name", name))
}

// checkCreateCall is the static counterpart of the checks in createMode. It passes each error to report.
func (m *module) checkCreateCall(args map[string]syntax.Expr, end syntax.Position, report func(syntax.Position, error)) {
	if len(args) == 1 {
		report(end, errNoMode)
	}
	if err := checkQuotedMode(m.constantValue(args["mode"])); err != nil && args["ephemeral"] == nil {
		report(syntax.Start(args["mode"]), err)
	}
}

// createMode validates the arguments of a call of "create", and returns the mode that they select.
func createMode(a arguments) (mode zk.Mode, err error) {
	if len(a.positional) < 2 && !slices.ContainsFunc(a.keywords[1:], func(v starlark.Value) bool { return v != nil }) {
		return 0, errNoMode
	}
	ephemeral, sequence := a.get(ephemeralParam), a.get(sequenceParam)
	switch second := a.get(modeParam).(type) {
	case znodeMode:
		mode = zk.Mode(second)
		if !isOmitted(ephemeral) || !isOmitted(sequence) {
			return 0, diagnosticf("%s", messages.English().T("zookeeper.create.mode"))
		}
	case starlark.String:
		if err := checkQuotedMode(second); err != nil && isOmitted(ephemeral) {
			return 0, err
		}
		if !isOmitted(a.get(valueParam)) {
			return 0, diagnosticf("%s", messages.English().T("zookeeper.create.value"))
		}
	}
	if ephemeral == starlark.True {
		mode |= zk.Ephemeral
	}
	if sequence == starlark.True {
		mode |= zk.PersistentSequential
	}
	if isOmitted(a.get(ttlParam)) {
		return mode, nil
	}
	ttlMode, ok := ttlModes[mode]
	if !ok {
		return 0, newDiagnostic("cannot use ttl with "+znodeMode(mode).String(), "PERSISTENT or PERSISTENT_SEQUENTIAL")
	}
	return ttlMode, nil
}

// createData returns the new znode's data, which is either the second argument or the "value" argument. It returns nil
// if the call passes no data.
func createData(t *starlark.Thread, a arguments) []byte {
	if text, ok := a.get(modeParam).(starlark.String); ok {
		return []byte(text)
	}
	if value := a.get(valueParam); !isOmitted(value) {
		return znodeData(t, value)
	}
	return nil
}

// createTTL returns the new znode's time to live in milliseconds, or 0.
func createTTL(a arguments) int64 { return millis(a.get(ttlParam)).Milliseconds() }

// parentMode returns the mode in which to create missing parents, and reports whether the call asks to create them.
func parentMode(a arguments) (zk.Mode, bool) {
	if m, ok := a.get(parentsParam).(znodeMode); ok {
		return zk.Mode(m), true
	}
	return zk.Persistent, a.get(parentsParam) == starlark.True
}

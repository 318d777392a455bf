package lock

import (
	intern "unique"

	"go.starlark.net/starlark"

	"lockstep/mistake"
	"lockstep/zk"
)

func zookeeperWords(to map[string]starlark.Value) {
	for name, m := range modes {
		to[name] = mode(m)
	}
	for _, state := range []connectionState{stateConnected, stateSuspended, stateReconnected} {
		to[string(state)] = starlark.String(state)
	}
	defineZooKeeper(to, map[string]deed{
		createSignature:                create,
		"ensure_path(name)":            ensurePath,
		"delete(name, version = …)":    deleteZnode,
		"exists(name)":                 exists,
		"watch(name)":                  watch,
		"get(name, stat = …)":          getZnode,
		"watch_data(name)":             watchData,
		"set(name, text, version = …)": setZnode,
		"children(name = …)":           children,
		"get_children(name = …)":       children,
		"watch_children(name = …)":     watchChildren,
		"by_number(names, prefix)":     byNumber,
		"sync(name = …)":               syncServer,
		"transaction()":                newMultiRequest,
		"session_id()":                 sessionID,
		"stop()":                       closeSession,
		"state()":                      currentState,
		"watch_state(state = …)":       watchState,
	})
}

// zooKeeperKinds take precedence over the common kinds of parameters.
var zooKeeperKinds = map[string]kind{
	"mode":      {mistake.Either(keys(modes)), isModeOrData},
	"parents":   {"True, False or CONTAINER (pass data as value = …)", func(v starlark.Value) bool { return isFlag(v) || is[mode](v) && v == mode(zk.Container) }},
	"value":     {"a string or a number", isText},
	"version":   {"a version such as stat.version, or -1 for any", isVersion},
	"state":     {"CONNECTED, SUSPENDED, RECONNECTED or LOST", func(v starlark.Value) bool { return clientStates[connectionState(textOf(v))] != nil }},
	"ephemeral": {"True or False", isFlag},
	"sequence":  {"True or False", isFlag},
	"stat":      {"True or False", isFlag},
}

// zooKeeperAliases are the names that client libraries have for a parameter.
var zooKeeperAliases = map[string][]string{"name": {"path"}, "parents": {"makepath"}, "value": {"data"}, "text": {"value", "data"}}

func defineZooKeeper(to map[string]starlark.Value, builtins map[string]deed) {
	for signature, do := range builtins {
		w := called(signature)
		w.do, w.aliases, w.hintPrefix = do, zooKeeperAliases, "zookeeper.argument."
		for i, p := range w.params {
			if k, ok := zooKeeperKinds[p.name]; ok {
				w.params[i].kind = k
			}
		}
		to[w.name] = w
	}
}

func isOmitted(v starlark.Value) bool { return v == nil || v == starlark.None }

func isVersion(v starlark.Value) bool {
	n, err := starlark.AsInt32(v)
	return err == nil && n >= zk.AnyVersion
}

func versionOf(v starlark.Value) int32 {
	if isOmitted(v) {
		return zk.AnyVersion
	}
	n, _ := starlark.AsInt32(v)
	return int32(n)
}

// expected reports whether err is the outcome that a built-in returns as None or False.
func expected(t *starlark.Thread, err error, outcome zk.Error) bool {
	code, ok := err.(zk.Error)
	return ok && code == outcome && !catching(t, err)
}

// paths caches the paths of the two newest names. A recipe usually makes several requests for the same znode.
type paths [2]struct{ name, path string }

// path is that of a znode: below the lock's own unless it begins with a slash.
func (l *Lock) path(name starlark.Value) string {
	n := string(name.(starlark.String))
	if len(n) > 0 && n[0] == '/' {
		return n
	}
	for i := range l.paths {
		if k := &l.paths[i]; k.name == n && k.path != "" {
			return k.path
		}
	}
	l.paths[1] = l.paths[0]
	l.paths[0].name, l.paths[0].path = n, intern.Make(zk.Join(l.at.Name, n)).Value() // clients share one copy
	return l.paths[0].path
}

// directory is the lock's own znode, or one that a script names.
func (l *Lock) directory(name starlark.Value) string {
	if isOmitted(name) {
		return l.at.Name
	}
	return l.path(name)
}

func deleteZnode(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if err := l.asks(t); err != nil {
		return nil, err
	}
	err := l.at.ZK.Delete(l.path(a.of(0)), versionOf(a.of(1)))
	if expected(t, err, zk.ErrNoNode) {
		return starlark.False, nil
	}
	return given(starlark.True, err)
}

func exists(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if err := l.asks(t); err != nil {
		return nil, err
	}
	stat, there, err := l.at.ZK.Exists(l.path(a.of(0)))
	if !there && err == nil {
		return starlark.None, nil
	}
	return given(l.stat(stat), err)
}

func watch(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if err := l.asks(t); err != nil {
		return nil, err
	}
	stat, there, w, err := l.at.ZK.ExistsW(l.path(a.of(0)))
	return given(l.znodeWatch(w, &stat, there), err)
}

func getZnode(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if err := l.asks(t); err != nil {
		return nil, err
	}
	data, stat, err := l.at.ZK.Get(l.path(a.of(0)))
	result := starlark.Tuple{starlark.String(data), l.stat(stat)}
	if expected(t, err, zk.ErrNoNode) {
		result, err = starlark.Tuple{starlark.None, starlark.None}, nil
	}
	if a.of(1) == starlark.True {
		return given(result, err)
	}
	return given(result[0], err)
}

func watchData(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if err := l.asks(t); err != nil {
		return nil, err
	}
	data, stat, w, err := l.at.ZK.GetW(l.path(a.of(0)))
	if expected(t, err, zk.ErrNoNode) {
		return starlark.Tuple{starlark.None, starlark.None, starlark.None}, nil
	}
	return given(starlark.Tuple{starlark.String(data), l.stat(stat), l.znodeWatch(w, &stat, true)}, err)
}

func (l *Lock) znodeWatch(w zk.Watch, stat *zk.Stat, found bool) *source {
	s := &source{Source: w, absent: !found}
	if found && l.recipe.readsStat {
		s.stat = &znode{Stat: *stat, lock: l}
	}
	return s
}

func setZnode(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if err := l.asks(t); err != nil {
		return nil, err
	}
	stat, err := l.at.ZK.Set(l.path(a.of(0)), []byte(textOf(a.of(1))), versionOf(a.of(2)))
	if expected(t, err, zk.ErrNoNode) {
		return starlark.False, nil
	}
	if a.of(2) != nil {
		return given(l.stat(stat), err)
	}
	return given(starlark.True, err)
}

func children(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	l.forget()
	if err := l.asks(t); err != nil {
		return nil, err
	}
	list, err := l.at.ZK.Children(l.directory(a.of(0)))
	if err != nil {
		return nil, happened{err}
	}
	return l.list(list), nil
}

func watchChildren(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	l.forget()
	if err := l.asks(t); err != nil {
		return nil, err
	}
	list, w, err := l.at.ZK.ChildrenW(l.directory(a.of(0)))
	if err != nil {
		return nil, happened{err}
	}
	return starlark.Tuple{l.list(list), &source{Source: w}}, nil
}

// list is what a script gets of the children's names.
func (l *Lock) list(children []string) *names {
	l.listed = &listing{l: l, list: children}
	return &names{listing: l.listed}
}

// forget gives the newest list of children back to the client, if it can use its memory again: a long queue makes many
// long lists.
func (l *Lock) forget() {
	if n := l.listed; n != nil {
		if c, ok := l.at.ZK.(interface{ Recycle(children []string) }); ok {
			c.Recycle(n.list)
		}
		n.list, n.old, l.listed = nil, true, nil
	}
}

func syncServer(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if err := l.asks(t); err != nil {
		return nil, err
	}
	return given(starlark.True, l.at.ZK.Sync(l.directory(a.of(0))))
}

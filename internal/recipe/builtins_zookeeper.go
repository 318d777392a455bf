package recipe

import (
	intern "unique"

	"go.starlark.net/starlark"

	"lockstep/internal/text/mistake"
	"lockstep/zk"
)

func defineZooKeeperBuiltins(table map[string]starlark.Value) {
	for name, m := range znodeModes {
		table[name] = znodeMode(m)
	}
	for _, state := range []connectionState{stateConnected, stateSuspended, stateReconnected} {
		table[string(state)] = starlark.String(state)
	}
	addZooKeeperBuiltins(table, map[string]builtinFunc{
		createSignature:                create,
		waitSignature:                  wait, // as on other services, but with ZooKeeper's advice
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

// zooKeeperParamKinds overrides paramKinds for ZooKeeper's built-ins.
var zooKeeperParamKinds = map[string]paramKind{
	"mode":      {mistake.Either(sortedKeys(znodeModes)), isModeOrData},
	"parents":   {"True, False or CONTAINER (pass data as value = …)", func(v starlark.Value) bool { return isBool(v) || is[znodeMode](v) && v == znodeMode(zk.Container) }},
	"value":     {"a string or a number", isStringOrNumber},
	"version":   {"a version such as stat.version, or -1 for any", isVersion},
	"state":     {"CONNECTED, SUSPENDED, RECONNECTED or LOST", func(v starlark.Value) bool { return clientStates[connectionState(textOf(v))] != nil }},
	"source":    {"the result of watch(name)", isSource},
	"ephemeral": {"True or False", isBool},
	"sequence":  {"True or False", isBool},
	"stat":      {"True or False", isBool},
}

// zooKeeperAliases maps parameter names to their equivalents in client libraries.
var zooKeeperAliases = map[string][]string{"name": {"path"}, "parents": {"makepath"}, "value": {"data"}, "text": {"value", "data"}}

func addZooKeeperBuiltins(table map[string]starlark.Value, builtins map[string]builtinFunc) {
	for signature, impl := range builtins {
		b := parseSignature(signature)
		b.impl, b.aliases, b.hintPrefix = impl, zooKeeperAliases, "zookeeper.argument."
		for i, p := range b.params {
			if k, ok := zooKeeperParamKinds[p.name]; ok {
				b.params[i].kind = k
			}
		}
		table[b.name] = b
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

// isExpected reports whether err is the given ZooKeeper error and the recipe is not trying to catch it with "catch". A
// built-in returns None or False for such an error instead of failing.
func isExpected(t *starlark.Thread, err error, outcome zk.Error) bool {
	code, ok := err.(zk.Error)
	return ok && code == outcome && !isCaught(t, err)
}

// pathCache holds the full paths of the two most recently resolved names. A recipe usually makes several requests for
// the same znode.
type pathCache [2]struct{ name, path string }

// path returns the full path of a znode. A name without a leading slash is relative to the lock's directory.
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
	l.paths[0].name, l.paths[0].path = n, intern.Make(zk.Join(l.place.Name, n)).Value() // interned, so that clients share one copy
	return l.paths[0].path
}

// directory is like path, but returns the lock's directory if name is omitted.
func (l *Lock) directory(name starlark.Value) string {
	if isOmitted(name) {
		return l.place.Name
	}
	return l.path(name)
}

func deleteZnode(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if err := l.beforeBlocking(t); err != nil {
		return nil, err
	}
	err := l.place.ZK.Delete(l.path(a.get(0)), versionOf(a.get(1)))
	if isExpected(t, err, zk.ErrNoNode) {
		return starlark.False, nil
	}
	if err == nil {
		l.addedZnodes--
	}
	return requestResult(starlark.True, err)
}

func exists(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if err := l.beforeBlocking(t); err != nil {
		return nil, err
	}
	stat, found, err := l.place.ZK.Exists(l.path(a.get(0)))
	if !found && err == nil {
		return starlark.None, nil
	}
	return requestResult(l.newStat(stat), err)
}

func watch(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if err := l.beforeBlocking(t); err != nil {
		return nil, err
	}
	stat, found, w, err := l.place.ZK.ExistsW(l.path(a.get(0)))
	return requestResult(l.znodeWatch(a.get(0), w, &stat, found), err)
}

func getZnode(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if err := l.beforeBlocking(t); err != nil {
		return nil, err
	}
	data, stat, err := l.place.ZK.Get(l.path(a.get(0)))
	result := starlark.Tuple{starlark.String(data), l.newStat(stat)}
	if isExpected(t, err, zk.ErrNoNode) {
		result, err = starlark.Tuple{starlark.None, starlark.None}, nil
	}
	if a.get(1) == starlark.True {
		return requestResult(result, err)
	}
	return requestResult(result[0], err)
}

func watchData(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if err := l.beforeBlocking(t); err != nil {
		return nil, err
	}
	data, stat, w, err := l.place.ZK.GetW(l.path(a.get(0)))
	if isExpected(t, err, zk.ErrNoNode) {
		return starlark.Tuple{starlark.None, starlark.None, starlark.None}, nil
	}
	return requestResult(starlark.Tuple{starlark.String(data), l.newStat(stat), l.znodeWatch(a.get(0), w, &stat, true)}, err)
}

func (l *Lock) znodeWatch(name starlark.Value, w zk.Watch, stat *zk.Stat, found bool) *watchValue {
	s := &watchValue{Source: w, absent: !found}
	if l.reporter != nil { // a search has no use for it
		s.znode = show(name)
	}
	if found && l.recipe.readsStat {
		s.stat = &statValue{Stat: *stat, lock: l}
	}
	return s
}

func setZnode(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if err := l.beforeBlocking(t); err != nil {
		return nil, err
	}
	stat, err := l.place.ZK.Set(l.path(a.get(0)), znodeData(t, a.get(1)), versionOf(a.get(2)))
	if isExpected(t, err, zk.ErrNoNode) {
		return starlark.False, nil
	}
	if a.get(2) != nil {
		return requestResult(l.newStat(stat), err)
	}
	return requestResult(starlark.True, err)
}

func children(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	l.recycleChildren()
	if err := l.beforeBlocking(t); err != nil {
		return nil, err
	}
	parent := l.directory(a.get(0))
	list, err := l.place.ZK.Children(parent)
	if err != nil {
		return nil, operationError{err}
	}
	return l.newChildNames(parent, list), nil
}

func watchChildren(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	l.recycleChildren()
	if err := l.beforeBlocking(t); err != nil {
		return nil, err
	}
	parent := l.directory(a.get(0))
	list, w, err := l.place.ZK.ChildrenW(parent)
	if err != nil {
		return nil, operationError{err}
	}
	return starlark.Tuple{l.newChildNames(parent, list), &watchValue{Source: w}}, nil
}

// newChildNames wraps a list of children for the recipe, and records it for recycleChildren.
func (l *Lock) newChildNames(parent string, children []string) *childNames {
	l.children = &childList{lock: l, parent: parent, list: children}
	return &childNames{childList: l.children}
}

// recycleChildren marks the latest list of children as stale if it is long, and returns its memory to the ZooKeeper
// client if that can reuse it. A long queue would otherwise allocate many long lists.
func (l *Lock) recycleChildren() {
	if n := l.children; n != nil && len(n.list) > maxKeptChildren {
		if c, ok := l.place.ZK.(interface{ Recycle(children []string) }); ok {
			c.Recycle(n.list)
		}
		n.list, n.stale, l.children = nil, true, nil
	}
}

func syncServer(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if err := l.beforeBlocking(t); err != nil {
		return nil, err
	}
	return requestResult(starlark.True, l.place.ZK.Sync(l.directory(a.get(0))))
}

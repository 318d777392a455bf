package zkcli

import (
	"slices"
	"strings"
	"time"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

func (t *Terminal) printStat(s zk.Stat) {
	date := func(ms int64) string { return time.UnixMilli(ms).UTC().Format("Mon Jan 02 15:04:05 MST 2006") }
	t.print("cZxid = %#x\nctime = %s\nmZxid = %#x\nmtime = %s\npZxid = %#x", s.Czxid, date(s.Ctime), s.Mzxid, date(s.Mtime), s.Pzxid)
	t.print("cversion = %d\ndataVersion = %d\naclVersion = %d", s.Cversion, s.Version, s.Aversion)
	t.print("ephemeralOwner = %#x\ndataLength = %d\nnumChildren = %d", uint64(s.EphemeralOwner), s.DataLength, s.NumChildren)
}

func (t *Terminal) printList(items []string) { t.print("[%s]", strings.Join(items, ", ")) }

// read returns a znode's data, and optionally sets a watch.
func (t *Terminal) read(path string, watched bool) (data []byte, stat zk.Stat, err error) {
	if err := t.checkRequest(path); err != nil {
		return nil, stat, err
	}
	if !watched {
		data, stat, err = t.client.Get(path)
	} else if data, stat, _, err = t.client.GetW(path); err == nil {
		t.noteWatchRequest(&wire.GetDataRequest{Path: path, Watch: true})
		t.watches[watch{path, zk.EventDataWatchRemoved}] = true
	}
	return data, stat, withPath(err, path)
}

// children returns the names of a znode's children in the server's order, and optionally sets a watch.
func (t *Terminal) children(path string, watched bool) (names []string, err error) {
	if err := t.checkRequest(path); err != nil {
		return nil, err
	}
	if !watched {
		names, err = t.client.Children(path)
	} else if names, _, err = t.client.ChildrenW(path); err == nil {
		t.noteWatchRequest(&wire.GetChildrenRequest{Path: path, Watch: true})
		t.watches[watch{path, zk.EventChildWatchRemoved}] = true
	}
	return names, withPath(err, path)
}

func (t *Terminal) get(a arguments) error {
	data, stat, err := t.read(a.operands[0], a.has('w'))
	if err != nil {
		return err
	}
	if data == nil {
		data = []byte("null")
	}
	t.print("%s", data)
	if a.has('s') {
		t.printStat(stat)
	}
	return nil
}

// config prints the ensemble's configuration, which is empty on a standalone server. The -c option, which selects the
// client addresses from it, therefore changes nothing.
func (t *Terminal) config(a arguments) error {
	a.operands = []string{"/zookeeper/config"}
	return t.get(a)
}

func (t *Terminal) stat(a arguments) (err error) {
	path := a.operands[0]
	if err := t.checkRequest(path); err != nil {
		return err
	}
	var stat zk.Stat
	var exists bool
	if !a.has('w') {
		stat, exists, err = t.client.Exists(path)
	} else if stat, exists, _, err = t.client.ExistsW(path); err == nil {
		t.noteWatchRequest(&wire.ExistsRequest{Path: path, Watch: true})
		t.watches[watch{path, zk.EventDataWatchRemoved}] = true
	}
	switch {
	case err != nil:
		return withPath(err, path)
	case !exists:
		return keeperError{zk.ErrNoNode, path}
	}
	t.printStat(stat)
	return nil
}

func (t *Terminal) list(a arguments) error {
	path := a.operands[0]
	if a.has('R') {
		return t.walk(path, a.has('w'), func(path string) { t.print("%s", path) })
	}
	names, err := t.children(path, a.has('w'))
	if err != nil {
		return err
	}
	slices.Sort(names)
	t.printList(names)
	if a.has('s') {
		return t.stat(arguments{operands: a.operands})
	}
	return nil
}

// walk visits a subtree in zkCli's order: all children of a znode come before any of its grandchildren.
func (t *Terminal) walk(root string, watched bool, visit func(path string)) error {
	if _, _, err := t.read(root, watched); err != nil {
		return err
	}
	visit(root)
	return t.walkChildren(root, watched, visit)
}

func (t *Terminal) walkChildren(path string, watched bool, visit func(path string)) error {
	names, err := t.children(path, watched)
	if err == (keeperError{zk.ErrNoNode, path}) {
		return nil // deleted during the walk
	}
	slices.Sort(names)
	for _, name := range names {
		visit(zk.Join(path, name))
	}
	for i := 0; i < len(names) && err == nil; i++ {
		err = t.walkChildren(zk.Join(path, names[i]), watched, visit)
	}
	return err
}

// subtree returns the paths of a znode and its descendants, breadth first.
func (t *Terminal) subtree(root string) ([]string, error) {
	paths := []string{root}
	for i := 0; i < len(paths); i++ {
		names, err := t.children(paths[i], false)
		if err != nil {
			return nil, err
		}
		for _, name := range names {
			paths = append(paths, zk.Join(paths[i], name))
		}
	}
	return paths, nil
}

func (t *Terminal) countDescendants(a arguments) error {
	path := a.operands[0]
	if err := t.checkRequest(path); err != nil {
		return err
	}
	reply, err := t.do(&wire.ChildrenNumberRequest{Path: path})
	if err == nil {
		t.print("%d", reply.(*wire.ChildrenNumberReply).Number)
	}
	return withPath(err, path)
}

func (t *Terminal) listEphemerals(a arguments) error {
	prefix := "/"
	if len(a.operands) > 0 {
		prefix = a.operands[0]
	}
	if err := t.checkRequest(prefix); err != nil {
		return err
	}
	reply, err := t.do(&wire.GetEphemeralsRequest{Prefix: prefix})
	if err == nil {
		t.printList(reply.(*wire.EphemeralsReply).Paths)
	}
	return withPath(err, "")
}

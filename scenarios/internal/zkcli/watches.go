package zkcli

import (
	"slices"
	"strings"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// A watch is an entry in the client's own record of its watches. Its kind is given by the event that reports its
// removal.
type watch struct {
	path    string
	removal zk.EventType
}

// Java's names for the types and states of events.
var (
	eventNames = map[zk.EventType]string{
		zk.EventSession: "None", zk.EventCreated: "NodeCreated", zk.EventDeleted: "NodeDeleted",
		zk.EventDataChanged: "NodeDataChanged", zk.EventChildrenChanged: "NodeChildrenChanged",
		zk.EventDataWatchRemoved: "DataWatchRemoved", zk.EventChildWatchRemoved: "ChildWatchRemoved",
		zk.EventPersistentWatchRemoved: "PersistentWatchRemoved",
	}
	stateNames = map[zk.State]string{
		zk.StateDisconnected: "Disconnected", zk.StateConnected: "SyncConnected", zk.StateAuthFailed: "AuthFailed",
		zk.StateExpired: "Expired", zk.StateClosed: "Closed",
	}
)

// Notify reports a watch notification or a change of the connection's state. zkCli has a single watcher, so it prints
// each notification once, however many of its watches match.
func (t *Terminal) Notify(e zk.Event) {
	if e.State == zk.StateExpired {
		clear(t.persistentWatches)
	}
	if e.Type == zk.EventDeleted || e.Type == zk.EventChildrenChanged {
		delete(t.watches, watch{e.Path, zk.EventChildWatchRemoved})
	}
	if e.Type != zk.EventChildrenChanged {
		delete(t.watches, watch{e.Path, zk.EventDataWatchRemoved})
	}
	switch {
	case t.authFailed:
	case !t.hasConnected && e.State == zk.StateConnected:
		t.hasConnected = true
	default:
		t.printEvent(e)
	}
}

func (t *Terminal) printEvent(e zk.Event) {
	if e.Type == zk.EventSession {
		e.Path = "null"
	}
	if !t.muted {
		t.print("\nWATCHER::\n\nWatchedEvent state:%s type:%s path:%s", stateNames[e.State], eventNames[e.Type], e.Path)
	}
}

func (t *Terminal) clearWatches() {
	clear(t.watches)
	clear(t.persistentWatches)
}

// noteWatchRequest records a successful request that sets or removes a watch.
func (t *Terminal) noteWatchRequest(r zk.Request) {
	for _, path := range t.persistentWatches.Update(r, zk.OK) {
		if !slices.Contains(t.lostWatches, path) {
			t.lostWatches = append(t.lostWatches, path)
		}
	}
}

// hintAtLostWatches warns of the persistent watches that the last command has cost. zkCli gives no sign of that. The
// hint names both versions, because a real server can be either.
func (t *Terminal) hintAtLostWatches() {
	for _, path := range t.lostWatches {
		t.hint("hint.lost_watch", "path", path)
	}
	t.lostWatches = nil
}

func (t *Terminal) addWatch(a arguments) error {
	if len(a.operands) != 1 {
		return errUsage
	}
	switch mode := strings.ToUpper(a.options['m']); {
	case mode == "PERSISTENT":
		t.watchMode = zk.WatchPersistent
	case mode == "PERSISTENT_RECURSIVE":
		t.watchMode = zk.WatchPersistentRecursive
	case a.has('m'):
		return errUsage
	case t.watchMode == zk.WatchPersistent:
		t.hint("hint.sticky_mode")
	}
	path := a.operands[0]
	if err := t.checkRequest(path); err != nil {
		return err
	}
	request := &wire.AddWatchRequest{Path: path, Mode: t.watchMode}
	if _, err := t.do(request); err != nil {
		return withPath(err, path)
	}
	t.noteWatchRequest(request)
	t.watches[watch{path, zk.EventPersistentWatchRemoved}] = true
	return nil
}

func (t *Terminal) removeWatches(a arguments) error {
	path := a.operands[0]
	if err := checkPath(path); err != nil {
		return err
	}
	kind, removals := zk.WatcherAny, []zk.EventType{zk.EventChildWatchRemoved, zk.EventDataWatchRemoved, zk.EventPersistentWatchRemoved}
	if a.has('c') {
		kind, removals = zk.WatcherChildren, removals[:1]
	} else if a.has('d') {
		kind, removals = zk.WatcherData, removals[1:2]
	}
	err := t.checkConnected(path)
	if err == nil {
		request := &wire.RemoveWatchesRequest{Path: path, Type: kind}
		_, err = t.do(request)
		if a.has('l') && err == zk.ErrNoWatcher {
			err = nil
		}
		if err == nil {
			t.noteWatchRequest(request)
		}
	}
	if err != nil {
		return withPath(err, path)
	}
	err = keeperError{zk.ErrNoWatcher, path}
	for _, removal := range removals {
		if w := (watch{path, removal}); t.watches[w] {
			delete(t.watches, w)
			t.printEvent(zk.Event{Type: removal, State: zk.StateConnected, Path: path})
			err = nil
		}
	}
	return err
}

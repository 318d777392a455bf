package wireclient

import "lockstep/zk"

// guardClient returns a guarded client that has the same optional interfaces as client.
func guardClient(g *guard, client zk.Client) zk.Client {
	base := guardedClient{g, client}
	persistent, hasPersistent := client.(zk.PersistentWatcher)
	states, hasStates := client.(zk.StateWatcher)
	switch {
	case hasPersistent && hasStates:
		return struct {
			guardedClient
			guardedPersistentWatcher
			guardedStateWatcher
		}{base, guardedPersistentWatcher{g, persistent}, guardedStateWatcher{g, states}}
	case hasPersistent:
		return struct {
			guardedClient
			guardedPersistentWatcher
		}{base, guardedPersistentWatcher{g, persistent}}
	case hasStates:
		return struct {
			guardedClient
			guardedStateWatcher
		}{base, guardedStateWatcher{g, states}}
	}
	return base
}

type guardedClient struct {
	guard  *guard
	client zk.Client
}

func (c guardedClient) Create(path string, data []byte, mode zk.Mode, opts ...zk.CreateOption) (string, error) {
	c.guard.check()
	return c.client.Create(path, data, mode, opts...)
}

func (c guardedClient) Delete(path string, version int32) error {
	c.guard.check()
	return c.client.Delete(path, version)
}

func (c guardedClient) Exists(path string) (zk.Stat, bool, error) {
	c.guard.check()
	return c.client.Exists(path)
}

func (c guardedClient) ExistsW(path string) (zk.Stat, bool, zk.Watch, error) {
	c.guard.check()
	return c.client.ExistsW(path)
}

func (c guardedClient) Get(path string) ([]byte, zk.Stat, error) {
	c.guard.check()
	return c.client.Get(path)
}

func (c guardedClient) GetW(path string) ([]byte, zk.Stat, zk.Watch, error) {
	c.guard.check()
	return c.client.GetW(path)
}

func (c guardedClient) Set(path string, data []byte, version int32) (zk.Stat, error) {
	c.guard.check()
	return c.client.Set(path, data, version)
}

func (c guardedClient) Children(path string) ([]string, error) {
	c.guard.check()
	return c.client.Children(path)
}

func (c guardedClient) ChildrenW(path string) ([]string, zk.Watch, error) {
	c.guard.check()
	return c.client.ChildrenW(path)
}

func (c guardedClient) GetACL(path string) ([]zk.ACL, zk.Stat, error) {
	c.guard.check()
	return c.client.GetACL(path)
}

func (c guardedClient) SetACL(path string, acl []zk.ACL, version int32) (zk.Stat, error) {
	c.guard.check()
	return c.client.SetACL(path, acl, version)
}

func (c guardedClient) AddAuth(scheme string, auth []byte) error {
	c.guard.check()
	return c.client.AddAuth(scheme, auth)
}

func (c guardedClient) Multi(ops ...zk.Request) ([]zk.Result, error) {
	c.guard.check()
	return c.client.Multi(ops...)
}

func (c guardedClient) Sync(path string) error {
	c.guard.check()
	return c.client.Sync(path)
}

func (c guardedClient) Session() int64 {
	c.guard.check()
	return c.client.Session()
}

func (c guardedClient) State() zk.State {
	c.guard.check()
	return c.client.State()
}

func (c guardedClient) Lost() zk.Source {
	c.guard.check()
	return c.client.Lost()
}

func (c guardedClient) Disconnected() zk.Source {
	c.guard.check()
	return c.client.Disconnected()
}

func (c guardedClient) Close() error {
	c.guard.check()
	return c.client.Close()
}

// A guardedPersistentWatcher has the methods that [zk.PersistentWatcher] adds to a client.
type guardedPersistentWatcher struct {
	guard  *guard
	client zk.PersistentWatcher
}

func (c guardedPersistentWatcher) AddWatch(path string, mode zk.AddWatchMode) (zk.Watch, error) {
	c.guard.check()
	return c.client.AddWatch(path, mode)
}

func (c guardedPersistentWatcher) RemoveWatches(path string, kind zk.WatcherType) error {
	c.guard.check()
	return c.client.RemoveWatches(path, kind)
}

// A guardedStateWatcher has the methods that [zk.StateWatcher] adds to a client.
type guardedStateWatcher struct {
	guard  *guard
	client zk.StateWatcher
}

func (c guardedStateWatcher) AwaitSession() {
	c.guard.check()
	c.client.AwaitSession()
}

func (c guardedStateWatcher) Reconnected() bool {
	c.guard.check()
	return c.client.Reconnected()
}

func (c guardedStateWatcher) WatchState(includeCurrent bool, states ...zk.State) zk.Source {
	c.guard.check()
	return c.client.WatchState(includeCurrent, states...)
}

package zkserver

import (
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// maxLostWatchPaths limits the number of paths for which a server logs a lost watch.
const maxLostWatchPaths = 100

// logLostWatches logs the persistent watches that a request has cost its connection. The client gets no error, so the
// log is the only sign. A client that renews a one-time watch repeats the loss, so each path is logged once.
func (mb memoryBackend) logLostWatches(c *conn, r zk.Request, result zk.Error) {
	if mb.options.Version.KeepsWatchModes() {
		return
	}
	if c.persistentWatches == nil {
		c.persistentWatches = wire.PersistentWatches{}
	}
	for _, path := range c.persistentWatches.Update(r, result) {
		if mb.lostWatchPaths[path] || len(mb.lostWatchPaths) >= maxLostWatchPaths {
			continue
		}
		mb.lostWatchPaths[path] = true
		mb.log(lostWatchMsg(c.session, path, r.Op()))
	}
}

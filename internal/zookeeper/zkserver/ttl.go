package zkserver

import (
	"slices"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// noteRejectedTTL logs the first attempt to create a TTL znode while they are off, because the client's error does not name
// the cause.
func (mb memoryBackend) noteRejectedTTL(r zk.Request) {
	if mb.options.NoTTL && !mb.rejectedTTL && createsTTLZnode(r) {
		mb.rejectedTTL = true
		mb.log(msg.English().T("log.ttl"))
	}
}

func createsTTLZnode(r zk.Request) bool {
	switch r := r.(type) {
	case *zk.CreateRequest:
		return r.Mode.IsTTL()
	case *wire.MultiRequest:
		return slices.ContainsFunc(r.Ops, createsTTLZnode)
	}
	return false
}

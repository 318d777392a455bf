package zkserver

import (
	"lockstep/internal/zookeeper/wire"
	"lockstep/trace"
	"lockstep/zk"
)

// This file makes memoryBackend a manualBackend.

func (mb memoryBackend) failure() error           { return nil }
func (mb memoryBackend) cleanUp() error           { return nil }
func (mb memoryBackend) endSession(session int64) { mb.core.End(mb.now(), session, mb) }

func (mb memoryBackend) mkdir(path string) {
	mb.adminWrite(&zk.CreateRequest{Code: zk.OpCreate, Path: path, ACL: zk.OpenACL})
}

func (mb memoryBackend) remove(path string) {
	mb.adminWrite(&zk.DeleteRequest{Path: path, Version: zk.AnyVersion})
}

// adminWrite executes a write in a session that the trace does not show, and ignores its result.
func (mb memoryBackend) adminWrite(req zk.Request) {
	reply, _ := mb.core.Connect(mb.now(), &wire.ConnectRequest{})
	mb.core.Request(mb.now(), reply.Session, 1, req, mb)
	mb.endSession(reply.Session)
}

func (mb memoryBackend) sweep() (paths []string) {
	for _, txn := range mb.core.Sweep(0) { // at time 0, no TTL has run out
		mb.recorder.recordWork(trace.WorkInfo{Kind: trace.ZnodeReaped, Path: txn.Path})
		paths = append(paths, txn.Path)
		mb.core.Apply(txn, mb, false)
	}
	return paths
}

func (mb memoryBackend) skipSequence(path string, next int32) {
	for z := range mb.core.Znodes() {
		if z.Path == path && nextSequence(&z.Stat) < next {
			mb.core.SetNextSequence(path, next)
		}
	}
}

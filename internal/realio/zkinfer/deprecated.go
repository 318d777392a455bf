package zkinfer

import (
	"iter"

	"lockstep/trace"
	"lockstep/zk"
)

// Deprecated: Use [Tree.AddExisting].
func (t *Tree) Found(path string, s *zk.Stat, creator trace.Node) { t.AddExisting(path, s, creator) }

// Deprecated: Use [Tree.Delete].
func (t *Tree) Deleted(path string, zxid int64, cause int) { t.Delete(path, zxid, cause) }

// Deprecated: Use [Tree.Exists].
func (t *Tree) There(path string) bool { return t.Exists(path) }

// Deprecated: Use [Tree.ExistedAt].
func (t *Tree) Lacks(path string, zxid int64) bool { return t.ExistedAt(path, zxid) }

// Deprecated: Use [Tree.ChangedSince].
func (t *Tree) Newer(key WatchKey, zxid int64) bool { return t.ChangedSince(key, zxid) }

// Deprecated: Use [Tree.FindCause].
func (t *Tree) Why(e zk.Event, watchZxid int64, pending iter.Seq[Request]) (int, bool) {
	return t.FindCause(e, watchZxid, pending)
}

// Deprecated: Use [Tree.FindPendingWrite].
func (t *Tree) UnderWay(event zk.EventType, path string, pending iter.Seq[Request]) (int, bool) {
	return t.FindPendingWrite(event, path, pending)
}

// Deprecated: Use [Watches.Active].
func (w *Watches) Armed() map[WatchKey]int64 { return w.Active() }

// Deprecated: Use [Watches.HandleReply].
func (w *Watches) Answered(req zk.Request, hdr zk.Header) { w.HandleReply(req, hdr) }

// Deprecated: Use [Watches.HandleEvent].
func (w *Watches) Fired(e zk.Event, restoring bool) { w.HandleEvent(e, restoring) }

// Deprecated: Use [Watches.ZxidFor].
func (w *Watches) Seen(e zk.Event) int64 { return w.ZxidFor(e) }

// Deprecated: Use [Watches.Clear].
func (w *Watches) End() { w.Clear() }

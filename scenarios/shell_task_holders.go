package scenarios

import (
	"maps"
	"slices"
)

// A ShellHolder is a client that believes that it holds a task's lock.
type ShellHolder struct {
	Stale   bool // its znode was deleted, and it did not ask for that
	Unaware bool // it has become the first in a queue, but has not listed the queue since
	Token   int  // its fencing token, or 0 if it has none
}

// Holders returns the clients that believe that they hold the task's lock, by name.
func (s *Shell) Holders() map[string]ShellHolder {
	if s.judge == nil {
		return nil
	}
	return s.judge.stateAfter(s.Trace(), s.Entries()).holders
}

// holdersAfter returns the holders of the task's lock after some operations. A client holds the lock from its creation
// of the znode until it deletes the znode, closes its session or crashes. Its token comes from the lock, or else from
// its last write to the storage.
// A lock whose path ends in a slash is a queue, which its first client holds once it knows that it is first.
func (t *ShellTask) holdersAfter(before map[string]ShellHolder, operations []operation) map[string]ShellHolder {
	holders := map[string]ShellHolder{}
	maps.Copy(holders, before)
	for _, op := range operations {
		holder, holds := holders[op.Client]
		owner, ownerHolds := holders[op.Creator]
		deletesLock := op.Op == "delete" && op.Path == t.lock
		switch {
		case op.Error != "":
		case op.Parent+"/" == t.lock && op.changesFirstInQueue():
			clear(holders)
			if len(op.Queue) > 0 && !slices.Contains(op.Silent, op.Queue[0]) {
				holders[op.Queue[0]] = ShellHolder{Unaware: op.Op == "delete"}
			}
		case op.Op == "get_children" && op.Path+"/" == t.lock && holds:
			holders[op.Client] = ShellHolder{Token: holder.Token}
		case op.Op == "create" && op.Path == t.lock && t.tokenFromLock:
			holders[op.Client] = ShellHolder{Token: op.Czxid}
		case op.Op == "create" && op.Path == t.lock:
			holders[op.Client] = ShellHolder{}
		case op.Op == "crash", op.Op == "close" && slices.Contains(op.Owned, t.lock), deletesLock && !op.Automatic && op.Client == op.Creator:
			delete(holders, op.Client)
		case deletesLock && op.Automatic && t.storage == "": // nothing shows that it carries on after the expiry
			delete(holders, op.Creator)
		case deletesLock && ownerHolds:
			holders[op.Creator] = ShellHolder{Stale: true, Token: owner.Token}
		case op.Op == "set" && op.Path == t.storage && holds && !holder.Stale && !t.tokenFromLock:
			holders[op.Client] = ShellHolder{Token: op.Version}
		}
	}
	return holders
}

func (op operation) changesFirstInQueue() bool {
	inQueue := op.Ephemeral && op.Sequential
	return inQueue && op.Ahead == 0 && op.Blocker == "" && (op.Op == "create" || op.Op == "delete")
}

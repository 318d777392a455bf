package cause

// A Call is an entry point of a lock.
type Call uint8

// These are the calls.
const (
	InAcquire Call = iota
	InGiveUp
	InRelease
)

// A Deletion is the removal of a znode by a client other than its creator, which still holds the lock or queues for it.
type Deletion struct {
	Client string
	Znode  Znode
	Call   Call
	Line   int

	FollowsLoss   bool // the same call has sent this request before, and has had no reply
	FollowsExpiry bool // the client had a znode of this name in a session that has expired
}

// OfDeletion explains why a client has deleted another's znode.
func OfDeletion(d Deletion) Cause {
	kind := map[Call]Kind{InAcquire: DeletesInAcquire, InGiveUp: DeletesInGiveUp, InRelease: DeletesInRelease}[d.Call]
	switch {
	case d.FollowsExpiry:
		kind = LateDelete
	case d.FollowsLoss:
		kind = RepeatedDelete
	}
	return Cause{Kind: kind, Client: d.Client, Line: d.Line}.about(d.Znode)
}

// OfEarlyDeletion explains why a holder has deleted its own znode, in the given call and line.
func OfEarlyDeletion(z Znode, call Call, line int) Cause {
	c := Cause{Kind: DeletedOwn, Client: z.Creator, Line: line}.about(z)
	if call == InRelease { // of another hold, since it still holds the lock
		c.Kind = EarlyRelease
	}
	return c
}

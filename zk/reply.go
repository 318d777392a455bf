package zk

// A Reply is the decoded body of a successful reply. In a [Result], it is a pointer to a [CreateReply] or a [StatReply].
// IsReply does nothing, and only marks a type as a reply.
type Reply interface{ IsReply() }

type (
	// CreateReply answers any kind of create request. HasStat is set for create2, createContainer and createTTL
	// requests, whose replies include the Stat.
	CreateReply struct {
		Path    string
		Stat    Stat
		HasStat bool
	}
	// StatReply answers an exists, setData or setACL request.
	StatReply struct{ Stat Stat }
)

// A Result is the outcome of one operation of a multi or multiRead request. If a multi fails, the operation responsible
// reports its error, earlier operations report OK although they were rolled back, and later ones report
// [ErrRuntimeInconsistency].
type Result struct {
	Op    Op // OpError if this operation, or any other in the same multi, failed
	Err   Error
	Reply Reply // nil on error, and for delete and check operations
}

func (*CreateReply) IsReply() {}
func (*StatReply) IsReply()   {}

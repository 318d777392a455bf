package partjudge

// A PartOutcome is the result of a part. Its values appear in JSON and in trace files, and are released.
type PartOutcome string

// The lock held.
const (
	Survived      PartOutcome = "survived"
	WriteRejected PartOutcome = "write rejected"
)

// The lock failed.
const (
	DepositLost  PartOutcome = "deposit lost"
	TwoHolders   PartOutcome = "two holders"
	ClientFailed PartOutcome = "client failed"
	Blocked      PartOutcome = "blocked"
)

// The part says nothing about its fault.
const (
	NotTested  PartOutcome = "not tested"
	Unfinished PartOutcome = "unfinished"
	Skipped    PartOutcome = "skipped"
	Running    PartOutcome = "running"
	NotReached PartOutcome = "not reached"
)

// Outcomes lists every outcome.
var Outcomes = []PartOutcome{Survived, WriteRejected, DepositLost, TwoHolders, ClientFailed, Blocked,
	NotTested, Unfinished, Skipped, Running, NotReached}

// Holds reports whether the lock withstood the part's fault.
func (o PartOutcome) Holds() bool { return o == Survived || o == WriteRejected }

// Fails reports whether the lock failed under the part's fault.
func (o PartOutcome) Fails() bool {
	return o == DepositLost || o == TwoHolders || o == ClientFailed || o == Blocked
}

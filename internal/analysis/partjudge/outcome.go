package partjudge

// An Outcome is the result of a part. Its values appear in JSON and in trace files, and are released.
type Outcome string

// The lock held.
const (
	Survived      Outcome = "survived"
	WriteRejected Outcome = "write rejected"
)

// The lock failed.
const (
	DepositLost  Outcome = "deposit lost"
	TwoHolders   Outcome = "two holders"
	ClientFailed Outcome = "client failed"
	Blocked      Outcome = "blocked"
)

// The part says nothing about its fault.
const (
	NotTested  Outcome = "not tested"
	Unfinished Outcome = "unfinished"
	Skipped    Outcome = "skipped"
	Running    Outcome = "running"
	NotReached Outcome = "not reached"
)

// Outcomes lists every outcome.
var Outcomes = []Outcome{Survived, WriteRejected, DepositLost, TwoHolders, ClientFailed, Blocked,
	NotTested, Unfinished, Skipped, Running, NotReached}

// Holds reports whether the lock withstood the part's fault.
func (o Outcome) Holds() bool { return o == Survived || o == WriteRejected }

// Fails reports whether the lock failed under the part's fault.
func (o Outcome) Fails() bool {
	return o == DepositLost || o == TwoHolders || o == ClientFailed || o == Blocked
}

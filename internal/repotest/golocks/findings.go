package golocks

// An ExpectedFailure is what Lockstep must report for a mistaken lock. Each one agrees
// with the lock's verdict, which was written first.
type ExpectedFailure struct {
	Case  string // of package locktest, in which the lock fails
	Words string // that the title or the explanation contains
}

// Findings holds the finding of each mistaken lock, by its name.
var Findings = map[string]ExpectedFailure{
	"queue-sorts-whole-names":             {"Contention", "sort differently by name"},
	"queue-ignores-missing-predecessor":   {"Contention", "deleted before its watch is set"},
	"queue-skips-recheck":                 {"WaiterCrash", "without checking the queue again"},
	"queue-retries-create-blindly":        {"LostReply", "orphaned znode stays in the way after a lost reply to create"},
	"queue-cleans-up-with-ended-context":  {"Timeout", "orphaned znode stays in the way after an acquire with a timeout"},
	"queue-skips-own-znode-check":         {"SessionExpiry", "takes the lock after its session has expired"},
	"queue-stays-busy-after-error":        {"Timeout", "already in use"},
	"queue-monitor-omits-done":            {"SessionExpiry", "release does not return"},
	"queue-monitor-uses-lock-context":     {"Timeout", "deleted its own znode"},
	"single-rejects-existing-parent":      {"Contention", "node already exists"},
	"single-creates-persistent-znode":     {"HolderCrash", "persistent znode outlives its session"},
	"single-assumes-create-succeeded":     {"LostRequest", "has no znode, but its acquire succeeded"},
	"single-returns-claim-error":          {"LostReply", "orphaned znode stays in the way after a connection loss in acquire"},
	"single-deletes-holder-on-timeout":    {"Timeout", "deletes another client's znode"},
	"single-breaks-old-lock":              {"LongHold", "deletes another client's znode"},
	"single-deletes-without-check":        {"LostReply", "deletes another client's znode"},
	"single-checks-then-deletes":          {"SessionExpiry", "deletes another client's znode"},
	"polling-uses-failed-listing":         {"LostReply", "succeeds although its request failed"},
	"polling-checks-only-previous-number": {"WaiterCrash", "clients hold the lock after"},
	"polling-trusts-list-order":           {"Contention", "clients hold the lock"},
	"polling-tries-delete-once":           {"LostRequest", "orphaned znode stays in the way after a connection loss in the hold or release"},
	"polling-releases-only-once":          {"SecondRound", "release returned without sending a request"},
}

package golocks

import (
	"context"

	"github.com/go-zookeeper/zk"
)

// A Mutex is an exclusive lock that clients share through ZooKeeper.
type Mutex interface {
	Lock(ctx context.Context) error
	Unlock() error
}

// A Sample is a lock implementation with its expected verdict.
type Sample struct {
	// Name is in kebab-case.
	Name string

	// New requires a connected conn. The znode at path need not exist, but its
	// parent must.
	New func(conn *zk.Conn, path string) Mutex

	// Verdict is empty for a correct lock. Otherwise it says which event exposes
	// the mistake and what then goes wrong.
	Verdict string
}

// Correct lists the locks that have no mistake.
var Correct = []Sample{
	{Name: "queue", New: queue(noMistake)},
	{Name: "single", New: single(noMistake)},
	{Name: "polling", New: polling(noMistake)},
}

// Mistaken lists variants of the correct locks with one mistake each.
var Mistaken = []Sample{
	{
		Name:    "queue-sorts-whole-names",
		New:     queue(sortsWholeNames),
		Verdict: "With no fault, a later client whose random token sorts before the holder's considers itself first, so there are two holders.",
	},
	{
		Name:    "queue-ignores-missing-predecessor",
		New:     queue(ignoresMissingPredecessor),
		Verdict: "When the predecessor is deleted between the listing and ExistsW, the waiter watches a znode that never returns, so Lock hangs.",
	},
	{
		Name:    "queue-skips-recheck",
		New:     queue(skipsRecheck),
		Verdict: "When the second of three clients times out, crashes or expires, the third takes the deletion for a grant, so there are two holders.",
	},
	{
		Name:    "queue-retries-create-blindly",
		New:     queue(retriesCreateBlindly),
		Verdict: "When the reply to the create is lost, the client creates a second znode and waits behind its first, so Lock hangs and blocks the others.",
	},
	{
		Name:    "queue-cleans-up-with-ended-context",
		New:     queue(cleansUpWithEndedContext),
		Verdict: "When a waiter's context ends, its cleanup uses that context and sends nothing, so its znode stays and blocks the others.",
	},
	{
		Name:    "queue-skips-own-znode-check",
		New:     queue(skipsOwnZnodeCheck),
		Verdict: "When a waiter's session expires, it continues in the new session and acquires without a znode, so the next client becomes a second holder.",
	},
	{
		Name:    "queue-stays-busy-after-error",
		New:     queue(staysBusyAfterError),
		Verdict: "After a context timeout the value stays marked as busy, so its next Lock returns an error that no fault explains.",
	},
	{
		Name:    "queue-monitor-omits-done",
		New:     queue(monitorOmitsDone),
		Verdict: "When the holder's session expires and the monitor notices, the monitor exits without a signal, so Unlock hangs.",
	},
	{
		Name:    "queue-monitor-uses-lock-context",
		New:     queue(monitorUsesLockContext),
		Verdict: "When the context of Lock ends during the hold, the monitor deletes the znode, so the next client becomes a second holder.",
	},
	{
		Name:    "single-rejects-existing-parent",
		New:     single(rejectsExistingParent),
		Verdict: "When two clients both find the parent missing, the slower create fails, so Lock returns an error that no fault explains.",
	},
	{
		Name:    "single-creates-persistent-znode",
		New:     single(createsPersistentZnode),
		Verdict: "When the holder crashes, its persistent znode stays, so every later Lock times out.",
	},
	{
		Name:    "single-assumes-create-succeeded",
		New:     single(assumesCreateSucceeded),
		Verdict: "When the request or reply of a claim is lost while another client holds the lock, the client takes the existing znode for its own, so there are two holders.",
	},
	{
		Name:    "single-returns-claim-error",
		New:     single(returnsClaimError),
		Verdict: "When the reply to a successful first claim is lost, Lock returns the error without a cleanup, so the znode stays and blocks the others.",
	},
	{
		Name:    "single-deletes-holder-on-timeout",
		New:     single(deletesHolderOnTimeout),
		Verdict: "When a waiter's context or 5 s deadline ends during another client's hold, its cleanup deletes the holder's znode.",
	},
	{
		Name:    "single-breaks-old-lock",
		New:     single(breaksOldLock),
		Verdict: "When a hold keeps a waiter waiting for 3 s, the waiter deletes the holder's znode as stale, so there are two holders.",
	},
	{
		Name:    "single-deletes-without-check",
		New:     single(deletesWithoutCheck),
		Verdict: "When the holder's session expires or the reply to its delete is lost, and another client acquires, Unlock deletes that client's znode.",
	},
	{
		Name:    "single-checks-then-deletes",
		New:     single(checksThenDeletes),
		Verdict: "When the session expires between the ownership check and the delete, and another client acquires, the delete runs in the new session and removes that client's znode.",
	},
	{
		Name:    "polling-uses-failed-listing",
		New:     polling(usesFailedListing),
		Verdict: "When a broken connection fails a waiter's repeated poll, the waiter takes the empty result for a free lock, so there are two holders.",
	},
	{
		Name:    "polling-checks-only-previous-number",
		New:     polling(checksOnlyPreviousNumber),
		Verdict: "When the second of three znodes is deleted by a timeout, crash or expiry, the third client sees no direct predecessor, so there are two holders.",
	},
	{
		Name:    "polling-trusts-list-order",
		New:     polling(trustsListOrder),
		Verdict: "With no fault, the server lists a newer znode before the holder's, so its client becomes a second holder.",
	},
	{
		Name:    "polling-tries-delete-once",
		New:     polling(triesDeleteOnce),
		Verdict: "When the delete request of Unlock is lost, it is never repeated, so the znode stays and blocks the others.",
	},
	{
		Name:    "polling-releases-only-once",
		New:     polling(releasesOnlyOnce),
		Verdict: "On the second use of a value, a spent sync.Once skips the delete in Unlock, so the znode stays and blocks the others.",
	},
}

func queue(m mistake) func(*zk.Conn, string) Mutex {
	return func(conn *zk.Conn, path string) Mutex {
		return &queueLock{dir: directory{conn: conn, path: path}, mistake: m}
	}
}

func single(m mistake) func(*zk.Conn, string) Mutex {
	return func(conn *zk.Conn, path string) Mutex {
		return &singleLock{dir: directory{conn: conn, path: path}, mistake: m}
	}
}

func polling(m mistake) func(*zk.Conn, string) Mutex {
	return func(conn *zk.Conn, path string) Mutex {
		return &pollingLock{dir: directory{conn: conn, path: path}, mistake: m}
	}
}

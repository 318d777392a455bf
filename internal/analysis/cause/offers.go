package cause

import (
	"maps"
	"strings"
)

// Locks is a set of kinds of lock.
type Locks uint8

// These are the kinds of lock. A multi-lock is of the same kind as its parts.
const (
	OneZnode  Locks = 1 << iota // a mutex without sequential znodes
	Queue                       // a mutex with sequential znodes
	Semaphore                   // each holder takes one of several permits
	ReadWrite                   // readers share the lock, and a writer holds it alone

	mutexes  = OneZnode | Queue
	queues   = Queue | Semaphore | ReadWrite
	allLocks = OneZnode | queues
)

// Contains reports whether l has every kind of another set.
func (l Locks) Contains(other Locks) bool { return l&other == other }

// String returns the names of the kinds. The name of one kind ends the key of a fix that is worded for it.
func (l Locks) String() string {
	var names []string
	for i, name := range []string{"one-znode", "queue", "semaphore", "read-write"} {
		if l.Contains(1 << i) {
			names = append(names, name)
		}
	}
	return strings.Join(names, ", ")
}

// Offers returns the kinds of lock to which each fix is offered, by the key of its message without "fix.".
func Offers() map[string]Locks { return maps.Clone(offers) }

// offers has a kind of lock only if cmd/lockstep/testdata/causes/FIXES.yaml has a lock of that kind which the fix repairs.
// Advice for one kind can break another: the entry test of a queue turns a semaphore into a mutex.
var offers = map[string]Locks{
	"no-request":                    allLocks,
	"stale-name":                    queues,
	"stale-state":                   mutexes | Semaphore,
	"former-session":                queues,
	"former-session.shared":         OneZnode,
	"assumed-create":                queues,
	"ignored-loss":                  mutexes,
	"expired-waiter":                allLocks,
	"expired-part":                  Queue,
	"loop-ended":                    allLocks,
	"timeout-as-turn":               allLocks,
	"no-recheck":                    queues,
	"change-as-turn":                mutexes,
	"no-second-create":              OneZnode | Semaphore,
	"no-wait":                       mutexes | ReadWrite,
	"ignored-refusal":               OneZnode,
	"ignored-refusal.semaphore":     Semaphore,
	"check-then-create":             OneZnode | Semaphore,
	"check-then-set":                OneZnode,
	"misread-owner":                 OneZnode,
	"mistaken-owner":                Queue,
	"early-release":                 mutexes,
	"deleted-own":                   allLocks,
	"no-znode":                      allLocks,
	"no-znode.lost":                 Queue,
	"no-listing":                    Queue,
	"no-listing.one-znode":          OneZnode,
	"no-listing.semaphore":          Semaphore,
	"no-listing.read-write":         ReadWrite,
	"early-listing":                 queues,
	"wrong-directory":               Queue,
	"sorted-by-name":                queues,
	"wrong-sort-key":                queues,
	"unsorted":                      Queue,
	"overlooked":                    queues,
	"wrong-test":                    queues,
	"waits-for-deleted":             allLocks,
	"wrong-path":                    mutexes | ReadWrite,
	"waits-for-itself":              mutexes,
	"waits-for-itself.semaphore":    Semaphore,
	"waits-for-itself.read-write":   ReadWrite,
	"not-reentrant":                 mutexes,
	"waits-for-successor":           Queue | ReadWrite,
	"waits-for-successor.semaphore": Semaphore,
	"missed-turn":                   Queue,
	"missed-turn.semaphore":         Semaphore,
	"missed-turn.read-write":        ReadWrite,
	"watches-parent":                mutexes,
	"watches-parent.semaphore":      Semaphore,
	"watches-parent.read-write":     ReadWrite,
	"late-child-watch":              queues,
	"stale-listing":                 mutexes | ReadWrite,
	"foreign-child":                 mutexes,
	"lock-order":                    mutexes,
	"deletes-in-acquire":            allLocks,
	"deletes-in-give-up":            queues,
	"deletes-in-give-up.shared":     OneZnode | Semaphore,
	"deletes-in-release":            allLocks,
	"late-delete":                   Queue | Semaphore,
	"late-delete.one-znode":         OneZnode,
	"repeated-delete":               mutexes,
	"persistent":                    allLocks,
	"own-as-rival":                  OneZnode,
	"orphan":                        queues,
	"orphan.shared":                 OneZnode,
	"unrecognized-orphan":           queues,
	"unrecognized-orphan.shared":    OneZnode,
	"second-znode":                  queues,
	"lost-cleanup":                  queues,
	"lost-cleanup.shared":           allLocks,
	"refused-delete":                allLocks,
	"wrong-delete":                  allLocks,
	"not-released":                  allLocks,
	"late-create":                   mutexes,
	"no-cleanup":                    queues,
	"no-cleanup.shared":             allLocks,
	"no-token":                      mutexes | ReadWrite,
	"invalid-token":                 mutexes | ReadWrite,
	"negative-token":                mutexes,
	"shared-token":                  mutexes | ReadWrite,
	"falling-token":                 mutexes,
	"falling-token.lost":            Queue,
	"no-parent":                     allLocks,
	"no-directory":                  allLocks,
	"deleted-parent":                allLocks,
	"vanished":                      mutexes | ReadWrite,
	"unhandled-expiry":              allLocks,
	"unhandled-loss":                allLocks,
	"unknown-name":                  queues,
	"unknown-name.shared":           OneZnode,
	"dropped-own-name":              Queue | Semaphore,
	"stale-read":                    mutexes | ReadWrite,
	"jumped-queue":                  Queue,
	"no-queue":                      OneZnode,
	"rejoined":                      Queue,
	"shared-watch":                  Queue,
	"polls":                         Queue,
}

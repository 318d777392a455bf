package cause

import (
	"maps"
	"slices"
)

// A Cause is a mistake of one client. The zero value means that the run does not show one.
type Cause struct {
	Kind   Kind   `json:"kind"`
	Client string `json:"client"`
	Other  string `json:"other,omitempty"` // a second client, usually the creator of Znode
	Znode  string `json:"znode,omitempty"` // the path that the mistake concerns
	Own    string `json:"own,omitempty"`   // the path of the client's own znode, if that is another one

	Operation  string `json:"operation,omitempty"` // of the request concerned
	Value      string `json:"value,omitempty"`     // of my.fence, or an error or a second path
	Token      int64  `json:"token,omitempty"`
	OtherToken int64  `json:"other_token,omitempty"`

	Line int `json:"-"` // of the recipe's main file, or 0 if no line is known to be at fault
}

// IsKnown reports whether c names a mistake.
func (c Cause) IsKnown() bool { return c.Kind != "" }

// A Kind is a type of mistake. Its values appear in JSON and in trace files, and name messages. The message cause.KIND
// defines each.
type Kind string

// A client enters out of turn.
const (
	NoRequest       Kind = "no-request"
	StaleState      Kind = "stale-state"
	StaleName       Kind = "stale-name"
	FormerSession   Kind = "former-session"
	IgnoredLoss     Kind = "ignored-loss"
	AssumedCreate   Kind = "assumed-create"
	ExpiredWaiter   Kind = "expired-waiter"
	ExpiredPart     Kind = "expired-part"
	TimeoutAsTurn   Kind = "timeout-as-turn"
	LoopEnded       Kind = "loop-ended"
	NoRecheck       Kind = "no-recheck"
	ChangeAsTurn    Kind = "change-as-turn"
	NoSecondCreate  Kind = "no-second-create"
	NoWait          Kind = "no-wait"
	IgnoredRefusal  Kind = "ignored-refusal"
	CheckThenCreate Kind = "check-then-create"
	CheckThenSet    Kind = "check-then-set"
	MistakenOwner   Kind = "mistaken-owner"
	MisreadOwner    Kind = "misread-owner"
	DeletedOwn      Kind = "deleted-own"
	EarlyRelease    Kind = "early-release"
	NoZnode         Kind = "no-znode"
	NoListing       Kind = "no-listing"
	EarlyListing    Kind = "early-listing"
	WrongDirectory  Kind = "wrong-directory"
	SortedByName    Kind = "sorted-by-name"
	WrongSortKey    Kind = "wrong-sort-key"
	Unsorted        Kind = "unsorted"
	Overlooked      Kind = "overlooked"
	WrongTest       Kind = "wrong-test"
)

// A client waits for something that will not come.
const (
	WaitsForDeleted     Kind = "waits-for-deleted"
	WrongPath           Kind = "wrong-path"
	WaitsForItself      Kind = "waits-for-itself"
	NotReentrant        Kind = "not-reentrant"
	WaitsForSuccessor   Kind = "waits-for-successor"
	MissedTurn          Kind = "missed-turn"
	WatchesParent       Kind = "watches-parent"
	LateChildWatch      Kind = "late-child-watch"
	StaleListing        Kind = "stale-listing"
	ForeignChild        Kind = "foreign-child"
	LockOrder           Kind = "lock-order"
	IgnoredNotification Kind = "ignored-notification"
)

// A client deletes another's znode.
const (
	DeletesInAcquire Kind = "deletes-in-acquire"
	DeletesInGiveUp  Kind = "deletes-in-give-up"
	DeletesInRelease Kind = "deletes-in-release"
	RepeatedDelete   Kind = "repeated-delete"
	LateDelete       Kind = "late-delete"
)

// A client leaves its znode behind.
const (
	Persistent         Kind = "persistent"
	Orphan             Kind = "orphan"
	OwnAsRival         Kind = "own-as-rival"
	UnrecognizedOrphan Kind = "unrecognized-orphan"
	SecondZnode        Kind = "second-znode"
	LostCleanup        Kind = "lost-cleanup"
	FailedCleanup      Kind = "failed-cleanup"
	WrongDelete        Kind = "wrong-delete"
	RefusedDelete      Kind = "refused-delete"
	NotReleased        Kind = "not-released"
	NoCleanup          Kind = "no-cleanup"
	LateCreate         Kind = "late-create"
)

// A client sends a token that cannot fence.
const (
	NoToken       Kind = "no-token"
	InvalidToken  Kind = "invalid-token"
	NegativeToken Kind = "negative-token"
	SharedToken   Kind = "shared-token"
	FallingToken  Kind = "falling-token"
)

// A client fails because of a reply that it does not expect.
const (
	NoParent        Kind = "no-parent"
	NoDirectory     Kind = "no-directory"
	DeletedParent   Kind = "deleted-parent"
	Vanished        Kind = "vanished"
	UnhandledLoss   Kind = "unhandled-loss"
	UnhandledExpiry Kind = "unhandled-expiry"
	UnknownName     Kind = "unknown-name"
)

// A client overlooks its own znode, which can break any of its duties.
const (
	DroppedOwnName Kind = "dropped-own-name"
	StaleRead      Kind = "stale-read"
)

// A lock is unfair, or wakes its waiters unnecessarily.
const (
	NoQueue     Kind = "no-queue"
	JumpedQueue Kind = "jumped-queue"
	Rejoined    Kind = "rejoined"
	SharedWatch Kind = "shared-watch"
	Polls       Kind = "polls"
)

// lessons has every kind, with the lesson that teaches it, or "".
var lessons = map[Kind]string{
	NoRequest:       "herd",
	StaleState:      "reentrant",
	StaleName:       "",
	FormerSession:   "former-session",
	IgnoredLoss:     "all-standby",
	AssumedCreate:   "orphan",
	ExpiredWaiter:   "after-expiry",
	ExpiredPart:     "after-expiry",
	TimeoutAsTurn:   "given-up",
	LoopEnded:       "",
	NoRecheck:       "predecessor-died",
	ChangeAsTurn:    "predecessor-died",
	NoSecondCreate:  "herd",
	NoWait:          "queue",
	IgnoredRefusal:  "herd",
	CheckThenCreate: "herd",
	CheckThenSet:    "",
	MistakenOwner:   "orphan",
	MisreadOwner:    "all-standby",
	DeletedOwn:      "",
	EarlyRelease:    "reentrant",
	NoZnode:         "queue",
	NoListing:       "queue",
	EarlyListing:    "queue",
	WrongDirectory:  "",
	SortedByName:    "sorted-by-name",
	WrongSortKey:    "sorted-by-name",
	Unsorted:        "sorted-by-name",
	Overlooked:      "",
	WrongTest:       "queue",

	WaitsForDeleted:     "gone-before-watch",
	WrongPath:           "",
	WaitsForItself:      "queue",
	NotReentrant:        "reentrant",
	WaitsForSuccessor:   "queue",
	MissedTurn:          "queue",
	WatchesParent:       "children",
	LateChildWatch:      "children",
	StaleListing:        "queue",
	ForeignChild:        "foreign-child",
	LockOrder:           "two-locks",
	IgnoredNotification: "queue",

	DeletesInAcquire: "",
	DeletesInGiveUp:  "",
	DeletesInRelease: "",
	RepeatedDelete:   "",
	LateDelete:       "after-expiry",

	Persistent:         "crash-persistent",
	Orphan:             "orphan",
	OwnAsRival:         "all-standby",
	UnrecognizedOrphan: "orphan",
	SecondZnode:        "queue",
	LostCleanup:        "",
	FailedCleanup:      "",
	WrongDelete:        "",
	RefusedDelete:      "",
	NotReleased:        "",
	NoCleanup:          "given-up",
	LateCreate:         "",

	NoToken:       "gc-pause",
	InvalidToken:  "gc-pause",
	NegativeToken: "gc-pause",
	SharedToken:   "gc-pause",
	FallingToken:  "gc-pause",

	NoParent:        "",
	NoDirectory:     "",
	DeletedParent:   "",
	Vanished:        "gone-before-watch",
	UnhandledLoss:   "",
	UnhandledExpiry: "after-expiry",
	UnknownName:     "orphan",

	DroppedOwnName: "",
	StaleRead:      "stale-read",

	NoQueue:     "queue",
	JumpedQueue: "queue",
	Rejoined:    "",
	SharedWatch: "herd",
	Polls:       "queue",
}

// Kinds returns every kind, sorted.
func Kinds() []Kind { return slices.Sorted(maps.Keys(lessons)) }

// Lesson returns the name of the lesson that teaches how to avoid the mistake, or "".
func (k Kind) Lesson() string { return lessons[k] }

// TakesChangeAsTurn reports whether the mistake is to enter as soon as a watched znode has changed or is gone.
func (k Kind) TakesChangeAsTurn() bool {
	return k == NoRecheck || k == ChangeAsTurn || k == NoSecondCreate
}

// IsOrphan reports whether the mistake is a znode that a lost reply has left behind.
func (k Kind) IsOrphan() bool { return k == Orphan || k == UnrecognizedOrphan || k == OwnAsRival }

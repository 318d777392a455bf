package cause

import (
	"cmp"
	"slices"

	"lockstep/internal/record/label"
	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
	"lockstep/zk"
)

// A Step is a request, a wait or a pause of a client.
type Step struct {
	Action    Action
	Outcome   StepOutcome
	Line      int // or 0 if it is unknown
	OuterLine int // the line of the entry point that has led to it

	Op         trace.Op
	Path       string
	Watch      bool
	Sequential bool // it creates a sequential znode
	Versioned  bool // it succeeds only if the znode has a given version

	Error string // of a request that the server has refused

	Creator  string   // the client that had last created the znode at Path, or ""
	Existed  bool     // there had been a znode at Path
	IsParent bool     // that znode has had children
	Children []string // the paths in the reply to a listing, in its order; nil if they are unknown

	Overwrote     string // for a set, the client that had set the znode since this one last read it, or ""
	ParentExisted bool   // for a create, the parent had been deleted, by a client or by the server
	ParentDeleter string // for a create, the client that had deleted the parent, or ""
	Created       string // for a create, the path of the new znode, even if the reply was lost

	Notice trace.Msg // that has ended a wait, if it is known

	Then Code // what the client's code did before its next step
}

// An Action is a type of step.
type Action uint8

// These are the actions.
const (
	Request Action = iota
	Wait           // for a watch
	Pause
)

// A StepOutcome says how a step ended.
type StepOutcome uint8

// These are the outcomes.
const (
	Pending StepOutcome = iota // the step has not ended, or the run does not show how it did

	Succeeded
	Missing    // the error NoNode
	Taken      // the error NodeExists
	Refused    // any other error of the server
	Unanswered // the request or its reply was lost

	Notified // a watch ended the wait
	TimedOut // the wait or pause ended by itself
)

// Code describes the lines that a client ran between two steps.
type Code struct {
	Condition  int  // the last line that tested a value, or 0
	Comparison int  // the last line that compared values, or 0
	Ranks      bool // some line tested whether one value is lower than another
	Loop       int  // the first line that continued a loop, or 0
	Deadline   int  // the line that found that a deadline had passed, or 0
	Last       int  // the last line, or 0
	Orders     []Order
	Stored     []Stored
}

// Test returns the line that most likely decided what the client did next, or 0.
func (c Code) Test() int {
	return cmp.Or(c.Comparison, c.Condition)
}

// An Order is the result of sorting some names.
type Order struct {
	Line   int
	Names  []string // without their parents
	ByName bool     // they were compared as text
	Prefix string   // with which by_number has selected them, or ""
}

// A Stored records an assignment to a field of "my", which keeps a value for later calls.
type Stored struct {
	Line  int
	Field string
	Text  string // the value, if it is a string
	Shown string // any value, as Starlark writes it
}

// A Znode is a znode with which a client holds a lock or queues for it.
type Znode struct {
	Path      string
	Creator   string // "" if the znode is not part of the lock
	Line      int    // of the create
	Ephemeral bool

	ReplyLost bool // its create had no reply
	Former    bool // it belongs to an earlier session of its creator
	Held      bool // its creator holds a lock with it
}

// IsSequential reports whether the znode has a sequence number.
func (z Znode) IsSequential() bool { return lockname.IsSequential(z.Path) }

// sharesQueue reports whether two znodes are sequential children of one parent.
func (z Znode) sharesQueue(other Znode) bool {
	return z.IsSequential() && other.IsSequential() && zk.Parent(z.Path) == zk.Parent(other.Path)
}

// Precedes reports whether z is ahead of another znode in one queue.
func (z Znode) Precedes(other Znode) bool {
	return z.sharesQueue(other) && zk.SequenceNumber(z.Path) < zk.SequenceNumber(other.Path)
}

// An Acquire is what a run shows about a call of acquire, at the moment when it returns or is found to be blocked.
type Acquire struct {
	Client string
	Start  Code   // before the first step
	Steps  []Step // those that concern the lock

	Own    []Znode // the client's, in the order of their creation
	Rivals []Znode // likewise for the clients that it must wait for
	Former []Znode // those of the client's earlier sessions, even if they have been deleted

	DeletedPlace string   // the znode that its previous acquire created before it listed the queue, if that has been deleted
	OwnFields    []string // the fields in which clients keep the names of their own znodes

	IsShared bool // several clients may hold the lock at once, so the prefixes of its znodes may be modes
	HasTried bool // an earlier acquire of the client has sent a request, whether it then succeeded or failed
	Expired  bool // its session has expired during the call, and it has continued

	HadTime bool // it has had time to act on its last step; a recipe needs none
}

// last returns the latest step that matches, and its index. The index is -1 if there is none.
func (a *Acquire) last(matches func(Step) bool) (Step, int) { return lastStep(a.Steps, matches) }

func lastStep(steps []Step, matches func(Step) bool) (Step, int) {
	for i, s := range slices.Backward(steps) {
		if matches(s) {
			return s, i
		}
	}
	return Step{}, -1
}

// LastRound returns the requests of the client's latest check of the lock. A round begins after a wait, or where the
// client repeats a request.
func (a *Acquire) LastRound() []Step {
	_, end := a.last(isFinishedRequest)
	start := end + 1
	for ; start > 0 && IsRequest(a.Steps[start-1]); start-- {
		if slices.ContainsFunc(a.Steps[start:end+1], a.Steps[start-1].isRepeatedBy) {
			break
		}
	}
	return a.Steps[start : end+1]
}

// LastListing returns the latest listing that has been answered, and reports whether there is one.
func (a *Acquire) LastListing() (Step, bool) {
	s, i := a.last(isListing)
	return s, i >= 0
}

func (a *Acquire) blame(kind Kind, line int) Cause {
	return Cause{Kind: kind, Client: a.Client, Line: line}
}

// about returns c with a znode and its creator.
func (c Cause) about(z Znode) Cause {
	c.Znode = z.Path
	c.Other = z.Creator
	return c
}

// at returns c with the znode and the operation of a request.
func (c Cause) at(s Step) Cause {
	c.Znode = s.Path
	c.Other = s.Creator
	c.Operation = s.Op.String()
	return c
}

// with returns c with the client's own znode.
func (c Cause) with(own Znode) Cause {
	c.Own = own.Path
	return c
}

func find(znodes []Znode, path string) (Znode, bool) {
	i := slices.IndexFunc(znodes, func(z Znode) bool { return z.Path == path })
	if i < 0 {
		return Znode{}, false
	}
	return znodes[i], true
}

// IsRequest reports whether a step is a request, and not a wait or a pause.
func IsRequest(s Step) bool { return s.Action == Request }

// isFinishedRequest excludes a request that is in flight, as when a run ends in a cycle.
func isFinishedRequest(s Step) bool { return IsRequest(s) && s.Outcome != Pending }

func isCreate(s Step) bool { return IsRequest(s) && s.Op == trace.Create }

// IsDelete reports whether a step is a request to delete a znode.
func IsDelete(s Step) bool { return IsRequest(s) && s.Op == trace.Delete }

func isListing(s Step) bool { return s.Op == trace.GetChildren && s.Outcome == Succeeded }

// isRead reports whether s asks about one znode.
func isRead(s Step) bool { return s.Op == trace.Exists || s.Op == trace.Get }

func isWatch(s Step) bool { return s.Watch }

func (s Step) isRepeatedBy(later Step) bool { return s.Op == later.Op && s.Path == later.Path }

// Lists reports whether s is a listing whose reply has a path.
func (s Step) Lists(path string) bool { return slices.Contains(s.Children, path) }

// stored returns the assignment that stored the name of a znode after s, and reports whether there is one.
func (s Step) stored(path string) (Stored, bool) {
	for _, v := range s.Then.Stored {
		if label.ZnodeName(v.Text) == label.ZnodeName(path) {
			return v, true
		}
	}
	return Stored{}, false
}

// examines reports whether the client evaluated a condition on a znode that the reply to s shows.
func (s Step) examines(z Znode) bool {
	if s.Lists(z.Path) {
		return s.Then.Test() != 0
	}
	return isRead(s) && s.Path == z.Path && s.Then.Comparison != 0
}

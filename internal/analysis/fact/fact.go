package fact

import (
	"time"

	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// A Fact is one thing that happened. Which of the fields after Who are set depends on its kind; see kinds.go.
type Fact struct {
	Kind  *Kind
	Event int // the event at which it happened
	At    trace.Time
	Cause int          // the event that carries Msg, such as the request that a reply answers; otherwise Event
	Who   []trace.Node // the subject, or several if [Select] has merged facts

	Other trace.Node   // the owner, leader or master concerned, or NoNode if it is unknown
	Peer  trace.Node   // the other end of the subject's message
	Nodes []trace.Node // the nodes affected, such as the clients that are notified

	Path  string   // the znode, key, row, channel or database lock concerned
	Own   string   // the subject's own znode, or its member of a set
	Paths []string // several znodes or database locks

	Count, Total int           // how many of how many, such as the running servers of an ensemble
	Number       int64         // a token, an epoch or a numeric reply
	Timeout      time.Duration // a session timeout or a TTL
	Span         time.Duration // a time that has passed or remains
	Time         trace.Time    // another moment of the run, such as a deadline

	Msg     trace.Msg
	Text    string // a value, or a reason that a recipe gave; for display only
	Reply   string // a server's reply; for display only
	Deposit *Deposit

	Variant   string // the name of the fault or operation, for a kind whose name contains "*"
	Next      Action // how the subject reacted
	Completed bool   // the release that starts here frees the lock within the step
	Then      []Fact // direct consequences, which are told with this fact or not at all

	isOfRace bool // it tells a stage of a real [Race]
}

// A Deposit describes an access to the account that the lock protects.
type Deposit struct {
	Read, Balance, Due int64               // what the client read, the balance now, and what it should be
	Overwritten        []view.AccountUsage // the deposits that this write overwrote
}

// An Action is a client's immediate reaction to a message. It names a variant of the fact's message.
type Action string

const (
	NoAction   Action = ""
	Waits      Action = "waits"
	Holds      Action = "holds"
	Lists      Action = "lists"
	Creates    Action = "create"   // the znode that the message is about
	Enqueues   Action = "enqueues" // creates a sequential znode
	SendsOther Action = "other"
)

// Importance decides which facts are told when there is no room for all.
type Importance uint8

// The levels of importance, in increasing order.
const (
	Routine   Importance = iota // told only if nothing else happens
	Minor                       // told only if nothing above it happens
	Detail                      // a step of a lock's protocol; told as a cause, or if the step is short
	Major                       // a change to a lock, a wait or a connection, or a failed request; condensed if numerous
	Critical                    // a bug in a lock, a cause, or the effect of an essential fact; dropped only if numerous
	Essential                   // never dropped, although it may be told as its general kind
)

// A Kind is a type of fact.
type Kind struct {
	// Name is the key of the kind's message, without the prefix "why.". A "*" stands for [Fact.Variant].
	Name       string
	Importance Importance
	Shared     bool  // facts that differ only in their subjects are merged
	Parent     *Kind // the more general kind of which this is a case, or nil
}

// Kinds lists all kinds.
var Kinds []*Kind

func declare(k Kind) *Kind {
	Kinds = append(Kinds, &k)
	return &k
}

func single(i Importance, name string) *Kind { return declare(Kind{name, i, false, nil}) }
func shared(i Importance, name string) *Kind { return declare(Kind{name, i, true, nil}) }

// consequence declares a kind that occurs only in [Fact.Then], and so has the importance of the fact that it follows.
func consequence(name string) *Kind { return single(Routine, name) }

func (k *Kind) single(name string) *Kind { return declare(Kind{name, k.Importance, false, k}) }
func (k *Kind) shared(name string) *Kind { return declare(Kind{name, k.Importance, true, k}) }

// General returns the most general kind of which k is a case, which may be k itself.
func (k *Kind) General() *Kind {
	for k.Parent != nil {
		k = k.Parent
	}
	return k
}

// Brief returns f as a fact of its general kind, without the details that only its own kind describes.
func (f *Fact) Brief() Fact {
	if f.Kind.Parent == nil {
		brief := *f
		brief.Then = nil
		return brief
	}
	brief := Fact{Kind: f.Kind.General(), Event: f.Event, At: f.At, Cause: f.Event, Who: f.Who, Variant: f.Variant, Deposit: f.Deposit}
	if brief.Kind == LeaseEnded { // the subjects of its cases are the servers
		brief.Who = []trace.Node{f.Other}
	}
	return brief
}

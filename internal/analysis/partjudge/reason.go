package partjudge

import (
	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
)

// A Reason is the evidence for an outcome. The zero value means that the outcome needs none.
type Reason struct {
	Kind   Kind   `json:"kind"`
	Event  int    `json:"event,omitempty"`  // that shows it
	Client string `json:"client,omitempty"` // that it is about
	Other  string `json:"other,omitempty"`  // a second client
	Server string `json:"server,omitempty"`
	Path   string `json:"path,omitempty"`   // a znode or key
	Detail string `json:"detail,omitempty"` // an error, an operation or a step of the script, in English

	Amount     int64 `json:"amount,omitempty"`
	Token      int64 `json:"token,omitempty"`       // the fencing token of Client
	OtherToken int64 `json:"other_token,omitempty"` // and that of Other

	Cause cause.Cause `json:"cause,omitzero"` // of a failure, if the run shows it
}

// A Kind says what a [Reason] states. Its values appear in JSON and in trace files, and name messages.
type Kind string

// Evidence that the lock held.
const (
	HolderCrashed     Kind = "holder-crashed"
	ServerCrashed     Kind = "server-crashed"
	ReplyLost         Kind = "reply-lost"
	WaiterGaveUp      Kind = "waiter-gave-up"
	LateWriteRejected Kind = "late-write-rejected"
	LateWriteWithheld Kind = "late-write-withheld"
)

// Failures of the lock.
const (
	Overwritten          Kind = "overwritten"
	OverwrittenWithToken Kind = "overwritten-with-token"
	OverwroteUnfenced    Kind = "overwrote-unfenced"
	Overlap              Kind = "overlap"
	ZnodeStolen          Kind = "znode-stolen"
	HolderRejected       Kind = "holder-rejected"
	NegativeToken        Kind = "negative-token"
	AcquireFailed        Kind = "acquire-failed"
	ReleaseFailed        Kind = "release-failed"
	JobFailed            Kind = "job-failed"
	ZnodeLeaked          Kind = "znode-leaked"
	WaitsForItself       Kind = "waits-for-itself"
	WaitsForLeftover     Kind = "waits-for-leftover"
	WaitsForMissing      Kind = "waits-for-missing"
	WaitsWithoutZnode    Kind = "waits-without-znode"
	NeverGivesUp         Kind = "never-gives-up"
	StillWaits           Kind = "still-waits"
)

// Reasons why a fault did not occur as intended.
const (
	NoFault           Kind = "no-fault"
	NotHolder         Kind = "not-holder"
	NoMessageLost     Kind = "no-message-lost"
	NoZnodeCreated    Kind = "no-znode-created"
	OtherReplyLost    Kind = "other-reply-lost"
	DidNotGiveUp      Kind = "did-not-give-up"
	NotQueued         Kind = "not-queued"
	NoLateWrite       Kind = "no-late-write"
	ReleaseUnfinished Kind = "release-unfinished"
	TimeoutIgnored    Kind = "timeout-ignored"
	EndedWhileWaiting Kind = "ended-while-waiting"
	LockUnused        Kind = "lock-unused"
	EventsDiscarded   Kind = "events-discarded"
)

// Reasons why a part did not run to its end.
const (
	StillReleasing  Kind = "still-releasing"
	ScriptStopped   Kind = "script-stopped"
	ExistingServers Kind = "existing-servers"
	SingleServer    Kind = "single-server"
)

// failures gives the outcome of each failure, if it follows the part's fault.
var failures = map[Kind]PartOutcome{
	Overwritten:          DepositLost,
	OverwrittenWithToken: DepositLost,
	OverwroteUnfenced:    DepositLost,
	Overlap:              TwoHolders,
	ZnodeStolen:          TwoHolders,
	HolderRejected:       ClientFailed,
	NegativeToken:        ClientFailed,
	AcquireFailed:        ClientFailed,
	ReleaseFailed:        ClientFailed,
	JobFailed:            ClientFailed,
	ZnodeLeaked:          Blocked,
	WaitsForItself:       Blocked,
	WaitsForLeftover:     Blocked,
	WaitsForMissing:      Blocked,
	WaitsWithoutZnode:    Blocked,
	NeverGivesUp:         Blocked,
	StillWaits:           Blocked,
}

// Failure returns the way in which the lock failed, and reports whether it did. In a part that is [NotTested], the failure
// came before the fault.
func (r Reason) Failure() (PartOutcome, bool) {
	outcome, ok := failures[r.Kind]
	return outcome, ok
}

var messages = i18n.Area("parts")

// String states the reason in the display language. It returns "" for the zero value, and for a kind from a newer version.
func (r Reason) String() string {
	return r.format(messages.All(), i18n.Reason(r.Detail), r.Cause.String())
}

// English is like [Reason.String] for text that is stored.
func (r Reason) English() string { return r.format(messages.English(), r.Detail, r.Cause.English()) }

func (r Reason) format(catalog i18n.Messages, detail, mistake string) string {
	key := "reason." + string(r.Kind)
	if !catalog.Has(key) {
		return ""
	}
	text := catalog.T(key, "who", r.Client, "other", r.Other, "server", r.Server, "znode", story.ShortName(r.Path), "detail", detail,
		"amount", r.Amount, "token", story.Token(r.Token), "other_token", story.Token(r.OtherToken))
	switch {
	case !r.addsCause() || mistake == "":
		return text
	case detail != "":
		return catalog.T("with-cause.error", "reason", text, "cause", mistake)
	}
	return catalog.T("with-cause", "reason", text, "cause", mistake)
}

// ReleasedReason returns the reason for a skip in a trace file of a release that stored only its English text.
func ReleasedReason(why string) Reason {
	return map[string]Reason{
		"Lockstep cannot kill a server that it has not started": {Kind: ExistingServers},
		"a single server has no leader to replace":              {Kind: SingleServer},
	}[why]
}

package program

import (
	"fmt"
	"slices"
	"time"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/program/judge"
	"lockstep/internal/zookeeper/lockname"
)

// This file puts the judge's results into words, and says where to learn about them.

var (
	msg       = i18n.Area("program")
	english   = msg.English()
	checkText = i18n.Area("check")
)

// propertyMessages returns the catalog that describes a property. The model checker shares some of them.
func propertyMessages(p judge.Property) *i18n.Catalog {
	if p == judge.Exclusion || p == judge.Progress || p == judge.NoErrors {
		return checkText
	}
	return msg
}

func describeProperty(p judge.Property) string {
	return propertyMessages(p).T("violation." + string(p))
}

func clientName(index int) string { return fmt.Sprint("c", index+1) }

// explain returns the reasons of a violation as sentences in English.
func explain(v *judge.Violation) (sentences []string) {
	for _, r := range v.Reasons {
		sentences = append(sentences, explainReason(english, r))
	}
	return sentences
}

// explainReason offers every field of a reason to its message, which uses those that it needs.
func explainReason(messages i18n.Messages, r judge.Reason) string {
	return messages.T("because."+string(r.Cause),
		"who", clientName(r.Who),
		"other", clientName(r.Other),
		"call", callNames[r.Phase],
		"path", r.Path,
		"name", story.ShortName(r.Path),
		"text", displayLine(r.Text),
		"time", r.Time.Truncate(time.Second))
}

// topics gives the lesson and the chapter that teach each symptom with a known cause. A lost wakeup has none,
// because its cause lies in the program's threads, which the course does not cover.
var topics = map[judge.Symptom]struct{ lesson, chapter string }{
	judge.Misordered:     {"sorted-by-name", "queue"},
	judge.NoRecheck:      {"predecessor-died", "races"},
	judge.ExpiredWaiter:  {"session-expiry", "losing"},
	judge.RemovedWaiter:  {"predecessor-died", "races"},
	judge.HoldsWhileCut:  {"silent-partition", "losing"},
	judge.OwnDeletion:    {"session-expiry", "losing"},
	judge.VanishedChild:  {"gone-before-watch", "races"},
	judge.CreateRace:     {"gone-before-watch", "races"},
	judge.KeepsHolding:   {"session-expiry", "losing"},
	judge.DroppedSession: {"", "losing"},
	judge.StaleState:     {"", "failures"},
	judge.IgnoredLoss:    {"", "failures"},
	judge.Theft:          {"", "one-znode"},
	judge.SelfWait:       {"", "queue"},
	judge.Persistent:     {"crash-persistent", "crash"},
	judge.MissedWatch:    {"gone-before-watch", "races"},
}

var triggerTable = []struct {
	trigger judge.Triggers
	name    string
	chapter string
}{
	{judge.AfterCrash, "crash", "crash"},
	{judge.AfterExpiry, "expiry", "losing"},
	{judge.AfterLostCreate, "lost-create-reply", "failures"},
	{judge.AfterLossInAcquire, "loss-in-acquire", "failures"},
	{judge.AfterLossInRelease, "loss-in-release", "failures"},
	{judge.AfterTimeout, "timeout", "failures"},
	{judge.AfterLongHold, "long-hold", "failures"},
	{judge.AfterHighSequence, "high-sequence", "queue"},
	{judge.AfterBurst, "burst", "failures"},
	{judge.AfterOutage, "outage", "failures"},
	{judge.AfterPartition, "partition", "losing"},
	{judge.AfterRemoval, "delete", "races"},
	{judge.AtJointStart, "joint-start", "races"},
	{judge.AfterSweep, "sweep", ""}, // only the lesson "kinds" teaches containers
}

// englishTitle describes the bug in one clause.
func englishTitle(v *judge.Violation) string {
	title := english.T("symptom." + string(v.Symptom))
	for _, t := range triggerTable {
		if v.Triggers&t.trigger != 0 && isPartOfCause(t.trigger, v.Symptom) {
			title = english.T("trigger."+t.name, "title", title)
		}
	}
	return title
}

// isPartOfCause reports whether a trigger belongs in the title of a symptom.
func isPartOfCause(trigger judge.Triggers, symptom judge.Symptom) bool {
	if symptom == judge.Failure { // these are not faults, which would excuse an error
		return trigger&(judge.AfterHighSequence|judge.AfterSweep|judge.AtJointStart) != 0
	}
	return !symptom.Specific()
}

// Title describes the bug in one clause.
func (cv *ConfirmedViolation) Title() string { return i18n.Text(englishTitle(cv.violation)) }

// Fix says how to repair the bug with any client library, or returns "" if that is unknown.
func (cv *ConfirmedViolation) Fix() string { return fixIn(msg.All(), cv.violation) }

// fixIn returns the fix of a violation in the words of messages, or "".
func fixIn(messages i18n.Messages, v *judge.Violation) string {
	key := fixKey(v)
	if key == "" {
		return ""
	}
	return messages.T(key)
}

// fixKey returns the key of the message with the fix of a violation, or "". A lock in testdata passes by following each one.
func fixKey(v *judge.Violation) string {
	switch v.Symptom {
	case judge.Orphan:
		return orphanFixKey(v)
	case judge.Persistent:
		return "fix.persistent"
	case judge.Misordered:
		return "fix.sorted-by-name"
	case judge.NoRecheck:
		return "fix.no-recheck"
	case judge.MissedWatch:
		return "fix.missed-deletion"
	case judge.ExpiredWaiter:
		return "fix.expired-waiter"
	case judge.RemovedWaiter:
		return "fix.deleted-waiter"
	case judge.HoldsWhileCut:
		return "fix.holds-in-partition"
	case judge.OwnDeletion:
		return "fix.own-delete"
	case judge.VanishedChild:
		return "fix.vanished-child"
	case judge.CreateRace, judge.Exit:
		if hasReason(v, judge.CreatedFirst) {
			return "fix.create-race"
		}
	case judge.StaleState:
		return "fix.stale-state"
	case judge.DroppedSession:
		return "fix.dropped-session"
	case judge.DeletedParent:
		return "fix.deleted-parent"
	case judge.SelfWait:
		if own, _ := findReason(v, judge.OwnZnode); lockname.IsSequential(own.Path) {
			return "fix.self-wait"
		}
	case judge.Theft:
		if hasReason(v, judge.DeletedAgain) {
			return "fix.repeated-delete"
		}
		if hasReason(v, judge.ReleasedLate) {
			return "fix.late-delete"
		}
	}
	return ""
}

// orphanFixKey is like fixKey for an orphan, whose fix depends on the fault. Advice for a queue would be wrong for a znode
// whose name all clients share, where a repeated delete can remove another client's.
func orphanFixKey(v *judge.Violation) string {
	if hasReason(v, judge.EmptyRelease) {
		return ""
	}
	if hasReason(v, judge.CreatedInOpen) {
		return "fix.created-in-open"
	}
	orphan, isLeft := findReason(v, judge.LeftBehind)
	if !isLeft {
		orphan, _ = findReason(v, judge.OwnZnode)
	}
	const circumstances = judge.AfterTimeout | judge.AfterLongHold | judge.AfterHighSequence | judge.AfterSweep | judge.AfterBurst
	fault := v.Triggers &^ circumstances
	if fault == judge.AfterOutage && !isLeft { // the call has outlasted the outage, but does not know its znode
		fault = judge.AfterLostCreate
	}
	inQueue := lockname.IsSequential(orphan.Path)
	switch {
	case fault == judge.AfterOutage && inQueue:
		return "fix.outage"
	case fault == judge.AfterOutage:
		return "fix.outage-plain"
	case fault == judge.AfterLostCreate && inQueue:
		return "fix.lost-create"
	case fault == judge.AfterLostCreate:
		return "fix.lost-plain-create"
	case !inQueue || !isLeft:
		return ""
	case fault == judge.AfterLossInRelease:
		return "fix.lost-delete"
	case fault == judge.AfterLossInAcquire:
		return "fix.lost-cleanup"
	case fault == 0 && v.Triggers&judge.AfterTimeout != 0:
		return "fix.timeout"
	}
	return ""
}

func hasReason(v *judge.Violation, cause judge.Cause) bool {
	_, found := findReason(v, cause)
	return found
}

// findReason returns the first reason of a violation that has a cause.
func findReason(v *judge.Violation, cause judge.Cause) (r judge.Reason, found bool) {
	i := slices.IndexFunc(v.Reasons, func(r judge.Reason) bool { return r.Cause == cause })
	if i < 0 {
		return judge.Reason{}, false
	}
	return v.Reasons[i], true
}

// Chapter returns the name of the course's chapter that teaches the bug, or "".
func (cv *ConfirmedViolation) Chapter() string {
	v := cv.violation
	chapter := topics[v.Symptom].chapter
	if chapter != "" && v.Symptom != judge.Theft {
		return chapter
	}
	if hasReason(v, judge.CreatedInOpen) {
		return topics[judge.SelfWait].chapter
	}
	if v.Symptom == judge.TwoHolders && v.Triggers == judge.AfterCrash {
		return topics[judge.NoRecheck].chapter // a crashed client holds nothing, so its departure has misled a waiter
	}
	for _, t := range triggerTable {
		if v.Triggers&t.trigger != 0 && t.chapter != "" {
			return t.chapter
		}
	}
	return chapter
}

// Lesson returns the name of the lesson that shows the bug, or "".
func (cv *ConfirmedViolation) Lesson() string {
	switch v := cv.violation; {
	case hasReason(v, judge.CreatedInOpen):
		return "queue"
	case v.Triggers&judge.AfterOutage != 0 && !v.Symptom.Specific():
		return "leader-failover"
	case hasReason(v, judge.ReleasedLate):
		return "after-expiry"
	case v.Symptom == judge.Orphan && v.Triggers == judge.AfterLossInAcquire:
		return "second-try"
	case v.Symptom == judge.Orphan && v.Triggers&judge.AfterTimeout != 0:
		return "given-up"
	case v.Triggers == judge.AfterSweep && isPartOfCause(judge.AfterSweep, v.Symptom):
		return "kinds"
	}
	return topics[cv.violation.Symptom].lesson
}

// Example returns the arguments of a Lockstep command that opens a run of a built-in lock with the same bug, or "".
func (cv *ConfirmedViolation) Example() string {
	switch v := cv.violation; {
	case cv.Lesson() != "":
		return "play " + cv.Lesson()
	case v.Symptom == judge.Orphan && v.Triggers&judge.AfterLostCreate != 0:
		return "check queue --lost-reply 1 --tui"
	case v.Symptom == judge.Theft:
		return "challenge one-znode"
	}
	return ""
}

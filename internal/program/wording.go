package program

import (
	"fmt"
	"time"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/program/judge"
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
		sentences = append(sentences, explainReason(r))
	}
	return sentences
}

// explainReason offers every field of a reason to its message, which uses those that it needs.
func explainReason(r judge.Reason) string {
	return english.T("because."+string(r.Cause),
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
	judge.Misordered:    {"sorted-by-name", "queue"},
	judge.NoRecheck:     {"predecessor-died", "races"},
	judge.ExpiredWaiter: {"session-expiry", "losing"},
	judge.KeepsHolding:  {"session-expiry", "losing"},
	judge.StaleState:    {"", "failures"},
	judge.IgnoredLoss:   {"", "failures"},
	judge.Theft:         {"", "one-znode"},
	judge.SelfWait:      {"", "queue"},
	judge.Persistent:    {"crash-persistent", "crash"},
	judge.MissedWatch:   {"gone-before-watch", "races"},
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
	if symptom == judge.Failure {
		return trigger == judge.AfterHighSequence || trigger == judge.AfterSweep // neither is a fault, which would excuse an error
	}
	return !symptom.Specific()
}

// Title describes the bug in one clause.
func (f *Finding) Title() string { return i18n.Text(englishTitle(f.violation)) }

// Chapter returns the name of the course's chapter that teaches the bug, or "".
func (f *Finding) Chapter() string {
	v := f.violation
	chapter := topics[v.Symptom].chapter
	if chapter != "" && v.Symptom != judge.Theft {
		return chapter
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
func (f *Finding) Lesson() string {
	switch v := f.violation; {
	case v.Symptom == judge.Orphan && v.Triggers == judge.AfterLossInAcquire:
		return "second-try"
	case v.Symptom == judge.Orphan && v.Triggers&judge.AfterTimeout != 0:
		return "given-up"
	case v.Triggers == judge.AfterSweep && isPartOfCause(judge.AfterSweep, v.Symptom):
		return "kinds"
	}
	return topics[f.violation.Symptom].lesson
}

// Example returns the arguments of a Lockstep command that opens a run of a built-in lock with the same bug, or "".
func (f *Finding) Example() string {
	switch v := f.violation; {
	case f.Lesson() != "":
		return "play " + f.Lesson()
	case v.Symptom == judge.Orphan && v.Triggers&judge.AfterLostCreate != 0:
		return "check queue --lost-reply 1 --tui"
	case v.Symptom == judge.Theft:
		return "challenge one-znode"
	}
	return ""
}

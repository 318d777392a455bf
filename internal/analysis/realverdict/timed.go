package realverdict

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/i18n"
)

// Timed describes a run whose actions were repeated on the real clock, so that the servers chose the order of events.
type Timed struct {
	Simulated EndState `json:"simulated"`
	Real      EndState `json:"real"`
	// Differences lists the aspects in which they differ, apart from who won a race.
	Differences []Aspect `json:"differences,omitempty"`
	// OtherWinner is set if another client won a race for the lock, and took the simulated winner's place.
	OtherWinner bool `json:"other_winner,omitempty"`
	// BetweenMessages is the first fault that came while messages were in flight, or "".
	BetweenMessages string `json:"between_messages,omitempty"`
	// NearExpiry is set if an action, or the end of the run, came just before a lease expired.
	NearExpiry bool `json:"near_expiry,omitempty"`
	// StoppedBefore is the action before which the runs had diverged, or "". The standings are then those at that point.
	StoppedBefore string `json:"stopped_before,omitempty"`
	// DelayMS is the longest time by which an action was postponed until the servers had caught up.
	DelayMS int64 `json:"delay_ms"`
	// SkippedMS is the idle simulated time that was left out.
	SkippedMS int64 `json:"skipped_ms"`
}

// An EndState holds what two runs on different clocks should have in common.
type EndState struct {
	Acquired   []string `json:"acquired"` // in order
	MaxHolders int      `json:"max_holders"`
	Violated   bool     `json:"violated"` // clients held the lock together who must not; a shared lock can have several holders without that
	Holding    []string `json:"holding"`
	Waiting    []string `json:"waiting"`
	Failed     []string `json:"failed"`
	Expired    []string `json:"expired"` // clients that lost a session or a lease
	Lost       int64    `json:"lost"`    // from the protected account
}

// An Aspect is the JSON key of a field of [EndState].
type Aspect string

const (
	Acquisitions Aspect = "acquired"
	MostHolders  Aspect = "max_holders"
	Violation    Aspect = "violated"
	Holders      Aspect = "holding"
	Waiters      Aspect = "waiting"
	Failures     Aspect = "failed"
	Expiries     Aspect = "expired"
	LostAmount   Aspect = "lost"
)

// Aspects lists every aspect, in the order in which a verdict states them.
var Aspects = []Aspect{Acquisitions, MostHolders, Violation, Holders, Waiters, Failures, Expiries, LostAmount}

// Values returns the clients of an aspect, or its only value.
func (s *EndState) Values(a Aspect) []string {
	switch a {
	case Acquisitions:
		return s.Acquired
	case MostHolders:
		return []string{strconv.Itoa(s.MaxHolders)}
	case Violation:
		return []string{strconv.FormatBool(s.Violated)}
	case Holders:
		return s.Holding
	case Waiters:
		return s.Waiting
	case Failures:
		return s.Failed
	case Expiries:
		return s.Expired
	case LostAmount:
		return []string{strconv.FormatInt(s.Lost, 10)}
	}
	return nil
}

// OfTimed returns the verdict on a timed run, without its observations.
func OfTimed(server string, t *Timed) *Comparison {
	c := &Comparison{Server: server, Timed: t}
	if len(t.Differences) > 0 {
		first := t.Differences[0]
		c.Difference = &Difference{Kind: OtherOutcome, Subject: string(first),
			Real: strings.Join(t.Real.Values(first), " "), Simulated: strings.Join(t.Simulated.Values(first), " ")}
	}
	return c
}

// IsTimed reports whether the run was repeated on the real clock. c may be nil.
func (c *Comparison) IsTimed() bool { return c != nil && c.Timed != nil }

// IsWarning reports whether the outcomes differ after an action whose moment real servers cannot repeat. Such a difference says
// nothing about the simulator. c may be nil.
func (c *Comparison) IsWarning() bool {
	if !c.IsTimed() || c.Agrees() {
		return false
	}
	return c.Timed.BetweenMessages != "" || c.Timed.NearExpiry
}

func (c *Comparison) timedSentences() []string {
	return slices.Concat(c.timedHeadline(), c.Timed.comparison(), c.timedMethod())
}

func (c *Comparison) timedHeadline() []string {
	switch {
	case c.IsWarning() && c.Timed.BetweenMessages == "":
		return []string{messages.T("timed.warning.expiry", "server", c.Server), messages.T("timed.warning.reason")}
	case c.IsWarning():
		return []string{messages.T("timed.warning", "server", c.Server, "fault", c.Timed.BetweenMessages), messages.T("timed.warning.reason")}
	case !c.Agrees():
		return []string{messages.T("timed.differs", "server", c.Server)}
	case len(c.Observations) > 0 && slices.Contains([]findings.Kind{findings.Exclusion, findings.LostUpdate}, c.Observations[0].Kind.finding()):
		return []string{messages.T("timed.same.unsafe", "server", c.Server, "outcome", c.Observations[0].clause())}
	}
	return []string{messages.T("timed.same", "server", c.Server)}
}

// comparison states the differences, and then what the runs have in common.
func (t *Timed) comparison() (all []string) {
	if t.StoppedBefore != "" {
		all = append(all, messages.T("timed.stopped", "move", t.StoppedBefore))
	}
	var common []string
	for _, a := range Aspects {
		label, real := messages.T("timed.aspect."+string(a)), t.Real.describe(a)
		switch {
		case slices.Contains(t.Differences, a):
			all = append(all, messages.T("timed.difference", "aspect", label, "real", real, "simulated", t.Simulated.describe(a)))
		case t.Real.isNotable(a):
			common = append(common, messages.T("timed.common", "aspect", label, "real", real))
		}
	}
	if common != nil {
		all = append(all, i18n.JoinSentences(common...))
	}
	if t.OtherWinner {
		all = append(all, messages.T("timed.race", "clients", t.Simulated.describe(Acquisitions)))
	}
	return all
}

// isNotable reports whether an aspect is worth stating even if both runs have it in common.
func (s *EndState) isNotable(a Aspect) bool {
	switch a {
	case MostHolders:
		return s.MaxHolders > 1
	case Violation:
		return s.Violated
	case LostAmount:
		return s.Lost != 0
	}
	return len(s.Values(a)) > 0
}

// maxListed limits the clients in a sentence.
const maxListed = 12

func (s *EndState) describe(a Aspect) string {
	values := s.Values(a)
	if a == Violation {
		return messages.T("timed.violated." + values[0])
	}
	if omitted := len(values) - maxListed; omitted > 0 {
		values = append(slices.Clone(values[:maxListed]), messages.T("timed.more", "count", omitted))
	}
	return i18n.List(values)
}

// notableDelayMS is the shortest delay of an action that a verdict mentions.
const notableDelayMS = 1000

func (c *Comparison) timedMethod() []string {
	all := []string{messages.T("timed.method")}
	if ms := c.Timed.DelayMS; ms >= notableDelayMS {
		all = append(all, messages.T("timed.method.delay", "seconds", fmt.Sprintf("%.1f", float64(ms)/1000)))
	}
	if seconds := c.Timed.SkippedMS / 1000; seconds > 0 {
		all = append(all, messages.T("timed.method.skipped", "seconds", seconds))
	}
	if c.SimulatedAccount {
		all = append(all, messages.T("timed.method.account"))
	}
	return all
}

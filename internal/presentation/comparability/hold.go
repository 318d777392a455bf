package comparability

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/internal/service"
	"lockstep/scenarios"
	"lockstep/trace"
)

// TypicalHold returns the median time from an acquisition to its release, or 0 if no client has released a lock. The mean would
// mislead, because a lesson's first holder keeps the lock until all other clients have arrived.
func TypicalHold(s *trace.Summary) time.Duration {
	holds := holdsUntil(s, trace.ReleasedMark)
	if len(holds) == 0 {
		return 0
	}
	slices.Sort(holds)
	return holds[(len(holds)-1)/2]
}

// holdsUntil returns the length of each hold that ends with one of the given kinds of landmark.
func holdsUntil(s *trace.Summary, ends ...trace.LandmarkKind) (holds []time.Duration) {
	acquiredAt := map[trace.Node]trace.Time{}
	for _, l := range s.Landmarks {
		since, isHolder := acquiredAt[l.Node]
		switch {
		case l.Kind == trace.AcquiredMark:
			acquiredAt[l.Node] = l.At
		case slices.Contains(ends, l.Kind) && isHolder:
			holds = append(holds, l.At.Sub(since))
			delete(acquiredAt, l.Node)
		}
	}
	return holds
}

// A Hold says how long the clients of some runs hold their lock, and whether their cost may depend on that.
type Hold struct {
	lengths []time.Duration // the shortest and the longest; empty if no client holds a lock
	matters bool

	// hasFaults is set if a fault may strike at a fixed time. After a longer hold, it would find the clients in other states.
	hasFaults bool
}

// HoldOf returns the hold of a run. It reads no events.
//
// The hold does not matter if every waiter is queued before each release, and nothing but that release can make it send again.
func HoldOf(p *scenarios.Plan, t *trace.Trace) Hold {
	s := t.Summary()
	holds := holdsUntil(s, trace.ReleasedMark, trace.CrashMark, trace.LostMark, trace.FailedMark)
	for _, holder := range s.Holders {
		soFar := t.End().Sub(s.Proc(holder).Acquired)
		if holds == nil || soFar > slices.Max(holds) { // a shorter one may only have been cut off by the end of the run
			holds = append(holds, soFar)
		}
	}
	if holds == nil {
		return Hold{}
	}
	return Hold{
		lengths:   extremes(holds),
		matters:   s.Polled || s.Unqueued || maySendAfterTimeout(p),
		hasFaults: len(s.Faults) > 0,
	}
}

func extremes(lengths []time.Duration) []time.Duration {
	if len(lengths) == 0 {
		return nil
	}
	return []time.Duration{slices.Min(lengths), slices.Max(lengths)}
}

// maySendAfterTimeout reports whether a client may have a timer that makes it renew its lock, try again or give up. A run does not
// show a timer that is longer than its holds.
func maySendAfterTimeout(p *scenarios.Plan) bool {
	for _, job := range p.Jobs {
		if limitsAcquire(job) {
			return true
		}
	}
	r := p.Recipe
	setsSQLTimeout := func(s recipe.Source) bool { return strings.Contains(strings.ToLower(s.Text), "_timeout") }
	switch traits := service.Of(r.On); {
	case traits.Leases && !traits.Statements: // a key has a lease, and a blocking command a timeout
		return true
	case traits.Statements && slices.ContainsFunc(r.Sources, setsSQLTimeout):
		return true
	}
	return r.Mentions("timeout", "background") || r.MayUseTTL()
}

// limitsAcquire reports whether a job has an acquire with a timeout.
func limitsAcquire(job []scenarios.JobTask) bool {
	return slices.ContainsFunc(job, func(t scenarios.JobTask) bool {
		hasTimeout := t.Does == "acquire" && t.For > 0
		return hasTimeout || limitsAcquire(t.Do) || limitsAcquire(t.Else)
	})
}

// Merge returns the hold of the runs of h and of other together.
func (h Hold) Merge(other Hold) Hold {
	return Hold{
		lengths:   extremes(slices.Concat(h.lengths, other.lengths)),
		matters:   h.matters || other.matters,
		hasFaults: h.hasFaults || other.hasFaults,
	}
}

// Matters reports whether the cost may depend on the hold.
func (h Hold) Matters() bool { return h.matters }

// Qualify returns the name by which a conclusion refers to the runs. It includes the hold if that matters.
func (h Hold) Qualify(name string) string {
	if !h.matters {
		return name
	}
	return msg.T("timing.label", "lock", name, "holds", h.describe())
}

// QualifyAt is like Qualify for a name that also stands for runs of other sizes than that of h, which is given as in "n=5".
func (h Hold) QualifyAt(name, size string) string {
	if !h.matters {
		return name
	}
	return msg.T("timing.label.at", "lock", name, "holds", h.describe(), "size", size)
}

func (h Hold) describe() string {
	shortest, longest := h.lengths[0], h.lengths[1]
	areAboutEqual := longest-shortest <= shortest/10 // a real clock adds a little to each
	if areAboutEqual {
		return msg.T("timing.holds", "hold", describeLength(shortest))
	}
	return msg.T("timing.holds.range", "shortest", describeLength(shortest), "longest", describeLength(longest))
}

// describeLength formats a hold in whole milliseconds, or in seconds with at most two decimal places.
func describeLength(d time.Duration) string {
	if d < time.Second {
		return strconv.FormatInt(d.Milliseconds(), 10) + "ms"
	}
	return strconv.FormatFloat(float64(d.Round(10*time.Millisecond).Milliseconds())/1000, 'f', -1, 64) + "s"
}

// LongerHoldNote says which of the named runs would cost no more with a longer hold. It is empty unless the hold of another run
// matters, because only then could their shorter holds be taken for the cause of the difference.
func LongerHoldNote(names []string, holds []Hold) string {
	var unaffected []string
	for i, h := range holds {
		isProven := h.lengths != nil && !h.matters && !h.hasFaults
		if isProven && !slices.Contains(unaffected, names[i]) {
			unaffected = append(unaffected, names[i])
		}
	}
	if unaffected == nil || !slices.ContainsFunc(holds, Hold.Matters) {
		return ""
	}
	return msg.T("timing.longer", "locks", i18n.ListAll(unaffected))
}

package releasecost

import (
	"cmp"
	"slices"
	"strconv"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
)

var msg = i18n.Area("releasecost")

// Title returns the heading of the bars of the named run. The name may be empty.
func Title(name string) string {
	if name == "" {
		return msg.T("title")
	}
	return msg.T("title.named", "name", name)
}

// ShortTitle is like [Title], for a narrow chart.
func ShortTitle(name string) string { return msg.T("title.short", "name", name) }

// ReleaseLabel names a release on the horizontal axis, as in "release 1".
func ReleaseLabel(release int) string { return msg.T("release", "n", story.Thousands(release)) }

// WithWaiters adds the number of waiters to the label of a release. It explains why the bars of a herd fall.
func (b Bar) WithWaiters(label string) string {
	return msg.T("waiters", "release", label, "n", story.Thousands(b.Waiters))
}

// AxisLabel names a horizontal axis on which every bar has its number.
func AxisLabel() string { return msg.T("axis") }

// PendingLabel stands in for bars that are still being computed.
func PendingLabel() string { return msg.T("pending") }

// TotalLabel describes the requests up to the end of the first n releases, as in "498 in total" or "305 so far".
func (r *Run) TotalLabel(n int) string {
	key := "total"
	if n < len(r.Bars) {
		key = "total.partial"
	}
	return msg.T(key, "n", story.Thousands(r.TotalAfter(n).Requests))
}

// JoinLabel describes the part of the total that no bar shows, as in "joining took 299".
func (r *Run) JoinLabel() string {
	join, other := story.Thousands(r.Join.Requests), story.Thousands(r.Other.Requests)
	switch {
	case r.Other.Requests == 0:
		return msg.T("join", "n", join)
	case r.Join.Requests == 0:
		return msg.T("join.unknown", "n", other)
	}
	return msg.T("join.other", "n", join, "other", other)
}

// Factor formats the ratio of two counts to one decimal place. It returns false if the ratio is undefined or rounds to 1.
func Factor(more, fewer int) (string, bool) {
	if fewer <= 0 {
		return "", false
	}
	factor := strconv.FormatFloat(float64(more)/float64(fewer), 'f', 1, 64)
	return factor, factor != "1.0"
}

// A Total is the cost of a whole run, with the run's name.
type Total struct {
	Name string
	Cost
}

// Ratio compares the run that needs the most messages with the one that needs the fewest. It returns a headline with those counts, and
// a sentence on what they include, in a brief and a full form. There must be at least two runs, and they must do the same work.
func Ratio(totals ...Total) (headline, brief, full string) {
	totals = slices.Clone(totals)
	slices.SortStableFunc(totals, func(a, b Total) int { return cmp.Compare(b.Messages, a.Messages) })
	most, fewest := totals[0], totals[len(totals)-1]
	sides := []any{"name", most.Name, "other", fewest.Name, "messages", versus(most.Messages, fewest.Messages)}
	switch factor, ok := Factor(most.Messages, fewest.Messages); {
	case ok:
		headline = msg.T("ratio", append(sides, "factor", factor)...)
	case most.Messages == fewest.Messages:
		headline = msg.T("ratio.equal", sides...)
	default:
		excess := most.Messages - fewest.Messages
		headline = msg.N("ratio.difference", excess, append(sides, "n", story.Thousands(excess))...)
	}
	parts := []any{"requests", versus(most.Requests, fewest.Requests), "notifications", versus(most.Notifications, fewest.Notifications)}
	return headline, msg.T("parts.brief", parts...), msg.T("parts", parts...)
}

func versus(n, other int) string {
	return msg.T("versus", "n", story.Thousands(n), "other", story.Thousands(other))
}

package scenarios

import (
	"fmt"
	"slices"
	"strconv"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// A Figure is a metric for comparing runs of the same job. It has one value per run.
type Figure struct {
	Label  string
	Values []string
}

// Figures returns the metrics for comparing the runs, with labels in the display language. A metric that does not
// apply to a run is a dash, and one that applies to none is omitted.
func Figures(runs ...*Result) []Figure { return figures(runs, strconv.Itoa) }

// GroupedFigures is like [Figures], but its counts have thousands separators, as those in a summary do.
func GroupedFigures(runs ...*Result) []Figure { return figures(runs, story.Thousands) }

func figures(runs []*Result, formatCount func(int) string) []Figure {
	var all []Figure
	add := func(key string, value func(*Result) string) {
		f := Figure{Label: i18n.Display.T("figure." + key)}
		for _, r := range runs {
			f.Values = append(f.Values, value(r))
		}
		all = append(all, f)
	}
	addWhere := func(applies func(*Result) bool, key string, value func(*Result) string) {
		if !slices.ContainsFunc(runs, applies) {
			return
		}
		add(key, func(r *Result) string {
			if !applies(r) {
				return "-"
			}
			return value(r)
		})
	}
	if slices.ContainsFunc(runs, func(r *Result) bool { return r.Backend != simBackendName }) {
		add("servers", func(r *Result) string {
			if r.Backend == simBackendName {
				return i18n.Display.T("figure.simulated")
			}
			return i18n.Display.T("figure.real")
		})
	}
	add("holders", func(r *Result) string { return formatCount(r.MaxHolders) })
	add("violations", func(r *Result) string { return formatCount(len(r.Violations)) })
	addWhere((*Result).usesAccount, "balance", func(r *Result) string { return strconv.FormatInt(r.Account.Holds, 10) })
	addWhere((*Result).usesAccount, "lost", func(r *Result) string { return strconv.FormatInt(r.Account.Lost, 10) })
	add("acquisitions", func(r *Result) string { return formatCount(len(r.Acquired)) })
	addWhere((*Result).hasServerFault, "downtime", func(r *Result) string {
		return r.serverFigure(fmt.Sprintf("%.2f s", float64(r.UnservedMS)/1000))
	})
	add("requests", func(r *Result) string { return formatCount(r.Requests["total"]) })
	add("peer", func(r *Result) string { return r.serverFigure(formatCount(r.PeerMessages)) })
	return all
}

func (r *Result) usesAccount() bool { return r.Account.Due > 0 }

// hasServerFault reports whether a server has crashed, or has caused an outage by pausing.
func (r *Result) hasServerFault() bool { return len(r.ServerCrashes) > 0 || r.UnservedMS > 0 }

// serverFigure returns value, or a "not measured" label if the run used a real ensemble, whose elections and internal
// traffic are not recorded.
func (r *Result) serverFigure(value string) string {
	if r.Backend != simBackendName && r.timing.Ensemble {
		return i18n.Display.T("figure.unmeasured")
	}
	return value
}

// downtimeMS returns the total time in milliseconds during which the service was down because of server failures; see
// [trace.Outage].
func downtimeMS(t *trace.Trace) int64 {
	total, until := int64(0), trace.Time(0)
	for _, o := range t.Summary().Outages { // sorted by start time
		from, to := max(o.From, until), min(o.To, t.End())
		if to > from {
			total += to.Sub(from).Milliseconds()
			until = to
		}
	}
	return total
}

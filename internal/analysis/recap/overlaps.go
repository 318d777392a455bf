package recap

import (
	"slices"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// Overlaps names the clients of each finding about too many holders, and says if there were even more at some time, or if
// Lockstep's own wait was the cause. It returns "" if the report has no such finding.
func Overlaps(t *trace.Trace, report *findings.Report) string {
	var sentences []string
	mostNamed := 0
	for _, f := range report.All(findings.Exclusion) {
		f.Clients = InNodeOrder(t, f.Clients)
		mostNamed = max(mostNamed, len(f.Clients))
		if sentence := Finding(t, f); !slices.Contains(sentences, sentence) {
			sentences = append(sentences, sentence)
		}
	}
	// Up to its permits, a lock can be shared legitimately.
	if most := t.Summary().MaxHolders; mostNamed > 0 && most > max(permits(t), mostNamed) {
		sentences = append(sentences, messages.T("exclusion.most", "holders", most))
	}
	return i18n.JoinSentences(append(sentences, OverlapCause(report))...)
}

// permits returns the number of permits of the run's locks, which share one recipe.
func permits(t *trace.Trace) (n int) {
	for _, places := range t.Places {
		n = max(n, places)
	}
	return n
}

// InNodeOrder returns the distinct names in the order of their nodes.
func InNodeOrder(t *trace.Trace, names []string) []string {
	var nodes []trace.Node
	for _, name := range names {
		n, _ := t.NodeNamed(name)
		nodes = append(nodes, n)
	}
	slices.Sort(nodes)
	return t.Names(slices.Compact(nodes))
}

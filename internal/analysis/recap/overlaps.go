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
	named := namedOverlaps(t, report)
	var sentences []string
	for _, f := range named {
		sentences = append(sentences, Finding(t, f))
	}
	return i18n.JoinSentences(append(sentences, worstOverlap(t, named), OverlapCause(report))...)
}

// TimedOverlaps is like [Overlaps], but says of each group of clients how long they overlapped. The findings have only the first
// overlap of each kind, so it also names the longest of the others.
func TimedOverlaps(t *trace.Trace, report *findings.Report) string {
	named, all := namedOverlaps(t, report), conflictsOf(t)
	if others := all.without(named); len(others) > 0 {
		named = append(named, slices.MaxFunc(others, compareByLength).Finding)
	}
	var sentences []string
	for _, f := range named {
		sentences = append(sentences, Finding(t, f), all.describeLength(f))
	}
	if len(all.without(named)) > 0 {
		sentences = append(sentences, messages.T("exclusion.others"))
	}
	return i18n.JoinSentences(append(sentences, worstOverlap(t, named), OverlapCause(report))...)
}

// namedOverlaps returns the findings about too many holders, except those that would repeat a sentence.
func namedOverlaps(t *trace.Trace, report *findings.Report) (named []findings.Finding) {
	for _, f := range report.All(findings.Exclusion) {
		f.Clients = InNodeOrder(t, f.Clients)
		if !slices.ContainsFunc(named, func(g findings.Finding) bool { return Finding(t, g) == Finding(t, f) }) {
			named = append(named, f)
		}
	}
	return named
}

// worstOverlap gives the most holders that the lock had, if no finding names so many.
func worstOverlap(t *trace.Trace, named []findings.Finding) string {
	mostNamed := 0
	for _, f := range named {
		mostNamed = max(mostNamed, len(f.Clients))
	}
	// Up to its permits, a lock can be shared legitimately.
	if most := t.Summary().MaxHolders; mostNamed > 0 && most > max(permits(t), mostNamed) {
		return messages.T("exclusion.most", "holders", most)
	}
	return ""
}

// permits returns the number of permits of the run's locks, which share one recipe.
func permits(t *trace.Trace) (n int) {
	for _, places := range t.Permits {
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

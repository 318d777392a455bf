package fact

import (
	"maps"
	"reflect"
	"slices"

	"lockstep/trace"
)

const (
	shortStep   = 3 // a step with fewer facts than this has room for details
	maxInDetail = 3 // facts of one general kind that a step tells in detail
	maxTurns    = 4 // sentences about consecutive acquisitions and releases in brief
)

// Select returns the facts to tell, in their given order. It drops those that are minor or that a later one implies, merges
// those that differ only in their subjects, and drops the details that explain no other fact.
// Numerous facts of one kind are condensed, and an essential one is never dropped. Select may modify its argument.
func Select(facts []Fact) []Fact {
	var top Importance
	for i := range facts {
		top = max(top, facts[i].Kind.Importance)
	}
	facts = slices.DeleteFunc(facts, func(f Fact) bool { return f.Kind.Importance < min(top, Detail) })
	return shorten(merge(foldTurns(generalize(dropImplied(facts)))))
}

// shorten drops details. Major facts do not compete for room, because no rank can tell which of them explains a step: all
// are kept, except that a numerous kind is told by its latest examples. Details are told only as the cause of a kept
// fact, as a stage of a real race, or as the background of a short step.
func shorten(facts []Fact) (short []Fact) {
	kept := map[int]bool{}
	keep := func(i int) {
		cause := causeOf(facts, i)
		for _, k := range []int{i, cause, basisOf(facts, i), basisOf(facts, cause)} {
			if k >= 0 {
				kept[k] = true
			}
		}
	}
	examples := map[*Kind]int{}
	for i, f := range slices.Backward(facts) {
		examples[f.Kind]++
		isExample := f.Kind.Importance == Major && examples[f.Kind] <= maxInDetail
		isSharedByRivals := f.isOfRace && f.Kind.Shared && f.Kind.Importance == Detail // such as that all wake up
		if isExample || isSharedByRivals || f.Kind.Importance > Major {
			keep(i)
		}
	}
	for i, f := range slices.Backward(facts) {
		if f.Kind.Importance < Major && len(kept) < shortStep {
			keep(i)
		}
	}
	for _, i := range slices.Sorted(maps.Keys(kept)) {
		short = append(short, facts[i])
	}
	nameOmitted(short, facts)
	nameAllWatchers(short, facts)
	return short
}

// nameOmitted adds to the last kept fact of each major kind the subjects for which no fact of that kind is kept, so that
// the examples do not seem to be the only cases.
func nameOmitted(kept, all []Fact) {
	named := map[subjectKind]bool{}
	last := map[*Kind]*Fact{}
	for i := range kept {
		last[kept[i].Kind] = &kept[i]
		for _, n := range kept[i].Who {
			named[subjectKind{n, kept[i].Kind}] = true
		}
	}
	omitted := map[*Kind][]trace.Node{}
	for _, f := range all {
		for _, n := range f.Who {
			if f.Kind.Importance == Major && !named[subjectKind{n, f.Kind}] {
				omitted[f.Kind] = append(omitted[f.Kind], n)
			}
		}
	}
	for kind, nodes := range omitted {
		f := last[kind]
		likewise := Fact{Kind: Likewise, Event: f.Event, At: f.At, Cause: f.Cause, Nodes: distinct(nodes)}
		f.Then = append(slices.Clone(f.Then), likewise)
	}
}

// nameAllWatchers adds to the last kept fact about a child watch the clients whose same fact was dropped. The picture shows all
// their watches, which last until the end of the step, so the order of events does not matter.
func nameAllWatchers(kept, all []Fact) {
	for _, f := range all {
		if f.Kind != WatchesChildren {
			continue
		}
		var last *Fact
		unnamed := slices.Clone(f.Who)
		for i := range kept {
			if kept[i].sameDetails(&f) {
				last = &kept[i]
				unnamed = slices.DeleteFunc(unnamed, func(n trace.Node) bool { return slices.Contains(last.Who, n) })
			}
		}
		if last != nil {
			last.Who = distinct(slices.Concat(last.Who, unnamed))
		}
	}
}

// causeOf returns the index of the fact that led to facts[i], or -1. That is the latest earlier fact about its subject,
// unless it is a mere detail of a fact that is not essential. Causes that concern another node are critical.
func causeOf(facts []Fact, i int) int {
	for cause, f := range slices.Backward(facts[:i]) {
		worthTelling := f.Kind.Importance >= Major || facts[i].Kind.Importance == Essential
		if worthTelling && slices.Contains(f.Who, facts[i].subject()) {
			return cause
		}
	}
	return -1
}

// bases lists the kinds of the requests on whose results a write can depend.
var bases = []*Kind{ReadsData, ReadsZnode, FindsNoZnode, ListsChildren, SetsKeyOnRetry, SetsKeyWithoutTTL}

// dependents lists the kinds of those writes.
var dependents = []*Kind{WritesData, UpdatesZnode, CreatesZnode, CreatesAwaited, IgnoresNameTaken, SetsTTL}

// basisOf returns the index of the latest earlier such request by the subject of facts[i], if facts[i] is a write. Otherwise,
// or if i is -1, it returns -1.
func basisOf(facts []Fact, i int) int {
	if i < 0 || !slices.Contains(dependents, facts[i].Kind) {
		return -1
	}
	for basis, f := range slices.Backward(facts[:i]) {
		if slices.Contains(f.Who, facts[i].subject()) && slices.Contains(bases, f.Kind) {
			return basis
		}
	}
	return -1
}

// dropImplied removes the start of a release if its outcome follows, or else tells it as a release if it completes. It
// also removes all but the last of identical facts that are not essential. Keeping the last leaves the right impression of
// a state that changes back and forth.
func dropImplied(facts []Fact) []Fact {
	var kept []Fact // in reverse order
	outcomeFollows := map[trace.Node]bool{}
	later := map[subjectKind][]*Fact{}
	for i := len(facts) - 1; i >= 0; i-- {
		f := &facts[i]
		key := subjectKind{f.subject(), f.Kind}
		implied := false
		switch general := f.Kind.General(); {
		case general == Acquired:
			outcomeFollows[key.subject] = false
		case general == Released || general == ReleaseStarted:
			implied = f.Kind == ReleaseStarted && outcomeFollows[key.subject]
			outcomeFollows[key.subject] = f.Kind != ReleaseStarted
			if f.Completed {
				f.Kind = Released
			}
		case f.Kind.Importance < Essential:
			implied = slices.ContainsFunc(later[key], f.sameDetails)
		}
		if !implied {
			kept = append(kept, *f)
			later[key] = append(later[key], f)
		}
	}
	slices.Reverse(kept)
	return kept
}

type subjectKind struct {
	subject trace.Node
	kind    *Kind
}

func (f *Fact) subject() trace.Node {
	if len(f.Who) == 0 {
		return trace.NoNode
	}
	return f.Who[0]
}

// sameDetails reports whether two facts differ only in their subjects and times.
func (f *Fact) sameDetails(other *Fact) bool {
	if f.Kind != other.Kind || f.Path != other.Path || len(f.Then) != len(other.Then) {
		return false
	}
	a, b := *f, *other
	a.Event = b.Event
	a.At = b.At
	a.Cause = b.Cause
	a.Who = b.Who
	a.Then = b.Then
	a.Completed = b.Completed
	a.isOfRace = b.isOfRace
	return reflect.DeepEqual(&a, &b) && slices.EqualFunc(f.Then, other.Then, func(x, y Fact) bool { return x.sameDetails(&y) })
}

// generalize condenses the facts of each general kind that has too many to tell in detail. It makes essential facts
// brief, and keeps only the first few critical ones.
func generalize(facts []Fact) (kept []Fact) {
	count := map[*Kind]int{}
	told := map[*Kind]int{}
	for _, f := range merge(slices.Clone(facts)) {
		if f.Kind.Parent != nil || f.Kind.Importance == Critical {
			count[f.Kind.General()]++
		}
	}
	for _, f := range facts {
		told[f.Kind]++
		numerous := count[f.Kind.General()] > maxInDetail
		endsBriefTurn := len(kept) > 0 && f.endsTurn(&kept[len(kept)-1])
		switch {
		case numerous && f.Kind.Importance == Essential, endsBriefTurn:
			kept = append(kept, f.Brief())
		case !numerous || told[f.Kind] <= maxInDetail:
			kept = append(kept, f)
		}
	}
	return kept
}

// endsTurn reports whether f is an uneventful release that follows its acquisition in brief, and so needs no detail either.
func (f *Fact) endsTurn(previous *Fact) bool {
	return f.Kind == ReleasesZnode && f.Then == nil && previous.Kind == Acquired && previous.subject() == f.subject()
}

// foldTurns condenses each series of brief acquisitions and releases that no other essential fact interrupts. The
// lesser facts within a series of more than maxTurns sentences are dropped, because they would be out of order.
func foldTurns(facts []Fact) (folded []Fact) {
	for len(facts) > 0 {
		length := seriesLength(facts)
		if length == 0 {
			folded = append(folded, facts[0])
			facts = facts[1:]
			continue
		}
		series := pairTurns(facts[:length])
		turns := slices.DeleteFunc(slices.Clone(series), func(f Fact) bool { return f.Kind.Importance < Essential })
		if len(merge(slices.Clone(turns))) > maxTurns {
			series = turns
			for i := range series {
				series[i].Kind = TookTurns
			}
		}
		folded = append(folded, series...)
		facts = facts[length:]
	}
	return folded
}

// seriesLength returns the length of the series of turns with which facts begins, or 0 if there is none. A series ends
// with a turn, and may contain facts that are not essential.
func seriesLength(facts []Fact) (length int) {
	for i, f := range facts {
		switch {
		case isTurn(f):
			length = i + 1
		case i == 0, f.Kind.Importance >= Essential:
			return length
		}
	}
	return length
}

func isTurn(f Fact) bool { return f.Kind == Acquired || f.Kind == Released || f.Kind == ReleaseStarted }

// pairTurns replaces an adjacent acquisition and release of one client by one fact.
func pairTurns(facts []Fact) (paired []Fact) {
	for _, f := range facts {
		last := len(paired) - 1
		switch adjacent := last >= 0 && paired[last].subject() == f.subject(); {
		case adjacent && paired[last].Kind == Acquired && f.Kind == Released:
			paired[last].Kind = AcquiredAndReleased
		case adjacent && paired[last].Kind == Released && f.Kind == Acquired:
			paired[last].Kind = Reacquired
		default:
			paired = append(paired, f)
		}
	}
	return paired
}

// merge adds the subject of each fact of a shared kind to an earlier fact with the same details. To preserve the order
// of events, it never moves a subject past an essential fact or past another fact about that subject.
func merge(facts []Fact) []Fact {
	merged := facts[:0]
	lastEssential := 0
	lastAbout := map[trace.Node]int{}
	for _, f := range facts {
		position := len(merged)
		for i := len(merged) - 1; f.Kind.Shared && i >= max(lastEssential, lastAbout[f.subject()]); i-- {
			if group := &merged[i]; group.canAbsorb(&f) {
				group.Who = slices.Concat(group.Who, f.Who)
				position = i
				break
			}
		}
		if position == len(merged) {
			merged = append(merged, f)
		}
		lastAbout[f.subject()] = position
		if f.Kind.Importance == Essential {
			lastEssential = position
		}
	}
	for i := range merged {
		if f := &merged[i]; len(f.Who) > 1 && !f.isOrdered() {
			f.Who = distinct(f.Who)
		}
	}
	return merged
}

// canAbsorb reports whether f can also stand for another fact. A client's second turn needs a fact of its own.
func (f *Fact) canAbsorb(other *Fact) bool {
	if !f.sameDetails(other) {
		return false
	}
	isSecondTurn := other.isOrdered() && slices.Contains(f.Who, other.subject())
	return !isSecondTurn
}

// isOrdered reports whether f lists its subjects in the order of their turns, each of which it tells exactly once.
func (f *Fact) isOrdered() bool {
	return f.Kind == Acquired || f.Kind == Released || f.Kind == AcquiredAndReleased || f.Kind == Reacquired
}

// distinct returns the nodes in increasing order, without repetitions.
func distinct(nodes []trace.Node) []trace.Node {
	return slices.Compact(slices.Sorted(slices.Values(nodes)))
}

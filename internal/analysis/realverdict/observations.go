package realverdict

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"lockstep/internal/analysis/findings"
	"lockstep/trace"
)

// maxFailures limits the observations of the kind [Failed].
const maxFailures = 3

// ObservationsOf returns what a real trace shows, given its judgment: the findings in their order, and without one that is worse
// than an error also how the clients fared. The state at the end of the trace must have been confirmed on the server.
func ObservationsOf(t *trace.Trace, report *findings.Report, usesLock bool) (all []Observation) {
	hasFailures := false
	for _, f := range report.Findings {
		switch {
		case isFailure(f) && !hasFailures:
			all = append(all, failures(report)...)
			hasFailures = true
		case f.Kind == findings.Progress && report.IsIdle:
			all = append(all, stuck(t, report))
		case f.Kind == findings.Progress && f.Status == findings.Violation:
			all = append(all, Observation{Kind: Waiting, Clients: f.Clients})
		case f.Kind == findings.Leak && f.Status == findings.Undecided: // the znode may yet be deleted
		case KindOf(f.Kind) != "" && !hasKind(all, KindOf(f.Kind)):
			all = append(all, observationOf(f))
		}
	}
	if report.IsIdle && len(report.Waits) > 0 && !hasKind(all, Stuck) { // no client waits for a lock
		all = append(all, stuck(t, report))
	}
	isGrave := func(o Observation) bool { return o.Kind != Failed && o.Kind != Waiting }
	switch {
	case slices.ContainsFunc(all, isGrave):
		return all
	case !usesLock:
		return append(all, Observation{Kind: Lockless})
	}
	all = append(all, Observation{Kind: Acquired, Clients: t.Names(t.Summary().Acquired)})
	mayGetLock := func(c findings.FinalState) bool { return c.Phase == trace.Acquiring && c.Outlook != findings.Endless }
	if waiters := report.FinalStates(t).Where(mayGetLock); waiters != nil {
		all = append(all, Observation{Kind: Waiting, Clients: t.Names(waiters)})
	}
	if l := report.Leftover; l != nil {
		all = append(all, Observation{Kind: KindOf(findings.Leak), Clients: []string{t.Name(l.Client)}, Text: l.Path})
	}
	return all
}

func hasKind(all []Observation, kind ObservationKind) bool {
	return slices.ContainsFunc(all, func(o Observation) bool { return o.Kind == kind })
}

func observationOf(f findings.Finding) Observation {
	o := Observation{Kind: KindOf(f.Kind), Clients: f.Clients, Text: cmp.Or(f.Path, f.Resource, f.Text)}
	switch f.Kind {
	case findings.LostUpdate, findings.Invariant:
		o.Clients = nil
	case findings.Requests:
		o.Text = strconv.FormatInt(f.Amount, 10)
	}
	return o
}

func isFailure(f findings.Finding) bool {
	return f.Kind == findings.Error || f.Kind == findings.RuntimeError
}

// failures returns the errors of a run, with one observation for each text.
func failures(report *findings.Report) (all []Observation) {
	for _, f := range report.Findings {
		if !isFailure(f) {
			continue
		}
		i := slices.IndexFunc(all, func(o Observation) bool { return o.Text == f.Text })
		if i < 0 {
			all = append(all, Observation{Kind: Failed, Clients: slices.Clone(f.Clients), Text: f.Text, Halts: f.Halts})
		} else if !slices.Contains(all[i].Clients, f.Client()) {
			all[i].Clients = append(all[i].Clients, f.Client())
		}
	}
	return all[:min(len(all), maxFailures)]
}

// stuck returns the observation for clients that nothing will wake, with their watches.
func stuck(t *trace.Trace, report *findings.Report) Observation {
	o := Observation{Kind: Stuck, Idle: t.Names(report.Reserve)}
	for _, w := range report.Waits {
		o.Clients = append(o.Clients, t.Name(w.Client))
		o.Watches = append(o.Watches, watchesOf(t, w.Client)...)
	}
	if o.waitsOnlyForItself() { // an idle client is not what it waits for
		o.Idle = nil
	}
	return o
}

// waitsOnlyForItself reports whether the only client of a Stuck observation watches nothing but znodes of its own.
func (o *Observation) waitsOnlyForItself() bool {
	isOfAnother := func(w Watch) bool { return w.Owner != w.Client }
	return len(o.Clients) == 1 && len(o.Watches) > 0 && !slices.ContainsFunc(o.Watches, isOfAnother)
}

// watchesOf describes the watches of a client's session. The result is not empty.
func watchesOf(t *trace.Trace, client trace.Node) (all []Watch) {
	state := t.Head()
	keys := slices.SortedFunc(maps.Keys(state.Watches), func(a, b trace.WatchKey) int {
		return cmp.Or(cmp.Compare(a.Path, b.Path), cmp.Compare(a.Kind, b.Kind))
	})
	for _, key := range keys {
		if key.Session != state.Procs[client].Session {
			continue
		}
		watch := Watch{Client: t.Name(client), Kind: Persistent, Path: key.Path}
		switch z, exists := state.Znodes[trace.ZnodeKey{Server: key.Server, Path: key.Path}]; {
		case key.Kind == trace.ChildWatch:
			watch.Kind = Children
		case !exists && key.Path != "/":
			watch.Kind = Missing
		case z.Mode == trace.EphemeralZnode:
			watch.Kind = Ephemeral
			watch.Owner = t.Name(state.Client(z.Owner))
		}
		all = append(all, watch)
	}
	if len(all) == 0 {
		return []Watch{{Client: t.Name(client), Kind: NoWatch}}
	}
	return all
}

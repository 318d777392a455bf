package comparability

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A Setting holds what two runs must share before a difference in their costs can be attributed to their locks.
type Setting struct {
	clients int // that have started
	holders permittedHolders
	faults  []faultGroup // sorted, so that the order of the faults does not matter
}

// permittedHolders describes how many clients may hold a lock at once. It is zero if the run uses no lock.
type permittedHolders struct {
	locks   int
	permits int // of all locks together
	writers int // the clients whose latest request was for all permits of a lock that others share
}

// A faultGroup holds the faults of one kind in nodes of one role. The crash of a server is not like that of a client.
type faultGroup struct {
	kind    fault.Kind
	role    trace.Role
	targets []string // one for each fault
}

func (g faultGroup) compareKind(other faultGroup) int {
	return cmp.Or(cmp.Compare(g.kind, other.kind), cmp.Compare(g.role, other.role))
}

func (g faultGroup) isLike(other faultGroup) bool {
	return g.compareKind(other) == 0 && len(g.targets) == len(other.targets)
}

// SettingOf returns the setting of a run. It reads no events.
func SettingOf(p *scenarios.Plan, t *trace.Trace) Setting {
	s := Setting{faults: faultGroupsOf(t)}
	for n, proc := range t.Head().Procs {
		if t.Nodes[n].Role == trace.Process && proc.Phase != trace.NotStarted {
			s.clients++
		}
	}
	if p.UsesLock() {
		s.holders = permittedHoldersOf(t)
	}
	return s
}

func permittedHoldersOf(t *trace.Trace) permittedHolders {
	h := permittedHolders{locks: len(t.Permits)}
	for _, permits := range t.Permits {
		h.permits += permits
	}
	if h.permits == h.locks {
		return h
	}
	isShared := t.Summary().MaxHolders > 1
	for _, proc := range t.Head().Procs {
		switch part := proc.LatestHold; {
		case part.Lock == "":
		case part.Permits(t.Permits[part.Lock]) == t.Permits[part.Lock]:
			h.writers++
		default:
			isShared = true
		}
	}
	if !isShared { // a read-write lock that has only writers is a mutex
		return permittedHolders{locks: h.locks, permits: h.locks}
	}
	return h
}

func faultGroupsOf(t *trace.Trace) (groups []faultGroup) {
	for _, f := range t.Summary().Faults {
		if f.Kind == fault.Delay && f.EndsFault() { // it would count as another delay
			continue
		}
		group := faultGroup{kind: f.Kind}
		if target, ok := t.NodeNamed(f.Node); ok {
			group.role = t.Nodes[target].Role
		}
		i, found := slices.BinarySearchFunc(groups, group, faultGroup.compareKind)
		if !found {
			groups = slices.Insert(groups, i, group)
		}
		groups[i].targets = append(groups[i].targets, f.Node)
	}
	return groups
}

// An aspect is a part of a setting.
type aspect struct {
	name     string // as in message keys
	isSame   func(a, b Setting) bool
	describe func(Setting) string
}

var aspects = []aspect{
	{
		name:     "clients",
		isSame:   func(a, b Setting) bool { return a.clients == b.clients },
		describe: func(s Setting) string { return strconv.Itoa(s.clients) },
	},
	{
		name:     "holders",
		isSame:   func(a, b Setting) bool { return a.holders == b.holders },
		describe: func(s Setting) string { return s.holders.describe(s.clients) },
	},
	{
		name:     "faults",
		isSame:   func(a, b Setting) bool { return slices.EqualFunc(a.faults, b.faults, faultGroup.isLike) },
		describe: Setting.describeFaults,
	},
}

// Matches reports whether two runs have the same clients, permitted holders, and kinds and numbers of faults.
func (s Setting) Matches(other Setting) bool {
	return !slices.ContainsFunc(aspects, func(a aspect) bool { return !a.isSame(s, other) })
}

func (h permittedHolders) describe(clients int) string {
	if h.locks == 0 {
		return msg.T("setting.holders.none")
	}
	text := strconv.Itoa(h.permits)
	switch {
	case h.permits >= trace.Unlimited:
		text = msg.T("setting.holders.unlimited")
	case h.permits > max(clients, h.locks): // the run cannot confirm it, and a multi-lock has a further limit for each resource
		text = msg.T("setting.holders.declared", "permits", text)
	}
	if h.locks > 1 {
		text = msg.T("setting.holders.locks", "permits", text, "locks", h.locks)
	}
	if h.writers > 0 {
		text = msg.N("setting.holders.writers", h.writers, "permits", text)
	}
	return text
}

func (s Setting) describeFaults() string {
	if len(s.faults) == 0 {
		return msg.T("setting.faults.none")
	}
	var items []string
	for _, g := range s.faults {
		name := msg.T("setting.fault." + strings.ReplaceAll(g.kind.String(), " ", "_"))
		targets := slices.Compact(slices.Sorted(slices.Values(g.targets)))
		items = append(items, msg.N("setting.faults.group", len(g.targets), "fault", name, "who", i18n.List(targets)))
	}
	return i18n.JoinItems(items...)
}

// Differences lists the aspects in which the settings of some runs differ. Each has a value for every run.
type Differences []scenarios.Figure

// DifferencesOf compares settings. It returns nil if they all match.
func DifferencesOf(settings []Setting) (all Differences) {
	for _, a := range aspects {
		if !slices.ContainsFunc(settings, func(s Setting) bool { return !a.isSame(s, settings[0]) }) {
			continue
		}
		figure := scenarios.Figure{Label: msg.T("setting." + a.name)}
		for _, s := range settings {
			figure.Values = append(figure.Values, a.describe(s))
		}
		all = append(all, figure)
	}
	return all
}

// Names lists the aspects, as in "clients and faults".
func (d Differences) Names() string {
	var names []string
	for _, figure := range d {
		names = append(names, figure.Label)
	}
	return i18n.ListAll(names)
}

// Describe states the values of one run, as in "Its faults: none." It returns "" if there are no differences.
func (d Differences) Describe(run int) string {
	var sentences []string
	for _, figure := range d {
		sentences = append(sentences, msg.T("setting.value", "what", figure.Label, "value", figure.Values[run]))
	}
	return i18n.JoinSentences(sentences...)
}

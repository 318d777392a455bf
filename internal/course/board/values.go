package board

import (
	"slices"

	"lockstep/internal/i18n"
)

var valueText = i18n.Area("values")

// A Subject is the client whose values a move shows.
type Subject struct {
	Client string   `json:"client"`
	Fields []string `json:"fields"` // of "my", as in "my.place = lock-1"
}

// Subject returns the suspect if it takes part in a move, or else the client that ran code last in it, or else the one
// that the move is about. It returns nil if the run has no values, or if no client has run code yet.
func (r *Run) Subject(move int) *Subject {
	own, _, ok := r.snapshotsAfter(move)
	if !ok {
		return nil
	}
	s := &Subject{Client: own.client, Fields: []string{}}
	for _, f := range own.fields {
		text := "my." + f.name + " = " + f.value
		if 0 < f.acquire && f.acquire < own.acquires {
			text = valueText.T("field.earlier", "field", text)
		}
		s.Fields = append(s.Fields, text)
	}
	return s
}

// snapshotsAfter returns the state of a move's subject and those of the other clients, the most recent first.
func (r *Run) snapshotsAfter(move int) (own snapshot, others []snapshot, ok bool) {
	if r.values == nil {
		return snapshot{}, nil, false
	}
	entry := r.entry(move)
	all := r.values.after(entry.index)
	if len(all) == 0 {
		return snapshot{}, nil, false
	}
	indexOf := func(client string) int {
		return max(0, slices.IndexFunc(all, func(s snapshot) bool { return s.client == client }))
	}
	i := 0
	switch {
	case entry.isBy(r.Suspect):
		i = indexOf(r.Suspect)
	case len(entry.Ran) == 0: // a move of the server or an operator keeps the latest client
		i = indexOf(entry.Client)
	}
	own = all[i]
	return own, slices.Delete(all, i, i+1), true
}

// addValues gives each line the value that it last gave the move's subject. A function that only other clients have
// run shows the values of one of them, because a client often waits for the slip in another's release or give_up.
func (r *Run) addValues(lines []Line, move int) {
	own, others, ok := r.snapshotsAfter(move)
	if !ok {
		return
	}
	all := append([]snapshot{own}, others...)
	for i := range lines {
		line := &lines[i]
		function := r.marks.functionAt(line.Number)
		runner := slices.IndexFunc(all, func(s snapshot) bool { return s.hasRun(function) })
		if runner < 0 {
			continue
		}
		v := all[runner].lines[line.Number]
		line.Value, line.Remark, line.followsFault = v.Value, v.Remark, v.followsFault
		switch {
		case v.Value == "":
			continue
		case runner > 0:
		case 0 < v.acquire && v.acquire < own.acquires:
			line.Value = valueText.T("earlier", "value", v.Value)
		default:
			line.Fresh = v.move == r.entry(move).index
		}
		isBesideOther := slices.ContainsFunc(line.Clients, func(name string) bool { return name != v.Client })
		if runner > 0 || isBesideOther {
			line.Value = valueText.T("other-client", "who", v.Client, "value", line.Value)
		}
	}
}

func (s snapshot) hasRun(lines lineRange) bool {
	for n := lines.first; n <= lines.last; n++ {
		if _, ran := s.lines[n]; ran {
			return true
		}
	}
	return false
}

// ExplainMissingToken says what a client had in my.fence when it acquired the lock that it holds in the breaking move. It
// returns "" if the values do not show that.
func (r *Run) ExplainMissingToken(who string) string {
	if r.values == nil {
		return ""
	}
	for _, s := range r.values.after(r.entry(r.Breaking).index) {
		if s.client == who && s.returned.line > 0 && s.returned.fence == s.field("fence") {
			return logText.T("cause.no-token", "who", who, "line", s.returned.line, "value", s.returned.fence)
		}
	}
	return ""
}

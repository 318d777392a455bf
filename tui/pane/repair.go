package pane

import (
	"slices"
	"strings"

	"lockstep/lock"
	"lockstep/tui/look"
)

// versions are two recipes to be read as one, and what is said above them: the lock as it was and as the reader has changed
// it, or else a faulty one and its repair. Nil if there are no such two.
func (m *Moment) versions() (before, after *lock.Recipe, title string) {
	plan := m.Rec.Plan
	if first := m.Rec.Origin().Plan; first != plan {
		return first.Recipe, plan.Recipe, m.label("source.changed", "lock", first.Recipe.Name)
	}
	before, after = plan.Recipe, plan.Repair()
	if after == nil {
		return nil, nil, ""
	}
	if after.Faulty {
		before, after = after, before
	}
	return before, after, m.label("source.repair", "faulty", before.Name, "sound", after.Name)
}

// difference draws a recipe with what another takes away from it and adds.
func (s *Source) difference(m *Moment, w, h int) []string {
	before, after, title := m.versions()
	rows := []string{m.Look.Paint(look.Title, title)}
	for _, l := range repaired(functions(before), functions(after)) {
		role := map[string]look.Role{"-": look.Bad, "+": look.Mend, " ": look.Normal}[l.sign]
		for i, text := range m.wrapCode(l.Code, l.Comment, role, w-3) {
			if i > 0 {
				l.sign = " "
			}
			rows = append(rows, m.Look.Paint(role, l.sign)+" "+text)
		}
	}
	s.top = max(0, min(s.top, len(rows)-h))
	return m.Look.FitAll(rows[s.top:min(len(rows), s.top+h)], w, h)
}

// functions are the lines of a recipe that do something.
func functions(r *lock.Recipe) []lock.Line {
	var lines []lock.Line
	within := false
	for _, l := range Listing(r) {
		if code := strings.TrimSpace(l.Code); code != "" {
			if within = code != l.Code && within || strings.HasPrefix(code, "def "); within {
				l.Code = strings.TrimRight(l.Code, " ") + strings.Repeat(" ", min(2, len(l.Comment)))
				lines = append(lines, l)
			}
		}
	}
	return lines
}

// changed is a line that two texts share, or that only the first has (-), or the second (+).
type changed struct {
	lock.Line
	sign string
}

// repaired goes from one text to another with as few changed lines as possible.
func repaired(from, to []lock.Line) []changed {
	same := func(i, j int) bool { return strings.TrimSpace(from[i].Code) == strings.TrimSpace(to[j].Code) }
	// common is how many lines two ends have in common.
	common := make([][]int, len(from)+1)
	for i := range common {
		common[i] = make([]int, len(to)+1)
	}
	for i := range slices.Backward(from) {
		for j := range slices.Backward(to) {
			if same(i, j) {
				common[i][j] = common[i+1][j+1] + 1
			} else {
				common[i][j] = max(common[i+1][j], common[i][j+1])
			}
		}
	}
	var all []changed
	for i, j := 0, 0; i < len(from) || j < len(to); {
		switch {
		case i < len(from) && j < len(to) && same(i, j):
			all = append(all, changed{to[j], " "})
			i, j = i+1, j+1
		case j == len(to) || i < len(from) && common[i+1][j] >= common[i][j+1]:
			all = append(all, changed{from[i], "-"})
			i++
		default:
			all = append(all, changed{to[j], "+"})
			j++
		}
	}
	return all
}

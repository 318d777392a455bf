package pane

import (
	"strings"

	"lockstep/internal/presentation/look"
	"lockstep/internal/recipe"
)

// recipeVersions returns the two recipes to diff and a title for the diff: the original and the user's edit, or else a
// faulty recipe and its fix. It returns nil recipes if there is no such pair.
func (m *Moment) recipeVersions() (before, after *recipe.Recipe, title string) {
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

// drawDiff renders the diff between the two versions of the recipe.
func (s *Source) drawDiff(m *Moment, w, h int) []string {
	before, after, title := m.recipeVersions()
	rows := []string{m.Look.Paint(look.Title, title)}
	from, to := functionLines(before), functionLines(after)
	for _, l := range DiffLines(comparableCode(from), comparableCode(to)) {
		switch l.Sign {
		case LineRemoved:
			rows = append(rows, m.diffRows(l.Sign, from[l.From], look.Bad, w)...)
		case LineAdded:
			rows = append(rows, m.diffRows(l.Sign, to[l.To], look.Recovery, w)...)
		case LineUnchanged:
			rows = append(rows, m.diffRows(l.Sign, to[l.To], look.Normal, w)...)
		}
	}
	s.top = max(0, min(s.top, len(rows)-h))
	return m.Look.FitAll(s.visible(rows, h), w, h)
}

// diffRows wraps one line of a diff. Only the first row of its code has the sign.
func (m *Moment) diffRows(sign DiffSign, l recipe.Line, role look.Role, w int) (rows []string) {
	above, code := m.placeComment(l.Code, l.Comment, codeStyle{role: role}, w-3)
	for _, text := range above {
		rows = append(rows, "  "+text)
	}
	margin := string(sign)
	for _, text := range code {
		rows = append(rows, m.Look.Paint(role, margin)+" "+text)
		margin = " "
	}
	return rows
}

// functionLines returns the lines of code in a recipe's function definitions.
func functionLines(r *recipe.Recipe) []recipe.Line {
	var lines []recipe.Line
	inFunc := false
	for _, l := range Listing(r) {
		if code := strings.TrimSpace(l.Code); code != "" {
			if inFunc = code != l.Code && inFunc || strings.HasPrefix(code, "def "); inFunc {
				l.Code = strings.TrimRight(l.Code, " ") + strings.Repeat(" ", min(2, len(l.Comment)))
				lines = append(lines, l)
			}
		}
	}
	return lines
}

// comparableCode returns the code of each line without its indentation and comment, which the diff ignores.
func comparableCode(lines []recipe.Line) []string {
	code := make([]string, len(lines))
	for i, l := range lines {
		code[i] = strings.TrimSpace(l.Code)
	}
	return code
}

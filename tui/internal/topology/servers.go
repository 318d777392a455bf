package topology

import (
	"slices"

	"lockstep/internal/scene"
	"lockstep/tui/look"
)

func serverName(s scene.Server) string {
	switch {
	case s.Down:
		return "✗" + s.Name
	case s.Leader:
		return "★" + s.Name
	}
	return s.Name
}

func serverRole(s scene.Server) look.Role {
	switch {
	case s.Down:
		return look.Bad
	case s.Leader:
		return look.Title
	}
	return look.Normal
}

// drawServers draws the servers at the top of r, and returns the number of lines that they take. It draws nothing if
// they do not fit.
func (p *Picture) drawServers(r rect) int {
	const noteWidth = 8
	all := p.scene.Servers
	noted := slices.DeleteFunc(slices.Clone(all), func(s scene.Server) bool { return !p.everNoted(s) })
	if len(noted) == 0 || len(noted) == len(all) || r.w/len(all) >= noteWidth || r.w/len(noted) < noteWidth || r.h < 2 {
		return p.drawServerRows(r, all)
	}
	// The notes fit only if the other servers, such as sentinels, move to a line of their own.
	used := p.drawServerRows(rect{r.x, r.y, r.w, 2}, noted)
	others := slices.DeleteFunc(slices.Clone(all), p.everNoted)
	return used + p.drawServerRows(rect{r.x, r.y + used, r.w, min(1, r.h-used)}, others)
}

// everNoted reports whether a server has a note in any scene of the run.
func (p *Picture) everNoted(server scene.Server) bool {
	return slices.ContainsFunc(p.run, func(s *scene.Scene) bool {
		return slices.ContainsFunc(s.Servers, func(o scene.Server) bool { return o.Node == server.Node && o.Note != "" })
	})
}

// drawServerRows is like drawServers for some of the servers.
func (p *Picture) drawServerRows(r rect, all []scene.Server) int {
	const labelWidth, maxBox = 10, 26
	nameWidth, lines := 0, 1
	for _, s := range all {
		nameWidth = max(nameWidth, look.Width(s.Name)+2)
		if p.everNoted(s) {
			lines = 2
		}
	}
	perRow := max(1, min(len(all), r.w/nameWidth))
	width, rows := r.w/perRow, ceilDiv(len(all), perRow)
	if rows > r.h+1 { // the servers may take one extra line from the figure below
		return 0
	}
	boxed := p.height >= spaciousHeight && rows == 1 && r.h >= 4 && width > max(labelWidth, nameWidth+1)
	stacked := width < nameWidth+labelWidth-1 // the label needs a line of its own
	switch {
	case boxed:
		lines = 4
	case width < labelWidth-2:
		lines = 1
	case stacked:
		lines++
	case width > nameWidth+maxBox-2:
		lines = 1
	}
	lines = max(1, min(lines, r.h/rows))
	for i, s := range all {
		at := rect{r.x, r.y + i/perRow*lines, r.w, lines}.column(i%perRow, perRow)
		name, role := abbreviate(serverName(s), width-1), p.beginTarget(Target{Node: s.Node}, serverRole(s))
		titled := join(" ", name, s.Label)
		texts := []string{fit(width-1, "["+titled+"]", titled, name), fit(width-1, s.Note, s.Brief)}
		switch {
		case boxed:
			at = at.narrow(min(width-1, max(maxBox, nameWidth+2)))
			p.box(at, thinBorder, role, name, fit(at.w-2, s.Label), fit(at.w-2, s.Note, s.Brief), "")
			continue
		case lines == 1:
			texts[0] = fit(width-1, join(" ", texts[0], s.Note), join(" ", name, s.Note), join(" ", name, s.Brief), texts[0])
		case stacked && lines == 2 && s.Note != "": // the note says more than the role
			texts[0] = name
		case stacked:
			texts = []string{name, s.Label, texts[1]}
		}
		for line, text := range texts[:lines] {
			p.centered(at, line, fit(width-1, text), role)
		}
	}
	return rows * lines
}

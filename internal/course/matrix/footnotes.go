package matrix

import (
	"slices"

	"lockstep/internal/service"
	"lockstep/scenarios"
)

// A footnote marks a cell whose run lacks a part of its fault, so that the lock gets no credit for surviving that part.
type footnote struct {
	sign string
	key  string // of its line in the legend
}

var (
	keptDisks = footnote{"†", "legend.disk"}
	hadNoLag  = footnote{"‡", "legend.lag"}
)

// footnoteFor returns the footnote for a run under a fault, or the zero footnote if the whole fault applies.
func footnoteFor(fault string, p *scenarios.Plan) footnote {
	settings := service.Of(p.Recipe.On).Settings
	switch {
	case fault == "restart-blank" && !slices.Contains(settings, "disk"):
		return keptDisks
	case fault == "leader-crash-unheard" && !slices.Contains(settings, "lag"):
		return hadNoLag
	}
	return footnote{}
}

func (c *Cell) footnoteSuffix() string {
	if c.footnote.sign == "" {
		return ""
	}
	return " " + c.footnote.sign
}

// footnoteLegend explains the footnotes that the table has.
func (t *Table) footnoteLegend() (lines []string) {
	all := slices.Concat(t.Cells...)
	for _, f := range []footnote{keptDisks, hadNoLag} {
		if slices.ContainsFunc(all, func(c Cell) bool { return c.footnote == f }) {
			lines = append(lines, msg.T(f.key, "label", f.sign))
		}
	}
	return lines
}

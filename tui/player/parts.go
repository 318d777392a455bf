package player

import (
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/parts"
	"lockstep/internal/presentation/parts/partsview"
	"lockstep/internal/text/cmdline"
	"lockstep/tui/look"
)

// partParagraphs returns the outcome of each part of the script, if it has parts, followed by their caveat. If short is true, it
// omits the evidence that the lock held.
func (s summaryText) partParagraphs(short bool) (all []paragraph) {
	rec := s.branch.rec
	if rec.Result.Parts == nil {
		return nil
	}
	detail := partsview.AllReasons
	if short {
		detail = partsview.ProblemReasons
	}
	add := func(role look.Role, text string) {
		all = append(all, paragraph{Role: role, Text: s.look.Transliterate(text)})
	}
	table := parts.NewTable(parts.ColumnOf(rec)).Advise(rec.Plan, cmdline.Current().Runnable("lockstep"))
	for _, row := range table.Rows {
		cell := row.Cells[0]
		add(partsview.Role(cell.Status), partsview.Sign(s.look, cell.Status)+" "+i18n.WithLabel(row.Title, cell.Text))
		for _, reason := range row.Reasons {
			if detail.Shows(reason) {
				add(partsview.ReasonRole(reason), "  "+reason.Text)
			}
		}
	}
	add(look.Normal, i18n.JoinSentences(table.Notes...))
	add(look.Focus, "  "+table.Command)
	return all
}

package walkthrough

import (
	"lockstep/internal/analysis/recap"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
)

// finishSummary is the summary of a run that has an ending: that ending, any other problem, what led to them, and the counts.
func (e *End) finishSummary() []pane.Part {
	report := e.Findings()
	all := []pane.Part{e.finishPart("")}
	if reason := e.StopReason(); reason != "" {
		all = append(all, e.faultPart(reason))
	}
	for _, f := range report.BesideFinish() {
		all = append(all, pane.Part{Role: look.Bad, Text: recap.Finding(e.Trace, f)})
	}
	if background := recap.Background(e.Trace, report); len(background) > 0 {
		all = append(all, pane.Part{Text: i18n.JoinSentences(background...)})
	}
	return append(all, e.counts())
}

func (e *End) finishPart(introduction string) pane.Part {
	ending := e.Findings().Finish
	part := pane.Part{Role: look.Fresh, Text: i18n.JoinSentences(introduction, recap.Finish(e.Trace, ending))}
	if ending.IsBad() {
		part.Role = look.Bad
	}
	return part
}

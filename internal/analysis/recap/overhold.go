package recap

import (
	"lockstep/internal/analysis/findings"
	"lockstep/internal/i18n"
)

var overholdText = i18n.Area("overhold")

// Overhold explains why clients still hold the lock when their lease ends.
func Overhold(o *findings.Overhold) string { return aboutOverhold("step", o) }

// RewindNote says where a run is played out from, if an overhold follows its last move.
func RewindNote() string { return overholdText.T("goes_back") }

// OverlapCause says that Lockstep's own wait has caused the overlap of a run. It returns "" if that is not so.
func OverlapCause(report *findings.Report) string {
	if report.OverlapCause == nil {
		return ""
	}
	return aboutOverhold("cause", report.OverlapCause)
}

func aboutOverhold(key string, o *findings.Overhold) string {
	return overholdText.N(key, len(o.Clients), "who", i18n.List(o.Clients))
}

func (e endingWriter) overheld() []string {
	return []string{aboutOverhold("ending", e.Overhold), Finding(e.trace, e.Finding)}
}

// control says that the run has the same ending without the user's moves.
func (e endingWriter) control() string {
	if e.ControlKeptWaits {
		return overholdText.T("control." + string(e.Kind))
	}
	return e.words.T("control." + string(e.Kind))
}

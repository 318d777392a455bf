package walkthrough

import (
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace"
)

var primerText = i18n.Area("primer")

// Primer returns the sentences with which a lesson opens outside the course, so that it makes sense as the first that someone
// sees. It returns "" if the lesson has none, or c is not at the end of the first step. Another lock gets none, because its
// steps are not those of the lesson.
func Primer(rec *scenarios.Recording, c *trace.Cursor) string {
	if rec.Plan.OtherLock() != "" || len(rec.Steps()) == 0 || c.N() != rec.Steps()[0].End {
		return ""
	}
	switch course.ItemOfLesson(rec.Plan.Scenario.Lesson()).Primer {
	case course.ZooKeeperPrimer:
		return primerText.T("zookeeper")
	case course.SessionPrimer:
		return i18n.JoinSentences(primerText.T("session"), describeEphemeralClaim(c))
	}
	return ""
}

// describeEphemeralClaim says that the holder's znode depends on its session. It returns "" if no holder has such a znode.
func describeEphemeralClaim(c *trace.Cursor) string {
	state := c.State()
	for _, claim := range view.At(c).Claims() {
		isHeld := claim.Owner != trace.NoNode && state.Procs[claim.Owner].IsHolder()
		if isHeld && isEphemeral(state, claim.Name) {
			return primerText.T("session.claim", "who", c.Trace().Name(claim.Owner), "znode", story.ShortName(claim.Name))
		}
	}
	return ""
}

func isEphemeral(state *trace.State, path string) bool {
	for key, z := range state.Znodes {
		if key.Path == path && z.Mode == trace.EphemeralZnode {
			return true
		}
	}
	return false
}

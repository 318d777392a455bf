package player

import (
	"strconv"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/caveat"
	"lockstep/internal/presentation/look"
	"lockstep/scenarios"
)

// offersNewerEdition reports whether the player was opened with a former edition of a lesson. A run on real servers is a
// record of what they did, which no simulation replaces.
func (t *branchTree) offersNewerEdition() bool {
	rec := t.original().rec
	return !rec.Real() && caveat.HasNewerEdition(rec.Plan.Scenario)
}

// editionNotice returns the offer of a newer edition, or "".
func (t *branchTree) editionNotice(l *look.Look) string {
	if !t.offersNewerEdition() {
		return ""
	}
	return format(l, "notice.edition.former", "edition", strconv.Itoa(t.original().rec.Plan.Scenario.Edition()))
}

// openLatestEdition starts the lesson again in its latest edition. Steps and moves do not carry over, because they count
// the events of this one.
func openLatestEdition(m *Model) tea.Cmd {
	if !m.tree.offersNewerEdition() {
		m.notice = m.format("notice.edition.none")
		return nil
	}
	former := m.tree.original().rec.Plan
	latest, err := caveat.NewerEdition(former)
	if err != nil {
		m.reportSuggestion(&scenarios.RunRef{Lesson: former.Scenario.Lesson()}, err)
		return nil
	}
	return m.leave(Continue{latest})
}

package course

import (
	"slices"

	"lockstep/internal/i18n"
)

// Preparation returns a sentence that names the items on which a stage of a lesson's exercise builds, for a learner who
// has skipped or forgotten them. Stages count from 1. It returns "" if the course does not ask to write that lock.
func Preparation(lesson string, stage int) string {
	if Find(string(Write)+"."+lesson) == nil {
		return ""
	}
	var names []string
	for _, it := range Items() {
		if slices.Contains(it.Prepares, stage) {
			position := slices.Index(it.Chapter.Items, it) + 1
			names = append(names, msg.T("preparation.item", "title", it.Title(), "chapter", it.Chapter.Number, "n", position))
		}
	}
	if names == nil {
		return ""
	}
	return msg.T("preparation", "stage", stage, "items", i18n.List(names))
}

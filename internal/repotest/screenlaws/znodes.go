package screenlaws

import (
	"slices"
	"strings"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/hindsight"
	"lockstep/internal/presentation/scene"
)

// changesAreDrawn states that the picture has a znode whose creation notifies a client, and lacks one that a release has deleted.
// It considers only the last change in a step, because a later one can reverse an earlier one.
func (s *screen) changesAreDrawn() (violations []string) {
	for _, f := range s.facts {
		if s.changesZnodesAfter(f) {
			continue
		}
		switch f.Kind {
		case fact.AddsChild, fact.CreatesAwaited:
			if !s.drawsZnode(func(path string) bool { return strings.HasPrefix(path, f.Path) }) {
				violations = append(violations, "the text creates "+f.Path+", but the picture lacks it")
			}
		case fact.ReleasesZnode, fact.DeletesZnode:
			if s.drawsZnode(func(path string) bool { return path == f.Path }) {
				violations = append(violations, "the text deletes "+f.Path+", but the picture has it")
			}
		}
	}
	return violations
}

func (s *screen) drawsZnode(matches func(path string) bool) bool {
	return slices.ContainsFunc(s.picture.Entries, func(e scene.Entry) bool { return !e.Missing && matches(e.Path) })
}

// changesZnodesAfter reports whether another request or an expiry changes a znode later in the step than a fact.
func (s *screen) changesZnodesAfter(f fact.Fact) bool {
	own := s.cursor.At(f.Event)
	for e := range hindsight.Events(s.cursor, f.Event+1, s.cursor.N()) {
		if fact.ChangesData(&e) && e.Cause != own.Cause {
			return true
		}
	}
	return false
}

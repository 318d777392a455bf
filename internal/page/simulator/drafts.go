package simulator

import (
	_ "embed"
	"strings"

	"lockstep/internal/course"
	"lockstep/internal/course/exercise"
	"lockstep/internal/page/pagedata"
	"lockstep/internal/recipe"
	"lockstep/scenarios"
)

//go:embed released-checksums.txt
var releasedChecksums string

// draftNames returns the name under which a page stores the work on a plan's recipe, and the names that releases used
// for it. The name does not depend on the text of a bundled recipe, so rewording one loses no draft.
func draftNames(p *scenarios.Plan) (name string, former []string) {
	prefix, main := p.Scenario.Name()+".", p.Recipe.Sources[0]
	if p.OtherLock() != "" {
		return prefix + "own.lock-" + exercise.FileStem(p), []string{}
	}
	former = []string{prefix + pagedata.Checksum(p.Recipe.Inlined())}
	if bundled, _ := recipe.Library(main.File); !course.IsLesson(p.Scenario) && main.Text != bundled {
		// Different users' files can have the same name.
		return prefix + "own." + pagedata.Checksum(main.Text), former
	}
	for line := range strings.Lines(releasedChecksums) {
		if fields := strings.Fields(line); len(fields) > 0 && fields[0] == main.File {
			for _, sum := range fields[1:] {
				former = append(former, prefix+sum)
			}
		}
	}
	return prefix + main.File, former
}

package stored

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"lockstep/scenarios"
)

// A "repeat" with "unfold" keeps one step for each round. A scenario or a link finds the rounds by running again, and a trace
// file stores them, because no event marks a round.
func TestReleasedRounds(t *testing.T) {
	t.Parallel()
	list := func(dir string) (inputs []string) {
		for _, name := range must(fs.Glob(os.DirFS(dir), "saved/unfold*.yaml"))(t) {
			r := openStored(t, dir, name)
			inputs = append(inputs, name, must(r.Link(len(r.Steps())-2))(t))
		}
		return append(inputs, must(fs.Glob(openArchive(t, filepath.Base(dir)+"/traces"), "unfold*.trace"))(t)...)
	}
	checkTables(t, "rounds.tsv", list, func(t *testing.T, dir, input string) string {
		if !scenarios.IsLink(input) {
			return fmt.Sprintf("ends=%v", stepEnds(openStored(t, dir, input)))
		}
		r, step := openLink(t, input)
		return fmt.Sprintf("step=%d ends=%v", step, stepEnds(r))
	})
}

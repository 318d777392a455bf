package backend

import (
	"slices"
	"time"

	"lockstep/scenarios"
)

// Batches groups the indexes of plans that can run concurrently. Plans with the same tick share an
// ensemble, but a plan that injects server faults needs it for itself.
func (t *Target) Batches(plans []*scenarios.Plan) [][]int {
	var byEnsemble [][][]int // the first batch of each ensemble is the shared one
	index := map[time.Duration]int{}
	for i, p := range plans {
		key := p.World.Tick
		if _, ok := index[key]; !ok {
			index[key], byEnsemble = len(byEnsemble), append(byEnsemble, [][]int{nil})
		}
		if e := index[key]; p.BreaksServers() {
			byEnsemble[e] = append(byEnsemble[e], []int{i})
		} else {
			byEnsemble[e][0] = append(byEnsemble[e][0], i)
		}
	}
	return slices.Concat(byEnsemble...)
}

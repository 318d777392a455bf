package backend

import (
	"slices"

	"lockstep/scenarios"
)

// Batches returns the indexes of the plans, grouped so that the plans in each batch can run concurrently. ZooKeeper
// plans can share an ensemble, but a plan that injects server faults needs exclusive use of it.
func (t *Target) Batches(plans []*scenarios.Plan) [][]int {
	var byEnsemble [][][]int // one list of batches per ensemble; batch 0 holds the plans without server faults
	var independent []int    // plans that start their own servers
	index := map[ensembleShape]int{}
	for i, p := range plans {
		if !UsesEnsemble(p) {
			independent = append(independent, i)
			continue
		}
		key := t.shapeFor(p)
		if _, ok := index[key]; !ok {
			index[key], byEnsemble = len(byEnsemble), append(byEnsemble, [][]int{nil})
		}
		if e := index[key]; p.BreaksServers() {
			byEnsemble[e] = append(byEnsemble[e], []int{i})
		} else {
			byEnsemble[e][0] = append(byEnsemble[e][0], i)
		}
	}
	return append(slices.Concat(byEnsemble...), independent)
}

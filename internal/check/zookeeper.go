package check

import (
	"slices"

	"lockstep/internal/check/client"
	"lockstep/internal/check/store"
	"lockstep/internal/recipe"
	"lockstep/scenarios"
)

// Reduction: hidden metadata.
//
// Invariant: a field of a stat, the type of a watch event and the state RECONNECTED are part of a state only if the
// recipe's source can read them. Otherwise they are zero in every reply.
//
// Soundness: the language has no reflection and a stat prints without its fields, so a recipe can read a field only by
// naming it. Three uses escape the source: comparing whole stats, and passing a version or a sequence flag indirectly.
// Each is detected when it runs, and makes the check inconclusive.
//
// Tests: TestSearchModelsZooKeeperDetails, TestReductionsPreserveVerdicts.

// visibleStat returns the znode metadata that can affect a recipe.
func visibleStat(r *recipe.Recipe, o *Options) store.VisibleStat {
	_, session := r.Uses("session_id")
	return store.VisibleStat{
		Czxid:    o.Zxids || r.Mentions(".czxid"),
		Mzxid:    r.Mentions(".mzxid"),
		Pzxid:    r.Mentions(".pzxid"),
		Version:  r.Mentions(".version") || r.PassesVersions(),
		Cversion: r.Mentions(".cversion"),
		Sessions: session || r.Mentions(".ephemeralOwner"),
		Sizes:    r.Mentions(".dataLength", ".numChildren"),
		Times:    r.Mentions(timeFields...),
		Sequence: r.Mentions("EPHEMERAL_SEQUENTIAL", "PERSISTENT_SEQUENTIAL", "sequence", "**"),
		Emptied:  o.replaceParent,
	}
}

func visibleToClient(r *recipe.Recipe) client.Visibility {
	_, state := r.Uses("state")
	return client.Visibility{EventTypes: r.Mentions(".type"), Reconnection: state}
}

// operatorSet returns the bit set of the clients whose job deletes znodes and never uses the lock.
func operatorSet(p *scenarios.Plan) (set uint16) {
	for i, name := range p.Processes {
		if job := p.Job(name); hasTask(job, "delete") && !hasTask(job, "acquire") && !hasTask(job, "run") {
			set |= 1 << i
		}
	}
	return set
}

func hasTask(job []scenarios.JobTask, verb string) bool {
	return anyTask(job, func(t scenarios.JobTask) bool { return t.Does == verb })
}

// anyTask reports whether a task of the job, at any depth, satisfies match.
func anyTask(job []scenarios.JobTask, match func(scenarios.JobTask) bool) bool {
	return slices.ContainsFunc(job, func(t scenarios.JobTask) bool { return match(t) || anyTask(t.Do, match) || anyTask(t.Else, match) })
}

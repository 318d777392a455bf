package check

import (
	"slices"

	"lockstep/check/internal/client"
	"lockstep/check/internal/store"
	"lockstep/lock"
	"lockstep/scenarios"
)

// visibleStat returns the znode metadata that can affect a recipe. The language has no reflection, so a recipe cannot
// observe a field that it does not name.
func visibleStat(r *lock.Recipe, o *Options) store.VisibleStat {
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

func visibleToClient(r *lock.Recipe) client.Visibility {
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

func hasTask(job []scenarios.Task, verb string) bool {
	return anyTask(job, func(t scenarios.Task) bool { return t.Does == verb })
}

// anyTask reports whether a task of the job, at any depth, satisfies match.
func anyTask(job []scenarios.Task, match func(scenarios.Task) bool) bool {
	return slices.ContainsFunc(job, func(t scenarios.Task) bool { return match(t) || anyTask(t.Do, match) || anyTask(t.Else, match) })
}

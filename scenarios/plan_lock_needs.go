package scenarios

import (
	"slices"

	"lockstep/internal/recipe"
	"lockstep/internal/service"
	"lockstep/zk"
)

// Some locks work only with a setting of their lesson: replicas to wait for, or znodes that exist at the start. The default scenario
// of such a lock has that setting, and so does a scenario that runs with it as its other lock. A saved run says whether its servers
// were adapted, so one that was saved without the setting still opens without it.

// defaultReplicas is the number of replicas that Lockstep gives to a lock that waits for them.
const defaultReplicas = 2

func waitsForReplicas(r *recipe.Recipe) bool {
	_, uses := r.Uses("replicated")
	return uses
}

// Additions describes what a plan's servers have only because its other lock needs it.
type Additions struct {
	Replicas int
	Znodes   []string // their paths
}

func (a Additions) isEmpty() bool { return a.Replicas == 0 && a.Znodes == nil }

// addLockNeeds adds to a world whatever it lacks for the other lock.
func (b *binder) addLockNeeds(w *WorldSettings) {
	added := &b.plan.Added
	isLoneMaster := b.plan.service().Topology == service.Replicated && w.Servers == 1
	if isLoneMaster && waitsForReplicas(b.otherRecipe) {
		added.Replicas = defaultReplicas
		w.Servers += defaultReplicas
	}
	for _, needed := range lessonZnodes(b.otherRecipe) {
		if !slices.ContainsFunc(w.Tree, func(z zk.Znode) bool { return z.Path == needed.Path }) {
			added.Znodes = append(added.Znodes, needed.Path)
			w.Tree = append(w.Tree, needed)
		}
	}
}

// adaptedToLock returns a plan like p, which must have another lock, whose servers have what that lock needs. A master with
// replicas is named r1, so a scenario that refers to its former name keeps its servers.
func (p *Plan) adaptedToLock() *Plan {
	s := *p.Scenario
	s.adaptsServers = true
	adapted, err := s.Bind(p.Values())
	if err != nil || adapted.Added.isEmpty() {
		return p
	}
	return adapted
}

// renameMaster makes the faults among some moves of a plan refer to the master of another. Its name depends on whether it has replicas.
func renameMaster(moves []Move, from, to *Plan) {
	if from.Added.Replicas == to.Added.Replicas {
		return
	}
	for i := range moves {
		f := &moves[i].Fault
		if f.Node == from.Servers[0] {
			f.Node = to.Servers[0]
		}
		if f.Peer == from.Servers[0] {
			f.Peer = to.Servers[0]
		}
	}
}

package scenarios

import (
	"maps"
	"slices"
	"strconv"

	"lockstep/internal/recipe"
	"lockstep/internal/record/usermove"
	"lockstep/internal/redis"
)

// The moves of a driven run can need clients that the scenario lacks. A trace lists its clients before its servers, so they
// are added before the run starts. They do nothing until their move, and the script never refers to them.

// withActs returns p extended with the clients and jobs that the acts among the moves need, or p itself if there are no acts.
// It ignores an act that is invalid, which is reported when the run reaches it.
func (p *Plan) withActs(moves []Move) *Plan {
	if !slices.ContainsFunc(moves, func(m Move) bool { return m.Kind == ActMove }) || p.Scenario.isShell {
		return p
	}
	extended := *p
	extended.Jobs = maps.Clone(p.Jobs)
	var added []string
	for _, m := range moves {
		switch a, err := usermove.Parse(m.Act); {
		case err != nil:
		case a.Kind == usermove.GiveUp:
			extended.givesUp = p.givesUp || p.canInterruptWaits()
		case a.Kind == usermove.Delete && p.service().Tree:
			name := p.operatorName(added)
			added = append(added, name)
			extended.Jobs[name] = []JobTask{{Does: doDelete, Lock: p.Locks[0], Znode: a.Znode}}
		case a.Kind == usermove.Start && a.Client == p.newClientName(added):
			added = append(added, a.Client)
			model, _ := p.newClientModel()
			if job := withoutInitialWaits(p.Job(model)); p.Jobs[model] != nil || len(job) < len(p.Job(model)) {
				extended.Jobs[a.Client] = job
			}
		}
	}
	extended.Processes = slices.Concat(p.Processes, added)
	return &extended
}

// withoutInitialWaits returns a job without the orders that it awaits before it does anything. They let a script time a client's
// first request, as the user's move does for a new client.
func withoutInitialWaits(job []JobTask) []JobTask {
	for len(job) > 1 && job[0].Does == doWait && job[0].For == 0 {
		job = job[1:]
	}
	return job
}

// canInterruptWaits reports whether a waiter can accept the order to give up without any other change to the run. A client in a
// blocking pop cannot.
func (p *Plan) canInterruptWaits() bool {
	return !slices.ContainsFunc(p.Recipe.Sources, func(s recipe.Source) bool { return redis.MentionsBlockingPop(s.Text) })
}

// newClientModel returns the client whose job a new client gets: the last one that acquires a lock or, if none does, the last
// one with the default job. It returns false if the plan has no room or no job for a new client.
func (p *Plan) newClientModel() (client string, ok bool) {
	if p.World.Redis.Sentinels > 0 { // their random delays depend on their node numbers, so a new client would change earlier events
		return "", false
	}
	usesLock := p.UsesLock()
	for _, client := range slices.Backward(p.Processes) {
		job := p.Job(client)
		_, hasOwnJob := p.Jobs[client]
		acquires := containsTask(job, func(t *JobTask) bool { return t.Does == doAcquire })
		if isTypical := acquires || !usesLock && !hasOwnJob; isTypical && !changesNamedZnode(job) {
			return client, len(p.Processes) < maxProcesses
		}
	}
	return "", false
}

// newClientName returns the name of the next new client, such as c6, given the clients that have been added. It returns "" if the
// plan accepts none.
func (p *Plan) newClientName(added []string) string {
	if _, ok := p.newClientModel(); !ok {
		return ""
	}
	number := 1
	for _, client := range p.Processes {
		if !changesNamedZnode(p.Job(client)) {
			number++
		}
	}
	return p.unusedName("c", number, added)
}

// operatorName returns the name of the client that deletes the next znode: admin, then admin2, and so on.
func (p *Plan) operatorName(added []string) string {
	const name = "admin"
	if !p.usesName(name, added) {
		return name
	}
	return p.unusedName(name, 2, added)
}

// unusedName returns the first name that is free among those with the prefix and a number from the given one on.
func (p *Plan) unusedName(prefix string, number int, added []string) string {
	for p.usesName(prefix+strconv.Itoa(number), added) {
		number++
	}
	return prefix + strconv.Itoa(number)
}

func (p *Plan) usesName(name string, added []string) bool {
	_, isParameter := p.Params[name]
	return isParameter || slices.Contains(p.Processes, name) || slices.Contains(added, name)
}

package check

import (
	"context"
	"reflect"
	"slices"
	"time"

	"lockstep/scenarios"
)

// Workload varies what the clients of a plan do. The zero value changes nothing.
type Workload struct {
	Rounds  int           // number of times that each client runs its job; if 0, a check also tries a second round
	Timeout time.Duration // time after which an acquire gives up
	Hold    time.Duration // duration of each hold
	Writes  bool          // whether each holder, except the reader of a read/write lock, updates the account

	NewSession bool // whether a ZooKeeper client continues in a new session after an expiry
}

// Apply returns a copy of p whose jobs follow the workload.
func (w Workload) Apply(p *scenarios.Plan) *scenarios.Plan {
	if w.Writes && !p.UsesAccount() {
		p = withWrites(p)
	}
	if w.NewSession {
		p = new(*p)
		p.World.NewSession = true
	}
	return mapJobs(p, func(job []scenarios.JobTask) []scenarios.JobTask {
		job = w.applyTimes(job)
		if w.Rounds > 0 {
			return []scenarios.JobTask{{Does: "repeat", Times: w.Rounds, Do: job}}
		}
		return job
	})
}

// applyTimes sets the timeouts and hold times of a job.
func (w Workload) applyTimes(job []scenarios.JobTask) []scenarios.JobTask {
	return editTasks(job, func(t *scenarios.JobTask) bool {
		if t.Does == "acquire" && w.Timeout > 0 {
			t.For = w.Timeout
		}
		if t.Does == "hold" && w.Hold > 0 {
			t.For = w.Hold
		}
		return true
	})
}

// editTasks returns a copy of a job in which edit has changed or dropped each task, including nested ones.
func editTasks(job []scenarios.JobTask, edit func(*scenarios.JobTask) (keep bool)) (edited []scenarios.JobTask) {
	for _, t := range job {
		if edit(&t) {
			t.Do = editTasks(t.Do, edit)
			t.Else = editTasks(t.Else, edit)
			edited = append(edited, t)
		}
	}
	return edited
}

// withWrites returns a copy of p in which each hold updates the account, unless its client holds the lock as a reader.
func withWrites(p *scenarios.Plan) *scenarios.Plan {
	readers := readerModes(p)
	var addWrites func(job []scenarios.JobTask, readHolds int) []scenarios.JobTask
	addWrites = func(job []scenarios.JobTask, readHolds int) (out []scenarios.JobTask) {
		for _, t := range job {
			t.Do = addWrites(t.Do, readHolds)
			t.Else = addWrites(t.Else, readHolds)
			switch isRead := slices.Contains(readers, t.Mode); {
			case t.Does == "acquire" && isRead:
				readHolds++
			case t.Does == "release" && isRead:
				readHolds = max(0, readHolds-1)
			case t.Does == "hold" && readHolds == 0:
				out = append(out, updateDuring(t)...)
				continue
			}
			out = append(out, t)
		}
		return out
	}
	return mapJobs(p, func(job []scenarios.JobTask) []scenarios.JobTask { return addWrites(job, 0) })
}

// updateDuring returns the tasks that read the account before a hold, and write it afterwards.
func updateDuring(hold scenarios.JobTask) []scenarios.JobTask {
	return []scenarios.JobTask{{Does: "read"}, hold, {Does: "write"}}
}

// noteIdleReaders records whether the account is in use, but not by some client that holds the lock as a reader.
func (out *LockVerdict) noteIdleReaders(mixes []*scenarios.Plan) {
	if !slices.ContainsFunc(mixes, (*scenarios.Plan).UsesAccount) {
		return
	}
	readers := readerModes(mixes[0])
	sharesLock := func(t scenarios.JobTask) bool { return t.Does == "acquire" && slices.Contains(readers, t.Mode) }
	readsAccount := func(t scenarios.JobTask) bool { return t.Does == "read" }
	for _, p := range mixes {
		for _, name := range p.Processes {
			if job := p.Job(name); anyTask(job, sharesLock) && !anyTask(job, readsAccount) {
				out.idleReaders = true
			}
		}
	}
}

// setsRounds reports whether a job specifies how often it runs, even if only once.
func setsRounds(job []scenarios.JobTask) bool { return len(job) == 1 && job[0].Does == "repeat" }

func mapJobs(p *scenarios.Plan, change func([]scenarios.JobTask) []scenarios.JobTask) *scenarios.Plan {
	c := *p
	c.Jobs = map[string][]scenarios.JobTask{}
	for name, job := range p.Jobs {
		c.Jobs[name] = change(job)
	}
	return &c
}

// Reduction: combinations of modes.
//
// Invariant: if the clients are interchangeable apart from their modes, Mixes gives the modes to them in a fixed order.
// With the modes "read" and "write", it then never has c1 write while c2 reads. Otherwise it tries every order.
//
// Soundness: renaming interchangeable clients turns a run with any order into one with the fixed order; see symmetry.go.
// If there are too many orders to try, noteUntriedOrders makes the check inconclusive.
//
// Tests: TestMixesCoverEveryMultiset, TestClientsThatDifferTryEveryOrderOfModes.

// maxMixes limits the number of plans that [Mixes] returns for one number of clients.
const maxMixes = 500

// Mixes returns one plan for each combination of the lock's modes among the clients of p. It returns only p if the lock
// has no modes, or if the default job is not a single acquire, hold and release.
func Mixes(p *scenarios.Plan) []*scenarios.Plan {
	variants := modeJobs(p)
	if len(p.JobVariants()) == 1 {
		return []*scenarios.Plan{p}
	}
	triesEveryOrder := tellsClientsApart(p) && countOrders(len(variants), len(p.Processes)) <= maxMixes
	var sorted, others []*scenarios.Plan
	var assign func(chosen []int)
	assign = func(chosen []int) {
		isSorted := slices.IsSorted(chosen)
		switch {
		case !isSorted && !triesEveryOrder:
		case len(chosen) < len(p.Processes):
			for i := range variants {
				assign(append(chosen, i))
			}
		case isSorted:
			sorted = append(sorted, withVariants(p, variants, chosen))
		default:
			others = append(others, withVariants(p, variants, chosen))
		}
	}
	assign(nil)
	return append(sorted, others...)
}

// withVariants returns a copy of p in which client i has the job variants[chosen[i]].
func withVariants(p *scenarios.Plan, variants [][]scenarios.JobTask, chosen []int) *scenarios.Plan {
	var jobs [][]scenarios.JobTask
	for _, k := range chosen {
		jobs = append(jobs, variants[k])
	}
	return p.WithJobs(jobs)
}

// countOrders returns the number of ways to give one of several jobs to each client, but at most maxMixes + 1.
func countOrders(jobs, clients int) int {
	n := 1
	for range clients {
		n = min(n*jobs, maxMixes+1)
	}
	return n
}

// noteUntriedOrders makes the check inconclusive if the order of the clients' modes may matter, but the mixes do not
// have every order.
func (out *LockVerdict) noteUntriedOrders(mixes []*scenarios.Plan) {
	var jobs [][]scenarios.JobTask
	for _, p := range mixes {
		job := p.Job(p.Processes[0])
		if !slices.ContainsFunc(jobs, func(known []scenarios.JobTask) bool { return reflect.DeepEqual(known, job) }) {
			jobs = append(jobs, job)
		}
	}
	if p := mixes[0]; len(mixes) < countOrders(len(jobs), len(p.Processes)) && tellsClientsApart(p) {
		out.addDoubt(envMsg.T("doubt.mode-orders", "n", len(p.Processes), "max", maxMixes))
	}
}

// modeJobs returns the jobs that exercise the lock's modes. It includes a downgrade from the default mode if the lock
// supports one. A recipe that declares its modes has no default mode. Other downgrades are left to uses.go.
func modeJobs(p *scenarios.Plan) (jobs [][]scenarios.JobTask) {
	all := p.JobVariants()
	onlyDeclared := len(all) > 1 && p.Recipe.DeclaredModes() != nil
	for i, job := range all {
		downgrade := i > 0 && countAcquires(job) > 1
		isUndeclared := i == 0 || downgrade // the first job names no mode
		if onlyDeclared && isUndeclared {
			continue
		}
		if downgrade {
			job = Workload{Hold: holdTime(p) / 3}.applyTimes(job) // the three holds of a downgrade add up to one full hold
			if !isDowngrade(context.Background(), p, job[0], job[2]) || !supportsDowngrade(p, job) {
				continue
			}
		}
		jobs = append(jobs, job)
	}
	return jobs
}

// holdTime returns the longest time for which any client holds a lock.
func holdTime(p *scenarios.Plan) time.Duration { return slices.Max(append(holdTimes(p), 0)) }

// holdTimes returns the longest time for which each client holds a lock. A hold whose length is left to the script
// counts as half a lease.
func holdTimes(p *scenarios.Plan) (all []time.Duration) {
	var depth int
	var held, longest time.Duration
	var walk func([]scenarios.JobTask, int)
	walk = func(tasks []scenarios.JobTask, times int) {
		for _, t := range tasks {
			takesTime := t.Does == "hold" || t.Does == "wait"
			switch {
			case t.Does == "acquire":
				depth++
				if depth == 1 {
					held = 0
				}
			case t.Does == "release":
				depth = max(0, depth-1)
			case depth > 0 && takesTime:
				held += t.For * time.Duration(times)
				if t.For == 0 {
					held = max(held, p.World.Redis.Lease/2)
				}
				longest = max(longest, held)
			case depth > 0 && t.Does == "repeat":
				walk(t.Do, times*t.Times)
			default:
				walk(slices.Concat(t.Do, t.Else), times)
			}
		}
	}
	for _, name := range p.Processes {
		depth = 0
		longest = 0
		walk(p.Job(name), 1)
		all = append(all, longest.Round(time.Millisecond))
	}
	return all
}

// totalAcquires returns the number of acquires that all clients make if none fails.
func totalAcquires(p *scenarios.Plan) (n int) {
	for _, name := range p.Processes {
		n += countAcquires(p.Job(name))
	}
	return n
}

func countAcquires(job []scenarios.JobTask) (n int) {
	for _, t := range job {
		n += max(t.Times, 1) * countAcquires(t.Do)
		if t.Does == "acquire" {
			n++
		}
	}
	return n
}

package check

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"lockstep/scenarios"
	"lockstep/zk"
)

// laterSequence is the alternative first sequence number. Its successor has one more digit.
const laterSequence = 9

// A subject is a lock that has passed the main search, with what the uses need to know about it.
type subject struct {
	*prober
	rounds  int // as the jobs specify, or 0
	retries int

	// These run a client, so they are computed only if a use asks.
	modes func() []turn
	pairs func() []nestedPair
}

// A turn is one acquire, hold and release in one mode.
type turn struct {
	job      []scenarios.JobTask
	capacity int // see capacityOf
}

func (t turn) acquire() scenarios.JobTask { return t.job[0] }
func (t turn) release() scenarios.JobTask { return t.job[len(t.job)-1] }

// A nestedPair is a job in which a client acquires the lock while it holds it.
type nestedPair struct {
	job         []scenarios.JobTask
	nesting     nesting
	isDowngrade bool // the lock supports it as one
}

func newSubject(ctx context.Context, pr *prober) *subject {
	s := &subject{prober: pr}
	_, s.rounds, s.retries = unwrapJob(pr.out.Plan)
	s.modes = sync.OnceValue(func() []turn { return s.findModes(ctx) })
	s.pairs = sync.OnceValue(func() []nestedPair { return s.findPairs(ctx) })
	return s
}

// unwrapJob returns the first client's job without the retries of [Plan] and the rounds of a [Workload], and their numbers.
func unwrapJob(p *scenarios.Plan) (job []scenarios.JobTask, rounds, retries int) {
	job = p.Job(p.Processes[0])
	for len(job) == 1 && job[0].Does == "try" && job[0].Else != nil {
		job = job[0].Else
		retries++
	}
	if setsRounds(job) {
		return job[0].Do, job[0].Times, retries
	}
	return job, 0, retries
}

// findModes returns a turn for each mode of the main search.
func (s *subject) findModes(ctx context.Context) (all []turn) {
	for _, p := range s.sizes[0] {
		job, _, _ := unwrapJob(p)
		t := turn{job: job}
		if countAcquires(job) == 1 && t.acquire().Does == "acquire" && t.release().Does == "release" {
			t.capacity = capacityOf(ctx, p, t.acquire())
			all = append(all, t)
		}
	}
	return all
}

// findPairs returns the nested acquires that the lock grants, with both orders of release if their modes differ. It leaves out
// the downgrades that [Mixes] has given to the main search.
func (s *subject) findPairs(ctx context.Context) (all []nestedPair) {
	p := s.out.Plan
	for i, outer := range s.modes() {
		for k, inner := range s.modes() {
			kind := nestingOf(ctx, p, outer.acquire(), inner.acquire())
			if kind == notNested {
				continue
			}
			all = append(all, nestedPair{job: nestedJob(holdTime(p), outer, inner, inner, outer), nesting: kind})
			if i == k || s.hasSearched(outer, inner) {
				continue
			}
			crossed := nestedJob(holdTime(p), outer, inner, outer, inner)
			downgrades := kind == intended && inner.capacity > outer.capacity && supportsDowngrade(p, crossed)
			all = append(all, nestedPair{job: crossed, nesting: kind, isDowngrade: downgrades})
		}
	}
	return all
}

// nestedJob returns a job with two acquires and then two releases. Its three holds add up to the given time.
func nestedJob(total time.Duration, outer, inner, releasedFirst, releasedLast turn) []scenarios.JobTask {
	hold := scenarios.JobTask{Does: "hold", For: total / 3}
	return []scenarios.JobTask{outer.acquire(), hold, inner.acquire(), hold, releasedFirst.release(), hold, releasedLast.release()}
}

// hasSearched reports whether one client of the main search goes from the outer mode to the inner one.
func (s *subject) hasSearched(outer, inner turn) bool {
	return slices.ContainsFunc(s.sizes[0], func(p *scenarios.Plan) bool {
		job, _, _ := unwrapJob(p)
		return job[0].Mode == outer.acquire().Mode && job[len(job)-1].Mode == inner.release().Mode
	})
}

// widest returns the mode in which the most clients can hold the lock together.
func (s *subject) widest() (widest turn) {
	for _, t := range s.modes() {
		if t.capacity > widest.capacity {
			widest = t
		}
	}
	return widest
}

// capacity returns the largest number of clients that can hold the lock together.
func (s *subject) capacity() int { return s.widest().capacity }

// planOf returns a plan with one client for each job.
func (s *subject) planOf(jobs ...[]scenarios.JobTask) *scenarios.Plan {
	p := firstClients(s.out.Plan, 0)
	p.Processes = nil
	for i := range jobs {
		p.Processes = append(p.Processes, fmt.Sprint("c", i+1))
	}
	return withRetries(p.WithJobs(jobs), s.retries)
}

// copies returns the jobs of n clients that each take the turn. More than MaxClients could not be checked.
func (t turn) copies(n int) [][]scenarios.JobTask {
	return slices.Repeat([][]scenarios.JobTask{t.job}, min(n, MaxClients+1))
}

// against returns a plan for each mode, in which the first client runs the job, and rivals in that mode compete with it. There is
// one rival, or as many as fill a semaphore.
func (s *subject) against(job []scenarios.JobTask) (plans []*scenarios.Plan) {
	for _, rival := range s.modes() {
		n := 1
		if s.isSemaphore() {
			n = rival.capacity
		}
		plans = append(plans, s.planOf(slices.Insert(rival.copies(n), 0, job)...))
	}
	return plans
}

func (s *subject) oneWaiter() []*scenarios.Plan {
	return []*scenarios.Plan{s.planOf(s.widest().copies(s.capacity() + 1)...)}
}

func (s *subject) twoWaiters() (plans []*scenarios.Plan) {
	for _, t := range s.modes() {
		if n := t.capacity + 2; n > len(s.out.Plan.Processes) {
			plans = append(plans, s.planOf(t.copies(n)...))
		}
	}
	return plans
}

// fourClients returns a plan for each mode in which one of four clients has to wait.
func (s *subject) fourClients() (plans []*scenarios.Plan) {
	const clients = 4
	for _, t := range s.modes() {
		if t.capacity < clients {
			plans = append(plans, s.planOf(t.copies(clients)...))
		}
	}
	return plans
}

func (s *subject) returnToFullLock() (plans []*scenarios.Plan) {
	if s.rounds > 0 { // the main search has all the rounds that are allowed
		return nil
	}
	for _, t := range s.modes() {
		plans = append(plans, s.against(slices.Concat(t.job, t.job))...)
	}
	return plans
}

func (s *subject) modeSwitches() (plans []*scenarios.Plan) {
	if s.rounds == 1 {
		return nil
	}
	for i, first := range s.modes() {
		for k, second := range s.modes() {
			if i != k {
				plans = append(plans, s.against(slices.Concat(first.job, second.job))...)
			}
		}
	}
	return plans
}

// downgrades gives a client that downgrades one rival and then two, in every combination of modes. They may downgrade too.
func (s *subject) downgrades() []*scenarios.Plan {
	var oneRival, twoRivals []*scenarios.Plan
	for _, pair := range s.pairs() {
		if !pair.isDowngrade {
			continue
		}
		var rivals [][]scenarios.JobTask
		for _, t := range s.modes() {
			rivals = append(rivals, t.job)
		}
		rivals = append(rivals, pair.job)
		for i, first := range rivals {
			oneRival = append(oneRival, s.planOf(pair.job, first))
			for _, second := range rivals[i:] {
				twoRivals = append(twoRivals, s.planOf(pair.job, first, second))
			}
		}
	}
	return append(oneRival, twoRivals...)
}

func (s *subject) intendedNesting() []*scenarios.Plan   { return s.nested(intended) }
func (s *subject) incidentalNesting() []*scenarios.Plan { return s.nested(incidental) }

// nested also lets two clients nest at once, which is how upgrades deadlock.
func (s *subject) nested(kind nesting) (plans []*scenarios.Plan) {
	for _, pair := range s.pairs() {
		if pair.nesting == kind && !pair.isDowngrade {
			plans = append(plans, s.planOf(pair.job, pair.job))
			plans = append(plans, s.against(pair.job)...)
		}
	}
	return plans
}

// twoReaders adds a writer if the lock has one and the bounds allow a third client.
func (s *subject) twoReaders() []*scenarios.Plan {
	if s.capacity() < 2 || s.isSemaphore() {
		return nil
	}
	jobs := s.widest().copies(2)
	writer := slices.IndexFunc(s.modes(), func(t turn) bool { return t.capacity == 1 })
	if writer >= 0 && len(s.out.Plan.Processes) > 2 {
		jobs = append(jobs, s.modes()[writer].job)
	}
	return []*scenarios.Plan{s.planOf(jobs...)}
}

func (s *subject) secondRound() []*scenarios.Plan   { return s.vary(withSecondRound) }
func (s *subject) laterSequence() []*scenarios.Plan { return s.vary(withLaterSequence) }

// vary derives plans from the smallest ones that exhaust the lock. change returns nil for a plan to which it does not apply.
func (s *subject) vary(change func(*scenarios.Plan) *scenarios.Plan) (plans []*scenarios.Plan) {
	originals, clients := s.contendedPlans()
	for _, p := range originals {
		if len(p.Invariants) > 0 { // invariants may name any client, and describe only the scenario's own jobs
			continue
		}
		if changed := change(firstClients(p, clients)); changed != nil {
			plans = append(plans, changed)
		}
	}
	return plans
}

// firstClients returns a copy of p with at most n clients and no limit on requests.
func firstClients(p *scenarios.Plan, n int) *scenarios.Plan {
	c := *p
	c.Exercise.Requests = 0
	if len(p.Processes) <= n {
		return &c
	}
	c.Processes = p.Processes[:n]
	var jobs [][]scenarios.JobTask
	for _, name := range c.Processes {
		jobs = append(jobs, p.Job(name))
	}
	return c.WithJobs(jobs)
}

// withSecondRound returns a plan in which every client requests the lock again after its last release. It returns nil
// unless every job ends with a release, as a job that specifies its rounds does not.
func withSecondRound(p *scenarios.Plan) *scenarios.Plan {
	for _, name := range p.Processes {
		job := p.Job(name)
		for len(job) == 1 && job[0].Does == "try" {
			job = job[0].Do
		}
		if len(job) == 0 || job[len(job)-1].Does != "release" {
			return nil
		}
	}
	return Workload{Rounds: 2}.Apply(firstClients(p, 2))
}

// withLaterSequence returns a plan in which the children of each lock's znode are numbered from laterSequence. It
// returns nil if the recipe creates no sequential znodes, or if the scenario sets up a lock's znode itself.
func withLaterSequence(p *scenarios.Plan) *scenarios.Plan {
	if !usesSequenceNumbers(p) {
		return nil
	}
	c := *p
	for _, name := range p.Locks {
		path := serviceOf(p).Path(name)
		if slices.ContainsFunc(p.World.Tree, func(z zk.Znode) bool { return strings.HasPrefix(z.Path+"/", path+"/") }) {
			return nil
		}
		c.World.Tree = append(slices.Clip(c.World.Tree), zk.Znode{Path: path, Next: laterSequence})
	}
	return &c
}

func usesSequenceNumbers(p *scenarios.Plan) bool {
	return serviceOf(p).Tree && visibleStat(p.Recipe, &Options{}).Sequence
}

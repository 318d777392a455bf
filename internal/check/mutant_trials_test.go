package check

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/scenarios"
	"lockstep/zk"
)

// The limits of each trial. A mutant that exceeds them is inconclusive, and therefore survives the trial.
const mutantStates, mutantRuns, partitionRuns = 25_000, 20, 200

// mutantTrial is one check that a recipe and its mutants undergo.
type mutantTrial struct {
	Case
	clients  int
	retries  int                 // see Plan
	requests int                 // see Options.Requests
	first    []scenarios.JobTask // job of the first client, or nil for the usual one
	uniform  bool                // all clients run the job in first
	together bool                // the clients of a uniform trial must be able to hold the lock at once
}

// cost ranks trials by the expected size of their search.
func (tr mutantTrial) cost() int {
	n := 3*tr.clients + tr.retries + tr.Workload.Rounds + countAcquires(tr.first)
	for _, faults := range tr.faults {
		n += faults
	}
	return n
}

// withFault returns a copy of the trial that allows one more fault.
func (tr mutantTrial) withFault(f Fault) mutantTrial {
	tr.faults[f]++
	tr.Flags = strings.TrimSpace(fmt.Sprintf("%s --%v %d", tr.Flags, f, tr.faults[f]))
	return tr
}

// mutantTrials returns the trials for the lock in p, cheapest first. The lock need not withstand all of them.
func mutantTrials(p *scenarios.Plan) (all []mutantTrial) {
	few := max(2, ContendingClients(p))
	for _, c := range Survey(p) {
		if c.faults[Deletion]+c.faults[Takeover]+c.faults[clockJump] > 0 { // with writes, a token would hide an overlap
			c.Workload.Writes = false
			c.Flags = strings.TrimSuffix(c.Flags, " --writes")
		}
		all = append(all, mutantTrial{Case: c, clients: few})
		if c.Name == "no-faults" || c.Name == "timeout" || c.faults[Crash]+c.faults[Expiry]+c.faults[partition] > 0 {
			all = append(all, mutantTrial{Case: c, clients: few + 1})
		}
	}
	trial := func(flags string, w Workload) mutantTrial {
		return mutantTrial{Flags: flags, Workload: w, clients: few}
	}
	plain, writes, rounds := trial("", Workload{}), trial("--writes", Workload{Writes: true}), trial("--rounds 2", Workload{Rounds: 2})
	timeout := trial("--give-up 1s", Workload{Timeout: time.Second})
	again, limited := trial(fmt.Sprint("--give-up 1s --again ", few-1), timeout.Workload), trial("--requests 20", Workload{})
	again.retries, limited.requests = few-1, 20 // enough retries to leak every permit
	all = append(all, again, limited, writes.withFault(Expiry), rounds.withFault(Expiry), rounds.withFault(LostReply), timeout.withFault(LostReply),
		plain.withFault(LostRequest).withFault(LostReply))
	if p.Recipe.DeclaredModes() != nil { // all combinations of the modes may exceed mutantStates
		crowd := trial("first mode only", Workload{})
		crowd.clients, crowd.first, crowd.uniform = few+1, modeJobs(p)[0], true
		all = append(all, crowd.withFault(Crash))
	}
	if canOccur(Deletion, p) {
		all = append(all, writes.withFault(Deletion), rounds.withFault(Deletion))
	}
	if usesWallClock(p) { // with timestamps, the search is too large if every client retries after an expiry
		returning := trial("second round of one client", Workload{})
		returning.first = rounds.Workload.Apply(p).Job(p.Processes[0])
		all = append(all, returning.withFault(Expiry))
	}
	for _, tr := range jobTrials(p, few) {
		all = append(all, tr)
		if !tr.together {
			all = append(all, tr.withFault(LostReply), tr.withFault(Expiry))
		}
	}
	slices.SortStableFunc(all, func(a, b mutantTrial) int { return cmp.Compare(a.cost(), b.cost()) })
	return all
}

// jobTrials returns trials for the uses of a lock that only a scenario can describe: sharing, re-entry, and an upgrade
// that the lock may refuse.
func jobTrials(p *scenarios.Plan, clients int) (all []mutantTrial) {
	type job = []scenarios.JobTask
	r, hold := p.Recipe, job{{Does: "hold", For: time.Second}}
	locked := func(mode string, body ...job) job {
		return slices.Concat(job{{Does: "acquire", Mode: mode}}, slices.Concat(body...), job{{Does: "release", Mode: mode}})
	}
	add := func(name string, w Workload, first job) {
		if supportsDowngrade(p, first) { // like a downgrade, each job has three holds and must not wait for an expiry
			all = append(all, mutantTrial{Flags: name, Workload: w, clients: clients, first: first})
		}
	}
	modes := r.DeclaredModes()
	if modes == nil {
		modes = append(r.Modes(), "")
	}
	for _, mode := range modes {
		if r.Permits > 1 {
			all = append(all, mutantTrial{Flags: "sharing " + mode, clients: 2, first: locked(mode, hold), uniform: true, together: true})
		}
		nested := locked(mode, hold, locked(mode, hold), hold)
		add("re-entry "+mode, Workload{}, nested)
		if _, renews := r.Uses("background"); renews {
			add("re-entry --hold 15s", Workload{Hold: 15 * time.Second}, nested)
		}
		if mode != "" && r.DeclaredModes() == nil {
			add("upgrade from "+mode, Workload{}, locked(mode, hold, job{{Does: "try", Do: locked("", hold)}}, hold, hold))
			add("nested "+mode, Workload{}, locked("", hold, locked(mode, hold), hold))
		}
	}
	return all
}

// mutantPlan returns the default plan for a recipe, with the znodes that the built-in recipes expect to exist.
func mutantPlan(text string, clients int) (*scenarios.Plan, error) {
	p, err := recipePlan(text, clients)
	if err == nil && p.Recipe.Mentions("EPOCH") {
		p.World.Tree = []zk.Znode{{Path: "/epoch", Data: []byte("0")}}
	}
	return p, err
}

// run checks a recipe. It uses random runs only where the search does not apply, so they cannot hide its blind spots.
func (tr mutantTrial) run(t *testing.T, text string) *LockVerdict {
	t.Helper()
	p, err := mutantPlan(text, tr.clients)
	if err != nil {
		t.Fatal(err)
	}
	o := tr.Options(Options{Runs: -1, MostStates: mutantStates, Requests: tr.requests})
	if o.Partitions > 0 {
		o.Runs = partitionRuns
	} else if unsearchableReason(p, &o) != "" {
		o.Runs = mutantRuns
	}
	mixes := Mixes(p)
	if tr.together {
		o.goal.together, o.Apart = 1<<tr.clients-1, true
	}
	if tr.uniform {
		mixes = []*scenarios.Plan{p.WithJobs(slices.Repeat([][]scenarios.JobTask{tr.first}, tr.clients))}
	} else if tr.first != nil {
		mixes = nil
		for _, other := range modeJobs(p) {
			if countAcquires(other) == 1 {
				mixes = append(mixes, p.WithJobs(append([][]scenarios.JobTask{tr.first}, slices.Repeat([][]scenarios.JobTask{other}, tr.clients-1)...)))
			}
		}
	}
	for i := range mixes {
		if mixes[i], err = Plan(tr.Workload.Apply(mixes[i]), tr.retries); err != nil {
			t.Fatal(err)
		}
	}
	out, err := Run(t.Context(), [][]*scenarios.Plan{mixes}, o)
	if err != nil {
		t.Fatalf("%s: %v\n%s", tr.Flags, err, text)
	}
	return out
}

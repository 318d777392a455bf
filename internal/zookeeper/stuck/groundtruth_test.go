package stuck_test

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"lockstep/internal/record/label"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/zookeeper/fourletter"
	"lockstep/internal/zookeeper/stuck"
	"lockstep/realzk/ensemble"
	"lockstep/zk"
)

var seeds = flag.Int("seeds", 3, "number of seeds for each mix of TestGroundTruth")

const settleTimeout = 2 * time.Minute

// A mix lists the recipes that contend for one lock, as "library recipe".
type mix struct {
	recipes []string
	uniform bool   // the recipes are meant to be used together, so the watches must determine every role
	child   string // a persistent child of the lock's directory
}

var mixes = map[string]mix{
	"curator":           {recipes: []string{"curator mutex"}, uniform: true},
	"curator-rw":        {recipes: []string{"curator read", "curator write"}, uniform: true},
	"curator-latch":     {recipes: []string{"curator latch"}, uniform: true},
	"curator-semaphore": {recipes: []string{"curator semaphore"}, uniform: true},
	"kazoo":             {recipes: []string{"kazoo mutex"}, uniform: true},
	"kazoo-rw":          {recipes: []string{"kazoo read", "kazoo write"}, uniform: true},
	"kazoo-mutex-read":  {recipes: []string{"kazoo read", "kazoo mutex"}},
	"kazoo-semaphore":   {recipes: []string{"kazoo semaphore"}, uniform: true},
	"go":                {recipes: []string{"go mutex"}, uniform: true},
	"curator-go":        {recipes: []string{"curator mutex", "go mutex"}, uniform: true},
	"kazoo-go":          {recipes: []string{"kazoo mutex", "go mutex"}},
	"curator-kazoo":     {recipes: []string{"curator mutex", "kazoo mutex"}},
	"curator-recipes":   {recipes: []string{"curator mutex", "curator read", "curator write", "curator latch"}},
	"all":               {recipes: []string{"curator mutex", "curator read", "curator write", "kazoo mutex", "kazoo read", "kazoo write", "go mutex"}},
	"nested":            {recipes: []string{"curator mutex", "curator read", "curator write", "kazoo mutex"}, child: "0"},
	"nested-go":         {recipes: []string{"go mutex"}, child: "2"},
	"harmless-child":    {recipes: []string{"curator mutex"}, uniform: true, child: "config"},
}

// TestGroundTruth runs real clients in seeded mixes on a real server. After each step it compares the report, with and
// without four-letter commands, with what the clients' own calls have returned.
func TestGroundTruth(t *testing.T) {
	requireLibraries(t)
	t.Parallel()
	addr := testserver.ZooKeeper(t, ensemble.Config{}).Addrs()[0]
	sessions, blind := startLibraries(t, addr), noCommandsProxy(t, addr)
	var wg sync.WaitGroup // trials mostly sleep between scans, so t.Parallel would be too restrictive
	for name, chosen := range chooseTrials(t) {
		m := mixes[name]
		wg.Go(func() {
			for _, seed := range chosen {
				t.Run(fmt.Sprint(name, "/", seed), func(t *testing.T) {
					tr := &trial{t: t, mix: m, addr: addr, path: fmt.Sprint("/t-", name, "-", seed), sessions: sessions}
					if m.child != "" {
						admin := connect(t, addr)
						admin.create(tr.path, zk.Persistent)
						admin.mkdirs(tr.path, m.child)
					}
					random := rand.New(rand.NewPCG(uint64(seed), uint64(len(name))))
					for range 9 {
						tr.step(random)
						tr.settle()
						tr.compare(addr, true)
						tr.compare(blind, false)
					}
				})
			}
		})
	}
	wg.Wait()
}

// chooseTrials returns the seeds to try for each mix, which are a sample. The race detector, which runs the tests with -short,
// also gets a sample of the mixes.
func chooseTrials(t *testing.T) map[string][]int {
	const sampledShare = 3
	names := slices.Sorted(maps.Keys(mixes))
	if tier.IsQuick(t) {
		names = tier.Sample(t, 6, names, "mixes")
	}
	trials := map[string][]int{}
	for _, name := range names {
		trials[name] = tier.Sample(t, max(1, *seeds/sampledShare), tier.Range(0, *seeds-1), name)
	}
	return trials
}

// A trial is a sequence of operations on one lock.
type trial struct {
	mix
	t          *testing.T
	addr, path string
	sessions   map[string][]librarySession
	actors     []*actor
	history    []string
}

// An actor is a session that holds the lock or has requested it.
type actor struct {
	librarySession
	recipes []string     // its acquisitions, oldest first
	waiting <-chan error // nil once it has acquired the lock
}

// step makes a holder release or downgrade the lock, or a new client request it.
func (tr *trial) step(random *rand.Rand) {
	holders := tr.holders()
	if len(holders) > 0 && random.IntN(5) < 2 {
		a := holders[random.IntN(len(holders))]
		operation := "release"
		if slices.Equal(a.recipes, []string{"curator write"}) && random.IntN(3) > 0 {
			operation, a.recipes = "read", append(a.recipes, "curator read")
		} else if a.recipes = a.recipes[1:]; len(a.recipes) == 0 {
			tr.actors = slices.DeleteFunc(tr.actors, func(other *actor) bool { return other == a })
		}
		tr.history = append(tr.history, label.SessionID(a.id)+" "+operation)
		select {
		case err := <-a.start(tr.path, operation):
			if err != nil {
				tr.t.Fatal(tr.history, err)
			}
		case <-time.After(settleTimeout):
			tr.t.Fatal(tr.history, "timed out")
		}
		return
	}
	recipe := tr.recipes[random.IntN(len(tr.recipes))]
	library, operation, _ := strings.Cut(recipe, " ")
	for _, s := range tr.sessions[library] {
		if !slices.ContainsFunc(tr.actors, func(a *actor) bool { return a.id == s.id }) {
			tr.history = append(tr.history, label.SessionID(s.id)+" "+recipe)
			tr.actors = append(tr.actors, &actor{s, []string{recipe}, s.start(tr.path, operation)})
			return
		}
	}
}

func (tr *trial) holders() []*actor {
	return slices.DeleteFunc(slices.Clone(tr.actors), func(a *actor) bool { return a.waiting != nil })
}

func (tr *trial) semaphore() bool { return strings.HasSuffix(tr.recipes[0], "semaphore") }

// settle waits until every actor has acquired the lock or is blocked.
func (tr *trial) settle() {
	for deadline := time.Now().Add(settleTimeout); !tr.settled(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			tr.t.Fatal("the clients did not settle after", tr.history)
		}
	}
}

func (tr *trial) settled() bool {
	inLock := func(path string) bool {
		return strings.HasPrefix(path, tr.path+"/") || strings.HasPrefix(path, tr.path+"-__lock__/")
	}
	owners := fourletter.Owners(tr.query("dump"))
	for path, id := range owners {
		if inLock(path) && !slices.ContainsFunc(tr.actors, func(a *actor) bool { return a.id == id }) {
			return false // a latch deletes its entry in the background
		}
	}
	watching := map[int64]bool{}
	for path, ids := range fourletter.Watched(tr.query("wchp")) {
		exists := owners[path] != 0 || path == tr.path+"/"+tr.child
		for _, id := range ids {
			watching[id] = watching[id] || inLock(path) && exists && owners[path] != id
		}
	}
	var running []*actor
	for _, a := range tr.actors {
		select {
		case err := <-a.waiting:
			a.waiting = nil
			if err != nil {
				tr.t.Fatal(tr.history, err)
			}
		default:
			if a.waiting != nil && !watching[a.id] {
				running = append(running, a)
			}
		}
	}
	if !tr.semaphore() || len(tr.actors) <= 2 {
		return len(running) == 0
	}
	// The first waiter of a full semaphore has only a child watch, which servers do not report.
	if len(running) != 1 || len(tr.holders()) != 2 {
		return false
	}
	owned := 0
	for path, id := range owners {
		if id == running[0].id && inLock(path) {
			owned++
		}
	}
	return owned == map[string]int{"kazoo semaphore": 1, "curator semaphore": 2}[tr.recipes[0]]
}

func (tr *trial) query(command string) string {
	answer, err := fourletter.Query(tr.t.Context(), tr.addr, command)
	if err != nil {
		tr.t.Fatal(err)
	}
	return answer
}

// broken reports whether the lock has conflicting holders, or waiters but no holder.
func (tr *trial) broken() bool {
	holders := tr.holders()
	exclusive := slices.ContainsFunc(holders, func(a *actor) bool { return !strings.HasSuffix(a.recipes[0], "read") })
	return len(holders) == 0 && len(tr.actors) > 0 || len(holders) > 1 && exclusive && !tr.semaphore()
}

// compare checks a report against the state of the actors.
func (tr *trial) compare(addr string, watches bool) {
	if len(tr.actors) == 0 {
		return // the server may have deleted the directory, which Curator creates as a container
	}
	r, text := inspect(tr.t, addr, tr.path, stuck.Options{})
	fail := func(format string, args ...any) {
		tr.t.Fatalf("watches visible: %v: %s\n%s\n%s", watches, fmt.Sprintf(format, args...), strings.Join(tr.history, "\n"), text)
	}
	if len(r.Locks) != 1 {
		fail("got %d locks", len(r.Locks))
	}
	for _, a := range tr.actors {
		l, entries := r.Locks[0], 0
		for _, e := range l.Line {
			if e.Session != label.SessionID(a.id) {
				continue
			}
			switch entries++; {
			case !e.Undetermined && e.First != (a.waiting == nil):
				fail("%s has the wrong role", e.Session)
			case e.Undetermined && len(l.Undetermined) == 0:
				fail("%s is undetermined without a reason", e.Session)
			case e.Undetermined && watches && tr.uniform && !tr.broken():
				fail("%s is undetermined in a healthy lock", e.Session)
			}
		}
		if entries != len(a.recipes) {
			fail("%s has %d entries, want %d", label.SessionID(a.id), entries, len(a.recipes))
		}
	}
	r.Locks[0].Wrong = slices.DeleteFunc(r.Locks[0].Wrong, tr.involvesOtherTrial)
	if tr.broken() && watches && !r.HasProblems() {
		fail("a broken lock has no finding")
	}
	if !tr.broken() && tr.uniform && r.HasProblems() {
		fail("a healthy lock has a finding")
	}
}

// involvesOtherTrial reports whether a problem is a cycle through the lock of another trial. The trials share their sessions,
// so such a cycle is real, but says nothing about this lock.
func (tr *trial) involvesOtherTrial(p stuck.Problem) bool {
	return p.What == stuck.WaitCycle && strings.Count(p.Text, "/t-") > strings.Count(p.Text, tr.path)
}

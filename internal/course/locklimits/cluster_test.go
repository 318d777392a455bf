package locklimits

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/recipe"
	"lockstep/internal/service"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios"
	"lockstep/trace"
)

// This file covers what the checker's search does not model: several servers, stale reads and slow clients.

// seedsPerCase is the number of random runs of each case.
const seedsPerCase = 150

// A clusterCase adds one kind of fault to random runs with slow links.
type clusterCase struct {
	name         string
	needsCluster bool
	slowVictim   bool   // widens the gaps between the victim's requests
	twin         string // the checker's case with the same kind of fault
	// fault returns the script steps that inject the fault, and those that end it.
	fault func(r *randomRun) (inject, undo []string)
}

// aim returns the time within which a fault meets the victim's first request, given the typical delay of a link.
func (c clusterCase) aim(typical time.Duration) time.Duration {
	if c.slowVictim {
		return 2 * typical
	}
	return typical
}

var clusterCases = []clusterCase{
	{name: "slow", fault: func(*randomRun) (_, _ []string) { return nil, nil }},
	{name: "slow-connection", twin: "lost-connection", fault: func(r *randomRun) (_, _ []string) {
		return []string{pick(r, "disconnect", "disconnect", "drop reply", "drop request") + ": " + r.victim}, nil
	}},
	{name: "slow-pause", twin: "expiry", slowVictim: true, fault: func(r *randomRun) (_, _ []string) {
		return []string{"pause: " + r.victim}, []string{"resume: " + r.victim}
	}},
	{name: "slow-server-crash", twin: "takeover", fault: func(r *randomRun) (_, _ []string) {
		server := pick(r, r.servers...)
		return []string{"crash: " + server}, []string{"restart: " + server}
	}},
	{name: "slow-partition", twin: "partition", needsCluster: true, fault: func(r *randomRun) (inject, undo []string) {
		server, isolatedFrom := pick(r, r.servers...), slices.Concat(r.servers, r.sentinels)
		if r.service.Topology != service.Quorum { // these clients have no reason to leave the server, unless they lose it
			isolatedFrom = append(isolatedFrom, pick(r, r.clients...))
		}
		for _, other := range isolatedFrom {
			if other != server && (r.service.Topology != service.Independent || slices.Contains(r.clients, other)) {
				link := fmt.Sprintf("{node: %s, from: %s}", server, other)
				inject, undo = append(inject, "cut: "+link), append(undo, "heal: "+link)
			}
		}
		return inject, undo
	}},
}

// A randomRun generates one scenario.
type randomRun struct {
	*rand.Rand
	presented
	service                     *service.Descriptor
	clients, servers, sentinels []string
	victim                      string
	world                       string
	longestHold                 time.Duration
	slowest                     time.Duration // the longest delay of a link, well within every timeout
}

func pick[T any](r *randomRun, choices ...T) T { return choices[r.IntN(len(choices))] }

func (r *randomRun) upTo(d time.Duration) time.Duration {
	return time.Duration(1+r.Int64N(d.Milliseconds())) * time.Millisecond
}

func (l presented) treeYAML() []byte {
	text, _ := json.Marshal(l.tree)
	return text
}

func newRandomRun(l presented, seed uint64) *randomRun {
	r := &randomRun{Rand: rand.New(rand.NewPCG(seed, 0)), presented: l, service: service.Of(l.recipe.On), slowest: 300 * time.Millisecond}
	r.clients = []string{"c1", "c2", "c3"}
	r.victim = pick(r, r.clients...)
	r.longestHold = pick(r, time.Second, 5*time.Second) // half a lease
	if r.service.Sessions {
		r.longestHold = pick(r, time.Second, 20*time.Second)
	}
	switch r.service.Topology {
	case service.Quorum:
		r.servers, r.world = []string{"zk1", "zk2", "zk3"}, fmt.Sprintf("servers: 3, timeout: 6s, tree: %s", l.treeYAML())
	case service.Replicated:
		r.servers, r.sentinels, r.world = []string{"r1", "r2", "r3"}, []string{"s1", "s2", "s3"}, "servers: 3, down_after: 1s, patience: 1s"
	case service.Independent:
		r.servers, r.world, r.slowest = []string{"r1", "r2", "r3"}, "servers: 3", 20*time.Millisecond
	default:
		r.servers, r.world = []string{"db"}, "lease: 10s"
	}
	return r
}

// job returns the tasks of a client. It waits first, so that its session is open before the links slow down.
func (r *randomRun) job() string {
	mode := ""
	if modes := r.recipe.Modes(); modes != nil && (r.recipe.DeclaredModes() != nil || r.IntN(2) == 0) { // or the default mode
		mode = fmt.Sprintf(": {mode: %q}", pick(r, modes...))
	}
	hold := fmt.Sprintf("hold: %v", r.upTo(r.longestHold))
	if issuesTokens(r.recipe) {
		hold = "read, " + hold + ", write"
	}
	return fmt.Sprintf("[wait, acquire%s, %s, release%[1]s]", mode, hold)
}

// scenario returns a scenario in which the clients start, and the case's fault strikes, in a random order. Most faults
// last longer than a session or a lease.
func (r *randomRun) scenario(c clusterCase) string {
	script := []string{"start: all", "until: settled"}
	var recovery []string
	typical := r.upTo(r.slowest) // a stale read needs several links with similar delays
	slow := func(link string) {
		script = append(script, fmt.Sprintf("delay: {%s, by: %v}", link, pick(r, typical, typical, r.upTo(r.slowest))))
		recovery = append(recovery, fmt.Sprintf("delay: {%s, by: 0s}", link))
	}
	for _, client := range r.clients {
		if r.IntN(3) == 0 || client == r.victim && c.slowVictim {
			slow("node: " + client)
		}
	}
	for i, server := range r.servers {
		for _, other := range r.servers[:i] {
			if r.service.Topology != service.Independent && r.IntN(4) > 0 {
				slow(fmt.Sprintf("node: %s, from: %s", server, other))
			}
		}
	}
	inject, undo := c.fault(r)
	var actions [][]string
	for _, client := range r.clients {
		action := []string{"go on: " + client}
		if client == r.victim && r.IntN(2) == 0 { // aim at its first request
			action = slices.Concat(action, []string{fmt.Sprintf("wait: %v", r.upTo(c.aim(typical)))}, inject)
			inject = nil
		}
		actions = append(actions, action)
	}
	actions = append(actions, inject)
	r.Shuffle(len(actions), func(i, j int) { actions[i], actions[j] = actions[j], actions[i] })
	for _, action := range actions {
		script = append(append(script, action...), fmt.Sprintf("wait: %v", r.upTo(pick(r, 5*time.Millisecond, 2*r.slowest, 2*time.Second))))
	}
	long := 12*time.Second + r.upTo(4*time.Second)
	script = slices.Concat(script, []string{fmt.Sprintf("wait: %v", pick(r, long, long, r.upTo(r.slowest)))}, undo, []string{"wait: 5s"}, recovery, []string{"until: ended"})
	var b strings.Builder
	fmt.Fprintf(&b, "title: T\nchapter: C\ngoal: G\nworld: {%s}\nlock: |\n  %s\nprocesses:\n", r.world, strings.ReplaceAll(r.recipe.Inlined(), "\n", "\n  "))
	for _, client := range r.clients {
		fmt.Fprintf(&b, "  %s: %s\n", client, r.job())
	}
	return b.String() + "script:\n  - " + strings.Join(script, "\n  - ") + "\n"
}

// violations returns what went wrong in a run. An error is no violation if the fault can explain it.
func (r *randomRun) violations(c clusterCase, rec *scenarios.Recording) (found []caseResult) {
	if rec.Stopped != nil {
		return []caseResult{failed}
	}
	result := rec.Result
	bystanderFailed := false
	for i, client := range r.clients {
		unaffected := c.name == "slow" || c.name == "slow-pause" && client != r.victim
		bystanderFailed = bystanderFailed || unaffected && rec.Trace.Head().Procs[i].Phase == trace.Failed
	}
	if len(result.Violations) > 0 && !issuesTokens(r.recipe) { // tokens are meant to make an overlap harmless
		found = append(found, twoHolders)
	}
	if result.Account.Lost != 0 {
		found = append(found, lostUpdate)
	}
	if len(result.Waiting) > 0 {
		found = append(found, stuck)
	}
	if bystanderFailed && result.Writes.Refused > 0 {
		found = append(found, fencedOut)
	} else if bystanderFailed {
		found = append(found, failed)
	}
	return found
}

// sample runs the cases that apply to the lock.
func (l presented) sample(t *testing.T, cases []clusterCase, observed results) {
	for _, c := range cases {
		if c.needsCluster && service.Of(l.recipe.On).Topology == service.Standalone {
			continue
		}
		broken, acquisitions := false, 0
		for seed := range uint64(seedsPerCase) {
			r := newRandomRun(l, seed)
			source := r.scenario(c)
			rec, err := record(t, source, seed+1)
			if err != nil {
				t.Fatalf("%s, seed %d: %v\n%s", c.name, seed+1, err, source)
			}
			acquisitions += len(rec.Result.Acquired)
			for _, o := range r.violations(c, rec) {
				if !slices.Contains(observed[o], c.name) {
					save(t, fmt.Sprintf("%s.%s.%s.yaml", l.name, c.name, o), fmt.Sprintf("seed: %d\n%s", seed+1, source))
				}
				observed.add(o, c.name)
				broken = true
			}
		}
		if acquisitions < seedsPerCase {
			t.Errorf("%s: only %d acquisitions in %d runs", c.name, acquisitions, seedsPerCase)
		}
		if !broken {
			observed.add(sampled, c.name)
		}
		observed.dropPassIfOtherBreaks(c.name, c.twin)
		observed.dropPassIfOtherBreaks(c.twin, c.name)
	}
}

func record(t *testing.T, source string, seed uint64) (*scenarios.Recording, error) {
	s, err := scenarios.Parse("random.yaml", []byte(source))
	if err != nil {
		return nil, err
	}
	p, err := s.Bind(nil)
	if err != nil {
		return nil, err
	}
	rec, err := scenarios.Record(t.Context(), p, seed, nil, nil)
	if err != nil {
		return nil, err
	}
	if _, inRecipe := errors.AsType[*mistake.Error](rec.Stopped); inRecipe {
		return rec, nil
	}
	return rec, rec.Stopped
}

func save(t *testing.T, name, scenario string) {
	if *saveDir == "" {
		return
	}
	if err := os.WriteFile(*saveDir+"/"+name, []byte(scenario), 0o644); err != nil {
		t.Error(err)
	}
}

// The checker's search cannot find these bugs: its single server is never stale, and it does not check the order of
// tokens after an expiry.
func TestRandomRunsFindKnownBugs(t *testing.T) {
	for _, test := range []struct {
		lock, deleted, fault string
		want                 caseResult
	}{
		{"queue-marked", "sync()", "slow-connection", stuck},
		{"redis-fenced", "", "slow-pause", fencedOut},
	} {
		r, err := recipe.Read(test.lock+".star", func(file string) (string, error) {
			text, err := recipe.Library(file)
			return strings.ReplaceAll(text, test.deleted, ""), err
		})
		if err != nil {
			t.Fatal(err)
		}
		i := slices.IndexFunc(clusterCases, func(c clusterCase) bool { return c.name == test.fault })
		observed := results{}
		presented{name: test.lock, recipe: r, tree: map[string]string{}}.sample(t, clusterCases[i:i+1], observed)
		if observed[test.want] == nil {
			t.Errorf("%s without %q has these results, want %s:\n%v", test.lock, test.deleted, test.want, observed)
		}
	}
}

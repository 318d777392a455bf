package randomrun

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"lockstep/internal/recipe"
	"lockstep/internal/service"
	"lockstep/scenarios"
	"lockstep/trace/fault"
)

// Locks returns the built-in recipes that are locks.
func Locks() []*recipe.Recipe {
	return slices.DeleteFunc(recipe.Recipes(), func(r *recipe.Recipe) bool { return !r.IsLock() })
}

// Scenario returns the source of a random scenario for one of the given built-in locks.
func Scenario(seed uint64, locks []*recipe.Recipe) string {
	g := &generator{rng: rand.New(rand.NewPCG(seed, 0))}
	g.recipe = Pick(g.rng, locks)
	return g.scenario()
}

// NewSessionScenario is like [Scenario], for a ZooKeeper lock whose clients continue in a new session. It has more faults,
// and many of them are expiries.
func NewSessionScenario(seed uint64) string {
	g := &generator{rng: rand.New(rand.NewPCG(seed, 1)), newSession: true}
	g.recipe = Pick(g.rng, slices.DeleteFunc(Locks(), func(r *recipe.Recipe) bool { return !service.Of(r.On).Sessions }))
	return g.scenario()
}

// A generator writes a random scenario as a user would: a timeline of starts, releases, faults and recoveries.
type generator struct {
	rng     *rand.Rand
	text    strings.Builder
	recipe  *recipe.Recipe
	servers []string
	clients []string
	ordered []string // the clients whose hold ends with a release step

	newSession bool
}

func (g *generator) line(format string, args ...any) { fmt.Fprintf(&g.text, format+"\n", args...) }
func (g *generator) oneOf(values ...string) string   { return Pick(g.rng, values) }
func (g *generator) oneIn(n int) bool                { return g.rng.IntN(n) == 0 }

func (g *generator) scenario() string {
	g.line("title: Generated\nchapter: Mine\ngoal: See what happens.\nlock: %s", g.recipe.Name)
	g.world()
	g.processes()
	g.script()
	if g.oneIn(2) {
		g.line("card:\n  term: Distributed lock\n  means: Clients take turns.")
	}
	return g.text.String()
}

func (g *generator) world() {
	count := Pick(g.rng, []int{1, 1, 3, 3, 5})
	var settings []string
	switch d := service.Of(g.recipe.On); {
	case d.Sessions:
		settings = []string{g.oneOf("timeout: 6s", "timeout: 4s", "timeout: 10s", "tick: 500ms, timeout: 2s")}
	case d.Topology == service.Replicated:
		settings = []string{"lease: " + g.oneOf("3s", "10s", "30s"), "disk: " + g.oneOf("never", "everysec", "always")}
		if count > 1 {
			settings = append(settings, "lag: "+g.oneOf("0s", "500ms"), "down_after: "+g.oneOf("2s", "5s"))
		}
	case d.Topology == service.Independent:
		settings, count = []string{"lease: " + g.oneOf("3s", "10s"), "disk: " + g.oneOf("never", "always")}, max(count, 3)
	case d.Topology == service.Standalone:
		settings, count = []string{"lease: " + g.oneOf("3s", "10s", "30s")}, 1
	}
	if count > 1 {
		settings = append(settings, fmt.Sprint("servers: ", count))
	}
	if g.oneIn(4) {
		settings = append(settings, g.oneOf("latency: 10ms", "latency: 5ms, jitter: 5ms"))
	}
	if g.newSession {
		settings = append(settings, "new_session: true")
	}
	g.line("world: {%s}", strings.Join(settings, ", "))
	g.servers = scenarios.ServerNames(g.recipe.On, scenarios.WorldSettings{Servers: count})
}

var clientNames = [][]string{
	{"c1", "c2", "c3", "c4"},
	{"A", "B", "C", "D"},
	{"alice", "bob", "carol", "dave"},
	{"worker-1", "worker-2", "cron_job", "api"},
	{"张三", "李四", "王五", "赵六"},
}

func (g *generator) processes() {
	g.clients = Pick(g.rng, clientNames)[:2+g.rng.IntN(3)]
	writes := g.oneIn(2)
	if g.oneIn(3) && g.recipe.Modes() == nil {
		g.line("processes: [%s]", strings.Join(g.clients, ", "))
		g.line("job: {rounds: %d, hold: %s, give_up: %s, writes: %v}", 1+g.rng.IntN(2), g.duration(), g.oneOf("never", "never", "5s"), writes)
		return
	}
	g.line("processes:")
	for _, name := range g.clients {
		g.line("  %s: [%s]", name, g.job(name, writes))
	}
}

func (g *generator) duration() string {
	return g.oneOf("100ms", "500ms", "1s", "2s", "5s", "8s", "15s")
}

// job returns a client's tasks in the long form.
func (g *generator) job(client string, writes bool) string {
	acquire, hold, release := "acquire", "hold: "+g.duration(), "release"
	var options []string
	if modes := g.recipe.Modes(); modes != nil {
		mode := Pick(g.rng, modes)
		options, release = append(options, "mode: "+mode), "release: "+mode
	}
	timed := g.oneIn(4)
	if timed {
		options = append(options, "within: "+g.duration())
	}
	if options != nil {
		acquire += ": {" + strings.Join(options, ", ") + "}"
	}
	switch g.rng.IntN(6) {
	case 0:
		hold = "hold"
		g.ordered = append(g.ordered, client)
	case 1:
		hold = "hold: {for: " + g.duration() + ", step_back: 1s}"
	}
	if writes {
		hold = "read, " + hold + ", write"
	}
	tasks := acquire + ", " + hold + ", " + release
	if timed && g.oneIn(2) {
		tasks = "{try: [" + tasks + "], else: [wait: 1s]}"
	}
	if g.oneIn(5) {
		tasks = "{repeat: 2, do: [" + tasks + "]}"
	}
	return tasks
}

// script starts the first client, and then interleaves the other starts with the faults and their recoveries.
func (g *generator) script() {
	g.line("script:\n  - start: %s\n  - until: settled", g.clients[0])
	started := g.clients[:1]
	var impaired, recoveries []string // recoveries[i] undoes the fault of impaired[i], or is "" if the fault stays
	faults := g.rng.IntN(4)
	if g.newSession {
		faults++
	}
	for {
		switch i := g.rng.IntN(len(recoveries) + 2); {
		case i < len(recoveries) && recoveries[i] != "":
			g.line("  - %s", recoveries[i])
			impaired, recoveries = slices.Delete(impaired, i, i+1), slices.Delete(recoveries, i, i+1)
		case len(started) < len(g.clients) && (faults == 0 || !g.oneIn(3)):
			g.line("  - start: %s", g.clients[len(started)])
			started = g.clients[:len(started)+1]
		case faults > 0:
			faults--
			if target, recovery, lasts := g.fault(started, impaired); lasts {
				impaired, recoveries = append(impaired, target), append(recoveries, recovery)
			}
		case strings.Join(recoveries, "") != "":
			continue
		default:
			g.finish()
			return
		}
		if !g.oneIn(4) {
			g.line("  - wait: %s", g.duration())
		}
	}
}

// fault injects a fault into a node that is not impaired, if there is one. lasts reports whether it impairs the node,
// and recovery is the step that should undo it, if any.
func (g *generator) fault(started, impaired []string) (target, recovery string, lasts bool) {
	kind, targets := g.faultKind(), started
	onlyClients := kind.Needs(fault.Connections|fault.Sessions) || kind.Needs(fault.Links) && len(g.servers) == 1
	if !onlyClients && g.oneIn(3) {
		targets = g.servers
	}
	targets = slices.DeleteFunc(slices.Clone(targets), func(name string) bool { return slices.Contains(impaired, name) })
	if len(targets) == 0 {
		return "", "", false
	}
	target = Pick(g.rng, targets)
	argument := target
	switch {
	case kind == fault.Delay:
		argument = fmt.Sprintf("{node: %s, by: %s}", target, g.oneOf("50ms", "300ms", "1s"))
	case kind == fault.JumpClock:
		argument = fmt.Sprintf("{node: %s, by: %s}", target, g.oneOf("-5s", "5s", "1m"))
	case kind == fault.Cut && len(g.servers) > 1 && slices.Contains(started, target) && g.oneIn(2):
		argument = fmt.Sprintf("{node: %s, from: %s}", target, Pick(g.rng, g.servers))
	}
	g.line("  - %s: %s", kind, argument)
	if kind == fault.Crash { // a script cannot release a crashed client
		g.ordered = slices.DeleteFunc(g.ordered, func(name string) bool { return name == target })
	}
	undo := kind.Spec().Undo
	if undo != nil && !g.oneIn(3) {
		recovery = fmt.Sprintf("%s: %s", *undo, argument)
	}
	return target, recovery, undo != nil
}

// faultKind returns a fault that the service supports. Those that can be undone are three times as likely.
func (g *generator) faultKind() fault.Kind {
	if g.newSession && g.oneIn(2) {
		return fault.Expire
	}
	var kinds []fault.Kind
	for _, k := range fault.Kinds() {
		switch {
		case k.Needs(fault.Boot | fault.Continue | fault.Unblock): // a recovery
		case k.Needs(fault.Sessions) && !service.Of(g.recipe.On).Sessions:
		case k.Spec().Undo != nil:
			kinds = append(kinds, k, k, k)
		default:
			kinds = append(kinds, k)
		}
	}
	return Pick(g.rng, kinds)
}

func (g *generator) finish() {
	for _, client := range g.ordered {
		g.line("  - wait: %s\n  - release: %s", g.duration(), client)
	}
	g.line("  - %s", g.oneOf("wait: 20s", "wait: 40s", "until: ended"))
}

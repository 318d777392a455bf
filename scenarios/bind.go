package scenarios

import (
	"maps"
	"slices"
	"strconv"
	"time"

	"lockstep/fakeredis"
	"lockstep/internal/service"
	"lockstep/lock"
	"lockstep/mistake"
	"lockstep/trace"
	"lockstep/zk"
)

// Limits on a plan.
const (
	mostProcesses = 20_000
	mostServers   = 9
	mostRounds    = 1_000_000
)

// binder walks what was read of a scenario, checks it and builds a plan. It goes on after an
// error, so as to find all of them; a value that it could not read then has a harmless
// stand-in, and the plan is thrown away.
type binder struct {
	*Scenario
	plan    *Plan
	errs    []*Error
	missing map[string]bool // parameters without a value
	params  scope           // what an expression may name before the run
	results scope           // what an expectation may name
	answers scope           // what the answer to a question may name
	// untaken: inside a branch of an `if` that is not taken. What depends on the parameters'
	// values need not be right there.
	untaken bool
	// unnamed: an error left it open which processes there are.
	unnamed     bool
	expressions int
	expanded    int // bytes of text with expressions in it
	steps       int
	// looseDefaults is set when a parameter's type was inferred from a spelling such as True or "10 s".
	// With strictDefaults, such values are strings.
	looseDefaults, strictDefaults bool
}

// Bind gives the parameters their values, the defaults where there is none, and computes
// everything that depends on them. The error is of type Errors.
func (s *Scenario) Bind(values map[string]string) (*Plan, error) {
	b := &binder{Scenario: s}
	b.bind(values)
	for _, e := range b.errs {
		if e.File == s.File {
			e.File = s.Place()
		}
	}
	if err := mistake.Tidy(b.errs); err != nil {
		return nil, err
	}
	return b.plan, nil
}

func (b *binder) bind(values map[string]string) {
	b.plan = &Plan{Scenario: b.Scenario, Recipe: new(lock.Recipe)}
	if b.settle(values); len(b.errs) > 0 {
		return
	}
	b.params = scope{values: b.plan.Params, early: "a parameter", missing: b.missing}
	s := b.sections
	b.seed(s["seed"])
	if n := s["lock"]; n != nil {
		b.lock(n)
	}
	b.locks(s["locks"])
	b.world(s["world"])
	b.plan.Jobs = map[string][]Task{"": b.job(s["job"])}
	if n := s["processes"]; n != nil {
		b.processes(n)
	} else {
		b.unnamed = true
	}
	if acquires := b.plan.does(func(t *Task) bool { return t.Does == doAcquire }); acquires && !b.unnamed && len(b.plan.Recipe.Sources) > 0 && !b.plan.Recipe.IsLock() {
		b.wrong(s["lock"], "a job acquires the lock, but the recipe does not define acquire and release", "")
	}
	b.openResults()
	if n := s["text"]; n != nil && n.kind == scalar {
		b.plan.Text = b.text(n)
	}
	if n := s["script"]; n != nil {
		b.script(n)
	}
	if n := s["always"]; n != nil {
		b.always(n)
	}
	if n := s["expect"]; n != nil {
		for _, item := range b.list(n, "expectations") {
			if e := b.expectation(item, b.results); e != nil {
				b.plan.Expect = append(b.plan.Expect, *e)
			}
		}
	}
	if n := s["card"]; n != nil {
		b.plan.Card = b.card(n)
	}
	if n := s["mend"]; n != nil {
		b.plan.Mend = b.mend(n)
	}
}

// seed reads what chance decides with.
func (b *binder) seed(n *node) {
	if n == nil {
		return
	}
	const expected = "an integer from 1 to 18446744073709551615"
	v, described, ok := b.value(n, expected)
	if !ok {
		return
	}
	seed, err := strconv.ParseUint(show(v), 10, 64)
	if err != nil || seed == 0 {
		b.unfit(n, described, expected)
	}
	b.plan.Seed = seed
}

func (b *binder) world(n *node) {
	on := b.plan.service()
	w := defaultWorld(on)
	if n != nil {
		fields, _ := b.fields(n, "a world", []string{"servers", "tick", "timeout", "latency", "jitter", "tree",
			"lease", "patience", "disk", "lag", "drift", "sentinels", "down_after"})
		b.int(fields["servers"], 1, mostServers, &w.Servers)
		b.duration(fields["tick"], time.Millisecond, &w.Tick)
		b.duration(fields["timeout"], time.Millisecond, &w.Timeout)
		b.duration(fields["latency"], 0, &w.Latency)
		b.duration(fields["jitter"], 0, &w.Jitter)
		b.tree(fields["tree"], &w.Tree)
		r := &w.Redis
		if on.Topology == service.Replicated && w.Servers > 1 {
			r.Sentinels = 3
		}
		b.int(fields["sentinels"], 0, mostServers, &r.Sentinels)
		b.duration(fields["lease"], time.Millisecond, &r.Lease)
		b.duration(fields["patience"], time.Millisecond, &r.Patience)
		b.duration(fields["down_after"], time.Millisecond, &r.DownAfter)
		b.duration(fields["lag"], 0, &r.Lag)
		b.int(fields["drift"], -99, 10_000, &r.Drift)
		b.disk(fields["disk"], &r.Disk)
		for key, d := range map[string]time.Duration{"tick": w.Tick, "timeout": w.Timeout, "lease": r.Lease,
			"patience": r.Patience, "down_after": r.DownAfter} {
			if d%time.Millisecond != 0 {
				b.unfit(fields[key], "invalid duration "+show(d), "a whole number of milliseconds")
			}
		}
	}
	if on.Topology != service.Replicated {
		w.Redis.Sentinels = 0
	}
	if on.Topology == service.Standalone {
		w.Servers = 1
	}
	if on.Durable {
		w.Redis.Disk = fakeredis.Always
	}
	b.plan.World = w
	b.plan.Servers = on.ServerNames(w.Servers, w.Redis.Sentinels)
}

// defaultWorld is a world that the scenario says nothing about.
func defaultWorld(on *service.Descriptor) World {
	return World{Servers: on.Servers, Tick: 2 * time.Second, Timeout: 6 * time.Second, Latency: time.Millisecond,
		Redis: Redis{Lease: 10 * time.Second, Patience: on.Patience, DownAfter: 30 * time.Second}}
}

// disk reads when servers write to disk.
func (b *binder) disk(n *node, to *fakeredis.Disk) {
	if n == nil {
		return
	}
	word, ok := b.word(n)
	if !ok {
		return
	}
	if i := slices.Index(fakeredis.Disks(), word); i >= 0 {
		*to = fakeredis.Disk(i)
	} else {
		b.unknown(n, "disk policy", word, fakeredis.Disks())
	}
}

// locks reads the names of several.
func (b *binder) locks(n *node) {
	b.plan.Locks = []string{""}
	if n == nil {
		return
	}
	var names []string
	for _, item := range b.list(n, "lock names") {
		switch word, ok := b.word(item); {
		case !ok:
		case !isProperName(word):
			b.wrong(item, "invalid lock name "+quote(word), properNameWanted)
		case slices.Contains(names, word):
			b.wrong(item, "duplicate lock "+quote(word), "")
		default:
			names = append(names, word)
		}
	}
	if len(names) > 0 {
		b.plan.Locks = names
	}
}

// processes reads how many there are, or what they are called, and which have a job of their own.
func (b *binder) processes(n *node) {
	before := len(b.errs)
	if n.kind == mapping {
		for _, f := range n.fields {
			name := &node{kind: scalar, pos: f.pos, text: f.key}
			if b.process(name); f.value.kind != nothing {
				b.plan.Jobs[f.key] = b.job(f.value)
			}
		}
	} else if n.kind == sequence {
		for _, item := range b.list(n, "client names") {
			b.process(item)
		}
	} else {
		count := 0
		b.intOr(", a list of names, or a mapping from names to jobs", n, 1, mostProcesses, &count)
		for _, process := range processNames(count) {
			if _, ok := b.plan.Params[process]; ok {
				b.unfit(n, "client "+process+" has the same name as a parameter; rename the parameter", "")
			}
			b.plan.Processes = append(b.plan.Processes, process)
		}
	}
	b.unnamed = len(b.errs) > before || len(b.plan.Processes) == 0
}

// processNames are what processes are called that get no names.
func processNames(count int) []string {
	names := make([]string, count)
	for i := range names {
		names[i] = "c" + strconv.Itoa(i+1)
	}
	return names
}

func (b *binder) process(n *node) {
	word, ok := b.word(n)
	if !ok {
		return
	}
	_, param := b.plan.Params[word]
	switch meaning := taken(word); {
	case !isProperName(word):
		b.wrong(n, "invalid client name "+quote(word), properNameWanted)
	case meaning != "":
		b.wrong(n, nameClash("client", word, meaning), "")
	case b.plan.service().Reserved.MatchString(word):
		b.wrong(n, nameClash("client", word, "the name of a server"), "")
	case param:
		b.wrong(n, nameClash("client", word, "the name of a parameter"), "")
	case slices.Contains(b.plan.Processes, word):
		b.wrong(n, "duplicate client "+quote(word), "")
	case len(b.plan.Processes) >= mostProcesses:
		b.wrong(n, tooMany("clients", mostProcesses), "")
	default:
		b.plan.Processes = append(b.plan.Processes, word)
	}
}

// sampleResult has what the results of every run have, for checking names and types.
func sampleResult(p *Plan) *Result {
	r := &Result{Requests: map[string]int{"total": 0}, Failed: map[string]int{}, timing: zk.Timing{Tick: p.World.Tick, Timeout: p.World.Timeout}}
	for _, op := range trace.Ops() {
		if op.IsCommand() != p.service().Tree {
			r.Requests[op.String()] = 0
			r.Failed[op.String()] = 0
		}
	}
	return r
}

// resultNames are the names of all results.
var resultNames = append(sortedKeys(resultEnv(&Plan{Recipe: new(lock.Recipe)}, sampleResult(&Plan{Recipe: new(lock.Recipe)}), nil)), sortedKeys(answerSamples)...)

// openResults opens the scopes of expectations and answers. There a name that a result and
// a parameter share means the result: see [worldResults].
func (b *binder) openResults() {
	b.results = scope{values: resultEnv(b.plan, sampleResult(b.plan), nil), also: b.plan.Params, missing: b.missing, open: b.unnamed}
	b.answers = b.results
	b.answers.values = maps.Clone(b.results.values)
	maps.Copy(b.answers.values, answerSamples)
}

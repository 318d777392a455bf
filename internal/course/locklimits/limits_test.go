package locklimits

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/recap"
	"lockstep/internal/check"
	"lockstep/internal/course/catalog"
	"lockstep/internal/recipe"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/service"
	"lockstep/scenarios"
)

var (
	checkAll = flag.Bool("limits.all", false, "test every lock, not only three of the course")
	saveDir  = flag.String("limits.save", "", "write the first random scenario that shows each violation to this `directory`")
)

// quickLocks lists the locks that are tested without -limits.all.
var quickLocks = []string{"herd", "queue-short-fenced", "queue-complete"}

// formerSolutions lists the locks that a release offered as solutions. Users' scenarios and links can still name them.
var formerSolutions = []string{"queue-hardened"}

// A presented lock is one that a lesson, an exercise or the list of built-in locks offers without a known bug.
type presented struct {
	name   string
	recipe *recipe.Recipe
	tree   map[string]string // the znodes that its lesson creates for it
}

// presentedLocks finds the locks without consulting limits.yaml.
func presentedLocks(t *testing.T) (all []presented) {
	add := func(r *recipe.Recipe, p *scenarios.Plan) {
		if r == nil || !r.IsLock() || r.Faulty {
			return
		}
		l := presented{name: strings.TrimSuffix(r.Sources[0].File, ".star"), recipe: r, tree: map[string]string{}}
		if _, err := recipe.Library(r.Sources[0].File); err != nil {
			requireLoadedLock(t, p)
			return
		}
		if slices.ContainsFunc(all, func(other presented) bool { return other.name == l.name }) {
			return
		}
		if p != nil {
			for _, z := range p.World.Tree {
				l.tree[z.Path] = string(z.Data)
			}
		}
		all = append(all, l)
	}
	for _, r := range recipe.Recipes() {
		add(r, nil)
	}
	for _, name := range scenarios.Names() {
		for _, p := range lessonPlans(t, name) {
			add(p.Recipe, p)
			add(p.Exercise.Solution, p)
		}
	}
	for _, name := range formerSolutions {
		r, err := recipe.Read(name+".star", recipe.Library)
		if err != nil {
			t.Fatal(err)
		}
		add(r, nil)
	}
	return all
}

// requireLoadedLock requires a lesson with code of its own to load the lock whose results it shows.
func requireLoadedLock(t *testing.T, p *scenarios.Plan) {
	lesson := p.Scenario.Lesson()
	l := find(func(l *Lock) bool { return slices.Contains(l.Lessons, lesson) })
	if l == nil || !strings.Contains(p.Recipe.Sources[0].Text, fmt.Sprintf(`load("%s.star", "acquire", "release"`, l.Name)) {
		t.Errorf("lesson %s has a lock of its own; it must load acquire and release from a lock that lists the lesson", lesson)
	}
}

// lessonPlans returns a lesson's plan for each combination of the values that its parameters offer.
func lessonPlans(t *testing.T, name string) (plans []*scenarios.Plan) {
	s, err := scenarios.Lesson(name)
	if err != nil {
		t.Fatal(err)
	}
	combinations := []map[string]string{{}}
	for _, param := range s.Params {
		for _, values := range slices.Clone(combinations) {
			for _, choice := range param.Choices() {
				values = maps.Clone(values)
				values[param.Name] = choice
				combinations = append(combinations, values)
			}
		}
	}
	for _, values := range combinations {
		p, err := s.Bind(values)
		if err != nil {
			t.Fatal(err)
		}
		plans = append(plans, p)
	}
	return plans
}

// results maps each outcome to its cases, in the order in which they ran.
type results map[caseResult][]string

func (r results) add(o caseResult, name string) {
	if !slices.Contains(r[o], name) {
		r[o] = append(r[o], name)
	}
}

// dropPassIfOtherBreaks forgets that a case passed if another case shows that the same kind of fault breaks the lock.
func (r results) dropPassIfOtherBreaks(name, other string) {
	passes := []caseResult{proved, sampled}
	breaks := func(o caseResult) bool { return !slices.Contains(passes, o) && slices.Contains(r[o], other) }
	if !slices.ContainsFunc(outcomes, breaks) {
		return
	}
	for _, o := range passes {
		if r[o] = slices.DeleteFunc(r[o], func(n string) bool { return n == name }); len(r[o]) == 0 {
			delete(r, o)
		}
	}
}

// String formats the results as in limits.yaml.
func (r results) String() string {
	var b strings.Builder
	for _, o := range outcomes {
		if len(r[o]) > 0 {
			fmt.Fprintf(&b, "    %s: [%s]\n", o, strings.Join(r[o], ", "))
		}
	}
	return b.String()
}

// compare returns an error unless the declared results are exactly those observed.
func compare(declared, observed results) error {
	if maps.EqualFunc(declared, observed, slices.Equal) {
		return nil
	}
	return fmt.Errorf("limits.yaml declares\n%vbut the runs show\n%v", declared, observed)
}

func issuesTokens(r *recipe.Recipe) bool { return strings.Contains(r.Inlined(), "my.fence =") }

// survey checks the lock as "lockstep check" does.
func (l presented) survey(t *testing.T, observed results) {
	s, err := scenarios.ForLock(l.name)
	if _, builtIn := recipe.Find(l.name); !builtIn {
		s, err = scenarios.Parse("limits.yaml", fmt.Appendf(nil, "title: T\nchapter: C\ngoal: G\nparams: {n: 3}\nprocesses: = n\nlock: %s.star\n"+
			"world: {tick: 500ms, timeout: 2s, tree: %s}\njob: {hold: 5s}\nscript: [start: all]\n", l.name, l.treeYAML()))
	}
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err == nil && check.ContendingClients(p) > len(p.Processes) {
		p, err = s.Bind(map[string]string{"n": fmt.Sprint(check.ContendingClients(p))})
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range check.Survey(p) {
		if c.Flags == "" { // the limits list only the cases that a reader can select
			continue
		}
		c.Workload.Writes = c.Workload.Writes || issuesTokens(l.recipe)
		sizes, err := check.PlansBySize(p, c.Workload, 0, true)
		if err != nil {
			t.Fatal(err)
		}
		options := check.Options{HoldChosen: c.Workload.Hold > 0, MostBytes: 1000 << 20, Open: check.Open{Jobs: true, Clients: true}}
		out, err := check.Run(t.Context(), sizes, c.Options(options))
		if err != nil {
			t.Fatal(err)
		}
		observed.add(outcomeOf(t, c.Name, out), c.Name)
		if c.Name == check.Expiry.String() && service.Of(l.recipe.On).Sessions {
			observed.add(newSessionOutcome(t, p, c), "new-session")
		}
		if c.Name == check.Crash.String() && check.ContendingClients(p) > 2 { // a semaphore can hide one leaked permit
			var o check.Options
			o.Budget[check.Crash] = p.Recipe.Permits
			if out, err = check.Run(t.Context(), sizes, o); err != nil {
				t.Fatal(err)
			}
			observed.add(outcomeOf(t, c.Name, out), "crash-per-permit")
		}
	}
}

// newSessionOutcome repeats a case with --new-session.
func newSessionOutcome(t *testing.T, p *scenarios.Plan, c check.Case) caseResult {
	c.Workload.NewSession = true
	sizes, err := check.PlansBySize(p, c.Workload, 0, true)
	if err != nil {
		t.Fatal(err)
	}
	out, err := check.Run(t.Context(), sizes, c.Options(check.Options{MostBytes: 1000 << 20}))
	if err != nil {
		t.Fatal(err)
	}
	if out.Mistake != nil && out.Mistake.Kind == check.TooManyHolders {
		return secondHolder
	}
	return outcomeOf(t, "new-session", out)
}

// warnsOfPermit reports whether a semaphore's verdict warns of a client that keeps waiting.
func warnsOfPermit(out *check.LockVerdict) bool {
	warned := out.Warned()
	return warned != nil && warned.Kind == check.Stuck && check.ContendingClients(out.Plan) > 2
}

func outcomeOf(t *testing.T, name string, out *check.LockVerdict) caseResult {
	f := out.Found()
	switch {
	case f == nil && warnsOfPermit(out):
		return unusedPermit
	case f == nil && out.Holds():
		return proved
	case f == nil:
		if out.Runs == 0 {
			t.Errorf("%s: the check is inconclusive and made no random run: %v", name, out.Doubts)
		}
		t.Logf("%s is inconclusive: %v", name, out.Doubts)
		return sampled
	case f.Kind == check.UnexpectedError && recap.Of(f.Run.Trace).Last(fact.AccessRejected) != "": // a read or a write
		return fencedOut
	}
	o, known := map[check.ViolationKind]caseResult{check.TooManyHolders: twoHolders, check.NeedsFencing: twoHolders, check.LostUpdate: lostUpdate,
		check.Stuck: stuck, check.Overtaken: overtaken, check.UnexpectedError: failed, check.RuntimeError: failed}[f.Kind]
	if !known {
		t.Fatalf("%s: no outcome describes the violation %q", name, f)
	}
	return o
}

func TestDeclaredLimits(t *testing.T) {
	tier.Slow(t)
	for _, l := range presentedLocks(t) {
		if !*checkAll && !slices.Contains(quickLocks, l.name) {
			continue
		}
		t.Run(l.name, func(t *testing.T) {
			t.Parallel()
			observed := results{}
			l.survey(t, observed)
			l.replaceParent(t, observed)
			l.reuseName(t, observed)
			l.sample(t, clusterCases, observed)
			want := cmp.Or(OfRecipe(l.recipe), &Lock{}).Cases
			if err := compare(want, observed); err != nil {
				t.Fatal(err)
			}
			for o, cases := range want {
				for i := range cases {
					fewer := maps.Clone(want)
					fewer[o] = slices.Delete(slices.Clone(cases), i, i+1)
					if compare(fewer, observed) == nil {
						t.Errorf("the comparison passes without %s under %s", cases[i], o)
					}
				}
			}
		})
	}
}

func TestEveryPresentedLockIsDeclared(t *testing.T) {
	var names []string
	for _, l := range presentedLocks(t) {
		names = append(names, l.name)
		if d := OfRecipe(l.recipe); d == nil {
			t.Errorf("limits.yaml lacks %s; run make long SUITE=limits", l.name)
		} else if d.Writes != issuesTokens(l.recipe) {
			t.Errorf("%s: writes is %v, but it must say whether the lock issues tokens", l.name, d.Writes)
		}
	}
	for _, name := range quickLocks {
		if !slices.Contains(names, name) {
			t.Errorf("quickLocks lists %s, which is not presented", name)
		}
	}
	for _, l := range declared() {
		if !slices.Contains(names, l.Name) {
			t.Errorf("limits.yaml lists %s, which is not presented", l.Name)
		}
	}
	for _, name := range append(catalog.TaskNames(), "queue") {
		task, err := scenarios.FindTask(t.Context(), name)
		if err != nil {
			t.Fatal(err)
		}
		if buildsLock := strings.Contains(task.Source, "\nlock:"); buildsLock && OfTask(task) == nil {
			t.Errorf("task %s builds a lock, but no entry of limits.yaml lists it", name)
		}
	}
}

func TestOnlyZooKeeperLocksMentionNewSessions(t *testing.T) {
	for name, want := range map[string]bool{"queue": true, "queue-short-czxid": true, "redis": false, "table-fenced": false} {
		l := find(func(l *Lock) bool { return l.Name == name })
		if got := slices.Contains(l.Report().Notes, msg.T("sessions")); got != want {
			t.Errorf("%s mentions new sessions: %v, want %v", name, got, want)
		}
	}
}

func TestChangedCodeHasNoResults(t *testing.T) {
	read := func(changed string) *recipe.Recipe {
		r, err := recipe.Read("queue-marked.star", func(file string) (string, error) {
			text, err := recipe.Library(file)
			if file == changed {
				text = strings.ReplaceAll(text, "EPHEMERAL_SEQUENTIAL", "PERSISTENT_SEQUENTIAL")
			}
			return text, err
		})
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	if l := OfRecipe(read("")); l == nil || l.Name != "queue-marked" {
		t.Errorf("an unchanged copy has the results %+v, want those of queue-marked", l)
	}
	for _, file := range []string{"queue-marked.star", "queue.star"} {
		if l := OfRecipe(read(file)); l != nil {
			t.Errorf("with a changed %s, the recipe has the results of %s", file, l.Name)
		}
	}
}

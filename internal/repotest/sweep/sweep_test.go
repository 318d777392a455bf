package sweep

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/repotest/randomrun"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
)

var (
	all     = flag.Bool("sweep.all", false, "make every offered move at every step")
	samples = flag.Int("sweep.faults", 0, "number of random faults for each lesson, or 0 for a sample, unless -sweep.all is set")

	maxExamples = flag.Int("sweep.examples", 3, "number of examples to print for each class of problem")
)

// lessonsToTry returns every lesson with -sweep.all, and otherwise a sample that includes the required ones.
func lessonsToTry(t *testing.T, required ...string) []string {
	if *all {
		return scenarios.Names()
	}
	return uitest.SampleLessons(t, required...)
}

// numTrials returns the number that a flag requests. Without one, it returns few, or many if LOCKSTEP_SAMPLE is "all".
func numTrials(t *testing.T, requested, few, many int) int {
	if requested > 0 {
		return requested
	}
	return len(tier.Sample(t, few, tier.Range(1, many), "trials"))
}

// randomFor returns the source of a lesson's random choices, which do not depend on the other lessons that a test tries.
func randomFor(lesson string) *rand.Rand {
	return rand.New(rand.NewPCG(*seed, uint64(slices.Index(scenarios.Names(), lesson))))
}

// A report adds up the audits of many experiments.
type report struct {
	sync.Mutex
	lessons, experiments int
	checked              map[kind]int
	facts                map[*fact.Kind]int
	findings             map[string][]string // by class
}

func (r *report) add(x experiment, a *audit) {
	r.Lock()
	defer r.Unlock()
	r.experiments++
	for k, n := range a.checked {
		r.checked[k] += n
	}
	for k, n := range a.facts {
		r.facts[k] += n
	}
	for _, f := range a.findings {
		r.findings[f.class] = append(r.findings[f.class], fmt.Sprintf("%q\n\t\tat step %d of %v", f.text, f.step, x))
	}
}

// experimentsOf returns the experiments to run on a lesson: all or some of the faults and of its parameters' bounds.
func experimentsOf(t *testing.T, lesson string) []experiment {
	maxClients, base := 8, recordLesson(t, lesson)
	var faults []experiment
	if *all {
		maxClients = 100
		for step := range base.Steps() {
			faults = append(faults, faultsAt(t, base, step)...)
		}
	} else {
		rng := randomFor(lesson)
		for range numTrials(t, *samples, 1, 6) {
			if offered := faultsAt(t, base, rng.IntN(len(base.Steps()))); len(offered) > 0 {
				faults = append(faults, randomrun.Pick(rng, offered))
			}
		}
	}
	bounds := paramBounds(t, lesson, maxClients)
	if !*all {
		bounds = tier.Sample(t, 1, bounds, lesson)
	}
	return append(faults, bounds...)
}

// TestSweep checks the display of experiments on every lesson against their raw events.
func TestSweep(t *testing.T) {
	tier.Slow(t)
	r := &report{checked: map[kind]int{}, facts: map[*fact.Kind]int{}, findings: map[string][]string{}}
	t.Cleanup(func() { r.print(t) }) // runs after the parallel subtests
	for _, lesson := range scenarios.Names() {
		t.Run(lesson, func(t *testing.T) {
			r.lessons++
			t.Parallel()
			r.auditUnchanged(t, experiment{lesson: lesson})
			for _, x := range experimentsOf(t, lesson) {
				r.audit(t, x)
			}
		})
	}
	t.Run("files", func(t *testing.T) { sweepFiles(t, r) })
	t.Run("generated", func(t *testing.T) { sweepGenerated(t, r) })
}

// sweepFiles audits the scenarios that were once explained wrongly, and those that reach kinds of facts that the lessons
// lack. The full sweep also injects faults into them, except for those in testdata/cases.
func sweepFiles(t *testing.T, r *report) {
	files, _ := filepath.Glob("testdata/*/*.yaml")
	newSession, _ := filepath.Glob("../../../scenarios/testdata/new-session/*.yaml")
	for _, file := range append(files, newSession...) {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			r.auditUnchanged(t, experiment{lesson: file})
			if !*all || strings.HasPrefix(file, "testdata/cases/") {
				return
			}
			for _, x := range experimentsOf(t, file) {
				x.lesson = file
				r.audit(t, x)
			}
		})
	}
}

// audit runs an experiment, checks its display and adds the result to the report.
func (r *report) audit(t *testing.T, x experiment) {
	rec, preview := x.run(t)
	if rec == nil {
		return
	}
	var base *trace.Trace
	if x.base != nil {
		base = x.base.Trace
	}
	d := show(rec, preview)
	if isPrinted(x) {
		d.printed = printSummary(t, rec)
	}
	a := auditDisplay(d, base)
	r.add(x, a)
	if len(a.findings) > 0 && *reviewDir != "" {
		writeForReview(t, *reviewDir, x, d)
	}
}

// auditUnchanged audits a lesson or file as it is written, and then event by event.
func (r *report) auditUnchanged(t *testing.T, x experiment) {
	rec, _ := x.run(t)
	if rec.Stopped != nil {
		t.Errorf("%v was stopped: %v", x, rec.Stopped)
	}
	d := show(rec, "")
	if isPrinted(x) {
		d.printed = printSummary(t, rec)
	}
	r.add(x, auditDisplay(d, nil))
	r.add(x, auditEvents(rec.Trace))
}

// requiredKinds lists the topics that must be checked on each surface, so that the sweep cannot pass because it no
// longer recognizes the text.
var requiredKinds = map[string][]string{
	"preview":   {holding, waiting, deleting, failing, timing},
	"headline":  {holding, waiting, blaming, notifying, failing, timing},
	"narration": {holding, ordering, omitting},
	"situation": {holding, waiting},
	"picture":   {holding, waiting, notifying, deleting, failing, counting},
	"summary":   {holding, waiting, blaming, failing, counting},
	"run":       {holding, waiting, blaming, failing, counting},
	"blocker":   {blaming},
	"queue":     {holding, waiting, blaming, failing, timing, ordering},
	"quiz":      {answering},
}

func (r *report) print(t *testing.T) {
	t.Logf("%d experiments on %d lessons", r.experiments, r.lessons)
	for _, surface := range slices.Sorted(maps.Keys(requiredKinds)) {
		var counts []string
		for _, topic := range requiredKinds[surface] {
			n := r.checked[kind{surface, topic}]
			counts = append(counts, fmt.Sprintf("%s: %d", topic, n))
			if n == 0 && r.lessons == len(scenarios.Names()) {
				t.Errorf("%s: no statement about %s was checked", surface, topic)
			}
		}
		t.Logf("%s checks: %s", surface, strings.Join(counts, ", "))
	}
	r.printFacts(t)
	for _, class := range slices.Sorted(maps.Keys(r.findings)) {
		found := r.findings[class]
		t.Errorf("%d false or unchecked statements in %s, such as:\n\t%s", len(found), class, strings.Join(found[:min(*maxExamples, len(found))], "\n\t"))
	}
}

func (r *report) printFacts(t *testing.T) {
	var missing []string
	total := 0
	for _, k := range fact.Kinds {
		total += r.facts[k]
		if r.facts[k] == 0 {
			missing = append(missing, k.Name)
		}
	}
	t.Logf("%d facts of %d kinds checked; %d kinds never occurred: %s", total, len(r.facts), len(missing), strings.Join(missing, " "))
}

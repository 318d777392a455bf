package scenarios

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"lockstep/internal/recipe"
	"lockstep/internal/service"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios/internal/yamltree"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// An Exercise asks the learner to fix the scenario's lock. It is the zero value if the scenario has none.
type Exercise struct {
	Ask     string             // the task description
	Hints   []string           // progressively more specific hints
	Breaks  map[fault.Kind]int // maximum number of faults of each kind that the model checker injects
	Again   int                // maximum number of times that a client restarts a failed job
	Default bool               // whether "lockstep check" injects Breaks when it is given no fault flag

	Requests int // maximum requests per acquire, or 0 for no limit

	// Solution is the reference answer, or nil. Its "places" and "share" apply to every answer.
	Solution *recipe.Recipe

	Blank     bool        // the learner writes the whole lock, and may not load a built-in recipe
	Stages    []GoalStage // the parts of the goal, in the order in which they are graded; nil if it is graded as a whole
	Continues string      // the lesson whose stages come first and whose answer the learner starts from, or ""

	// Combined makes the grader also try the faults of the properties together, and a long queue. It is nil unless the
	// exercise asks for that.
	Combined *FaultMix

	trials  []trialSpec // see Plan.Trials
	starter string      // see Plan.Starter; may be ""
}

// A GoalStage is a named part of an exercise's goal. Each [Trial] belongs to one.
type GoalStage struct {
	Name  string
	Hints []string // replace the exercise's hints while this stage fails; may be nil
}

// exerciseFaults lists the faults that the model checker can inject at any step.
var exerciseFaults = []string{fault.Crash.String(), fault.Restart.String(), fault.Expire.String(), fault.DropRequest.String(),
	fault.DropReply.String(), fault.Disconnect.String()}

const maxHints = 3

func (b *binder) exercise(n *yamltree.Node) Exercise {
	required := []string{"ask", "hints"}
	if slices.ContainsFunc(n.Fields, func(f yamltree.Field) bool { return f.Key == "stages" }) {
		required = []string{"ask"}
	}
	keys := []string{"ask", "hints", "breaks", "again", "requests", "default", "solution", "properties", "stages", "blank", "continues",
		"starter", "combined"}
	fields, ok := b.fields(n, "an exercise", keys, required...)
	if !ok {
		return Exercise{}
	}
	ex := Exercise{Ask: b.text(fields["ask"]), Hints: b.hints(fields["hints"]), Breaks: map[fault.Kind]int{}}
	b.optionalBool(fields["blank"], &ex.Blank)
	b.optionalBool(fields["default"], &ex.Default)
	b.int(fields["again"], 0, maxHints, &ex.Again)
	b.int(fields["requests"], 1, math.MaxInt32, &ex.Requests)
	if breaks := fields["breaks"]; breaks != nil {
		ex.Breaks = b.faultCounts(breaks)
	}
	if solution := fields["solution"]; solution != nil {
		ex.Solution = b.solution(solution)
	}
	ex.trials = b.trials(fields["properties"], 0)
	if earlier := fields["continues"]; earlier != nil {
		b.continueLesson(earlier, &ex)
	}
	if starter := fields["starter"]; starter != nil && b.checkText(starter) {
		ex.starter = starter.Text
	}
	if stages := fields["stages"]; stages != nil {
		if fields["properties"] != nil {
			b.report(stages, `an exercise cannot have both "stages" and "properties"`, "the properties inside the stages")
		}
		for _, item := range b.list(stages, "stages") {
			b.stage(item, &ex)
		}
	}
	if combined := fields["combined"]; combined != nil {
		ex.Combined = b.combined(combined, &ex)
	}
	return ex
}

// continueLesson gives ex the stages of the lesson that n names. Their trials keep that lesson's workload.
func (b *binder) continueLesson(n *yamltree.Node, ex *Exercise) {
	var earlier *Plan
	s, err := Lesson(n.Text)
	if err == nil {
		earlier, err = s.Bind(nil)
	}
	if err != nil || earlier.Exercise.Stages == nil || earlier.Recipe.On != b.plan.Recipe.On {
		b.report(n, "cannot continue "+quote(n.Text), "a lesson on the same service whose exercise has stages, such as own-lock")
		return
	}
	for i, t := range earlier.Trials()[:len(earlier.Exercise.trials)] {
		spec := earlier.Exercise.trials[i]
		spec.processes, spec.jobs = t.Plan.Processes, t.Plan.Jobs
		spec.tree = append([]zk.Znode{}, t.Plan.World.Tree...) // nil would select this scenario's znodes
		spec.breaks = t.Plan.Exercise.Breaks
		ex.trials = append(ex.trials, spec)
	}
	ex.Continues, ex.Blank = n.Text, true
	ex.Stages, ex.starter = earlier.Exercise.Stages, earlier.Exercise.Solution.Inlined()
}

// stage parses an entry of "stages" and adds it to ex.
func (b *binder) stage(n *yamltree.Node, ex *Exercise) {
	fields, ok := b.fields(n, "a stage", []string{"name", "hints", "properties"}, "name", "properties")
	if !ok {
		return
	}
	ex.trials = append(ex.trials, b.trials(fields["properties"], len(ex.Stages))...)
	ex.Stages = append(ex.Stages, GoalStage{Name: b.text(fields["name"]), Hints: b.hints(fields["hints"])})
}

// trials parses the value of a "properties" key, which may be nil.
func (b *binder) trials(n *yamltree.Node, stage int) (all []trialSpec) {
	if n == nil {
		return nil
	}
	for _, item := range b.list(n, "properties") {
		s := b.trial(item)
		s.stage = stage
		all = append(all, s)
	}
	return all
}

// hints parses the value of a "hints" key, which may be nil.
func (b *binder) hints(n *yamltree.Node) (all []string) {
	if n == nil {
		return nil
	}
	for _, item := range b.list(n, "hints") {
		if len(all) == maxHints {
			b.report(item, "too many hints", "at most three")
			break
		}
		all = append(all, b.text(item))
	}
	return all
}

// faultCounts parses the value of a "breaks" key.
func (b *binder) faultCounts(n *yamltree.Node) map[fault.Kind]int {
	counts := map[fault.Kind]int{}
	if n.Kind != yamltree.Mapping {
		b.report(n, n.String(), "a mapping of faults to counts, such as {crash: 1}")
		return counts
	}
	for _, f := range n.Fields {
		times := 0
		b.int(f.Value, 1, maxHints, &times)
		if kind, ok := b.exerciseFault(&yamltree.Node{Pos: f.Pos}, f.Key); ok {
			counts[kind] = times
		}
	}
	return counts
}

// exerciseFault parses the name of one of the exerciseFaults, which stands at n.
func (b *binder) exerciseFault(n *yamltree.Node, name string) (fault.Kind, bool) {
	kind, known := fault.Parse(name)
	if !known || !slices.Contains(exerciseFaults, name) {
		b.reportAt(n.Pos, "unsupported fault "+quote(name), mistake.Either(exerciseFaults))
		return kind, false
	}
	return kind, true
}

// combined parses the value of the key "combined": a boolean, or a mapping of exceptions.
func (b *binder) combined(n *yamltree.Node, ex *Exercise) *FaultMix {
	keys := []string{"also", "except", "apart", "lenient", "election"}
	forms := "true, false, or a mapping such as {also: [drop reply]}, with the keys " + strings.Join(keys, ", ")
	if b.rejectList(n, forms) {
		return nil
	}
	if _, namesFault := fault.Parse(n.Text); namesFault {
		b.report(n, n.String(), forms)
		return nil
	}
	rules := &FaultMix{}
	if n.Kind == yamltree.Mapping {
		fields, _ := b.fields(n, "exceptions", keys)
		rules.Also = b.faultList(fields["also"])
		rules.Except = b.faultList(fields["except"])
		rules.Apart = b.faultList(fields["apart"])
		rules.Lenient = b.faultList(fields["lenient"])
		b.optionalBool(fields["election"], &rules.Election)
	} else if wanted, _ := b.bool(n); !wanted {
		return nil
	}
	switch lock := cmp.Or(ex.Solution, b.plan.Recipe); {
	case !ex.HasProperties():
		b.report(n, `"combined" needs "properties" or "stages", whose faults it combines`, "")
	case lock == nil: // its error has been reported
	case !service.Of(lock.On).Tree, len(b.plan.Locks) > 1, lock.Permits > 1, lock.Modes() != nil:
		b.report(n, `"combined" applies only to one exclusive ZooKeeper lock without modes`, "")
	}
	return rules
}

// faultList parses a list of exerciseFaults. n may be nil.
func (b *binder) faultList(n *yamltree.Node) (kinds []fault.Kind) {
	if n == nil {
		return nil
	}
	for _, item := range b.list(n, "faults") {
		if !b.checkText(item) {
			continue
		}
		if kind, ok := b.exerciseFault(item, item.Text); ok {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

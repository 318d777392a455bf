package scenarios

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/goccy/go-yaml"

	"lockstep/internal/text/mistake"
	"lockstep/scenarios/internal/expression"
	"lockstep/scenarios/internal/guess"
	"lockstep/scenarios/internal/yamltree"
	"lockstep/zk"
)

// Job returns the tasks of a client: its own job if it has one, and otherwise the default job.
func (p *Plan) Job(process string) []JobTask {
	if job, ok := p.Jobs[process]; ok {
		return job
	}
	return p.Jobs[""]
}

// tree parses the initial znodes, each with its data and optionally the sequence number of its next child.
func (b *binder) tree(n *yamltree.Node, to *[]zk.Znode) {
	if n == nil {
		return
	}
	if n.Kind != yamltree.Mapping {
		b.report(n, n.String(), "a mapping from znode paths to data")
		return
	}
	for _, f := range n.Fields {
		z := zk.Znode{Path: f.Key}
		if !zk.ValidPath(f.Key) || f.Key == "/" {
			b.reportAt(f.Pos, "invalid znode path "+quote(f.Key), "an absolute path such as "+Root+"/config")
		}
		if f.Value.Kind == yamltree.Mapping {
			fields, _ := b.fields(f.Value, "a znode", []string{"text", "next"}, "next")
			next := 0
			b.int(fields["next"], 1, math.MaxInt32, &next)
			z.Next = int32(next)
			f.Value = fields["text"]
		}
		if f.Value != nil && f.Value.Kind != yamltree.Null {
			if word, _, ok := b.value(f.Value, "a string"); ok {
				z.Data = []byte(expression.Format(word))
			}
		}
		*to = append(*to, z)
	}
}

// hasTask reports whether any client's job has a task that satisfies match.
func (p *Plan) hasTask(match func(*JobTask) bool) bool {
	for name, tasks := range p.Jobs {
		if used := name != "" || len(p.Jobs) <= len(p.Processes); used && containsTask(tasks, match) {
			return true
		}
	}
	return false
}

// containsTask reports whether one of the tasks matches, or a task inside one.
func containsTask(tasks []JobTask, match func(*JobTask) bool) bool {
	return slices.ContainsFunc(tasks, func(t JobTask) bool { return match(&t) || containsTask(t.Do, match) || containsTask(t.Else, match) })
}

// UsesAccount reports whether any client reads or writes the account that the lock protects.
func (p *Plan) UsesAccount() bool {
	return p.hasTask(func(t *JobTask) bool { return t.Does == doRead || t.Does == doWrite })
}

// UsesLock reports whether any client acquires the lock. It returns true for a capture of real clients, whose jobs are
// unknown.
func (p *Plan) UsesLock() bool {
	return len(p.Jobs) == 0 || p.hasTask(func(t *JobTask) bool { return t.Does == doAcquire })
}

// taskKeywords lists the kinds of task.
var taskKeywords = []string{doAcquire, doHold, doRelease, doWait, doRead, doWrite, doRun, doDelete, doTouch, doReplace, doRepeat, doTry}

// job parses a job, given either in short form as a mapping or as a list of tasks. If n is nil, the job is a single
// acquire, hold and release.
func (b *binder) job(n *yamltree.Node) []JobTask {
	if n != nil && n.Kind == yamltree.Sequence {
		return b.tasks(n)
	}
	acquire, hold, writes, rounds := JobTask{Does: doAcquire, Lock: b.plan.Locks[0]}, JobTask{Does: doHold}, false, 0
	if n != nil {
		fields, _ := b.fieldsIn(guess.Job, n, "a list of tasks, or a job", []string{"rounds", "hold", "give_up", "step_back", "writes"})
		b.optionalBool(fields["writes"], &writes)
		b.int(fields["rounds"], 1, maxRounds, &rounds)
		b.durationOr("order", fields["hold"], &hold.For)
		b.durationOr("never", fields["give_up"], &acquire.For)
		b.durationOr("never", fields["step_back"], &hold.StepBack)
	}
	round := []JobTask{acquire, hold, {Does: doRelease, Lock: acquire.Lock}}
	if writes {
		round = []JobTask{acquire, {Does: doRead}, hold, {Does: doWrite}, round[2]}
	}
	if rounds == 0 { // an explicit "rounds: 1" stays a "repeat" task, so that the checker adds no round
		return round
	}
	return []JobTask{{Does: doRepeat, Times: rounds, Do: round}}
}

func (b *binder) tasks(n *yamltree.Node) []JobTask {
	var tasks []JobTask
	for _, item := range b.list(n, "tasks") {
		b.stepCount++
		if b.stepCount > maxSteps {
			b.report(item, tooManyMessage("tasks", maxSteps), "")
			return nil
		}
		if t, ok := b.task(item); ok {
			tasks = append(tasks, t)
		}
	}
	return tasks
}

// task parses one task: a keyword, or a mapping from a keyword to its arguments.
func (b *binder) task(n *yamltree.Node) (t JobTask, ok bool) {
	action := yamltree.Field{Pos: n.Pos, Key: n.Text}
	blocks := map[string]*yamltree.Node{}
	switch n.Kind {
	case yamltree.Mapping:
		for _, f := range n.Fields {
			if f.Key == "do" || f.Key == "else" {
				blocks[f.Key] = f.Value
			} else if action.Key == "" {
				action = f
			} else {
				b.reportAt(f.Pos, fmt.Sprintf(`task has two actions, %q and %q; start each task with "- "`, action.Key, f.Key), "")
				return t, false
			}
		}
	case yamltree.Scalar:
	default:
		b.report(n, n.String(), mistake.Either(taskKeywords))
		return t, false
	}
	if !slices.Contains(taskKeywords, action.Key) {
		meant := b.reportUnknownKey(guess.Task, n, action, "task", taskKeywords)
		if withColon := entryWithColon(guess.Task, action.Key, taskKeywords); withColon != "" {
			b.suggest(withColon)
			return t, false
		}
		if meant == "" {
			return t, false
		}
		action.Key = meant
	}
	t.Does, t.Lock = action.Key, b.plan.Locks[0]
	value := action.Value
	if value != nil && value.Kind == yamltree.Null {
		value = nil
	}
	before := len(b.errs)
	b.taskArgs(&t, n, value, blocks)
	for key, other := range blocks {
		b.report(other, fmt.Sprintf("%q cannot be used with %q", key, t.Does), "")
	}
	return t, len(b.errs) == before
}

// taskArgs parses the arguments of a task into t. It deletes from blocks the "do" and "else" entries that it uses.
func (b *binder) taskArgs(t *JobTask, n, value *yamltree.Node, blocks map[string]*yamltree.Node) {
	need := func(what string) bool {
		if value == nil {
			b.report(n, "missing value for "+quote(t.Does), what)
		}
		return value != nil
	}
	switch t.Does {
	case doAcquire, doRelease:
		b.lockArgs(t, n, value)
	case doHold, doWait:
		if value != nil && value.Kind == yamltree.Mapping && t.Does == doHold {
			fields, _ := b.fieldsIn(guess.Hold, value, "a hold", []string{"for", "step_back"})
			b.durationOr("order", fields["for"], &t.For)
			b.durationOr("never", fields["step_back"], &t.StepBack)
		} else {
			b.durationOr("order", value, &t.For)
		}
	case doRead, doWrite:
		if value != nil {
			b.report(value, quote(t.Does)+" takes no value; it always uses the account", "")
		}
	case doRun:
		if functions := b.plan.Recipe.RunnableFuncs(); need("the name of a function in the recipe") {
			if word, ok := b.word(value); ok && !slices.Contains(functions, word) {
				b.reportUnknown(value, "function", word, functions)
			} else {
				t.Run = word
			}
		}
	case doDelete, doTouch, doReplace:
		if need("the path of a znode") {
			if word, ok := b.word(value); ok && (!b.plan.service().Tree || !zk.ValidPath(word) || word == "/") {
				b.report(value, "cannot "+t.Does+" "+quote(word), "a ZooKeeper path such as "+Root+"/lock-0000000000")
			} else {
				t.Znode = word
			}
		}
	case doRepeat:
		if need("the number of repetitions") {
			b.int(value, 0, maxRounds, &t.Times)
			if blocks["do"] == nil {
				b.report(n, `"repeat" requires "do" with a list of tasks`, "")
			} else {
				t.Do = b.tasks(blocks["do"])
			}
			delete(blocks, "do")
		}
	case doTry:
		if need("a list of tasks") {
			t.Do = b.tasks(value)
			if blocks["else"] != nil {
				t.Else = b.tasks(blocks["else"])
			}
			delete(blocks, "else")
		}
	}
}

// lockArgs parses the arguments of an "acquire" or "release" task: the lock, the mode and, for "acquire", the timeout.
func (b *binder) lockArgs(t *JobTask, n, value *yamltree.Node) {
	if value != nil && b.rejectList(value, "the name of a lock or a mode, or a mapping such as {lock: left, mode: read}") {
		return
	}
	several := len(b.plan.Locks) > 1
	lockNode := value
	if value != nil && value.Kind == yamltree.Mapping {
		known := []string{"lock", "mode", "within"}
		if t.Does == doRelease {
			known = known[:2]
		}
		fields, _ := b.fieldsIn(guess.Acquire, value, "the "+t.Does+" task", known)
		b.durationOr("never", fields["within"], &t.For)
		if f := fields["mode"]; f != nil {
			t.Mode, _ = b.word(f)
		}
		lockNode = fields["lock"]
	} else if value != nil && !several { // with a single lock, a bare word is the mode
		t.Mode, _ = b.word(value)
		lockNode = nil
	}
	switch {
	case lockNode != nil:
		if word, ok := b.word(lockNode); ok && !slices.Contains(b.plan.Locks, word) {
			b.reportUnknown(lockNode, "lock", word, b.plan.Locks)
		} else {
			t.Lock = word
		}
	case several:
		b.report(n, t.Does+" must name a lock", mistake.Either(b.plan.Locks))
	}
}

// savedJobs returns the YAML mapping from each client to its own job, or to null if it has the default job.
func (p *Plan) savedJobs() yaml.MapSlice {
	var all yaml.MapSlice
	for _, name := range p.Processes {
		var job any
		if tasks, ok := p.Jobs[name]; ok {
			job = savedTasks(tasks)
		}
		all = append(all, yaml.MapItem{Key: name, Value: job})
	}
	return all
}

// yamlValue returns the task in the form that a scenario file uses.
func (t *JobTask) yamlValue() any {
	var details yaml.MapSlice
	text := func(key, value string) {
		if value != "" {
			details = append(details, yaml.MapItem{Key: key, Value: asYAML(value)})
		}
	}
	duration := func(key string, d time.Duration) {
		if d > 0 {
			text(key, expression.Format(d))
		}
	}
	value, blocks := any(nil), yaml.MapSlice{}
	switch t.Does {
	case doAcquire, doRelease:
		text("lock", t.Lock)
		text("mode", t.Mode)
		duration("within", t.For)
	case doHold:
		duration("for", t.For)
		duration("step_back", t.StepBack)
	case doWait:
		if t.For > 0 {
			value = expression.Format(t.For)
		}
	case doRun:
		value = t.Run
	case doDelete, doTouch, doReplace:
		value = asYAML(t.Znode)
	case doRepeat:
		value, blocks = t.Times, yaml.MapSlice{{Key: "do", Value: savedTasks(t.Do)}}
	case doTry:
		value = savedTasks(t.Do)
		if len(t.Else) > 0 {
			blocks = yaml.MapSlice{{Key: "else", Value: savedTasks(t.Else)}}
		}
	}
	switch {
	case len(details) > 0:
		value = details
	case value == nil:
		return t.Does
	}
	return append(yaml.MapSlice{{Key: t.Does, Value: value}}, blocks...)
}

func savedTasks(tasks []JobTask) []any {
	all := make([]any, len(tasks))
	for i := range tasks {
		all[i] = tasks[i].yamlValue()
	}
	return all
}

// Untimed returns a copy of the plan in which every "hold" and "wait" task lasts until the client is ordered to
// continue. A client whose job fails restarts the job, up to the given number of retries.
func (p *Plan) Untimed(retries int) *Plan {
	c := *p
	c.Jobs, c.forChecker = map[string][]JobTask{}, true
	c.givesUp = false // the checker has its own timeouts, and sends only one kind of order
	for name, tasks := range p.Jobs {
		round := withoutDurations(tasks)
		job := round
		for range retries {
			job = []JobTask{{Does: doTry, Do: round, Else: job}}
		}
		c.Jobs[name] = job
	}
	return &c
}

func withoutDurations(tasks []JobTask) []JobTask {
	all := slices.Clone(tasks)
	for i := range all {
		t := &all[i]
		if t.Does == doHold || t.Does == doWait {
			t.For = 0
		}
		t.Do, t.Else = withoutDurations(t.Do), withoutDurations(t.Else)
	}
	return all
}

// JobVariants returns the default job, followed by variants of it that use the lock's modes. There are two variants for
// each mode. The first acquires the lock in that mode. The second acquires it as the default job does, and then
// switches to that mode while holding it. There are no variants unless the default job is a single acquire, hold and
// release.
func (p *Plan) JobVariants() [][]JobTask {
	job := p.Jobs[""]
	jobs := [][]JobTask{job}
	if len(job) != 3 || job[0].Does != doAcquire || job[2].Does != doRelease {
		return jobs
	}
	for _, mode := range p.Recipe.Modes() {
		acquire, release := job[0], job[2]
		acquire.Mode, release.Mode = mode, mode
		jobs = append(jobs, []JobTask{acquire, job[1], release}, []JobTask{job[0], job[1], acquire, job[1], job[2], job[1], release})
	}
	return jobs
}

// WithOperator returns a copy of the plan with an additional client that deletes the given znodes in order. The client
// waits for an order to continue before each deletion.
func (p *Plan) WithOperator(name string, znodes []string) *Plan {
	c := *p
	c.Processes = append(slices.Clip(p.Processes), name)
	c.Jobs = maps.Clone(p.Jobs)
	for _, path := range znodes {
		c.Jobs[name] = append(c.Jobs[name], JobTask{Does: doWait}, JobTask{Does: doDelete, Znode: path})
	}
	return &c
}

// WithJobs returns a copy of the plan in which Processes[i] runs jobs[i].
func (p *Plan) WithJobs(jobs [][]JobTask) *Plan {
	c := *p
	c.Jobs = map[string][]JobTask{"": p.Jobs[""]}
	for i, name := range p.Processes {
		c.Jobs[name] = jobs[i]
	}
	return &c
}

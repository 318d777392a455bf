package scenarios

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/goccy/go-yaml"

	"lockstep/mistake"
	"lockstep/zk"
)

// Job is what a process does: its own, or what all do.
func (p *Plan) Job(process string) []Task {
	if own, ok := p.Jobs[process]; ok {
		return own
	}
	return p.Jobs[""]
}

// tree reads which znodes there are from the beginning: each with its text, or with the number of its next child.
func (b *binder) tree(n *node, to *[]zk.Znode) {
	if n == nil {
		return
	}
	if n.kind != mapping {
		b.wrong(n, n.String(), "a mapping from znode paths to data")
		return
	}
	for _, f := range n.fields {
		z := zk.Znode{Path: f.key}
		if !zk.ValidPath(f.key) || f.key == "/" {
			b.wrongAt(f.pos, "invalid znode path "+quote(f.key), "an absolute path such as "+Root+"/config")
		}
		if f.value.kind == mapping {
			fields, _ := b.fields(f.value, "a znode", []string{"text", "next"}, "next")
			next := 0
			b.int(fields["next"], 1, math.MaxInt32, &next)
			z.Next = int32(next)
			f.value = fields["text"]
		}
		if f.value != nil && f.value.kind != nothing {
			if word, _, ok := b.value(f.value, "a string"); ok {
				z.Data = []byte(show(word))
			}
		}
		*to = append(*to, z)
	}
}

// does reports whether some process has a task of a kind.
func (p *Plan) does(kind func(*Task) bool) bool {
	var any func([]Task) bool
	any = func(tasks []Task) bool {
		return slices.ContainsFunc(tasks, func(t Task) bool { return kind(&t) || any(t.Do) || any(t.Else) })
	}
	for name, tasks := range p.Jobs {
		if used := name != "" || len(p.Jobs) <= len(p.Processes); used && any(tasks) {
			return true
		}
	}
	return false
}

// UsesAccount reports whether there is something that the lock protects.
func (p *Plan) UsesAccount() bool {
	return p.does(func(t *Task) bool { return t.Does == doRead || t.Does == doWrite })
}

// UsesLock reports whether somebody acquires the lock. Of a run that no script has led nobody knows, and it is looked at for its locks.
func (p *Plan) UsesLock() bool {
	return len(p.Jobs) == 0 || p.does(func(t *Task) bool { return t.Does == doAcquire })
}

// taskWords are what tasks do.
var taskWords = []string{doAcquire, doHold, doRelease, doWait, doRead, doWrite, doRun, doDelete, doRepeat, doTry}

// job reads what a process does: in short, or task by task.
func (b *binder) job(n *node) []Task {
	if n != nil && n.kind == sequence {
		return b.tasks(n)
	}
	acquire, hold, writes, rounds := Task{Does: doAcquire, Lock: b.plan.Locks[0]}, Task{Does: doHold}, false, 1
	if n != nil {
		fields, _ := b.fields(n, "a job", []string{"rounds", "hold", "give_up", "step_back", "writes"})
		b.yes(fields["writes"], &writes)
		b.int(fields["rounds"], 1, mostRounds, &rounds)
		b.durationOr("order", fields["hold"], &hold.For)
		b.durationOr("never", fields["give_up"], &acquire.For)
		b.durationOr("never", fields["step_back"], &hold.StepBack)
	}
	once := []Task{acquire, hold, {Does: doRelease, Lock: acquire.Lock}}
	if writes {
		once = []Task{acquire, {Does: doRead}, hold, {Does: doWrite}, once[2]}
	}
	if rounds == 1 {
		return once
	}
	return []Task{{Does: doRepeat, Times: rounds, Do: once}}
}

func (b *binder) tasks(n *node) []Task {
	var tasks []Task
	for _, item := range b.list(n, "tasks") {
		if b.steps++; b.steps > mostSteps {
			b.wrong(item, tooMany("tasks", mostSteps), "")
			return nil
		}
		if t, ok := b.task(item); ok {
			tasks = append(tasks, t)
		}
	}
	return tasks
}

// task reads one task: a word, or a word with what belongs to it.
func (b *binder) task(n *node) (t Task, ok bool) {
	action := field{pos: n.pos, key: n.text}
	others := map[string]*node{}
	switch n.kind {
	case mapping:
		for _, f := range n.fields {
			if f.key == "do" || f.key == "else" {
				others[f.key] = f.value
			} else if action.key == "" {
				action = f
			} else {
				b.wrongAt(f.pos, fmt.Sprintf(`task has two actions, %q and %q; start each task with "- "`, action.key, f.key), "")
				return t, false
			}
		}
	case scalar:
	default:
		b.wrong(n, n.String(), mistake.Either(taskWords))
		return t, false
	}
	if !slices.Contains(taskWords, action.key) {
		b.unknown(&node{pos: action.pos}, "task", action.key, taskWords)
		return t, false
	}
	t.Does, t.Lock = action.key, b.plan.Locks[0]
	value := action.value
	if value != nil && value.kind == nothing {
		value = nil
	}
	before := len(b.errs)
	b.details(&t, n, value, others)
	for key, other := range others {
		b.wrong(other, fmt.Sprintf("%q cannot be used with %q", key, t.Does), "")
	}
	return t, len(b.errs) == before
}

// details reads what belongs to a task. It takes away the lists of tasks that it has read.
func (b *binder) details(t *Task, n, value *node, others map[string]*node) {
	need := func(what string) bool {
		if value == nil {
			b.wrong(n, "missing value for "+quote(t.Does), what)
		}
		return value != nil
	}
	switch t.Does {
	case doAcquire, doRelease:
		b.part(t, n, value)
	case doHold, doWait:
		if value != nil && value.kind == mapping && t.Does == doHold {
			fields, _ := b.fields(value, "a hold", []string{"for", "step_back"})
			b.durationOr("order", fields["for"], &t.For)
			b.durationOr("never", fields["step_back"], &t.StepBack)
		} else {
			b.durationOr("order", value, &t.For)
		}
	case doRead, doWrite:
		if value != nil {
			b.wrong(value, quote(t.Does)+" takes no value; it always uses the account", "")
		}
	case doRun:
		if functions := b.plan.Recipe.Runs(); need("the name of a function in the recipe") {
			if word, ok := b.word(value); ok && !slices.Contains(functions, word) {
				b.unknown(value, "function", word, functions)
			} else {
				t.Run = word
			}
		}
	case doDelete:
		if need("the path of a znode") {
			if word, ok := b.word(value); ok && (!b.plan.service().Tree || !zk.ValidPath(word) || word == "/") {
				b.wrong(value, "cannot delete "+quote(word), "a ZooKeeper path such as "+Root+"/lock-0000000000")
			} else {
				t.Znode = word
			}
		}
	case doRepeat:
		if need("the number of repetitions") {
			b.int(value, 0, mostRounds, &t.Times)
			if others["do"] == nil {
				b.wrong(n, `"repeat" requires "do" with a list of tasks`, "")
			} else {
				t.Do = b.tasks(others["do"])
			}
			delete(others, "do")
		}
	case doTry:
		if need("a list of tasks") {
			t.Do = b.tasks(value)
			if others["else"] != nil {
				t.Else = b.tasks(others["else"])
			}
			delete(others, "else")
		}
	}
}

// part reads what is acquired or released: which lock, what for, and for how long it is tried.
func (b *binder) part(t *Task, n, value *node) {
	several := len(b.plan.Locks) > 1
	which := value
	if value != nil && value.kind == mapping {
		known := []string{"lock", "mode", "within"}
		if t.Does == doRelease {
			known = known[:2]
		}
		fields, _ := b.fields(value, "the "+t.Does+" task", known)
		b.durationOr("never", fields["within"], &t.For)
		if f := fields["mode"]; f != nil {
			t.Mode, _ = b.word(f)
		}
		which = fields["lock"]
	} else if value != nil && !several { // a word is the one that matters
		t.Mode, _ = b.word(value)
		which = nil
	}
	switch {
	case which != nil:
		if word, ok := b.word(which); ok && !slices.Contains(b.plan.Locks, word) {
			b.unknown(which, "lock", word, b.plan.Locks)
		} else {
			t.Lock = word
		}
	case several:
		b.wrong(n, t.Does+" must name a lock", mistake.Either(b.plan.Locks))
	}
}

// savedJobs are the processes, each with what it does if that is its own.
func (p *Plan) savedJobs() yaml.MapSlice {
	var all yaml.MapSlice
	for _, name := range p.Processes {
		var own any
		if tasks, ok := p.Jobs[name]; ok {
			own = savedTasks(tasks)
		}
		all = append(all, yaml.MapItem{Key: name, Value: own})
	}
	return all
}

// saved is a task as it stands in a file.
func (t *Task) saved() any {
	var details yaml.MapSlice
	text := func(key, value string) {
		if value != "" {
			details = append(details, yaml.MapItem{Key: key, Value: asYAML(value)})
		}
	}
	duration := func(key string, d time.Duration) {
		if d > 0 {
			text(key, show(d))
		}
	}
	value, others := any(nil), yaml.MapSlice{}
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
			value = show(t.For)
		}
	case doRun:
		value = t.Run
	case doDelete:
		value = asYAML(t.Znode)
	case doRepeat:
		value, others = t.Times, yaml.MapSlice{{Key: "do", Value: savedTasks(t.Do)}}
	case doTry:
		value = savedTasks(t.Do)
		if len(t.Else) > 0 {
			others = yaml.MapSlice{{Key: "else", Value: savedTasks(t.Else)}}
		}
	}
	switch {
	case len(details) > 0:
		value = details
	case value == nil:
		return t.Does
	}
	return append(yaml.MapSlice{{Key: t.Does, Value: value}}, others...)
}

func savedTasks(tasks []Task) []any {
	all := make([]any, len(tasks))
	for i := range tasks {
		all[i] = tasks[i].saved()
	}
	return all
}

// AnyTime is the plan with no times of its own: who holds or waits for a while does it until it is told to go on. Who fails
// begins its job again, so many times.
func (p *Plan) AnyTime(again int) *Plan {
	c := *p
	c.Jobs, c.searched = map[string][]Task{}, true
	for name, tasks := range p.Jobs {
		once := untimed(tasks)
		job := once
		for range again {
			job = []Task{{Does: doTry, Do: once, Else: job}}
		}
		c.Jobs[name] = job
	}
	return &c
}

func untimed(tasks []Task) []Task {
	all := slices.Clone(tasks)
	for i := range all {
		t := &all[i]
		if t.Does == doHold || t.Does == doWait {
			t.For = 0
		}
		t.Do, t.Else = untimed(t.Do), untimed(t.Else)
	}
	return all
}

// Uses are what a process can do with a lock that is acquired for several things: it takes it for one of them, or for nothing in
// particular, or goes over from that to one of them. Otherwise there is one use, the plan's own job.
func (p *Plan) Uses() [][]Task {
	job := p.Jobs[""]
	uses := [][]Task{job}
	if len(job) != 3 || job[0].Does != doAcquire || job[2].Does != doRelease {
		return uses
	}
	for _, mode := range p.Recipe.Modes() {
		acquire, release := job[0], job[2]
		acquire.Mode, release.Mode = mode, mode
		uses = append(uses, []Task{acquire, job[1], release}, []Task{job[0], job[1], acquire, job[1], job[2], job[1], release})
	}
	return uses
}

// WithOperator is the plan with one more process. Each time it is told to go on, it deletes the next of some znodes.
func (p *Plan) WithOperator(name string, znodes []string) *Plan {
	c := *p
	c.Processes = append(slices.Clip(p.Processes), name)
	c.Jobs = maps.Clone(p.Jobs)
	for _, path := range znodes {
		c.Jobs[name] = append(c.Jobs[name], Task{Does: doWait}, Task{Does: doDelete, Znode: path})
	}
	return &c
}

// With is the plan with a job for each process.
func (p *Plan) With(jobs [][]Task) *Plan {
	c := *p
	c.Jobs = map[string][]Task{"": p.Jobs[""]}
	for i, name := range p.Processes {
		c.Jobs[name] = jobs[i]
	}
	return &c
}

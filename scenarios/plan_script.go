package scenarios

import (
	"fmt"
	"slices"

	"lockstep/internal/text/mistake"
	"lockstep/scenarios/internal/guess"
	"lockstep/scenarios/internal/yamltree"
	"lockstep/trace/fault"
)

// Limits on a script.
const (
	maxSteps         = 5_000      // as written in the file
	maxExpandedSteps = 10_000_000 // after expanding repeats
)

// stepKeywords lists the actions that a step can have. Each step has exactly one.
var stepKeywords = append([]string{"say", "conclude", "start", "until", "release", "go on", "repeat", "if", "wait", "take", "predict", "expect",
	"fire", "skip", "expire former", "stop", "order children", "part", "give up"},
	fault.Words()...)

func (b *binder) script(n *yamltree.Node) {
	b.plan.Script = b.stepList(n)
	total := 0
	for _, s := range b.plan.Script {
		total += expandedLen(s)
		if total > maxExpandedSteps {
			b.reportAt(yamltree.Pos(s.Pos), tooManyMessage("steps after expanding repeats", maxExpandedSteps), "")
			return
		}
	}
}

// expandedLen returns the number of steps that s executes. A result above maxExpandedSteps is only a lower bound.
func expandedLen(s ScriptStep) int {
	if s.Kind != Repeat {
		return 1
	}
	body := 0
	for _, inner := range s.Do {
		body += expandedLen(inner)
		if body > maxExpandedSteps {
			break
		}
	}
	return max(1, s.Count*body)
}

func (b *binder) stepList(n *yamltree.Node) []ScriptStep {
	var steps []ScriptStep
	var end *yamltree.Node // of an earlier step that always ends the lesson
	for _, item := range b.list(n, "steps") {
		b.stepCount++
		if b.stepCount > maxSteps {
			if b.stepCount == maxSteps+1 {
				b.report(item, tooManyMessage("steps", maxSteps), "")
			}
			return steps
		}
		parsed := b.step(item)
		if end != nil {
			b.checkReachable(parsed, end)
		} else if slices.ContainsFunc(parsed, ScriptStep.ends) {
			end = unconditionalEnd(item)
		}
		steps = append(steps, parsed...)
	}
	return steps
}

// step parses one step. It returns no steps if the action is missing or malformed, one for each target of a fault,
// and the steps of the selected branch for an "if" step.
func (b *binder) step(n *yamltree.Node) []ScriptStep {
	if n.Kind == yamltree.Scalar && n.Text == Finish.String() { // the only step that needs no value
		return []ScriptStep{{Pos: Pos(n.Pos), Kind: Finish}}
	}
	if n.Kind != yamltree.Mapping {
		b.report(n, n.String(), `a step such as "start: all"`)
		b.suggestExamples(b.stepMeant(n.Text))
		return nil
	}
	action, blocks, ok := b.action(n)
	if !ok {
		return nil
	}
	s := ScriptStep{Pos: Pos(action.Pos)}
	value, firstError := action.Value, len(b.errs)
	switch action.Key {
	case "say", "conclude":
		s.Kind, s.Text, s.Concludes = Say, b.narration(value), action.Key == "conclude"
		b.concludes = b.concludes || s.Concludes
		s.premise = b.premise(blocks)
		s.report = b.reportMark(blocks[reportKey])
		b.optionalBool(blocks[endKey], &s.endsLesson)
	case "part":
		s.Kind, s.Text, s.startsPart = Say, b.text(value), true
	case "start":
		s.Kind, s.Targets = Start, b.targets(value, AllProcesses, NextProcess)
	case "until":
		s.Kind, s.Until = Until, b.condition(value)
	case "release", "go on":
		s.Kind, s.Targets = Release, b.targets(value, TheHolder)
		if !b.plan.hasTask(func(t *JobTask) bool { return (t.Does == doHold || t.Does == doWait) && t.For == 0 }) {
			b.reportIfTaken(value, quote(action.Key)+` has no effect because no job waits for it; use "hold: order" in a job`, "")
		}
	case "give up":
		s.Kind, s.Targets = GiveUp, b.targets(value)
		b.plan.givesUp = true
	case "wait":
		s.Kind = Wait
		b.duration(value, 1, &s.For)
	case "take":
		s.Kind, s.Pick = Take, b.pick(value)
	case "fire", "skip", "expire former", "stop", "order children":
		b.manualStep(&s, action.Key, value)
	case "expect":
		s.Kind, s.Check = Check, b.expectation(value, b.results)
	case "predict":
		s.Kind, s.Predict, s.premise = Predict, b.question(value), b.premise(blocks)
	case "repeat":
		s.Kind = Repeat
		b.int(value, 0, maxExpandedSteps, &s.Count)
		s.Do = b.block(n, action, blocks["do"])
		b.optionalBool(blocks[unfoldKey], &s.unfolds)
		if i := slices.IndexFunc(s.Do, func(inner ScriptStep) bool { return inner.startsPart }); i >= 0 {
			b.reportAt(yamltree.Pos(s.Do[i].Pos), `"part" cannot be inside "repeat"`, "")
		}
		if i := slices.IndexFunc(s.Do, ScriptStep.ends); i >= 0 {
			b.reportAt(yamltree.Pos(s.Do[i].Pos), `a conclusion with "end" cannot be inside "repeat"`, "")
		}
	case "if":
		return b.ifStep(n, action, blocks)
	default:
		kind, _ := fault.Parse(action.Key)
		var steps []ScriptStep
		for _, f := range b.faults(kind, value) {
			steps = append(steps, ScriptStep{Pos: s.Pos, Kind: Inject, Fault: f})
		}
		b.suggestWaitingStep(action, firstError)
		return steps
	}
	b.suggestWaitingStep(action, firstError)
	return []ScriptStep{s}
}

// action returns the field that holds a step's action, and the values of its other keys. It records an error
// if the step does not have exactly one action, or has a key that its action does not allow.
func (b *binder) action(n *yamltree.Node) (action yamltree.Field, blocks map[string]*yamltree.Node, ok bool) {
	blocks = map[string]*yamltree.Node{}
	hasUnknownKey := false
	concludes := slices.ContainsFunc(n.Fields, func(f yamltree.Field) bool { return f.Key == "conclude" })
	for _, f := range n.Fields {
		if f.Key == endKey && !concludes {
			b.reportMisplacedEnd(n, f)
			return yamltree.Field{}, nil, false
		}
		if !isBlockKey(f.Key) && !slices.Contains(stepKeywords, f.Key) {
			hasUnknownKey = true
			f.Key = b.reportUnknownStep(n, f)
		}
		switch {
		case f.Key == "":
		case isBlockKey(f.Key):
			blocks[f.Key] = f.Value
		case action.Key != "":
			b.reportAt(f.Pos, fmt.Sprintf(`step has two actions, %q and %q; start each step with "- "`, action.Key, f.Key), "")
			return yamltree.Field{}, nil, false
		default:
			action = f
		}
	}
	if action.Key == "" {
		if !hasUnknownKey {
			b.report(n, "step has no action", mistake.Either(stepKeywords))
		}
		return yamltree.Field{}, nil, false
	}
	allowed := blockKeys[action.Key]
	for _, f := range n.Fields {
		if _, other := blocks[f.Key]; other && !slices.Contains(allowed, f.Key) {
			b.reportAt(f.Pos, fmt.Sprintf("%q cannot be used with %q", f.Key, action.Key), "")
			return yamltree.Field{}, nil, false
		}
	}
	return action, blocks, true
}

// blockKeys lists the keys that may accompany each action.
var blockKeys = map[string][]string{
	"repeat":   {"do", unfoldKey},
	"if":       {"do", "else"},
	"say":      append([]string{reportKey}, premiseKeys...),
	"conclude": append([]string{endKey}, premiseKeys...),
	"predict":  premiseKeys,
}

// isBlockKey reports whether a key accompanies the action of a step.
func isBlockKey(key string) bool {
	return slices.Contains([]string{"do", "else", reportKey, endKey, unfoldKey}, key) || slices.Contains(premiseKeys, key)
}

// reportUnknownStep is like [binder.reportUnknownKey], for a key of the step n.
func (b *binder) reportUnknownStep(n *yamltree.Node, f yamltree.Field) (meant string) {
	if kind, isFault := fault.Parse(n.Fields[0].Key); isFault && slices.Contains(faultKeys(kind), f.Key) {
		b.reportAt(f.Pos, fmt.Sprintf(`%s belongs in the mapping of the fault, as in "%v: {node: NAME, %s: VALUE}"`, quote(f.Key), kind, f.Key), "")
		return ""
	}
	inverted := entryWithColon(guess.Step, f.Value.Text+" "+f.Key, stepKeywords) // for a step such as "c1: crash"
	resemblesStep := guess.For(guess.Step, f.Key) != nil || meaningOf(guess.Step, f.Key, stepKeywords) != ""
	mayBeClient := b.clientsUnknown && inverted != "" && !resemblesStep
	if mayBeClient || slices.Contains(b.plan.Processes, f.Key) {
		b.reportAt(f.Pos, "a step starts with its action, not with a client", `a step such as "start: `+f.Key+`"`)
		b.suggest(inverted)
		return ""
	}
	known := stepKeywords
	if len(n.Fields) > 1 {
		known = append(slices.Clip(known), "do")
	}
	return b.reportUnknownKey(guess.Step, n, f, "step", known)
}

// block parses the "do" list of a "repeat" or "if" step.
func (b *binder) block(n *yamltree.Node, action yamltree.Field, steps *yamltree.Node) []ScriptStep {
	if steps == nil {
		b.report(n, quote(action.Key)+` requires "do" with a list of steps`, "")
		return nil
	}
	return b.stepList(steps)
}

// ifStep validates both branches of an "if" step and returns the steps of the selected one.
func (b *binder) ifStep(n *yamltree.Node, action yamltree.Field, blocks map[string]*yamltree.Node) []ScriptStep {
	cond, ok := b.bool(action.Value)
	outer := b.inUntakenBranch
	defer func() { b.inUntakenBranch = outer }()

	b.inUntakenBranch = outer || !ok || !cond
	then := b.block(n, action, blocks["do"])
	var otherwise []ScriptStep
	if blocks["else"] != nil {
		b.inUntakenBranch = outer || !ok || cond
		otherwise = b.stepList(blocks["else"])
	}
	if cond {
		return then
	}
	return otherwise
}

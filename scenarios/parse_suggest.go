package scenarios

import (
	"cmp"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"

	"lockstep/internal/text/mistake"
	"lockstep/scenarios/internal/expression"
	"lockstep/scenarios/internal/guess"
	"lockstep/scenarios/internal/yamltree"
	"lockstep/trace/fault"
)

// This file finds what the author of an invalid scenario probably meant.

// suggest adds a suggestion to the latest error. It does nothing if text is "".
func (b *binder) suggest(text string) {
	if text != "" {
		b.errs[len(b.errs)-1].Suggestion = mistake.Visible(text)
	}
}

// meaningOf returns the candidate that an unknown word stands for, or "". A common guess comes before a similar spelling,
// which may be a coincidence, as with "clock" and "close".
func meaningOf(at guess.Place, word string, candidates []string) string {
	for _, hint := range guess.For(at, word) {
		if hint.Word != "" && slices.Contains(candidates, hint.Word) {
			return hint.Word
		}
	}
	return mistake.Nearest(word, candidates)
}

// reportUnknownKey records an error for a key of the mapping n that is not among the known ones. It returns the key that was
// probably meant, or "". The caller validates the value under that key, so that one run finds the errors inside it too.
func (b *binder) reportUnknownKey(at guess.Place, n *yamltree.Node, f yamltree.Field, what string, known []string) (meant string) {
	if at == guess.Top && n.Has("script") && slices.Contains(stepKeywords, f.Key) && f.Value.Kind == yamltree.Scalar {
		b.reportAt(f.Pos, fmt.Sprintf(`%s is a step; put it in "script", and start it with "- "`, quote(f.Key)), "")
		return ""
	}
	b.reportUnknown(&yamltree.Node{Pos: f.Pos}, what, f.Key, known)
	if at == guess.Job && strings.EqualFold(f.Key, "timeout") && b.mayUseSetting(n, "timeout") {
		b.errs[len(b.errs)-1].Found += `; the session timeout belongs in "world" and applies to every client, but a job can limit its wait for the lock`
	}
	usable := slices.DeleteFunc(slices.Clone(known), func(key string) bool {
		hasNoEffect := at == guess.World && !b.mayUseSetting(n, key)
		return n.Has(key) || hasNoEffect // "nodes" beside "processes" means servers
	})
	if examples := b.examplesFor(at, n, f, usable); examples != "" {
		b.suggestExamples(examples)
		return ""
	}
	meant = meaningOf(at, f.Key, usable)
	b.suggest(cmp.Or(meant, meaningOf(at, f.Key, known)))
	return meant
}

// suggestExamples is like suggest. If the suggestion alone would not let the clients finish, it also says what they wait for.
func (b *binder) suggestExamples(examples string) {
	b.suggest(examples)
	awaitsRelease := func(t *JobTask) bool { return t.Does == doHold && t.For == 0 }
	if strings.Contains(examples, guess.RunToEnd) && b.plan != nil && b.plan.hasTask(awaitsRelease) {
		b.errs[len(b.errs)-1].Found += `; a holder also needs a "release" step, or a job such as "job: {hold: 1s}"`
	}
}

// entryWithColon returns the step or task that a text such as "crash c1" or "sleep:1s" stands for, in quotes, or "".
func entryWithColon(at guess.Place, text string, keywords []string) string {
	words := strings.Fields(strings.Replace(text, ":", " ", 1))
	const maxKeywordLen = 2 // in words, as in "drop reply"
	for length := min(maxKeywordLen, len(words)-1); length > 0; length-- {
		key := strings.Join(words[:length], " ")
		if !slices.Contains(keywords, key) {
			key = guess.Word(at, key)
		}
		if key != "" {
			return quote(key + ": " + strings.Join(words[length:], " "))
		}
	}
	return ""
}

// connectives are the words that join the parts of a fault in a line such as "cut zk1 from zk2".
var connectives = []string{"from", "to", "and", "by", "for"}

// faultMeant returns the step that a fault's value such as "zk1 from zk2" or "c1 by 50ms" stands for, in quotes, or "". That
// form is valid in the shell and in ctl.
func (b *binder) faultMeant(kind fault.Kind, text string) string {
	words := strings.Fields(strings.ReplaceAll(text, ",", " "))
	nodes := slices.Concat(b.plan.Processes, b.plan.Servers, []string{TheHolder, TheLeader})
	if len(words) < 2 || !slices.Contains(nodes, words[0]) {
		return ""
	}
	if slices.Contains(b.plan.Processes, words[0]) && slices.Contains(b.plan.Processes, words[1]) {
		return "" // several targets, because there is no link between clients
	}
	unused := faultKeys(kind)[1:]
	entries := []string{"node: " + words[0]}
	for _, word := range words[1:] {
		_, durationErr := expression.ParseDuration(word)
		var key string
		switch {
		case slices.Contains(connectives, word):
			continue
		case slices.Contains(nodes, word):
			key = "from"
		case slices.Contains(fault.Operations(), word):
			key = "operation"
		case durationErr == nil:
			key = "by"
		}
		i := slices.Index(unused, key)
		if i < 0 {
			return ""
		}
		unused = slices.Delete(unused, i, i+1)
		entries = append(entries, key+": "+word)
	}
	if len(entries) == 1 {
		return ""
	}
	return `"` + kind.String() + ": {" + strings.Join(entries, ", ") + `}"`
}

// stepMeant returns the step that a text without a colon stands for, in quotes, or "".
func (b *binder) stepMeant(text string) string {
	for kind, name := range fault.Words() {
		if value, ok := strings.CutPrefix(text, name+" "); ok {
			return cmp.Or(b.faultMeant(fault.Kind(kind), value), entryWithColon(guess.Step, text, stepKeywords))
		}
	}
	if slices.ContainsFunc(guess.For(guess.Step, text), func(h guess.Hint) bool { return h.Example == guess.RunToEnd }) {
		return quote(guess.RunToEnd)
	}
	return entryWithColon(guess.Step, text, stepKeywords)
}

// waitingSteps lists the steps whose names can be read as "let time pass".
var waitingSteps = []string{"wait", "until", "delay", "pause"}

// suggestWaitingStep replaces the errors that a step has caused, from b.errs[first] on, if its value is valid for "wait" or
// "until".
func (b *binder) suggestWaitingStep(action yamltree.Field, first int) {
	if len(b.errs) == first || !slices.Contains(waitingSteps, action.Key) {
		return
	}
	value, meant := action.Value, ""
	switch {
	case b.accepts(func(trial *binder) { trial.duration(value, 1, new(time.Duration)) }):
		meant = "wait"
	case b.accepts(func(trial *binder) { trial.condition(value) }):
		meant = "until"
	default:
		return
	}
	b.errs = b.errs[:first]
	b.report(value, value.String()+" for "+quote(action.Key), "")
	b.suggest(quote(meant + ": " + value.Text))
}

// accepts reports whether parse finds no error. It records none.
func (b *binder) accepts(parse func(trial *binder)) bool {
	trial := *b
	trial.errs = nil
	trial.inUntakenBranch = false
	parse(&trial)
	return len(trial.errs) == 0
}

// fillerWords are the words of a sentence such as "c1 is holding the lock" that a condition omits.
var fillerWords = []string{"is", "are", "the", "lock"}

// conditionMeant returns the condition that a text such as "finished", "c1.holds" or "c1 has the lock" stands for, or "".
func conditionMeant(text string) string {
	words := slices.DeleteFunc(strings.Fields(strings.ReplaceAll(text, ".", " ")), func(w string) bool { return slices.Contains(fillerWords, w) })
	switch len(words) {
	case 1:
		return meaningOf(guess.RunState, words[0], stateNames[:Idle])
	case 2:
		if state := meaningOf(guess.ClientState, words[1], stateNames[Idle:]); state != "" {
			return words[0] + " " + state
		}
	}
	return ""
}

// faultyToken splits the rest of an expression after its first name or single "=".
var faultyToken = regexp.MustCompile(`^(\w+|=)(.*)$`)

// expressionMeant returns a boolean expression that differs from text only in the token at offset, in quotes, or "".
func expressionMeant(text string, offset int, in expression.Scope) string {
	runes := []rune(text)
	offset = min(max(offset, 0), len(runes))
	match := faultyToken.FindStringSubmatch(string(runes[offset:]))
	if match == nil {
		return ""
	}
	before, token, after := string(runes[:offset]), match[1], match[2]

	var candidates []string
	if token == "=" {
		candidates = append(candidates, before+"=="+after)
	}
	if result := guess.Word(guess.Result, token); result != "" {
		candidates = append(candidates, before+result+after)
	}
	// A condition of "until", such as "c1 holds the lock", has a space where an expression has a dot.
	field := cmp.Or(guess.Word(guess.ClientField, token), token)
	candidates = append(candidates, strings.TrimRight(before, ". ")+"."+field+strings.TrimSuffix(after, " the lock"))
	return firstValidCondition(in, candidates...)
}

// comparisonMeant returns the expression that a mapping such as {max_holders: 1} stands for, in quotes, or "".
func comparisonMeant(n *yamltree.Node, in expression.Scope) string {
	if len(n.Fields) != 1 || n.Fields[0].Value.Kind != yamltree.Scalar {
		return ""
	}
	name, value := n.Fields[0].Key, n.Fields[0].Value.Text
	result := cmp.Or(guess.Word(guess.Result, name), name)
	field := cmp.Or(guess.Word(guess.ClientField, name), name)
	if value == "true" { // "mutual_exclusion: true"
		return firstValidCondition(in, result)
	}
	return firstValidCondition(in, result+" == "+value, value+"."+field) // the second is for "holder: c1"
}

// firstValidCondition returns the first candidate that is a boolean expression, in quotes, or "".
func firstValidCondition(in expression.Scope, candidates ...string) string {
	for _, text := range candidates {
		if f, err := expression.Compile(text, in); err == nil && f.ResultType == reflect.TypeFor[bool]() {
			return `"` + text + `"`
		}
	}
	return ""
}

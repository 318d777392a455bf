package scenarios

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/scenarios/internal/expression"
	"lockstep/scenarios/internal/guess"
	"lockstep/scenarios/internal/yamltree"
)

// A Question asks the learner to predict what will happen. Its answer is always computed from the run.
type Question struct {
	Pos     Pos
	Ask     string
	Choices []string // labels shown to the learner; may be empty
	Values  []string // the answer value of each choice; nil if the labels are the values
	Answer  *Answer
	Because string // optional explanation, shown with the answer
}

// Numbered reports whether the learner can select a choice by its number. It returns false if any label is itself an
// integer, because a number would then be ambiguous.
func (q *Question) Numbered() bool {
	return !slices.ContainsFunc(q.Choices, func(c string) bool { _, err := strconv.Atoi(c); return err == nil })
}

// An Answer is an expression that computes the answer to a question.
type Answer struct {
	Pos     Pos
	Text    string
	formula *expression.Formula
	params  map[string]any
}

// Eval computes the answer from the results of a run. The map must include the results that only answers can use, such
// as "next_holder".
func (a *Answer) Eval(results map[string]any) (any, error) {
	return a.formula.Eval(results, a.params)
}

// answerSamples holds sample values for the results that only answers can use.
var answerSamples = map[string]any{
	"next_holder": "", // the next client to acquire the lock, or "" if none does
}

// question parses the value of a "predict" step.
func (b *binder) question(n *yamltree.Node) *Question {
	fields, ok := b.fieldsIn(guess.Question, n, "a question", []string{"ask", "choices", "answer", "because"}, "ask", "answer")
	if !ok {
		return nil
	}
	q := &Question{Pos: Pos(n.Pos), Ask: b.text(fields["ask"]), Because: b.text(fields["because"])}
	if choices := fields["choices"]; choices != nil {
		q.Values, q.Choices = b.choices(choices)
	}
	if answer := fields["answer"]; answer != nil {
		q.Answer = b.answer(answer)
	}
	return q
}

// choices parses either a list of labels or a mapping from answer values to labels.
func (b *binder) choices(n *yamltree.Node) (values, labels []string) {
	if n.Kind != yamltree.Mapping || len(n.Fields) == 0 {
		for _, item := range b.list(n, "choices, or a mapping from answers to labels") {
			if label := b.text(item); !slices.Contains(labels, label) { // computed labels can coincide
				labels = append(labels, label)
			}
		}
		return nil, labels
	}
	seen := map[string]bool{}
	for _, f := range n.Fields {
		label := b.text(f.Value)
		if label != "" && seen[normalizeAnswer(label)] { // the learner answers with a label, so each label must identify one value
			b.report(f.Value, "duplicate label "+quote(label), "a different label for each choice")
		}
		seen[normalizeAnswer(label)] = true
		values, labels = append(values, f.Key), append(labels, label)
	}
	return values, labels
}

// answer compiles the expression that computes a question's answer. It returns nil after an error.
func (b *binder) answer(n *yamltree.Node) *Answer {
	if n.Kind == yamltree.Scalar && !strings.HasPrefix(n.Text, "=") {
		b.report(n, n.String(), "an expression, such as = next_holder (answers are computed from the run)")
		return nil
	}
	f, text, ok := b.resultExpr(n, b.answers)
	if !ok {
		return nil
	}
	if kind := describeType(f.ResultType); kind == recordKind {
		b.report(n, "the expression returns "+kind, "a string, number, boolean or list")
		b.suggest(b.answerMeant(text))
		return nil
	}
	return &Answer{Pos(n.Pos), text, f, b.plan.Params}
}

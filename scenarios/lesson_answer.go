package scenarios

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/scenarios/internal/choices"
)

// AnswerText returns the correct answer as text: the label of the choice with that value or, if there is no such
// choice, the formatted value. An empty answer is shown as "nobody", and a nil answer as undetermined.
// [AskedQuestion.IsCorrect] compares answers with this text.
func (a AskedQuestion) AnswerText() string {
	if a.Question != nil && a.Answer != nil {
		if i := slices.Index(a.Values, fmt.Sprint(a.Answer)); i >= 0 && i < len(a.Choices) {
			return a.Choices[i]
		}
	}
	v := reflect.ValueOf(a.Answer)
	switch {
	case a.Answer == nil:
		return choices.Messages.English().T("answer.unknown")
	case a.Answer == "", v.Kind() == reflect.Slice && v.Len() == 0:
		return choices.Messages.English().T("answer.nobody")
	case v.Kind() != reflect.Slice:
		return fmt.Sprint(a.Answer)
	}
	items := make([]string, v.Len())
	for i := range items {
		items[i] = fmt.Sprint(v.Index(i).Interface())
	}
	return strings.Join(items, ", ")
}

// prediction returns the question and its answer as a Result reports them.
func (a AskedQuestion) prediction() Prediction {
	return Prediction{Ask: a.Ask, Answer: a.Answer, Label: a.AnswerText(), Because: a.Because, Event: a.Event, Withdrawn: a.Withdrawn}
}

// IsCorrect reports whether a chosen label or a typed answer matches [AskedQuestion.AnswerText] or its translation. It
// ignores case, and treats spaces, commas, semicolons and square brackets as equivalent separators.
func (a AskedQuestion) IsCorrect(answer string) bool {
	matches := func(text string) bool { return normalizeAnswer(answer) == normalizeAnswer(text) }
	if matches(a.AnswerText()) {
		return true
	}
	return a.Question != nil && matches(i18n.Choice(a.Ask, a.AnswerText()))
}

func normalizeAnswer(s string) string {
	return strings.Join(strings.FieldsFunc(strings.ToLower(s), func(r rune) bool { return strings.ContainsRune(" ,;[]，、；", r) }), " ")
}

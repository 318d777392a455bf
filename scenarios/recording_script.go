package scenarios

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/goccy/go-yaml"

	"lockstep/scenarios/internal/expression"
)

// A scriptWriter converts recorded actions into the steps of a script.
type scriptWriter struct {
	file   *savedFile
	params map[string]any
	events int         // length of the trace after the last action
	last   *ScriptStep // the last step, to which more targets may be added; nil if none
}

func (w *scriptWriter) writeStep(key string, value any) {
	w.file.Script = append(w.file.Script, yaml.MapSlice{{Key: key, Value: value}})
}

// add writes the steps that advance to the action's position, followed by the action.
func (w *scriptWriter) add(a action) {
	if w.advanceTo(a.at) {
		w.last = nil
	}
	w.events = a.eventsAfter
	if w.last != nil && w.last.Kind == a.step.Kind && (a.step.Kind == Start || a.step.Kind == Release) {
		w.addTarget(a.step)
		return
	}
	w.writeAction(a.step)
	w.last = &ScriptStep{Kind: a.step.Kind, Targets: slices.Clone(a.step.Targets)}
}

// markLast says whether the last step, a "say" step with the given text, reports a move. Other narration needs a mark only if it
// reads like a report in a released file.
func (w *scriptWriter) markLast(isReport bool, text string) {
	if isReport || releasedReport.MatchString(text) {
		last := &w.file.Script[len(w.file.Script)-1]
		*last = append(*last, yaml.MapItem{Key: reportKey, Value: isReport})
	}
}

// withdrawLast gives the last step a premise that never holds.
func (w *scriptWriter) withdrawLast() {
	last := &w.file.Script[len(w.file.Script)-1]
	*last = append(*last, yaml.MapItem{Key: "when", Value: false})
}

// advanceTo writes the steps that advance the run to a position. It reports whether any were needed.
func (w *scriptWriter) advanceTo(at runPosition) bool {
	before := len(w.file.Script)
	if at.events > w.events {
		w.writeStep("until", Condition{State: Happened, Event: at.events}.String())
	}
	if at.elapsed > 0 {
		w.writeStep("wait", expression.Format(at.elapsed))
	}
	for range at.steps {
		w.writeStep("take", NextStep)
	}
	return len(w.file.Script) > before
}

// addTarget merges a "start" or "release" step into the previous step, which must be of the same kind. If that step
// already names the client, addTarget writes a separate step.
func (w *scriptWriter) addTarget(s *ScriptStep) {
	if slices.Contains(w.last.Targets, s.Targets[0]) { // a list must not name a client twice
		w.writeAction(s)
		w.last.Targets = slices.Clone(s.Targets)
		return
	}
	w.last.Targets = append(w.last.Targets, s.Targets...)
	w.file.Script[len(w.file.Script)-1][0].Value = w.last.Targets
}

func (w *scriptWriter) writeAction(s *ScriptStep) {
	switch s.Kind {
	case Say:
		word := "say"
		if s.Concludes {
			word = "conclude"
		}
		w.writeStep(word, escapeTemplate(s.Text))
	case Start, Release, GiveUp:
		w.writeStep(s.Kind.String(), s.Targets[0])
	case Take:
		take := yaml.MapSlice{{Key: "at", Value: s.Pick.Node}}
		switch {
		case s.Pick.Node == NextStep:
			w.writeStep("take", NextStep)
			return
		case s.Pick.From != "":
			take = append(take, yaml.MapItem{Key: "from", Value: s.Pick.From})
		}
		w.writeStep("take", take)
	case Inject:
		f := s.Fault
		fields := yaml.MapSlice{{Key: "node", Value: f.Node}}
		if f.Peer != "" {
			fields = append(fields, yaml.MapItem{Key: "from", Value: f.Peer})
		}
		if f.Kind.Timed() {
			fields = append(fields, yaml.MapItem{Key: "by", Value: expression.Format(f.By)})
		}
		if f.Operation != "" {
			fields = append(fields, yaml.MapItem{Key: "operation", Value: f.Operation})
		}
		if len(fields) == 1 {
			w.writeStep(f.Kind.String(), f.Node)
		} else {
			w.writeStep(f.Kind.String(), fields)
		}
	case Fire, Skip, ExpireFormer, Finish, OrderChildren:
		w.writeStep(s.Kind.String(), s.manualValue())
	case Predict:
		w.writeQuestion(s.Predict)
	case Check:
		w.keepParams(s.Check.formula)
		w.writeStep("expect", asYAML(s.Check.Text))
	}
}

func (w *scriptWriter) writeQuestion(q *Question) {
	fields := yaml.MapSlice{{Key: "ask", Value: escapeTemplate(q.Ask)}}
	if len(q.Values) > 0 {
		var choices yaml.MapSlice
		for i, value := range q.Values {
			choices = append(choices, yaml.MapItem{Key: value, Value: escapeTemplate(q.Choices[i])})
		}
		fields = append(fields, yaml.MapItem{Key: "choices", Value: choices})
	} else if len(q.Choices) > 0 {
		var choices []any
		for _, c := range q.Choices {
			choices = append(choices, escapeTemplate(c))
		}
		fields = append(fields, yaml.MapItem{Key: "choices", Value: choices})
	}
	w.keepParams(q.Answer.formula)
	fields = append(fields, yaml.MapItem{Key: "answer", Value: asYAML("= " + q.Answer.Text)})
	if q.Because != "" {
		fields = append(fields, yaml.MapItem{Key: "because", Value: escapeTemplate(q.Because)})
	}
	w.writeStep("predict", fields)
}

// keepParams saves the parameters that an expression uses, restricted to their current values.
func (w *scriptWriter) keepParams(f *expression.Formula) {
	for _, name := range f.Names {
		value, ok := w.params[name]
		if !ok {
			continue
		}
		if w.file.Params == nil {
			w.file.Params = map[string]savedParam{}
		}
		w.file.Params[name] = savedParam{savedValue{value}, []savedValue{{value}}}
	}
}

// escapeTemplate returns the YAML value for text, escaped so that no part of it is read as an expression.
func escapeTemplate(text string) any {
	if strings.TrimSpace(text) == "" { // a blank string would be rejected, so add an empty expression
		return asYAML(`{{""}}` + text)
	}
	return asYAML(strings.ReplaceAll(text, "{{", `{{"{{"}}`))
}

// escapeOptional is like escapeTemplate but returns nil for an empty string.
func escapeOptional(text string) any {
	if text == "" {
		return nil
	}
	return escapeTemplate(text)
}

// plainScalar matches single-line strings that need no quotes in YAML.
var plainScalar = regexp.MustCompile(`^[=\pL\pN]([\pL\pN .,;?()'/_+*=<>\[\]"-]*[\pL\pN.?)\]])?$`)

// asYAML returns the value to marshal for text. The value is quoted unless the text is safe as a plain or block scalar.
func asYAML(text string) any {
	lines := strings.Split(text, "\n")
	hasTrailingSpace := func(line string) bool { return strings.TrimRightFunc(line, unicode.IsSpace) != line }
	switch {
	case len(lines) == 1 && plainScalar.MatchString(text):
		return text
	case len(lines) == 1, lines[0] == "", lines[0][0] == ' ', strings.Contains(text, "\t"), slices.ContainsFunc(lines, hasTrailingSpace):
		return savedValue{text}
	}
	return text
}

func allAsYAML(texts []string) []any {
	var all []any
	for _, text := range texts {
		all = append(all, asYAML(text))
	}
	return all
}

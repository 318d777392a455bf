package scenarios

import (
	"embed"
	"io/fs"
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/scenarios/internal/expression"
	"lockstep/scenarios/internal/yamltree"
	"lockstep/scenarios/internal/zkcli"
)

// mistakeFS holds the lists of common mistakes that a task can name.
//
//go:embed mistakes/*.yaml
var mistakeFS embed.FS

// A remark is a sentence about an operation that meets a condition: a mistake or a conclusion.
type remark struct {
	when   *expression.Formula // nil matches every operation
	say    template            // empty for a mistake that only prevents the later ones from matching
	advice bool                // whether the operation may also be part of a correct route
}

// A feedback is a remark as it applies to one operation.
type feedback struct {
	text   string // in English; "" if there is nothing to say
	advice bool
	failed bool // whether the operation was a request that failed
}

func (r remark) dependsOnRun() bool { return r.when != nil || len(r.say.parts) > 1 }

// firstRemark returns the first remark that applies to one of the operations. It skips a remark whose text cannot be
// computed.
func firstRemark(remarks []remark, operations []operation, a attempt) feedback {
	var fields []map[string]any
	for _, op := range operations {
		fields = append(fields, op.fields())
	}
	for _, r := range remarks {
		for i, f := range fields {
			if r.when != nil && !a.satisfies(r.when, f) {
				continue
			}
			if text, ok := r.text(f, a); ok {
				return feedback{text: text, advice: r.advice, failed: operations[i].Error != ""}
			}
		}
	}
	return feedback{}
}

func (r remark) text(fields map[string]any, a attempt) (string, bool) {
	var text strings.Builder
	for _, part := range r.say.parts {
		text.WriteString(part.prefix)
		if part.formula == nil {
			continue
		}
		v, err := part.formula.Eval(a, fields)
		if err != nil {
			return "", false
		}
		text.WriteString(expression.Format(v))
	}
	return strings.TrimSpace(text.String()), true
}

// withFeedback adds the task's feedback to the entry of the last command. If zkCli rejected the command, its last hint
// becomes the feedback.
func (s *Shell) withFeedback(e ShellEntry) ShellEntry {
	if s.judge == nil {
		return e
	}
	e.Lines = slices.Clone(e.Lines)
	_, text := cutClient(e.Command)
	words := zkcli.Split(text)
	reason := ShellLine{Kind: ShellHint}
	isHint := func(l ShellLine) bool { return l.Kind == ShellHint }
	switch state := s.judge.stateAfter(s.Trace(), s.Entries()); {
	case state.feedback.text != "":
		reason.text = func() string { return i18n.Text(state.feedback.text) }
		if state.feedback.advice {
			reason.Client = e.Client()
		} else if state.feedback.failed { // the hint about the error would say the same
			e.Lines = slices.DeleteFunc(e.Lines, isHint)
		}
	case state.Solved || !e.rejected || len(words) == 0 || words[0] == "help":
	case zkcli.Usage(words[0]) == "":
		e.Lines = slices.DeleteFunc(e.Lines, isHint)
		reason.text = unknownCommand(words[0])
	case len(words) > 1 && clientPrefix.MatchString(words[1]):
		client, _ := cutClient(words[1])
		reason.text = func() string { return taskText.T("client_first", "who", client) }
	case slices.ContainsFunc(e.Lines, isHint):
		for i, line := range slices.Backward(e.Lines) {
			if isHint(line) { // earlier hints are warnings, not the reason
				e.Lines[i].Client = ""
				break
			}
		}
	default:
		reason.text = func() string { return taskText.T("invalid", "usage", zkcli.Usage(words[0])) }
	}
	if reason.text != nil {
		e.Lines = append(e.Lines, reason)
	}
	return e
}

// remarks parses a list of remarks. An item that is a name stands for a built-in list of mistakes.
func (b taskBinder) remarks(n *yamltree.Node, in expression.Scope) (all []remark) {
	if n == nil {
		return nil
	}
	for _, item := range b.list(n, "remarks") {
		if item.Kind == yamltree.Scalar {
			all = append(all, b.commonMistakes(item)...)
			continue
		}
		fields, _ := b.fields(item, "a remark", []string{"when", "say", "advice"})
		r := remark{when: b.stepCondition(fields["when"], in)}
		b.optionalBool(fields["advice"], &r.advice)
		if say := fields["say"]; b.line(say) != "" {
			r.say = b.templateIn(say, in)
		}
		all = append(all, r)
	}
	return all
}

// commonMistakes returns the built-in list that n names. Such a list refers to no step.
func (b taskBinder) commonMistakes(n *yamltree.Node) []remark {
	const dir = "mistakes"
	file := dir + "/" + n.Text + ".yaml"
	src, err := mistakeFS.ReadFile(file)
	if err != nil {
		var names []string
		files, _ := fs.ReadDir(mistakeFS, dir)
		for _, f := range files {
			names = append(names, strings.TrimSuffix(f.Name(), ".yaml"))
		}
		b.reportUnknown(n, "list of mistakes", n.Text, names)
		return nil
	}
	if b.commonLists[file] == nil {
		list, root := newTaskBinder(file, src)
		b.commonLists[file] = list.remarks(root, operationScope())
		b.errs = append(b.errs, list.errs...)
	}
	return b.commonLists[file]
}

package scenarios

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/course/catalog"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios/internal/expression"
	"lockstep/scenarios/internal/yamltree"
)

// FindTask returns the built-in task with the given name or, if [IsPath] reports true, the task in that file.
func FindTask(ctx context.Context, nameOrFile string) (*ShellTask, error) {
	if IsPath(nameOrFile) {
		f, err := OpenFile(nameOrFile)
		if err != nil {
			return nil, err
		}
		defer f.Close()
		src, err := io.ReadAll(io.LimitReader(f, yamltree.MaxFileBytes+1))
		if err != nil {
			return nil, err
		}
		return ParseTask(ctx, nameOrFile, src)
	}
	file, src, err := catalog.ReadTask(nameOrFile)
	if err != nil {
		return nil, err
	}
	b, task := parseTask(file, src) // the tests play the solution
	task.Name = nameOrFile
	_, err = b.scenario()
	return task, err
}

// ParseTask reads a task file, and verifies that its solution solves it. Errors in the file are of type [mistake.Errors].
func ParseTask(ctx context.Context, file string, src []byte) (*ShellTask, error) {
	b, task := parseTask(mistake.Visible(file), src)
	if len(b.errs) == 0 {
		if err := b.playSolution(ctx, task); err != nil {
			return nil, err
		}
	}
	if _, err := b.scenario(); err != nil {
		return nil, err
	}
	return task, nil
}

var taskKeys = []string{"title", "goal", "tags", "text", "setup", "steps", "mistakes", "conclude", "solution", "par", "lock", "storage",
	"token_from_lock"}

const maxTaskSteps = 20

// A taskBinder parses a task file.
type taskBinder struct {
	*binder
	commonLists map[string][]remark // the built-in lists of mistakes that have been parsed, by file
}

// newTaskBinder parses YAML. The root is nil if that fails.
func newTaskBinder(file string, src []byte) (taskBinder, *yamltree.Node) {
	text, root, errs := yamltree.Parse(file, src)
	return taskBinder{&binder{Scenario: &Scenario{File: file, source: text}, errs: errs}, map[string][]remark{}}, root
}

func parseTask(file string, src []byte) (taskBinder, *ShellTask) {
	b, root := newTaskBinder(file, src)
	task := &ShellTask{Source: string(src)}
	if root == nil {
		return b, task
	}
	if root.Has("script") && !root.Has("steps") {
		b.report(root, "this file is a scenario, not a task; open it with lockstep play "+file, "")
		return b, task
	}
	b.sections, _ = b.fields(root, "a task", taskKeys, "title", "goal", "steps", "solution")
	task.Title, task.Goal = b.line(b.sections["title"]), b.line(b.sections["goal"])
	task.Tags = b.lines(b.sections["tags"], "tags")
	if n := b.sections["text"]; n != nil && b.checkText(n) {
		task.Text = strings.TrimSpace(n.Text)
	}
	task.lock, task.storage = b.line(b.sections["lock"]), b.line(b.sections["storage"])
	b.optionalBool(b.sections["token_from_lock"], &task.tokenFromLock)
	task.Setup, task.Solution = b.shellCommands(b.sections["setup"]), b.shellCommands(b.sections["solution"])
	task.Par = len(task.Solution)
	if n := b.sections["par"]; n != nil {
		if task.Par, _ = strconv.Atoi(n.Text); task.Par < 1 || task.Par > MaxShellCommands {
			b.report(n, n.String(), fmt.Sprintf("a number of commands from 1 to %d", MaxShellCommands))
		}
	}
	in := operationScope()
	if n := b.sections["steps"]; n != nil {
		if len(n.Items) > maxTaskSteps {
			b.report(n, tooManyMessage("steps", maxTaskSteps), "")
		}
		for _, item := range b.list(n, "steps") {
			task.Steps = append(task.Steps, b.taskStep(item, in))
		}
	}
	task.mistakes = b.remarks(b.sections["mistakes"], in)
	if n := b.sections["conclude"]; n != nil && n.Kind == yamltree.Sequence {
		task.conclusions = b.remarks(n, in)
		task.Conclusion = firstRemark(slices.DeleteFunc(slices.Clone(task.conclusions), remark.dependsOnRun), []operation{{}}, nil).text
	} else {
		task.Conclusion = b.line(n)
	}
	return b, task
}

// lines parses a list of single-line strings, or one such string. It returns nil if n is nil.
func (b *binder) lines(n *yamltree.Node, itemKind string) (lines []string) {
	switch {
	case n == nil:
	case n.Kind == yamltree.Scalar:
		lines = append(lines, b.line(n))
	default:
		for _, item := range b.list(n, itemKind) {
			lines = append(lines, b.line(item))
		}
	}
	return lines
}

// shellCommands parses a block of text with one command on each line, or a list of commands.
func (b *binder) shellCommands(n *yamltree.Node) (commands []string) {
	if n == nil || n.Kind != yamltree.Scalar {
		return b.lines(n, "commands")
	}
	for line := range strings.Lines(n.Text) {
		if line = strings.TrimSpace(cleanShellLine(line)); line != "" && !strings.HasPrefix(line, "#") {
			commands = append(commands, line)
		}
	}
	return commands
}

var stepNamePattern = regexp.MustCompile(`^[A-Za-z]\w*$`)

// taskStep parses a step, and adds its name to the scope of the later steps.
func (b taskBinder) taskStep(n *yamltree.Node, in expression.Scope) TaskStep {
	fields, _ := b.fields(n, "a step", []string{"say", "name", "when", "unless", "hints", "mistakes"}, "say", "when")
	step := TaskStep{Text: b.line(fields["say"]), Hints: b.lines(fields["hints"], "hints"), name: b.line(fields["name"]),
		when: b.stepCondition(fields["when"], in), unless: b.stepCondition(fields["unless"], in), mistakes: b.remarks(fields["mistakes"], in)}
	switch _, taken := in.Values[step.name]; {
	case step.name == "":
	case taken || slices.Contains(expression.Functions, step.name):
		b.report(fields["name"], "the name "+quote(step.name)+" is already in use", "")
	case !stepNamePattern.MatchString(step.name):
		b.report(fields["name"], fields["name"].String(), "a name of letters, digits and underscores")
	default:
		in.Values[step.name] = operation{}
	}
	return step
}

func (b *binder) stepCondition(n *yamltree.Node, in expression.Scope) *expression.Formula {
	if n == nil {
		return nil
	}
	f, _ := b.boolExpr(n, in)
	return f
}

// playSolution reports a command of the setup or the solution that the shell refuses or that counts as a mistake, and
// the first step that the solution does not complete. It returns an error only if the shell fails.
func (b *binder) playSolution(ctx context.Context, task *ShellTask) error {
	s, err := NewShell(ctx)
	if err != nil {
		return err
	}
	defer s.Close()
	s.judge = newTaskJudge(task)
	for i, line := range slices.Concat(task.Setup, task.Solution) {
		err := s.append(ctx, line, "")
		if _, refused := errors.AsType[refusal](err); refused {
			section := b.sections["solution"]
			if i < len(task.Setup) {
				section = b.sections["setup"]
			}
			b.reportAt(b.source.Locate(section, line), err.Error(), "")
			return nil
		} else if err != nil {
			return err
		}
		if f := s.judge.stateAfter(s.Trace(), s.Entries()).feedback; f.text != "" && !f.advice {
			b.reportAt(b.source.Locate(b.sections["solution"], line), "this command of the solution matches a mistake: "+f.text, "")
		}
	}
	if p := s.Progress(); !p.Solved {
		b.report(b.sections["steps"].Items[p.Steps], fmt.Sprintf("the solution does not complete step %d", p.Steps+1), "")
	}
	return nil
}

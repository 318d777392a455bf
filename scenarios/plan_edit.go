package scenarios

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"sort"
	"strings"

	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/parser"

	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/internal/text/mistake"
	"lockstep/trace"
)

// This file lets the user edit a lock's code and repeat a run with the edited lock.

// LockFile returns the path of the user's file that contains the plan's recipe, or "" if there is no such file.
func (p *Plan) LockFile() string {
	if !recipe.IsScript(p.Lock) {
		return ""
	}
	return p.Scenario.recipes.path(p.Lock)
}

// WithLock returns a plan like p that uses the current contents of a recipe file as its lock.
func (p *Plan) WithLock(file string) (*Plan, error) {
	name := filepath.Base(file)
	return p.withLock(name, p.Scenario.recipes.withFile(name, file))
}

// WithScript returns a plan like p that uses text as its recipe, under the given file name.
func (p *Plan) WithScript(name, text string) (*Plan, error) {
	texts := p.Scenario.recipes.all()
	texts[name] = text
	return p.withLock(name, newRecipeFiles("", texts))
}

func (p *Plan) withLock(name string, recipes *recipeFiles) (*Plan, error) {
	recipes.dialect = p.Scenario.recipes.dialect
	recipes.isEdited = true
	recipe, err := recipe.Read(name, recipes.open)
	if err != nil {
		return nil, countRemaining(err)
	}
	if on := p.Recipe.On; recipe.On != on {
		return nil, fmt.Errorf("%s uses %v, but this run uses %v", name, recipe.On, on)
	}
	if p.Exercise.Blank && !recipe.IsLock() {
		return nil, fmt.Errorf("%s:1:1: missing function acquire(my); a lock must define both acquire and release", name)
	}
	if p.Scenario.otherLock != "" {
		s, err := p.Scenario.withOtherLock(name, recipes)
		if err != nil {
			return nil, err
		}
		s.editedLock = name
		s.adaptsServers = p.Scenario.adaptsServers
		return s.Bind(p.Values())
	}
	text, err := p.sourceWithLock(name)
	if err != nil {
		return nil, err
	}
	s, err := parseOutline(p.Scenario.File, text, recipes).scenario()
	if err != nil {
		return nil, err
	}
	s.isLesson, s.editedLock = p.Scenario.isLesson, name
	s.edition = p.Scenario.edition
	s.unedited = cmp.Or(p.Scenario.unedited, p.Scenario)
	return s.Bind(p.Values())
}

// countRemaining adds the number of further errors to the first of a list, because editors and grades show only that one.
func countRemaining(err error) error {
	all, _ := errors.AsType[mistake.Errors](err)
	if len(all) < 2 {
		return err
	}
	key := "remaining"
	if len(all) == 2 {
		key = "remaining.one"
	}
	first := all[0]
	first.Found = first.Message() + "\n" + i18n.Area("recipe").English().T(key, "count", len(all)-1)
	first.Expected = ""
	first.Suggestion = ""
	return err
}

// Scaffold returns the source of a recipe for the user to edit, and a scenario that loads the recipe from the given
// file. If base is the name of a lesson, both are copied from that lesson. Otherwise base is a lock as for
// [FindLock], and the scenario has several clients acquire that lock in turn. The default is "queue-hardened-czxid".
func Scaffold(base, file string) (script string, scenario []byte, err error) {
	if slices.Contains(lessonOrder, base) {
		s, err := Lesson(base)
		if err != nil {
			return "", nil, err
		}
		p, err := s.Bind(nil)
		if err != nil {
			return "", nil, err
		}
		scenario, err = p.sourceWithLock(file)
		return p.Starter(), cardResult().ReplaceAll(scenario, []byte("$1")), err
	}
	base = cmp.Or(base, lockToCopy)
	if !isBundled(base) && !recipe.IsScript(base) {
		return "", nil, unknownNameError(base, recipeNamedLike(base))
	}
	r, err := FindLock(base)
	if err != nil {
		return "", nil, err
	}
	return r.Inlined(), defaultScenarioSource(r, file), nil
}

// cardResult matches a lesson's card up to the end of its "result", which has no effect in a copy. The first group is the
// text before that key.
func cardResult() *regexp.Regexp {
	return regexp.MustCompile(`(?m)^(card:\n(?: .*\n)*?)  result:.*\n(?:   .*\n)*`)
}

// lockSection matches the "lock" section of a scenario file.
var lockSection = regexp.MustCompile(`(?m)^lock:.*(\n+ .*)*`)

// sourceWithLock returns the scenario's source, with its "lock" section changed to name the given recipe file. If that
// section is an expression, and one of its possible results is the current recipe's name as a string literal, only that
// literal is replaced.
func (p *Plan) sourceWithLock(script string) ([]byte, error) {
	source, n := p.Scenario.source, p.Scenario.sections["lock"]
	value := script
	if formula, ok := strings.CutPrefix(n.Text, "="); ok {
		if tree, err := parser.Parse(formula); err == nil {
			if edited := string(replaceResult([]rune(formula), tree.Node, p.Lock, "'"+script+"'")); edited != formula {
				value = "=" + edited
			}
		}
	}
	text := strings.Join(source.Lines, "\n")
	at := lockSection.FindStringIndex(text)
	if at == nil {
		return nil, source.ErrorAt(n.Pos, "cannot replace the lock in this scenario", `a line that starts with "lock:"`)
	}
	return []byte(text[:at[0]] + "lock: " + quoteYAML(value) + text[at[1]:]), nil
}

// replaceResult returns formula with replacement in place of each string literal that equals text. The syntax tree of
// formula is n. Only literals that can be the expression's result are replaced, such as the branches of a conditional.
func replaceResult(formula []rune, n ast.Node, text, replacement string) []rune {
	switch n := n.(type) {
	case *ast.ConditionalNode:
		return replaceResult(replaceResult(formula, n.Exp2, text, replacement), n.Exp1, text, replacement) // right to left, so that offsets stay valid
	case *ast.StringNode:
		if n.Value == text {
			return slices.Replace(slices.Clone(formula), n.Location().From, n.Location().To, []rune(replacement)...)
		}
	}
	return formula
}

// WithPlan repeats the run with p, which must differ from r.Plan only in its lock. While the two runs are identical, it
// applies each of r's moves at its original event number. After they diverge, it applies each move at its original
// time. If the runs differ, narration and questions are withdrawn, because they describe the original run.
//
// The integer result is the number of the first event that differs. It is -1 if the runs are identical, and 0 if the
// new run stops with an error.
func (r *Recording) WithPlan(ctx context.Context, p *Plan, progress func(events int)) (*Recording, int, error) {
	if err := r.ensureReplayed(ctx, progress); err != nil {
		return nil, 0, err
	}
	if p.OtherLock() != "" {
		next, err := r.repeatWithOtherLock(ctx, p, progress)
		if err != nil || next.Stopped != nil {
			return next, 0, err
		}
		if at, differ := trace.Difference(r.Trace, next.Trace); differ {
			return next, at, nil
		}
		return next, -1, nil
	}
	var applied []Move
	for pending := r.Moves; ; {
		// This run follows the script as written, only to find the first difference. It may fail after that.
		c := newRecorder(p, r.Seed, applied, progress)
		c.extended = p.withActs(r.Moves)
		c.maxEvents = r.Trace.Len()
		next, err := c.record(ctx)
		if err != nil {
			return nil, 0, err
		}
		at, differ := trace.Difference(r.Trace, next.Trace)
		switch {
		case next.Stopped != nil && !differ:
			return next, 0, nil
		case len(pending) > 0 && pending[0].At <= at:
			applied, pending = append(applied, pending[0]), pending[1:]
			continue
		case !differ:
			next.Parent = r
			return next, -1, nil
		}
		if !p.hasParts() { // such a script needs no help with another lock
			applied = append(applied, AdaptAt(at))
		}
		next, err = Record(ctx, p, r.Seed, applied, progress)
		if err != nil || next.Stopped != nil {
			return next, 0, err
		}
		next, skipped, err := next.applyMovesByTime(ctx, r, pending, progress)
		if err != nil {
			return nil, 0, err
		}
		next.LeftOut = append(next.LeftOut, skipped...)
		next.Parent = r
		return next, at, nil
	}
}

// applyMovesByTime applies moves from another run to r, and returns the resulting branch. Each move is applied at its
// original time rather than at its original event number. It also returns the moves that were not possible.
func (r *Recording) applyMovesByTime(ctx context.Context, other *Recording, moves []Move, progress func(events int)) (*Recording, []SkippedStep, error) {
	var skipped []SkippedStep
	for _, m := range moves {
		if m.isEditMarker() { // narration is already off
			continue
		}
		m.At = r.placeOf(m, other)
		if r.Driven() { // Branch would drop an earlier move at the same event
			m.At = max(m.At, r.Moves[len(r.Moves)-1].At+1)
		}
		next, err := r.Branch(ctx, m, progress)
		switch {
		case ctx.Err() != nil:
			return nil, nil, ctx.Err()
		case err != nil:
			skipped = append(skipped, SkippedStep{m.At, m.String()})
		default:
			r = next
		}
	}
	return r, skipped, nil
}

// placeOf returns the number of r's events that precede the time of a move from another run.
func (r *Recording) placeOf(m Move, other *Recording) int {
	when := other.timeAt(m.At)
	if m.Drives() && m.At > 0 { // it answers what has just happened, and must follow the user's earlier moves at that time
		when = other.timeAt(m.At-1) + 1
	}
	c := r.Trace.Cursor()
	at := sort.Search(r.Trace.Len(), func(i int) bool { return c.At(i).At >= when })
	if m.Drives() { // with a faster lock, the script would otherwise take steps that the move had prevented
		taken, _ := slices.BinarySearch(other.interventions(), m.At)
		if events := r.interventions(); taken < len(events) {
			return min(at, events[taken])
		}
	}
	return at
}

// interventions returns the number of events before each release and fault of the run.
func (r *Recording) interventions() (events []int) {
	for _, a := range r.actions {
		if a.step.Kind == Release || a.step.Kind == Inject {
			events = append(events, a.at.events)
		}
	}
	return events
}

// timeAt returns the time of an event, or the end of the run if there is no such event.
func (r *Recording) timeAt(event int) trace.Time {
	if event >= r.Trace.Len() {
		return r.Trace.End()
	}
	return r.Trace.Cursor().At(event).At
}

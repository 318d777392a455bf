package scenarios

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"strings"
)

// OpenLink replays the run that a link encodes and returns it with the 1-based step to show. If progress is not nil, it
// is called periodically with the number of events so far.
func OpenLink(ctx context.Context, text string, progress func(events int)) (*Recording, int, error) {
	l, err := parseLink(text)
	if err != nil {
		return nil, 0, err
	}
	rec, err := l.replay(ctx, progress)
	if err != nil {
		return nil, 0, err
	}
	if warnings := l.warnings(rec); warnings != nil {
		plan := *rec.Plan // another recording may share it
		plan.linkWarnings = warnings
		rec.Plan = &plan
	}
	if l.step == 0 && l.moves != nil {
		l.step = rec.StepOf(l.moves[len(l.moves)-1].At) + 1
	}
	return rec, max(1, min(l.step, len(rec.Steps())+1)), nil // the extra step is the summary at the end of the run
}

func (l *link) replay(ctx context.Context, progress func(events int)) (*Recording, error) {
	if l.run != nil {
		return OpenTrace(bytes.NewReader(l.run))
	}
	if l.shell {
		return recordShell(ctx, l.moves)
	}
	s, err := l.loadScenario()
	if err != nil {
		return nil, err
	}
	values := map[string]string{}
	for _, set := range l.settings {
		name, value, _ := strings.Cut(set, "=")
		values[name] = value
	}
	plan, err := s.Bind(values)
	if err != nil {
		return nil, err
	}
	original, err := Record(ctx, plan, l.seed, nil, progress)
	if err != nil || l.lock == "" && l.moves == nil {
		return original, err
	}
	if l.lock != "" {
		if plan, err = l.replaceLock(plan); err != nil {
			return nil, err
		}
	}
	recordRun := Record
	if plan.OtherLock() != "" && len(l.moves) == 0 {
		recordRun = recordPlayedOut
	}
	rec, err := recordRun(ctx, plan, l.seed, l.moves, progress)
	if err == nil {
		rec.Parent = original
	}
	return rec, err
}

// replaceLock returns the plan with the link's edited lock, or with the other lock that it names.
func (l *link) replaceLock(p *Plan) (*Plan, error) {
	if code, isEdited := l.editedCode(); isEdited {
		return p.WithScript(l.lock, code)
	}
	others := map[string]string{}
	for key, text := range l.files {
		if name, ok := strings.CutPrefix(key, otherLockPrefix); ok {
			others[name] = text
		}
	}
	p, err := p.withOtherLock(l.lock, newRecipeFiles("", others))
	if err != nil || !l.adaptsServers {
		return p, err
	}
	return p.adaptedToLock(), nil
}

// loadScenario returns the lesson that the link names, or parses the scenario that it embeds.
func (l *link) loadScenario() (*Scenario, error) {
	if l.lesson != "" && l.dialect != "" {
		return nil, errors.New("a link to a lesson cannot set a dialect")
	}
	if l.lesson != "" {
		return LessonEdition(l.lesson, cmp.Or(l.edition, firstEdition))
	}
	text, ok := l.files[l.scenario]
	if !ok {
		return nil, fmt.Errorf("the link refers to scenario %s but does not contain it; copy the whole link again", quote(l.scenario))
	}
	scripts := maps.Clone(l.files)
	delete(scripts, l.scenario)
	maps.DeleteFunc(scripts, func(key, _ string) bool { return strings.HasPrefix(key, otherLockPrefix) })
	recipes := newRecipeFiles("", scripts)
	recipes.dialect = l.dialect
	return parseOutline(l.scenario, []byte(text), recipes).scenario()
}

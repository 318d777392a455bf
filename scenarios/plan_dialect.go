package scenarios

import (
	"context"
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/scenarios/internal/yamltree"
)

var runMessages = i18n.Area("run")

// These constants limit the number of events in the SQLite run that DialectWarning makes. The limit is
// dialectEventsPerMessage for each message of the original run, plus dialectExtraEvents. The SQLite run can be longer
// than the original because clients may poll instead of waiting.
const (
	dialectEventsPerMessage = 8
	dialectExtraEvents      = 50_000
)

// DialectWarning checks whether the outcome of a run depends on the SQL dialect. It repeats the run with the SQLite
// dialect, and returns a warning if the order of acquisitions or the maximum number of simultaneous holders differs
// from the given result. A nil result means that the original run could not be completed; the warning then says that
// the run completes under SQLite.
//
// DialectWarning returns "" if the recipe is built in, has no table or already has a dialect. It also returns "" if the
// run under SQLite fails or is much longer than the original.
func (p *Plan) DialectWarning(ctx context.Context, seed uint64, result *Result) string {
	main := p.Recipe.Sources[0]
	if builtin, _ := recipe.Library(main.File); p.Recipe.Table == "" || p.Recipe.Dialect() != "" || builtin == main.Text {
		return ""
	}
	limit := dialectExtraEvents
	if result != nil {
		limit += dialectEventsPerMessage * result.Messages
	}
	other, err := p.countWithSQLite(ctx, seed, limit)
	if err != nil || result != nil && result.MaxHolders == other.MaxHolders && slices.Equal(result.Acquired, other.Acquired) {
		return ""
	}
	key, advice := "dialect.differs", "dialect.choose"
	if result == nil {
		key = "dialect.completes"
	}
	if p.Recipe.DefinesDialect() {
		advice = "dialect.rename"
	}
	acquired := runMessages.T("dialect.nobody")
	if n := len(other.Acquired); n > maxListedHolders {
		acquired = i18n.JoinItems(append(other.Acquired[:maxListedHolders], "…")...)
	} else if n > 0 {
		acquired = i18n.JoinItems(other.Acquired...)
	}
	return i18n.JoinSentences(runMessages.T(key, "file", main.File, "clients", acquired, "holders", other.MaxHolders), runMessages.T(advice))
}

const maxListedHolders = 6

// countWithSQLite is like [RunInSimulator], but uses the SQLite dialect unless the recipe declares another. It fails if a
// periodic check finds that the run has more than maxEvents events.
func (p *Plan) countWithSQLite(ctx context.Context, seed uint64, maxEvents int) (_ *Result, err error) {
	other := *p
	if other.Recipe, err = p.Recipe.WithDialect(recipe.SQLite); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	return RunInSimulator(ctx, &other, seed, func(events int) {
		if events > maxEvents {
			cancel()
		}
	})
}

// applyDialect reloads the plan's recipe with the dialect of the saved run or link that the scenario came from. It does
// nothing if there is no such dialect, or if the recipe has no table or already has a dialect.
func (b *binder) applyDialect(n *yamltree.Node) {
	if r := b.plan.Recipe; r != nil && r.Table != "" && r.Dialect() == "" && b.recipes.dialect != "" {
		b.loadRecipe(n, func() (*recipe.Recipe, error) { return r.WithDialect(b.recipes.dialect) })
	}
}

// impliedDialect returns the dialect that a saved run or link supplied for the plan's recipe. It returns "" if none was
// supplied or the recipe has no table. A dialect that the recipe declares takes precedence over this one.
func (p *Plan) impliedDialect() recipe.Dialect {
	if p.Recipe == nil || p.Recipe.Table == "" {
		return ""
	}
	return p.Scenario.recipes.dialect
}

// savedLock returns the values of the "lock" and "scripts" sections for saving the plan as a scenario. A scenario file
// has no key for the dialect, so an implied dialect is appended to the recipe's source.
func (p *Plan) savedLock() (value string, scripts map[string]any) {
	value, scripts = p.Lock, p.Scenario.savedRecipes()
	if p.impliedDialect() == "" {
		return value, scripts
	}
	main := p.Recipe.Sources[0]
	text := p.Recipe.AppendDialect(main.Text)
	if strings.Contains(value, "\n") {
		return text, scripts
	}
	scripts[main.File] = asYAML(text)
	if _, overrides, ok := strings.Cut(value, "?"); ok {
		return main.File + "?" + overrides, scripts
	}
	return main.File, scripts
}

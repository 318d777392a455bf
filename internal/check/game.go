package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"lockstep/internal/check/faultbudget"
	"lockstep/internal/course/board"
	"lockstep/internal/course/catalog"
	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
)

// maxGameStates limits each search for a win.
const maxGameStates = 20_000

// A Game lets a player, instead of the search, choose the moves of a challenge. It holds no position, only the model,
// whose memoized transitions make later positions fast. It is not safe for concurrent use.
type Game struct {
	*model
	challenge *catalog.Challenge
	options   Options
	par       int
}

// NewGame prepares a challenge, and finds its par.
func NewGame(ctx context.Context, c *catalog.Challenge) (*Game, error) {
	g := &Game{challenge: c, options: Options{
		Apart:        true, // the player may move any client first
		alwaysPrompt: true, // a link to a position lists its moves, so a game cannot gain any
		MostStates:   maxGameStates,
	}}
	for _, flag := range slices.Sorted(maps.Keys(c.Faults)) {
		f := slices.Index(faultbudget.FaultFlags[:NumFaults], flag)
		if f < 0 || !slices.Contains([]Fault{Crash, LostReply, Expiry}, Fault(f)) {
			return nil, fmt.Errorf("challenge %s: unsupported fault %q; expected crash, lost-reply or expiry", c.Name, flag)
		}
		g.options.Budget[f] = c.Faults[flag]
	}
	p, err := board.ChallengePlan(c)
	if err == nil {
		p, err = Plan(p, c.Retries)
	}
	if err == nil {
		g.model, err = newModel(ctx, p, &g.options, recipe.Abstraction{})
	}
	if err != nil {
		return nil, err
	}
	defer g.close()
	solution, doubt := g.shortestWin(nil)
	g.par = len(solution)
	if g.par == 0 {
		return nil, cmp.Or(ctx.Err(), doubt, fmt.Errorf("challenge %s cannot be won", c.Name))
	}
	return g, nil
}

// stateAfter returns the state to which a path leads.
func (g *Game) stateAfter(path []move) *world {
	w := g.initialState(g.options.Budget)
	for _, mv := range path {
		w.violation = violation{}
		g.apply(w, mv)
	}
	return w
}

// violationIn returns the violation that the last move caused, or else a deadlock in the state.
func (g *Game) violationIn(w *world) violation {
	if w.violation.kind != NoViolation {
		return w.violation
	}
	if stuck := w.busyClient(); stuck >= 0 && !slices.ContainsFunc(g.enabledMoves(w, nil), w.isObligatory) {
		return violation{kind: Stuck, client: stuck}
	}
	return w.violation
}

// confirmWin returns the finding for a violation at the end of a path, or nil if there is no violation or the simulator
// does not reproduce it.
func (g *Game) confirmWin(v violation, path []move) *Counterexample {
	if v.kind == NoViolation {
		return nil
	}
	return g.reproduce(&counterexample{violation: v, path: path}, &g.options)
}

// shortestWin returns the fewest moves that win after the given ones. If it finds none, both results are nil only if
// none exists; otherwise doubt says why the search cannot tell.
func (g *Game) shortestWin(played []move) (rest []move, doubt error) {
	states := newGraph(len(g.automata))
	w := g.stateAfter(played)
	next := g.newWorld()
	if g.violationIn(w).kind != NoViolation {
		doubt = errors.New(gameText.T("doubt.unconfirmed"))
	}
	states.add(w, 0, move{})
	for state := 0; state < states.size; state++ {
		if states.size > g.options.MostStates || g.ctx.Err() != nil {
			return nil, errors.New(gameText.T("doubt.limit"))
		}
		for _, mv := range g.enabledMoves(states.load(state, w), nil) {
			g.apply(next.copyFrom(w), mv)
			if v := g.violationIn(next); v.kind != NoViolation {
				rest = append(states.path(state), mv)
				if g.confirmWin(v, slices.Concat(played, rest)) != nil {
					return rest, nil
				}
				doubt = errors.New(gameText.T("doubt.unconfirmed"))
			}
			states.edges = append(states.edges, uint32(states.add(next, state, mv)))
		}
		states.firstEdge = append(states.firstEdge, uint32(len(states.edges)))
	}
	for range (&searcher{model: g.model, graph: states, result: new(Result)}).components(states.size, states.successors) {
		return nil, errors.New(gameText.T("doubt.cycle")) // it may be a livelock, which no finite game can show
	}
	if len(g.observed.unmodelledReasons) > 0 {
		doubt = errors.New(g.observed.unmodelledReasons[0])
	}
	return nil, doubt
}

// moveNames holds the names of the moves that are not faults. Links contain them.
var moveNames = map[moveKind]string{
	serve:         "request",
	reconnect:     "reconnect",
	proceed:       "release",
	fire:          "timer",
	expireSession: "abandon",
	access:        "account",
}

// moveName returns the word for a kind of move, which is also the key of its message.
func moveName(mv move) string {
	if f, isFault := mv.fault(); isFault {
		return f.String()
	}
	return moveNames[mv.kind]
}

// hasAlternatives reports whether mv.arg chooses among several moves of one kind that a client may have: the orders of
// a listing, or its timers.
func (mv move) hasAlternatives() bool { return mv.kind == serve || mv.kind == fire }

// moveID returns the text that stands for a move in links and on the command line, such as "c1.crash".
func (g *Game) moveID(mv move) string {
	id := g.plan.Processes[mv.client] + "." + moveName(mv)
	if mv.hasAlternatives() && mv.arg > 0 {
		id += fmt.Sprint(mv.arg + 1)
	}
	return id
}

// parseMoves returns the moves with the given IDs, and the finding if they win.
func (g *Game) parseMoves(ids []string) (path []move, win *Counterexample, err error) {
	w := g.stateAfter(nil)
	for i, id := range ids {
		enabled := g.enabledMoves(w, nil)
		var allowed []string
		for _, mv := range enabled {
			allowed = append(allowed, g.moveID(mv))
		}
		k := slices.Index(allowed, id)
		quoted := fmt.Sprintf("%.40q", id)
		switch {
		case win != nil || allowed == nil:
			return nil, nil, errors.New(gameText.T("error.over", "n", i+1, "move", quoted))
		case k < 0:
			return nil, nil, errors.New(gameText.T("error.move", "n", i+1, "move", quoted, "allowed", i18n.JoinItems(allowed...)))
		}
		w.violation = violation{}
		path = append(path, enabled[k])
		g.apply(w, enabled[k])
		win = g.confirmWin(g.violationIn(w), path)
	}
	return path, win, nil
}

package check

import (
	"reflect"

	"lockstep/internal/recipe"
	"lockstep/scenarios"
)

// Reduction: interchangeable clients.
//
// Two adjacent clients are twins if they are interchangeable, have the same state and history, and either have not made
// a move or have both finished. Of a row of twins, only the last may crash, and only the first may move or suffer any
// other fault. States are never renamed or sorted, so this saves only the orders in which clients first move. Clients
// are not interchangeable if:
//
//   - their jobs differ, including their modes and hold times;
//   - the recipe mentions any field called name, because my.name is its only way to read its own;
//   - the recipe mentions unique, whose results contain the name, unless it runs on ZooKeeper and only tests them for
//     equality (see [recipe.Unobserved]);
//   - the recipe can read a session ID, because those are ordered (applyInput then puts each ID in its client's state);
//   - only one of them is among the clients that must share the lock;
//   - the scenario has invariants, which name clients; or
//   - [Options.Apart] is set, as it is for a game.
//
// The conditions on the recipe come from its source, so they apply even if no run reaches the code that meets them; see
// [recipe.Recipe.Mentions].
//
// Invariant: swapping two twins, along with their tokens, maps the state to itself. A client that has not moved has had
// no request executed, so no record, watch or history of another client refers to it. Finished clients can be twins
// too, but their only move is an account write that is still in flight, which is the same for both.
//
// Soundness: take a run in which the second twin moves first, and swap the two from that state on. The result is a run
// that the search explores. It has the same violation, because the remaining properties treat all clients alike. The
// same holds for a crash. The omitted moves make no cycle fair and no state a deadlock, because the first twin keeps
// the same obligations.
//
// Tests: TestClientsThatDifferAreNotInterchangeable, TestOnlyOneTwinMoves, TestFinishedTwinsHaveEqualWrites,
// TestReductionsPreserveVerdicts.

// allowsSymmetry reports whether neither the recipe nor the properties can tell apart two clients with the same job by
// their names. Session IDs are part of the clients' states, so hasTwin sees those.
func allowsSymmetry(p *scenarios.Plan, r *recipe.Recipe, o *Options) bool {
	invariantsNameClients := len(p.Invariants) > 0
	return !o.Apart && !invariantsNameClients && !observesClientName(r)
}

// tellsClientsApart reports whether a client's name or session ID may affect the recipe or the properties.
func tellsClientsApart(p *scenarios.Plan) bool {
	var o Options
	return !allowsSymmetry(p, p.Recipe, &o) || visibleStat(p.Recipe, &o).Sessions
}

// observesClientName reports whether a recipe can depend on its client's name, which is also part of each result of
// unique().
func observesClientName(r *recipe.Recipe) bool {
	if r.Mentions(".name") {
		return true
	}
	return r.Mentions("unique") && !r.Unobserved().Tokens
}

func haveSameRole(p *scenarios.Plan, g *goal, i, k int) bool {
	return g.mustShare(i) == g.mustShare(k) && reflect.DeepEqual(p.Job(p.Processes[i]), p.Job(p.Processes[k]))
}

// hasTwin reports whether clients i and k are twins. Clients that newModel did not find interchangeable have separate
// automata, so their states are never equal. Neither are states that hold different session IDs.
//
// Interchangeable clients share an automaton, unless their tokens need one each. Their states are then compared by
// number. That is sound, because two such clients that have not moved have run the same code on the same input, and two
// that have finished run nothing more. The number of a finished state says nothing about the other automaton's states.
func (m *model) hasTwin(w *world, i, k int) bool {
	if k < 0 || k >= len(w.clients) || w.clients[i].started {
		return false
	}
	twin := w.clients[k]
	isAtSameStage := twin.ID == w.clients[i].ID && twin.Finished == w.clients[i].Finished
	if m.tokenTwins[max(i, k)] && isAtSameStage {
		twin.State = w.clients[i].State
	}
	return w.clients[i] == twin && w.history[i] == w.history[k]
}

package player

import (
	tea "charm.land/bubbletea/v2"

	"lockstep/internal/backend/replayable"
	"lockstep/internal/course"
	"lockstep/internal/course/exercise"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/tui/internal/confirm"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/internal/topology"
)

// isConfirmed reports whether real servers have produced the run by repeating a simulated one.
func (b *branch) isConfirmed() bool { return b.rec.Result.Verdict != nil }

// A realReplay offers to repeat a simulated run on real servers, and shows their verdict. The app runs the servers.
type realReplay struct {
	servers     confirm.Servers            // would repeat a run; may be nil
	repeated    *scenarios.Recording       // see [Repeats]; may be nil
	acceptsLive func(*scenarios.Plan) bool // nil if the next run is simulated; see [ContinuesLive]
}

// confirm handles the key that repeats a branch on real servers. If the branch is the result of that, it shows the verdict.
func (*realReplay) confirm(l *look.Look, b *branch) request {
	switch {
	case b.isConfirmed():
		text := func(w int) []string { return wrapParagraphs(l, confirm.Paragraphs(l, b.rec), w) }
		return showPager{&pager{title: phraseOf(l, "title.verdict"), maxWidth: 76, closeKey: keys.Player.Key(keys.Confirm), text: text}}
	case b.rec.Real():
		return notify(format(l, "notice.confirm.real"))
	}
	return command(confirm.Ask(b.rec))
}

// confirmCounterexample repeats the run of the latest verdict on real servers.
func (t task) confirmCounterexample() request {
	if t.branch.verdict != nil {
		if run := t.judge().Run; run != nil {
			return command(confirm.Ask(run))
		}
	}
	return notify(format(t.look, "notice.confirm.none"))
}

// isOffered reports whether to name the key beside a run, which may be nil.
func (r *realReplay) isOffered(opts Options, offer *confirm.Offer, run *scenarios.Recording) bool {
	return !opts.Item.Hides(course.Tools) && offer.AppliesOn(opts.Context, r.servers, run)
}

// runOffer returns the hint for confirming the current run, and reports whether to show it. A lesson's own run has none, because it
// is not the user's work.
func (r *realReplay) runOffer(l *look.Look, opts Options, tree *branchTree) (hint look.KeyHint, ok bool) {
	b := tree.shown()
	if b.isConfirmed() {
		return keybar.Labelled(keys.Player, keys.Confirm, format(l, "title.verdict")), true
	}
	isUsers := tree.current > 0 || b.isCounterexample || replayable.DependsOnOrder(b.rec.Plan, b.rec.Moves)
	return keybar.Labelled(keys.Player, keys.Confirm, confirm.Label(b.rec)), isUsers && r.isOffered(opts, &b.runOffer, b.rec)
}

// counterexampleOffer renders the hint for confirming the run of the verdict that the board or the editor shows, or returns "".
func (r *realReplay) counterexampleOffer(l *look.Look, opts Options, b *branch, front overlay) string {
	hint := keybar.For(keys.Board, keys.Confirm)
	var run *scenarios.Recording
	switch o := front.(type) {
	case *verdictScreen:
		if o.board != nil {
			run = o.Run
		}
	case *editor:
		if o.guide.verdict.Result == exercise.Failed {
			run, hint.Key = o.guide.verdict.Run, keys.Editor.Key(keys.Confirm)
		}
	}
	if !r.isOffered(opts, &b.counterexampleOffer, run) {
		return ""
	}
	hint.Label = confirm.ShortLabel(run)
	return "  " + keybar.Hint(l, hint) + " "
}

// leaveForRepeated asks the app for the menu of moves in the simulated run that the real one repeats.
func (r *realReplay) leaveForRepeated(b *branch, clicked *topology.Target) tea.Cmd {
	whatIf := WhatIf{Real: b.rec, Simulated: r.repeated, Events: b.eventCount(), Clicked: clicked}
	return func() tea.Msg { return whatIf }
}

// continuesLive reports whether the next run will use real servers too.
func (r *realReplay) continuesLive(next *scenarios.Plan) bool {
	return r.acceptsLive != nil && r.acceptsLive(next)
}

package player

import (
	"context"
	"slices"

	"lockstep/internal/course"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/record/usermove"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A moveSource is the moment whose moves a [picker] lists. The picker does not keep it, because a live run grows while the menu
// is open.
type moveSource struct {
	ctx    context.Context // cancels a preview
	look   *look.Look
	item   *course.Item // may be nil
	tree   *branchTree
	branch *branch
	moment *pane.Moment
	height int // of the screen

	injectsLive bool // a fault takes effect in a live run, and makes no branch
}

// branchPicker returns a picker whose moves start or extend a branch. It opens on what can happen next.
func (src moveSource) branchPicker(o *scenarios.MoveOptions) *picker {
	rec := src.branch.rec
	p := &picker{title: format(src.look, "title.faults", "t", src.branch.timeAt(o.At).String())}
	p.clientCanContinue = playback.FinishIndex(o.Acts) > 0
	p.reorder = listEvents{o}
	for _, g := range o.Groups {
		for _, option := range g.Options {
			f := option.Move.Fault
			p.add(src, g.Node, g.About, src.branchingEntry(faultEntry(f), playback.Fault(rec, o.At, f)))
		}
		for _, e := range src.actEntries(g.Acts) {
			p.add(src, g.Node, g.About, e)
		}
	}
	p.tabs = append(p.tabs, src.nextTab(p, o))
	if setup := src.setupEntries(); len(setup) > 0 {
		p.tabs = append(p.tabs, pickerTab{group: setupTab, node: trace.NoNode, name: format(src.look, "tab.setup"),
			description: format(src.look, "tab.setup.about"), entries: setup})
	}
	p.reserveTabs(src)
	p.arrange()
	return p
}

// nextTab returns the tab for what can happen next, given a picker with the tabs of the nodes. It starts with the fault that the
// script injects next, if there is one. It also has the holder's faults, so that it shows what their letters do.
func (src moveSource) nextTab(p *picker, o *scenarios.MoveOptions) pickerTab {
	var entries []pickerEntry
	invited, isInvited := src.tree.scriptedFault()
	isInvited = isInvited && !src.branch.isUsersMove(src.branch.eventCount())
	if isInvited {
		entries = append(entries, src.offerScriptedFault(p, invited))
	}
	for _, e := range src.nextEntries(o) {
		entries = appendEntry(entries, e)
	}
	if i := p.index(p.holder); i >= 0 {
		for _, e := range p.tabs[i].entries {
			isListed := isInvited && e.is(invited)
			if e.isHarmful() && !isListed {
				entries = appendEntry(entries, e)
			}
		}
	}
	if len(entries) == 0 {
		return idleTab(nextTab, trace.NoNode, format(src.look, "tab.next"), format(src.look, "notice.faults.none"))
	}
	return pickerTab{group: nextTab, node: trace.NoNode, name: format(src.look, "tab.next"), description: format(src.look, "tab.next.about"),
		entries: entries}
}

// isUsersMove reports whether the user has made a move after the first n events of the run.
func (b *branch) isUsersMove(n int) bool {
	return slices.ContainsFunc(b.rec.Moves, func(move scenarios.Move) bool { return move.At == n && move.Drives() })
}

// offerScriptedFault makes the entry of the fault that the run injects next continue the run, instead of starting a branch. It
// returns that entry as an ordinary move.
func (src moveSource) offerScriptedFault(p *picker, f fault.Fault) pickerEntry {
	isScripted := func(_ *pickerTab, e *pickerEntry) bool { return e.is(f) }
	if !p.selectMatching(isScripted) { // not among the options, for example if its client has not started
		p.add(src, f.Node, format(src.look, "faults.next"), faultEntry(f))
		p.selectMatching(isScripted)
	}
	rec, at := src.branch.rec, src.branch.eventCount()
	e := p.selected()
	e.request = inOrder{dismiss{}, playerAction(keys.Next)}
	e.preview = func(context.Context) (string, error) { return rec.PreviewScripted(at) }
	move := *e
	move.column = movesColumn
	move.shortName = "" // only the full name says which node it affects
	return move
}

// nextEntries returns the entries for what can happen next. In a driven run, they include the end of each fault and, last, of the run.
func (src moveSource) nextEntries(o *scenarios.MoveOptions) []pickerEntry {
	rec, entries := src.branch.rec, src.actEntries(o.Acts)
	if !rec.Driven() {
		return entries
	}
	for _, option := range o.Faults() {
		if f := option.Move.Fault; f.Kind.IsRecovery() {
			e := src.branchingEntry(faultEntry(f), playback.Fault(rec, o.At, f))
			e.shortName = "" // only the full name says which node recovers
			entries = appendEntry(entries, e)
		}
	}
	finish := pickerEntry{key: usermove.FinishKey, name: usermove.Messages.T("finish"), about: usermove.Messages.T("about.finish"),
		request: finishRun{}}
	return append(entries, finish)
}

// actEntries returns an entry for each act.
func (src moveSource) actEntries(acts []scenarios.MoveOption) (entries []pickerEntry) {
	for _, option := range acts {
		a, _ := usermove.Parse(option.Move.Act)
		e := pickerEntry{key: a.Kind.Key(), name: option.Text, about: option.Then, hasSubject: !a.Kind.IsGeneral()}
		entries = appendEntry(entries, src.branchingEntry(e, option.Move))
	}
	return entries
}

// branchingEntry returns e with the request and the preview of a move.
func (src moveSource) branchingEntry(e pickerEntry, move scenarios.Move) pickerEntry {
	rec := src.branch.rec
	e.request = makeMove{move}
	e.preview = func(ctx context.Context) (string, error) { return rec.Preview(ctx, move) }
	return e
}

// appendEntry appends e, without its shortcut if an earlier entry has the same one.
func appendEntry(entries []pickerEntry, e pickerEntry) []pickerEntry {
	if slices.ContainsFunc(entries, func(other pickerEntry) bool { return other.key == e.key }) {
		e.key = ""
	}
	return append(entries, e)
}

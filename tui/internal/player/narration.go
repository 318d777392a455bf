package player

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/lifeline"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/record/usermove"
	"lockstep/internal/text/cells"
	"lockstep/trace/fault"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/topology"
)

// A narration words the current step: its calls, its explanation, the results of predictions, a new term and any invitation to act.
type narration struct {
	look        *look.Look
	item        *course.Item // may be nil
	tree        *branchTree
	branch      *branch
	moment      *pane.Moment
	why         *pane.Why
	picture     *topology.Pane // nil if the sequence diagram takes its place, which shows the calls itself
	predictions predictions
	notice      string // is on the screen too, so the text need not repeat it
}

// maxCallRows limits the lines of a step's calls, so that they do not dwarf its explanation. They exceed it only to keep a call
// or a reply, and only in lines that would be blank.
const maxCallRows = 4

// calls renders the calls of the current step in at most h lines of w cells.
func (n narration) calls(w, h int) []string {
	if n.picture == nil {
		return nil
	}
	return n.picture.Calls(n.moment, w, n.picture.CallRows(n.moment, scene.LosesReply, w, min(h, maxCallRows), h))
}

// requiredCalls renders the calls in the fewest lines, up to h, that list every change of the lock.
func (n narration) requiredCalls(w, h int) []string {
	return n.callsAvoiding(scene.LosesChange, w, min(h, maxCallRows))
}

// callsAvoiding renders the calls in the fewest lines, up to h, that avoid a loss.
func (n narration) callsAvoiding(loss scene.Loss, w, h int) []string {
	if n.picture == nil {
		return nil
	}
	return n.calls(w, n.picture.CallRows(n.moment, loss, w, 1, h))
}

// allText returns all text of the current step apart from its calls, wrapped to w cells.
func (n narration) allText(w int) []string {
	return slices.Concat(n.explanationLines(w), n.predictions.feedback(w), n.definition(w), n.invitation(w))
}

// requiredText returns the text that does not depend on spare room. It has the required calls, and no definition.
func (n narration) requiredText(w int) []string {
	prose := chrome.ProseWidth(w)
	return slices.Concat(n.requiredCalls(w, maxCallRows), n.explanationLines(w), n.predictions.feedback(prose), n.invitation(prose))
}

// explanationLines returns the full explanation of the current step, wrapped to w cells.
func (n narration) explanationLines(w int) []string {
	return chrome.WrapProse(n.look.Transliterate(n.explanation()), w)
}

// explanation returns the full explanation of the current step.
func (n narration) explanation() string {
	switch {
	case n.primerIsOpening() && !n.predictions.isSkipped:
		return n.primer()
	case n.opening() != "":
		return n.opening()
	case n.opensWithSkippedQuestion():
		return cmp.Or(n.primer(), walkthrough.Opening(n.branch.rec), n.why.Text(n.moment))
	}
	return i18n.JoinSentences(n.primer(), n.why.Text(n.moment))
}

// opensWithSkippedQuestion reports whether the current step is the first, and has only a question that is not asked.
func (n narration) opensWithSkippedQuestion() bool {
	return n.predictions.isSkipped && n.branch.stepIndex() == 0 && playback.OnlyAsks(n.branch.rec, 0)
}

// opening returns the text that the current step shows before its question or while real clients start, or "".
func (n narration) opening() string {
	switch b := n.branch; {
	case n.tree.showsLiveRun() && b.awaitsOpening(): // the narration would change with each refresh
		return i18n.Text(b.rec.Plan.Scenario.Goal)
	case n.predictions.isSkipped, b.stepIndex() > 0:
		return ""
	}
	return walkthrough.Opening(n.branch.rec)
}

// fitText returns the text of the current step in at most h lines, and reports whether it includes a definition.
func (n narration) fitText(w, h int) (lines []string, definesTerm bool) {
	prose := chrome.ProseWidth(w)
	explanation, feedback, invitation := n.explanationLines(w), n.predictions.feedback(prose), n.invitation(prose)
	room := h - len(explanation) - len(feedback) - len(invitation)
	calls := n.requiredCalls(w, max(room, min(1, h-1)))
	if len(calls) > room {
		return append(calls, n.shortenedText(slices.Concat(feedback, invitation), prose, h-len(calls))...), false
	}
	if !n.putsDefinitionsFirst() {
		calls = n.callsAvoiding(scene.LosesCall, w, room)
	}
	definition := n.definition(w)
	if len(calls)+len(definition) > room {
		definition = nil
	}
	calls = n.calls(w, room-len(definition))
	return joinParagraphs(h, calls, explanation, feedback, definition, invitation), definition != nil
}

// shortenedText fits a step into a box that is too small for it. The explanation keeps at least half of the lines if it
// needs them, and the key bar then offers the full text.
func (n narration) shortenedText(prompts []string, w, h int) []string {
	if n.opening() != "" || n.opensWithSkippedQuestion() {
		return cells.WrapWithin(n.look.Transliterate(n.explanation()), w, h, n.look.Signs.Ellipsis)
	}
	height := min(len(n.explanationLines(w)), max(h-len(prompts), (h+1)/2))
	var primer []string // gets only the lines that the step's own text leaves
	if spare := height - len(look.Wrap(n.look.Transliterate(n.why.Text(n.moment)), w)); spare > 0 && n.primer() != "" {
		primer = cells.WrapWithin(n.look.Transliterate(n.primer()), w, spare, n.look.Signs.Ellipsis)
	}
	lines := slices.Concat(primer, n.why.View(n.moment, w, height-len(primer)), prompts)
	if 0 < h && h < len(lines) {
		lines = lines[:h]
		lines[h-1] = chrome.MarkCut(n.look, lines[h-1], w)
	}
	return lines[:min(len(lines), h)]
}

// joinParagraphs separates as many of the first paragraphs with blank lines as fit in h lines.
func joinParagraphs(h int, paragraphs ...[]string) (lines []string) {
	spare := h - len(slices.Concat(paragraphs...))
	for _, p := range paragraphs {
		if len(lines) > 0 && len(p) > 0 && spare > 0 {
			lines = append(lines, "")
			spare--
		}
		lines = append(lines, p...)
	}
	return lines
}

// invitation renders the invitation to inject a scripted fault or to make the next move.
func (n narration) invitation(w int) []string {
	if f, ok := n.tree.scriptedFault(); ok && n.invitesFaults() && n.opening() == "" {
		return n.look.Wrap(look.Voice, faultPrompt(n.look, f), w)
	}
	return n.branch.idlePrompt(n.look, n.notice, w)
}

// invitesFaults reports whether the user is invited to inject the script's faults. That is not so before the course
// introduces faults, in a branch, or in a counterexample, whose script dictates the order of its messages.
func (n narration) invitesFaults() bool {
	if n.item.Hides(course.Faults) {
		return false
	}
	b := n.branch
	return len(b.rec.Moves) == 0 && !b.isCounterexample && !isScheduled(b.rec.Plan)
}

func faultPrompt(l *look.Look, f fault.Fault) string {
	return format(l, "turn", "key", f.Kind.Spec().Key, "fault", story.FaultName(f))
}

// idlePrompt renders the lines that say that the run is idle, or nil if it is not.
func (b *branch) idlePrompt(l *look.Look, notice string, w int) []string {
	if !b.awaitsMove() {
		return nil
	}
	cache := &b.explanations
	if cache.idleText == "" {
		cache.idleText = usermove.IdleText(b.rec.Trace)
	}
	prompt := format(l, "idle.prompt")
	if _, isDue := usermove.DueFailover(b.rec.Trace); isDue {
		prompt = format(l, "idle.prompt.failover")
	}
	if strings.Contains(notice, prompt) { // the notice after a key press has said it
		prompt = ""
	}
	return l.Wrap(look.Voice, i18n.JoinSentences(l.Transliterate(cache.idleText), prompt), w)
}

// timing returns a paragraph on when the server notices a timeout, or nil if the current step has none.
func (n narration) timing(w int) []string {
	text := lifeline.Of(n.branch.rec).Timing(n.moment.Cursor, n.moment.From)
	if text == "" {
		return nil
	}
	return append([]string{""}, look.Wrap(n.look.Transliterate(text), w)...)
}

// maxLogLines limits the log in the pager, which wraps all of it for each key.
const maxLogLines = 2000

// stepLog returns a heading and a line for each event of the current step, or nil if it has none.
func (n narration) stepLog() (log []string) {
	at := n.moment
	narrator := at.Narrator
	narrator.Detailed = true
	for line := range playback.StepLog(narrator, at.Trace(), at.From, at.N(), at.OmitsQuestionAt) {
		if len(log) == maxLogLines {
			log = append(log, format(n.look, "log.more"))
			break
		}
		log = append(log, line)
	}
	if log == nil {
		return nil
	}
	return append([]string{"", format(n.look, "log")}, log...)
}

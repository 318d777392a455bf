package player

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/keybar"
)

// minBodyHeight is the height that the panes keep when the explanation is long: five lines plus the border.
const minBodyHeight = 7

// explanationHeight returns the height of the explanation box, including its border, or of the overlay that replaces
// it. Beneath a picture, it is the last frame unless other panes follow.
func (m *Model) explanationHeight() int {
	if m.showsReleaseBars() {
		return m.h - frameRows - m.releaseBarsHeight()
	}
	h := m.neededExplanationHeight()
	if g := m.geometry(); !g.laysOutPicture() || g.hasPanesBeside() {
		return h
	}
	if rest := m.h - frameRows - m.bodyHeight() - h; rest > 0 && !m.fillsWithPanes(rest) {
		return h + rest
	}
	return h
}

// neededExplanationHeight returns the least height of the explanation or its overlay. The box grows for a long step: over the lines
// that describe the picture, or while other panes keep minBodyHeight lines.
func (m *Model) neededExplanationHeight() int {
	g := m.geometry()
	overlayHeight := m.bottomOverlayHeight()
	switch {
	case overlayHeight > 0 && g.keepsTextHeight():
		return max(g.steadyHeight(), overlayHeight)
	case overlayHeight > 0:
		return overlayHeight
	}
	least, most := g.steadyHeight(), m.h-frameRows-minBodyHeight
	switch {
	case g.codeReplacesPicture():
		least = minTextHeightBeneathCode
	case g.laysOutPicture():
		most = m.h - 2 - g.figureBottom()
	}
	return max(least, min(len(m.narration().requiredText(m.w-4))+2, most))
}

// A stepText is the text of a step, without line breaks that depend on the width.
type stepText struct {
	calls, definition, rest string
	paragraphs              int // in all three
}

// explanationCache holds the explanations of a run's first steps and the height of the longest.
type explanationCache struct {
	texts     []stepText // result of collectExplanations; computed lazily
	inherited []stepText // those of the texts that the previous branch had already collected
	idleText  string     // what a driven run says at its last step; computed lazily

	width   int
	longest textLines // at that width
}

// textLines holds the greatest numbers of lines that the steps of a run take.
type textLines struct {
	main   int // without the calls and the definition
	all    int
	spaced int // with a blank line between the paragraphs
}

// maxScannedSteps limits the number of steps that are examined to size the layout. It is large enough to cover a
// built-in lesson.
const maxScannedSteps = 100

// maxLines measures the run's longest explanations at width w. It considers at most maxScannedSteps steps.
func (cache *explanationCache) maxLines(w int) textLines {
	if cache.width == w {
		return cache.longest
	}
	var longest textLines
	for _, text := range cache.texts {
		n := len(look.Wrap(text.rest, chrome.ProseWidth(w)))
		longest.main = max(longest.main, n)
		if text.definition != "" {
			n += len(chrome.WrapProse(text.definition, w))
		}
		if text.calls != "" {
			n += min(len(look.Wrap(text.calls, w)), maxCallRows)
		}
		longest.all = max(longest.all, n)
		longest.spaced = max(longest.spaced, n+text.paragraphs-1)
	}
	cache.width, cache.longest = w, longest
	return longest
}

// scannedBranch returns the current branch, after it has filled in what the layout needs to know about its steps. A seek
// discards a part of that.
func (m *Model) scannedBranch() *branch {
	b := m.currentBranch()
	if b.explanations.texts == nil {
		b.explanations.texts = m.collectExplanations()
	}
	if b.neededPanes == nil {
		b.neededPanes = m.panes.neededAt(m.moment())
	}
	return b
}

// collectExplanations returns the text of each step, as if every question were answered at the greatest length. It
// covers at most the first maxScannedSteps steps. As a side effect, it calls observeStep for each of them.
func (m *Model) collectExplanations() []stepText {
	b := m.currentBranch()
	cursor, step, sheet, moment := b.cursor, b.step, b.quiz, b.moment
	b.cursor, b.quiz = b.rec.Trace.Cursor(), m.predictions().longestAnswers()
	b.stepsNeeding = [numPanes]int{}
	texts := make([]stepText, min(b.steps.count(), maxScannedSteps))
	for i := range texts {
		b.step = b.shownStep(i)
		b.cursor.Seek(b.step.End)
		if i < len(b.explanations.inherited) {
			texts[i] = b.explanations.inherited[i]
		} else {
			n := m.narration()
			n.picture = &m.panes.topology // the user may switch to it later
			texts[i] = n.unwrappedText()
		}
		m.panes.observeStep(b, m.moment())
	}
	b.cursor, b.step, b.quiz, b.moment = cursor, step, sheet, moment
	return texts
}

// unwrappedText returns the text of the current step.
func (n narration) unwrappedText() stepText {
	const unwrapped = 1 << 20
	calls := n.calls(unwrapped, maxCallRows)
	definition := n.definitionText()
	paragraphs := []string{
		n.look.Transliterate(n.explanation()),
		strings.Join(n.predictions.feedback(unwrapped), "\n"),
		strings.Join(n.invitation(unwrapped), "\n"),
	}
	paragraphs = slices.DeleteFunc(paragraphs, func(text string) bool { return text == "" })
	text := stepText{calls: strings.Join(calls, "\n"), definition: definition, rest: strings.Join(paragraphs, "\n")}
	text.paragraphs = len(paragraphs) + min(1, len(calls)) + min(1, len(definition))
	return text
}

// inheritExplanations takes over the texts of the steps that b shares with another branch. With many clients, narrating them again
// would take most of a move's time.
func (b *branch) inheritExplanations(other *branch) {
	shared := 0
	for shared < min(len(other.explanations.texts), b.steps.count()) {
		mine, theirs := b.steps.at(shared), other.steps.at(shared)
		if mine.From != theirs.From || mine.End != theirs.End || mine.End > b.lastMove().At {
			break
		}
		shared++
	}
	b.explanations.inherited = other.explanations.texts[:shared]
}

// explanationBox renders the box that explains the current step, or leaves its lines blank for an overlay.
func (m *Model) explanationBox() []string {
	w, h := m.w, m.explanationHeight()
	if m.hasBottomOverlay() && m.showsOverlay() {
		return m.look.FitAll(nil, w, h)
	}
	return m.drawExplanation(w, h)
}

func (m *Model) drawExplanation(w, h int) []string {
	title := m.explanation.Name()
	if m.inTimeLapse() {
		return m.look.Box(title, look.Indent(m.timeLapseText(chrome.ProseWidth(w-4), h-2)), w, h, false)
	}
	lines, definesTerm := m.narration().fitText(w-4, h-2)
	if !definesTerm {
		title += m.narration().newTermHint(w - 4 - look.Width(title))
	}
	return m.withRunOffer(m.withReceipt(m.look.Box(title, look.Indent(lines), w, h, false)))
}

// openExplanation shows the full explanation in a pager, because the box may truncate it. At the end of the run, it
// shows the full summary. The step's literal log follows, and then the times of any expiry.
func openExplanation(m *Model) tea.Cmd {
	m.autoplay.pause()
	hasEnded := m.tree.ended()
	log := m.narration().stepLog()
	title := phrase(m.explanation.Name)
	if hasEnded {
		title = phraseOf(m.look, "title.end")
	}
	m.overlay = &pager{title: title, maxWidth: 76, closeKey: keys.Player.Key(keys.Explain), text: func(w int) (lines []string) {
		if hasEnded {
			lines = append(m.summaryText().details(w), "", m.look.Paint(look.Title, m.explanation.Name()))
		}
		lines = append(lines, m.narration().allText(w)...)
		for _, line := range log {
			lines = append(lines, look.Wrap(line, w)...)
		}
		return append(lines, m.narration().timing(w)...)
	}}
	return nil
}

// withRunOffer writes the hints of [Model.branchOffers] and [realReplay.runOffer] into the bottom border of a box. The key bar has
// no room for them.
func (m *Model) withRunOffer(box []string) []string {
	if m.overlay != nil {
		return box
	}
	return chrome.WithFooter(m.look, box, m.runOffers())
}

// footerWidth returns the room for text in the bottom border of the explanation.
func (m *Model) footerWidth() int {
	const corners = 8
	return m.geometry().textWidth() - corners
}

// runOffers renders as many of the hints of [Model.withRunOffer] as fit, or "" if there are none.
func (m *Model) runOffers() string {
	hints := m.branchOffers()
	if hint, ok := m.replay.runOffer(m.look, m.opts, m.tree); ok {
		hints = append(hints, hint)
	}
	for len(hints) > 1 && look.Width(keybar.Join(m.look, hints...)) > m.footerWidth() {
		hints = hints[:len(hints)-1]
	}
	return keybar.Join(m.look, hints...)
}

// withReceipt says in the bottom border of a box that an answer awaits its result. There it displaces no text of the step. It
// leaves room for the offers.
func (m *Model) withReceipt(box []string) []string {
	const indent, gap = 2, 4
	text := m.predictions().receipt(m.footerWidth() - look.Width(m.runOffers()) - gap)
	if text == "" || len(box) == 0 {
		return box
	}
	return look.OverlayAt(box, []string{" " + text + " "}, indent, len(box)-1, look.Width(box[0]))
}

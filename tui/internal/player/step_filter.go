package player

import (
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/trace"
)

// A stepFilter selects the steps of a branch that involve the followed client and mention a text.
type stepFilter struct {
	branch *branch
	text   string

	skipsQuiz bool
}

// isSet reports whether a text filter is set or a client is followed.
func (f stepFilter) isSet() bool { return f.text != "" || f.branch.follow != trace.NoNode }

// label describes the followed client and the text filter.
func (f stepFilter) label() string {
	var parts []string
	if followed := f.branch.follow; followed != trace.NoNode {
		parts = append(parts, f.branch.rec.Trace.Name(followed))
	}
	if f.text != "" {
		parts = append(parts, "“"+f.text+"”")
	}
	return strings.Join(parts, ", ")
}

// passesOver reports whether stepping skips the step with an index, whatever it mentions.
func (f stepFilter) passesOver(i int) bool {
	if f.skipsQuiz {
		return playback.IsPassedOverWithoutQuiz(f.branch.rec, i)
	}
	return playback.IsPassedOver(f.branch.rec, i)
}

// nextStop returns the first step from i on, in a direction, that is not passed over. The steps on the way count as visited.
func (f stepFilter) nextStop(i, direction int) int {
	for f.passesOver(i) {
		f.branch.markVisited(i)
		i += direction
	}
	return i
}

// firstCovered returns the index of the first step that the screen stands for, so that the header skips no number.
func (f stepFilter) firstCovered() int {
	b := f.branch
	i := b.stepIndex()
	if b.step.From > b.steps.at(i).From { // the user is stepping by event
		return i
	}
	i = b.firstShownIndex()
	for f.skipsQuiz && f.passesOver(i-1) {
		i--
	}
	return i
}

// mayCoverSeveral reports whether some screen of the branch may stand for several steps.
func (f stepFilter) mayCoverSeveral() bool {
	b := f.branch
	return b.passesOverSteps || f.skipsQuiz && b.hasQuestionStep
}

// omits reports whether an event asks a question that the user skips.
func (f stepFilter) omits(event int) bool { return f.skipsQuiz && playback.AsksAt(f.branch.rec, event) }

// eventStop reports whether nextEvent and prevEvent should halt at event count n. If so, it also returns the number of
// the first event to show as new, which is normally n-1. If a step without notable events ends at n, the whole step is
// shown as new.
func (f stepFilter) eventStop(n int) (from int, ok bool) {
	b := f.branch
	if e := b.cursor.At(n - 1); b.isNotable(&e) {
		return n - 1, f.passesFollow(&e) && !f.omits(e.N)
	}
	step := b.steps.at(b.steps.indexOf(n))
	if step.End != n || f.isSet() {
		return n - 1, false
	}
	for i := step.From; i < n; i++ {
		if e := b.cursor.At(i); b.isNotable(&e) {
			return n - 1, false
		}
	}
	return step.From, true
}

// passesFollow reports whether an event involves the followed client. It always reports true for narration, and for
// every event if no client is followed.
func (f stepFilter) passesFollow(e *trace.Event) bool {
	followed := f.branch.follow
	return followed == trace.NoNode || e.Node == followed || e.Peer == followed || e.Kind == trace.Say
}

// search looks for an event that matches the filters. It starts at event count n, and moves forward if dir is 1 or
// backward if it is -1. It returns the event count just after the match, and true. If it finds no match within about
// walkthrough.MaxScannedEvents events, it returns the count at which it gave up, and false.
func (f stepFilter) search(n, dir int) (int, bool) {
	if dir < 0 {
		return f.searchBackward(n)
	}
	t := f.branch.rec.Trace
	c, narrator := t.Cursor(), story.Of(t)
	c.Seek(n)
	for c.N() < min(f.branch.playedEvents(), n+walkthrough.MaxScannedEvents) {
		if f.nextMatches(c, narrator) {
			return c.N(), true
		}
	}
	return c.N(), false
}

// searchBackward moves back in chunks, but scans each chunk forward, because an event can be narrated only just after the cursor
// passes it.
func (f stepFilter) searchBackward(n int) (int, bool) {
	const chunkSize = 512
	t, start := f.branch.rec.Trace, f.branch.steps.start()
	c, narrator := t.Cursor(), story.Of(t)
	for end := n; end > start && n-end < walkthrough.MaxScannedEvents; end -= chunkSize {
		c.Seek(max(start, end-chunkSize))
		found := -1
		for c.N() < end {
			if f.nextMatches(c, narrator) {
				found = c.N()
			}
		}
		if found >= 0 {
			return found, true
		}
	}
	return max(start, n-walkthrough.MaxScannedEvents), false
}

// nextMatches advances c by one event and reports whether that event matches the filters.
func (f stepFilter) nextMatches(c *trace.Cursor, narrator story.Narrator) bool {
	e, ok := c.Next()
	if !ok || !f.passesFollow(e) || f.omits(e.N) {
		return false
	}
	line, ok := narrator.Line(c, e)
	return ok && matchesFilter(line, f.text)
}

// matchesFilter reports whether a transcript line contains filter, ignoring case.
func matchesFilter(l story.Line, filter string) bool {
	if filter == "" {
		return true
	}
	text := strings.ToLower(l.Node + " " + l.Arrow + " " + l.Peer + " " + l.Text)
	return strings.Contains(text, strings.ToLower(filter))
}

// isVisible reports whether an event is shown to the user. Heartbeats are hidden, as is a server's internal work other
// than the automatic deletion of a znode. Of the messages that manage a connection, only the request for a new session
// is shown, because a disconnected client sends the others repeatedly.
func isVisible(e *trace.Event) bool {
	switch {
	case e.Kind == trace.Work:
		return e.Work.Kind == trace.ZnodeReaped
	case !e.Kind.HasMsg():
		return true
	case e.Msg.Class.ManagesConnection():
		return e.Kind == trace.Send && e.Msg.Class == trace.Open && e.Msg.New
	}
	return !e.Msg.Class.Heartbeat()
}

// isNotable reports whether e is visible and does not merely repeat an earlier retry or renewal.
func (b *branch) isNotable(e *trace.Event) bool { return isVisible(e) && !b.rec.Repeats(e) }

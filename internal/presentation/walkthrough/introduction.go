package walkthrough

import (
	"slices"

	"lockstep/internal/analysis/story"
	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/keystep"
	"lockstep/internal/presentation/lifeline"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/presentation/scene"
	"lockstep/scenarios"
)

// The inside of the text box in a terminal of 80×24 cells. Terms are assigned to steps for this size, so that every window and
// the browser define a term at the same step.
const boxWidth, boxHeight = 76, 7

// stripHeight is the number of those lines that lifelines take.
const stripHeight = 2

// maxIntroducingSteps limits the steps that are narrated to find their terms. It covers every built-in lesson.
const maxIntroducingSteps = 100

// A rank says how much a term matters to a lesson.
type rank int

const (
	ownTerm    rank = iota // the term of the lesson's card
	courseTerm             // the course relies on this lesson to define it
	aloneTerm              // the lesson needs it to make sense outside the course
	taggedTerm             // one of the lesson's tags
	otherTerm
)

// isRequired reports whether some step must define a term of rank r.
func (r rank) isRequired() bool { return r == courseTerm || r == aloneTerm }

func rankOf(key string, s *scenarios.Scenario) rank {
	lists := func(it *course.Item) bool {
		return it.Kind == course.Watch && it.Name == s.Lesson() && slices.Contains(it.Terms, key)
	}
	switch {
	case slices.ContainsFunc(course.Items(), lists):
		return courseTerm
	case slices.Contains(course.ItemOfLesson(s.Lesson()).Alone, key):
		return aloneTerm
	case slices.ContainsFunc(s.Tags, func(tag string) bool { return isNamed(key, tag) }):
		return taggedTerm
	}
	return otherTerm
}

// A candidate is a term that a step may introduce.
type candidate struct {
	course.Term
	forms []string // the words by which a text uses it
	rank  rank
	shown int // the first event that is an instance of it, or Never
}

// A textBox is the text of one step, and the room that it leaves.
type textBox struct {
	event    int // the step's last
	text     string
	spare    int  // lines for a definition
	hasStrip bool // the run has lifelines
}

// introduce sets First of each candidate that finds room. The terms that matter most choose first.
func introduce(all []*candidate, boxes []textBox) {
	for _, r := range []rank{ownTerm, courseTerm, aloneTerm, taggedTerm, otherTerm} {
		for _, c := range all {
			if c.rank == r {
				c.takeBox(boxes)
			}
		}
	}
}

// takeBox assigns c to the first of its possible boxes that has room. A required term must also fit beside the
// lifelines. The others remain one key away.
func (c *candidate) takeBox(boxes []textBox) {
	need := height(i18n.WithLabel(c.Name, c.Means))
	for _, box := range c.possibleBoxes(boxes) {
		spare := box.spare
		if box.hasStrip && c.rank.isRequired() {
			spare -= stripHeight
		}
		if need <= spare {
			c.First = box.event
			box.spare = 0
			return
		}
	}
}

// possibleBoxes returns the boxes that may define c, the best first. A late definition distracts from its step, so only a required
// term waits: for a later use, or else for the step after a use.
func (c *candidate) possibleBoxes(boxes []textBox) []*textBox {
	if c.rank == ownTerm { // later steps show it before they name it, and the summary defines it
		boxes = boxes[:min(1, len(boxes))]
	}
	var using, following []*textBox
	for i := range boxes {
		if !slices.ContainsFunc(c.forms, boxes[i].uses) {
			continue
		}
		using = append(using, &boxes[i])
		if !c.rank.isRequired() {
			break
		}
		if i+1 < len(boxes) {
			following = append(following, &boxes[i+1])
		}
	}
	if using == nil && c.rank == aloneTerm {
		return c.boxesAtInstance(boxes)
	}
	return append(using, following...)
}

// boxesAtInstance returns the boxes of the step that first shows c, in its calls or its picture, and of the next step.
func (c *candidate) boxesAtInstance(boxes []textBox) (near []*textBox) {
	for i := range boxes {
		if c.shown != Never && boxes[i].event >= c.shown && len(near) < 2 {
			near = append(near, &boxes[i])
		}
	}
	return near
}

func (b *textBox) uses(form string) bool {
	return keystep.UsesTerm(b.text, form, keystep.AfterNonLetter)
}

// textBoxes returns the boxes of the steps that can introduce a term. A step that repeats earlier ones has nothing new, and a
// question takes the place of its step's box.
func textBoxes(rec *scenarios.Recording) (boxes []textBox) {
	cursor, narrator := rec.Trace.Cursor(), story.Of(rec.Trace)
	hasStrip := lifeline.Of(rec) != nil
	layout := scene.NewLayout(rec.Trace)
	for i := range rec.Steps() {
		if playback.IsPassedOver(rec, i) {
			continue
		}
		step := playback.Shown(rec, i)
		if i >= maxIntroducingSteps || step.End > MaxScannedEvents {
			break
		}
		cursor.Seek(step.End)
		box := textBox{event: step.End - 1, hasStrip: hasStrip}
		switch q, asks := questionAt(rec, i); {
		case asks && i == 0: // the opening prepares for the question, so it defines a term of that too
			box.text = i18n.JoinSentences(Opening(rec), i18n.Text(q.Ask))
			box.spare = boxHeight - height(Opening(rec))
		case !asks && step.Repeaters == nil:
			box.text = i18n.JoinSentences(Primer(rec, cursor), step.Explain(narrator, cursor))
			box.spare = boxHeight - height(box.text) - feedbackHeight(rec, step)
		}
		if box.spare > 0 && !layout.Calls(cursor, playback.CountedBefore(rec, step.From)).IsEmpty() {
			box.spare-- // the least that the calls take
		}
		boxes = append(boxes, box)
	}
	return boxes
}

// feedbackHeight returns the most lines that the answers of a step can take.
func feedbackHeight(rec *scenarios.Recording, step scenarios.Step) (sum int) {
	plain := &look.Look{Signs: look.Unicode}
	for _, i := range step.Answers {
		q := rec.Questions[i]
		most := height(Feedback(plain, q, "", q.Because).Text)
		for _, choice := range q.Choices {
			most = max(most, height(Feedback(plain, q, choice, q.Because).Text))
		}
		sum += most
	}
	return sum
}

func height(text string) int { return len(look.Wrap(text, boxWidth)) }

package player

import (
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/trace/fault"
	"lockstep/trace/story"
	"lockstep/tui/look"
)

// leastBody is how many lines the panes keep when the why needs many: five of lanes, and the frame.
const leastBody = 7

// whyHeight is how many lines the why takes, frame and all: what any step of the run needs, up to a part
// of the screen, so that nothing moves from step to step. What needs more than that takes it, as long as
// the panes keep enough.
func (m *Model) whyHeight() int {
	if _, ok := m.overlay.(below); ok {
		return len(m.belowPanes())
	}
	usual := 6
	switch {
	case m.h < 22:
		usual = 4
	case m.h < 36:
		usual = 5
	}
	w := m.w - 4
	steady := max(usual, min(m.whyNeeds(w)+2, m.h*2/5))
	return max(usual, min(max(steady, len(m.whyLines(w))+len(m.aboutReader(w))+2), m.h-3-leastBody))
}

// whySpace is how much room the longest why of a run's steps takes.
type whySpace struct {
	texts    []string // of the steps; nil until they are asked for
	w, lines int      // in this width it takes so many lines
}

// mostSteps bounds how many steps are looked at. A lesson has fewer.
const mostSteps = 100

// whyNeeds is how many lines the longest why takes of the run on the screen; of a long run, of its first
// steps.
func (m *Model) whyNeeds(w int) int {
	m.readAhead()
	space := &m.at().why
	if space.w != w {
		space.w, space.lines = w, 0
		for _, text := range space.texts {
			space.lines = max(space.lines, len(look.Wrap(text, w)))
		}
	}
	return space.lines
}

// readAhead reads what is said in the run on the screen, once.
func (m *Model) readAhead() {
	if b := m.at(); b.why.texts == nil {
		b.why.texts = m.whyTexts()
	}
}

// whyTexts are what is said at each step but the last, where something else is.
func (m *Model) whyTexts() []string {
	b := m.at()
	moment := *m.moment()
	moment.Cursor = b.rec.Trace.Cursor()
	texts := make([]string, min(b.places.count()-1, mostSteps))
	for place := range texts {
		moment.Cursor.Seek(b.places.at(place).N)
		step := b.places.at(place)
		moment.From, moment.Told, moment.Alike = step.From, step.Told, step.Alike
		texts[place] = m.why.Whole(&moment)
		m.note(&moment)
		if f, ok := m.turnAt(step.N); ok {
			texts[place] += "\n" + m.sayTurn(f)
		}
	}
	return texts
}

// whyLines is the whole why of the newest step.
func (m *Model) whyLines(w int) []string { return look.Wrap(m.why.Whole(m.moment()), w) }

// whyBox says why the newest step happened.
func (m *Model) whyBox() []string {
	w, h := m.w, m.whyHeight()
	own := m.aboutReader(w - 4)
	own = own[:min(len(own), max(0, h-3))]
	why := min(h-2-len(own), len(m.whyLines(w-4)))
	return m.look.Box(m.why.Name()+m.sayNewWords(w-4-look.Width(m.why.Name())), m.inset(append(m.why.View(m.moment(), w-4, why), own...)), w, h, false)
}

// aboutReader is what the newest step has to say of the reader: how good their predictions were, and what they can do now.
func (m *Model) aboutReader(w int) []string {
	lines := m.verdicts(w)
	if f, ok := m.turn(); ok {
		lines = append(lines, m.look.Wrap(look.Note, m.sayTurn(f), w)...)
	}
	return lines
}

func (m *Model) sayTurn(f fault.Fault) string {
	return m.say("turn", "key", faultKeys[f.Kind], "fault", story.FaultName(f))
}

// readWhy opens the whole why, for which the box may be too low; at the end both what the run came
// to and why the last step happened.
func readWhy(m *Model) tea.Cmd {
	m.pause()
	p := &page{title: m.why.Name(), widest: 76, close: "w",
		text: func(m *Model, w int) []string { return m.whyLines(w) }}
	if m.ended() {
		p.title = m.say("title.end")
		p.text = (*Model).endPage
	}
	m.overlay = p
	return nil
}

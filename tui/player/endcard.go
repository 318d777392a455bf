package player

import (
	"reflect"
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/tui/look"
	"lockstep/tui/told"
)

// Onward says that the reader goes on with the run of another plan.
type Onward struct{ Plan *scenarios.Plan }

// Done says that the reader has come to the end of their way.
type Done struct{}

// ending is the card at the end of a run. It stands in place of the why, says what the lesson has taught and what the run
// came to, and offers what to do next. All keys of the player work on it.
type ending struct {
	next *scenarios.Plan // what Enter goes on with; nil: nothing
	try  *scenarios.Plan // what e goes on with; nil: nothing, or the same
}

// conclude opens the card of the run on the screen.
func (m *Model) conclude() tea.Cmd {
	m.pause()
	plan := m.at().rec.Plan
	to := func(a *scenarios.Ahead) *scenarios.Plan {
		if a == nil {
			return nil
		}
		p, err := plan.To(a)
		if err != nil {
			return nil // a value that does not go with this run's others: there is no such run
		}
		return p
	}
	next := plan.Next()
	if m.opts.After != nil && next != nil && next.Lesson != "" {
		if lesson := m.opts.After(plan.Scenario.Lesson()); lesson != "" {
			next = &scenarios.Ahead{Lesson: lesson}
		}
	}
	e := &ending{next: to(next)}
	if m.mended && e.next != nil && e.next.Scenario == plan.Scenario {
		e.next = to(e.next.Next()) // the reader has seen what the lesson would show them
	}
	if !reflect.DeepEqual(plan.Next(), plan.Card.Try) {
		e.try = to(plan.Card.Try)
	}
	m.overlay = e
	if b := m.at(); b.rec.Edited() && b.verdict == nil {
		return m.tryAll(b.rec)
	}
	return m.tryOut()
}

// Finish brings the reader to the card of a run that they have seen elsewhere.
func (m *Model) Finish() tea.Cmd {
	m.at().moveTo(m.at().places.count() - 1)
	return m.conclude()
}

// tried brings the figures of a run with the values that the card has for it.
type tried struct {
	of     *scenarios.Recording
	result *scenarios.Result
}

// tryOut finds them out aside. A branch is another run than the one that the card compares them with.
func (m *Model) tryOut() tea.Cmd {
	b := m.at()
	if b.tried != nil || b.rec.Plan.Card.Try == nil || len(b.rec.Moves) > 0 {
		return nil
	}
	return func() tea.Msg {
		result, err := b.rec.Plan.Tried(m.opts.Context, b.rec.Result)
		if err != nil {
			return nil
		}
		return tried{b.rec, result}
	}
}

func (m *Model) takeTried(t tried) {
	for _, b := range m.branches {
		if b.rec == t.of {
			b.tried = t.result
		}
	}
}

func (e *ending) keys(m *Model) string { return m.say("keys.end") }

func (e *ending) key(m *Model, k tea.KeyMsg) tea.Cmd {
	switch name := k.String(); name {
	case "enter":
		if e.next != nil {
			return m.leave(Onward{e.next})
		}
		if m.opts.After != nil {
			return m.leave(Done{})
		}
		fallthrough
	case "right", "l":
		m.notice = m.say("notice.end")
	case "e":
		if e.try != nil {
			return m.leave(Onward{e.try})
		}
	case "c":
		return compare(m)
	case "m":
		if m.toMend() {
			m.task()
		}
	case "esc", "left", "h":
		m.closeOverlay()
	default:
		if do := m.actions[name]; do != nil {
			m.closeOverlay()
			cmd := do(m)
			if p, ok := m.overlay.(*page); ok {
				p.under = e
			}
			return cmd
		}
	}
	return nil
}

func (e *ending) below() {}

func (e *ending) view(m *Model, w, h int) []string {
	inner := w - 4
	title := m.say("title.end")
	if term := m.end().Card().Term; term != "" {
		title = strings.ToUpper(i18n.Text(term))
	}
	offers := e.offers(m, inner)
	room := h - 2 - len(offers)
	lines := m.endLines(inner, false)
	if len(lines) > room {
		lines = m.endLines(inner, true)
	}
	if len(lines) < room {
		lines = append(lines, "")
	}
	return m.wide(title, append(lines[:min(len(lines), max(0, room))], offers...))
}

// offers are the keys that lead on, in as many lines as they need.
func (e *ending) offers(m *Model, w int) []string {
	plan := m.at().rec.Plan
	var all []string
	offer := func(key, text string) {
		all = append(all, m.look.Paint(look.Key, key)+" "+text)
	}
	if e.next != nil && e.next.Scenario != plan.Scenario {
		offer("enter", m.say("offer.next", "title", i18n.Text(e.next.Scenario.Title)))
	} else if e.next != nil {
		offer("enter", told.Say(m.look, "end.same", "values", strings.Join(plan.Next().Settings(), " ")))
	} else if m.opts.After != nil {
		offer("enter", m.say("offer.map"))
	}
	if m.toMend() {
		offer("m", m.say("offer.mend"))
	}
	if rec := m.at().rec; !rec.Witnessed() && (rec.Parent != nil || len(plan.Params) > 0) { // else there is nothing like it
		offer("c", m.say("offer.compare"))
	}
	if e.try != nil {
		offer("e", m.say("offer.try", "values", strings.Join(plan.Card.Try.Settings(), " ")))
	}
	if len(all) == 0 {
		return nil
	}
	const gap = "   "
	lines := all[:1]
	for _, text := range all[1:] {
		if last := &lines[len(lines)-1]; look.Width(*last+gap+text) <= w {
			*last += gap + text
		} else {
			lines = append(lines, text)
		}
	}
	return lines
}

// endLines are what the card says, in lines of at most w cells.
func (m *Model) endLines(w int, short bool) []string { return m.wrapped(m.ending(short), w) }

func (m *Model) wrapped(remarks []remark, w int) (lines []string) {
	for _, r := range remarks {
		lines = append(lines, m.look.Wrap(r.Role, r.Text, w)...)
	}
	return lines
}

// ending is what the card says: of the run, and of how well the reader has predicted it.
func (m *Model) ending(short bool) []remark {
	all := m.end().Says(short)
	switch b := m.at(); {
	case !b.rec.Edited():
	case b.verdict != nil:
		all = slices.Insert(all, 0, m.judgement(b.verdict).all[0])
	case m.checking == b.rec:
		all = slices.Insert(all, 0, remark{Role: look.Faint, Text: told.Say(m.look, "verify.running")})
	}
	if score := m.score(); score != "" {
		all = append(all, remark{Text: told.Say(m.look, "end.score", "score", score)})
	}
	return all
}

// end is what there is to say of the run on the screen.
func (m *Model) end() *told.End { return m.endOf(m.at()) }

func (m *Model) endOf(b *branch) *told.End {
	return &told.End{Recording: b.rec, Look: m.look, Tried: b.tried, Changed: b.parent >= 0}
}

// endPage is all that there is to say at the end: also which expectations hold, and why the last step happened.
func (m *Model) endPage(w int) []string {
	rec := m.at().rec
	lines := m.endLines(w, false)
	if m.current > 0 && !rec.Edited() {
		lines = append(append(lines, m.wrapped(m.end().Disappointed(false), w)...), m.look.Wrap(look.Faint, m.say("end.branch"), w)...)
	}
	if n := len(rec.LeftOut); n > 0 {
		texts := make([]string, n)
		for i, l := range rec.LeftOut {
			texts[i] = l.Text
		}
		lines = append(lines, look.Wrap(m.say("end.leftout", "what", strings.Join(texts, "; ")), w)...)
	}
	for _, e := range rec.Result.Expectations {
		if e.OK && !rec.Edited() {
			lines = append(lines, m.look.Wrap(look.Faint, "  "+m.look.Signs.Mend+" "+e.Text, w)...)
		}
	}
	return slices.Concat(lines, []string{"", m.look.Paint(look.Title, m.why.Name())}, m.whyLines(w))
}

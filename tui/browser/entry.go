package browser

import (
	"slices"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/scenarios/claims"
	"lockstep/tui/look"
	"lockstep/tui/progress"
)

// entry is one line of the list: a lesson, what articles say, or a file of the reader's own.
type entry struct {
	scenario *scenarios.Scenario
	lesson   string            // the lesson's name, "" for a file
	chapter  string            // what it is listed under
	values   map[string]string // of the parameters that the reader has changed
	body     string            // the lesson's text with these values, "" if not yet known
	language string            // of the verdict in the body of a claim
	claim    *claims.Claim     // what articles say, if the entry is about that; nil
}

// plan binds the parameters.
func (e *entry) plan() (*scenarios.Plan, error) { return e.scenario.Bind(e.values) }

// body is the lesson's text, Markdown, with the values of the parameters in it.
func (m *Model) body(e *entry) string {
	if e.claim != nil && (e.body == "" || e.language != i18n.Language()) {
		e.body, e.language = m.judged(e), i18n.Language()
	}
	if e.body == "" {
		e.body = e.scenario.Text
		if plan, err := e.plan(); err == nil {
			e.body = plan.Text
		}
	}
	return e.body
}

// signs stand for progress, and differ without colours. Each is one cell.
var signs = map[bool]map[progress.State]string{
	false: {progress.New: "·", progress.Opened: "◐", progress.Done: "✓", progress.Mended: "★"},
	true:  {progress.New: ".", progress.Opened: "~", progress.Done: "v", progress.Mended: "*"},
}

func (m *Model) ascii() bool { return m.look.Signs == look.ASCII }

// sign shows how far the reader is in an entry.
func (m *Model) sign(e *entry) (string, look.Role) {
	state := progress.New
	if e.lesson != "" {
		state = m.progress.Of(e.lesson)
	}
	role := map[progress.State]look.Role{progress.New: look.Faint, progress.Opened: look.Waiter, progress.Done: look.Holder, progress.Mended: look.Holder}[state]
	return signs[m.ascii()][state], role
}

// entry is the chosen one, nil if the filter leaves none.
func (m *Model) entry() *entry {
	if m.chosen >= len(m.shown) {
		return nil
	}
	return m.entries[m.shown[m.chosen]]
}

// choose moves to an entry of those shown.
func (m *Model) choose(i int) {
	i = max(0, min(i, len(m.shown)-1))
	if i != m.chosen {
		m.chosen, m.textTop = i, 0
	}
}

// chooseUnfinished moves to the first lesson from one on that the reader has not finished, and if
// there is none, to that one.
func (m *Model) chooseUnfinished(from int) {
	at := -1
	for i, of := range m.shown {
		e := m.entries[of]
		if of < from {
			continue
		}
		if at < 0 {
			at = i
		}
		if e.lesson != "" && m.progress.Of(e.lesson) < progress.Done {
			at = i
			break
		}
	}
	m.choose(at)
}

// sift applies the filter, and if that leaves nothing, looks for its words in the texts. The chosen entry stays chosen if it is left.
func (m *Model) sift() {
	if m.leave(func(*entry) string { return "" }); len(m.shown) == 0 {
		m.leave(func(e *entry) string { return e.scenario.Text })
	}
}

// leave leaves the entries that have the words of the filter, be it in what is given.
func (m *Model) leave(text func(*entry) string) {
	was := m.entry()
	m.shown, m.top, m.textTop = m.shown[:0], 0, 0
	at := 0
	for i, e := range m.entries {
		aside := m.way > 0 && m.filter.String() == "" && !slices.Contains(m.Way().Lessons, e.lesson)
		if aside || !e.scenario.About(m.filter.String(), e.chapter, text(e)) {
			continue
		}
		if e == was {
			at = len(m.shown)
		}
		m.shown = append(m.shown, i)
	}
	m.chosen = at
}

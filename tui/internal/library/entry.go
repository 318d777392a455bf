package library

import (
	"slices"
	"strings"

	"lockstep/internal/course"
	"lockstep/internal/course/claims"
	"lockstep/internal/course/progress"
	"lockstep/internal/i18n"
	"lockstep/internal/i18n/search"
	"lockstep/internal/presentation/look"
	"lockstep/scenarios"
)

// An entry is an item in the list: a lesson, a claim or a user's scenario file.
type entry struct {
	scenario *scenarios.Scenario
	lesson   string            // the lesson's name, or "" for a claim or a file
	chapter  string            // heading under which the entry is listed
	values   map[string]string // parameter values that the user has changed
	body     string            // cached result of Model.body, or ""
	language string            // language of a claim's cached body
	question string            // the question that the latest search matched, or ""
	claim    *claims.Claim     // nil unless the entry is a claim
	note     *search.Entry     // a glossary term or an answer, which is listed only as a result of the latest search
}

// plan binds the entry's parameter values to its scenario.
func (e *entry) plan() (*scenarios.Plan, error) { return e.scenario.Bind(e.values) }

// body returns the entry's Markdown text: the verdict for a claim, and otherwise the scenario's text with its parameter
// values substituted.
func (m *Model) body(e *entry) string {
	if e.claim != nil && (e.body == "" || e.language != i18n.Language()) {
		e.body, e.language = m.judgeClaim(e), i18n.Language()
	}
	if e.body == "" {
		e.body = e.scenario.Text
		if plan, err := e.plan(); err == nil {
			e.body = plan.Text
		}
	}
	return e.body
}

// progressSymbols holds the symbol for each progress state, keyed by whether the terminal is limited to ASCII. Each
// symbol is one cell wide and recognizable without color.
var progressSymbols = map[bool]map[progress.State]string{
	false: {progress.New: "·", progress.Opened: "◐", progress.Done: "✓", progress.Solved: "★"},
	true:  {progress.New: ".", progress.Opened: "~", progress.Done: "v", progress.Solved: "*"},
}

func (m *Model) isASCII() bool { return m.look.Signs == look.ASCII }

// progressSymbol returns the symbol and style for the user's progress in an entry.
func (m *Model) progressSymbol(e *entry) (string, look.Role) {
	state := progress.New
	if e.lesson != "" {
		state = m.progress.Of(e.lesson)
	}
	role := map[progress.State]look.Role{progress.New: look.Faint, progress.Opened: look.Waiter, progress.Done: look.Holder, progress.Solved: look.Holder}[state]
	return progressSymbols[m.isASCII()][state], role
}

// selectedEntry returns the selected entry, or nil if no entry matches the filter.
func (m *Model) selectedEntry() *entry {
	if m.selected >= len(m.visible) {
		return nil
	}
	return m.entries[m.visible[m.selected]]
}

// selectIndex selects the visible entry at index i, which is clamped to the list.
func (m *Model) selectIndex(i int) {
	i = max(0, min(i, len(m.visible)-1))
	if i != m.selected {
		m.selected, m.textTop = i, 0
	}
}

// selectUnfinished selects the first unfinished lesson among the visible entries in m.entries[from:]. If there is none,
// it selects the first of those entries. If none of them is visible, it selects the top of the list.
func (m *Model) selectUnfinished(from int) {
	at := -1
	for i, index := range m.visible {
		e := m.entries[index]
		if index < from {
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
	m.selectIndex(at)
}

// isFiltered reports whether the list shows the results of a search.
func (m *Model) isFiltered() bool { return strings.TrimSpace(m.filter.String()) != "" }

// applyFilter recomputes the visible entries. With a filter, it selects the best match. Without one, it keeps the
// selection, and shows only the learning path and the user's files if a path is selected.
func (m *Model) applyFilter() {
	previous := m.selectedEntry()
	m.visible, m.selected, m.top, m.textTop = m.visible[:0], 0, 0, 0
	m.entries = slices.DeleteFunc(m.entries, func(e *entry) bool { return e.note != nil })
	if m.isFiltered() {
		m.showMatches(m.filter.String())
		return
	}
	for i, e := range m.entries {
		isFile := e.lesson == "" && e.claim == nil
		if m.learningPath > 0 && !isFile && !slices.Contains(m.LearningPath().Items(), e.lesson) {
			continue
		}
		if e == previous {
			m.selected = len(m.visible)
		}
		m.visible = append(m.visible, i)
	}
}

// OpenShell is the message that asks the app to open the shell.
type OpenShell struct {
	Task string // the name of a built-in task, or "" for the sandbox
}

// OpenChallenge is the message that asks the app to open the challenge with this name.
type OpenChallenge string

// addActivities lists the tasks, the sandbox and the challenges.
func (m *Model) addActivities() error {
	activities, err := course.Activities()
	for _, a := range activities {
		if a.Unlisted && m.progress.Of(a.Key) == progress.New {
			continue
		}
		e := &entry{scenario: a.About(), lesson: a.Key, chapter: a.Chapter, body: a.Text}
		m.entries, m.activities[e] = append(m.entries, e), OpenShell{a.Task}
		if a.Challenge != "" {
			m.activities[e] = OpenChallenge(a.Challenge)
		}
	}
	return err
}

// Package library implements the lesson browser, which lists the lessons with their descriptions and the user's
// progress. It runs the selected lesson and passes the recording to the player.
package library

import (
	"cmp"
	"context"
	"errors"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course/catalog"
	"lockstep/internal/course/progress"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/prose"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/tui/internal/help"
	"lockstep/tui/internal/loading"
	"lockstep/tui/internal/textedit"
)

var messages = i18n.Area("browser")

// Options configures the browser.
type Options struct {
	Context  context.Context // cancels background work; may be nil
	Look     *look.Look      // nil for plain text
	Progress *progress.Store // if nil, progress is kept in memory
	Seed     uint64
	Real     bool // lessons can be run on real servers
}

// Play is the message that asks the app to play a recording.
type Play struct {
	Rec    *scenarios.Recording
	Lesson string // the lesson's name, or "" for a claim or a user's file
}

// PlayReal is the message that asks the app to run a plan on real servers.
type PlayReal struct{ Plan *scenarios.Plan }

// Quit is the message sent when the user quits the browser.
type Quit struct{}

// Model is the state of the lesson browser.
type Model struct {
	opts     Options
	look     *look.Look
	progress *progress.Store
	w, h     int

	entries       []*entry // all entries, in display order
	visible       []int    // indices of the entries that pass the filter
	showsClosest  bool     // nothing has passed the latest filter, so they only come closest to it
	selected      int      // index into visible
	top           int      // index of the first list row on screen
	filter        textedit.Line
	editingFilter bool // the filter has the keyboard focus
	learningPath  int  // number of the selected learning path, counting from 1; 0 for all lessons
	// activities holds, for each entry that is not played as a recording, the message that asks the app to start it.
	activities map[*entry]tea.Msg

	text     *prose.Text
	textTop  int  // first visible line of the lesson text
	showText bool // show the lesson text instead of the entry list if there is no room for both

	help    help.Sheet
	overlay overlay        // the open dialog, or nil
	loading *loading.Model // records the run being started; nil when idle
	notice  string         // shown above the key bar until the next key press
}

// New returns a browser with the first unfinished lesson, if any, selected.
func New(opts Options) (*Model, error) {
	m := &Model{filter: newInput(""), opts: opts, progress: opts.Progress, activities: map[*entry]tea.Msg{}}
	m.opts.Context = cmp.Or(opts.Context, context.Background())
	m.look = cmp.Or(opts.Look, &look.Look{Signs: look.Unicode})
	if m.progress == nil {
		m.progress = progress.Open("")
	}
	for _, name := range scenarios.Names() {
		s, err := scenarios.Lesson(name)
		if err != nil {
			return nil, err
		}
		m.entries = append(m.entries, &entry{scenario: s, lesson: name, chapter: s.Chapter})
	}
	claimList, err := claimEntries(m.entries)
	if err != nil {
		return nil, err
	}
	if err := m.addActivities(); err != nil {
		return nil, err
	}
	m.entries = append(m.entries, claimList...)
	m.text = prose.New(m.look)
	m.loadRecentFiles()
	if m.learningPath = m.progress.LearningPath(); m.learningPath > len(catalog.LearningPaths) {
		m.learningPath = 0
	}
	m.applyFilter()
	m.selectUnfinished(0)
	return m, nil
}

// newInput returns a text field that has room for any path.
func newInput(text string) textedit.Line { return textedit.NewLine(text, 4096) }

// setNotice formats the message with the given key and shows it above the key bar.
func (m *Model) setNotice(key string, pairs ...any) { m.notice = messages.T(key, pairs...) }

// Notify shows an error message in a dialog.
func (m *Model) Notify(text string) { m.showError(text) }

// showError opens an error dialog, which any key closes.
func (m *Model) showError(text string) { m.overlay = errorDialog{text} }

// Init returns nil, because the browser needs no initial command.
func (m *Model) Init() tea.Cmd { return nil }

// SetSize sets the size of the screen.
func (m *Model) SetSize(w, h int) { m.w, m.h = max(0, w), max(0, h) }

// Busy reports whether a run is being recorded, in which case Ctrl-C cancels the recording instead of quitting.
func (m *Model) Busy() bool { return m.loading != nil }

// MarkFinished records that the user has finished a lesson, and selects the next unfinished one. It does nothing if the
// lesson is already marked as finished.
func (m *Model) MarkFinished(lesson string) {
	if lesson == "" || m.progress.Of(lesson) >= progress.Done {
		return
	}
	m.progress.Reach(lesson, progress.Done) // the app reports a failure
	for i, e := range m.entries {
		if e.lesson == lesson {
			m.selectUnfinished(i)
		}
	}
}

// Update handles a message.
func (m *Model) Update(msg tea.Msg) tea.Cmd {
	if m.help.Update(msg, m.screen()) {
		return nil
	}
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		m.SetSize(msg.Width, msg.Height)
	case i18n.LanguageChanged:
		m.notice = ""
	case loading.Done:
		return m.handleRecorded(msg)
	case tea.KeyPressMsg:
		return m.handleKey(msg)
	case tea.PasteMsg:
		m.paste(msg.Content)
	case tea.MouseClickMsg:
		return m.handleMouse(msg.Mouse())
	case tea.MouseWheelMsg:
		return m.handleMouse(msg.Mouse())
	}
	if m.loading != nil {
		return m.loading.Update(msg)
	}
	return nil
}

// handleKey passes a key to the loader, the open dialog or the filter, whichever is active. If none is, it runs the
// key's action.
func (m *Model) handleKey(msg tea.KeyPressMsg) tea.Cmd {
	if m.loading != nil {
		return m.loading.Update(msg)
	}
	m.notice = ""
	switch {
	case m.overlay != nil:
		return m.overlay.handleKey(m, msg)
	case m.editingFilter:
		return m.handleFilterKey(msg)
	}
	if action := actions[keys.Library.ActionOf(msg.String())]; action != nil {
		return action(m)
	}
	return nil
}

// paste inserts text into the field that has the focus, if there is one.
func (m *Model) paste(text string) {
	if m.loading != nil {
		return
	}
	switch o := m.overlay.(type) {
	case textDialog:
		o.paste(text)
	case nil:
		if m.editingFilter && m.filter.Insert(text) {
			m.applyFilter()
		}
	}
}

// start begins recording a run of plan in the background.
func (m *Model) start(plan *scenarios.Plan) tea.Cmd {
	m.loading = loading.New(m.opts.Context, plan, m.opts.Seed, m.look)
	return m.loading.Init()
}

// handleRecorded asks the app to play a finished recording, or tells the user that recording failed or was canceled.
// It ignores the results of earlier recordings.
func (m *Model) handleRecorded(done loading.Done) tea.Cmd {
	if done.Of != m.loading {
		return nil
	}
	switch {
	case errors.Is(done.Err, context.Canceled):
		m.loading = nil
		m.setNotice("stopped")
		return nil
	case done.Err != nil:
		m.loading = nil
		m.showError(i18n.ErrorText(done.Err))
		return nil
	}
	lesson := ""
	if e := m.selectedEntry(); e != nil && e.scenario == done.Rec.Plan.Scenario {
		lesson = e.lesson
	}
	if lesson != "" {
		m.progress.Reach(lesson, progress.Opened) // the app reports a failure
	}
	return func() tea.Msg { return Play{done.Rec, lesson} }
}

// EndLoading returns what the user has typed since starting a run. The app must call it when it receives [Play]. Until then, the
// browser keeps the keys, because they are meant for the run.
func (m *Model) EndLoading() []tea.Msg {
	typed := m.loading.Typed.Take()
	m.loading = nil
	return typed
}

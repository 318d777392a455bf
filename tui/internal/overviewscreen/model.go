// Package overviewscreen steps through an [overview.Overview] in the terminal.
package overviewscreen

import (
	"strconv"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene/overview"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/tui/internal/click"
	"lockstep/tui/internal/help"
)

var msg = i18n.Area("overview")

// Options configures a [Model].
type Options struct {
	Look      *look.Look
	NoQuiz    bool
	Continues bool // something follows the summary; see [Continue]

	// Missing says why a run is simulated although its service has real servers, and how to install them.
	Missing map[*scenarios.Recording]error
}

func (o Options) overviewOf(runs []*scenarios.Recording) *overview.Overview {
	if o.NoQuiz {
		return overview.NewWithoutQuiz(runs)
	}
	return overview.New(runs)
}

// Quit asks the app to close the screen.
type Quit struct{}

// Continue asks the app for what follows the summary.
type Continue struct{}

// Open asks the app to show one run by itself.
type Open struct {
	Rec    *scenarios.Recording
	Step   int         // counting from 1
	Answer string      // the user's answer to the run's first question, or ""
	Action keys.Action // for the player to perform, or keys.None
}

// Model is the state of the screen.
type Model struct {
	opts     Options
	look     *look.Look
	overview *overview.Overview
	w, h     int

	index      int // of the current screen; the summary follows the last
	seen       map[int]bool
	scroll     int // the first visible line of a text that is too long
	prediction prediction
	pending    keys.Action // waits for the user to choose a run
	notice     string      // shown until the next key press
	about      *aboutBox   // nil unless the lesson's text is open
	help       help.Sheet
}

// New returns the overview of some runs, at its first screen.
func New(runs []*scenarios.Recording, opts Options) *Model {
	m := &Model{opts: opts, look: opts.Look, overview: opts.overviewOf(runs), seen: map[int]bool{0: true}}
	m.prediction.choices = make([]int, len(runs))
	return m
}

// Init does nothing, because the runs are already recorded.
func (m *Model) Init() tea.Cmd { return nil }

// SetSize sets the size of the screen in cells.
func (m *Model) SetSize(w, h int) { m.w, m.h = max(0, w), max(0, h) }

// AtEnd reports whether the user has reached the summary, and has seen at least half of the screens.
func (m *Model) AtEnd() bool { return m.atSummary() && 2*len(m.seen) > len(m.overview.Screens) }

func (m *Model) atSummary() bool { return m.index == len(m.overview.Screens) }

// current must not be called at the summary.
func (m *Model) current() *overview.Screen { return &m.overview.Screens[m.index] }

func (m *Model) keys() *keys.Screen {
	switch {
	case m.about != nil:
		return keys.Pager
	case m.IsAsking():
		return keys.Question
	}
	return keys.Overview
}

// Update handles a message.
func (m *Model) Update(message tea.Msg) tea.Cmd {
	if m.help.Update(message, m.keys()) {
		return nil
	}
	switch message := message.(type) {
	case tea.KeyPressMsg:
		return m.handleKey(message.String())
	case tea.MouseWheelMsg:
		if key := click.WheelKey(message); key != "" {
			return m.handleKey(key)
		}
	case click.Hit:
		m.clickChoice(message)
	case i18n.LanguageChanged:
		m.overview = m.opts.overviewOf(m.overview.Runs)
		m.notice = ""
		m.pending = keys.None
	}
	return nil
}

func (m *Model) handleKey(key string) tea.Cmd {
	if m.about != nil {
		m.handleAboutKey(key)
		return nil
	}
	action, pending := keys.Overview.ActionOf(key), m.pending
	m.notice = ""
	m.pending = keys.None
	switch {
	case pending != keys.None && action == keys.Choose:
		return m.open(key, pending)
	case pending != keys.None && action == keys.Back:
		return nil
	case m.IsAsking() && m.handleQuestionKey(action, key):
		return nil
	}
	switch action {
	case keys.Leave, keys.Back:
		return send(Quit{})
	case keys.Choose:
		return m.open(key, keys.None)
	case keys.WhatIf, keys.Code:
		m.pending = action
		m.notice = msg.T("choose."+string(action), "keys", m.runKeys())
	case keys.About:
		m.openAbout()
	case keys.Proceed:
		if m.atSummary() && m.opts.Continues {
			return send(Continue{})
		}
		m.next()
	case keys.Next:
		m.next()
	case keys.Previous:
		m.seek(max(0, m.index-1))
	case keys.First:
		m.seek(0)
	case keys.Last:
		m.seek(len(m.overview.Screens))
	case keys.Up:
		m.scroll = max(0, m.scroll-1)
	case keys.Down:
		m.scroll++
	}
	return nil
}

func (m *Model) next() {
	if !m.atSummary() {
		m.seek(m.index + 1)
	}
}

func (m *Model) seek(index int) {
	m.index = index
	m.seen[index] = true
	m.scroll = 0
}

func (m *Model) runKeys() string { return "1-" + strconv.Itoa(len(m.overview.Runs)) }

// open opens the run that a digit names, at the current time. From the summary, the run starts at its beginning.
func (m *Model) open(digit string, action keys.Action) tea.Cmd {
	i := int(digit[0] - '1')
	if i >= len(m.overview.Runs) {
		return nil
	}
	request := Open{Rec: m.overview.Runs[i], Step: 1, Action: action}
	if !m.atSummary() {
		request.Step = m.current().Rows[i].Step
	}
	if m.prediction.isSubmitted {
		request.Answer = request.Rec.Questions[0].Choices[m.prediction.choices[i]]
	}
	return send(request)
}

func send(message tea.Msg) tea.Cmd { return func() tea.Msg { return message } }

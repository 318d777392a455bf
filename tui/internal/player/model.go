package player

import (
	"cmp"
	"context"
	"time"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/analysis/story"
	"lockstep/internal/course"
	"lockstep/internal/course/progress"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/tui/internal/boardview"
	"lockstep/tui/internal/click"
	"lockstep/tui/internal/confirm"
	"lockstep/tui/internal/help"
	"lockstep/tui/internal/lapse"
)

// [Model] routes messages, runs background jobs and puts the screen together. Each dialog is a part with its own state, keys and
// view, and all of them implement one interface (overlay.go):
//
//	picker*.go      the menu of moves
//	editor*.go      the built-in editor
//	verdict*.go     the verdict on the user's lock, with its board
//	feedback.go     the task of an exercise, and errors in the user's lock
//	quiz.go         predictions
//	summary*.go     the end of a run
//	pager.go        scrollable text
//	menu.go         a list of choices
//	prompt.go       a line of input, and a yes-or-no question
//	job.go          the progress of background work
//
// A part never refers to Model, which TestPartsDoNotReferToModel checks. It asks its host for what it needs (arguments.go). It
// may change that, as when it records a reply. To change the overlay, the notice or the position, it returns a request (request.go).
//
// These types have no keys, and do not refer to Model either:
//
//	branch, branchTree                    the runs, and the user's position in each
//	task, lockFiles, checker              the exercise, the user's files and the background check
//	paneSet, geometry, sidebar            which panes are open, their sizes and the spare rows
//	headerLine, narration, summaryText    the text around the picture
//	stepFilter, autoplay                  which step comes next, and when
//	realReplay                            the offer to repeat a run on real servers

// Options configures the player.
type Options struct {
	Context context.Context // cancels background work; may be nil
	Look    *look.Look
	NoQuiz  bool   // show neither the quiz's questions nor its answers
	Editor  string // external editor command; "" for the built-in editor
	Locks   string // directory for edited copies of locks, or ""
	// After returns the lesson that follows the given one on the selected learning path, or "" if there is none. It is
	// nil if no path is selected.
	After func(lesson string) string
	Base  string // base URL of the lesson site for links, or ""
	// Item is the item of the course that the run belongs to, or nil.
	Item *course.Item
}

// Quit is the message sent when the user closes the player.
type Quit struct{}

// Compare is the message that asks the app to show a run side by side with another.
type Compare struct{ Rec *scenarios.Recording }

// Model is the state of the player. It does not implement [tea.Model]; the app that owns the terminal forwards messages
// to it.
type Model struct {
	opts         Options
	look         *look.Look
	w, h         int // the size to draw in
	windowHeight int // equals h, unless a notice has taken some of its lines
	actions      map[keys.Action]func(*Model) tea.Cmd

	tree         *branchTree
	panes        *paneSet
	explanation  *pane.Why
	timeline     pane.Timeline
	showCauses   bool // draw the chain of causes
	isLastScreen bool // see [LastScreen]
	filter       string

	help     help.Sheet
	language string      // of the cached texts
	signs    *look.Signs // of the cached texts
	overlay  overlay     // the open dialog, or nil
	notice   string      // shown above the key bar until the next key press

	autoplay autoplay
	lapse    timeLapse
	runClock lapse.RunClock // of a live run
	injector FaultInjector  // injects faults into a live run; may be nil
	replay   realReplay

	files     *progress.CodeStore
	histories editHistories
	progress  *exerciseProgress
	checker   checker
}

// New returns a player positioned at the first step of rec. If rec is a modified run, the player opens it as a branch
// of the original.
func New(rec *scenarios.Recording, opts Options) *Model {
	opts.Context = cmp.Or(opts.Context, context.Background())
	m := &Model{
		opts:        opts,
		look:        cmp.Or(opts.Look, &look.Look{Signs: look.Unicode}),
		actions:     playerActions(),
		tree:        newBranchTree(rec),
		panes:       newPaneSet(rec, opts.Item),
		explanation: pane.NewWhy(),
		language:    i18n.Language(),
		autoplay:    autoplay{speed: normalSpeed},
		files:       &progress.CodeStore{},
		histories:   editHistories{},
		progress:    &exerciseProgress{hintsShown: map[int]int{}},
	}
	m.signs = m.look.Signs
	if q, ok := m.predictions().dueQuestion(); ok && m.narration().opening() == "" {
		m.overlay = m.predictions().ask(q)
	}
	m.notice = i18n.JoinSentences(m.currentBranch().openingNotice(m.opts.Context, m.look), m.tree.editionNotice(m.look))
	return m
}

// GoToStep moves to the given step, counting from 1.
func (m *Model) GoToStep(step int) {
	m.closeOverlay()
	m.currentBranch().seekStep(step - 1)
}

// Step returns the step of the original run, counting from 1, and the number of its steps.
func (m *Model) Step() (step, steps int) {
	return m.tree.original().stepIndex() + 1, m.tree.original().steps.count()
}

// Notify shows a notice until the next key press.
func (m *Model) Notify(text string) { m.notice = text }

// Init opens the editor if the run's exercise is the course's item or starts from an empty file.
func (m *Model) Init() tea.Cmd {
	plan := m.Recording().Plan
	startsInEditor := plan.Exercise.Blank || m.task().isCourseExercise() && len(plan.Overrides()) == 0
	if startsInEditor && !m.currentBranch().isConfirmed() && len(m.tree.branches) == 1 && m.Fresh() && m.progress.grade == nil {
		return m.openExercise()
	}
	if s := m.visibleVerdict(); s != nil { // nothing ran the command of an update before the program started
		s.replays = nil
	}
	return m.requestReplays()
}

// SetSize sets the size of the screen.
func (m *Model) SetSize(w, h int) {
	m.w, m.h = max(0, w), max(0, h)
	m.windowHeight = m.h
}

// Recording returns the recording of the current branch.
func (m *Model) Recording() *scenarios.Recording { return m.currentBranch().rec }

// AtEnd reports whether the original run is on the screen, the user has reached its end, and at least half of its steps
// have been visited.
func (m *Model) AtEnd() bool {
	return m.tree.current == 0 && m.tree.ended() && m.currentBranch().mostlyVisited()
}

// Fresh reports whether the user has visited only one step of the current branch.
func (m *Model) Fresh() bool { return m.currentBranch().numVisited < 2 }

// Busy reports whether a job is running, in which case Ctrl-C cancels it instead of quitting.
func (m *Model) Busy() bool {
	_, isRunning := m.overlay.(*job)
	return isRunning
}

// IsAsking reports whether a question is open: one of the quiz, or one that asks for consent.
func (m *Model) IsAsking() bool {
	switch m.overlay.(type) {
	case *quizDialog, *confirmDialog:
		return true
	}
	return false
}

// OffersUndo reports whether Ctrl-Z undoes an edit instead of suspending the program.
func (m *Model) OffersUndo() bool { return m.isEditing() }

// Update handles a message.
func (m *Model) Update(msg tea.Msg) tea.Cmd {
	hidesOverlay := m.overlay != nil && !m.showsOverlay()
	nextFrame := m.lapse.clock.Update(msg)
	if hidesOverlay && m.showsOverlay() { // a key only reveals it, so that it cannot answer a question that the user has not seen
		return nil
	}
	cmd := m.update(msg)
	return tea.Batch(cmd, nextFrame, m.requestReplays(), m.requestReleaseCosts())
}

func (m *Model) update(msg tea.Msg) tea.Cmd {
	if m.help.Update(msg, m.screen()) {
		m.notice = ""
		if m.help.IsOpen() {
			m.autoplay.pause()
		}
		return m.retranslate()
	}
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		m.SetSize(msg.Width, msg.Height)
	case tea.KeyPressMsg:
		return m.handleKey(msg)
	case click.Hit:
		if m.overlay != nil {
			m.overlay.handleHit(msg)
		}
	case tea.PasteMsg:
		m.notice = ""
		if m.overlay != nil {
			return m.perform(m.overlay.handlePaste(m, msg.Content))
		}
	case tea.MouseClickMsg:
		return m.handleMouse(msg.Mouse())
	case tea.MouseWheelMsg:
		return m.handleMouse(msg.Mouse())
	case tea.MouseMotionMsg:
		m.dragTimeline(msg.Mouse())
	case playbackTick:
		return m.handleTick(msg)
	case jobMsg:
		return m.handleJob(msg)
	case previewMsg:
		msg.show()
	case alternativeMsg:
		m.handleAlternative(msg)
	case editorExitMsg:
		return m.handleEditorExit(msg)
	case *checkResult:
		return m.handleVerdict(msg)
	case replaysMsg:
		return msg.screen.startReplays(msg)
	case replayTick:
		return msg.screen.advance(msg, m.overlay == overlay(msg.screen))
	case i18n.LanguageChanged:
		return m.retranslate()
	case draftSynced:
		msg.editor.draftErr = msg.err
	case *progress.CodeStore:
		m.files = msg
	case ContinuesLive:
		m.replay.acceptsLive = msg.Accepts
	case confirm.Servers:
		m.replay.servers = msg
	case Repeats:
		m.replay.repeated = msg.Simulated
	case WhatIf:
		return m.pickMoveInRepeated(msg)
	case WallClock:
		m.advancePresent(time.Time(msg))
	case LastScreen:
		m.isLastScreen = true
	case boardview.Open:
		m.openCheck(msg)
	}
	return nil
}

// handleKey passes a key to the open overlay, if there is one. Otherwise it tries the focused pane, and then the player's
// actions.
func (m *Model) handleKey(msg tea.KeyPressMsg) tea.Cmd {
	m.notice = ""
	name := msg.String()
	if p, ok := m.overlay.(*pager); ok && keys.Pager.ActionOf(name) == keys.Hint && m.task().hasOpenExercise() {
		m.overlay = p.previous                             // which shows the hint
		msg = tea.KeyPressMsg{Code: 'g', Mod: tea.ModCtrl} // an editor would take a letter as text
	}
	if m.overlay != nil {
		return m.handleOverlayKey(msg)
	}
	if p, ok := m.paneForKey(name).(pane.Keyed); ok && !m.tooSmall() && p.Key(m.moment(), name) {
		return nil
	}
	if action := m.actions[keys.Player.ActionOf(name)]; action != nil {
		return action(m)
	}
	return nil
}

// paneForKey returns the pane that may handle a key first. That is the focused one, or the code with which the lesson has opened.
// The latter only scrolls by lines, and so leaves the page keys to a presentation remote.
func (m *Model) paneForKey(name string) pane.Pane {
	action := keys.Player.ActionOf(name)
	if scrolls := action == keys.Up || action == keys.Down; scrolls && m.showsOfferedCode() {
		return m.panes.all[sourcePane].pane
	}
	return m.panes.all[m.panes.focus].pane
}

// currentBranch returns the branch on the screen.
func (m *Model) currentBranch() *branch { return m.tree.shown() }

// moment returns the [pane.Moment] for the current position. Each branch reuses a single Moment, which caches
// information about the current step.
func (m *Model) moment() *pane.Moment {
	b := m.currentBranch()
	return m.updateMoment(&b.moment, b.cursor, b.step)
}

// updateMoment makes moment describe a step of the current branch, at whose end the cursor must be. It returns moment.
func (m *Model) updateMoment(moment *pane.Moment, cursor *trace.Cursor, step scenarios.Step) *pane.Moment {
	b := m.currentBranch()
	moment.Rec, moment.Cursor, moment.From, moment.NarrateFrom, moment.Repeaters = b.rec, cursor, step.From, step.NarrateFrom, step.Repeaters
	moment.Look, moment.Narrator = m.look, story.Of(b.rec.Trace)
	moment.Follow, moment.Filter, moment.Causes = b.follow, m.filter, m.showCauses
	moment.NoQuestions = m.opts.NoQuiz
	return moment
}

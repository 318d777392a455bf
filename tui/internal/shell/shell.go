// Package shell implements the screen of the interactive shell: a picture of the session, the goal of the task if there
// is one, and a prompt with its output.
package shell

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/course/catalog"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/tui/internal/click"
	"lockstep/tui/internal/help"
	"lockstep/tui/internal/player"
	"lockstep/tui/internal/textedit"
)

var messages = i18n.Area("prompt")

// Messages that the screen sends to the app.
type (
	// Quit asks to close the screen.
	Quit struct{}
	// Next asks to replace the screen with the built-in task of this name.
	Next string
)

// Model is the state of the screen. Commands run in the background, one at a time, and the screen draws a snapshot that
// is taken after each.
type Model struct {
	Item *course.Item // the task's item if it was opened in the course, or nil

	look *look.Look
	w, h int

	ctx     context.Context
	stop    context.CancelFunc // ends ctx
	mu      sync.Mutex         // held while session is in use
	session *scenarios.Shell
	task    *scenarios.ShellTask // nil in the sandbox
	picture *taskPicture         // nil if the screen shows a tree
	real    bool

	treeSize      int // the most znodes of the task's solution or, in the sandbox, so far
	commandFinder commandFinder

	queue   []job              // jobs that have not started
	cancel  context.CancelFunc // cancels the running job; nil if there is none
	polling bool               // the running job only looks for notifications
	snapshot

	input   textedit.Line
	history []string
	recall  int    // index of the history line in the prompt, or len(history) for the draft
	draft   string // the line that was being typed before the history was opened
	notice  string // shown above the prompt until the next key press
	help    help.Sheet
	menu    help.Menu

	isLastScreen bool // see [player.LastScreen]
	leaving      bool // the user has been asked whether to leave, and the same key again closes the screen

	output            []paragraph
	pageHeight        int  // number of lines by which PgUp scrolls, so that none is skipped
	scroll            int  // number of output lines below the visible ones
	isIntroductionNew bool // no folded view has shown it yet
	introduced        int  // number of paragraphs of the introduction, with which the output starts
	reveal            int  // number of latest paragraphs whose start the next View scrolls to

	instructions int // number of paragraphs of the task's text, with which the introduction starts
	answerLength int // number of lines with which Lockstep has answered the last command, such as help
}

// A job uses the session, and returns the entries to show.
type job func(context.Context, *scenarios.Shell) ([]scenarios.ShellEntry, error)

// A snapshot is what the screen shows of the session.
type snapshot struct {
	scene    *scene.Scene
	progress scenarios.TaskProgress
	commands int // number of commands in effect, excluding the task's setup
}

type (
	jobDone struct {
		model   *Model
		entries []scenarios.ShellEntry
		err     error
		snapshot
	}
	pollDue struct{ model *Model }
)

// pollInterval is how often real servers are checked for notifications and expiries.
const pollInterval = 250 * time.Millisecond

// New returns a screen for a session, which it takes over. If saved is not nil, the screen first repeats that session.
func New(ctx context.Context, session *scenarios.Shell, saved *scenarios.Recording, l *look.Look) *Model {
	m := &Model{look: l, session: session, task: session.Task(), real: session.Real(), input: textedit.NewLine("", maxInput)}
	m.ctx, m.stop = context.WithCancel(ctx)
	m.snapshot = takeSnapshot(session)
	if m.task != nil || saved == nil {
		m.printIntroduction()
	} else {
		m.queue = []job{func(ctx context.Context, s *scenarios.Shell) ([]scenarios.ShellEntry, error) {
			err := s.Load(ctx, saved)
			return slices.Clone(s.Entries()), err
		}}
	}
	m.treeSize = minTreeSize
	if m.task != nil {
		m.commandFinder = newCommandFinder(session)
		m.choosePicture(ctx)
	}
	return m
}

func takeSnapshot(s *scenarios.Shell) snapshot {
	commands := len(s.Entries())
	if s.Task() != nil {
		commands -= len(s.Task().Setup)
	}
	return snapshot{walkthrough.ShellScene(s), s.Progress(), commands}
}

// Init starts loading the saved session and, on real servers, polling.
func (m *Model) Init() tea.Cmd { return tea.Batch(m.startJob(), m.schedulePoll()) }

// Close cancels the running command and closes the session.
func (m *Model) Close() {
	m.stop()
	if !m.lockSoon() {
		return
	}
	defer m.mu.Unlock()
	if m.session != nil {
		m.session.Close()
		m.session = nil
	}
}

// lockSoon locks the session. It reports false if a canceled command does not release it in time, because that must not
// keep the program from ending.
func (m *Model) lockSoon() bool {
	const timeout, retry = 2 * time.Second, 5 * time.Millisecond
	for start := time.Now(); !m.mu.TryLock(); time.Sleep(retry) {
		if time.Since(start) > timeout {
			return false
		}
	}
	return true
}

// SetSize sets the size of the screen.
func (m *Model) SetSize(w, h int) { m.w, m.h = max(0, w), max(0, h) }

// Task returns the task, or nil in the sandbox.
func (m *Model) Task() *scenarios.ShellTask { return m.task }

// Progress returns the progress in the task, and the number of commands that the user has in effect.
func (m *Model) Progress() (scenarios.TaskProgress, int) { return m.progress, m.commands }

// Busy reports whether leaving would lose work: a command that is running or being typed, or an unfinished session.
func (m *Model) Busy() bool { return m.running() || m.input.String() != "" || m.isUnfinished() }

func (m *Model) isUnfinished() bool { return m.commands > 0 && !m.progress.Solved }

func (m *Model) running() bool { return m.cancel != nil && !m.polling || len(m.queue) > 0 }

// Update handles a message.
func (m *Model) Update(msg tea.Msg) tea.Cmd {
	if m.help.Update(msg, keys.Shell) {
		return nil
	}
	switch msg := msg.(type) {
	case player.LastScreen:
		m.isLastScreen = true
	case tea.KeyPressMsg:
		return m.handleKey(msg)
	case tea.PasteMsg:
		return m.paste(msg.Content)
	case tea.MouseWheelMsg:
		m.scrollBy(map[tea.MouseButton]int{tea.MouseWheelUp: 3, tea.MouseWheelDown: -3}[msg.Button])
	case click.Hit: // the key bar names a command
		m.notice, m.leaving = "", false
		return m.run(msg.List)
	case i18n.LanguageChanged:
		return m.retranslate()
	case jobDone:
		if msg.model == m {
			return m.finishJob(msg)
		}
	case pollDue:
		if msg.model == m {
			return tea.Batch(m.poll(), m.schedulePoll())
		}
	}
	return nil
}

// retranslate redraws the picture, and the introduction if it is the only output. Later output is a record of the
// session, and keeps its language.
func (m *Model) retranslate() tea.Cmd {
	m.notice, m.leaving = "", false
	if m.introduced > 0 && len(m.output) == m.introduced {
		m.printIntroduction()
	}
	m.queue = append(m.queue, func(context.Context, *scenarios.Shell) ([]scenarios.ShellEntry, error) { return nil, nil })
	return m.startJob() // every job ends with a new snapshot
}

// execute returns the job for a line of input.
func execute(line string) job {
	return func(ctx context.Context, s *scenarios.Shell) ([]scenarios.ShellEntry, error) {
		entry, err := s.Execute(ctx, line)
		return []scenarios.ShellEntry{entry}, err
	}
}

// executePasted is like execute, but quit closes only the client's session. Closing the screen would hide what the paste has done.
func executePasted(line string) job {
	return func(ctx context.Context, s *scenarios.Shell) ([]scenarios.ShellEntry, error) {
		entry, err := s.Execute(ctx, line)
		entry.Quit = false
		return []scenarios.ShellEntry{entry}, err
	}
}

func (m *Model) schedulePoll() tea.Cmd {
	if !m.real {
		return nil
	}
	return tea.Tick(pollInterval, func(time.Time) tea.Msg { return pollDue{m} })
}

func (m *Model) poll() tea.Cmd {
	if m.cancel != nil {
		return nil
	}
	m.queue, m.polling = append(m.queue, execute("")), true
	return m.startJob()
}

// startJob starts the next job, unless one is running.
func (m *Model) startJob() tea.Cmd {
	if m.cancel != nil || len(m.queue) == 0 {
		return nil
	}
	next := m.queue[0]
	ctx, cancel := context.WithCancel(m.ctx)
	m.queue, m.cancel = m.queue[1:], cancel
	return func() tea.Msg {
		defer cancel()
		m.mu.Lock()
		defer m.mu.Unlock()
		if m.session == nil {
			return nil
		}
		entries, err := next(ctx, m.session)
		return jobDone{m, entries, err, takeSnapshot(m.session)}
	}
}

func (m *Model) finishJob(done jobDone) tea.Cmd {
	polled, newStep := m.polling, done.progress.Steps != m.progress.Steps
	m.cancel, m.polling, m.snapshot = nil, false, done.snapshot
	if m.task == nil {
		m.treeSize = max(m.treeSize, len(m.scene.Entries))
	}
	var copyLink tea.Cmd
	for _, entry := range done.entries {
		m.printEntry(entry, newStep)
		if entry.Quit {
			return send(Quit{})
		}
		if link := walkthrough.ShellLink(entry); link != "" {
			copyLink = send(player.Link(link))
		}
	}
	switch {
	case done.err == nil:
	case !errors.Is(done.err, context.Canceled):
		m.queue = nil
		if n := len(m.output); !polled || n == 0 || m.output[n-1].text != i18n.ErrorText(done.err) { // report a lasting failure once
			m.print(look.Bad, i18n.ErrorText(done.err))
		}
	case !polled:
		m.print(look.Bad, messages.T("canceled"))
	}
	return tea.Batch(m.startJob(), copyLink)
}

// nextTask returns the name of the task that follows this one, or "" if there is none.
func (m *Model) nextTask() string {
	names := catalog.TaskNames()
	if m.task == nil {
		return ""
	}
	// An unlisted task has the place of its replacement, whose name extends its own.
	isTask := func(name string) bool { return name == m.task.Name || strings.HasPrefix(name, m.task.Name+"-") }
	if i := slices.IndexFunc(names, isTask) + 1; i > 0 && i < len(names) {
		return names[i]
	}
	return ""
}

func send(msg tea.Msg) tea.Cmd { return func() tea.Msg { return msg } }

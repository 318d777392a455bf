// Package finale implements the screen that ends the course. It plays one lock through the lesson "finale", first in the
// simulator and then on real servers, and fills in a table as it goes.
package finale

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/tui/internal/confirm"
	"lockstep/tui/internal/help"
)

var messages = i18n.Area("finale")

// Quit is the message that asks to close the screen.
type Quit struct{}

// A Run is a run in progress. Look returns the recording so far, whether the run is over, and why it has failed.
type Run interface {
	Look() (rec *scenarios.Recording, over bool, err error)
}

// A Starter starts the plan on real servers, and passes progress messages to report. The run stops when ctx ends.
type Starter func(ctx context.Context, p *scenarios.Plan, report func(string)) (Run, error)

type stage int

const (
	recording stage = iota // the simulator is computing its run
	replaying              // that run is on the screen
	starting               // real servers are starting
	live
	ended
)

// Model is the state of the screen.
type Model struct {
	ctx    context.Context
	cancel context.CancelFunc
	look   *look.Look
	lock   Lock
	start  Starter
	help   help.Sheet
	w, h   int
	scroll int // lines of the conclusion above those that a low window shows

	stage     stage
	simulated *scenarios.Recording
	form      form // of the picture; set with simulated
	step      int  // index of the simulated run's step on the screen
	tick      int  // identifies the timer that may advance the screen

	status  atomic.Value // the latest progress message of the servers, a string
	run     Run
	real    *scenarios.Recording
	problem error // why a run did not start or finish, or nil

	grade *grade // of the user's answer; nil until it is known, and for a bundled lock
}

// The messages that the screen sends to itself.
type (
	recordedMsg struct {
		to  *Model
		rec *scenarios.Recording
		err error
	}
	startedMsg struct {
		to  *Model
		run Run
		err error
	}
	gradedMsg struct {
		to    *Model
		grade *grade
	}
	tickMsg struct {
		to *Model
		id int
	}
)

// New returns a screen that plays a lock. The caller must call [Model.Close].
func New(ctx context.Context, l *look.Look, lock Lock, start Starter) *Model {
	m := &Model{look: l, lock: lock, start: start}
	m.ctx, m.cancel = context.WithCancel(ctx)
	m.status.Store("")
	return m
}

// Close stops whatever is running.
func (m *Model) Close() { m.cancel() }

// AtEnd reports whether the table is complete.
func (m *Model) AtEnd() bool { return m.stage == ended }

// Plays reports whether the screen's table and grade are about the given lock.
func (m *Model) Plays(lock Lock) bool {
	return m.lock.origin == lock.origin && m.lock.file == lock.file && m.lock.code == lock.code
}

// SetSize sets the size of the screen.
func (m *Model) SetSize(w, h int) { m.w, m.h = max(0, w), max(0, h) }

// Init starts the simulator, and the grading of the user's answer.
func (m *Model) Init() tea.Cmd {
	switch m.lock.origin {
	case invalidAnswer: // another lock's result would pass for that of the answer
		return m.end(nil)
	case noAnswer:
		return m.record()
	}
	return tea.Batch(m.record(), func() tea.Msg { return gradedMsg{m, m.lock.grade(m.ctx)} })
}

func (m *Model) record() tea.Cmd {
	return func() tea.Msg {
		const maxEvents = 1_000_000 // a lock that loops must not fill the memory
		ctx, stop := context.WithCancelCause(m.ctx)
		defer stop(nil)
		rec, err := scenarios.Record(ctx, m.lock.plan, 0, nil, func(events int) {
			if events > maxEvents {
				stop(errors.New(messages.T("endless")))
			}
		})
		if errors.Is(err, context.Canceled) {
			err = context.Cause(ctx)
		}
		return recordedMsg{m, rec, err}
	}
}

// Update handles a message.
func (m *Model) Update(msg tea.Msg) tea.Cmd {
	if m.help.Update(msg, keys.FinaleRun) {
		return nil
	}
	switch msg := msg.(type) {
	case tea.KeyPressMsg:
		return m.handleKey(msg.String())
	case recordedMsg:
		if msg.to == m {
			return m.replay(msg.rec, msg.err)
		}
	case startedMsg:
		if msg.to == m {
			return m.follow(msg.run, msg.err)
		}
	case gradedMsg:
		if msg.to == m {
			m.grade = msg.grade
		}
	case tickMsg:
		if msg.to == m && msg.id == m.tick {
			return m.advance()
		}
	}
	return nil
}

func (m *Model) handleKey(key string) tea.Cmd {
	switch action := keys.FinaleRun.ActionOf(key); {
	case action == keys.Proceed && m.stage == replaying:
		return m.startServers()
	case action == keys.Proceed && m.stage == ended, action == keys.Back, action == keys.Leave:
		return func() tea.Msg { return Quit{} }
	case action == keys.Up:
		m.scroll = max(0, m.scroll-1)
	case action == keys.Down && m.stage == ended:
		m.scroll++
	case action == keys.OpenBoard && m.offersBoard():
		return func() tea.Msg { return m.grade.board }
	case action == keys.Confirm && m.counterexample() != nil:
		return confirm.Ask(m.counterexample())
	}
	return nil
}

func (m *Model) end(problem error) tea.Cmd {
	m.stage, m.problem = ended, problem
	return nil
}

func (m *Model) replay(rec *scenarios.Recording, err error) tea.Cmd {
	if err != nil {
		return m.end(err)
	}
	m.simulated, m.stage = rec, replaying
	m.form = m.newForm()
	return m.schedule()
}

// startServers leaves the simulated run. A lock that halts that would only halt the real one too.
func (m *Model) startServers() tea.Cmd {
	if m.simulated.Stopped != nil {
		return m.end(m.simulated.Stopped)
	}
	m.stage = starting
	return tea.Batch(m.schedule(), func() tea.Msg {
		run, err := m.start(m.ctx, m.lock.plan, func(text string) { m.status.Store(text) })
		return startedMsg{m, run, err}
	})
}

func (m *Model) follow(run Run, err error) tea.Cmd {
	if err != nil {
		return m.end(err)
	}
	m.run, m.stage = run, live
	return m.advance()
}

// advance shows the next step of the simulated run, or the latest state of the real one.
func (m *Model) advance() tea.Cmd {
	switch m.stage {
	case replaying:
		if m.step >= len(m.simulated.Steps())-1 {
			return m.startServers()
		}
		m.step++
	case live:
		rec, over, err := m.run.Look()
		if m.real = rec; over {
			return m.end(err)
		}
	case ended:
		return nil
	}
	return m.schedule()
}

// schedule replaces the pending timer. The simulated run takes about as long as the real one.
func (m *Model) schedule() tea.Cmd {
	const replayTime, refresh = 20 * time.Second, 150 * time.Millisecond
	delay := refresh
	if m.stage == replaying {
		delay = min(time.Second/2, replayTime/time.Duration(max(1, len(m.simulated.Steps()))))
	}
	m.tick++
	tick := tickMsg{m, m.tick}
	return tea.Tick(delay, func(time.Time) tea.Msg { return tick })
}

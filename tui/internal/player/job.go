package player

import (
	"context"
	"errors"
	"strconv"
	"sync/atomic"
	"time"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/chrome"
)

// A job is a background task, such as recording a branch. It also serves as the overlay that shows the task's progress
// and lets the user cancel it.
type job struct {
	baseOverlay
	name    string
	events  atomic.Int64
	visible bool // false until the first tick, so that short jobs do not flicker
	cancel  context.CancelCauseFunc

	keepsKeys bool              // see startMoveJob
	typed     []tea.KeyPressMsg // the keys that it has kept
}

// maxTypedKeys limits the keys that a job keeps, so that one that is held down during a long job does little.
const maxTypedKeys = 16

// jobMsg reports a job's progress or completion.
type jobMsg struct {
	job *job
	// finish handles the result. It is nil in a progress tick.
	finish func(m *Model) tea.Cmd
}

// startJob runs work in the background and passes its result to done, unless the user cancels the job.
func startJob[R any](m *Model, name string, work func(context.Context, func(events int)) (R, error), done func(*Model, R, error) tea.Cmd) tea.Cmd {
	return runJob(m, &job{name: name}, work, done)
}

// startMoveJob is like startJob, for a part of a move. A move takes several keys, which a user may type faster than the jobs
// between them finish. Such a job therefore keeps the keys, and handles them when it has finished.
func startMoveJob[R any](m *Model, name string, work func(context.Context, func(events int)) (R, error), done func(*Model, R, error) tea.Cmd) tea.Cmd {
	return runJob(m, &job{name: name, keepsKeys: true}, work, done)
}

// runJob shows j as the overlay, and returns the command that does its work.
func runJob[R any](m *Model, j *job, work func(context.Context, func(events int)) (R, error), done func(*Model, R, error) tea.Cmd) tea.Cmd {
	ctx, cancel := context.WithCancelCause(m.opts.Context)
	j.cancel = cancel
	budget := m.tree.eventBudget()
	m.overlay = j
	run := func() tea.Msg {
		defer cancel(nil)
		result, err := work(ctx, func(events int) {
			j.events.Store(int64(events))
			if events > budget {
				cancel(errors.New(msg.T("job.toolong")))
			}
		})
		if errors.Is(err, context.Canceled) {
			err = context.Cause(ctx)
		}
		return jobMsg{j, func(m *Model) tea.Cmd {
			cmds := []tea.Cmd{done(m, result, err)}
			if err == nil { // otherwise the keys were meant for another screen, and would hide the error
				for _, k := range j.typed {
					if m.IsAsking() { // the user has not seen the question
						break
					}
					cmds = append(cmds, m.handleKey(k))
				}
			}
			return tea.Batch(cmds...)
		}}
	}
	return tea.Batch(run, j.scheduleTick())
}

// scheduleTick schedules the next refresh of the job's progress.
func (j *job) scheduleTick() tea.Cmd {
	return tea.Tick(100*time.Millisecond, func(time.Time) tea.Msg { return jobMsg{job: j} })
}

// handleJob handles a job's tick or result. It ignores messages from a canceled job.
func (m *Model) handleJob(msg jobMsg) tea.Cmd {
	if m.overlay != overlay(msg.job) {
		return nil
	}
	if msg.finish == nil {
		msg.job.visible = true
		return msg.job.scheduleTick()
	}
	m.closeOverlay()
	return msg.finish(m)
}

func (*job) screen() *keys.Screen { return keys.Job }

func (j *job) handleKey(from host, k tea.KeyPressMsg) request {
	switch keys.Job.ActionOf(k.String()) {
	case keys.Back, keys.Leave, keys.Interrupt:
		j.cancel(context.Canceled)
		return inOrder{dismiss{}, notify(format(from.currentLook(), "notice.stopped"))}
	default:
		if j.keepsKeys && len(j.typed) < maxTypedKeys {
			j.typed = append(j.typed, k)
		}
	}
	return nil
}

func (j *job) view(from host, w, h int) []string {
	if !j.visible {
		return nil
	}
	l := from.currentLook()
	text := format(l, "job.running")
	if n := j.events.Load(); n > 0 {
		text = format(l, "job.events", "events", strconv.FormatInt(n, 10))
	}
	return chrome.Frame(l, j.name, look.Wrap(text, max(1, min(60, w-4))), w, h)
}

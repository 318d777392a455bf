package tui

import (
	"context"
	"errors"
	"io"
	"io/fs"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course/catalog"
	"lockstep/internal/course/progress"
	"lockstep/internal/realio/userio"
	"lockstep/scenarios"
	"lockstep/tui/internal/shell"
)

// RunShell runs a shell session in the terminal, and closes it on exit. If saved is not nil, it first repeats that
// session.
func RunShell(ctx context.Context, session *scenarios.Shell, saved *scenarios.Recording, opts Options) error {
	a := newApp(ctx, opts)
	s := &shellScreen{shell.New(ctx, session, saved, a.look), a, session.Save}
	defer s.Close()
	a.screens = []screen{s}
	return a.Run()
}

// shellScreen adds navigation and saved progress to the shell.
type shellScreen struct {
	*shell.Model
	app  *App
	save saveFunc
}

type saveFunc = func(name string, content func(io.Writer) error) error

func (s *shellScreen) Update(msg tea.Msg) tea.Cmd {
	switch msg := msg.(type) {
	case shell.Quit:
		return s.app.back()
	case shell.Next:
		s.app.pop()
		return s.app.openShell(string(msg), s.save)
	}
	cmd := s.Model.Update(msg)
	s.app.trackShell(s.Model)
	return cmd
}

// ShellSaver returns a function for [scenarios.Shell.Save] that writes local files.
func ShellSaver(ctx context.Context, overwrite bool) saveFunc {
	return func(name string, content func(io.Writer) error) error {
		err := userio.WriteFile(ctx, name, overwrite, content)
		if errors.Is(err, fs.ErrExist) {
			return errors.New("the file already exists; choose another name, or run lockstep shell with --force")
		}
		return err
	}
}

// openShell opens the built-in task with the given name, or the sandbox if the name is empty.
func (a *App) openShell(name string, save saveFunc) tea.Cmd {
	session, err := a.newSession(name)
	if err != nil {
		return a.fail(err)
	}
	session.Save = save
	m := shell.New(a.ctx, session, nil, a.look)
	m.Item = a.item
	return a.push(&shellScreen{m, a, save})
}

func (a *App) newSession(name string) (*scenarios.Shell, error) {
	if name == "" {
		return scenarios.NewShell(a.ctx)
	}
	task, err := scenarios.FindTask(a.ctx, name)
	if err != nil {
		return nil, err
	}
	return scenarios.NewTaskShell(a.ctx, task)
}

// trackShell saves the progress in the sandbox or a built-in task. A task that is solved within par earns a star.
func (a *App) trackShell(s *shell.Model) {
	key, state := catalog.SandboxKey, progress.Done
	p, commands := s.Progress()
	switch task := s.Task(); {
	case commands == 0 || task != nil && task.Name == "":
		return
	case task == nil:
	case !p.Solved:
		key, state = catalog.TaskKey(task.Name), progress.Opened
	case p.Commands <= task.Par:
		key, state = catalog.TaskKey(task.Name), progress.Solved
	default:
		key = catalog.TaskKey(task.Name)
	}
	a.saveProgress(key, state)
}

// saveProgress saves the progress in a lesson or another activity.
func (a *App) saveProgress(key string, state progress.State) {
	if a.browser != nil && state >= progress.Done {
		a.browser.MarkFinished(key)
	}
	a.progress.Reach(key, state) // a failure becomes a notice
}

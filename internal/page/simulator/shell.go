package simulator

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"lockstep/internal/i18n"
	"lockstep/internal/page/pagedata"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/scenarios"
)

var promptText, shellPageText = i18n.Area("prompt"), i18n.Area("shellpage")

// shellResponse is the response to a "shell.open" or "shell.run" request.
type shellResponse struct {
	Entries []pagedata.Line   `json:"entries,omitempty"` // the new commands, each with its output
	Picture *pagedata.Picture `json:"picture"`

	Commands int    `json:"commands"`          // the number of the user's commands that are in effect
	Score    string `json:"score,omitempty"`   // the commands counted against par
	Summary  string `json:"summary,omitempty"` // the task's next step, or its result
	Solved   bool   `json:"solved,omitempty"`

	Link string     `json:"link,omitempty"` // set by the command "link"
	File *savedFile `json:"file,omitempty"` // set by the command "save"
}

type savedFile struct {
	Name    string `json:"name"`
	Content []byte `json:"content"`
}

// completion is the response to a "shell.complete" request.
type completion struct {
	Line       string   `json:"line"`
	Candidates []string `json:"candidates,omitempty"`
}

// dispatchShell handles the requests of a shell page. Unlike a run, the session is kept between requests.
func (s *Simulator) dispatchShell(ctx context.Context, req *Request) (any, error) {
	switch {
	case req.Ask == "shell.open":
		return s.openShell(ctx, req.Text, req.Link)
	case s.shell == nil:
		return nil, errors.New("no shell session is open")
	case req.Ask == "shell.run":
		return runCommand(ctx, s.shell, req.Text)
	case req.Ask == "shell.complete":
		line, candidates := walkthrough.ShellCompletion(s.shell, req.Text)
		return completion{line, candidates}, nil
	}
	return nil, fmt.Errorf("unknown request %q; expected shell.open, shell.run or shell.complete", req.Ask)
}

// openShell replaces the session with a new one. The source of a task and the link of a session to continue are both
// optional.
func (s *Simulator) openShell(ctx context.Context, taskSource, link string) (any, error) {
	shell, err := newShell(ctx, taskSource)
	if err != nil {
		return nil, err
	}
	if link != "" {
		if err := s.loadSession(ctx, shell, link); err != nil {
			shell.Close()
			return nil, err
		}
	}
	if s.shell != nil {
		s.shell.Close()
	}
	s.shell = shell
	return newShellResponse(shell, userEntries(shell)...), nil
}

func newShell(ctx context.Context, taskSource string) (*scenarios.Shell, error) {
	if taskSource == "" {
		return scenarios.NewShell(ctx)
	}
	task, err := scenarios.ParseTask(ctx, "task.yaml", []byte(taskSource))
	if err != nil {
		return nil, err
	}
	return scenarios.NewTaskShell(ctx, task)
}

// loadSession repeats the session of a link. In a task, the session must begin with the task's setup.
func (s *Simulator) loadSession(ctx context.Context, shell *scenarios.Shell, link string) error {
	rec, _, err := scenarios.OpenLink(ctx, link, s.progress)
	if err != nil {
		return err
	}
	if shell.Task() == nil || !rec.IsShell() {
		return shell.Load(ctx, rec)
	}
	var commands []string
	for _, m := range rec.Moves {
		commands = append(commands, m.Command)
	}
	setup := shell.Task().Setup
	if len(commands) < len(setup) || !slices.Equal(commands[:len(setup)], setup) || slices.Contains(commands, "") {
		return errors.New(shellPageText.T("link.other_task"))
	}
	for _, m := range rec.Moves[len(setup):] {
		if err := shell.Repeat(ctx, m); err != nil {
			return err
		}
	}
	return nil
}

// userEntries returns the commands in effect, without the task's setup.
func userEntries(shell *scenarios.Shell) []scenarios.ShellEntry {
	if task := shell.Task(); task != nil {
		return shell.Entries()[len(task.Setup):]
	}
	return shell.Entries()
}

func runCommand(ctx context.Context, shell *scenarios.Shell, line string) (any, error) {
	var file *savedFile
	shell.Save = func(name string, content func(io.Writer) error) error {
		var b bytes.Buffer
		if err := content(&b); err != nil {
			return err
		}
		file = &savedFile{name, b.Bytes()}
		return nil
	}
	entry, err := shell.Execute(ctx, line)
	if err != nil {
		return nil, err
	}
	link := walkthrough.ShellLink(entry)
	if link != "" {
		entry.Lines = nil // the page prints the link with its own address
	}
	resp := newShellResponse(shell, entry)
	resp.Link, resp.File = link, file
	return resp, nil
}

func newShellResponse(shell *scenarios.Shell, entries ...scenarios.ShellEntry) *shellResponse {
	from := shell.Trace().Len() // a command that leaves no trace, such as undo, plays no messages
	if len(entries) == 1 && entries[0].To == from {
		from = entries[0].From
	}
	resp := &shellResponse{Picture: pagedata.LastPicture(shell.Trace(), walkthrough.ShellScene(shell), from), Commands: len(userEntries(shell))}
	for _, entry := range entries {
		if parts := walkthrough.ShellOutput(entry); parts != nil {
			resp.Entries = append(resp.Entries, pagedata.Parts(parts))
		}
	}
	if task := shell.Task(); task != nil {
		progress := shell.Progress()
		resp.Score = promptText.T("score", "n", progress.Commands, "par", task.Par)
		resp.Summary, resp.Solved = task.Summary(progress), progress.Solved
	}
	return resp
}

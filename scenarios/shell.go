package scenarios

import (
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"time"

	"lockstep/internal/i18n"
	"lockstep/internal/text/termtext"
	"lockstep/scenarios/internal/zkcli"
	"lockstep/trace"
)

var shellText = i18n.Area("shell")

// Limits of a [Shell].
const (
	MaxShellLine     = 4096 // length of a line in bytes
	MaxShellCommands = 2000
	MaxShellClients  = 20

	maxShellTime = 2 * time.Hour // simulated time beyond which sleep is refused, because heartbeats fill the trace
)

// A Shell executes typed commands: those of zkCli, faults and "sleep". Each is a [Move], so a session is an ordinary
// [Recording], and undoing a command replays the others. A Shell is not safe for concurrent use.
type Shell struct {
	// Save writes a file for the command "save NAME". If it is nil, that command is refused.
	Save func(name string, content func(io.Writer) error) error

	run       *shellRun
	moves     []Move
	discarded []Move     // the moves before the last reset, which undo restores
	judge     *taskJudge // nil if there is no task
	prompts   promptNumbers
}

// A ShellEntry is a line of input with its output.
type ShellEntry struct {
	Command  string // the line without a pasted prompt and, on real servers, without passwords
	Lines    []ShellLine
	From, To int  // the events [From, To) that the line caused; empty if it was not a move
	Quit     bool // whether the user asked to end the session

	rejected bool // see [zkcli.Terminal.Rejected]
}

// A ShellLineKind tells zkCli's output from Lockstep's own.
type ShellLineKind uint8

const (
	ShellOutput   ShellLineKind = iota // what zkCli prints
	ShellHint                          // advice or, without a client, feedback on a mistake in a task
	ShellEffect                        // the sentence that explains a command's effect
	ShellNote                          // the result of a command such as "undo" or "link", or a step of the task to repeat
	ShellError                         // the reason why a line was not executed
	ShellProgress                      // the completion of a step of the task
)

// A ShellLine is a piece of output.
type ShellLine struct {
	Kind   ShellLineKind
	Client string // the client whose zkCli printed it, or "" if no zkCli did
	text   func() string
}

// String returns the text in the display language. It may contain tabs and newlines, but no other control characters.
func (l ShellLine) String() string { return termtext.Escape(l.text()) }

// Client returns the client that the entry's command addresses.
func (e ShellEntry) Client() string {
	client, _ := cutClient(e.Command)
	return client
}

// NewShell starts a session in the simulator. The caller must close it.
func NewShell(ctx context.Context) (*Shell, error) {
	s := &Shell{}
	return s, s.restart(ctx, nil)
}

// NewRealShell starts a session on the real servers that open returns. Closing the shell closes the backend.
func NewRealShell(ctx context.Context, open func(context.Context, *Plan, Setup) (Backend, error)) (*Shell, error) {
	plan := shellPlan(MaxShellClients)
	setup := plan.Setup(0, true)
	run := newShellRun(plan, &setup)
	var err error
	if run.backend, err = open(ctx, plan, setup); err != nil {
		return nil, err
	}
	if err := run.replay(ctx, nil, nil); err != nil {
		run.backend.Close()
		return nil, err
	}
	return &Shell{run: run}, nil
}

// restart replaces the simulation with one that has applied the moves. If it fails, the shell is unchanged.
func (s *Shell) restart(ctx context.Context, moves []Move) error {
	plan := shellPlan(MaxShellClients)
	run, err := simulateShell(plan.Setup(0, true), plan)
	if err != nil {
		return err
	}
	if err := run.replay(ctx, moves, nil); err != nil {
		run.backend.Close()
		return err
	}
	s.Close()
	s.run, s.moves = run, slices.Clip(moves)
	return nil
}

// Load repeats a saved session in a new shell. The session may come from another backend, and its commands may then
// have other results.
func (s *Shell) Load(ctx context.Context, r *Recording) error {
	switch {
	case !r.IsShell():
		return shellError("error.not_shell")
	case s.judge != nil:
		return errors.New("a saved session cannot be loaded into a task")
	case s.Real():
		for _, command := range commandsForRealServers(r.Moves) {
			if command == "" {
				return shellError("error.player_move")
			}
			if err := s.append(ctx, command, ""); err != nil {
				return err
			}
		}
		return nil
	case !r.Real():
		if err := r.ensureReplayed(ctx, nil); err != nil {
			return err
		}
	}
	if err := s.restart(ctx, slices.Clone(r.Moves)); err != nil || !r.Real() {
		return err
	}
	for i := range min(len(s.moves), len(s.run.entries)) { // the events have other numbers in the simulator
		s.moves[i].At = s.run.entries[i].From
	}
	return nil
}

// Repeat runs one command of a saved session in the simulator. Unlike [Shell.Load], it also works in a task.
func (s *Shell) Repeat(ctx context.Context, m Move) error {
	if s.Real() {
		return shellError("error.real")
	}
	return s.append(ctx, m.Command, m.digest)
}

// Close ends the session and releases its backend.
func (s *Shell) Close() {
	if s.run != nil {
		s.run.backend.Close()
	}
}

// Real reports whether the session runs on real servers.
func (s *Shell) Real() bool { return s.run.stepped == nil }

// Trace returns the events so far. Its nodes include the clients that have not been opened. Undo and reset replace it.
func (s *Shell) Trace() *trace.Trace { return s.run.backend.Trace() }

// Now returns the simulated time or, on real servers, the time of the last event.
func (s *Shell) Now() trace.Time {
	if s.Real() {
		return s.Trace().End()
	}
	return s.run.stepped.simulation.world.Now()
}

// Entries returns the commands that are in effect, oldest first. The caller must not modify the slice.
func (s *Shell) Entries() []ShellEntry { return s.run.entries }

// Recording returns the session so far, without passwords. In the simulator, it replays the session with only the clients
// that it uses.
func (s *Shell) Recording(ctx context.Context) (*Recording, error) {
	if s.Real() {
		b, ok := s.run.backend.(LiveBackend)
		if !ok {
			return nil, errors.New("a session on real servers needs a LiveBackend")
		}
		t := b.Snapshot()
		r := NewRecording(s.run.plan, computeResult(s.run.plan, staticSource{b.Name(), b.Timing(), t}, 0), t)
		r.Moves = slices.Clone(s.moves)
		return r, nil
	}
	return recordShell(ctx, s.movesWithoutPasswords())
}

// Execute runs one line of input. Invalid input is reported in the entry. An error means that ctx has ended or the
// backend has failed; a simulated session is then as it was before the call. An empty line reports the notifications
// that have arrived from real servers since the last call.
func (s *Shell) Execute(ctx context.Context, line string) (ShellEntry, error) {
	var prompt string
	if len(line) <= 2*MaxShellLine { // leave room for a prompt, but do not search a huge line for one
		prompt = promptOf(line)
		line = cleanShellLine(line)
	}
	entry := ShellEntry{Command: line}
	if s.Real() {
		entry.Command = zkcli.Redact(line)
	}
	var note func() string
	var err error
	before := s.Progress()
	_, text := cutClient(line)
	words := zkcli.Split(text)
	switch {
	case strings.TrimSpace(line) == "" || isComment(line):
		if s.Real() {
			err = s.run.backend.RunFor(ctx, 0)
			entry.Lines = s.run.collect(defaultShellClient, nil)
		}
	case len(line) <= MaxShellLine && len(words) > 0 && shellActions[words[0]] != nil:
		note, err = shellActions[words[0]](s, ctx, words[1:])
	case len(words) == 1 && taskActions[words[0]] != nil && s.judge == nil:
		err = refusal(func() string { return taskText.T("none", "command", words[0]) })
	case len(words) == 1 && taskActions[words[0]] != nil:
		note = taskActions[words[0]](s.judge, before)
	default:
		if err = s.append(ctx, line, ""); err == nil {
			entry = s.withFullPath(s.withFeedback(s.run.entries[len(s.run.entries)-1]))
		} else if c, invalid := parseShellCommand(line, s.run.plan.Processes); invalid == nil {
			entry.rejected = c.fault == nil && c.sleep == 0 // help and typos get their answer even if the client has stopped
		}
		isTyped := prompt == "" // in a transcript, quit ends only one terminal
		entry.Quit = isTyped && text == line && len(words) > 0 && words[0] == "quit"
		if err == nil && text == line && s.prompts.startsOver(prompt) {
			hint := ShellLine{ShellHint, defaultShellClient, shellNote("hint.other_terminal")}
			entry.Lines = append(slices.Clip(entry.Lines), hint)
		}
	}
	if reason, ok := errors.AsType[refusal](err); ok {
		if isOwnCommand(words) && zkcli.HasComment(text) {
			reason = shellNote("error.comment")
		}
		entry.Lines, err = []ShellLine{{Kind: ShellError, text: reason}}, nil
	} else if note != nil {
		entry.Lines = []ShellLine{{Kind: ShellNote, text: note}}
	}
	if entry.rejected && len(words) > 0 && prefixMistake(words[0]) != nil { // zkCli's usage message would not show the cause
		entry = entry.Brief()
	}
	entry.Lines = slices.Concat(entry.Lines, s.progressLines(before))
	return entry, err
}

// isOwnCommand reports whether a command is one that the shell adds to those of zkCli.
func isOwnCommand(words []string) bool {
	return len(words) > 0 && (words[0] == "sleep" || shellActions[words[0]] != nil || isFault(words, nil))
}

// append executes a command and records it as a move.
func (s *Shell) append(ctx context.Context, line, digest string) error {
	if err := checkPaths(line); err != nil {
		return err
	}
	err := s.run.execute(ctx, line, digest)
	if _, refused := errors.AsType[refusal](err); err != nil && !refused && !s.Real() {
		return errors.Join(err, s.restart(context.WithoutCancel(ctx), s.moves))
	}
	if err == nil {
		s.judge.forget(len(s.moves))
		entry := s.run.entries[len(s.run.entries)-1]
		s.moves, s.discarded = append(s.moves, commandAt(entry.From, entry.Command, digest)), nil
	}
	return err
}

// shellActions holds the commands that act on the session itself. Each returns a note for the user.
var shellActions = map[string]func(*Shell, context.Context, []string) (func() string, error){
	"undo": (*Shell).undo, "reset": (*Shell).reset, "save": (*Shell).save, "link": (*Shell).link,
}

func shellNote(key string, args ...any) func() string {
	return func() string { return shellText.T(key, args...) }
}

func (s *Shell) undo(ctx context.Context, args []string) (func() string, error) {
	switch n := len(s.moves); {
	case s.Real():
		return nil, shellError("error.real")
	case len(args) > 0:
		return nil, shellError("error.operands", "command", "undo")
	case n > len(s.setupMoves()):
		return shellNote("note.undone", "command", s.moves[n-1].String()), s.restart(ctx, s.moves[:n-1])
	case s.discarded == nil:
		return nil, shellError("error.nothing_to_undo")
	}
	err := s.restart(ctx, s.discarded)
	if err == nil {
		s.discarded = nil
	}
	return shellNote("note.undone", "command", "reset"), err
}

func (s *Shell) reset(ctx context.Context, args []string) (func() string, error) {
	switch {
	case s.Real():
		return nil, shellError("error.real")
	case len(args) > 0:
		return nil, shellError("error.operands", "command", "reset")
	case len(s.moves) > len(s.setupMoves()):
		s.discarded = s.moves
	}
	note := shellNote("note.reset")
	if s.judge != nil {
		note = func() string { return taskText.T("reset") }
	}
	return note, s.restart(ctx, s.setupMoves())
}

func (s *Shell) save(ctx context.Context, args []string) (func() string, error) {
	switch {
	case s.Save == nil:
		return nil, shellError("error.no_files")
	case len(args) != 1 || args[0] == "":
		return nil, shellError("error.save_usage")
	}
	name := args[0]
	if !strings.HasSuffix(strings.ToLower(name), ".trace") {
		name += ".trace"
	}
	r, err := s.Recording(ctx)
	if err != nil {
		return nil, err
	}
	if err := s.Save(name, r.SaveTrace); err != nil {
		return nil, shellError("error.save", "file", name, "reason", displayedError{err})
	}
	return shellNote("note.saved", "file", name), nil
}

func (s *Shell) link(ctx context.Context, args []string) (func() string, error) {
	if len(args) > 0 {
		return nil, shellError("error.operands", "command", "link")
	}
	r, err := s.Recording(ctx)
	if err != nil {
		return nil, err
	}
	link, err := r.Link(0)
	if err != nil {
		return nil, shellError("error.link", "reason", displayedError{err})
	}
	return shellNote("note.link", "link", link), nil
}

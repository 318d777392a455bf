package player

import (
	"errors"
	"io"
	"io/fs"
	"os/exec"
	"regexp"
	"runtime"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
	"lockstep/internal/realio/userio"
)

// lineEditor matches the command of an editor that accepts +LINE before the file. Other editors might read it as a file name.
var lineEditor = regexp.MustCompile(`^(\S*/)?(vi|vim|nvim|nano|emacs|emacsclient)(\s|$)`)

// fileArguments returns the arguments that make an external editor open a file, if possible at a line. The line may be 0.
func fileArguments(editor, file string, line int) []string {
	if line > 0 && lineEditor.MatchString(editor) {
		return []string{"+" + strconv.Itoa(line), file}
	}
	return []string{file}
}

// editorCommand returns the program and arguments for the value of $EDITOR, which is a path or a command line.
func editorCommand(editor string) []string {
	if _, err := exec.LookPath(editor); err == nil {
		return []string{editor}
	}
	if runtime.GOOS != "windows" {
		return []string{"/bin/sh", "-c", "exec env " + editor + ` "$@"`, "sh"}
	}
	if path, args, ok := strings.Cut(editor[1:], `"`); ok && editor[0] == '"' {
		return append([]string{path}, strings.Fields(args)...)
	}
	return strings.Fields(editor)
}

// commandNotFound is the shell's exit status for a missing program.
const commandNotFound = 127

// isMissingProgram reports whether a command has failed because it, or the shell that ran it, found no such program.
func isMissingProgram(err error) bool {
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		return exit.ExitCode() == commandNotFound
	}
	return errors.Is(err, exec.ErrNotFound) || errors.Is(err, fs.ErrNotExist)
}

// editorExitMsg reports that the external editor has exited.
type editorExitMsg struct{ err error }

func (m *Model) handleEditorExit(e editorExitMsg) tea.Cmd {
	file := m.currentBranch().lockFile
	switch {
	case isMissingProgram(e.err):
		m.showProblem(phraseOf(m.look, "lock.editor.none", "editor", m.opts.Editor))
		m.opts.Editor = ""
		return nil
	case e.err != nil:
		m.showProblem(phraseOf(m.look, "lock.editor", "editor", m.opts.Editor, "why", i18n.ErrorText(e.err), "file", shellPath(file)))
		return nil
	}
	return m.rerun()
}

// terminalCmd adapts a command to Bubble Tea's ExecCommand. The command controls the terminal while it runs.
type terminalCmd struct{ *exec.Cmd }

func (c terminalCmd) SetStdin(r io.Reader)  { c.Stdin = r }
func (c terminalCmd) SetStdout(w io.Writer) { c.Stdout = w }
func (c terminalCmd) SetStderr(w io.Writer) { c.Stderr = w }
func (c terminalCmd) Run() error            { return userio.LendTerminal(c.Cmd.Run) }

package player

import (
	"io"
	"os"
	"os/exec"

	"lockstep/internal/realio/userio"
)

// terminalCmd adapts a command to Bubble Tea's ExecCommand. The command controls the terminal while it runs.
type terminalCmd struct{ *exec.Cmd }

func (c terminalCmd) SetStdin(r io.Reader)  { c.Stdin = r }
func (c terminalCmd) SetStderr(w io.Writer) { c.Stderr = w }
func (c terminalCmd) Run() error            { return userio.LendTerminal(c.Cmd.Run) }

// SetStdout ignores the program's writer. That is a wrapper and not a file, so the command would get a pipe.
func (c terminalCmd) SetStdout(io.Writer) { c.Stdout = os.Stdout }

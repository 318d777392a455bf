package linemode

import (
	"bufio"
	"context"
	"io"
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/shellui"
	"lockstep/mistake"
	"lockstep/scenarios"
	"lockstep/tui/userio"
)

var shellText = i18n.Area("shell")

// Shell executes lines from in until the input ends or the user quits. If saved is not nil, it first repeats that
// session. It prints a prompt only if prompt is set.
func Shell(ctx context.Context, shell *scenarios.Shell, saved *scenarios.Recording, in io.Reader, out io.Writer, prompt bool) error {
	if saved != nil {
		if err := load(ctx, shell, saved, out); err != nil {
			return err
		}
	}
	if task := shell.Task(); task != nil {
		text := strings.Join([]string{i18n.Text(task.Title), task.Introduction(), i18n.Text(task.Goal), task.Summary(shell.Progress())}, "\n")
		if _, err := io.WriteString(out, "# "+strings.ReplaceAll(text, "\n", "\n# ")+"\n"); err != nil {
			return err
		}
	}
	printPrompt := func() {
		if prompt {
			io.WriteString(out, "c1> ")
		}
	}
	return executeLines(ctx, shell, in, printPrompt, func(entry scenarios.ShellEntry) error {
		if prompt {
			entry = shellui.Brief(entry).(scenarios.ShellEntry)
		}
		_, err := io.WriteString(out, formatEntry(entry))
		return err
	})
}

// executeLines executes lines from in until the input ends or the user quits. It calls prompt before each line, and report
// after it.
func executeLines(ctx context.Context, shell *scenarios.Shell, in io.Reader, prompt func(), report func(scenarios.ShellEntry) error) error {
	reader := bufio.NewReaderSize(in, 4*scenarios.MaxShellLine)
	for {
		prompt()
		line, readErr := userio.Await(ctx, func() (string, error) { return readShellLine(reader) })
		if readErr != nil && readErr != io.EOF {
			return readErr
		}
		entry, err := shell.Execute(ctx, line)
		if err == nil {
			err = report(entry)
		}
		if err != nil || entry.Quit || readErr == io.EOF {
			return err
		}
	}
}

// load repeats a saved session. It prints the commands and their output only if the results may differ from the saved
// ones.
func load(ctx context.Context, shell *scenarios.Shell, saved *scenarios.Recording, out io.Writer) error {
	loadErr := shell.Load(ctx, saved)
	var text strings.Builder
	lacksPassword := func(e scenarios.ShellEntry) bool { return strings.Contains(e.Command, "***") } // as in a link from real servers
	if shell.Real() || saved.Real() || slices.ContainsFunc(shell.Entries(), lacksPassword) {
		for _, entry := range shell.Entries() {
			text.WriteString("# > " + mistake.Visible(entry.Command) + "\n" + formatEntry(entry))
		}
	}
	if loadErr == nil {
		text.WriteString("# " + shellText.N("note.loaded", len(shell.Entries())) + "\n")
	}
	if _, err := io.WriteString(out, text.String()); err != nil {
		return err
	}
	return loadErr
}

// readShellLine reads one line. It returns only the beginning of a line that exceeds the buffer, which is enough for the
// shell to reject it.
func readShellLine(r *bufio.Reader) (string, error) {
	data, err := r.ReadSlice('\n')
	line := string(data)
	for err == bufio.ErrBufferFull {
		_, err = r.ReadSlice('\n')
	}
	return line, err
}

// formatEntry returns an entry's output. It marks Lockstep's own lines, and names the client before another client's
// output.
func formatEntry(entry scenarios.ShellEntry) string {
	var b strings.Builder
	client := entry.Client()
	for _, line := range entry.Lines {
		if line.Client != "" && line.Client != client {
			client = line.Client
			b.WriteString("# " + shellText.T("note.other_client", "who", client) + "\n")
		}
		prefix := "# "
		switch line.Kind {
		case scenarios.ShellOutput:
			prefix = ""
		case scenarios.ShellHint:
			prefix = "hint: "
		}
		for text := range strings.SplitSeq(line.String(), "\n") {
			b.WriteString(prefix + text + "\n")
		}
	}
	return b.String()
}

package linemode

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/realio/userio"
	"lockstep/internal/text/mistake"
	"lockstep/internal/text/textfile"
	"lockstep/scenarios"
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
	var prompter io.Writer
	if prompt {
		prompter = out
	}
	return executeLines(ctx, shell, in, prompter, func(entry scenarios.ShellEntry) error {
		if prompt {
			entry = entry.Brief()
		}
		_, err := io.WriteString(out, formatEntry(entry))
		return err
	})
}

// executeLines executes lines from in until the input ends or the user quits, and calls report after each. It writes
// prompts to terminal, which is nil if the input is piped. Piped input ends at a command in an unsupported encoding.
func executeLines(ctx context.Context, shell *scenarios.Shell, in io.Reader, terminal io.Writer, report func(scenarios.ShellEntry) error) error {
	lines := textfile.NewLines(in, 4*scenarios.MaxShellLine)
	lastRefusal := "" // a full session refuses the rest of the input, and says so once
	for {
		if terminal != nil {
			io.WriteString(terminal, "c1> ")
		}
		line, readErr := userio.Await(ctx, lines.Next)
		switch problem, undecodable := errors.AsType[*textfile.Problem](readErr); {
		case undecodable && scenarios.IsShellComment(line): // a comment may contain any bytes
		case undecodable && terminal != nil:
			line = ""
			io.WriteString(terminal, "# "+shellText.T("error.encoding")+"\n")
		case undecodable:
			return fmt.Errorf("stdin:%w", problem)
		case readErr != nil && readErr != io.EOF:
			return readErr
		}
		entry, err := shell.Execute(ctx, line)
		if len(shell.Entries()) < scenarios.MaxShellCommands || terminal != nil {
			lastRefusal = ""
		} else if len(entry.Lines) == 1 && entry.Lines[0].Kind == scenarios.ShellError {
			refusal := entry.Lines[0].String()
			if refusal == lastRefusal {
				entry.Lines = nil
			}
			lastRefusal = refusal
		}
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

package scenarios

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/text/termtext"
	"lockstep/scenarios/internal/expression"
	"lockstep/scenarios/internal/zkcli"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

const defaultShellClient = "c1"

var (
	// pastedPrompt matches zkCli's prompt, as in "[zk: localhost:2181(CONNECTED) 0] ". The host may be in brackets.
	pastedPrompt = regexp.MustCompile(`^\s*\[zk:.*?\([A-Z_]+\)\s*\d*\]\s*|^\s*\[zk[^\]]*\]\s*`)
	clientPrefix = regexp.MustCompile(`^\s*(c\d+)\s*[:：]\s*`)

	faultNames = fault.Words()
)

// cleanShellLine removes what pasting adds to a command: a byte order mark, the line ending and zkCli's prompt.
func cleanShellLine(line string) string {
	line = strings.TrimRight(strings.TrimPrefix(line, "\ufeff"), "\r\n")
	return pastedPrompt.ReplaceAllString(strings.ToValidUTF8(line, "\ufffd"), "")
}

func isComment(line string) bool { return strings.HasPrefix(strings.TrimSpace(line), "#") }

// checkPaths refuses a path with a character that ZooKeeper allows but a trace file does not, such as a direction mark.
// It is not part of parseShellCommand, because released links may contain such paths.
func checkPaths(line string) error {
	_, text := cutClient(line)
	for _, word := range zkcli.Split(text) {
		if escaped := termtext.Escape(word); escaped != word && zk.ValidPath(word+"x") { // a sequential name may end in a slash
			return shellError("error.invisible", "path", escaped)
		}
	}
	return nil
}

// cutClient splits a line into the client that it addresses and the rest.
func cutClient(line string) (client, rest string) {
	if m := clientPrefix.FindStringSubmatch(line); m != nil {
		return m[1], cleanShellLine(line[len(m[0]):])
	}
	return defaultShellClient, line
}

// A shellCommand is a fault, a sleep, or else text for a client's zkCli.
type shellCommand struct {
	client, text string
	fault        *fault.Fault
	sleep        time.Duration
}

// parseShellCommand parses the text of a move. Its errors are refusals.
func parseShellCommand(line string, clients []string) (c shellCommand, err error) {
	c.client, c.text = cutClient(line)
	words := strings.Fields(c.text)
	switch {
	case len(line) > MaxShellLine:
		return c, shellError("error.too_long", "max", MaxShellLine)
	case strings.ContainsAny(line, "\r\n"):
		return c, shellError("error.line_break")
	case !slices.Contains(clients, c.client):
		return c, shellError("error.client", "who", c.client, "max", MaxShellClients)
	case len(words) == 0:
		return c, shellError("error.no_command", "who", c.client)
	case words[0] == "sleep":
		if c.sleep, err = expression.ParseDuration(strings.Join(words[1:], " ")); err != nil || c.sleep <= 0 {
			return c, shellError("error.sleep")
		}
	case isFault(words, clients):
		text := strings.Join(words, " ")
		if target, by, ok := strings.Cut(text, " by "); ok {
			if d, err := expression.ParseDuration(by); err == nil {
				text = target + " by " + d.String()
			}
		}
		f, err := fault.Read(text)
		if err != nil || f.By < 0 && f.Kind == fault.Delay || f.By.Abs() > maxShellTime {
			return c, shellError("error.fault_syntax")
		}
		c.fault = &f
	}
	return c, nil
}

// isFault reports whether a command is meant as a fault. The word "close" is zkCli's unless it names a client.
func isFault(words, clients []string) bool {
	if words[0] == fault.Close.String() {
		return len(words) == 2 && slices.Contains(clients, words[1])
	}
	return slices.ContainsFunc(faultNames, func(name string) bool {
		verb, _, _ := strings.Cut(name, " ")
		return verb == words[0]
	})
}

// Complete returns the lines that result from completing the last word of a line, in sorted order. It completes
// commands, the targets of faults and the paths of znodes, and sends no request.
func (s *Shell) Complete(line string) (lines []string) {
	start := len(line) - len(lastWord(line))
	_, before := cutClient(cleanShellLine(line[:start]))
	var candidates []string
	switch words, t := strings.Fields(before), s.Trace(); {
	case len(words) == 0:
		candidates = slices.Concat(zkcli.Names(), zkcli.ShellWords, faultNames)
		if s.judge != nil {
			candidates = append(candidates, sortedKeys(taskActions)...)
		}
	case isFault(words, nil):
		for n, node := range t.Nodes {
			if node.Serves() || t.Head().Procs[n].Phase != trace.NotStarted {
				candidates = append(candidates, node.Name)
			}
		}
	case !slices.Contains(zkcli.ShellWords, words[0]):
		candidates = s.pathsNextTo(line[start:])
	}
	for _, candidate := range candidates {
		if strings.HasPrefix(candidate, line[start:]) {
			lines = append(lines, line[:start]+candidate)
		}
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}

func lastWord(line string) string {
	_, line = cutClient(line)
	return line[strings.LastIndexAny(line, " \t")+1:]
}

// pathsNextTo returns the znodes that have the same parent as a partial path.
func (s *Shell) pathsNextTo(partial string) (paths []string) {
	var known []string
	if s.run.stepped != nil { // a trace omits the znodes that every server has
		known = zkcore.SystemPaths()
	}
	for key := range s.Trace().Head().Znodes {
		known = append(known, key.Path)
	}
	depth := max(1, strings.Count(partial, "/"))
	for _, path := range known {
		if path != "/" && strings.Count(path, "/") == depth {
			paths = append(paths, path)
		}
	}
	return paths
}

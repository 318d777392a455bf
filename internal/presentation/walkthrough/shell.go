package walkthrough

import (
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/scene"
	"lockstep/scenarios"
)

// ShellPrompt precedes a command in the shell's output.
const ShellPrompt = "> "

var shellRoles = map[scenarios.ShellLineKind]look.Role{
	scenarios.ShellEffect: look.Voice, scenarios.ShellNote: look.Note, scenarios.ShellError: look.Bad, scenarios.ShellProgress: look.Holder,
}

// ShellOutput returns a command and its output as paragraphs. Lockstep's own are marked as in the piped shell, so that
// they can be told from zkCli's without colors.
func ShellOutput(entry scenarios.ShellEntry) (parts []pane.Part) {
	add := func(role look.Role, text string) { parts = append(parts, pane.Part{Role: role, Text: text}) }
	if entry.Command != "" {
		add(look.Title, ShellPrompt+entry.Command)
	}
	for _, line := range entry.Brief().Lines {
		text := strings.Trim(line.String(), "\n")
		switch {
		case line.Kind == scenarios.ShellHint && line.Client == "":
			add(look.Bad, "# "+text)
		case line.Kind == scenarios.ShellHint:
			add(look.Waiter, i18n.Display.T("hint.label", "text", text))
		case line.Kind != scenarios.ShellOutput:
			add(shellRoles[line.Kind], "# "+text)
		case text == "":
		case entry.Command == "" || line.Client != entry.Client():
			add(look.Note, "["+line.Client+"] "+text)
		default:
			add(look.Normal, text)
		}
	}
	return parts
}

// ShellScene returns the picture of a session after its last command.
func ShellScene(s *scenarios.Shell) *scene.Scene {
	from := s.Trace().Len()
	if entries := s.Entries(); len(entries) > 0 {
		from = entries[len(entries)-1].From
	}
	picture, holders := scene.Latest(s.Trace(), from, s.Now()), s.Holders()
	for i, c := range picture.Clients {
		if h, ok := holders[c.Name]; ok && !h.Unaware {
			picture.Clients[i].MarkHolder(h.Stale, h.Token)
		}
	}
	if !s.Real() { // on real servers, the root is a temporary znode
		picture.AddSystemZnodes()
	}
	if task := s.Task(); task != nil {
		hideUnusedDetails(picture, task)
	}
	return picture
}

// hideUnusedDetails removes the kinds and versions from the picture of a task that is not about them. What differs from a new,
// plain znode stays, because the learner has caused it.
func hideUnusedDetails(picture *scene.Scene, task *scenarios.ShellTask) {
	const ephemeralOption, versionOption = "-e", "-v"
	words := strings.Fields(strings.Join(slices.Concat(task.Setup, task.Solution), " "))
	if !slices.Contains(words, ephemeralOption) {
		picture.HideUsualKind()
	}
	if !slices.Contains(words, versionOption) {
		picture.HideFirstVersions()
	}
}

// ShellLink returns the link that an entry has printed, or "".
func ShellLink(entry scenarios.ShellEntry) string {
	if strings.TrimSpace(entry.Command) != "link" || len(entry.Lines) == 0 || entry.Lines[0].Kind != scenarios.ShellNote {
		return ""
	}
	_, link, _ := strings.Cut(entry.Lines[0].String(), "\n")
	return link
}

// ShellCompletion extends the last word of a line as far as all candidates agree. If that adds nothing, it also returns
// the candidates.
func ShellCompletion(s *scenarios.Shell, line string) (completed string, candidates []string) {
	lines := s.Complete(line)
	if len(lines) == 0 {
		return line, nil
	}
	common := []rune(lines[0])
	for !strings.HasPrefix(lines[len(lines)-1], string(common)) { // the lines are sorted
		common = common[:len(common)-1]
	}
	completed = string(common)
	wordStart := strings.LastIndexAny(line, " \t") + 1
	switch {
	case len(lines) == 1 && !strings.HasPrefix(completed[wordStart:], "/"): // a path may continue with a child
		completed += " "
	case len(lines) > 1 && completed == line:
		for _, l := range lines {
			candidates = append(candidates, l[wordStart:])
		}
	}
	return completed, candidates
}

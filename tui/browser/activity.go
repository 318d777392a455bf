package browser

import (
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

// OpenShell is the message that asks the app to open the shell.
type OpenShell struct {
	Task string // the name of a built-in task, or "" for the sandbox
}

// OpenChallenge is the message that asks the app to open the challenge with this name.
type OpenChallenge string

// addActivity lists something other than a lesson, such as a task. The scenario only describes it, and must have a
// text. The key identifies it in the progress file, and the open message asks the app to start it.
func (m *Model) addActivity(key, chapter string, about *scenarios.Scenario, open tea.Msg) {
	e := &entry{scenario: about, lesson: key, chapter: chapter, body: about.Text}
	m.entries, m.activities[e] = append(m.entries, e), open
}

// addShellActivities lists the tasks and the sandbox.
func (m *Model) addShellActivities() error {
	english := i18n.Display.English()
	chapter := english.T("stored.tasks")
	for _, name := range scenarios.TaskNames() {
		t, err := scenarios.FindTask(m.opts.Context, name)
		if err != nil {
			return err
		}
		about := &scenarios.Scenario{File: "shell " + name, Title: t.Title, Goal: t.Goal, Tags: t.Tags, Text: t.Text}
		m.addActivity(scenarios.TaskKey(name), chapter, about, OpenShell{name})
	}
	m.addActivity(scenarios.SandboxKey, chapter, &scenarios.Scenario{File: "shell", Title: english.T("stored.sandbox"),
		Goal: english.T("stored.sandbox.goal"), Text: english.T("stored.sandbox.text")}, OpenShell{})
	return nil
}

// addChallenges lists the challenges.
func (m *Model) addChallenges() error {
	english := i18n.Display.English()
	for _, name := range scenarios.ChallengeNames() {
		c, err := scenarios.FindChallenge(name)
		if err != nil {
			return err
		}
		about := &scenarios.Scenario{File: "challenge " + name, Title: c.Title, Goal: c.Goal, Tags: c.Tags, Text: english.T("stored.challenges.text")}
		m.addActivity(scenarios.ChallengeKey(name), english.T("stored.challenges"), about, OpenChallenge(name))
	}
	return nil
}

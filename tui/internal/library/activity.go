package library

import (
	"lockstep/internal/course"
	"lockstep/internal/course/progress"
)

// OpenShell is the message that asks the app to open the shell.
type OpenShell struct {
	Task string // the name of a built-in task, or "" for the sandbox
}

// OpenChallenge is the message that asks the app to open the challenge with this name.
type OpenChallenge string

// addActivities lists the tasks, the sandbox and the challenges.
func (m *Model) addActivities() error {
	activities, err := course.Activities()
	for _, a := range activities {
		if a.Unlisted && m.progress.Of(a.Key) == progress.New {
			continue
		}
		e := &entry{scenario: a.About(), lesson: a.Key, chapter: a.Chapter, body: a.Text}
		m.entries, m.activities[e] = append(m.entries, e), OpenShell{a.Task}
		if a.Challenge != "" {
			m.activities[e] = OpenChallenge(a.Challenge)
		}
	}
	return err
}

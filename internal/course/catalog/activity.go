package scenarios

import (
	"context"

	"lockstep/internal/i18n"
)

// An Activity is an entry in the lesson list that is not a lesson: a task, the sandbox or a challenge.
type Activity struct {
	Key       string // identifies it in learning paths and progress files
	Task      string // the name of the task, or ""
	Challenge string // the name of the challenge, or ""
	// About has only the activity's chapter, title and description, and cannot be run. For compatibility, its Name is the
	// subcommand that starts the activity; use Task and Challenge instead.
	About *Scenario
}

// Activities returns the built-in tasks, the sandbox and the challenges, in teaching order.
func Activities(ctx context.Context) (all []Activity, err error) {
	english := i18n.Display.English()
	tasks, challenges := english.T("stored.tasks"), english.T("stored.challenges")
	for _, name := range taskOrder {
		file := "tasks/" + name + ".yaml"
		src, err := taskFS.ReadFile(file)
		if err != nil {
			return nil, err
		}
		_, t := describeTask(file, src)
		all = append(all, Activity{Key: TaskKey(name), Task: name,
			About: &Scenario{File: "shell " + name, Chapter: tasks, Title: t.Title, Goal: t.Goal, Tags: t.Tags, Text: t.Text}})
	}
	all = append(all, Activity{Key: SandboxKey, About: &Scenario{File: "shell", Chapter: tasks, Title: english.T("stored.sandbox"),
		Goal: english.T("stored.sandbox.goal"), Text: english.T("stored.sandbox.text")}})
	for _, name := range challengeOrder {
		c, err := FindChallenge(name)
		if err != nil {
			return nil, err
		}
		all = append(all, Activity{Key: ChallengeKey(name), Challenge: name, About: &Scenario{File: "challenge " + name,
			Chapter: challenges, Title: c.Title, Goal: c.Goal, Tags: c.Tags, Text: english.T("stored.challenges.text")}})
	}
	return all, nil
}

// Matches reports whether the activity's key and description contain every word of the query.
func (a Activity) Matches(query string) bool { return a.About.Matches(query, a.Key, a.About.Text) }

package catalog

import (
	"strings"

	"github.com/goccy/go-yaml"

	"lockstep/internal/i18n"
)

// A Description holds the English text by which a lesson or an activity is listed and found.
type Description struct {
	Name      string // of a lesson; for an activity, the arguments of lockstep that start it
	Chapter   string
	Title     string
	Goal      string
	Text      string
	Tags      []string
	Questions []string
}

// An Activity is an entry in the lesson list that is not a lesson: a task, the sandbox or a challenge.
type Activity struct {
	Description
	Key       string // identifies it in learning paths and progress files
	Task      string // the name of the task, or ""
	Challenge string // the name of the challenge, or ""
}

// Activities returns the built-in tasks, the sandbox and the challenges, in teaching order.
func Activities() (all []Activity, err error) {
	for _, name := range taskOrder {
		a, err := TaskActivity(name)
		if err != nil {
			return nil, err
		}
		all = append(all, a)
	}
	english := i18n.Display.English()
	all = append(all, Activity{Key: SandboxKey, Name: "shell", Chapter: english.T("stored.tasks"),
		Title: english.T("stored.sandbox"), Goal: english.T("stored.sandbox.goal"), Text: english.T("stored.sandbox.text")})
	for _, name := range challengeOrder {
		a, err := ChallengeActivity(name)
		if err != nil {
			return nil, err
		}
		all = append(all, a)
	}
	return all, nil
}

// TaskActivity describes a built-in task, without compiling its expressions.
func TaskActivity(name string) (Activity, error) {
	_, src, err := ReadTask(name)
	if err != nil {
		return Activity{}, err
	}
	d := Description{Name: "shell " + name, Chapter: i18n.Display.English().T("stored.tasks")}
	err = yaml.Unmarshal(src, &d)
	d.Text = strings.TrimSpace(d.Text)
	return Activity{Description: d, Key: TaskKey(name), Task: name}, err
}

// ChallengeActivity describes a challenge.
func ChallengeActivity(name string) (Activity, error) {
	c, err := FindChallenge(name)
	if err != nil {
		return Activity{}, err
	}
	english := i18n.Display.English()
	d := Description{Name: "challenge " + name, Chapter: english.T("stored.challenges"), Title: c.Title, Goal: c.Goal,
		Text: english.T("stored.challenges.text"), Tags: c.Tags}
	return Activity{Description: d, Key: ChallengeKey(name), Challenge: name}, nil
}

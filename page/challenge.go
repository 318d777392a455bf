package page

import (
	_ "embed"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/tui/told"
)

//go:embed challenge.html
var challengeTemplate string

// challengeStyle extends shellStyle.
//
//go:embed challenge.css
var challengeStyle string

//go:embed dist/challenge.min.js
var challengeBundle string

var challengeText = i18n.Area("challenge")

// challengeData is the data of a challenge page. The script js/challenge.js reads it.
type challengeData struct {
	Name       string            `json:"name"`
	Key        string            `json:"key"`        // identifies the challenge in the saved progress
	Playground string            `json:"playground"` // URL of the page that replays a win
	Messages   map[string]string `json:"messages"`
}

// challengeEntries returns the index entries of the challenges. Each leads on to the next.
func challengeEntries(suffix string) (entries []indexEntry, err error) {
	for i, name := range scenarios.ChallengeNames() {
		c, err := scenarios.FindChallenge(name)
		if err != nil {
			return nil, err
		}
		about := &scenarios.Scenario{Title: c.Title, Goal: c.Goal, Tags: c.Tags, Chapter: i18n.Display.English().T("stored.challenges")}
		entries = append(entries, indexEntry{Name: c.Page(), File: c.Page() + suffix, Scenario: about, First: i == 0,
			Key: scenarios.ChallengeKey(name), activity: challengePage(c, suffix)})
		if i > 0 {
			entries[i-1].next = entries[i].File
		}
	}
	return entries, nil
}

func challengePage(c *scenarios.Challenge, suffix string) *activityPage {
	data := challengeData{Name: c.Name, Key: scenarios.ChallengeKey(c.Name), Playground: strings.TrimSuffix(told.Playground, ".html") + suffix,
		Messages: scriptMessages(challengeText)}
	pairs := append(messagePairs("challenge", challengeText), "{{lock}}", challengeText.T("code", "lock", c.Lock), "{{lesson}}", c.Lesson+suffix)
	return &activityPage{template: challengeTemplate, style: shellStyle + challengeStyle, script: challengeBundle,
		title: i18n.Text(c.Title), about: i18n.Text(c.Goal), data: data, pairs: pairs}
}

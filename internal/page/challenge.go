package page

import (
	_ "embed"
	"maps"

	"lockstep/internal/course/catalog"
	"lockstep/internal/i18n"
	"lockstep/internal/page/simulator"
	"lockstep/internal/text/keys"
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
	Name     string            `json:"name"`
	Key      string            `json:"key"` // identifies the challenge in the saved progress
	Messages map[string]string `json:"messages"`
}

func challengePage(c *catalog.Challenge, suffix string) activityPage {
	data := challengeData{Name: c.Name, Key: catalog.ChallengeKey(c.Name), Messages: scriptMessages(challengeText)}
	maps.Copy(data.Messages, i18n.Area("boardpage").All())
	data.Messages["server-side"] = i18n.Area("course").T("server-side")
	pairs := append(messagePairs("challenge", challengeText), "{{lesson}}", c.Lesson+suffix)
	return activityPage{template: challengeTemplate, style: shellStyle + boardStyle + challengeStyle, script: challengeBundle, scriptFile: challengeScript,
		screen: keys.PageChallenge, first: simulator.Request{Ask: "challenge", Link: c.Name},
		title: i18n.Text(c.Title), about: i18n.Text(c.Goal), data: data, pairs: pairs}
}

package page

import (
	"context"
	"encoding/json"
	"html"
	"io"
	"maps"
	"regexp"
	"slices"

	"lockstep/internal/course"
	"lockstep/internal/course/catalog"
	"lockstep/internal/i18n"
	"lockstep/internal/page/simulator"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
)

// An activityPage is a page that cannot work without the simulator, because the user makes every move.
type activityPage struct {
	template, style, script string
	scriptFile              string // the file that holds script in a site
	screen                  *keys.Screen

	// The page embeds the response to its first request, and shows it while the simulator loads.
	first simulator.Request

	title, about string   // in the display language
	data         any      // embedded as JSON
	pairs        []string // more placeholders of the template, each followed by its HTML
}

// write writes the page. Outside a site, it embeds the simulator and its translation.
func (p activityPage) write(ctx context.Context, w io.Writer, at placement) error {
	data, err := json.Marshal(p.data)
	if err != nil {
		return err
	}
	request, err := json.Marshal(p.first)
	if err != nil {
		return err
	}
	first := new(simulator.Simulator).Handle(ctx, request)
	code := `"` + simulators[0] + `.js"`
	if at.inSite() {
		at.script = p.scriptFile
	} else if code, err = simulatorJSON(simulators[0]); err != nil {
		return err
	}
	return fillTemplate(w, p.template, p.style, p.script, simulatorPolicy, at, []*keys.Screen{p.screen}, slices.Concat(p.pairs, []string{
		"{{title}}", html.EscapeString(p.title), "{{about}}", html.EscapeString(p.about), "{{data}}", string(data),
		"{{first}}", string(first), "{{simulator}}", code, "{{translation}}", translationResource(at.inSite())})...)
}

// activityEntries returns the index entries of the tasks, the sandbox and the challenges. Each leads on to the next
// listed one.
func activityEntries(ctx context.Context, suffix string) (entries []indexEntry, err error) {
	activities, err := course.Activities()
	if err != nil {
		return nil, err
	}
	for i, a := range activities {
		name, p, err := activityPageFor(ctx, a.Activity, suffix)
		if err != nil {
			return nil, err
		}
		entries = append(entries, indexEntry{Name: name, File: name + suffix, Scenario: a.About(), Key: a.Key, activity: &p,
			First: i == 0 || a.Chapter != entries[i-1].Chapter, Unlisted: a.Unlisted})
	}
	next := ""
	for i, e := range slices.Backward(entries) {
		entries[i].next = next
		if !e.Unlisted {
			next = e.File
		}
	}
	return entries, nil
}

// activityPageFor returns an activity's page and its name in a site.
func activityPageFor(ctx context.Context, a catalog.Activity, suffix string) (name string, p activityPage, err error) {
	switch {
	case a.Challenge != "":
		c, err := catalog.FindChallenge(a.Challenge)
		if err != nil {
			return "", p, err
		}
		return c.Page(), challengePage(c, suffix), nil
	case a.Task != "":
		task, err := scenarios.FindTask(ctx, a.Task)
		if err != nil {
			return "", p, err
		}
		return "task-" + a.Task, shellPage(task, ""), nil
	}
	return "shell", shellPage(nil, ""), nil
}

// activityMessage matches the keys of the messages that an activity's script shares with that of a lesson.
var activityMessage = regexp.MustCompile(`^(link\.failed$|simulator\.|versions\.)`)

// scriptMessages returns the messages that an activity's script needs: its own and the shared ones.
func scriptMessages(own *i18n.Catalog) map[string]string {
	messages := maps.Clone(own.All())
	for key, text := range msg.All() {
		if activityMessage.MatchString(key) {
			messages[key] = text
		}
	}
	return messages
}

// simulatorPolicy is what a page's Content Security Policy must add to run the simulator.
const simulatorPolicy = " 'strict-dynamic' 'wasm-unsafe-eval'; worker-src blob:"

// translationResource returns, as JSON, the translation that the simulator needs or the name of the site's file that
// holds it.
func translationResource(inSite bool) string {
	switch {
	case i18n.Language() == i18n.SourceLanguage:
		return "null"
	case inSite:
		return `"` + translationFile() + `"`
	}
	return translationJSON()
}

package page

import (
	"context"
	_ "embed"
	"fmt"
	"hash/crc32"
	"html"
	"io"
	"strings"

	"lockstep/internal/course/catalog"
	"lockstep/internal/course/locklimits"
	"lockstep/internal/i18n"
	"lockstep/internal/page/simulator"
	"lockstep/internal/presentation/keytext"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
)

//go:embed shell.html
var shellTemplate string

//go:embed shell.css
var shellStyle string

//go:embed dist/shell.min.js
var shellBundle string

var promptText, shellText = i18n.Area("prompt"), i18n.Area("shellpage")

// shellData is the data of a shell page. The script js/shell.js reads it.
type shellData struct {
	ID           string            `json:"id"`  // identifies the page's session in the browser's storage, in any language
	Key          string            `json:"key"` // identifies the page in the saved progress; "" for a user's task
	Task         string            `json:"task"`
	Link         string            `json:"link"`
	Introduction string            `json:"introduction"`
	Messages     map[string]string `json:"messages"`
}

// releasedTaskIDs holds the checksums that the built-in tasks had when they were released, so that a browser still finds
// its stored session after a task has been reworded.
var releasedTaskIDs = map[string]string{
	"tree":          "2d438b9e",
	"ephemeral":     "4212e81f",
	"watch":         "c1b5ab02",
	"version":       "ebd27a69",
	"lock":          "5b25dbf7",
	"herd":          "70bb72d7",
	"queue":         "ecbb9866",
	"fencing":       "6d3236bd",
	"queue-recheck": "994f73b8",
}

// WriteShell writes a page with the interactive shell and the simulator that it needs. The task is nil for the sandbox.
// If link is not empty, the page continues the session that it encodes.
func WriteShell(w io.Writer, task *scenarios.ShellTask, link string) error {
	return shellPage(task, link).write(context.Background(), w, placement{})
}

func shellPage(task *scenarios.ShellTask, link string) activityPage {
	data := shellData{Key: catalog.SandboxKey, Link: link, Introduction: promptText.T("introduction"), Messages: scriptMessages(shellText)}
	p := activityPage{template: shellTemplate, style: shellStyle, script: shellBundle, scriptFile: shellScript, data: &data,
		screen: keys.PageShell, pairs: append(messagePairs("shell", shellText), "{{legend}}", html.EscapeString(keytext.Legend(keys.PageShell))),
		title: promptText.T("sandbox"), about: i18n.Display.T("stored.sandbox.goal")}
	if task != nil {
		p.title, p.about = i18n.Text(task.Title), i18n.Text(task.Goal)
		data.Key, data.Task, data.Introduction = "", task.Source, task.Introduction()
		if task.Name != "" {
			data.Key = catalog.TaskKey(task.Name)
		}
	}
	p.pairs = append(p.pairs, "{{limits}}", limitsHTML(task))
	p.first = simulator.Request{Ask: "shell.open", Text: data.Task}
	data.ID = fmt.Sprintf("%x", crc32.ChecksumIEEE([]byte(data.Task)))
	if task != nil && releasedTaskIDs[task.Name] != "" {
		data.ID = releasedTaskIDs[task.Name]
	}
	return p
}

// limitsHTML returns a closed section that says which faults break the lock that a task builds, or "".
func limitsHTML(task *scenarios.ShellTask) string {
	l := locklimits.OfTask(task)
	if l == nil {
		return ""
	}
	report := l.Report()
	var section strings.Builder
	section.WriteString(`<details id="limits"><summary>` + html.EscapeString(report.Title) + `</summary>`)
	if report.Intro != "" {
		section.WriteString("<p>" + html.EscapeString(report.Intro) + "</p>")
	}
	section.WriteString(`<table class="limits">`)
	section.WriteString("<tr><th>" + html.EscapeString(report.Table[0][0]) + "<th>" + html.EscapeString(report.Table[0][1]))
	for _, row := range report.Table[1:] {
		section.WriteString("<tr><td>" + html.EscapeString(row[0]) + "<td>" + html.EscapeString(row[1]))
	}
	section.WriteString("</table>")
	for _, text := range report.Notes {
		section.WriteString("<p>" + html.EscapeString(text) + "</p>")
	}
	return section.String() + "</details>"
}

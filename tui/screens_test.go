package tui

import (
	"bytes"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"text/template"

	tea "charm.land/bubbletea/v2"
	"github.com/aymanbagabas/go-udiff"

	"lockstep/internal/course/progress"
	"lockstep/internal/presentation/chart"
	"lockstep/internal/presentation/keytext"
	"lockstep/internal/repotest/uitest"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/tui/internal/compare"
)

var update = flag.Bool("update", false, "regenerate docs/screens.md, the storyboards and the screens of the READMEs")

// A capture describes a screen that docs/screens.md may show: the keys that lead to it and the text that it must contain.
type capture struct {
	title string
	w, h  int
	start func(*testing.T, *driver)
	keys  []string
	want  []string
}

var captures = []capture{
	{
		"home",
		80, 24, firstLaunch, nil, []string{"Start the course"},
	},
	{
		"game",
		80, 24, launchChallenge("last-check"), strings.Fields("1 1 1 2 2 2"), []string{"HOLDER", "your move"},
	},
	{
		"sequence",
		80, 24, launchHerd, append(rightKeys(6), "8", "enter", "T"), []string{"sequence diagram", "◁┄"},
	},
	{
		"paths",
		80, 24, firstLaunch, []string{"l", "m"}, []string{"Waiting for a lock", "One hour, if you are new to distributed locks"},
	},
	{
		"lessons",
		80, 24, firstLaunch, []string{"l"}, []string{"The queue", "The herd"},
	},
	{
		"faults",
		80, 24, launchPlay("queue"), append(rightKeys(4), "f", "1", "down", "down", " "), []string{"After 8.0 s: c1's session expires"},
	},
	{
		"code",
		100, 38, launchPlay("queue"), rightKeys(3), []string{"╭ code", "c2 ▸"},
	},
	{
		"task",
		80, 24, launchTask("tree"), []string{"create /app", "enter", "c2: create /app/host db1", "enter"}, []string{"╭ task", "╰ host", "· c2"},
	},
	{
		"lifelines",
		80, 24, launchPlay("crash-ephemeral"), []string{"right", "right", "esc", "right", "right"}, []string{"♥ heartbeat", "expired at 10 s"},
	},
	{
		"branch",
		100, 30, launchPlay("queue"), append(rightKeys(4), "f", "c", "n", "n"), []string{"├ crash c1", "● c2"},
	},
	{
		"board",
		80, 24, launchPlay("sorted-by-name"), []string{"V"}, []string{"holding the lock: ", "←/→ move"},
	},
	{
		"compare",
		120, 40, launchCompare("herd", "queue"), []string{"right", "2", "enter", "right", "right"}, []string{"4 notifications, 8 requests", "is the herd effect."},
	},
	{
		"redis-failover",
		110, 40, launchPlay("redis-failover"), []string{"T", "v", "esc", "v"}, []string{"retries SET", "r2 lock B#1", "violates mutual exclusion"},
	},
}

func rightKeys(n int) []string { return strings.Fields(strings.Repeat("right ", n)) }

// firstLaunch starts the app for a user without saved progress.
func firstLaunch(t *testing.T, d *driver) {
	a, err := Browse(t.Context(), Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	d.App = a
}

// launchHerd starts the course at its lesson on the herd.
func launchHerd(t *testing.T, d *driver) {
	opts := freshHome(t)
	if err := progress.Open(opts.Progress).SetPosition("watch.herd"); err != nil {
		t.Fatal(err)
	}
	d.App = startCourse(t, opts).App
}

func launchChallenge(name string) func(*testing.T, *driver) {
	return func(t *testing.T, d *driver) {
		d.App = newApp(t.Context(), Options{})
		d.openChallenge(name)
	}
}

func launchTask(name string) func(*testing.T, *driver) {
	return func(t *testing.T, d *driver) {
		d.App = newApp(t.Context(), Options{})
		d.openShell(name, nil)
	}
}

func launchPlay(lesson string) func(*testing.T, *driver) {
	return func(t *testing.T, d *driver) {
		d.App = Play(t.Context(), lessonPlan(t, lesson), lesson, Options{Seed: 1})
	}
}

func launchCompare(left, right string) func(*testing.T, *driver) {
	return func(t *testing.T, d *driver) {
		plans := []*scenarios.Plan{lessonPlan(t, left), lessonPlan(t, right)}
		var entrants []chart.Entrant
		for _, p := range plans {
			entrants = append(entrants, compare.Simulated(p.Scenario.Name(), p.Scenario, nil, 1))
		}
		d.App = Compare(t.Context(), plans[0], plans[1], entrants, nil, Options{Seed: 1})
	}
}

// screen presses the capture's keys and returns the resulting screen.
func (c *capture) screen(t *testing.T) string {
	d := &driver{T: t}
	c.start(t, d)
	d.send(tea.WindowSizeMsg{Width: c.w, Height: c.h})
	d.runCmd(d.Init())
	for _, k := range c.keys {
		d.press(k)
	}
	uitest.CheckSize(t, d.View(), c.w, c.h)
	screen := uitest.Plain(d.View())
	for _, want := range c.want {
		if !strings.Contains(screen, want) {
			t.Errorf("%s: not on the screen: %q\n%s", c.title, want, screen)
		}
	}
	return screen
}

// TestScreensDocIsUpToDate checks every capture, and that docs/screens.md matches its template. make generate rewrites it.
func TestScreensDocIsUpToDate(t *testing.T) {
	screens := map[string]string{}
	for _, c := range captures {
		screens[c.title] = "```text\n" + c.screen(t) + "\n```"
	}
	manual := template.Must(template.New("screens.tmpl").Funcs(template.FuncMap{
		"core": func() string { return keyTable(keytext.CoreRows()) },
		"keys": func(screen string) string { return keyTable(keytext.Rows(keys.Named(screen))) },
	}).ParseFiles("testdata/screens.tmpl")).Option("missingkey=error")
	var b bytes.Buffer
	if err := manual.Execute(&b, screens); err != nil {
		t.Fatal(err)
	}
	checkGolden(t, filepath.Join("..", "docs", "screens.md"), b.Bytes())
}

// keyTable returns rows of the help as a table in Markdown.
func keyTable(rows []keytext.Row) string {
	lines := []string{"| Key | Action |", "|---|---|"}
	for _, r := range rows {
		var names []string
		for _, key := range r.Keys {
			name := keys.InProse(key)
			if len(key) == 1 {
				name = "`" + name + "`"
			}
			names = append(names, name)
		}
		lines = append(lines, "| "+strings.Join(names, " ")+" | "+strings.ToUpper(r.Text[:1])+r.Text[1:]+". |")
	}
	return strings.Join(lines, "\n")
}

// checkGolden fails unless file contains want. With -update, it rewrites the file instead.
func checkGolden(t *testing.T, file string, want []byte) {
	t.Helper()
	if *update {
		if err := os.WriteFile(file, want, 0o666); err != nil {
			t.Fatal(err)
		}
		return
	}
	got, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(got, want) {
		t.Errorf("%s is out of date; run make generate:\n%s", file, udiff.Unified(file, "now", string(got), string(want)))
	}
}

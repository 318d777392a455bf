package shell

import (
	"fmt"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course/catalog"
	"lockstep/internal/i18n"
	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/tui/internal/player"
)

// A driver presses keys and runs the resulting commands.
type driver struct {
	testing.TB
	*Model
	sent []tea.Msg // messages for the app
}

// open starts a task, or the sandbox if the name is empty, at 80 by 24.
func open(t testing.TB, name string) *driver {
	session, err := scenarios.NewShell(t.Context())
	if name != "" && err == nil {
		session.Close()
		var task *scenarios.ShellTask
		if task, err = scenarios.FindTask(t.Context(), name); err == nil {
			session, err = scenarios.NewTaskShell(t.Context(), task)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	d := &driver{TB: t, Model: New(t.Context(), session, nil, uitest.TruncationLook())}
	d.look.MarksClicks = true
	t.Cleanup(d.Close)
	d.SetSize(80, 24)
	return d
}

func (d *driver) run(cmd tea.Cmd) {
	if cmd == nil {
		return
	}
	switch msg := cmd().(type) {
	case tea.BatchMsg:
		for _, cmd := range msg {
			d.run(cmd)
		}
	case jobDone:
		d.run(d.Update(msg))
	default:
		d.sent = append(d.sent, msg)
	}
}

func (d *driver) press(keys ...string) *driver {
	for _, key := range keys {
		d.run(d.Update(uitest.Key(key)))
	}
	return d
}

func (d *driver) paste(text string) *driver {
	d.run(d.Update(tea.PasteMsg{Content: text}))
	return d
}

// expect checks that the screen contains each text or, if the text starts with "-", that it does not.
func (d *driver) expect(texts ...string) *driver {
	d.Helper()
	uitest.CheckSize(d, d.View(), d.w, d.h)
	for _, text := range texts {
		text, absent := strings.CutPrefix(text, "-")
		if screen := uitest.WithCursor(d.View()); strings.Contains(screen, text) == absent {
			d.Fatalf("want %q present = %t:\n%s", text, !absent, screen)
		}
	}
	return d
}

// expectWords checks that the screen contains each text, with any white space between its words.
func (d *driver) expectWords(texts ...string) *driver {
	d.Helper()
	screen := uitest.Plain(d.View())
	for _, text := range texts {
		if !strings.Contains(strings.Join(strings.Fields(screen), " "), text) {
			d.Fatalf("want %q:\n%s", text, screen)
		}
	}
	return d
}

func TestPrompt(t *testing.T) {
	d := open(t, "")
	d.press("cre", "tab").expect("> create │").press("/城市", "enter").expect("Created /城市")
	d.press("create /城堡", "enter", "ls /城", "tab").expect("/城堡  /城市").press("市 -s", "left", "left", "left", "left").expect("> ls /城│市 -s")
	d.press("up").expect("> create /城堡│").press("up", "up").expect("> create /城市│").press("down", "down").expect("> ls /城市 -s│")
	d.press("ctrl+c").expect("> │")
	d.paste("[zk: localhost:2181(CONNECTED) 0] create /a\r\nCreated /a\r\n\r\n> create /a/b\r> get /").expect("Created /a/b", "> get /│", "-There is no")
	d.press("ctrl+c", "help", "enter").expect("# Commands:", "help COMMAND", "-not found", "-Created /城堡").press("pgup", "pgup", "pgup", "pgup", "pgup", "pgup", "pgup", "pgup", "pgup").expect("Type zkCli commands")
	d.press("craete /b", "enter").expect("# There is no command craete.", "create?", "-not found")
	d.paste("get /\x1b[2J" + strings.Repeat("x", 100_000) + "\n").expect("longer than 4096")
	d.press("link", "enter")
	if len(d.sent) != 1 || !scenarios.IsLink(string(d.sent[0].(player.Link))) {
		t.Fatalf("link sent %v", d.sent)
	}
	d.press("esc").expect("Esc again").press("esc")
	if len(d.sent) != 2 || d.sent[1] != (Quit{}) {
		t.Errorf("Esc sent %v", d.sent[1:])
	}
}

func TestTopologyFollowsSession(t *testing.T) {
	d := open(t, "")
	d.paste("create -e /a\nc3: stat -w /a\n")
	if s := d.scene; len(s.Clients) != 2 || s.Clients[1].Name != "c3" || len(s.Edges) != 2 {
		t.Errorf("clients %v and edges %v, want c1 as the owner and c3 as a watcher", s.Clients, s.Edges)
	}
	d.paste("create -e -s /a-long-name-\nc3: stat -w /a-long-name-0000000001\n").expect("━ c1  ◁┄ watched by c3").paste("undo\nundo\n")
	d.paste("expire c1\n").expect("[c3] WATCHER::")
	if !d.scene.Clients[1].Notified {
		t.Error("c3 is not shown as notified")
	}
	d.paste("undo\nundo\n")
	if len(d.scene.Clients) != 1 || len(d.scene.Edges) != 1 {
		t.Errorf("after undo: clients %v and edges %v", d.scene.Clients, d.scene.Edges)
	}
}

func TestPictureShowsWhatTheTaskIsAbout(t *testing.T) {
	d := open(t, "version").expect(`"0" version 0`)
	d.paste("set /counter 1\nc2: set -v 0 /counter 7\n").expect(`"1" version 1`).paste("reset\n").expect(`"0" version 0`)
	d = open(t, "fencing").expectWords("c1 HOLDER ] [ · c2 ] token 5")
	d.paste("pause c1\nsleep 10s\nc2: create -e /lock\nc2: set -v 1 /data 9\n").expectWords("c1 STALE HOLDER ] [ ● c2 HOLDER ]", "token 5 token 9")
	d.paste("c2: set -v 2 /data 9\n").expectWords("c1 STALE HOLDER ] [ ● c2 HOLDER ]", "token 5 token 9")
	d.paste("c2: close\n").expect("-c2 HOLDER")

	d = open(t, "herd")
	d.paste("c2: stat -w /lock\nc3: stat -w /lock\nc4: stat -w /lock\ndelete /lock\n").expect("/lock deleted")

	d = open(t, "queue-recheck").expect("-HOLDER")
	d.paste("create -e -s /queue/n-\nc2: create -e -s /queue/n-\nc3: create -e -s /queue/n-\n").expect("c1 HOLDER", "-c2 HOLDER")
	d.paste("delete /queue/n-0000000000\n").expect("-HOLDER")
	d.paste("c2: ls /queue\n").expect("-c1 HOLDER", "c2 HOLDER", "-c3 HOLDER")
	d.paste("crash c3\nc2: close\n").expect("-HOLDER")
}

func TestKeysWorkWhileCommandRuns(t *testing.T) {
	d := open(t, "")
	pending := d.press("sleep 1h").Update(uitest.Key("enter"))
	d.press("create /a", "enter", "ls", "tab").expect("> ls│").press("ctrl+c")
	d.run(pending)
	d.expect("Canceled.", "-Created /a", "> ls│").press(" /", "enter").expect("[zookeeper]")
}

func TestTasksFitTheScreen(t *testing.T) {
	defer i18n.Use(i18n.Language())()
	for _, language := range i18n.Languages() {
		i18n.Use(language)
		for _, name := range catalog.TaskNames() {
			d := open(t, name)
			goal := string([]rune(i18n.Text(d.task.Goal))[:12])
			check := func(texts ...string) {
				for _, window := range tier.Windows(t, language, i18n.Languages(), name) {
					d.SetSize(window[0], window[1])
					teatest.CheckLayout(t, d.expect(append(texts, goal, "-"+uitest.TruncationMark)...).View())
				}
			}
			for _, line := range d.task.Solution {
				check()
				d.press("hint", "enter", line, "enter")
			}
			check("✓ " + d.task.Summary(scenarios.TaskProgress{Commands: d.task.Par, Solved: true}))
			for _, size := range [][2]int{{0, 0}, {20, 5}, {minWidth, minHeight}, {minWidth, 60}, {200, minHeight}, {120, 12}, {200, 60}} {
				d.SetSize(size[0], size[1])
				d.expect()
			}
		}
	}
}

// BenchmarkLongSession measures the time from Enter to the next frame after 500 commands.
func BenchmarkLongSession(b *testing.B) {
	for _, task := range []string{"", "lock"} {
		d := open(b, task)
		for i := range 100 {
			d.paste(fmt.Sprintf("create -e /n%d x\nc2: create -e /n%[1]d\nc3: get -w /n%[1]d\nset /n%[1]d y\nsleep 1s\n", i))
		}
		enter := func(line string) { d.press(line, "enter").View() }
		for name, lines := range map[string][2]string{"command": {"set /n1 z", "undo"}, "undo": {"undo", "set /n1 z"}} {
			b.Run(name+"/task="+task, func(b *testing.B) {
				for range b.N {
					enter(lines[0])
					b.StopTimer()
					enter(lines[1])
					b.StartTimer()
				}
			})
		}
	}
}

func TestSolvedTaskOffersTheLimitsOfItsLock(t *testing.T) {
	d := open(t, "lock")
	for _, line := range d.task.Solution {
		d.expect("-ctrl+o").press(line, "enter")
	}
	d.expect("ctrl+o limits").press("ctrl+o").expect("Limits of this lock", "✗ two holders")
	open(t, "tree").press("ctrl+o").expect("-Limits")
}

package shell

import (
	"strings"
	"testing"

	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/uitest"
)

func TestFindCommands(t *testing.T) {
	finder := open(t, "tree").commandFinder
	for text, want := range map[string]string{
		"create PATH DATA adds a znode. Try ls / or create /app.":        "create PATH DATA|ls /|create /app",
		"Leave a watch with the option -w of get, and get the lock.":     "-w|get",
		"The znode should disappear (-e). stat -w PATH checks it.":       "-e|stat -w PATH",
		"If c1 is paused, type resume c1, or type connect.":              "resume c1|connect",
		"crash CLIENT stops a client such as c1, and sleep 10s waits.":   "crash CLIENT|sleep 10s",
		"Put a name such as c2: before them, as in c2: get /app/host.":   "c2:|c2: get /app/host",
		"Read /config at version 1, set a watch, and close the session.": "",
		"A path like /queue/n- is read-only, so create no child of it.":  "",
		"create 的 -e 选项。“ls 路径”列出子节点。试试 ls / 或 create /app。用 set -v 存入":  "create|-e|ls 路径|ls /|create /app|set -v",
	} {
		var commands []string
		for _, span := range finder.find(text) {
			commands = append(commands, text[span.start:span.end])
		}
		if got := strings.Join(commands, "|"); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestCommandsStandOutInTheTask(t *testing.T) {
	d := open(t, "tree")
	d.look = uitest.ColourLook(look.DarkBackground)
	if want := d.look.Paint(look.Focus, "create /app"); !strings.Contains(d.View(), want) {
		t.Errorf("there is no %q in:\n%q", want, d.View())
	}
}

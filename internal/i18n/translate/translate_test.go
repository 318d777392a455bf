package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestTranslationWorkflow(t *testing.T) {
	root := t.TempDir()
	write := func(name, data string) {
		path := filepath.Join(root, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(data), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	// expect runs a command and checks that its output contains each string in want. The command must succeed exactly
	// when want is empty.
	expect := func(command string, want ...string) {
		t.Helper()
		var out strings.Builder
		if err := run(&out, root, strings.Fields(command)); (err == nil) != (want == nil) {
			t.Fatalf("%s: error %v\n%s", command, err, &out)
		}
		for _, w := range want {
			if !strings.Contains(out.String(), w) {
				t.Fatalf("%s: no %q in:\n%s", command, w, &out)
			}
		}
	}
	const english, translated = messagesDir + "/en/area.txt", messagesDir + "/xx/area.txt"
	write(english, "holds = {who} holds it.\nholds[one] = It is held.")
	write("lock/recipes/a.star", `why = "%d masters granted it"  # count the votes`)
	write("scenarios/lessons/a.yaml", `script: [say: "{{n}} wait{{n > 1 ? ' for ' + string(2 * n) + ' ms' : 's'}}."]`)
	write("internal/course/catalog/tasks/a.yaml", "title: Task")
	write("scenarios/mistakes/a.yaml", "- when: watch")
	write("internal/course/catalog/challenges/a.star", "n = 1")
	write("internal/course/catalog/challenges/a.yaml", "title: Task")
	write("internal/course/matrix/matrix.yaml", "title: Matrix")
	write("internal/course/claims/runs/empty.yaml", "lock: queue")
	write("internal/course/catalog/claims.yaml", "- says: Locks are safe.")
	write("cmd/lockstep/testdata/help.txt", "## lockstep a\n\nDo it\nnow.\n\ngo fast\n")
	expect("todo xx", "= Do it now.", "= go fast", "holds = {who} holds it.", "say1.1 = {n} wait for {v1} ms.", "say1.2 = {n} waits.",
		"= count the votes", "= {v1} masters granted it", "locks-are-safe = ")

	write(translated, "holds = {whom} 持有\nold = 旧")
	expect("todo xx area", "PLACEHOLDERS", "UNUSED")
	write(translated, "holds = {who} 持有")
	expect("todo xx area", "UNRECORDED")
	expect("record xx area")

	write(english, "holds = {who} holds the lock.")
	expect("record xx area", "area.txt")
	expect("todo xx area", "OUTDATED, was: {who} holds it.")
	expect("confirm xx area")
	expect("todo xx area")

	// A new edition moves one sentence, drops one and adds one.
	const lesson, script = messagesDir + "/xx/lessons/a", "script: [say: Kept., say: Dropped.]"
	write("scenarios/lessons/a.yaml", script)
	write(lesson+".txt", "say1 = 保留\nsay2 = 删除")
	expect("record xx lessons/a")
	write("scenarios/lessons/former/a.1.yaml", script)
	write("scenarios/lessons/a.yaml", "script: [say: Added., say: Kept.]")
	expect("move xx lessons/a", "1  lessons/a.txt")
	expect("todo xx lessons/a", "say1 = Added.")
	expect("todo xx lessons/a.1")
	for name, want := range map[string]string{lesson + ".txt": "say2 = 保留\n", lesson + ".1.txt": "say2 = 删除\n"} {
		if got, err := os.ReadFile(filepath.Join(root, name)); err != nil || string(got) != want {
			t.Errorf("%s has %q, %v; want %q", name, got, err, want)
		}
	}
}

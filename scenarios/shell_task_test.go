package scenarios_test

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/course/catalog"
	"lockstep/internal/i18n"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

func newTaskShell(t testing.TB, name string) *scenarios.Shell {
	task, err := scenarios.FindTask(t.Context(), name)
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenarios.NewTaskShell(t.Context(), task)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	return s
}

const (
	threeQueued  = "create -e -s /queue/n-|c2: create -e -s /queue/n-|c3: create -e -s /queue/n-|"
	twoReleases  = "|delete /queue/n-0000000000|c2: delete /queue/n-0000000001"
	threeWatches = "c2: stat -w /lock|c3: stat -w /lock|c4: stat -w /lock|"
	lockLost     = "expire c1|c2: create -e /lock|c2: set /data c2|connect|"
)

// taskRoutes holds, for each task, routes other than its solution. Commands are separated by "|".
var taskRoutes = map[string]struct{ right, wrong []string }{
	"tree": {
		[]string{"c7: create /城|c7: create -s /城/n|c7: create /城/b|c7: set /城/b 'x y'|get -s /城/b", "create /a|create /a/b|create /a/c|c2: get /a/b"},
		[]string{"create /a x|create /b x|c2: get /a", "create /a|create /a/b x|create /a/c x|get /a/b",
			"create /a|create /a/b x|delete /a/b|create /a/c x|c2: get /a/c"},
	},
	"ephemeral": {
		[]string{"c3: create -s -e /w|c3: close", "create -e /a|expire c1", "create -e /a|delete /a|create -e /a|cut c1|sleep 1m"},
		[]string{"create -e /a|delete /a|close", "create -e /a|crash c1|sleep 1s", "create /a|crash c1|sleep 10s", "create -e /a|c2: close"},
	},
	"watch": {
		[]string{"ls -w /|c2: create /a|c2: delete /a", "stat -w /new|create /new|set /new x", "c2: get /config true|delete /config|create /config",
			"get -w /config|set /config a|get -w /config|set /config b|set /config c"},
		[]string{"addWatch /config|set /config a|set /config b", "ls -w /config|create /config/a|set /config b", "set /config a|set /config b",
			"c2: get -w /config|set /config a|c2: close|set /config b", "get -w /config|set /config a|set -v 9 /config b"},
	},
	"version": {
		[]string{"create /n|c3: set /n a|c3: set /n b|set /n c -v 1|set -v 2 /n c",
			"set /counter 5|set /counter 1|c2: set -v 0 /counter 1|c2: set -v 2 /counter 7|c2: set -v 3 /counter 2"},
		[]string{"set /counter 1|c2: set -v 99 /counter 1|c2: set -v 1 /counter 2", "set /counter 1|c2: set /counter 1 0|c2: set /counter 2 1",
			"set /counter 1|c2: set -v 0 /counter 1|c2: set /counter 2", "set /counter 1|set -v 0 /counter 1|set -v 1 /counter 2",
			"set -v 0 /counter 1|c2: set -v 0 /counter 1|c2: set -v 1 /counter 1"},
	},
	"lock": {
		[]string{"c5: create -e /m me|get -w /m|create -e /m|crash c5|sleep 10s|create -e /m",
			"create -e /l|c2: create -e /l|c2: ls -w /|deleteall /l|c2: create -e /l"},
		[]string{"create /l|c2: create /l|c2: stat -w /l|delete /l|c2: create /l", "create -e /l|c2: create -e /l|delete /l|c2: create -e /l",
			"create -e /l|c2: create -e /l|c2: stat -w /l|c2: delete /l|c2: create -e /l"},
	},
	"herd": {
		[]string{"c5: get -w /lock|c6: ls -w /|c7: addWatch /lock|close|c7: create -e /lock|c6: create -e /lock|c5: create -e /lock"},
		[]string{"delete /lock|c2: create -e /lock|c3: create -e /lock|c4: create -e /lock",
			threeWatches + "delete /lock|c2: create -e /lock|c3: create -e /lock|c3: create -e /lock",
			threeWatches + "set /lock x|delete /lock|c2: create -e /lock|c3: create -e /lock|c4: create -e /lock"},
	},
	"queue": {
		[]string{"c4: create -s -e /z|c3: create -s -e /b|c3: get -w /z0000000001|c2: create -es /a|c4: close|c2: get -w /b0000000002|expire c3"},
		[]string{threeQueued + "c2: stat -w /queue/n-0000000000|c3: stat -w /queue/n-0000000000|c3: stat -w /queue/n-0000000001" + twoReleases,
			threeQueued + "c2: ls -w /queue|delete /queue/n-0000000000|c3: ls -w /queue|c2: delete /queue/n-0000000001",
			threeQueued + "c3: stat -w /queue/n-0000000000|c3: stat -w /queue/n-0000000001" + twoReleases,
			"create -e /queue/n-0000000000|c2: create -e /queue/n-0000000001|c3: create -e /queue/n-0000000002|" +
				"c2: stat -w /queue/n-0000000000|c3: stat -w /queue/n-0000000001" + twoReleases},
	},
	"queue-recheck": {
		[]string{threeQueued + "c2: get -w /queue/n-0000000000|close|c2: ls /queue|c3: get -w /queue/n-0000000001|expire c2",
			"create -s /queue/n-|" + threeQueued + "delete /queue/n-0000000000|c2: get -w /queue/n-0000000001|close|c2: ls /queue|" +
				"c3: get -w /queue/n-0000000002|c2: close",
			"create -e -s /queue/n-|" + threeQueued + "delete /queue/n-0000000001|c2: get -w /queue/n-0000000000|close|c2: ls /queue|" +
				"c3: get -w /queue/n-0000000002|c2: close",
			"create /q|create -e -s /q/a-|c2: create -e -s /q/b-|c3: create -e -s /q/c-|c3: stat -w /q/b-0000000001|" +
				"c2: stat -w /q/a-0000000000|crash c1|sleep 10s|c2: ls -s /q|c2: delete -v 0 /q/b-0000000001"},
		[]string{threeQueued + "c2: stat -w /queue/n-0000000000|c3: stat -w /queue/n-0000000001" + twoReleases,
			"create -s /queue/n-|" + threeQueued + "c2: get -w /queue/n-0000000001|close|c2: ls /queue|c3: get -w /queue/n-0000000002|c2: close",
			threeQueued + "c2: stat -w /queue/n-0000000000|c3: stat -w /queue/n-0000000001|c2: ls /queue" + twoReleases},
	},
	"fencing": {
		[]string{lockLost + "set -v 1 /data x", "cut c1|sleep 20s|c9: create -e /lock|c9: set -v 1 /data y|heal c1|sleep 5s|connect|set -v 1 /data x",
			lockLost + "c2: set -v 2 /data more|set -v 1 /data x"},
		[]string{lockLost + "set /data x", lockLost + "set -v 99 /data x", lockLost + "set /data x|set -v 1 /data x",
			"expire c1|c2: create -e /lock|c2: set /data c2|set -v 1 /data x", "delete /lock|" + lockLost + "set -v 1 /data x",
			"expire c1|c2: set /data c2|connect|set -v 1 /data x"},
	},
}

func TestTaskRoutes(t *testing.T) {
	for _, name := range append(catalog.TaskNames(), "queue") {
		t.Run(name, func(t *testing.T) {
			s := newTaskShell(t, name)
			task, routes := s.Task(), taskRoutes[name]
			if _, err := scenarios.ParseTask(t.Context(), name, []byte(task.Source)); err != nil { // no mistake in the solution
				t.Error(err)
			}
			for i, step := range task.Steps {
				if len(step.Hints) != 3 {
					t.Errorf("step %d has %d hints, want an idea, the syntax and the answer", i+1, len(step.Hints))
				}
			}
			if got := typeLines(t, s, task.Solution...); task.Conclusion == "" || strings.Contains(got, "{{") {
				t.Errorf("the solution ends in %s, want a conclusion", got)
			}
			if got, want := s.Progress(), (scenarios.TaskProgress{Steps: len(task.Steps), Commands: task.Par, Solved: true}); got != want {
				t.Errorf("after the solution, progress = %+v, want %+v", got, want)
			}
			for want, list := range map[bool][]string{true: routes.right, false: routes.wrong} {
				if len(list) == 0 {
					t.Errorf("no route with solved = %t", want)
				}
				for _, route := range list {
					typeLines(t, s, strings.Split("reset|"+route, "|")...)
					if p := s.Progress(); p.Solved != want || want && p.Commands != strings.Count(route, "|")+1 {
						t.Errorf("%s: progress = %+v, want solved = %t", route, p, want)
					}
				}
			}
		})
	}
}

func TestAbbreviatedPathDoesNotCountAgainstPar(t *testing.T) {
	for command, want := range map[string]int{
		"c2: stat -w /queue/n-0":          2,
		"delete /queue/n-0":               2,
		"c2: stat -w /queue/n-0000000000": 3,
		"c2: stat -w /queue/other":        3,
	} {
		s := newTaskShell(t, "queue-recheck")
		typeLines(t, s, "create -e -s /queue/n-", "c2: create -e -s /queue/n-", command)
		if got := s.Progress().Commands; got != want {
			t.Errorf("%s: %d commands count, want %d", command, got, want)
		}
	}
}

func TestTaskCommands(t *testing.T) {
	s := newTaskShell(t, "watch")
	for _, c := range [][2]string{
		{"undo", "nothing to undo"}, {"hint", "Hint 1 of 3: A watch is not"}, {"get -w /config", "Step 1 is done. Step 2 of 3"},
		{"hint", "Hint 1 of 3"}, {"hint", "Hint 2 of 3"}, {"set /config a", "Step 3 of 3"}, {"set /config b", "Solved in 3 commands (par 3)."},
		{"undo", "Step 3 of 3"}, {"ls /", "listed the children of /.]"}, {"help", "c2: COMMAND"}, {"sett /config", "Did you mean set?"},
		{"create /other", "set its watch on /config"}, {"set /config b", "Solved in 4 commands"},
		{"reset", "Step 1 of 3"}, {"undo", "Solved in 4 commands"}, {"reset", "back at its start"}, {"get /config", "v1"},
		{"goal", "Goal: Show that"}, {"solution", "c2: get -w /config"},
	} {
		if got := typeLines(t, s, c[0]); !strings.Contains(got, c[1]) {
			t.Errorf("%s: got %s, want %q", c[0], got, c[1])
		}
	}
}

// Each row of the file has a task, a wrong route, and the feedback on its last command.
func TestTaskMistakes(t *testing.T) {
	rows, err := os.ReadFile("testdata/task-mistakes.tsv")
	if err != nil {
		t.Fatal(err)
	}
	shells := map[string]*scenarios.Shell{}
	for row := range strings.Lines(string(rows)) {
		cells := strings.Split(strings.TrimSpace(row), "\t")
		name, route, want := cells[0], strings.Split("reset|"+cells[1], "|"), cells[2]
		if shells[name] == nil {
			shells[name] = newTaskShell(t, name)
		}
		s := shells[name]
		typeLines(t, s, route[:len(route)-1]...)
		entry, err := s.Execute(t.Context(), route[len(route)-1])
		i := slices.IndexFunc(entry.Lines, func(l scenarios.ShellLine) bool { return l.Kind != scenarios.ShellOutput && l.String() == want })
		if err != nil || i < 0 || s.Progress().Solved {
			t.Errorf("%s: %s: got %v, %v, want %q", name, cells[1], entry.Lines, err, want)
			continue
		}
		restore := i18n.Use("zh")
		if entry.Lines[i].String() == want {
			t.Errorf("%q is not translated", want)
		}
		restore()
	}
}

func TestTaskRemarksFollowTheRun(t *testing.T) {
	const conflict = "set -v 0 /counter 1|c2: set -v 0 /counter 1|"
	for _, c := range []struct{ task, route, end string }{
		{"version", conflict + "c2: set -v 1 /counter 2", "neither update was lost. A write without -v would have overwritten the first.]"},
		{"version", conflict + "c2: set -v 1 /counter 1|c2: set -v 2 /counter 2", "A write without -v is never checked.]"},
		// Either waiter may go on, so neither one's watch is a mistake.
		{"lock", "create -e /l|c2: create -e /l|c3: create -e /l|c2: stat -w /l", "when /l changes or is deleted.]"},
		// Only a conditional write of the lock's token fences a stale holder in every order of events.
		{"fencing", lockLost + "set -v 1 /data 5", "store its token with set -v.]"},
		{"fencing", "expire c1|c2: create -e /lock|c2: set -v 1 /data 2|connect|set -v 1 /data 5", "Type reset, and store the token.]"},
		{"fencing", "pause c1|sleep 10s|c2: create -e /lock|c2: set -v 1 /data 9|resume c1|connect|set -v 1 /data 5", "however long its holder pauses.]"},
		// A client may write while it holds the lock, whichever step is open.
		{"fencing", lockLost + "c2: set -v 2 /data more", "now has version 3.]"},
		{"fencing", "expire c1|connect|create -e /lock|set /data again", "now has version 2.]"},
	} {
		if got := typeLines(t, newTaskShell(t, c.task), strings.Split(c.route, "|")...); !strings.HasSuffix(got, c.end) {
			t.Errorf("%s: got %s, want it to end in %q", c.route, got, c.end)
		}
	}
}

func TestLostStepIsNotShownAsProgress(t *testing.T) {
	s := newTaskShell(t, "ephemeral")
	typeLines(t, s, "create -e /a")
	entry, err := s.Execute(t.Context(), "delete /a")
	if err != nil {
		t.Fatal(err)
	}
	if last := entry.Lines[len(entry.Lines)-1]; last.Kind != scenarios.ShellNote || !strings.Contains(last.String(), "Step 1 of 2") {
		t.Errorf("got %q of kind %d, want a note that names step 1", last, last.Kind)
	}
}

// A released file may name a step after a field that was added later.
func TestStepNameHidesNewField(t *testing.T) {
	if _, err := scenarios.ParseTask(t.Context(), "t.yaml", []byte(strings.ReplaceAll(smallTask, "made", "data"))); err != nil {
		t.Error(err)
	}
}

const smallTask = `title: T
goal: G
steps:
  - {say: S, name: made, when: op == "create"}
  - {say: S, when: op == "set" && path == made.path}
solution: |
  create /a
  set /a x
`

func TestTaskErrors(t *testing.T) {
	if task, err := scenarios.ParseTask(t.Context(), "t.yaml", []byte(smallTask)); err != nil || task.Par != 2 {
		t.Fatalf("got %+v, %v, want a task with par 2", task, err)
	}
	for _, c := range [][3]string{
		{"made.path", "made.pth", "t.yaml:5:48: undefined: made.pth"},
		{"name: made", "name: path", `t.yaml:4:20: the name "path" is already in use`},
		{`op == "create"`, "op", "a boolean"},
		{"set /a x", "get /a", "the solution does not complete step 2"},
		{"set /a x", "c99: ls /", "t.yaml:8:3: There is no client c99"},
		{"goal: G", "goal: G\npar: many", "t.yaml:3:6"},
		{"goal: G", "goal: G\nmistakes: [basic]", "did you mean"},
		{"goal: G", "goal: G\nmistakes: [{when: watch, say: '{{clint}}'}]", "undefined: clint"},
		{"goal: G", "goal: G\nmistakes: [{when: watch, advice: often}]", "often"},
		{"goal: G", "goal: G\nmistakes: 3", "a list of"},
		{"solution: |", "mistakes: [{when: op == 'get', say: No.}]\nsolution: |\n  get /", "matches a mistake: No."},
		{"steps:", "step:", `unknown key "step"`},
	} {
		_, err := scenarios.ParseTask(t.Context(), "t.yaml", []byte(strings.Replace(smallTask, c[0], c[1], 1)))
		if err == nil || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("with %s: got %v, want %q", c[1], err, c[2])
		}
	}
}

func FuzzParseTask(f *testing.F) {
	f.Add([]byte(smallTask))
	for _, name := range catalog.TaskNames() {
		_, src, err := catalog.ReadTask(name)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(src)
	}
	f.Fuzz(func(t *testing.T, src []byte) {
		if task, err := scenarios.ParseTask(t.Context(), "t.yaml", src); err == nil && (len(task.Steps) == 0 || task.Par < 1) {
			t.Errorf("accepted %+v", task)
		}
	})
}

// At each point of a task's solution, any command that undoes a step must say why.
func TestLostStepHasAReason(t *testing.T) {
	tier.Slow(t)
	for _, name := range catalog.TaskNames() {
		s := newTaskShell(t, name)
		paths := map[string]bool{}
		for _, line := range slices.Concat(s.Task().Setup, s.Task().Solution) {
			for word := range strings.FieldsSeq(line) {
				if strings.HasSuffix(word, "-") {
					paths[word+"0000000002"] = true
				} else if strings.HasPrefix(word, "/") {
					paths[word] = true
				}
			}
		}
		var commands []string
		for _, c := range []string{"c1", "c2", "c3"} {
			commands = append(commands, c+": close", "crash "+c, "expire "+c)
			for _, path := range slices.Sorted(maps.Keys(paths)) {
				commands = append(commands, c+": delete "+path, c+": set "+path+" x", c+": deleteall "+path)
			}
		}
		for _, next := range s.Task().Solution {
			for _, command := range tier.Sample(t, len(commands)/4, commands, name+next) {
				before, entries := s.Progress().Steps, len(s.Entries())
				entry, err := s.Execute(t.Context(), command)
				if err != nil {
					t.Fatal(err)
				}
				isReason := func(l scenarios.ShellLine) bool { return l.Kind == scenarios.ShellHint }
				if s.Progress().Steps < before && !slices.ContainsFunc(entry.Lines, isReason) {
					t.Errorf("%s: before %q, %q undoes step %d without a reason: %v", name, next, command, before, entry.Lines)
				}
				if len(s.Entries()) > entries {
					typeLines(t, s, "undo")
				}
			}
			typeLines(t, s, next)
		}
	}
}

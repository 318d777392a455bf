package shell

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/course/catalog"
	"lockstep/internal/i18n"
	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

func TestPictureIsSteadyInEveryTask(t *testing.T) {
	tier.Slow(t)
	clients := map[string]string{"ephemeral": "c1", "watch": "c1 c2", "version": "c1 c2", "lock": "c1 c2", "herd": "c1 c2 c3 c4",
		"queue-recheck": "c1 c2 c3", "fencing": "c1 c2"}
	defer i18n.Use(i18n.Language())()
	for _, language := range i18n.Languages() {
		i18n.Use(language)
		for _, name := range catalog.TaskNames()[1:] { // the first is about the tree
			sizes := []struct{ w, h, picture int }{{minWidth, minHeight, 6}, {80, 24, 6}, {120, 36, 0}}
			for _, size := range tier.Sample(t, 1, sizes, language+name) {
				d := open(t, name)
				d.SetSize(size.w, size.h)
				steady := teatest.SteadyPicture{Height: size.picture, Clients: strings.Fields(clients[name])}
				steady.Check(t, d.View())
				for _, line := range append(d.task.Solution, "undo", "reset", "create -s /stray-", "ls -w /", "expire c1") {
					steady.Check(t, d.press(line, "enter").expect("> │").View())
				}
			}
		}
	}
}

func TestPictureMakesRoomForANewClient(t *testing.T) {
	d := open(t, "lock")
	steady := teatest.SteadyPicture{Height: 6, Clients: []string{"c1", "c2", "c9"}}
	for _, line := range []string{"c9: create -e /lock", "undo", "c2: create -e /lock", "reset"} {
		steady.Check(t, d.press(line, "enter").View())
	}
}

func TestPictureCountsTheZnodesThatDoNotFit(t *testing.T) {
	d := open(t, "lock").paste("create -e /lock\n")
	for i := range 30 {
		d.paste(fmt.Sprintf("create /a%d\n", i))
	}
	d.expect("[/lock ", " /a29 ", "26 more znodes")
	d.SetSize(120, 36)
	d.expect("23 more znodes")
}

// openOwn starts a user's task with the given settings and solution. Its only step is to delete a znode.
func openOwn(t *testing.T, settings, solution string) *driver {
	text := "title: Mine\ngoal: Delete it.\nsteps:\n  - say: Delete it.\n    when: op == \"delete\"\n" + settings +
		"\nsolution: |\n  " + strings.ReplaceAll(solution, "; ", "\n  ") + "\n"
	task, err := scenarios.ParseTask(t.Context(), "mine.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	session, err := scenarios.NewTaskShell(t.Context(), task)
	if err != nil {
		t.Fatal(err)
	}
	d := &driver{TB: t, Model: New(t.Context(), session, nil, uitest.TruncationLook())}
	t.Cleanup(d.Close)
	d.SetSize(80, 24)
	return d
}

func TestOwnTaskGetsTheFormThatSuitsIt(t *testing.T) {
	for _, test := range []struct {
		name, settings, solution string
		clients                  string // "" for an outline
	}{
		{"hierarchy", "", "create /a; create /a/b; delete /a/b", ""},
		{"many znodes", "", "create /a; create /b; create /c; create /d; create /e; delete /a", ""},
		{"members", "setup: create /group", "c5: create -e /group/x; c3: ls -w /group; c5: delete /group/x", "c1 c3 c5"},
		{"lock in a hierarchy", "lock: /app/locks/a", "c2: create /app; c2: create /app/locks; c2: create -e /app/locks/a; c2: delete /app/locks/a", "c1 c2"},
		{"queue beside data", "lock: /q/", "create /q; create /data 1; c2: create -e -s /q/n-; c2: delete /q/n-0000000000", "c1 c2"},
	} {
		t.Run(test.name, func(t *testing.T) {
			d := openOwn(t, test.settings, test.solution)
			steady := teatest.SteadyPicture{Height: 6, Clients: strings.Fields(test.clients)}
			for _, line := range d.task.Solution {
				if test.clients == "" {
					d.expect("╭ ZooKeeper", "\n│ /", "│        · c1        │")
				} else {
					steady.Check(t, d.View())
				}
				d.press(line, "enter")
			}
		})
	}
}

func TestTreeLooksLikeThePlayer(t *testing.T) {
	for _, task := range []string{"", "tree"} {
		for _, window := range [][2]int{tier.SmallWindow, tier.MediumWindow, tier.LargeWindow} {
			d := open(t, task)
			d.SetSize(window[0], window[1])
			d.paste("create /app\nc2: create /app/host db1\n").expect("├ app", "│ ╰ host")
			lines := strings.Split(uitest.Plain(d.View()), "\n")
			bottom := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, "╰") })
			boxes := regexp.MustCompile(`^ │ +· c1 +│ │ +· c2 +│`)
			if !strings.HasPrefix(lines[1], "╭ ZooKeeper") || !boxes.MatchString(lines[bottom+2]) {
				t.Errorf("want a frame under the header, and the clients right below it:\n%s", uitest.Plain(d.View()))
			}
		}
	}
}

func TestLargeTreeTakesAColumnOfTheSandbox(t *testing.T) {
	d := open(t, "")
	for i := range 12 {
		d.paste(fmt.Sprintf("create /a%d\n", i))
	}
	d.expect("╮╭ shell", "├ a0 ", "├ a11 ", "-more")
	d.paste("reset\n").expect("╮╭ shell", "-├ a0 ")
}

func TestSandboxStaysInPlaceWhileItsTreeFits(t *testing.T) {
	d := open(t, "")
	d.SetSize(tier.MediumWindow[0], tier.MediumWindow[1])
	console := func() int { return strings.Count(strings.Split(uitest.Plain(d.View()), "\n╭ shell")[0], "\n") }
	first := console()
	for i := range 8 {
		if d.paste(fmt.Sprintf("create /a%d\nhelp\n", i)); console() != first {
			t.Fatalf("the console has left line %d:\n%s", first, uitest.Plain(d.View()))
		}
	}
}

func TestTreeAgreesWithTheListingOfTheRoot(t *testing.T) {
	open(t, "tree").paste("ls /\n").expect("[zookeeper]", "╰ zookeeper  built in")
	open(t, "ephemeral").paste("ls /\n").expect("[zookeeper]", "no znodes besides /zookeeper")
	open(t, "").paste("stat -w /zookeeper/config\n").expect("╰ config", "-absent")
}

func TestPictureOmitsWhatTheTaskIsNotAbout(t *testing.T) {
	d := open(t, "tree").paste("create /app db1\n").expect(`app        "db1"`, "-persistent", "-version", "-ignore", "-requests")
	d.SetSize(tier.LargeWindow[0], tier.LargeWindow[1])
	d.paste("create -e /e\nset /app db2\n").expect("ephemeral ━ c1", `"db2" version 1`)
	open(t, "").paste("create /app db1\n").expect(`"db1" version 0  persistent`)
}

func TestMistypedZnodeKeepsTheWiresStraight(t *testing.T) {
	for _, line := range []string{"c2: stat -w /queue/n-0", "c3: stat -w /n-1", "stat -w /queue/x", "c3: create -e /queue/n-"} {
		d := open(t, "queue-recheck")
		d.paste(strings.Join(d.task.Solution[:3], "\n") + "\n" + line + "\n")
		screen := uitest.Plain(d.View())
		wires := strings.Split(screen, "\n")[4]
		if strings.Trim(wires, " ┃┆") != "" || len(strings.Fields(wires)) != 4 {
			t.Errorf("after %s, want four straight wires:\n%s", line, screen)
		}
	}
}

func TestCrashedClientHasOneRunningCountdown(t *testing.T) {
	for _, task := range []string{"", "ephemeral"} {
		screen := uitest.Plain(open(t, task).paste("create -e /worker\ncrash c1\nsleep 2s\n").View())
		if n := strings.Count(screen, "3.99 s"); n != 1 {
			t.Errorf("the countdown appears %d times:\n%s", n, screen)
		}
	}
}

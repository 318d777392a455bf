package scenarios_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/serverversion"
	"lockstep/internal/repotest/testserver"
	"lockstep/realzk/ensemble"
	"lockstep/scenarios"
	"lockstep/zk"
	"lockstep/zktest"
)

var (
	sequences = flag.Int("sequences", 8, "number of random command sequences to compare with the real zkCli, at most 19")
	firstSeed = flag.Uint64("seed", 0, "seed of the first random command sequence")
)

var (
	ignoredLine = regexp.MustCompile(`^(\s*$|WATCHER::|ZooKeeper -server |\t[a-zA-Z]+ )`)
	variable    = regexp.MustCompile(`(?m)^([cmp]Zxid = |[cm]time = |ephemeralOwner = 0x[1-9a-f]).*`)
	eventLine   = regexp.MustCompile(`\nWATCHER::\n|\nWatchedEvent .*\n`)
)

// normalize returns the lines of zkCli's output, with times and IDs masked. It returns the events separately and sorted,
// because another thread prints them.
func normalize(output string) (lines, events []string) {
	output = eventLine.ReplaceAllStringFunc(output, func(event string) string {
		if strings.Contains(event, "WatchedEvent") {
			events = append(events, strings.TrimSpace(event))
		}
		return ""
	})
	for line := range strings.Lines(variable.ReplaceAllString(output, "$1")) {
		if !ignoredLine.MatchString(line) {
			lines = append(lines, strings.TrimSpace(line))
		}
	}
	slices.Sort(events)
	return lines, events
}

// newShell returns a function that executes a command in the simulator and returns what zkCli would print.
func newShell(t *testing.T) func(command string) string {
	shell, err := scenarios.NewShell(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(shell.Close)
	return func(command string) (output string) {
		entry, err := shell.Execute(t.Context(), command)
		if err != nil {
			t.Fatalf("%s: %v", command, err)
		}
		for _, line := range entry.Lines {
			if text := line.String(); line.Kind == scenarios.ShellOutput {
				output += text + "\n"
			} else if line.Kind == scenarios.ShellError {
				t.Fatalf("%s: %s", command, text)
			}
		}
		return output
	}
}

// TestTranscripts replays sessions of the real zkCli 3.8.0, in which "> " precedes each command.
func TestTranscripts(t *testing.T) {
	files, _ := filepath.Glob("testdata/zkcli/*.want")
	if len(files) == 0 {
		t.Fatal("no transcripts")
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			transcript, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			run := newShell(t)
			for _, block := range regexp.MustCompile(`(?m)^> `).Split(string(transcript), -1)[1:] {
				command, output, _ := strings.Cut(block, "\n")
				if got, want := fmt.Sprintln(normalize(run(command))), fmt.Sprintln(normalize(output)); got != want {
					t.Errorf("%s\n got: %swant: %s", command, got, want)
				}
			}
		})
	}
}

// randomCommands returns commands that use only znodes under root. They avoid what makes zkCli exit, TTL znodes, which
// the test server allows, and output that depends on the timing of zkCli's threads.
func randomCommands(seed uint64, root string) []string {
	r := rand.New(rand.NewPCG(seed, 0))
	pick := func(choices ...string) string { return choices[r.IntN(len(choices))] }
	commands := []string{"create " + root}
	for range 100 {
		path := root + pick("/a", "/a", "/a", "/b", "/b", "/a/x", "/a/y", "/b/城", "/a/x/z", pick("/", "//a", "/.", "/a/..", "/n"))
		data := pick("1", "v", `"two words"`, `''`, "数据", `"open`, "-5", "-- -5", "two words")
		acl := pick("world:anyone:cdrwa", "world:anyone:cdra", "world:anyone:dwaq", "auth::cdrwa", "ip:127.0.0.1:cdrwa,", "bad", "no:body:r")
		version := pick("", "", "", "-v 0", "-v1", "-v=2", "-v -1")
		words := strings.Split(pick(
			"create|"+path, "create|"+path+"|"+data, "create|"+pick("-e", "-s", "-es", "-s -e", "-c -e", "-t 0", "-x")+"|"+path,
			"create|"+path+"|v|"+acl, "set|"+pick("", "-s")+"|"+version+"|"+path+"|"+data, "set|"+path+"|1|"+version,
			"get|"+pick("", "-s", "-w", "-sw")+"|"+path+"|"+pick("", "", "true"), "stat|"+pick("", "-w")+"|"+path,
			"ls|"+pick("", "-s", "-w", "-R", "-R -w")+"|"+pick(path, root), "delete|"+version+"|"+path+"|"+pick("", "", "7"),
			"getAcl|"+pick("", "-s")+"|"+path, "setAcl|"+pick("", "-s")+"|"+version+"|"+path+"|"+acl,
			"addWatch|"+pick("", "-m persistent", "-m PERSISTENT_RECURSIVE")+"|"+root+pick("/a", "/b"),
			"removewatches|"+path+"|"+pick("", "-c", "-d", "-a", "-l"),
			pick("getAllChildrenNumber|"+path, "getEphemerals|"+root, "sync|"+path, "whoami", "addauth digest u:p", "history", "rmr|"+path, "set", "get a"),
		), "|")
		commands = append(commands, strings.Join(slices.DeleteFunc(words, func(w string) bool { return w == "" }), " "))
	}
	return append(commands, "sync /", "close", "ls /", "connect")
}

// A transcript is the normalized output of a list of commands.
type transcript struct{ lines, events []string }

// The first command and its output mark the end of zkCli's start-up messages.
const (
	firstCommand = "get /start"
	firstOutput  = "Node does not exist: /start\n"
)

// runZkCli runs commands in the installed zkCli.
func runZkCli(t *testing.T, addr string, commands []string) transcript {
	t.Helper()
	install, _ := ensemble.Find()
	releaseConf := filepath.Join(filepath.Dir(install.Classpath[0]), "..", "conf") // has zkCli's logging settings
	install.Classpath = append(install.Classpath, releaseConf)
	cli := exec.CommandContext(t.Context(), install.Java, "-XX:TieredStopAtLevel=1", "-Dfile.encoding=UTF-8", "-Dstdout.encoding=UTF-8",
		"-Dstderr.encoding=UTF-8", "-Dorg.slf4j.simpleLogger.defaultLogLevel=off",
		"-cp", strings.Join(install.Classpath, string(filepath.ListSeparator)),
		"org.apache.zookeeper.ZooKeeperMain", "-server", addr)
	cli.Stdin = strings.NewReader(strings.Join(commands, "\n") + "\nquit\n")
	output, err := cli.CombinedOutput()
	_, rest, ok := strings.Cut(string(output), firstOutput)
	if !ok {
		t.Fatalf("zkCli did not start: %v\n%s", err, output)
	}
	lines, events := normalize(firstOutput + rest)
	return transcript{lines, events}
}

// The shell follows zkCli 3.8 and ZooKeeper 3.8.0, so it is compared with them directly. With ZooKeeper 3.9, the
// comparison has two steps, of which the first changes only the server's version, and the second only the client's.
func TestAgreesWithRealZkCli(t *testing.T) {
	addr := testserver.ZooKeeper(t, ensemble.Config{}).Addrs()[0]
	version := serverversion.ZooKeeper(t, addr)
	commands := []string{firstCommand}
	for seed := range uint64(*sequences) {
		commands = append(commands, randomCommands(*firstSeed+seed, fmt.Sprint("/s", seed))...)
	}
	want := runZkCli(t, addr, commands)
	if version == zk.V39 {
		compareTranscripts(t, runZkCli(t, zktest.StartVersion(t, "3.9").Addr(), commands), want)
		want = asZkCli38(runZkCli(t, zktest.Start(t).Addr(), commands))
	}
	compareWithShell(t, commands, want)
}

func compareWithShell(t *testing.T, commands []string, zkCli transcript) {
	want := zkCli.lines
	var events []string
	run := newShell(t)
	for i, command := range commands {
		lines, more := normalize(run(command))
		if n := min(len(lines), len(want)); !slices.Equal(lines, want[:n]) {
			t.Fatalf("after\n%s\n got: %q\nwant: %q", strings.Join(commands[max(0, i-20):i+1], "\n"), lines, want[:n])
		}
		want, events = want[len(lines):], append(events, more...)
	}
	if len(want) > 0 {
		t.Errorf("zkCli also printed %q", want)
	}
	compareEvents(t, events, zkCli.events)
}

func compareEvents(t *testing.T, got, want []string) {
	t.Helper()
	counts := map[string]int{}
	for _, event := range got {
		counts[event]++
	}
	for _, event := range want {
		counts[event]--
	}
	for event, extra := range counts {
		if extra != 0 && !strings.Contains(event, "type:None") { // zkCli may exit before it prints the last of those
			t.Errorf("%s: printed %+d times compared with zkCli", event, extra)
		}
	}
}

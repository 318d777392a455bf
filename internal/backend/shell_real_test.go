package backend_test

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/backend"
	"lockstep/internal/repotest/serverversion"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tracelaws"
	"lockstep/realzk"
	"lockstep/realzk/ensemble"
	"lockstep/scenarios"
	"lockstep/zk"
)

func TestOnExistingEnsemble(t *testing.T) {
	addrs := testserver.ZooKeeper(t, ensemble.Config{}).Addrs()
	version := serverversion.ZooKeeper(t, addrs[0])
	// Target.Open is not used, because it would run this test binary again as its cleanup process.
	shell, err := scenarios.NewRealShell(t.Context(), func(ctx context.Context, _ *scenarios.Plan, s scenarios.Setup) (scenarios.Backend, error) {
		w, err := realzk.New(ctx, backend.ZooKeeperConfig(s, addrs))
		if err == nil {
			t.Cleanup(func() { tracelaws.Assert(t, w.Trace()) })
		}
		return w, err
	})
	if err != nil {
		t.Fatal(err)
	}
	defer shell.Close()
	for _, c := range []struct{ command, want string }{
		{"create -s / x", "Created /0000000000"}, // inside the temporary znode
		{"deleteall /", "Failed to delete"},
		{"addauth digest lena:plum42", "credentials"},
		{"create -e /a x auth:lena:plum42:cdrwa", "Created /a"},
		{"c2: get /a", "Insufficient permission : /a"},
		{"getEphemerals", "[/a]"},
		{"connect example.invalid:2181", "takes no address"},
		{"undo", "only in the simulator"},
		{"connect", "state:SyncConnected"},
		{"ls /", "[0000000000]"},
	} {
		entry, err := shell.Execute(t.Context(), c.command)
		if got := fmt.Sprint(entry.Lines); err != nil || !strings.Contains(got, c.want) {
			t.Fatalf("%s printed %q, %v; want %q", c.command, got, err, c.want)
		}
	}
	compareWithSimulator(t, shell, version)
	rec, err := shell.Recording(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	var file bytes.Buffer
	if err := rec.SaveTrace(&file); err != nil {
		t.Fatal(err)
	}
	if rec, err = scenarios.OpenTrace(&file); err != nil {
		t.Fatal(err)
	}
	saved := fmt.Sprint(rec.Moves)
	for n, cursor := 0, rec.Trace.Cursor(); n < rec.Trace.Len(); n++ {
		e := cursor.At(n)
		saved += e.Text + e.Msg.Text
	}
	if strings.Contains(saved, "plum42") || !strings.Contains(saved, "lena:***") {
		t.Errorf("the saved session does not hide the password: %s", saved)
	}
	repeated, err := scenarios.NewShell(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer repeated.Close()
	if err := repeated.Load(t.Context(), rec); err != nil {
		t.Fatal(err)
	}
	for _, entry := range repeated.Entries() {
		if warned := strings.Contains(fmt.Sprint(entry.Lines), "used the asterisks"); warned != strings.Contains(entry.Command, "***") {
			t.Errorf("repeating %s printed %q; want a warning exactly if it lacks a password", entry.Command, entry.Lines)
		}
	}
}

// compareWithSimulator checks the commands that go-zookeeper lacks. The transcript tests compare the simulator's output
// for them with that of zkCli.
func compareWithSimulator(t *testing.T, onServer *scenarios.Shell, version zk.Version) {
	simulated, err := scenarios.NewShell(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer simulated.Close()
	output := func(shell *scenarios.Shell, command string) (text string) {
		entry, err := shell.Execute(t.Context(), command)
		if err != nil {
			t.Fatalf("%s: %v", command, err)
		}
		for _, line := range entry.Lines {
			if line.Kind == scenarios.ShellOutput {
				text += line.Client + ": " + line.String() + "\n"
			}
		}
		return text
	}
	for _, c := range []struct {
		command string
		want    string // part of the output
	}{
		{"whoami", "ip: 127.0.0.1"},
		{"create /tree", "Created"}, {"create /other", "Created"},
		{"addWatch /tree", ""},
		{"c3: addWatch -m PERSISTENT /tree", ""},
		{"c2: create -e /tree/a", "NodeChildrenChanged path:/tree"},
		{"c2: getEphemerals /tree", "[/tree/a]"},
		{"getAllChildrenNumber /tree", "1"},
		{"ls -w /other", "[]"}, {"get -w /other", "null"},
		{"removewatches /other -d", "DataWatchRemoved"},
		{"removewatches /other -d", "No such watcher"},
		{"addWatch -m PERSISTENT /tree", ""}, {"ls -w /tree", "[a]"}, // a reconnect restores the recursive watch over these
		{"drop reply c1", ""},
		{"whoami", "ConnectionLoss"}, // the reconnect must restore only the watches that remain
		{"c2: set /other 1", ""},
		{"c2: create /other/a", "NodeChildrenChanged path:/other"},
		{"c2: set /tree/a 1", "NodeDataChanged path:/tree/a"},
		{"expire c2", "NodeDeleted path:/tree/a"},
		{"removewatches /tree", "PersistentWatchRemoved"},
		{"set /tree 1", "NodeDataChanged path:/tree"},
	} {
		got, want := output(onServer, c.command), output(simulated, c.command)
		if version.KeepsWatchModes() {
			want = withChildWatchKept(c.command, want)
		}
		if got != want || !strings.Contains(got, c.want) {
			t.Errorf("%s printed:\n%s\nwant:\n%s\nBoth should contain %q.", c.command, got, want, c.want)
		}
	}
}

// withChildWatchKept turns the simulator's output for a command of compareWithSimulator into that of ZooKeeper 3.9. In
// 3.8.0, the recursive watch that c1 restores on /tree replaces its child watch, which is therefore left until c1
// removes it. In 3.9, the child watch fires when the ephemeral znode is deleted.
func withChildWatchKept(command, output string) string {
	event := func(text string) string {
		return "c1: \nWATCHER::\n\nWatchedEvent state:SyncConnected type:" + text + "\n"
	}
	switch command {
	case "expire c2":
		deleted := event("NodeDeleted path:/tree/a")
		return strings.Replace(output, deleted, deleted+event("NodeChildrenChanged path:/tree"), 1)
	case "removewatches /tree":
		return strings.Replace(output, event("ChildWatchRemoved path:/tree"), "", 1)
	}
	return output
}

package scenarios_test

import (
	"bytes"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

func newTestShell(t testing.TB) *scenarios.Shell {
	s, err := scenarios.NewShell(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	return s
}

// typeLines executes the lines and returns the output of the last one.
func typeLines(t testing.TB, s *scenarios.Shell, lines ...string) (output string) {
	t.Helper()
	for _, line := range lines {
		entry, err := s.Execute(t.Context(), line)
		if err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		output = fmt.Sprint(entry.Lines)
	}
	return output
}

func TestShellOutput(t *testing.T) {
	for _, c := range []struct{ lines, want string }{
		{"[zk: [::1]:2181(CONNECTED) 0] create /城 值\r\n|c2：get /城\r", "[值 c2 opened a session; c2 read the data of /城"},
		{"create -e /a|c2: stat -w /a|crash c1|sleep 10s", "c1's session expired; /a was deleted; c2 was notified, which used up its one-time watch."},
		{"create -e /a|crash c1|restart c1|sleep 10s", "c1's previous session expired; /a was deleted."},
		{"create -e /a|cut c1|crash c1|restart c1|sleep 10s", "c1's previous session expired; /a was deleted"},
		{"create -e /a|crash c1|restart c1|set /a x", "/a still belongs to c1's previous session."},
		{"create -e /a|crash c1|sleep 1s|c2: ls /", "[a, zookeeper]"},
		{"create -e /a|expire c1|undo|getEphemerals", "[/a]"},
		{"get -w /", "c1 will be notified once when / changes"},
		{"stat -w /zookeeper/quota", "c1 will be notified once when /zookeeper/quota changes"},
		{"stat -w /zookeeper/x", "c1 will be notified once when /zookeeper/x is created"},
		{"create /zookeeper/x", "c1 created /zookeeper/x, which stays"},
		{"create /a|reset|ls /", "[zookeeper]"},
		{"create /a|reset|undo|ls /", "[a, zookeeper]"},
		{"pause c1|ls /", "c1 is paused"},
		{"pause c1|sleep 10s|resume c1", "state:Expired"},
		{"cut c1|ls /", "KeeperErrorCode = ConnectionLoss for /"},
		{"drop reply c1|create /a", "c1 created /a, which stays until it is deleted; c1 reconnected; c1's request got no reply."},
		{"c2: create -e /a|c2: quit|c2: ls /", "[zookeeper]"},
		{"create -e /a|addauth nobody x|connect|ls /", "[a, zookeeper]"},
		{"create /a|set /a x 99", "Use set -v 99"},
		{"create /a \x1b[2J|get /a", `\x1b[2J`},
		{"create /a\u200e", `path /a\u200e has an invisible character`},
		{"create /a|get -sb /a", "-sb needs zkCli 3.9"},
		{"removewatches /a -p", "-p needs zkCli 3.9"},
		{"set /a -5", "Put -- before data"},
		{"sleep 10 s", "10s passed"},
		{"sleep 1 0s", "needs a positive duration"},
		{"delay c1 by 50 ms", "injected"},
		{"set -v x /a 1", "zkCli exits"},
		{"create /a " + strings.Repeat("x", scenarios.MaxShellLine), "longer than 4096 bytes"},
		{"sleep 2562047h", "cannot take the simulated clock past"},
		{"c21: ls /", "no client c21"},
		{"heal c1", "not partitioned"},
	} {
		if got := typeLines(t, newTestShell(t), strings.Split(c.lines, "|")...); !strings.Contains(got, c.want) {
			t.Errorf("%.80q printed %q, want %q", c.lines, got, c.want)
		}
	}
}

func TestShellExplainsWhatEndsWithASession(t *testing.T) {
	const closed, dropped = "a closed connection does not end a session", "c1's watches were dropped"
	for lines, want := range map[string]string{
		"ls /|crash c1":                            closed,
		"ls /|pause c1":                            "",
		"ls /|crash zk":                            "",
		"ls /|crash c1|sleep 10s":                  "",
		"ls -w /|crash c1|sleep 10s":               dropped,
		"ls -w /|pause c1|sleep 10s":               dropped,
		"stat -w /a|cut c1|sleep 10s":              dropped,
		"ls -w /|disconnect c1|expire c1":          dropped,
		"ls -w /|c2: create /a|expire c1":          "",
		"ls -w /|removewatches /|expire c1":        "",
		"ls -w /|close|connect|expire c1":          "",
		"ls -w /|undo|ls /|expire c1":              "",
		"addWatch /|c2: create /a|expire c1":       dropped,
		"ls -w /|get -w /|c2: create /a|expire c1": dropped,
	} {
		got := typeLines(t, newTestShell(t), strings.Split(lines, "|")...)
		for _, clause := range []string{closed, dropped} {
			if strings.Contains(got, clause) != (clause == want) {
				t.Errorf("%q printed %q, want the explanation %q", lines, got, want)
			}
		}
	}
}

func TestShellReopens(t *testing.T) {
	s := newTestShell(t)
	var file bytes.Buffer
	s.Save = func(_ string, content func(io.Writer) error) error { return content(&file) }
	typeLines(t, s, `create -e /a "x, y"`, "c3: get -w /a", "sleep 1s", "cut c1", "sleep 10s", "heal c1", "connect", "crash c9", "save x")
	output := typeLines(t, s, "link")
	linked, _, err := scenarios.OpenLink(t.Context(), output[strings.Index(output, "shell="):], nil)
	if err != nil {
		t.Fatal(err)
	}
	saved, err := scenarios.OpenTrace(&file)
	if err != nil {
		t.Fatal(err)
	}
	for _, rec := range []*scenarios.Recording{linked, saved} {
		reopened := newTestShell(t)
		if err := reopened.Load(t.Context(), rec); err != nil {
			t.Fatal(err)
		}
		if at, differ := trace.BehaviorDifference(s.Trace(), reopened.Trace()); differ || rec.Trace.Len() != s.Trace().Len() {
			t.Errorf("the reopened session differs at event %d, or has %d events instead of %d", at, rec.Trace.Len(), s.Trace().Len())
		}
		if got, want := fmt.Sprint(reopened.Entries()), fmt.Sprint(s.Entries()); got != want {
			t.Errorf("entries = %s, want %s", got, want)
		}
	}

	if saved.CheckEditable() == nil {
		t.Error("a shell session offers lock code to edit")
	}
	if options, err := saved.OptionsAt(t.Context(), s.Entries()[2].From); err != nil || len(options.Faults()) == 0 {
		t.Errorf("OptionsAt = %v, %v; want some faults", options, err)
	}

	// A fault from the player, in the middle of the first sleep, replaces the later commands.
	branch, err := saved.Branch(t.Context(), scenarios.FaultAt(s.Entries()[2].From+1, scenarios.FaultMove, fault.Fault{Kind: fault.Crash, Node: "c1"}), nil)
	if err == nil {
		err = s.Load(t.Context(), branch)
	}
	if err != nil {
		t.Fatal(err)
	}
	if got := typeLines(t, s, "c3: ls /"); !strings.Contains(got, "[zookeeper]") || len(s.Entries()) != 4 {
		t.Errorf("after the branch, ls printed %q and there are %d entries", got, len(s.Entries()))
	}
}

func TestShellCommandLimit(t *testing.T) {
	s := newTestShell(t)
	if got := typeLines(t, s, slices.Repeat([]string{"ls -w /"}, scenarios.MaxShellCommands+1)...); !strings.Contains(got, "at most 2000") {
		t.Errorf("the last command printed %q", got)
	}
	if got := typeLines(t, s, "undo", "ls /"); !strings.Contains(got, "[zookeeper]") {
		t.Errorf("after undo, ls printed %q", got)
	}
}

func TestShellComplete(t *testing.T) {
	s := newTestShell(t)
	typeLines(t, s, "create /lock", "c2: create /lock/a", "create /log")
	for line, want := range map[string][]string{
		"cr":               {"crash", "create"},
		"c2:unD":           nil,
		"c2:getAc":         {"c2:getAcl"},
		"ls /lo":           {"ls /lock", "ls /log"},
		"c2: get /lock/":   {"c2: get /lock/a"},
		"get -s /zookeepe": {"get -s /zookeeper"},
		"pause ":           {"pause c1", "pause c2", "pause zk"},
	} {
		if got := s.Complete(line); !slices.Equal(got, want) {
			t.Errorf("Complete(%q) = %q, want %q", line, got, want)
		}
	}
}

// FuzzShell checks that any input runs without an error, and that replaying it gives the same events.
func FuzzShell(f *testing.F) {
	f.Add("create -es /a b\nc2: ls -R -w /\ncrash c1\nsleep 9s\nrestart c1\nredo 0\nundo\nlink")
	f.Add("[zk: h(CONNECTED) 1] cut c1\nc2: delay c2 by 20s\nc2: get /\nclose c2\ncrash zk\nconnect\nquit\nls /")
	f.Fuzz(func(t *testing.T, input string) {
		s := newTestShell(t)
		for line := range strings.Lines(input) {
			s.Complete(line)
			typeLines(t, s, line)
		}
		rec, err := s.Recording(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if rec.Trace.Len() != s.Trace().Len() || rec.Trace.End() != s.Trace().End() {
			t.Errorf("the replay has %d events, want %d", rec.Trace.Len(), s.Trace().Len())
		}
	})
}

// newBusyShell returns a session that has 500 commands.
func newBusyShell(b *testing.B) *scenarios.Shell {
	s := newTestShell(b)
	for i := range 100 {
		path := fmt.Sprint("/n", i)
		typeLines(b, s, "create -e "+path, "c2: get -w "+path, "set "+path+" x", "c3: ls -w /", "sleep 1s")
	}
	return s
}

func BenchmarkShell(b *testing.B) {
	s := newBusyShell(b)
	b.Run("undo", func(b *testing.B) {
		for b.Loop() {
			typeLines(b, s, "set /n1 y", "undo")
		}
	})
	b.Run("command", func(b *testing.B) {
		for b.Loop() {
			typeLines(b, s, "set /n1 y")
			if len(s.Entries()) == scenarios.MaxShellCommands {
				b.StopTimer()
				s = newBusyShell(b)
				b.StartTimer()
			}
		}
	})
}

func TestSessionWithControlCharactersIsSaved(t *testing.T) {
	s := newTestShell(t)
	for _, c := range []string{"\x1b[A", "\x00", "\u0085", "\u200e", "\u202e", "\u2028", "\ufeff"} {
		for line := range strings.SplitSeq("?|ls? /|create /a?|create -s /?/|create -s /a x?|addauth digest u?:p|c2: addauth ? x|c2: connect ?|"+
			"create -s /b x digest:u?:h:r|stat -w /?|getEphemerals /?|crash c?|cut c1 from ?", "|") {
			typeLines(t, s, strings.ReplaceAll(line, "?", c))
		}
	}
	var file bytes.Buffer
	s.Save = func(_ string, content func(io.Writer) error) error { return content(&file) }
	if got := typeLines(t, s, "save x"); !strings.Contains(got, "Saved") {
		t.Fatal(got)
	}
	saved, err := scenarios.OpenTrace(&file)
	if err != nil {
		t.Fatal(err)
	}
	reopened := newTestShell(t)
	if err := reopened.Load(t.Context(), saved); err != nil {
		t.Fatal(err)
	}
	isSameWithoutPassword := func(typed, saved scenarios.ShellEntry) bool {
		want := strings.NewReplacer(":p", ":...", ":h:", ":...:").Replace(typed.Command)
		if strings.HasPrefix(want, "c2: addauth") { // with an unknown scheme, either word may be the password
			want = "c2: addauth ... ..."
		}
		return saved.Command == want && saved.To == typed.To
	}
	if !slices.EqualFunc(s.Entries(), reopened.Entries(), isSameWithoutPassword) {
		t.Error("the reopened session differs")
	}
}

// An undo replays the session, so its work grows with the session, but it must grow no faster.
func TestUndoIsLinearInTheSession(t *testing.T) {
	allocations := func(commands int) float64 {
		s := newTestShell(t)
		for i := range commands {
			typeLines(t, s, fmt.Sprintf("create /n%d x", i))
		}
		return testing.AllocsPerRun(1, func() { typeLines(t, s, "set /n0 y", "undo") })
	}
	if short, long := allocations(150), allocations(1500); long > 11*short {
		t.Errorf("got %.0f allocations after 150 commands, and %.0f after 1,500", short, long)
	}
}

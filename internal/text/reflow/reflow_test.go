package reflow

import (
	"fmt"
	"io"
	"strings"
	"testing"
	"unicode/utf8"

	"lockstep/internal/text/cells"
	"lockstep/internal/text/termtext"
)

func TestLine(t *testing.T) {
	const link = "https://zookeeper.apache.org/doc/r3.9.3/recipes.html#sc_recipes_Locks"
	for name, c := range map[string]struct{ line, want string }{
		"event": {
			"   10.000  zk       expires c1's session: last contact at 2.003",
			"   10.000  zk       expires c1's session: last\n                    contact at 2.003"},
		"remark": {
			"   10.005  ── A crashed holder blocks the others for a while.",
			"   10.005  ── A crashed holder blocks the others\n              for a while."},
		"item": {
			"  ✓ the lock becomes available within eight seconds of the crash",
			"  ✓ the lock becomes available within eight\n    seconds of the crash"},
		"error": {
			"lockstep: mine.yaml:4:3: unknown key clients; expected processes",
			"lockstep: mine.yaml:4:3: unknown key clients;\n  expected processes"},
		"column without room": {
			"  crash-persistent-and-more     Deadlock after the holder crashes",
			"  crash-persistent-and-more\n    Deadlock after the holder crashes"},
		"comment": {
			"# c1 creates the znode, which the server deletes with the session.",
			"# c1 creates the znode, which the server deletes\n#   with the session."},
		"code": {
			` c1,c2|     my.place = create("lock-", EPHEMERAL_SEQUENTIAL)`,
			" c1,c2|     my.place = create(\"lock-\",\n      |       EPHEMERAL_SEQUENTIAL)"},
		"Chinese": {
			"    0.004  c1       持有锁：它创建了这个节点，其他客户端都在等待。",
			"    0.004  c1       持有锁：它创建了这个节点，其他\n                    客户端都在等待。"},
		"link": {"  Source: " + link, "  Source:\n  " + link},
		"command": {
			"  lockstep check queue-marked --lost-reply 1 --again 1 --tui",
			"  lockstep check queue-marked --lost-reply 1 --again 1 --tui"},
		"command with quotes": {
			`  lockstep list --find "why is my ephemeral node still there?"`,
			`  lockstep list --find "why is my ephemeral node still there?"`},
		"command before a column": {
			"$ lockstep challenge queue-unchecked  Wake the wrong client",
			"$ lockstep challenge queue-unchecked\n  Wake the wrong client"},
		"command after a colon": {
			"To repeat it: lockstep check --clients 2 -- java -cp . Main first to last",
			"To repeat it:\n  lockstep check --clients 2 -- java -cp . Main first to last"},
		"command before Chinese": {
			"请运行 lockstep check，然后等待检查结束，再打开它找到的反例。",
			"请运行 lockstep check，然后等待检查结束，再打开它\n  找到的反例。"},
		"quoted command": {
			`"lockstep serve" supports only "crash server" and "restart server".`,
			`"lockstep serve" supports only "crash server" and` + "\n" + `  "restart server".`},
		"package manager": {
			"java was not found. On Debian, run: apt install default-jre-headless. Then try it again.",
			"java was not found. On Debian, run:\n  apt install default-jre-headless. Then try it\n  again."},
		"mention of a command": {
			"The command lockstep locks shows who holds each lock under that path.",
			"The command lockstep locks shows who holds each\n  lock under that path."},
		"command in a sentence": {
			"To see the run again, type go run ./cmd/lockstep play mine.yaml --set n=3 in a terminal of any size.",
			"To see the run again, type\n  go run ./cmd/lockstep play mine.yaml --set n=3\n  in a terminal of any size."},
		"marked": {
			"Connect to the servers with " + Keep("zkCli.sh -server 127.0.0.1:2181") + ".",
			"Connect to the servers with\n  zkCli.sh -server 127.0.0.1:2181."},
	} {
		if got := strings.Join(Line(c.line, 50), "\n"); got != c.want {
			t.Errorf("%s: got\n%s\nwant\n%s", name, got, c.want)
		}
	}
}

func TestStylesTakeNoRoom(t *testing.T) {
	paint := func(s string) string { return termtext.Style("1") + s + termtext.Reset }
	got := Line(paint("   10.000  zk       expires c1's session: last contact at 2.003"), 50)
	want := paint("   10.000  zk       expires c1's session: last\n                    contact at 2.003")
	if strings.Join(got, "\n") != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestWriter(t *testing.T) {
	const long = "one two three four five six seven eight nine ten"
	for _, c := range []struct {
		columns  int
		verbatim bool
		want     string
	}{
		{30, false, "one two three four five six\n  seven eight nine ten\n> "},
		{30, true, long + "\n> "},
		{0, false, long + "\n> "},
	} {
		var out strings.Builder
		w := NewWriter(&out, func() int { return c.columns })
		w.SetVerbatim(c.verbatim)
		for _, piece := range strings.SplitAfter(long+"\n> ", " ") {
			if n, err := fmt.Fprint(w, piece); n != len(piece) || err != nil {
				t.Errorf("wrote %d bytes of %q: %v", n, piece, err)
			}
		}
		if _, err := io.ReadAll(w.FlushBefore(strings.NewReader("answer"))); err != nil {
			t.Error(err)
		}
		if out.String() != c.want {
			t.Errorf("%d columns, verbatim %t: got %q, want %q", c.columns, c.verbatim, out.String(), c.want)
		}
	}
}

func TestCaretKeepsItsPlace(t *testing.T) {
	for _, before := range []string{"", strings.Repeat("a ", 30), strings.Repeat("锁", 30), "a" + strings.Repeat("锁", 30) + "b"} {
		source := "  " + before + "typo" + strings.Repeat(" and more", 10)
		caret := strings.Repeat(" ", cells.Width("  "+before)) + "^"
		source, caret, _ = strings.Cut(fit(source+"\n"+caret, 40), "\n")
		kept, _, found := strings.Cut(source, "typo")
		if !found || cells.Width(source) > 40 || caret != strings.Repeat(" ", cells.Width(kept))+"^" {
			t.Errorf("got\n%s\n%s", source, caret)
		}
	}
}

func FuzzLine(f *testing.F) {
	f.Add("  1. run lockstep play 'a b' to see 锁，再见  https://example.org/a", uint8(12))
	f.Add("lockstep -\" \x1b[8m\tx", uint8(0))
	f.Fuzz(func(t *testing.T, line string, w uint8) {
		if !utf8.ValidString(line) || strings.ContainsAny(line, "\n\x1b") {
			line = strings.NewReplacer("\n", "", "\x1b", "").Replace(strings.ToValidUTF8(line, "?"))
		}
		lines := Line(line, int(w))
		withoutSpaces := func(s string) string { return strings.ReplaceAll(s, " ", "") }
		_, gutter := gutters(line)
		joined := lines[0]
		for _, next := range lines[1:] {
			joined += strings.TrimPrefix(next, gutter)
		}
		if withoutSpaces(joined) != withoutSpaces(line) {
			t.Errorf("%q became %q", line, lines)
		}
		if cells.Width(line) <= int(w) && len(lines) > 1 {
			t.Errorf("%q fits in %d cells, but became %q", line, w, lines)
		}
	})
}

package cmdline

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestQuote(t *testing.T) {
	for _, c := range []struct{ word, posix, cmd, powerShell string }{
		{`lock.star`, `lock.star`, `lock.star`, `lock.star`},
		{`--set=n.m`, `--set=n.m`, `--set=n.m`, `--set=n.m`},
		{``, `''`, `""`, `""`},
		{`C:\锁\a.star`, `'C:\锁\a.star'`, `C:\锁\a.star`, `C:\锁\a.star`},
		{`1o,2o`, `'1o,2o'`, `"1o,2o"`, `"1o,2o"`},
		{`classes;lib\*`, `'classes;lib\*'`, `"classes;lib\*"`, `"classes;lib\*"`},
		{`-XX:Level=1`, `-XX:Level=1`, `"-XX:Level=1"`, `"-XX:Level=1"`},
		{`-Da.b=c`, `-Da.b=c`, `"-Da.b=c"`, `"-Da.b=c"`},
		{`Ann's (R&D)`, `'Ann'\''s (R&D)'`, `"Ann's (R&D)"`, `"Ann's (R&D)"`},
		{`Ann's $5`, `'Ann'\''s $5'`, `"Ann's $5"`, `'Ann''s $5'`},
		{`“a” ‘b’`, `'“a” ‘b’'`, `"“a” ‘b’"`, `'“a” ‘‘b’’'`},
		{`%OS% & b`, `'%OS% & b'`, `^"^%OS^% ^& b^"`, `"%OS% & b"`},
		{`a\"b`, `'a\"b'`, `^"a\\\^"b^"`, `'a\"b'`},
		{`my dir\`, `'my dir\'`, `"my dir\\"`, `"my dir\"`},
	} {
		for shell, want := range map[Shell]string{POSIX: c.posix, Cmd: c.cmd, PowerShell: c.powerShell} {
			if got := shell.Quote(c.word); got != want {
				t.Errorf("%v quotes %s as %s, want %s", shell, c.word, got, want)
			}
		}
	}
}

func TestJoinForWindowsPowerShell(t *testing.T) {
	for _, c := range []struct {
		words []string
		want  string
	}{
		{[]string{"run", "a b", "$c"}, `run "a b" '$c'`},
		{[]string{"run", "", "$c"}, `run --% "" "$c"`},
		{[]string{"-c", `print("a b")`}, `-c --% "print(\"a b\")"`},
		{[]string{`my dir\`, "x"}, `--% "my dir\\" "x"`},
		{[]string{`"a|b" | c`}, `--% "\"a"|"b\" | c"`},
	} {
		if got := WindowsPowerShell.Join(c.words...); got != c.want {
			t.Errorf("Join(%q) = %s, want %s", c.words, got, c.want)
		}
	}
}

func TestProgram(t *testing.T) {
	for _, c := range []struct {
		shell      Shell
		path, want string
	}{
		{Cmd, `C:\bin\lockstep.exe`, `C:\bin\lockstep.exe`},
		{PowerShell, `.\lockstep.exe`, `.\lockstep.exe`},
		{Cmd, `C:\100% mine\lockstep.exe`, `"C:\100% mine\lockstep.exe"`},
		{PowerShell, `.\lockstep (1).exe`, `& ".\lockstep (1).exe"`},
	} {
		if got := c.shell.Program(c.path); got != c.want {
			t.Errorf("%v runs %s as %s, want %s", c.shell, c.path, got, c.want)
		}
	}
}

func TestOnlyPOSIXAbbreviatesHome(t *testing.T) {
	t.Setenv("HOME", "/home/ann")
	const file = "/home/ann/my locks/$a.star"
	for _, c := range []struct{ got, want string }{
		{POSIX.DisplayPath(file), `~/my\ locks/$a.star`},
		{Cmd.DisplayPath(file), file},
	} {
		if c.got != c.want {
			t.Errorf("got %s, want %s", c.got, c.want)
		}
	}
}

func TestGlob(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"a.star", "B.STAR", "._a.star", "a.star.bak", "[2026]/ann/lock.star", "[2026]/bo/lock.star", "[2026]/cy/notes"} {
		if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, nil, 0o666); err != nil {
			t.Fatal(err)
		}
	}
	for pattern, want := range map[string][]string{
		"*.star":             {"B.STAR", "a.star"},
		"./?.star":           {"B.STAR", "a.star"},
		"._*":                {"._a.star"},
		"[2026]/*/lock.star": {"[2026]/ann/lock.star", "[2026]/bo/lock.star"},
		"*/b?/*":             {"[2026]/bo/lock.star"},
		"[ab]*":              nil,
		"missing/*":          nil,
		"a.star?places=3":    nil,
	} {
		if got := Glob(pattern); !slices.Equal(got, want) {
			t.Errorf("%s matches %q, want %q", pattern, got, want)
		}
	}
}

//go:build platforms

package platforms

import (
	"bufio"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"lockstep/scenarios"
)

// TestWine shares one machine among its cases, because creating a prefix takes longer than most of them.
func TestWine(t *testing.T) {
	m := newMachine(t)
	for _, c := range []struct {
		name string
		test func(*user)
	}{
		{"DoubleClickAndChallenge", doubleClickAndChallenge},
		{"DoubleClickKeepsError", doubleClickKeepsError},
		{"Task", task},
		{"Lesson", lesson},
		{"Exercise", editor},
		{"Language", language},
		{"Ending", ending},
		{"Patterns", patterns},
		{"SQL", sql},
		{"GoLock", goLock},
		{"JavaCommands", javaCommands},
		{"NoProcessSurvives", noProcessSurvives},
		{"LocalServersAreRefused", localServersAreRefused},
		{"ExistingServer", existingServer},
		{"BusyPort", busyPort},
	} {
		t.Run(c.name, func(t *testing.T) { c.test(m.newUser(t)) })
	}
}

func language(u *user) {
	for locale, want := range map[string]string{"zh_CN": "羊群效应", "zh_TW": "herd effect", "en_US": "herd effect"} {
		u.locale = []string{"LC_ALL=" + locale + ".UTF-8"}
		u.expect(u.typed("explorer.exe %LOCKSTEP%"), 0, want) // without a terminal, it lists the lessons
	}
}

func exercise(t *testing.T, lesson string) *scenarios.Plan {
	s, err := scenarios.Lesson(lesson)
	check(t, err)
	p, err := s.Bind(nil)
	check(t, err)
	return p
}

func patterns(u *user) {
	p := exercise(u.T, "sorted-by-name")
	u.write("ann.star", strings.ReplaceAll(p.Exercise.Solution.Inlined(), "\n", "\r\n"))
	u.write("Bo Li.STAR", p.Starter())
	u.write("class [1]/cy/lock.star", p.Exercise.Solution.Inlined())
	u.expect(u.typed("%LOCKSTEP% check --exercise sorted-by-name *.star"), 1, "RIGHT        ann.star", "WRONG        Bo Li.STAR")
	u.expect(u.typed(`%LOCKSTEP% check --exercise sorted-by-name "class [1]\*\lock.star"`), 0, `RIGHT        class [1]\cy\lock.star`)
	u.expect(u.typed(`%LOCKSTEP% check --exercise sorted-by-name answers\*.star`), 2, `no file matches answers\*.star`)
}

// sql runs SQLite, which manages its memory differently on Windows.
func sql(u *user) { u.expect(u.run("run", "table"), 0, "expectations passed") }

func goLock(u *user) {
	u.expect(u.typed("%LOCKSTEP% new --for go"), 0, "In cmd.exe:", "In PowerShell:\n  & \"C:", " check -- go run ./lockcheck")
	crossCompile(u.T, u.dir, "./lockcheck", "correct.exe") // the machine has no Go of its own
	u.expect(u.run("check", "--", "correct.exe"), 2, `write .\correct.exe`)
	u.expect(u.typed(`%LOCKSTEP% check --runs 20 -- .\correct.exe`), 0, "20 schedules")

	example, err := os.ReadFile(filepath.Join(u.dir, "lockcheck", "example.go"))
	check(u.T, err)
	u.write("lockcheck/example.go", strings.Replace(string(example), "position == 0", "position <= 1", 1))
	crossCompile(u.T, u.dir, "./lockcheck", "faulty lock.exe")
	out := u.expect(u.typed(`%LOCKSTEP% check --runs 5 -- ".\faulty lock.exe"`), 1, "FAIL", "acquired the lock while", "example.go:")
	replay := regexp.MustCompile(`(?m)^ +(.* check --schedule .*)$`).FindStringSubmatch(out)
	if replay == nil {
		u.Fatal("the report has no command that replays the finding")
	}
	u.expect(u.typed(replay[1]), 1, "acquired the lock while")
}

// javaCommands checks that javac receives the arguments that the printed command intends.
func javaCommands(u *user) {
	const jars = `C:\R&D jars\*`
	out := u.expect(u.typed(`set "CLASSPATH=`+jars+`"`, "%LOCKSTEP% new --for java"), 0)
	want := []string{"-Xprefer:source", "-cp", "classes;" + jars, "-sourcepath", ".", "-d", "classes", "*.java"}
	u.expect(u.typed(regexp.MustCompile(`javac .*`).FindString(out)), 0, fmt.Sprintf("%q", want))
}

func localServersAreRefused(u *user) {
	for _, command := range []string{
		"run queue --on real",
		"run redis-lock --on real",
		"run queue --on ensemble:3",
		"shell --on real",
		"verify",
		"ensemble start",
		"ensemble start --detach",
		"ensemble status",
		"ensemble stop",
		"ctl crash leader --name mine",
	} {
		const want = "lockstep: cannot start local servers on Windows; use --on zk://host:port, or WSL"
		if out := u.expect(u.run(strings.Fields(command)...), 3); strings.TrimSpace(out) != want {
			u.Errorf("%s: the output is not just %q", command, want)
		}
	}
}

// existingServer follows the advice to use --on zk://, with Lockstep's own test server.
func existingServer(u *user) {
	server := u.run("serve", "--listen", "127.0.0.1:0")
	out, err := server.StdoutPipe()
	check(u.T, err)
	check(u.T, server.Start())
	u.Cleanup(func() { server.Wait() }) // the end of the test kills it
	address, err := bufio.NewReader(out).ReadString('\n')
	check(u.T, err)
	address = strings.TrimSpace(address)
	u.expect(u.run("run", "queue", "--on", "zk://"+address), 0, "expectations passed")
	u.expect(u.run("ctl", "crash", "server", "--server", address), 0)
}

func busyPort(u *user) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	check(u.T, err)
	defer l.Close()
	u.expect(u.run("serve", "--listen", l.Addr().String()), 3, "use --listen 127.0.0.1:0")
	u.expect(u.run("check", "--listen", l.Addr().String(), "--", "javac.exe"), 2, "the port is in use")
}

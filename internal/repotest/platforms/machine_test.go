//go:build platforms

package platforms

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"lockstep/internal/repotest/tier"
)

// oldestWine is the first major version that is known to run Go programs. Wine 8 lacks a library that they load.
const oldestWine = 10

// A machine is a temporary Wine prefix with Lockstep in a folder that is not on the PATH, as after a download.
type machine struct {
	env      []string
	prefix   string
	lockstep string // Unix path of the program
	standins string // Unix path of the directory with the roles of testdata/standin, which is on the PATH
}

func newMachine(t *testing.T) *machine {
	tier.Need(t, fmt.Sprint("Wine ", oldestWine, " or later"), checkWine())
	prefix := t.TempDir()
	m := &machine{
		prefix:   prefix,
		lockstep: filepath.Join(prefix, "drive_c", "Ann's downloads (1)", "lockstep.exe"),
		standins: filepath.Join(prefix, "drive_c", "standins"),
		env: []string{
			"PATH=" + os.Getenv("PATH"),
			"HOME=" + t.TempDir(),
			"LC_ALL=C.UTF-8",
			"TERM=xterm",
			"WINEPREFIX=" + prefix,
			`WINEPATH=C:\standins`,
			"WINEDEBUG=-all",
			"WINEDLLOVERRIDES=mscoree,mshtml,winemenubuilder.exe=", // no downloads of .NET or Gecko, and no desktop menus
		},
	}
	// The builds come before the server, because they can take longer than an idle server stays up.
	built := map[string]string{}
	for pkg, file := range map[string]string{"lockstep/cmd/lockstep": m.lockstep, "./testdata/standin": m.standin("explorer")} {
		built[file] = filepath.Join(t.TempDir(), filepath.Base(file))
		crossCompile(t, ".", pkg, built[file])
	}
	// The server and the services start now, or they would inherit the pipes of a test's command and keep them open.
	t.Cleanup(func() {
		if err := errors.Join(m.runTool("wineserver", "--kill"), m.runTool("wineserver", "--wait")); err != nil {
			t.Errorf("stopping the server of %s: %v", prefix, err)
		}
	})
	if err := errors.Join(m.runTool("wineserver", "--persistent=600"), m.runTool("wine", "wineboot", "--init")); err != nil {
		t.Fatal("creating the prefix: ", err)
	}
	for file, program := range built {
		check(t, os.MkdirAll(filepath.Dir(file), 0o777))
		check(t, os.Rename(program, file))
	}
	for _, role := range []string{"linger", "javac"} {
		check(t, os.Link(m.standin("explorer"), m.standin(role)))
	}
	return m
}

func checkWine() error {
	out, err := exec.Command("wine", "--version").Output()
	if err != nil {
		return err
	}
	var major int
	if _, err := fmt.Sscanf(string(out), "wine-%d", &major); err != nil || major < oldestWine {
		return fmt.Errorf("found %s", strings.TrimSpace(string(out)))
	}
	return nil
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func crossCompile(t *testing.T, dir, pkg, output string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "go", "build", "-o", output, pkg)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "GOOS=windows", "CGO_ENABLED=0")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("building %s: %v\n%s", pkg, err, out)
	}
}

func (m *machine) runTool(name string, args ...string) error {
	cmd := exec.Command(name, args...)
	cmd.Env = m.env
	return cmd.Run()
}

func (m *machine) standin(role string) string { return filepath.Join(m.standins, role+".exe") }

// windowsPath returns the name that Windows programs use for a file on drive C.
func (m *machine) windowsPath(file string) string {
	return "C:" + strings.ReplaceAll(strings.TrimPrefix(file, filepath.Join(m.prefix, "drive_c")), "/", `\`)
}

// A user works in a new folder, and has no progress.
type user struct {
	*testing.T
	*machine
	dir    string   // Unix path of the current directory, which is also APPDATA
	locale []string // variables that select the language of Wine
}

func (m *machine) newUser(t *testing.T) *user {
	dir, err := os.MkdirTemp(filepath.Join(m.prefix, "drive_c"), "Ann Lee ")
	check(t, err)
	return &user{T: t, machine: m, dir: dir}
}

func (u *user) write(name, text string) {
	u.Helper()
	path := filepath.Join(u.dir, name)
	check(u.T, os.MkdirAll(filepath.Dir(path), 0o777))
	check(u.T, os.WriteFile(path, []byte(text), 0o666))
}

// command returns a command that runs a Windows program.
func (u *user) command(args ...string) *exec.Cmd {
	cmd := exec.CommandContext(u.Context(), "wine", args...)
	cmd.Dir = u.dir
	cmd.Env = append(append(cmd.Env, u.env...), u.locale...)
	cmd.WaitDelay = time.Second // a surviving child must fail the test instead of blocking it
	return cmd
}

// typed returns a command that runs lines in cmd.exe. As on Windows, no variable names the locale. The variable LOCKSTEP is
// the quoted path of the program.
func (u *user) typed(lines ...string) *exec.Cmd {
	setup := []string{
		"@echo off",
		"set LC_ALL=",
		`set "APPDATA=` + u.windowsPath(u.dir) + `"`,
		`set LOCKSTEP="` + u.windowsPath(u.lockstep) + `"`,
	}
	u.write("typed.bat", strings.Join(append(setup, lines...), "\r\n")+"\r\n")
	return u.command("cmd", "/c", "typed.bat")
}

// expect runs a command, which must exit with the given status and print each of the texts. It returns the output.
func (u *user) expect(cmd *exec.Cmd, status int, texts ...string) string {
	u.Helper()
	out, err := cmd.CombinedOutput()
	u.Logf("%q\n%s", cmd.Args[1:], out)
	if cmd.ProcessState.ExitCode() != status {
		u.Fatalf("got %v, want exit status %d", err, status)
	}
	for _, text := range texts {
		if !strings.Contains(string(out), text) {
			u.Errorf("the output lacks %q", text)
		}
	}
	return string(out)
}

// run returns a command that runs Lockstep without a shell.
func (u *user) run(args ...string) *exec.Cmd {
	return u.command(append([]string{u.lockstep}, args...)...)
}

// deadline returns a time shortly before the test binary would panic, so that a test that is stuck can still clean up.
func deadline(t *testing.T) time.Time {
	if end, ok := t.Deadline(); ok {
		return end.Add(-20 * time.Second)
	}
	return time.Now().Add(time.Hour)
}

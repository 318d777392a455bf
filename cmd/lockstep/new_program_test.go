//go:build unix

package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"lockstep/internal/program"
	"lockstep/internal/program/scaffold"
	"lockstep/internal/repotest/tier"
)

// A project is a directory in which a user has run "lockstep new --for", and then the printed command's build steps.
type project struct {
	t       *testing.T
	dir     string
	flags   string // of the printed check
	command string
	marks   map[string]string // positions by comment, such as "@ create /job"
}

// mavenSettings makes Maven read only Debian's repository, and write only to the project.
const mavenSettings = `<settings><localRepository>%s/repository</localRepository><mirrors>
<mirror><id>debian</id><mirrorOf>*</mirrorOf><url>file:///usr/share/maven-repo</url></mirror></mirrors></settings>`

// pinnedDependencyPlugin selects the version of the dependency plugin that Debian 13 has.
const pinnedDependencyPlugin = `<build><pluginManagement><plugins><plugin>
<artifactId>maven-dependency-plugin</artifactId><version>3.8.1</version>
</plugin></plugins></pluginManagement></build>`

// withDebianPlugins adapts a POM to the installed Maven. In Debian 12, Maven 3.8 finds the dependency plugin by itself.
// In Debian 13, Maven 3.9 does not find it in Debian's repository unless the POM names its version.
func withDebianPlugins(t *testing.T, pom string) string {
	version, err := exec.Command("mvn", "--version").Output()
	if err != nil {
		t.Fatalf("mvn --version: %v", err)
	}
	if strings.Contains(string(version), "Apache Maven 3.8.") {
		return pom
	}
	_, err = os.Stat("/usr/share/maven-repo/org/apache/maven/plugins/maven-dependency-plugin/3.8.1")
	tier.Need(t, "the Maven of Debian 12 or 13", err)
	return strings.Replace(pom, "</project>", pinnedDependencyPlugin+"</project>", 1)
}

// newProject runs "lockstep new" with the given flags. The files in testdata/projects/name, if any, replace the example.
func newProject(t *testing.T, name, flags string) *project {
	p := &project{t: t, dir: t.TempDir(), marks: map[string]string{}}
	source := filepath.Join("testdata", "projects", name)
	switch {
	case strings.Contains(flags, "python"):
		tier.Need(t, "kazoo", exec.Command("/usr/bin/python3", "-c", "import kazoo").Run())
	case strings.Contains(flags, "java"):
		tier.Need(t, "a JDK and the ZooKeeper client", exec.Command("sh", "-c", "command -v javac && ls /usr/share/java/zookeeper.jar").Run())
	}
	if pom, err := os.ReadFile(filepath.Join(source, "pom.xml")); err == nil {
		tier.Need(t, "Maven and its plugins", exec.Command("sh", "-c", "command -v mvn && ls /usr/share/maven-repo/org/apache/maven/plugins/maven-dependency-plugin").Run())
		p.write("pom.xml", withDebianPlugins(t, string(pom)))
		p.write("settings.xml", fmt.Sprintf(mavenSettings, p.dir))
		p.write(".mvn/maven.config", "--settings=settings.xml\n--offline\n-Daether.offline.protocols=file\n")
		p.write(".mvn/jvm.config", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC")
	}
	printed := regexp.MustCompile(`(?m)^  (?:(.*) && )?\S.*? check (.*)-- (.*)$`).FindStringSubmatch(p.run(0, "lockstep new "+flags))
	if printed == nil {
		t.Fatal("lockstep new printed no command")
	}
	p.flags, p.command = printed[2], printed[3]
	if name != "" {
		p.copyFiles(os.DirFS(source))
	}
	p.run(0, printed[1])
	return p
}

func (p *project) write(name, text string) {
	path := filepath.Join(p.dir, name)
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		p.t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
		p.t.Fatal(err)
	}
}

func (p *project) copyFiles(files fs.FS) {
	mark := regexp.MustCompile(`[@?] \w+( /\w*)?`)
	err := fs.WalkDir(files, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || path == "pom.xml" { // newProject has written the POM
			return err
		}
		text, err := fs.ReadFile(files, path)
		p.write(path, string(text))
		for i, line := range strings.Split(string(text), "\n") {
			for _, m := range mark.FindAllString(line, -1) {
				p.marks[m] = fmt.Sprintf("%s:%d", entry.Name(), i+1)
			}
		}
		return err
	})
	if err != nil {
		p.t.Fatal(err)
	}
}

// run runs a shell command that must exit with the given status, and returns its standard output.
func (p *project) run(status int, command string) string {
	p.t.Helper()
	var stderr strings.Builder
	cmd := exec.CommandContext(p.t.Context(), "sh", "-c", command)
	cmd.Dir, cmd.Stderr = p.dir, &stderr
	out, err := cmd.Output()
	if cmd.ProcessState.ExitCode() != status {
		p.t.Fatalf("%s: got %v, want exit status %d\n%s%s", command, err, status, out, &stderr)
	}
	p.t.Logf("%s\n%s", command, out)
	return string(out)
}

// TestSourceLocations requires every line that a lock marks with "@", allows those marked with "?", and allows no other.
func TestSourceLocations(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	kinds := map[string][]string{"stuck": {"blocked", "thread"}, "error": {"error", "cause"}, "exit": {"exit"}}
	for _, c := range []struct{ name, language, endings, schedule string }{
		{"python", "python", "stuck error exit", "1o,2o,1a,1s,2a,2s,2s"},
		{"curator", "java", "stuck error", "1o,2o,1a,1s,2a,2s,2s,2s,2s"},
		{"go", "go", "stuck exit", "1o,2o,1a,1s,2a,2s,2s"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			p := newProject(t, c.name, "--for "+c.language)
			if c.language == "go" {
				p.run(0, p.command) // compile now, because the short patience also limits the time to start
			}
			seen := map[string]bool{}
			compare := func(mark string, frames []program.Frame) {
				seen[mark] = true
				if got := filepath.Base(frames[0].String()); got != p.marks["@ "+mark] && got != p.marks["? "+mark] {
					t.Errorf("%s is reported at %s, want %q", mark, got, p.marks["@ "+mark])
				}
				for _, f := range frames {
					if !regexp.MustCompile(`^(JobLock\.java|lock_check\.py|(site-packages/)?locks/\w+\.(py|go))$`).MatchString(f.File) {
						t.Errorf("the stack of %s includes %s in %s", mark, f.Function, f)
					}
				}
			}
			for ending := range strings.FieldsSeq(c.endings) {
				out := p.run(1, "ENDING="+ending+" lockstep check --format json --patience 3s --schedule "+c.schedule+" -- "+p.command)
				var report struct{ Source program.Source }
				if err := json.Unmarshal([]byte(out), &report); err != nil {
					t.Fatal(err)
				}
				for _, q := range report.Source.Requests {
					words := strings.Fields(q.Request)
					compare(strings.Replace(words[0], "getData", "get", 1)+" /"+strings.TrimPrefix(words[1], "/"), q.Frames)
				}
				var got []string
				for _, s := range report.Source.Stacks {
					compare(s.Kind, s.Frames)
					got = append(got, s.Kind)
				}
				if fmt.Sprint(got) != fmt.Sprint(kinds[ending]) {
					t.Errorf("%s: got the stacks %v, want %v", ending, got, kinds[ending])
				}
			}
			for mark := range p.marks {
				if mark[0] == '@' && !seen[mark[2:]] {
					t.Errorf("%s is not reported", mark[2:])
				}
			}
		})
	}
}

func TestMavenWithPlainClient(t *testing.T) {
	t.Parallel()
	p := newProject(t, "plain", "--for java")
	out := p.run(1, "lockstep check --schedule 1o,2o,1a,1s,2a,2s,2w,1r -- "+p.command)
	for _, want := range []string{`c2 → zk  create .* +BoolLock.java:17\n`, `prints.*the job is taken`, `\n +BoolLock.java:26  com.acme.BoolLock.unlock\n +LockCheck.java:5 `} {
		if !regexp.MustCompile(want).MatchString(out) {
			t.Errorf("the report does not match %q", want)
		}
	}
}

func TestBlankLocks(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, language := range scaffold.Languages {
		t.Run(language, func(t *testing.T) {
			t.Parallel()
			p := newProject(t, "", "--blank --for "+language)
			if p.flags != "--all-faults " {
				t.Errorf("the printed command has the flags %q, want --all-faults", p.flags)
			}
			out := p.run(1, "lockstep check --schedule 1o,2o,1a,2a -- "+p.command)
			if !strings.Contains(out, "c2 acquired the lock while c1 still held it") {
				t.Error("the finding is not that two clients hold the lock")
			}
			if !strings.Contains(out, "No acquire in this run sent a request") || strings.Contains(out, "earlier call") {
				t.Errorf("the cause is not that acquire is empty:\n%s", out)
			}
		})
	}
}

// TestJavaAcquireForms checks that every way to pass acquire compiles, and that false is a timeout.
func TestJavaAcquireForms(t *testing.T) {
	t.Parallel()
	p := newProject(t, "forms", "--for java")
	cmd := exec.CommandContext(t.Context(), "java", "-cp", filepath.Join(p.dir, "classes"), "Forms")
	in, _ := cmd.StdinPipe()
	out, _ := cmd.StdoutPipe()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	defer cmd.Wait()
	defer in.Close()
	answers := bufio.NewScanner(out)
	answers.Scan() // the announcements of "where" and "holds"
	answers.Scan()
	source, _ := os.ReadFile(filepath.Join(p.dir, "Forms.java"))
	for _, m := range append(regexp.MustCompile(`case "(.*?)"`).FindAllStringSubmatch(string(source), -1), []string{"", "throws"}) {
		form, want := m[1], "ok"
		if strings.HasPrefix(form, "false") {
			want = "timeout"
		} else if form == "throws" {
			want = "error java.io.IOException: no route"
		}
		fmt.Fprintf(in, "1 open %s\n1 acquire\n", form)
		answers.Scan()
		answers.Scan()
		if answers.Text() != "@lockstep 1 "+want {
			t.Errorf("%s: got %q, want %s", form, answers.Text(), want)
		}
	}
}

// versionProbe is a lock that excludes nobody, and prints whether the server lets it look at an unreadable znode.
const versionProbe = `
import sys
from kazoo.client import KazooClient
from kazoo.exceptions import NoAuthError
from kazoo.security import make_acl

for line in sys.stdin:
    client, call, *arguments = line.split()
    if call == "open":
        zk = KazooClient(arguments[0])
        zk.start()
        path = zk.create("/secret", acl=[make_acl("world", "anyone", write=True)], sequence=True)
        try:
            zk.exists(path)
            answer = "allowed"
        except NoAuthError:
            answer = "refused"
        with open("exists.txt", "w") as f:
            f.write(answer)
    print("@lockstep", client, "ok", flush=True)
`

func TestCheckSelectsZooKeeperVersion(t *testing.T) {
	t.Parallel()
	p := newProject(t, "", "--blank --for python")
	p.write("probe.py", versionProbe)
	for flag, want := range map[string]string{"": "allowed", "--zookeeper 3.9 ": "refused"} {
		out := p.run(1, "lockstep check --schedule 1o,2o,1a,2a "+flag+"-- /usr/bin/python3 probe.py")
		if got := p.run(0, "cat exists.txt"); got != want {
			t.Errorf("%q: exists was %s, want %s", flag, got, want)
		}
		if !strings.Contains(out, flag+"-- /usr/bin/python3") {
			t.Errorf("the command that replays the finding lacks %q", flag)
		}
	}
}

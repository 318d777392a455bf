package scaffold

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"lockstep/internal/text/cmdline"
	"lockstep/internal/zookeeper/zkhome"
)

// quickStart makes the JVM start sooner, by leaving out its optimizing compiler.
const quickStart = "-XX:TieredStopAtLevel=1"

// pathList joins the entries of a class path or source path.
func pathList(entries ...string) string {
	if cmdline.Current().OnWindows() {
		return strings.Join(entries, ";")
	}
	return strings.Join(entries, ":")
}

func (s *Scaffold) useJavac() {
	classes, sources := pathList("classes", JavaLibraries()), javaSourcePath()
	// The source path misses a copied file that still declares its package, so the command names every file. Without
	// -Xprefer, javac would miss an edit to a class that only an unchanged class uses.
	s.Build = func(shell cmdline.Shell) []string {
		return []string{shell.Join("javac", "-Xprefer:source", "-cp", classes, "-sourcepath", sources, "-d", "classes") + " *.java"}
	}
	s.Command = []string{"java", quickStart, "-cp", classes, "LockCheck"}
}

// useMaven takes the class path from the build. The checked command reads it from a file, which keeps short the commands
// that a report prints.
func (s *Scaffold) useMaven() {
	maven := "mvn"
	if _, err := exec.LookPath("./mvnw"); err == nil {
		maven = "./mvnw"
	}
	const list = "target/lockstep/classpath"
	const classes = `"target/lockstep:target/classes:$(cat ` + list + `)"`
	s.Build = func(cmdline.Shell) []string {
		return []string{
			maven + " -q compile dependency:build-classpath -Dmdep.outputFile=" + list,
			"javac -cp " + classes + " -d target/lockstep *.java",
		}
	}
	s.Command = []string{"sh", "-c", "exec java " + quickStart + " -cp " + classes + " LockCheck"}
}

// useMavenOnWindows lets Maven copy the libraries, because cmd.exe cannot insert a file into a command. The build starts
// with "clean", or the copy of a library's former version would stay on the class path.
func (s *Scaffold) useMavenOnWindows() {
	maven := "mvn"
	if _, err := os.Stat("mvnw.cmd"); err == nil {
		maven = `.\mvnw.cmd`
	}
	classes := pathList("target/lockstep", "target/classes", "target/dependency/*")
	s.Build = func(shell cmdline.Shell) []string {
		return []string{
			maven + " -q clean compile dependency:copy-dependencies",
			shell.Join("javac", "-cp", classes, "-d", "target/lockstep") + " *.java",
		}
	}
	s.Command = []string{"java", quickStart, "-cp", classes, "LockCheck"}
}

// javaSourcePath returns the current directory and the source directory of a project in it.
func javaSourcePath() string {
	for _, dir := range []string{filepath.Join("src", "main", "java"), "src"} {
		if info, err := os.Stat(dir); err == nil && info.IsDir() {
			return pathList(".", dir)
		}
	}
	return "."
}

// JavaLibraries returns a class path that should contain the ZooKeeper client.
func JavaLibraries() string {
	if path := os.Getenv("CLASSPATH"); path != "" {
		return path
	}
	for _, home := range zkhome.Candidates() {
		if release := zkhome.Release(home); release != "" {
			return filepath.Join(release, "lib", "*")
		}
		if jars := debianJars(); home == zkhome.Debian && jars != nil {
			return pathList(jars...)
		}
	}
	return filepath.Join(os.Getenv("ZOOKEEPER_HOME"), "lib", "*")
}

// debianJars returns the jars of Debian's ZooKeeper client, or nil if one is missing.
func debianJars() (jars []string) {
	for _, name := range []string{"zookeeper", "zookeeper-jute", "slf4j-api", "slf4j-simple"} {
		jar := "/usr/share/java/" + name + ".jar"
		if _, err := os.Stat(jar); err != nil {
			return nil
		}
		jars = append(jars, jar)
	}
	return jars
}

package program

import (
	"embed"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"lockstep/mistake"
)

// templates has a directory for each language. The suffix .txt hides a file from the go command.
//
//go:embed templates
var templates embed.FS

// Languages lists the languages that have a scaffold.
var Languages = []string{"java", "python", "go"}

// A Scaffold is an adapter and an example lock.
type Scaffold struct {
	Files   map[string]string // contents by path
	Main    string            // the file that the user edits
	Build   []string          // command that compiles the files, or nil
	Sources string            // shell pattern that follows Build
	Command []string          // command to check
}

// NewScaffold returns the scaffold for a language. It is adapted to the current directory and the installed libraries.
func NewScaffold(language string) (*Scaffold, error) {
	s := &Scaffold{Files: map[string]string{}}
	inModule := false
	switch language {
	case "java":
		classes := "classes" + string(filepath.ListSeparator) + javaLibraries()
		s.Main, s.Build = "LockCheck.java", []string{"javac", "-cp", classes, "-sourcepath", javaSourcePath(), "-d", "classes"}
		s.Sources = "*.java" // the source path misses a copied file that still declares its package
		s.Command = []string{"java", "-XX:TieredStopAtLevel=1", "-cp", classes, "LockCheck"}
	case "python":
		s.Main = "lock_check.py"
		s.Command = []string{python(), s.Main}
	case "go":
		s.Main, s.Command = "lockcheck/main.go", []string{"go", "run", "./lockcheck"}
		module, _ := exec.Command("go", "env", "GOMOD").Output() // without Go, there is no module
		inModule = strings.HasSuffix(strings.TrimSpace(string(module)), "go.mod")
	default:
		return nil, fmt.Errorf("expected %s", mistake.Either(Languages))
	}
	root := "templates/" + language
	return s, fs.WalkDir(templates, root, func(path string, entry fs.DirEntry, err error) error {
		name := strings.TrimSuffix(strings.TrimPrefix(path, root+"/"), ".txt")
		if err != nil || entry.IsDir() || inModule && (name == "go.mod" || name == "go.sum") {
			return err
		}
		text, err := templates.ReadFile(path)
		s.Files[name] = string(text)
		return err
	})
}

// javaSourcePath returns the current directory and the source directory of a project in it.
func javaSourcePath() string {
	for _, dir := range []string{filepath.Join("src", "main", "java"), "src"} {
		if info, err := os.Stat(dir); err == nil && info.IsDir() {
			return "." + string(filepath.ListSeparator) + dir
		}
	}
	return "."
}

// javaLibraries returns a class path that should contain the ZooKeeper client.
func javaLibraries() string {
	if path := os.Getenv("CLASSPATH"); path != "" {
		return path
	}
	if home := os.Getenv("ZOOKEEPER_HOME"); home != "" {
		return filepath.Join(home, "lib", "*")
	}
	var jars []string
	for _, name := range []string{"zookeeper", "zookeeper-jute", "slf4j-api", "slf4j-nop"} {
		jar := "/usr/share/java/" + name + ".jar" // Debian's location
		if _, err := os.Stat(jar); err != nil {
			return "lib/*"
		}
		jars = append(jars, jar)
	}
	return strings.Join(jars, string(filepath.ListSeparator))
}

// python returns an interpreter that has kazoo, if there is one.
func python() string {
	for _, name := range []string{"python3", "/usr/bin/python3"} {
		if exec.Command(name, "-c", "import kazoo").Run() == nil {
			return name
		}
	}
	return "python3"
}

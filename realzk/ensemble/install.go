package ensemble

import (
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"

	"lockstep/internal/zookeeper/zkhome"
)

// Install describes an installation of Java and ZooKeeper.
type Install struct {
	Java      string   // path of the java executable
	Classpath []string // paths of the jars
}

const installHint = "On Debian or Ubuntu, run: apt install default-jre-headless libzookeeper-java. With Homebrew, run: brew install zookeeper. " +
	"Otherwise, install Java, unpack a -bin archive from zookeeper.apache.org and set ZOOKEEPER_HOME to its directory"

// Find locates ZooKeeper (ZOOKEEPER_HOME, or a Homebrew or Debian package) and Java (JAVA_HOME,
// Homebrew's OpenJDK, or PATH). The error explains what to install.
func Find() (Install, error) {
	java, err := findJava()
	if err != nil {
		return Install{}, err
	}
	classpath, err := findJars()
	if err != nil {
		return Install{}, err
	}
	return Install{java, classpath}, nil
}

func findJava() (string, error) {
	if home := os.Getenv("JAVA_HOME"); home != "" {
		java, err := filepath.Abs(filepath.Join(home, "bin", "java"))
		if err != nil {
			return "", err
		}
		if _, err := exec.LookPath(java); err != nil {
			return "", fmt.Errorf("JAVA_HOME is %s, but %s cannot be run. Correct or unset it", home, java)
		}
		return java, nil
	}
	// Try Homebrew's OpenJDK before PATH. Homebrew does not add it to PATH, and the java that macOS provides there is
	// only a stub.
	for _, home := range zkhome.Candidates() {
		if java, err := exec.LookPath(zkhome.HomebrewJava(home)); err == nil {
			return java, nil
		}
	}
	java, err := exec.LookPath("java")
	if err != nil {
		return "", fmt.Errorf("java was not found in PATH. %s", installHint)
	}
	return java, nil
}

func findJars() ([]string, error) {
	for _, home := range zkhome.Candidates() {
		if classpath := classpathIn(home); classpath != nil {
			return classpath, nil
		}
	}
	if home := os.Getenv("ZOOKEEPER_HOME"); home != "" {
		return nil, fmt.Errorf("ZOOKEEPER_HOME is %s, but it contains no lib/zookeeper-*.jar. %s", home, homeAdvice(home))
	}
	return nil, fmt.Errorf("ZooKeeper was not found. %s", installHint)
}

// homeAdvice says how to correct a value of ZOOKEEPER_HOME that is not an installation.
func homeAdvice(home string) string {
	const takeBinary = "Download apache-zookeeper-VERSION-bin.tar.gz, with -bin in its name, unpack it and set ZOOKEEPER_HOME to that directory"
	if zkhome.IsSource(home) {
		return "It holds ZooKeeper's source code. " + takeBinary
	}
	if release := zkhome.NearbyRelease(home); release != "" {
		return "Set it to " + release
	}
	return "It must be an installation of ZooKeeper 3.5 or later. " + takeBinary
}

// classpathIn returns the classpath of the ZooKeeper installation in home, which may be an unpacked release, a Homebrew
// keg or Debian's package. It returns nil if there is none.
func classpathIn(home string) []string {
	glob := func(dir, pattern string) []string {
		names, _ := fs.Glob(os.DirFS(dir), pattern) // the patterns are valid
		for i := range names {
			names[i] = filepath.Join(dir, names[i])
		}
		return names
	}
	if dir := zkhome.Release(home); dir != "" {
		return glob(dir, "lib/*.jar")
	}
	// Debian keeps jars in /usr/share/java. The manifest of zookeeper.jar names all dependencies except a logger, so
	// add one.
	shared := filepath.Join(home, "..", "java")
	if server := glob(shared, "zookeeper.jar"); server != nil && filepath.Base(home) == "zookeeper" {
		return append(server, glob(shared, "slf4j-simple.jar")...)
	}
	return nil
}

package ensemble

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// touch creates empty executable files in a new temporary directory, and returns the directory.
func touch(t *testing.T, names ...string) string {
	t.Helper()
	dir := t.TempDir()
	for _, name := range names {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, nil, 0o700); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestFindInRelease(t *testing.T) {
	java := touch(t, "bin/java")
	release := touch(t, "lib/zookeeper-3.9.3.jar", "lib/zookeeper-jute-3.9.3.jar", "lib/README")
	t.Setenv("JAVA_HOME", java)
	t.Setenv("ZOOKEEPER_HOME", release)
	got, err := Find()
	if err != nil {
		t.Fatal(err)
	}
	if want := filepath.Join(java, "bin/java"); got.Java != want {
		t.Errorf("Java is %s, want %s", got.Java, want)
	}
	want := []string{
		filepath.Join(release, "lib/zookeeper-3.9.3.jar"),
		filepath.Join(release, "lib/zookeeper-jute-3.9.3.jar"),
	}
	if !slices.Equal(got.Classpath, want) {
		t.Errorf("the classpath is %q, want %q", got.Classpath, want)
	}
}

// Java runs in another directory, so Find must return absolute paths.
func TestFindResolvesRelativeHomes(t *testing.T) {
	home := touch(t, "bin/java", "lib/zookeeper-3.9.3.jar")
	t.Chdir(filepath.Dir(home))
	t.Setenv("JAVA_HOME", filepath.Base(home))
	t.Setenv("ZOOKEEPER_HOME", filepath.Base(home))
	got, err := Find()
	if err != nil {
		t.Fatal(err)
	}
	if want := filepath.Join(home, "bin/java"); got.Java != want {
		t.Errorf("Java is %s, want %s", got.Java, want)
	}
	if want := []string{filepath.Join(home, "lib/zookeeper-3.9.3.jar")}; !slices.Equal(got.Classpath, want) {
		t.Errorf("the classpath is %q, want %q", got.Classpath, want)
	}
}

func TestFindReportsMissingComponent(t *testing.T) {
	java, empty := touch(t, "bin/java"), t.TempDir()
	source := touch(t, "pom.xml", "zookeeper-server/pom.xml", "bin/zkServer.sh")
	downloads := touch(t, "zk/lib/zookeeper-3.9.3.jar", "zk/bin/zkServer.sh")
	release := filepath.Join(downloads, "zk")
	for _, c := range []struct {
		name                          string
		javaHome, path, zookeeperHome string
		want                          []string // substrings of the error
	}{
		{"no Java", "", empty, empty, []string{"java was not found in PATH", "default-jre-headless"}},
		{"wrong JAVA_HOME", empty, empty, "", []string{"JAVA_HOME is " + empty, "bin/java cannot be run"}},
		{"wrong ZOOKEEPER_HOME", java, empty, empty, []string{"ZOOKEEPER_HOME is " + empty, "no lib/zookeeper-*.jar", "-bin.tar.gz"}},
		{"source archive", java, empty, source, []string{"source code", "-bin.tar.gz"}},
		{"parent of a release", java, empty, downloads, []string{"Set it to " + release}},
		{"bin directory", java, empty, filepath.Join(release, "bin"), []string{"Set it to " + release}},
		{"start script", java, empty, filepath.Join(release, "bin/zkServer.sh"), []string{"Set it to " + release}},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Setenv("JAVA_HOME", c.javaHome)
			t.Setenv("PATH", c.path)
			t.Setenv("ZOOKEEPER_HOME", c.zookeeperHome)
			_, err := Find()
			for _, part := range c.want {
				if err == nil || !strings.Contains(err.Error(), part) {
					t.Errorf("error %v, want it to contain %q", err, part)
				}
			}
		})
	}
}

func TestFindInPackageLayouts(t *testing.T) {
	const brewJar, debianJar = "opt/zookeeper/libexec/lib/zookeeper-3.9.2.jar", "share/java/zookeeper.jar"
	const kegJar = "Cellar/zookeeper/3.9.2/libexec/lib/zookeeper-3.9.2.jar"
	root := touch(t, brewJar, kegJar, debianJar, "opt/openjdk/bin/java", "bin/java")
	for _, c := range []struct{ variable, dir, jar, java string }{
		{"HOMEBREW_PREFIX", "", brewJar, "opt/openjdk/bin/java"},
		{"ZOOKEEPER_HOME", "opt/zookeeper", brewJar, "opt/openjdk/bin/java"},
		{"ZOOKEEPER_HOME", "opt/zookeeper/libexec", brewJar, "opt/openjdk/bin/java"},
		{"ZOOKEEPER_HOME", "Cellar/zookeeper/3.9.2", kegJar, "opt/openjdk/bin/java"},
		{"ZOOKEEPER_HOME", "Cellar/zookeeper/3.9.2/libexec", kegJar, "opt/openjdk/bin/java"},
		{"ZOOKEEPER_HOME", "share/zookeeper", debianJar, "bin/java"},
	} {
		t.Setenv("JAVA_HOME", "")
		t.Setenv("ZOOKEEPER_HOME", "")
		t.Setenv("PATH", filepath.Join(root, "bin"))
		t.Setenv(c.variable, filepath.Join(root, c.dir))
		got, err := Find()
		if err != nil || got.Java != filepath.Join(root, c.java) || !slices.Contains(got.Classpath, filepath.Join(root, c.jar)) {
			t.Errorf("%+v: got %v, %v", c, got, err)
		}
	}
}

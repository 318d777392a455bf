// Package zkhome knows where ZooKeeper is installed.
package zkhome

import (
	"io/fs"
	"os"
	"path/filepath"
)

// Debian is the home of Debian's package, whose jars are in /usr/share/java.
const Debian = "/usr/share/zookeeper"

// defaults are the installation directories of Debian and Homebrew.
var defaults = []string{
	Debian, "/opt/homebrew/opt/zookeeper", "/usr/local/opt/zookeeper", "/home/linuxbrew/.linuxbrew/opt/zookeeper",
}

// Candidates lists the directories that may contain ZooKeeper, in order of preference. The paths are absolute
// because Java may run in another directory.
func Candidates() []string {
	if home := os.Getenv("ZOOKEEPER_HOME"); home != "" {
		if abs, err := filepath.Abs(home); err == nil {
			home = abs
		}
		return []string{home}
	}
	if prefix := os.Getenv("HOMEBREW_PREFIX"); filepath.IsAbs(prefix) {
		return append([]string{filepath.Join(prefix, "opt", "zookeeper")}, defaults...)
	}
	return defaults
}

// Release returns the directory in home that has the lib directory of a ZooKeeper release, or "" if there is
// none. Homebrew unpacks the release in libexec.
func Release(home string) string {
	for _, dir := range []string{home, filepath.Join(home, "libexec")} {
		if jars, _ := fs.Glob(os.DirFS(dir), "lib/zookeeper-[0-9]*.jar"); jars != nil { // the pattern is valid
			return dir
		}
	}
	return ""
}

// NearbyRelease returns a release that contains path or is directly inside it, or "" if there is none.
func NearbyRelease(path string) string {
	nearby := []string{filepath.Join(path, ".."), filepath.Join(path, "..", "..")} // as for bin and bin/zkServer.sh
	entries, _ := os.ReadDir(path)                                                 // path may not be a directory
	for _, entry := range entries {
		nearby = append(nearby, filepath.Join(path, entry.Name()))
	}
	for _, dir := range nearby {
		if Release(dir) != "" {
			return dir
		}
	}
	return ""
}

// IsSource reports whether dir is the unpacked source archive of ZooKeeper, or a clone of its repository.
func IsSource(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "zookeeper-server", "pom.xml"))
	return err == nil
}

// HomebrewJava returns the path of the java that Homebrew's ZooKeeper depends on, assuming that home is that package.
// It may be PREFIX/opt/zookeeper, PREFIX/Cellar/zookeeper/VERSION, or the libexec directory of either.
func HomebrewJava(home string) string {
	if filepath.Base(home) == "libexec" {
		home = filepath.Dir(home)
	}
	opt := filepath.Dir(home)
	if cellar := filepath.Dir(opt); filepath.Base(cellar) == "Cellar" {
		opt = filepath.Join(filepath.Dir(cellar), "opt")
	}
	return filepath.Join(opt, "openjdk", "bin", "java")
}

package libraries

import (
	"errors"
	"os"
	"os/exec"
	"slices"
	"strings"
)

// jarDir is the directory in which Debian installs Java libraries.
const jarDir = "/usr/share/java/"

var curator = library{
	name: "Curator 5.4.0 and 5.7.1", parallelism: 50,
	checkInstalled: func() error {
		if _, err := exec.LookPath("javac"); err != nil || !slices.ContainsFunc([]string{"5.4.0", "5.7.1"}, hasCurator) {
			return errors.New("this test needs libcurator-recipes-java 5.4.0 or 5.7.1, and default-jdk-headless")
		}
		return nil
	},
	setup: inSubprocess("java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classpath(), "testdata/CuratorLocks.java"),
}

func hasCurator(version string) bool {
	_, err := os.Stat(jarDir + "curator-recipes-" + version + ".jar")
	return err == nil
}

func classpath() string {
	names := []string{"curator-client", "curator-framework", "curator-recipes", "guava", "slf4j-api", "slf4j-nop", "zookeeper", "zookeeper-jute"}
	return jarDir + strings.Join(names, ".jar:"+jarDir) + ".jar"
}

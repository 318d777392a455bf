package ensemble

import (
	"os"
	"strings"
)

// javaFlags favour startup time over throughput, with only the first compiler tier. Disabling UsePerfData keeps a
// killed JVM from leaving files in /tmp. Disabling forceSync keeps writes from waiting for a busy disk; the writes of a
// killed process survive in the page cache.
var javaFlags = []string{"-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-Dzookeeper.forceSync=no"}

// javaLocale lets Java find an installation whose path is not ASCII. Java decodes file names as its locale says.
const javaLocale = "LC_ALL=C.UTF-8"

// workingDirFlags give Java an ASCII name for its working directory, where the system has one. Java resolves relative
// paths against that name, and would garble one that is not valid in its locale.
func workingDirFlags() []string {
	const alias = "/proc/self/cwd"
	if _, err := os.Stat(alias); err != nil {
		return nil
	}
	return []string{"-Duser.dir=" + alias}
}

// optionVariables are the environment variables whose options Java adds to those of its command line.
var optionVariables = []string{"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"}

// memoryFlags select a small heap and the simplest collector, unless the environment tunes the JVM. Java does not start
// with two collectors, or with an initial heap above the maximum, so it is not enough to override the user's options.
func memoryFlags() []string {
	for _, variable := range optionVariables {
		for option := range strings.FieldsSeq(os.Getenv(variable)) {
			if mayTuneMemory(strings.TrimLeft(option, `"'`)) {
				return nil
			}
		}
	}
	return []string{"-XX:+UseSerialGC", "-Xmx128m"}
}

// mayTuneMemory reports whether an option is specific to the JVM, or names a file of further options.
func mayTuneMemory(option string) bool {
	return strings.HasPrefix(option, "-X") || strings.HasPrefix(option, "@")
}

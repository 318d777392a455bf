package ensemble

import (
	"os"
	"strings"
)

// javaFlags favour startup time over throughput, with only the first compiler tier. Disabling UsePerfData keeps a
// killed JVM from leaving files in /tmp. Disabling forceSync keeps writes from waiting for a busy disk; the writes of a
// killed process survive in the page cache.
var javaFlags = []string{
	"-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-Dzookeeper.forceSync=no",
	"-Dorg.slf4j.simpleLogger.showDateTime=true",
	"-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS",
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

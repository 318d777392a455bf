package ensemble_test

import (
	"testing"

	"lockstep/internal/repotest/testserver"
	"lockstep/realzk/ensemble"
)

// Java refuses to start if any of these options is combined with the servers' default flags.
func TestStartWithUsersJavaOptions(t *testing.T) {
	for variable, options := range map[string]string{
		"JAVA_TOOL_OPTIONS": "-XX:+UseG1GC",
		"JDK_JAVA_OPTIONS":  `-Dfile.encoding=UTF-8 "-Xms160m"`,
		"_JAVA_OPTIONS":     "-XX:+UseParallelGC",
	} {
		t.Run(variable, func(t *testing.T) {
			t.Setenv(variable, options)
			e := testserver.ZooKeeper(t, ensemble.Config{})
			if err := e.AwaitReady(t.Context()); err != nil {
				t.Error(err)
			}
		})
	}
}

package cluster

import (
	"context"
	"fmt"
	"os/exec"
	"regexp"
)

// versionLine matches the output of --version, as in "Redis server v=7.0.15 sha=…".
var versionLine = regexp.MustCompile(`^(\w+) server v=([\w.-]+)`)

// Version returns the name and version of the installed server, such as "Redis 7.0.15", or "" if they are unknown.
func Version(ctx context.Context) string {
	program, _ := findProgram()
	output, _ := exec.CommandContext(ctx, program, "--version").Output()
	if m := versionLine.FindStringSubmatch(string(output)); m != nil {
		return m[1] + " " + m[2]
	}
	return ""
}

// hasSnapshotChannel reports whether the installed server has the setting repl-rdb-channel, with which a master sends a
// snapshot on a second connection. Redis 8.0 has it, and a server without it refuses to start if it is set.
func hasSnapshotChannel() bool {
	var major int
	_, err := fmt.Sscanf(Version(context.Background()), "Redis %d", &major)
	return err == nil && major >= 8
}

package zkclient

import (
	"context"
	"regexp"
)

// versionPattern matches the release number in the answer to "srvr", and the suffix by which Lockstep's test server tells itself
// from a real one.
var versionPattern = regexp.MustCompile(`^Zookeeper version: ([\d.]+)(-lockstep)?`)

// ServerVersion returns a server's name and version, such as "ZooKeeper 3.8.0", or "" if the server does not tell them.
func (d *Dialer) ServerVersion(ctx context.Context, addr string) string {
	answer, _ := d.Query(ctx, addr, "srvr")
	switch m := versionPattern.FindStringSubmatch(answer); {
	case m == nil:
		return ""
	case m[2] != "":
		return "Lockstep's imitation of ZooKeeper " + m[1]
	default:
		return "ZooKeeper " + m[1]
	}
}

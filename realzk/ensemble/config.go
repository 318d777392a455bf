package ensemble

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"time"

	"lockstep/zk"
)

// Config describes the ensemble to start.
type Config struct {
	// Servers is the number of servers. The default is 1, which starts a standalone server.
	Servers int
	// TickTime is ZooKeeper's unit of time. The default is 2 s, and the minimum is 1 ms. Session expiry is rounded up to
	// a tick.
	TickTime time.Duration
	// TimeoutRange limits the session timeouts that the servers grant. The default is 2 to 20 ticks.
	TimeoutRange zk.TimeoutRange
	// NoTTL makes the servers reject TTL znodes, as ZooKeeper does by default.
	NoTTL bool
	// Dir is the directory for the servers' data and logs. It is created if necessary, and Stop keeps it. Start
	// refuses a directory that has files but no earlier ensemble, with an error that matches fs.ErrExist. If Dir is "",
	// a temporary directory is used, which Stop removes.
	//
	// An earlier ensemble in Dir provides the defaults of Servers, TickTime and TimeoutRange. Start refuses another
	// number of servers in the same way, because that could lose znodes.
	Dir string
	// Progress, if not nil, is called during Start with the number of servers that are ready, from zero up to the
	// total. Calls are not concurrent.
	Progress func(ready, total int)
}

const (
	defaultTickTime = 2 * time.Second
	// maxServers limits the damage of a mistyped size: each server is a Java process of 65 to 80 MB.
	maxServers = 9
)

func (c Config) withDefaults() (Config, error) {
	c.Servers = cmp.Or(c.Servers, 1)
	c.TickTime = cmp.Or(c.TickTime, defaultTickTime)
	if c.Progress == nil {
		c.Progress = func(int, int) {}
	}
	if c.Servers < 1 || c.Servers > maxServers {
		return c, fmt.Errorf("invalid ensemble size %d; expected 1 to %d", c.Servers, maxServers)
	}
	if c.TickTime < time.Millisecond {
		return c, fmt.Errorf("invalid tick %v; expected at least 1ms", c.TickTime)
	}
	return c, c.TimeoutRange.Validate(c.TickTime)
}

// fixedSettings are the lines of zoo.cfg that no Config changes.
const fixedSettings = "clientPortAddress=127.0.0.1\n" +
	"maxClientCnxns=0\n" +
	"admin.enableServer=false\n" +
	"4lw.commands.whitelist=*\n" +
	"extendedTypesEnabled=true\n" // enables TTL znodes

// generatedConfig matches what zooCfg has returned in any release, at the start of a file. The directories of earlier
// releases have an absolute dataDir.
var generatedConfig = regexp.MustCompile(`^tickTime=\d+\n(minSessionTimeout=\d+\n)?(maxSessionTimeout=\d+\n)?` +
	`dataDir=(\.|.*/server\d)/data\nclientPort=\d+\n` + regexp.QuoteMeta(fixedSettings) +
	`(initLimit=10\nsyncLimit=5\n(server\.\d=127\.0\.0\.1:\d+:\d+\n)+)?`)

// zooCfg returns the contents of zoo.cfg for a server with the given client port. The slice serverPorts holds the ports
// of every server in the ensemble, ordered by ID.
//
// The data directory is relative to the server's working directory. An absolute path could have characters that Java
// misreads, because it reads the file as ISO-8859-1 with backslash escapes.
func zooCfg(c Config, clientPort int, serverPorts []ports) string {
	var b strings.Builder
	fmt.Fprintf(&b, "tickTime=%d\n", c.TickTime.Milliseconds())
	if d := c.TimeoutRange.Min; d != 0 {
		fmt.Fprintf(&b, "minSessionTimeout=%d\n", d.Milliseconds())
	}
	if d := c.TimeoutRange.Max; d != 0 {
		fmt.Fprintf(&b, "maxSessionTimeout=%d\n", d.Milliseconds())
	}
	fmt.Fprintf(&b, "dataDir=./%s\n", dataDir)
	fmt.Fprintf(&b, "clientPort=%d\n", clientPort)
	b.WriteString(fixedSettings)
	if len(serverPorts) > 1 {
		b.WriteString("initLimit=10\nsyncLimit=5\n")
		for i, p := range serverPorts {
			fmt.Fprintf(&b, "server.%d=127.0.0.1:%d:%d\n", i+1, p.quorum, p.election)
		}
	}
	if c.NoTTL {
		b.WriteString("extendedTypesEnabled=false\n") // the last line with a key counts
	}
	return b.String()
}

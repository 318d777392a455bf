package cluster

import (
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// MasterName is the name under which the sentinels monitor the master.
const MasterName = "lock"

// Config describes a cluster. Nodes are numbered from 0: first the servers, then the sentinels.
type Config struct {
	Servers, Sentinels int
	Replicated         bool          // the other servers replicate server 0; otherwise, all are masters
	DownAfter          time.Duration // the sentinels' "down-after-milliseconds" setting; 0 selects the default
	Disk               string        // "appendfsync" policy: "everysec" or "always"; "" or "never" disables the append-only file
	Options            []string      // additional lines of each server's redis.conf

	// PublicAddrs holds the address of a proxy for each node. The nodes then contact each other only through these. If
	// it is nil, they connect directly.
	PublicAddrs []string
}

func (c Config) validate() error {
	switch nodes := c.Servers + c.Sentinels; {
	case c.Servers < 1 || c.Sentinels < 0:
		return fmt.Errorf("invalid cluster size: %d servers and %d sentinels", c.Servers, c.Sentinels)
	case c.PublicAddrs != nil && len(c.PublicAddrs) != nodes:
		return fmt.Errorf("got %d public addresses for %d nodes", len(c.PublicAddrs), nodes)
	}
	for _, addr := range c.PublicAddrs {
		if _, _, err := net.SplitHostPort(addr); err != nil {
			return err
		}
	}
	return nil
}

// replicas returns the number of servers that replicate server 0.
func (c Config) replicas() int {
	if c.Replicated {
		return c.Servers - 1
	}
	return 0
}

// SentinelID returns the run ID of the sentinel that is node i. Its first eight characters are unique.
func SentinelID(i int) string { return strings.Repeat(fmt.Sprintf("%08x", i), 5) }

// publicAddr returns the address at which other nodes reach node i.
func (c *Cluster) publicAddr(i int) (host, port string) {
	addr := c.Addr(i)
	if c.cfg.PublicAddrs != nil {
		addr = c.cfg.PublicAddrs[i]
	}
	host, port, _ = net.SplitHostPort(addr) // validate has checked the address
	return host, port
}

// endpoint returns the public address of node i in the syntax of redis.conf.
func (c *Cluster) endpoint(i int) string {
	host, port := c.publicAddr(i)
	return host + " " + port
}

// writeConfig creates the directory and configuration file of node i. Redis rewrites the file after a failover.
func (c *Cluster) writeConfig(i int) error {
	lines := []string{"bind 127.0.0.1", fmt.Sprint("port ", c.ports[i])}
	if i < c.cfg.Servers {
		lines = append(lines, c.serverConfig(i)...)
	} else {
		lines = append(lines, c.sentinelConfig(i)...)
	}
	if err := os.Mkdir(c.nodeDir(i), 0o700); err != nil {
		return err
	}
	return os.WriteFile(c.configFile(i), []byte(strings.Join(lines, "\n")+"\n"), 0o600)
}

func (c *Cluster) serverConfig(i int) []string {
	host, port := c.publicAddr(i)
	lines := []string{
		`save ""`,
		"rdb-del-sync-files yes",     // otherwise a replica without persistence restarts from its last snapshot
		"repl-diskless-sync-delay 0", // the default delays the first sync by 5 s
		"replica-announce-ip " + host,
		"replica-announce-port " + port,
	}
	if disk := c.cfg.Disk; disk != "" && disk != "never" {
		lines = append(lines, "appendonly yes", "appendfsync "+disk)
	}
	if c.disablesSnapshotChannel {
		// A proxy between master and replica must see the snapshot on the replication connection, as before Redis 8.
		lines = append(lines, "repl-rdb-channel no")
	}
	if c.cfg.Replicated && i > 0 {
		lines = append(lines, "replicaof "+c.endpoint(0))
	}
	return append(lines, c.cfg.Options...)
}

func (c *Cluster) sentinelConfig(i int) []string {
	host, port := c.publicAddr(i)
	quorum := c.cfg.Sentinels/2 + 1
	lines := []string{
		"sentinel myid " + SentinelID(i),
		"sentinel announce-ip " + host,
		"sentinel announce-port " + port,
		fmt.Sprintf("sentinel monitor %s %s %d", MasterName, c.endpoint(0), quorum),
	}
	if downAfter := c.cfg.DownAfter; downAfter > 0 {
		// On one machine, all sentinels can start an election at the same instant. Each then votes for itself, and they
		// retry only after six minutes. To break the tie, the sentinels beyond the quorum wait one second longer.
		if i-c.cfg.Servers >= quorum {
			downAfter += time.Second
		}
		lines = append(lines, fmt.Sprintf("sentinel down-after-milliseconds %s %d", MasterName, max(1, downAfter.Milliseconds())))
	}
	// Listing the other sentinels saves the 2 s that discovery takes.
	for peer := c.cfg.Servers; peer < len(c.ports); peer++ {
		if peer != i {
			lines = append(lines, fmt.Sprintf("sentinel known-sentinel %s %s %s", MasterName, c.endpoint(peer), SentinelID(peer)))
		}
	}
	return lines
}

func (c *Cluster) nodeDir(i int) string    { return filepath.Join(c.dir, fmt.Sprint("node", i)) }
func (c *Cluster) configFile(i int) string { return filepath.Join(c.nodeDir(i), "redis.conf") }

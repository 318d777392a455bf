package zkserver

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"iter"
	"maps"
	"slices"
	"strings"
	"time"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/record/label"
)

// isText reports whether the first bytes of a connection are lower-case letters or spaces. As a frame length, such
// bytes would far exceed the limit.
func isText(first []byte) bool {
	for _, b := range first {
		if b != ' ' && (b < 'a' || b > 'z') {
			return false
		}
	}
	return true
}

// replyAndClose writes text and ends the connection.
func (c *conn) replyAndClose(r *bufio.Reader, text string) {
	c.nc.SetDeadline(time.Now().Add(lingerTimeout))
	io.WriteString(c.nc, text)
	c.server.do(func() { c.closing = true })
	c.closeWrite()
	io.Copy(io.Discard, r) // drain the input, such as a newline after the command
}

// fourLetterReply returns the reply to one of ZooKeeper's four-letter commands. Unsupported commands get the standard
// whitelist error.
func (mb memoryBackend) fourLetterReply(cmd string) string {
	version := mb.options.Version.Banner()
	stats := fmt.Sprintf("Latency min/avg/max: 0/0.0/0\nReceived: %d\nSent: %d\nConnections: %d\nOutstanding: 0\nZxid: 0x%x\nMode: standalone\nNode count: %d\n",
		mb.numReceived, mb.numSent, len(mb.activeConns()), mb.core.Zxid(), mb.core.ZnodeCount())
	switch {
	case cmd == "ruok":
		return "imok"
	case mb.down:
		return "This ZooKeeper instance is not currently serving requests\n"
	}
	switch cmd {
	case "srvr":
		return "Zookeeper version: " + version + "\n" + stats
	case "stat":
		return "Zookeeper version: " + version + "\nClients:\n" + mb.formatConns(false) + "\n" + stats
	case "cons":
		return mb.formatConns(true) + "\n"
	case "envi":
		return "Environment:\nzookeeper.version=" + version + "\n"
	case "isro":
		return "rw"
	case "conf":
		return fmt.Sprintf("tickTime=%d\nmaxClientCnxns=%d\nminSessionTimeout=%d\nmaxSessionTimeout=%d\nserverId=%d\n",
			mb.options.Tick, maxConns, mb.core.Negotiate(0), mb.core.Negotiate(1<<31-1), mb.options.ServerID)
	case "mntr":
		return mb.monitor()
	case "dump":
		return mb.dump()
	case "wchs":
		paths, total := mb.groupWatches(func(w zkcore.Watch) (string, string) { return w.Path, label.SessionID(w.Session) })
		sessions, _ := mb.groupWatches(func(w zkcore.Watch) (string, string) { return label.SessionID(w.Session), w.Path })
		return fmt.Sprintf("%d connections watching %d paths\nTotal watches:%d\n", len(sessions), len(paths), total)
	case "wchp":
		paths, _ := mb.groupWatches(func(w zkcore.Watch) (string, string) { return w.Path, label.SessionID(w.Session) })
		return formatGroups(paths) + "\n"
	case "wchc":
		sessions, _ := mb.groupWatches(func(w zkcore.Watch) (string, string) { return label.SessionID(w.Session), w.Path })
		return formatGroups(sessions) + "\n"
	}
	return cmd + " is not executed because it is not in the whitelist.\n"
}

// activeConns returns the connections that are not closing, oldest first.
func (s *Server) activeConns() []*conn {
	all := slices.SortedFunc(maps.Keys(s.conns), func(a, b *conn) int {
		return cmp.Or(a.acceptedAt.Compare(b.acceptedAt), cmp.Compare(a.session, b.session))
	})
	return slices.DeleteFunc(all, func(c *conn) bool { return c.closing })
}

func (mb memoryBackend) formatConns(withSessions bool) string {
	var b strings.Builder
	for _, c := range mb.activeConns() {
		fmt.Fprintf(&b, " /%s[%d](queued=0,recved=%d,sent=%d", c.nc.RemoteAddr(), min(uint64(c.session), 1), c.numReceived, c.numSent)
		if withSessions && c.session != 0 {
			fmt.Fprintf(&b, ",sid=%s,est=%d,to=%d", label.SessionID(c.session), c.acceptedAt.UnixMilli(), mb.core.Timeout(c.session))
		}
		b.WriteString(")\n")
	}
	return b.String()
}

func (mb memoryBackend) monitor() string {
	ephemerals, watches, size := 0, 0, 0
	for z := range mb.core.Znodes() {
		size += len(z.Path) + len(z.Data)
		if z.Stat.EphemeralOwner != 0 {
			ephemerals++
		}
	}
	for range mb.watchEntries() {
		watches++
	}
	var b strings.Builder
	for _, f := range []struct {
		name  string
		value any
	}{
		{"version", mb.options.Version.Banner()}, {"server_state", "standalone"}, {"uptime", mb.now()},
		{"num_alive_connections", len(mb.activeConns())}, {"outstanding_requests", 0}, {"packets_received", mb.numReceived}, {"packets_sent", mb.numSent},
		{"global_sessions", len(mb.core.Sessions())}, {"znode_count", mb.core.ZnodeCount()}, {"ephemerals_count", ephemerals},
		{"watch_count", watches}, {"approximate_data_size", size},
	} {
		fmt.Fprintf(&b, "zk_%s\t%v\n", f.name, f.value)
	}
	return b.String()
}

// dump returns the reply to the "dump" command: sessions grouped by deadline, their ephemeral znodes, and the
// connections.
func (mb memoryBackend) dump() string {
	sessions := mb.core.Sessions()
	byDeadline, owners := map[int64][]int64{}, map[string][]string{}
	for _, id := range sessions {
		byDeadline[mb.core.Deadline(id)] = append(byDeadline[mb.core.Deadline(id)], id)
		if paths := mb.core.Ephemerals(id); len(paths) > 0 {
			owners[label.SessionID(id)+":"] = paths
		}
	}
	var b strings.Builder
	fmt.Fprintf(&b, "SessionTracker dump:\nSession Sets (%d)/(%d):\n", len(byDeadline), len(sessions))
	for _, at := range slices.Sorted(maps.Keys(byDeadline)) {
		when := mb.startTime.Add(time.Duration(at) * time.Millisecond).UTC().Format("Mon Jan 02 15:04:05 MST 2006")
		fmt.Fprintf(&b, "%d expire at %s:\n", len(byDeadline[at]), when)
		for _, id := range byDeadline[at] {
			fmt.Fprintf(&b, "\t%s\n", label.SessionID(id))
		}
	}
	fmt.Fprintf(&b, "ephemeral nodes dump:\nSessions with Ephemerals (%d):\n%s", len(owners), formatGroups(owners))
	fmt.Fprintf(&b, "Connections dump:\nConnections Sets (1)/(%d):\n", len(mb.activeConns()))
	for _, c := range mb.activeConns() {
		fmt.Fprintf(&b, "\tip: /%s sessionId: %s\n", c.nc.RemoteAddr(), label.SessionID(c.session))
	}
	return b.String()
}

// watchEntries iterates over the watches as a real server counts them: those that differ only in mode count once.
func (mb memoryBackend) watchEntries() iter.Seq[zkcore.Watch] {
	return func(yield func(zkcore.Watch) bool) {
		seen := map[zkcore.Watch]bool{}
		for w := range mb.core.Watches() {
			entry := zkcore.Watch{Session: w.Session, Path: w.Path, Kind: w.Kind}
			if seen[entry] {
				continue
			}
			seen[entry] = true
			if !yield(entry) {
				return
			}
		}
	}
}

// groupWatches calls entry to map each data watch to a key and a value, and groups the values by key. It also returns
// the number of data watches. Child watches are ignored, as in ZooKeeper's "wchs", "wchp" and "wchc" commands.
func (mb memoryBackend) groupWatches(entry func(zkcore.Watch) (key, value string)) (groups map[string][]string, total int) {
	groups = map[string][]string{}
	for w := range mb.watchEntries() {
		if w.Kind == zkcore.DataWatch {
			key, value := entry(w)
			groups[key] = append(groups[key], value)
			total++
		}
	}
	return groups, total
}

func formatGroups(groups map[string][]string) string {
	var b strings.Builder
	for _, key := range slices.Sorted(maps.Keys(groups)) {
		fmt.Fprintf(&b, "%s\n\t%s\n", key, strings.Join(groups[key], "\n\t"))
	}
	return b.String()
}

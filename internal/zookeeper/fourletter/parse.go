package fourletter

import (
	"fmt"
	"iter"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// Monitor parses the output of the "mntr" command, which has one tab-separated name and value per line.
func Monitor(output string) map[string]string {
	metrics := map[string]string{}
	for line := range strings.Lines(output) {
		if name, value, ok := strings.Cut(strings.TrimRight(line, "\r\n"), "\t"); ok {
			metrics[name] = value
		}
	}
	return metrics
}

// Mode parses the output of the "srvr" command and returns the server's mode, such as "leader", "follower" or
// "standalone". It returns "" if the server is not serving.
func Mode(output string) string {
	for line := range strings.Lines(output) {
		if mode, ok := strings.CutPrefix(line, "Mode: "); ok {
			return strings.TrimSpace(mode)
		}
	}
	return ""
}

// Connection is a client's connection to a server.
type Connection struct {
	Session int64
	From    string // the client's address, as seen by the server
}

var connectionRE = regexp.MustCompile(`(?m)^ ?/(\S+)\[\d+\]\(.*[(,]sid=(0x[0-9a-fA-F]{1,16})[,)]`)

// Connections parses the output of the "cons" command and returns the connections in the order listed. It omits those
// without a session, such as the one that sent the command.
func Connections(output string) []Connection {
	var all []Connection
	for _, match := range connectionRE.FindAllStringSubmatch(output, -1) {
		all = append(all, Connection{sessionID(match[2]), match[1]})
	}
	return all
}

// Watches parses the output of the "wchs" command and returns the total number of watches.
func Watches(output string) (int, error) {
	const label = "Total watches:"
	_, rest, ok := strings.Cut(output, label)
	number, _, _ := strings.Cut(rest, "\n")
	n, err := strconv.Atoi(strings.TrimSpace(number))
	if !ok || err != nil || n < 0 {
		return 0, fmt.Errorf("wchs returned %.200q; expected %q followed by a number", strings.TrimSpace(output), label)
	}
	return n, nil
}

var sessionIDRE = regexp.MustCompile(`^\s*(0x[0-9a-fA-F]{1,16})(\s|:|$)`)

// Sessions parses the output of the "dump" command and returns the session IDs in the order listed, without duplicates.
// A leader lists them by expiry time, and a follower by ID.
func Sessions(output string) []int64 {
	tracker, _, _ := strings.Cut(output, "ephemeral nodes dump:")
	return leadingSessionIDs(tracker)
}

// WithEphemerals parses the output of the "dump" command and returns the sessions that own ephemeral znodes.
func WithEphemerals(output string) []int64 { return leadingSessionIDs(ephemeralsSection(output)) }

// Owners parses the output of the "dump" command and returns the session that owns each ephemeral znode.
func Owners(output string) map[string]int64 {
	owners := map[string]int64{}
	for session, path := range groups(ephemeralsSection(output)) {
		owners[path] = sessionID(strings.TrimSuffix(session, ":"))
	}
	return owners
}

func ephemeralsSection(output string) string {
	_, rest, _ := strings.Cut(output, "ephemeral nodes dump:")
	owners, _, _ := strings.Cut(rest, "Connections dump:")
	return owners
}

var expiryRE = regexp.MustCompile(`^\d+ expire at (.*):$`)

// Expiries parses the output of the "dump" command and returns the time at which each session will expire if it stays
// inactive. Followers do not report these times. Times in an unknown time zone are omitted.
func Expiries(output string) map[int64]time.Time {
	expiries := map[int64]time.Time{}
	tracker, _, _ := strings.Cut(output, "ephemeral nodes dump:")
	for head, id := range groups(tracker) {
		match := expiryRE.FindStringSubmatch(head)
		if match == nil {
			continue
		}
		at, err := time.Parse("Mon Jan 02 15:04:05 MST 2006", match[1])
		// time.Parse assumes offset 0 for an unknown zone abbreviation, so skip such times.
		if zone, offset := at.Zone(); err == nil && (offset != 0 || zone == "UTC" || zone == "GMT") {
			expiries[sessionID(id)] = at
		}
	}
	return expiries
}

// Watched parses the output of the "wchp" command and returns the sessions that have a data or existence watch on each
// path. The server does not list child watches.
func Watched(output string) map[string][]int64 {
	watched := map[string][]int64{}
	for path, id := range groups(output) {
		watched[path] = append(watched[path], sessionID(id))
	}
	return watched
}

// groups yields each tab-indented line together with the closest unindented line above it.
func groups(text string) iter.Seq2[string, string] {
	return func(yield func(head, member string) bool) {
		head := ""
		for line := range strings.Lines(text) {
			line = strings.TrimRight(line, "\r\n")
			if member, ok := strings.CutPrefix(line, "\t"); !ok {
				head = line
			} else if !yield(head, member) {
				return
			}
		}
	}
}

// leadingSessionIDs returns the session IDs found at the start of lines, without duplicates.
func leadingSessionIDs(text string) []int64 {
	var sessions []int64
	seen := map[int64]bool{}
	for line := range strings.Lines(text) {
		match := sessionIDRE.FindStringSubmatch(line)
		if match == nil {
			continue
		}
		if id := sessionID(match[1]); !seen[id] {
			seen[id] = true
			sessions = append(sessions, id)
		}
	}
	return sessions
}

// sessionID parses a session ID in ZooKeeper's hexadecimal format. It returns 0 if text is not a hexadecimal number.
func sessionID(text string) int64 {
	id, _ := strconv.ParseUint(strings.TrimPrefix(text, "0x"), 16, 64) // a server prints at most 16 digits, which cannot overflow
	return int64(id)
}

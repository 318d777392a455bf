package zkclient

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"lockstep/zk"
)

// This file parses ZooKeeper connection strings.

// Target is a parsed connection string.
type Target struct {
	Servers []string // distinct host:port addresses; at least one
	Chroot  string   // "" if there is none
}

// ParseTarget parses a connection string of the form "[zk://]host[:port][,host[:port]...][/chroot]". The default port is
// 2181. Spaces around servers, empty entries and a trailing slash are ignored.
func ParseTarget(s string) (Target, error) {
	t, err := parse(s)
	if err != nil && Redact(s) != s { // err may quote a password
		err = errors.New("a connection string cannot contain credentials; use --auth-file or LOCKSTEP_ZK_AUTH")
	}
	return t, err
}

// Redact returns s with everything before its last "@" replaced by an ellipsis. It keeps credentials, as in
// "user:password@host", out of error messages.
func Redact(s string) string {
	if _, hosts, ok := strings.CutLast(s, "@"); ok {
		return "…@" + hosts
	}
	return s
}

func parse(s string) (Target, error) {
	s = strings.TrimPrefix(strings.TrimSpace(s), "zk://")
	hosts, path, _ := strings.Cut(s, "/")
	if strings.HasSuffix(hosts, ":") && strings.HasPrefix(path, "/") {
		return Target{}, fmt.Errorf("unsupported scheme %q; expected host:port or zk://host:port", hosts+"//")
	}
	t := Target{Chroot: strings.TrimSuffix("/"+path, "/")}
	if t.Chroot != "" && (t.Chroot == "/" || !zk.ValidPath(t.Chroot)) {
		return Target{}, fmt.Errorf("invalid chroot %q; expected a znode path such as /app", "/"+path)
	}
	if serverInPathPattern.MatchString(path) {
		return Target{}, errors.New("the chroot must follow the last server, as in zk1:2181,zk2:2181/app")
	}
	for server := range strings.SplitSeq(hosts, ",") {
		if server = strings.TrimSpace(server); server == "" {
			continue
		}
		addr := WithPort(server)
		if !validAddr(addr) {
			return Target{}, fmt.Errorf("invalid server address %q; expected host:port, as in 127.0.0.1:2181", server)
		}
		if !slices.Contains(t.Servers, addr) {
			t.Servers = append(t.Servers, addr)
		}
	}
	if len(t.Servers) == 0 {
		return Target{}, errors.New("missing server address; expected host:port, as in 127.0.0.1:2181")
	}
	return t, nil
}

var (
	hostNamePattern     = regexp.MustCompile(`^[\pL\pN._-]+$`)
	serverInPathPattern = regexp.MustCompile(`,[^/]+:\d+`)
)

func validAddr(addr string) bool {
	host, port, err := net.SplitHostPort(addr)
	if err != nil {
		return false
	}
	if n, err := strconv.ParseUint(port, 10, 16); err != nil || n == 0 {
		return false
	}
	_, err = netip.ParseAddr(host)
	return err == nil || hostNamePattern.MatchString(host)
}

// WithPort adds ZooKeeper's default client port to an address that has no port.
func WithPort(addr string) string {
	if _, _, err := net.SplitHostPort(addr); err == nil {
		return addr
	}
	return net.JoinHostPort(strings.Trim(addr, "[]"), "2181")
}

// Resolve converts a path inside the chroot to the full path on the server.
func (t Target) Resolve(path string) string {
	if path == "/" && t.Chroot != "" {
		return t.Chroot
	}
	return t.Chroot + path
}

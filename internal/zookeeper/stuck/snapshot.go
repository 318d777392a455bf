package stuck

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"lockstep/internal/i18n"
	"lockstep/internal/zookeeper/fourletter"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/realzk"
)

// commandTimeout limits each four-letter command.
const commandTimeout = 3 * time.Second

// snapshot is the state of an ensemble. It is assembled from many requests and is not atomic.
type snapshot struct {
	Options
	servers []string
	reader  *realzk.Reader
	root    string

	znodes    map[string]*znode
	denied    []string // paths protected by an ACL
	truncated bool     // the scan reached maxReads

	outside *outsideScan // nil unless a cycle may leave the root

	watchedData []*znode // watched persistent znodes, those with the most watchers first

	owners        map[string]int64     // owner of each ephemeral znode; nil if the "dump" command is unavailable
	expiry        map[int64]time.Time  // expiry time by session
	clientAddrs   map[int64]string     // client address by session
	watchers      map[string][]int64   // sessions with a data watch, by path
	watches       map[int64][]string   // watched paths by session
	failures      map[string][]failure // for each four-letter command, the servers on which it failed
	hasAllServers bool                 // the servers field is known to list the whole ensemble
	// downServers lists the servers on which no session could be opened. It is set only if some ensemble members could
	// not be queried, and the list is long enough to account for all of them.
	downServers []string
}

// A failure records why a server's answer to a four-letter command is missing or incomplete.
type failure struct {
	server string
	err    error
}

func takeSnapshot(ctx context.Context, r *realzk.Reader, servers []string, root string, o Options) (*snapshot, error) {
	s := &snapshot{Options: o, servers: servers, reader: r, root: root, znodes: map[string]*znode{},
		expiry: map[int64]time.Time{}, clientAddrs: map[int64]string{}, watchers: map[string][]int64{},
		watches: map[int64][]string{}, failures: map[string][]failure{}}
	s.hasAllServers = s.coversEnsemble(ctx)
	for _, answer := range s.runCommand(ctx, "dump") {
		s.owners = fourletter.Owners(answer)
		maps.Copy(s.expiry, fourletter.Expiries(answer))
	}
	for _, answer := range s.runCommand(ctx, "wchp") {
		for path, sessions := range fourletter.Watched(answer) {
			s.watchers[path] = append(s.watchers[path], sessions...)
			for _, id := range sessions {
				s.watches[id] = append(s.watches[id], path)
			}
		}
	}
	if err := s.scan(); err != nil {
		return nil, err
	}
	// Connections are listed last, so that a client that arrived during the scan is not reported as disconnected.
	for _, answer := range s.runCommand(ctx, "cons") {
		for _, c := range fourletter.Connections(answer) {
			s.clientAddrs[c.Session] = c.From
		}
	}
	s.checkOtherPorts(ctx)
	return s, ctx.Err()
}

// coversEnsemble reports whether every member of the ensemble can be queried. It counts server IDs
// rather than addresses, because two addresses may lead to the same server.
func (s *snapshot) coversEnsemble(ctx context.Context) bool {
	size := s.reader.EnsembleSize()
	if size == 0 { // a standalone server, or an ensemble whose configuration cannot be read
		return !slices.ContainsFunc(s.runCommand(ctx, "srvr"), func(answer string) bool { return fourletter.Mode(answer) != "standalone" })
	}
	if size > len(s.servers) {
		return false
	}
	ids := map[uint8]bool{}
	for _, server := range s.servers {
		if r, err := (realzk.Cluster{Servers: []string{server}, Dialer: s.Dialer}).NewReader(ctx); err == nil {
			ids[r.ServerID()] = true
			r.Close()
		} else if !slices.Contains(s.downServers, server) {
			s.downServers = append(s.downServers, server)
		}
	}
	if len(ids) >= size || len(ids)+len(s.downServers) < size {
		s.downServers = nil
	}
	return len(ids) >= size
}

// allAnswered reports whether every server of the ensemble gave a complete answer to a four-letter command.
func (s *snapshot) allAnswered(command string) bool {
	return s.hasAllServers && len(s.failures[command]) == 0
}

// runCommand sends a four-letter command to all servers concurrently and returns the usable answers. It records the
// other servers in s.failures.
func (s *snapshot) runCommand(ctx context.Context, command string) (usable []string) {
	ctx, cancel := context.WithTimeout(ctx, commandTimeout)
	defer cancel()
	answers, errs := make([]string, len(s.servers)), make([]error, len(s.servers))
	var wg sync.WaitGroup
	for i, server := range s.servers {
		wg.Go(func() { answers[i], errs[i] = s.Dialer.Query(ctx, server, command) })
	}
	wg.Wait()
	for i, answer := range answers {
		err := errs[i]
		switch {
		case zkclient.Dropped(err):
			err = errors.New("the server closed the connection; this address may have reached maxClientCnxns")
		case err != nil:
		case strings.HasPrefix(answer, "This ZooKeeper instance is not"):
			err = errors.New("the server is not serving requests")
		case answer == "", command == "dump" && !strings.Contains(answer, "ephemeral nodes dump:"):
			err = errors.New("unrecognized response to " + command)
		default:
			usable = append(usable, answer)
			continue
		}
		s.failures[command] = append(s.failures[command], failure{s.servers[i], err})
	}
	return usable
}

// limitations returns messages that describe which information the servers did not provide, and why.
func (s *snapshot) limitations() (texts []string) {
	if s.downServers != nil {
		texts = append(texts, msg.T("unknown.down", "servers", strings.Join(s.downServers, ", ")))
	} else if !s.hasAllServers {
		texts = append(texts, msg.T("unknown.servers"))
	}
	var disabled, unreachable []string
	for _, command := range []string{"cons", "wchp", "dump"} {
		var refused []string
		for _, f := range s.failures[command] {
			if errors.Is(f.err, fourletter.ErrNotAllowed) {
				refused = append(refused, f.server)
			} else if !slices.Contains(unreachable, f.server) {
				unreachable = append(unreachable, f.server)
				texts = append(texts, msg.T("unknown.unreachable", "server", f.server, "error", i18n.ErrorText(f.err)))
			}
		}
		if refused != nil {
			disabled = append(disabled, command)
			texts = append(texts, msg.T("unknown."+command, "servers", strings.Join(refused, ", ")))
		}
	}
	if disabled != nil {
		texts = append(texts, msg.T("unknown.whitelist", "commands", strings.Join(disabled, ", ")))
	}
	return texts
}

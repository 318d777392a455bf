package realzk

import (
	"errors"
	"slices"
	"time"

	"lockstep/internal/zookeeper/fourletter"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/zk"
)

// No frame announces that a session has expired, and a line of the trace cannot be taken back. An expiry is therefore
// recorded only on one of these kinds of evidence:
//
//   - An ephemeral znode of the silent session is gone, and no request can have deleted it (explainDeletion).
//   - A server with a quorum refuses to resume the session, for the client or for a probe.
//   - A server with a quorum no longer lists the session in the output of "dump".
//   - A server has confirmed a forced expiry (forceExpiry).
//
// Silence is no evidence, because a new leader restarts every timeout. Nor is a hangup, because a server closes its
// connections when it loses its leader. A leader without a quorum even refuses sessions whose expiry it cannot commit.

// isExpiryPlausible reports whether an expiry can explain why a znode of the session is gone.
func (s *session) isExpiryPlausible() bool {
	return s.forcedExpiry || s.isRefused || s.mayHaveExpired() || s.renewalInDoubt()
}

// mayHaveExpired reports whether the session has been silent long enough to have expired. If its server lacks a quorum,
// the threshold is half a tick shorter, because the server may not have reported the last frames to the leader.
func (s *session) mayHaveExpired() bool {
	minSilence := s.timeout
	if s.world.lacksQuorum(s.conn.server) {
		minSilence -= s.world.tick / 2
	}
	return s.silentFor(minSilence)
}

func (s *session) silentFor(d time.Duration) bool { return time.Since(s.lastActive) >= d }

// renewalInDoubt reports whether a recent frame may have arrived too late to renew the session. A follower answers
// frames at once but reports them to the leader only every half tick, and the leader may expire the session first.
func (s *session) renewalInDoubt() bool { return time.Since(s.lastLate) < s.timeout }

// observedDirs returns the directories in which the observer would see the session's znodes disappear.
func (s *session) observedDirs() (dirs []string) {
	for _, path := range s.world.tree.OwnedBy(s.id) {
		if s.world.observer.seesDeletion(path) {
			dirs = append(dirs, zk.Parent(path))
		}
	}
	return dirs
}

// recordEnd records that the servers no longer have the session. If they have received its close request, that is the
// likelier cause.
func (s *session) recordEnd() {
	if s.lostClose {
		s.close(0, s.lastEvent)
	} else {
		s.expire(0)
	}
}

// handleConnClosed looks for evidence of an expiry when the server has closed the connection of a silent session, so that
// the expiry precedes the hangup in the trace. It may release the mutex.
func (s *session) handleConnClosed() {
	if s.ended || s.forcedExpiry || !s.mayHaveExpired() {
		return
	}
	dirs := s.observedDirs()
	switch {
	case !s.world.canServe(s.conn.server):
	case len(dirs) > 0:
		s.world.observer.awaitListing(dirs...)
	case s.isMissingFromDump(s.conn.server):
		s.recordEnd()
	}
	s.world.watchForExpiry(s)
}

// isMissingFromDump reports whether a server lists its sessions, and s is not among them. It releases the mutex.
func (s *session) isMissingFromDump(server int) bool {
	s.world.rt.Mu.Unlock()
	dump := s.world.ask(server, "dump")
	s.world.rt.Mu.Lock()
	// The list always has the observer's session, unless the command is not allowed or the server is not serving.
	open := fourletter.Sessions(dump)
	return len(open) > 0 && !slices.Contains(open, s.id)
}

// handleRefusal is called when a server has refused to resume the session. It may release the mutex.
func (s *session) handleRefusal(server int) {
	if s.ended {
		return
	}
	s.isRefused = true
	s.world.leader.await()
	dirs := s.observedDirs()
	switch {
	case !s.world.canServe(server):
	case s.world.serverFaulted && len(dirs) > 0: // the leader may lack a quorum, although this server reaches one
		s.world.observer.awaitListing(dirs...)
	default:
		s.recordEnd()
	}
	s.world.watchForExpiry(s)
}

// ExpiryProbeDelay is the time between a session's latest possible expiry and the probe that checks whether it has
// expired. The probe is sent only if nothing else reveals the expiry. It counts as session activity, so an early probe
// would keep the session alive.
const ExpiryProbeDelay = 500 * time.Millisecond

// watchForExpiry detects the expiry of a session that has lost its connection, and whose client may never reconnect. If the
// session has ephemeral znodes, the observer usually sees their deletion. Otherwise a server is probed once the session
// should have expired.
func (w *World) watchForExpiry(s *session) {
	if s == nil || s.ended {
		return
	}
	s.isAbandoned = true
	s.probePending = true
	if s.isProbed {
		return
	}
	s.isProbed = true
	w.rt.Goroutines.Go(func() {
		w.rt.Mu.Lock()
		defer w.rt.Mu.Unlock()
		s.probeUntilEnded()
		s.isProbed = false
		s.probePending = false
		w.rt.Notify()
	})
}

// probeUntilEnded probes the session whenever it should have expired, for as long as nothing else would reveal that. It
// releases the mutex while it waits.
func (s *session) probeUntilEnded() {
	w := s.world
	var lastProbe time.Time
	for w.sleepUntil(s.probeTime(lastProbe)) && s.needsProbe() {
		if time.Now().Before(s.probeTime(lastProbe)) {
			continue // its timeout has restarted
		}
		err := s.probe()
		lastProbe = time.Now()
		s.probePending = err == nil // a run does not wait for servers that are down
		w.rt.Notify()
	}
}

func (s *session) needsProbe() bool {
	return !s.ended && !s.conn.serverOpen && len(s.observedDirs()) == 0
}

// probeTime returns the time by which the session should have expired. Its timeout restarts with the client's last frame,
// with a probe, and with an election.
func (s *session) probeTime(lastProbe time.Time) time.Time {
	renewals := []time.Time{s.lastActive, lastProbe, s.world.timeoutsRestarted}
	return slices.MaxFunc(renewals, time.Time.Compare).Add(s.timing().LatestExpiry() + ExpiryProbeDelay + s.world.maxJitter)
}

// sleepUntil releases the mutex until a given time, and reports false if the world is closed first.
func (w *World) sleepUntil(t time.Time) bool {
	w.rt.Mu.Unlock()
	defer w.rt.Mu.Lock()
	select {
	case <-time.After(time.Until(t)):
		return true
	case <-w.rt.Ctx.Done():
		return false
	}
}

var errNoQuorum = errors.New("no server has a quorum")

// probe asks a server to resume the session, and records its end if the server refuses. It returns an error if there is no
// reliable answer. It releases the mutex meanwhile.
func (s *session) probe() error {
	w := s.world
	server := w.servingServer(s.conn.server)
	if !w.canServe(server) {
		return errNoQuorum
	}
	req := wire.ConnectRequest{Timeout: int32(s.timeout.Milliseconds()), Session: s.id, Password: s.password}
	w.rt.Mu.Unlock()
	resumed, err := w.cfg.Dialer.Dial(w.rt.Ctx, w.servers[server].addr, req, nil)
	if err == nil {
		resumed.Disconnect()
	}
	w.rt.Mu.Lock()
	switch {
	case err == nil: // the session is still alive, and the probe has renewed it
		s.lostClose = false
	case errors.Is(err, zkclient.ErrUnknownSession):
		s.recordEnd()
		return nil
	}
	return err
}

package zkserver

import (
	"cmp"
	"math"
	"net"
	"sync"
	"time"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/realio/netfault"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zktrace"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// A Server is a standalone in-memory ZooKeeper server, or a proxy for real servers.
type Server struct {
	log     func(string)
	wg      sync.WaitGroup
	backend backend

	mu           sync.Mutex // guards the fields below
	startTime    time.Time  // time 0 of the core and the recording
	listeners    []net.Listener
	conns        map[*conn]struct{}
	sessionConns map[int64]*conn         // current connection of each session
	dirty        []*outbox               // outboxes with new data to flush
	links        map[int64]netfault.Link // link faults by session; the entry for allSessions applies to all
	closed       bool

	recorder     *recorder // nil when not recording
	lastRecorder *recorder // the most recent recorder; stays set after a limit stops the recording
	recordsData  bool      // a recording includes znode data

	// The following fields hold the state of the in-memory backend. In a proxy, core is nil.
	core           *zkcore.Core
	options        zkcore.Options
	pendingEvents  []watchEvent
	refusals       map[refusal]bool // refused clients that have been logged
	lostWatchPaths map[string]bool  // paths whose lost watch has been logged
	rejectedTTL    bool             // a client has tried to create a TTL znode, although they are off
	down           bool             // crashed and not yet restarted
	timer          *time.Timer
	nextTick       int64 // when timer fires next, in milliseconds since startTime
	nextSweep      int64 // when container and TTL znodes are next swept, in milliseconds since startTime

	numReceived, numSent int64 // packet counts
	tap                  Tap
}

// A Tap observes each message of a session, in order. For a request, it may return a fault to inject: [fault.Expire]
// expires the session, [fault.DropRequest] closes the connection before the request is processed, and [fault.DropReply]
// closes it afterwards. A Tap must not call the server.
type Tap func(session int64, m trace.Msg) fault.Kind

// Tap installs t on an in-memory server. It must be called before any client connects.
func (s *Server) Tap(t Tap) { s.tap = t }

// New returns an in-memory server that reports noteworthy events to log.
func New(o zkcore.Options, log func(string)) *Server {
	s := newServer(log)
	o.Epoch = s.startTime.UnixMilli()
	o.Tick = cmp.Or(o.Tick, 2000)
	s.backend, s.core, s.options, s.nextSweep = memoryBackend{s}, zkcore.New(o), o, zkcore.SweepInterval
	s.lostWatchPaths = map[string]bool{}
	s.timer = time.AfterFunc(math.MaxInt64, memoryBackend{s}.tick) // idle until the first session opens
	return s
}

func newServer(log func(string)) *Server {
	return &Server{log: log, startTime: time.Now(), conns: map[*conn]struct{}{}, sessionConns: map[int64]*conn{}, links: map[int64]netfault.Link{}}
}

// Serve accepts connections from l in the background until the server is closed. A proxy forwards them to the given
// upstream servers, or to any of its servers if none are given.
func (s *Server) Serve(l net.Listener, upstreams ...string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		l.Close()
		return
	}
	s.listeners = append(s.listeners, l)
	s.wg.Go(func() {
		for {
			nc, err := l.Accept()
			if err == nil {
				s.accept(nc, upstreams)
				continue
			}
			s.mu.Lock()
			closed := s.closed
			s.mu.Unlock()
			if closed {
				return
			}
			time.Sleep(10 * time.Millisecond) // retry after a temporary error, such as too many open files
		}
	})
}

// Close closes all listeners and connections, and waits for their goroutines to finish.
func (s *Server) Close() {
	s.mu.Lock()
	s.closed = true
	s.backend.close()
	for _, l := range s.listeners {
		l.Close()
	}
	for c := range s.conns {
		s.closeConn(c)
		c.destroy()
	}
	s.mu.Unlock()
	s.wg.Wait()
}

func (s *Server) now() int64 { return time.Since(s.startTime).Milliseconds() }

// do calls f with the mutex held and then flushes the resulting output.
func (s *Server) do(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f()
	s.flushAll()
}

// flushAll sends pending notifications, flushes the recorder, and starts a writer for each dirty outbox that does not
// already have one.
func (s *Server) flushAll() {
	s.notify()
	s.recorder.flush()
	for _, o := range s.dirty {
		if !o.writing && !o.closed {
			o.writing = true
			s.wg.Go(func() {
				s.mu.Lock()
				defer s.mu.Unlock()
				o.flush()
			})
		}
	}
	clear(s.dirty)
	s.dirty = s.dirty[:0]
}

// tick runs when the timer fires. It expires overdue sessions and sweeps containers and TTL znodes.
func (mb memoryBackend) tick() {
	mb.do(func() {
		if mb.down || mb.closed {
			return
		}
		now := mb.now()
		if now > mb.nextTick+mb.options.Tick {
			mb.touchSessions() // the process was paused, so clients' packets may still be unread
		}
		expired := mb.core.Expire(now, mb)
		mb.notify()
		for _, session := range expired {
			if c := mb.sessionConns[session]; c != nil {
				mb.closeConn(c)
			}
		}
		if now >= mb.nextSweep {
			for _, txn := range mb.core.Sweep(now) {
				mb.core.Apply(txn, mb, false)
			}
			mb.nextSweep = now + zkcore.SweepInterval
		}
		mb.resetTimer()
	})
}

// resetTimer schedules the next tick. It does nothing if there are no sessions.
func (mb memoryBackend) resetTimer() {
	if next, ok := mb.core.NextExpiry(); ok {
		now := mb.now()
		mb.nextTick = max(min(next, mb.nextSweep), now)
		mb.timer.Reset(time.Duration(mb.nextTick-now) * time.Millisecond)
	}
}

// touchSessions restarts the timeout of every session.
func (mb memoryBackend) touchSessions() {
	now := mb.now()
	for _, session := range mb.core.Sessions() {
		mb.core.Touch(now, session)
	}
}

// watchEvent is a notification that has not been sent yet.
type watchEvent struct {
	session int64
	event   zk.Event
}

// Event implements [zkcore.Sink]. Notifications are held until the transaction is complete, so
// that a recording attributes all of its changes to one event.
func (s *Server) Event(session int64, e zk.Event) {
	s.pendingEvents = append(s.pendingEvents, watchEvent{session, e})
}

// notify sends the pending watch notifications. It must be called before the reply to the request that caused them is
// sent.
func (s *Server) notify() {
	for _, w := range s.pendingEvents {
		if c := s.sessionConns[w.session]; c != nil {
			c.sendFrame(func() trace.Msg { return zktrace.Notice(w.event) }, func(b []byte) []byte { return wire.AppendEvent(b, w.event) })
		}
	}
	s.pendingEvents = s.pendingEvents[:0]
}

// Expiring implements [zkcore.Sink].
func (s *Server) Expiring(session int64) {
	s.notify() // first send the events of any session that expired earlier in this tick
	s.recorder.sessionExpiring(session)
}

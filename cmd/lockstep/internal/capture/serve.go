package capture

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"strings"
	"time"

	"lockstep/cmd/lockstep/internal/export"
	"lockstep/fakezk/zkcore"
	"lockstep/internal/backend"
	"lockstep/internal/realio/supervise"
	"lockstep/internal/zookeeper/zkserver"
	"lockstep/realzk"
	"lockstep/zk"
)

// An Endpoint is an in-memory server or a proxy that real clients connect to.
type Endpoint struct {
	start          func(log func(string)) *zkserver.Server
	intro          func(net.Addr) string // returns the opening narration of a recording
	tick           time.Duration
	isProxy        bool
	usesClientCert bool // clients reach the servers with the proxy's client certificate
}

// Settings configures an in-memory server.
type Settings struct {
	Version      zk.Version
	Tick         time.Duration
	TimeoutRange zk.TimeoutRange
	TTL          bool // accept TTL znodes
}

// InMemory returns an in-memory ZooKeeper server.
func InMemory(s Settings) Endpoint {
	options := zkcore.Options{ServerID: 1, Tick: s.Tick.Milliseconds(), TimeoutRange: s.TimeoutRange, NoTTL: !s.TTL,
		Version: s.Version, Refuse: true, Seed: uint64(time.Now().UnixNano())}
	return Endpoint{
		start: func(log func(string)) *zkserver.Server { return zkserver.New(options, log) },
		intro: func(addr net.Addr) string { return fmt.Sprintf("The server is listening on %s.", addr) },
		tick:  s.Tick,
	}
}

// Proxy returns a proxy for real servers, at least one of which must be reachable.
func Proxy(ctx context.Context, cluster realzk.Cluster) (Endpoint, error) {
	timing, err := cluster.Timing(ctx)
	if err := cmp.Or(ctx.Err(), err); err != nil {
		return Endpoint{}, backend.Unavailable(ctx, err)
	}
	return Endpoint{
		start: func(log func(string)) *zkserver.Server {
			return zkserver.NewProxy(zkserver.ProxyConfig{Servers: cluster.Servers, Dialer: cluster.Dialer, Timing: timing}, log)
		},
		intro: func(addr net.Addr) string {
			return fmt.Sprintf("The proxy at %s forwards connections to %s.", addr, strings.Join(cluster.Servers, ", "))
		},
		tick:           timing.Tick,
		isProxy:        true,
		usesClientCert: cluster.Dialer.Security().Cert != nil,
	}, nil
}

// Options specifies where an endpoint listens and what happens to its recording.
type Options struct {
	Listen     string
	Save       export.File // if Save.Path is set, the recording is saved periodically and at the end
	FullScreen bool        // the caller shows the recording live, so diagnostics wait until the end
	Data       bool        // the recording includes znode data
	Log        func(string)
}

// Serve starts the endpoint and passes its address to the callback, use. It accepts clients until the callback returns.
// The callback's source has a recording only if o.Save.Path or o.FullScreen is set.
func (e Endpoint) Serve(ctx context.Context, o Options, use func(addr string, source *Source) error) (err error) {
	l, err := net.Listen("tcp", o.Listen)
	if supervise.IsPortInUse(err) {
		err = fmt.Errorf("%w; use --listen 127.0.0.1:0 to select a free port", err)
	}
	if err != nil {
		return backend.Unavailable(ctx, err)
	}
	warnings := &log{print: o.Log, hold: o.FullScreen}
	defer warnings.flush()
	s := e.start(warnings.add)
	defer s.Close()
	addr := l.Addr().(*net.TCPAddr)
	if o.Data {
		s.RecordData()
	}
	if o.Save.Path != "" || o.FullScreen {
		s.Record(limits, e.intro(addr))
	}
	if o.Save.Path != "" {
		// The saver has its own log, so that server warnings cannot crowd out its notices.
		notices := &log{print: o.Log, hold: o.FullScreen}
		defer notices.flush()
		finish := startCheckpoints(&Source{Server: s, Tick: e.tick}, o.Save, notices.add)
		defer func() { err = cmp.Or(finish(), err) }() // a signal or a failed command must not hide a failed save
	}
	s.Serve(l)
	if !addr.IP.IsLoopback() {
		e.warnOfExposure(warnings)
	}
	return use(addr.String(), &Source{Server: s, Tick: e.tick})
}

// warnOfExposure says what other machines can do with an endpoint that they can reach.
func (e Endpoint) warnOfExposure(warnings *log) {
	if !e.isProxy {
		warnings.add("warning: anyone who can reach this address can connect and inject faults")
		return
	}
	warnings.add("warning: anyone who can reach this address can connect to the servers")
	if e.usesClientCert {
		warnings.add("warning: these connections are not encrypted, and reach the servers with your client certificate")
	}
}

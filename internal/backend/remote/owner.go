package remote

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"time"

	"lockstep/realzk/ensemble"
	"lockstep/trace/fault"
)

// Owner serves requests in the process that runs an ensemble.
type Owner struct {
	name        string
	path        string // path of the socket
	listener    *net.UnixListener
	handlers    sync.WaitGroup
	requestStop func() // cancels the context that Listen returned

	mu           sync.Mutex
	ensemble     controller // nil until the ensemble has started
	tick         time.Duration
	addrs        []string // server addresses for clients
	clientFaults ClientFaultFunc

	done    chan struct{} // closed when the ensemble has stopped
	stopErr error         // set before done is closed
}

// Listen registers an ensemble under a name, or under the lowest free number if name is empty. Call it before starting
// the servers. The returned context is canceled when another process asks the ensemble to stop. The caller must call
// Close after the ensemble has stopped, for that or any other reason.
func Listen(ctx context.Context, name string) (*Owner, context.Context, error) {
	listener, name, path, err := listen(name)
	if err != nil {
		return nil, nil, err
	}
	ctx, cancel := context.WithCancelCause(ctx)
	o := &Owner{name: name, path: path, listener: listener, done: make(chan struct{})}
	o.requestStop = func() { cancel(ErrStopRequested) }
	o.handlers.Go(o.accept)
	return o, ctx, nil
}

// ErrStopRequested is the cause with which the context from Listen is canceled when another process asks the ensemble
// to stop.
var ErrStopRequested = errors.New("another process asked the ensemble to stop")

func listen(name string) (*net.UnixListener, string, string, error) {
	if name != "" {
		l, path, err := listenAs(name)
		if errors.Is(err, fs.ErrExist) {
			err = fmt.Errorf("an ensemble named %s is already running", name)
		}
		return l, name, path, err
	}
	for n := 1; ; n++ {
		l, path, err := listenAs(strconv.Itoa(n))
		if !errors.Is(err, fs.ErrExist) {
			return l, strconv.Itoa(n), path, err
		}
	}
}

// listenAs listens on the named socket. The error matches fs.ErrExist if a running ensemble has that name.
func listenAs(name string) (*net.UnixListener, string, error) {
	const tries = 10
	for try := 1; ; try++ {
		l, path, err := tryListenAs(name)
		if try == tries || !errors.Is(err, fs.ErrNotExist) {
			return l, path, err
		}
		// Another owner has exited and removed the empty directory. Retry.
	}
}

// tryListenAs makes one attempt to listen on the named socket. It listens on a temporary path and then links it to the
// final one, so that other processes cannot mistake the new socket for a stale one.
func tryListenAs(name string) (*net.UnixListener, string, error) {
	path, err := socketPath(name)
	if err == nil {
		err = withDirHint(os.MkdirAll(filepath.Dir(path), 0o700))
	}
	if err == nil {
		path, err = socketPath(name) // check the directory's owner now that it exists
	}
	if err != nil {
		return nil, "", err
	}
	if removed, err := removeIfStale(path); err != nil {
		return nil, "", err
	} else if !removed {
		if _, err := os.Lstat(path); err == nil {
			return nil, "", fs.ErrExist
		}
	}
	tempPath := filepath.Join(filepath.Dir(path), fmt.Sprint(".", os.Getpid()))
	os.Remove(tempPath) // a dead owner with the same process ID may have left it behind
	l, err := net.ListenUnix("unix", &net.UnixAddr{Name: tempPath, Net: "unix"})
	if err != nil {
		return nil, "", err
	}
	l.SetUnlinkOnClose(false)
	err = os.Link(tempPath, path) // unlike a rename, this never replaces another owner's socket
	os.Remove(tempPath)
	if err != nil {
		l.Close()
		return nil, "", err
	}
	return l, path, nil
}

// Name returns the ensemble's name.
func (o *Owner) Name() string { return o.name }

// ClientFaultFunc injects a fault into client connections or sessions, and returns a description of the result.
type ClientFaultFunc func(fault.Fault) (done string, err error)

// Started marks the ensemble as running. It records the ensemble, its tick, the addresses for clients, and the function
// that injects client faults.
func (o *Owner) Started(e *ensemble.Ensemble, tick time.Duration, addrs []string, clientFaults ClientFaultFunc) {
	o.setEnsemble(e, tick, addrs, clientFaults)
}

func (o *Owner) setEnsemble(e controller, tick time.Duration, addrs []string, clientFaults ClientFaultFunc) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.ensemble, o.tick, o.addrs, o.clientFaults = e, tick, addrs, clientFaults
}

// Close removes the socket, reports stopErr to any pending Stop requests, and waits for all requests to finish.
func (o *Owner) Close(stopErr error) {
	os.Remove(o.path)
	os.Remove(filepath.Dir(o.path)) // fails if other sockets remain
	o.stopErr = stopErr
	close(o.done)
	o.listener.Close()
	o.handlers.Wait()
}

func (o *Owner) accept() {
	for {
		c, err := o.listener.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		}
		if err != nil {
			time.Sleep(10 * time.Millisecond) // for example, out of file descriptors
			continue
		}
		o.handlers.Go(func() { o.serve(c) })
	}
}

const (
	maxMessageSize = 1 << 20
	requestTimeout = 5 * time.Second // time limit for reading a request, querying the status or writing a reply
)

// serve handles one request.
func (o *Owner) serve(c net.Conn) {
	defer c.Close()
	c.SetReadDeadline(time.Now().Add(requestTimeout))
	reply := o.readAndHandle(c)
	c.SetWriteDeadline(time.Now().Add(requestTimeout))
	json.NewEncoder(c).Encode(reply)
}

func (o *Owner) readAndHandle(c io.Reader) Reply {
	line, err := bufio.NewReader(io.LimitReader(c, maxMessageSize)).ReadBytes('\n')
	if err != nil {
		return Reply{Error: "cannot read the request: " + err.Error()}
	}
	var r Request
	if err := json.Unmarshal(line, &r); err != nil {
		return Reply{Error: "invalid request: " + err.Error()}
	}
	done, status, err := o.handle(r)
	if err != nil {
		return Reply{Error: err.Error()}
	}
	return Reply{Done: done, Status: status}
}

func (o *Owner) handle(r Request) (done string, status *Status, err error) {
	o.mu.Lock()
	e := o.ensemble
	o.mu.Unlock()
	switch r.Do {
	case Report:
		ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
		defer cancel()
		return "", o.status(ctx, e), nil
	case Break:
		if e == nil {
			return "", nil, fmt.Errorf("ensemble %s is still starting", o.name)
		}
		done, err := o.injectFault(e, r.Fault)
		return done, nil, err
	case Stop:
		o.requestStop()
		<-o.done
		return fmt.Sprintf("ensemble %s has stopped", o.name), nil, o.stopErr
	}
	return "", nil, fmt.Errorf("the process that manages this ensemble does not support %q", r.Do)
}

// injectFault parses a fault and applies it to the servers, the clients or both.
func (o *Owner) injectFault(e controller, line string) (string, error) {
	f, err := fault.Read(line)
	if err != nil {
		return "", err
	}
	ctx, cancel := context.WithTimeout(context.Background(), faultTimeout)
	defer cancel()
	done, forClients, err := applyFault(ctx, e, f)
	if err != nil || !forClients {
		return done, err
	}
	clientsDone, err := o.clientFaults(f)
	if done == "" || err != nil {
		return clientsDone, err
	}
	// "heal all" has restored links between servers. The clients' reply would imply that they were partitioned too.
	return done + "\n" + messages.English().T("done.heal.everything"), nil
}

func (o *Owner) status(ctx context.Context, e controller) *Status {
	s := &Status{Name: o.name, Owner: os.Getpid(), Starting: e == nil, Servers: []ServerStatus{}, Cut: [][2]Server{}}
	if e == nil {
		return s
	}
	s.Connect, s.Dir, s.TickMS = ConnectString(o.addrs), e.Dir(), o.tick.Milliseconds()
	for i, st := range e.Status(ctx) {
		server := ServerStatus{
			Name: Numbered(i + 1), Addr: o.addrs[i], PID: st.PID, State: st.State.String(),
			Mode: st.Mode, Connections: st.Connections, Sessions: st.Sessions,
		}
		if st.Mode != "" {
			server.Zxid = fmt.Sprintf("%#x", st.Zxid)
		}
		if st.Err != nil {
			server.Error = st.Err.Error()
		}
		s.Servers = append(s.Servers, server)
	}
	for _, cut := range e.Cuts() {
		s.Cut = append(s.Cut, [2]Server{Numbered(cut[0] + 1), Numbered(cut[1] + 1)})
	}
	return s
}

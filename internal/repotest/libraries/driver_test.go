package libraries

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"strings"
	"sync"
	"testing"

	"lockstep/internal/zookeeper/zkserver"
)

// A driver is a subprocess, written in another language, that operates the locks of many clients on command.
type driver struct {
	process *os.Process
	in      io.Writer
	done    chan struct{}

	mu      sync.Mutex
	clients []chan string // reply channels, by client ID
}

// inSubprocess returns a setup function that runs each trial with the clients of a driver.
func inSubprocess(command ...string) func(*testing.T) func(injection) *trial {
	return func(t *testing.T) func(injection) *trial {
		d := startDriver(t, command)
		return func(inj injection) *trial { return runTrial(t, d.connect, inj) }
	}
}

func startDriver(t *testing.T, command []string) *driver {
	cmd := exec.Command(command[0], command[1:]...)
	in, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	var stderr strings.Builder
	cmd.Stderr = &stderr
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	d := &driver{process: cmd.Process, in: in, done: make(chan struct{})}
	go func() {
		defer close(d.done)
		for lines := bufio.NewScanner(out); lines.Scan(); {
			name, reply, _ := strings.Cut(lines.Text(), " ")
			var n int
			fmt.Sscan(name, &n)
			d.mu.Lock()
			d.clients[n] <- reply
			d.mu.Unlock()
		}
	}()
	t.Cleanup(func() {
		in.Close()
		<-d.done
		if err := cmd.Wait(); err != nil {
			t.Errorf("%v: %v\n%s", command, err, stderr.String())
		}
	})
	return d
}

// A driverClient is a client hosted by a driver.
type driverClient struct {
	driver  *driver
	id      int
	address string
	replies chan string
	closed  chan struct{}
}

func (d *driver) connect(t testing.TB, srv *zkserver.Server) client {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	srv.Serve(l)
	return d.connectTo(t, l.Addr().String())
}

func (d *driver) connectTo(t testing.TB, address string) *driverClient {
	c := &driverClient{driver: d, address: address, replies: make(chan string, 10), closed: make(chan struct{})}
	d.mu.Lock()
	c.id = len(d.clients)
	d.clients = append(d.clients, c.replies)
	d.mu.Unlock()
	if err := c.call("connect"); err != nil {
		t.Fatal(err)
	}
	return c
}

func (c *driverClient) lock() error   { return c.call("lock") }
func (c *driverClient) unlock() error { return c.call("unlock") }

// close unblocks any pending call, because lock may wait forever, and closes the client.
func (c *driverClient) close() {
	close(c.closed)
	c.driver.mu.Lock()
	defer c.driver.mu.Unlock()
	fmt.Fprintln(c.driver.in, c.id, "close", c.address)
}

func (c *driverClient) call(command string) error {
	_, err := c.query(command)
	return err
}

// query runs a command and returns its result. The driver replies with nothing, with "=" and a result, or with an error.
func (c *driverClient) query(command string) (string, error) {
	c.driver.mu.Lock()
	fmt.Fprintln(c.driver.in, c.id, command, c.address)
	c.driver.mu.Unlock()
	select {
	case reply := <-c.replies:
		if result, ok := strings.CutPrefix(reply, "="); ok {
			return result, nil
		}
		if reply != "" {
			return "", errors.New(reply)
		}
	case <-c.closed:
	case <-c.driver.done:
		return "", errors.New("the driver has exited")
	}
	return "", nil
}

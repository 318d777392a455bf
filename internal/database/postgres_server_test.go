//go:build unix

package database_test

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"lockstep/internal/repotest/serverversion"
	"lockstep/internal/repotest/tier"
)

// postgres is a server that the test has started. It listens only on a Unix socket in its directory.
type postgres struct {
	*testing.T
	dir, binDir string
	procAttr    *syscall.SysProcAttr
	server      *exec.Cmd
	clients     map[string]*psql
}

// psql is a client that runs as a separate process.
type psql struct {
	*exec.Cmd
	in      io.Writer
	replies chan string
	pid     string // process ID of its backend
}

func startPostgres(t *testing.T) *postgres {
	t.Helper()
	found, _ := filepath.Glob("/usr/lib/postgresql/*/bin")
	if len(found) == 0 {
		tier.Need(t, "a real PostgreSQL", errors.New("there is none in /usr/lib/postgresql"))
	}
	dir, err := os.MkdirTemp("", "postgres") // t.TempDir is not accessible to another user
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	p := &postgres{T: t, binDir: found[len(found)-1], dir: dir, clients: map[string]*psql{}}
	if os.Geteuid() == 0 { // PostgreSQL refuses to run as root
		u, err := user.Lookup("postgres")
		if err != nil {
			t.Fatal(err)
		}
		uid, _ := strconv.Atoi(u.Uid)
		gid, _ := strconv.Atoi(u.Gid)
		p.procAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}}
		if err := os.Chown(dir, uid, gid); err != nil {
			t.Fatal(err)
		}
	}
	version, err := p.command("postgres", "--version").CombinedOutput()
	if err != nil {
		t.Fatalf("postgres --version: %v\n%s", err, version)
	}
	serverversion.PostgreSQL(t, string(version))
	if out, err := p.command("initdb", "-D", "data", "-A", "trust", "-U", "lock", "--no-sync", "--locale=C").CombinedOutput(); err != nil {
		t.Fatalf("initdb: %v\n%s", err, out)
	}
	p.start()
	t.Cleanup(func() {
		p.stop()
		for name := range p.clients {
			p.kill(name)
		}
	})
	return p
}

func (p *postgres) command(program string, args ...string) *exec.Cmd {
	c := exec.Command(filepath.Join(p.binDir, program), args...)
	c.Dir, c.SysProcAttr = p.dir, p.procAttr
	return c
}

// start starts the server, and waits until it accepts queries.
func (p *postgres) start() {
	// The model visits rows in the order of the primary key, as an index scan does.
	p.server = p.command("postgres", "-D", "data", "-k", p.dir, "-c", "listen_addresses=", "-c", "fsync=off", "-c", "timezone=UTC",
		"-c", "deadlock_timeout=10ms", "-c", "client_connection_check_interval=10ms", "-c", "enable_seqscan=off", "-c", "enable_bitmapscan=off", "-c", "jit=off")
	if err := p.server.Start(); err != nil {
		p.Fatal(err)
	}
	p.poll("the server to accept queries", 10*time.Millisecond, func() bool {
		return p.command("psql", "-h", p.dir, "-U", "lock", "-c", "SELECT 1", "postgres").Run() == nil
	})
}

// serverTimeout limits each wait for the server. It only turns a hang into a failure, so it is generous.
const serverTimeout = time.Minute

// poll calls done at the given interval until it returns true, and fails the test after serverTimeout.
func (p *postgres) poll(event string, interval time.Duration, done func() bool) {
	for deadline := time.Now().Add(serverTimeout); !done(); time.Sleep(interval) {
		if time.Now().After(deadline) {
			p.Fatalf("timed out waiting for %s", event)
		}
	}
}

// reply returns the next reply to c, and fails the test after serverTimeout.
func (p *postgres) reply(c *psql) (reply string) {
	select {
	case reply = <-c.replies:
	case <-time.After(serverTimeout):
		p.Fatal("timed out waiting for a reply")
	}
	return reply
}

// stop shuts the server down without a checkpoint, like a crash.
func (p *postgres) stop() {
	p.server.Process.Signal(syscall.SIGQUIT)
	p.server.Wait()
}

func (p *postgres) client(name string) *psql {
	if c := p.clients[name]; c != nil {
		return c
	}
	c := &psql{Cmd: p.command("psql", "-h", p.dir, "-U", "lock", "-X", "-A", "-t", "-q", "-P", "null=NULL", "postgres"), replies: make(chan string, 2)}
	var err error
	if c.in, err = c.StdinPipe(); err != nil {
		p.Fatal(err)
	}
	out, err := c.StdoutPipe()
	if err != nil {
		p.Fatal(err)
	}
	if err := c.Start(); err != nil {
		p.Fatal(err)
	}
	go c.read(out)
	p.clients[name] = c
	c.pid = p.do(name, "SELECT pg_backend_pid()")
	return c
}

func (c *psql) send(statement string) {
	fmt.Fprintf(c.in, "%s;\n\\echo done :SQLSTATE :ROW_COUNT\n", statement)
}

// read turns the output of each statement into its SQLSTATE, its rows, or else its row count. Booleans become 1 and 0.
func (c *psql) read(out io.Reader) {
	var rows []string
	for lines := bufio.NewScanner(out); lines.Scan(); {
		status := strings.Split(lines.Text(), " ")
		switch {
		case len(status) != 3 || status[0] != "done":
			values := strings.Split(lines.Text(), "|")
			for i, v := range values {
				if v == "t" || v == "f" {
					values[i] = strconv.Itoa(strings.Index("ft", v))
				}
			}
			rows = append(rows, strings.Join(values, "|"))
			continue
		case status[1] == "":
			c.replies <- connectionLost
		case status[1] != "00000":
			c.replies <- status[1]
		case rows != nil:
			c.replies <- strings.Join(rows, ",")
		default:
			c.replies <- "#" + status[2]
		}
		rows = nil
	}
	c.replies <- connectionLost
}

const connectionLost = "connection lost"

func (p *postgres) do(client, statement string) string {
	c := p.client(client)
	c.send(statement)
	return p.reply(c)
}

// observer is the client that sets up tables and watches the others.
const observer = "observer"

func (p *postgres) kill(client string) {
	if c := p.clients[client]; c != nil {
		c.Process.Kill()
		c.Wait()
		delete(p.clients, client)
	}
}

// disconnect kills a client, and returns when the server has released its locks.
func (p *postgres) disconnect(client string) {
	pid := p.client(client).pid
	p.kill(client)
	p.poll("the release of "+client+"'s locks", time.Millisecond, func() bool {
		return p.do(observer, "SELECT count(*) FROM pg_locks WHERE pid = "+pid) == "0"
	})
}

func (p *postgres) restart() {
	p.stop()
	p.kill(observer)
	p.start()
}

// outcome waits until a client's statement is done or blocked, and returns its reply or blocked. A deadlock does not
// count as blocked.
func (p *postgres) outcome(client string) string {
	c := p.client(client)
	for sightings, deadline := 0, time.Now().Add(serverTimeout); time.Now().Before(deadline); {
		select {
		case reply := <-c.replies:
			return reply
		case <-time.After(2 * time.Millisecond):
		}
		const stuck = `SELECT count(*) > 0 FROM pg_stat_activity WHERE pid = ANY (pg_blocking_pids(%[1]s)) AND (state LIKE 'idle%%'
			OR cardinality(pg_blocking_pids(pid)) > 0 AND %[1]s <> ALL (pg_blocking_pids(pid)))`
		// The query is not atomic, so it can be wrong while a deadlock is being resolved. It must therefore succeed
		// three times in a row.
		if p.do(observer, fmt.Sprintf(stuck, c.pid)) != "1" {
			sightings = 0
		} else {
			sightings++
		}
		if sightings == 3 {
			return blocked
		}
	}
	p.Fatalf("timed out waiting for %s's statement to finish or block", client)
	return ""
}

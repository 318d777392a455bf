//go:build unix

package remote

import (
	"context"
	"errors"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"lockstep/trace/fault"
)

// tempSocketDir sets up a private socket directory with a short path, and returns that path.
func tempSocketDir(t *testing.T) string {
	t.Helper()
	dir, err := os.MkdirTemp("", "remote")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	t.Setenv("XDG_RUNTIME_DIR", dir)
	return filepath.Join(dir, "lockstep")
}

func mustListen(t *testing.T, name string) (*Owner, context.Context) {
	t.Helper()
	o, ctx, err := Listen(t.Context(), name)
	if err != nil {
		t.Fatal(err)
	}
	return o, ctx
}

func wantList(t *testing.T, wantLive, wantDead []string) {
	t.Helper()
	live, dead, err := List()
	if err != nil || !reflect.DeepEqual(live, wantLive) || !reflect.DeepEqual(dead, wantDead) {
		t.Errorf("List() = %v, %v (%v), want %v and %v", live, dead, err, wantLive, wantDead)
	}
}

func mustAsk(t *testing.T, name string, r Request) Reply {
	t.Helper()
	reply, err := Ask(t.Context(), name, r)
	if err != nil {
		t.Fatal(err)
	}
	return reply
}

func TestOwnerLifecycle(t *testing.T) {
	dir := tempSocketDir(t)
	wantList(t, nil, nil)
	first, ctx := mustListen(t, "")
	second, _ := mustListen(t, "")
	mine, _ := mustListen(t, "mine")
	if names := first.Name() + second.Name() + mine.Name(); names != "12mine" {
		t.Errorf("the names are %s", names)
	}
	wantList(t, []string{"1", "2", "mine"}, nil)
	if _, _, err := Listen(t.Context(), "mine"); err == nil || err.Error() != "an ensemble named mine is already running" {
		t.Errorf("duplicate name: %v", err)
	}
	second.Close(nil)
	mine.Close(nil)
	wantList(t, []string{"1"}, nil)

	if s := mustAsk(t, "1", Request{Do: Report}).Status; !s.Starting || s.Name != "1" || s.Owner != os.Getpid() {
		t.Errorf("status during startup: %+v", s)
	}
	expire := Request{Do: Break, Fault: "expire /lock"}
	if got := mustAsk(t, "1", expire); got.Error != "ensemble 1 is still starting" {
		t.Errorf("fault during startup: %+v", got)
	}
	first.setEnsemble(&fakeEnsemble{}, time.Second, []string{"c:1", "c:2", "c:3"}, func(f fault.Fault) (string, error) { return "clients suffer " + f.String(), nil })
	for _, c := range []struct {
		fault string
		want  Reply
	}{
		{expire.Fault, Reply{Done: "clients suffer expire /lock"}},
		{"crash 1", Reply{Done: "zk1 was killed"}},
		{"crash /lock", Reply{Error: `crash: "/lock": expected leader, follower or a server number such as 2 or zk2`}},
	} {
		if got := mustAsk(t, "1", Request{Do: Break, Fault: c.fault}); got != c.want {
			t.Errorf("%s: got %+v, want %+v", c.fault, got, c.want)
		}
	}
	s := mustAsk(t, "1", Request{Do: Report}).Status
	if s.Connect != "zk://c:1,c:2,c:3" || s.Dir != "/d" || s.TickMS != 1000 || len(s.Servers) != 3 ||
		s.Servers[1].Mode != "leader" || s.Servers[1].Zxid != "0x0" || !reflect.DeepEqual(s.Cut, [][2]Server{{"zk1", "zk3"}}) {
		t.Errorf("the status is %+v", s)
	}
	if got := mustAsk(t, "1", Request{Do: "dance"}); got.Error != `the process that manages this ensemble does not support "dance"` {
		t.Errorf("unknown verb: %+v", got)
	}

	stopped := make(chan Reply)
	go func() {
		reply, _ := Ask(context.Background(), "1", Request{Do: Stop})
		stopped <- reply
	}()
	<-ctx.Done()
	if !errors.Is(context.Cause(ctx), ErrStopRequested) {
		t.Errorf("context cause = %v, want ErrStopRequested", context.Cause(ctx))
	}
	first.Close(errors.New("one remains"))
	if got := <-stopped; got.Error != "one remains" {
		t.Errorf("the reply to Stop is %+v", got)
	}
	wantList(t, nil, nil)
	if left, err := os.ReadDir(dir); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the directory still exists, with %v (%v)", left, err)
	}
	if _, err := Ask(t.Context(), "1", Request{Do: Report}); err == nil || !strings.Contains(err.Error(), "cannot find ensemble 1") {
		t.Errorf("Ask after Close: %v", err)
	}
}

func TestOwnerHandlesMalformedRequests(t *testing.T) {
	dir := tempSocketDir(t)
	o, _ := mustListen(t, "1")
	defer o.Close(nil)
	for _, sent := range []string{"", "\n", "{}\n", "{\n", "[]\n", `{"do":7}` + "\n", "no line", strings.Repeat("x", maxMessageSize) + "\n"} {
		c, err := net.Dial("unix", filepath.Join(dir, "1.sock"))
		if err != nil {
			t.Fatal(err)
		}
		c.Write([]byte(sent)) // the owner may not read all of it
		c.(*net.UnixConn).CloseWrite()
		c.SetReadDeadline(time.Now().Add(20 * time.Second))
		if n, _ := c.Read(make([]byte, 1)); n == 0 && len(sent) < maxMessageSize {
			t.Errorf("%.20q got no answer", sent)
		}
		c.Close()
	}
	if s := mustAsk(t, "1", Request{Do: Report}).Status; s == nil {
		t.Error("no status after malformed requests")
	}
}

func TestStaleSocketRemoved(t *testing.T) {
	dir := tempSocketDir(t)
	wantList(t, nil, nil)
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatalf("List created the directory: %v", err)
	}
	leaveStale := func(name string) {
		l, err := net.ListenUnix("unix", &net.UnixAddr{Name: filepath.Join(dir, name+".sock")})
		if err != nil {
			t.Fatal(err)
		}
		l.SetUnlinkOnClose(false)
		l.Close()
	}
	leaveStale("1")
	leaveStale("mine")
	wantList(t, nil, []string{"1", "mine"})
	wantList(t, nil, nil)
	leaveStale("1")
	o, _ := mustListen(t, "") // reuses the name of the stale socket
	defer o.Close(nil)
	wantList(t, []string{"1"}, nil)
}

func TestSocketDirValidation(t *testing.T) {
	dir := tempSocketDir(t)
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.Chmod(dir, 0o755); err != nil {
		t.Fatal(err)
	}
	if _, _, err := Listen(t.Context(), ""); err == nil || !strings.Contains(err.Error(), "must be a private directory owned by you") {
		t.Errorf("directory accessible to others: %v", err)
	}
	if err := os.Remove(dir); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink(os.TempDir(), dir); err != nil {
		t.Fatal(err)
	}
	if _, _, err := List(); err == nil || !strings.Contains(err.Error(), "must be a private directory owned by you") {
		t.Errorf("symbolic link: %v", err)
	}
	t.Setenv("XDG_RUNTIME_DIR", filepath.Join(t.TempDir(), strings.Repeat("long", 30)))
	if _, _, err := Listen(t.Context(), ""); err == nil || !strings.Contains(err.Error(), "too long for a socket path") {
		t.Errorf("a long path: %v", err)
	}
	file := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv("XDG_RUNTIME_DIR", file)
	if _, _, err := Listen(t.Context(), ""); err == nil || !strings.Contains(err.Error(), "set XDG_RUNTIME_DIR to a writable directory") {
		t.Errorf("directory cannot be created: %v", err)
	}
}

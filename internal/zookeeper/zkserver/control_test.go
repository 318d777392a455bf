package zkserver

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"testing"

	"lockstep/internal/zookeeper/wire"
	"lockstep/trace/fault"
)

// useTempDir sets the directory for temporary files.
func useTempDir(t *testing.T, dir string) {
	t.Setenv("TMPDIR", dir)
	t.Setenv("TMP", dir) // on Windows
}

func TestProxyTakesFaultsOnlyFromItsUser(t *testing.T) {
	dir := t.TempDir()
	useTempDir(t, dir)
	withProxy(t, func(t *testing.T, s *Server) {
		c := connect(t, s.Dial(), wire.ConnectReply{})
		c.want("create", c.roundTrip(ephemeral("/lock")), "ok")
		denied := deniedPrefix + msg.English().T("control.denied") + "\n"
		c.want("a bare command", sendText(t, s.Dial(), "ctl expire /lock\n"), denied)
		for _, guess := range []string{"", "secret"} {
			nc := s.Dial()
			io.WriteString(nc, "ctl owner expire /lock\n")
			quoted, _ := bufio.NewReader(nc).ReadString('\n')
			path, _ := strconv.Unquote(strings.TrimSpace(quoted))
			info, err := os.Stat(path)
			if err != nil {
				t.Fatal(err)
			}
			if runtime.GOOS != "windows" && info.Mode().Perm() != 0o600 {
				t.Errorf("the proof has the mode %v", info.Mode())
			}
			c.want("a wrong secret", sendText(t, nc, guess+"\n"), denied)
		}
		c.want("the session", c.roundTrip(ping), "ok")
		c.want("the owner's command", ctl(t, s, "expire /lock"), faultAppliedMsg(fault.Fault{Kind: fault.Expire}, c.session)+"\n")
		c.want("the connection", c.next(), "ended")
	})
	if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
		t.Errorf("the temporary directory has %v, %v", left, err)
	}
}

func TestProxyWithoutTemporaryDirectoryTakesNoFaults(t *testing.T) {
	useTempDir(t, filepath.Join(t.TempDir(), "missing"))
	withProxy(t, func(t *testing.T, s *Server) {
		if got := ctl(t, s, "cut all"); !strings.HasPrefix(got, ErrorPrefix) || !strings.Contains(got, "TMPDIR") {
			t.Errorf("got %q, want an error that names TMPDIR", got)
		}
	})
}

func TestControlRevealsOnlyTheProofOfItsConnection(t *testing.T) {
	dir := t.TempDir()
	for name, text := range map[string]string{
		"notes":                   "pipe pipe\nprivate",
		proofFilePrefix + "other": "127.0.0.1:1 127.0.0.1:2\nprivate",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, name := range []string{"notes", proofFilePrefix + "other", proofFilePrefix + "missing"} {
		sender, server := net.Pipe()
		revealed := make(chan string)
		go func() {
			r := bufio.NewReader(server)
			r.ReadString('\n')
			fmt.Fprintf(server, "%q\n", filepath.Join(dir, name))
			answer, _ := r.ReadString('\n')
			server.Close()
			revealed <- answer
		}()
		reply, err := controlWithProof(sender, "cut all")
		sender.Close()
		if answer := <-revealed; answer != "" || err != nil || !strings.Contains(reply, "only from the user who started it") {
			t.Errorf("%s: sent %q, and returned %q, %v", name, answer, reply, err)
		}
	}
}

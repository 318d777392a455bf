//go:build unix

package main

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkclient"
)

// secretsIn returns the names of the secrets that data contains, in plain text or in a common encoding.
func (c *credentials) secretsIn(data []byte) (found []string) {
	for name, secret := range map[string][]byte{
		"password": []byte(password), "wrong password": []byte(wrongPassword),
		"key": must(c.client.key.Bytes()), "stranger's key": must(c.stranger.key.Bytes()),
		"PEM key": bytes.Split(c.client.keyPEM, []byte("\n"))[2],
	} {
		secret = secret[:18] // a trace truncates long texts
		forms := []string{string(secret), hex.EncodeToString(secret)}
		for offset := range 3 { // the base64 form depends on the alignment
			part := secret[offset : offset+15]
			forms = append(forms, base64.StdEncoding.EncodeToString(part), base64.URLEncoding.EncodeToString(part))
		}
		if slices.ContainsFunc(forms, func(form string) bool { return bytes.Contains(data, []byte(form)) }) {
			found = append(found, name)
		}
	}
	return found
}

func (c *credentials) checkNoSecrets(t *testing.T, where string, data []byte) {
	t.Helper()
	if found := c.secretsIn(data); found != nil {
		t.Errorf("%s contains the %v", where, found)
	}
}

// checkFile searches a file for secrets, after decompressing it if it contains a gzip stream.
func (c *credentials) checkFile(t *testing.T, path string) {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if i := bytes.Index(data, []byte{0x1f, 0x8b, 8}); i >= 0 {
		events := must(gzip.NewReader(bytes.NewReader(data[i:])))
		events.Multistream(false) // a checksum follows
		data = append(data, must(io.ReadAll(events))...)
	}
	if !bytes.Contains(data, []byte("c1")) {
		t.Errorf("%s does not mention a client, so it may be in an encoding that was not searched", path)
	}
	c.checkNoSecrets(t, path, data)
}

// run runs a command line in the directory of the credentials. It checks the exit status, and that the output has the
// wanted texts and no secret.
func (c *credentials) run(t *testing.T, line string, status int, want ...string) string {
	t.Helper()
	return c.runWithInput(t, line, "", status, want...)
}

func (c *credentials) runWithInput(t *testing.T, line, input string, status int, want ...string) string {
	t.Helper()
	args := strings.Split(line, " ")
	auth := ""
	if value, ok := strings.CutPrefix(args[0], authEnvVar+"="); ok {
		auth, args = value, args[1:]
	}
	var out bytes.Buffer
	cmd := programCommand(t, args...)
	cmd.Dir, cmd.Stdout, cmd.Stderr, cmd.Env = c.dir, &out, &out, append(os.Environ(), authEnvVar+"="+auth)
	cmd.Stdin = strings.NewReader(input)
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	checkExitStatus(t, cmd, status)
	for _, text := range want {
		if !strings.Contains(out.String(), text) {
			t.Errorf("%s: the output lacks %q:\n%s", line, text, &out)
		}
	}
	c.checkNoSecrets(t, "the output of "+line, out.Bytes())
	return out.String()
}

// checkRejected checks that each command exits with status 3 and the cause, and leaves nothing to clean up.
func (c *credentials) checkRejected(t *testing.T, server, flags, cause string, commands ...string) {
	t.Helper()
	for _, command := range commands {
		line := strings.TrimSpace(command + " zk://" + server + " " + flags)
		if out := c.run(t, line, exitServerUnavailable, cause); strings.Contains(out, "cleanup") || strings.Contains(out, "could not remove") {
			t.Errorf("%s tried to remove a znode that it never created:\n%s", line, out)
		}
	}
}

var (
	sessionCommands = []string{"run queue --on", "compare herd queue --on", "verify queue --on", "locks"}
	allCommands     = append([]string{"record --save rejected.trace"}, sessionCommands...)
)

// checkAccepted runs every command on a server that holdProtectedLock has prepared, and searches all output for secrets.
func (c *credentials) checkAccepted(t *testing.T, admin *zkclient.Session, flags string) {
	target := "zk://" + admin.DialedAddr() + "/app " + flags
	c.run(t, "compare herd queue --n 2,10 --on "+target, 0, "herd", "queue")
	if out := c.run(t, "locks "+target, 0, "/app/orders", "127.0.0.1:"); strings.Contains(out, "Incomplete") || strings.Contains(out, "EOF") {
		t.Errorf("locks could not read everything:\n%s", out)
	}
	c.run(t, "locks --format json "+target, 0, "lock-0000000000")
	c.run(t, "verify queue --on "+target, 0, "1 scenario matched")
	c.run(t, "run queue --detail --save run.trace --on "+target, 0, "c1")
	c.run(t, "run run.trace --cast run.cast", 0)
	for _, format := range []string{"json", "events", "mermaid", "svg"} {
		c.run(t, "run queue --set n=2 --format "+format+" --on "+target, 0, "c1")
	}
	c.run(t, "run "+drivenLink+" --save ordered.trace --on "+target, 0, "gave the same")
	// These faults make the clients, and Lockstep itself, resume a session on a new connection.
	c.run(t, "run reconnect.yaml --detail --on "+target, 0, "c2")

	// The recorded client sends its own password through the proxy, in plaintext.
	c.run(t, "record --data --save record.trace "+target+" -- sh client.sh", 0, "/app/orders")
	c.run(t, "page run.trace -o run.html", 0)
	c.run(t, "page record.trace -o record.html", 0)

	args := strings.Fields("play queue --no-quiz --save play.trace --on " + target)
	for i := range args {
		if slices.Contains([]string{"--save", "--auth-file", "--tls-ca", "--tls-cert", "--tls-key"}, args[i]) {
			args[i+1] = filepath.Join(c.dir, args[i+1])
		}
	}
	term := startTerminal(t, nil, args...)
	term.wait("real server")
	term.wait("c1")
	term.press("y") // asks for a link
	term.press("q")
	term.expectExit(0)
	c.checkNoSecrets(t, "the player's screen", term.written.Bytes())
	c.checkNoSecrets(t, "the player's screen", []byte(term.screen.Transcript()))
	for _, name := range []string{"run.trace", "run.cast", "run.html", "record.trace", "record.html", "play.trace", "ordered.trace"} {
		c.checkFile(t, filepath.Join(c.dir, name))
	}
	c.checkShell(t, target)
	c.checkSweeper(t, admin, target) // also checks that the shell removed its znodes
}

// checkShell checks that the shell's sessions have the credentials, and that it copes with ACLs that exclude Lockstep's
// own sessions.
func (c *credentials) checkShell(t *testing.T, target string) {
	input := strings.Join([]string{
		"connect", "whoami",
		"create /unreadable x world:anyone:w",
		"create /readonly x world:anyone:ra", "setAcl /readonly world:anyone:cra", "create /readonly/a",
		"addauth digest bob:" + wrongPassword,
		"create /bob x digest:bob:" + digestHash("bob:"+wrongPassword) + ":cdrw", "create -e /bob/e", "create /bob/p",
		"c2: ls /bob", "expire c1", "save shell.trace",
	}, "\n")
	out := c.runWithInput(t, "shell --on "+target, input, 0, "\ndigest: alice\n", "Insufficient permission : /bob", "/bob/e was deleted")
	if strings.Contains(out, "could not remove") {
		t.Errorf("the shell left znodes behind:\n%s", out)
	}
	c.checkFile(t, filepath.Join(c.dir, "shell.trace"))
}

// checkSweeper kills a run, and checks that its sweeper can delete the znodes without a secret on its command line.
func (c *credentials) checkSweeper(t *testing.T, admin *zkclient.Session, target string) {
	runs := func() int {
		_, reply, err := admin.Do(&wire.GetChildrenRequest{Path: "/app"})
		if err != nil {
			t.Fatal(err)
		}
		return len(reply.(*wire.ChildrenReply).Children) - 1 // all but the held lock
	}
	if n := runs(); n != 0 {
		t.Fatalf("%d earlier runs left their znodes behind", n)
	}
	cmd := programCommand(t, strings.Fields("run crash-persistent --on "+target)...)
	cmd.Dir = c.dir
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	defer cmd.Wait()
	defer cmd.Process.Kill()
	tier.Eventually(t, "the run to create its znode", func() bool { return runs() == 1 })
	processes, _ := filepath.Glob("/proc/[0-9]*/cmdline") // empty on systems without /proc
	sweepers := 0
	for _, p := range processes {
		if line, _ := os.ReadFile(p); bytes.Contains(line, []byte("sweep\x00zk://"+admin.DialedAddr()+"\x00")) {
			sweepers++
			c.checkNoSecrets(t, "the sweeper's command line", line)
		}
	}
	if sweepers == 0 && len(processes) > 0 {
		t.Error("found no sweeper")
	}
	cmd.Process.Signal(syscall.SIGKILL)
	tier.Eventually(t, "the sweeper to delete the run's znode", func() bool { return runs() == 0 })
}

func TestDigestACL(t *testing.T) {
	t.Parallel()
	c := newCredentials(t)
	addr := startSecuredServer(t, nil, plaintextPort)
	c.checkAccepted(t, holdProtectedLock(t, c.dialer(false), addr), "--auth-file auth")
	c.run(t, authEnvVar+"=alice:"+password+" run queue --quiet --on zk://"+addr+"/app", 0, " at "+addr+"/app.\n")
	c.checkRejected(t, addr+"/app", "--auth-file wrong-auth", "password is wrong", sessionCommands...)
	c.checkRejected(t, addr+"/app", "", "the ACL of /app denies access; for a digest ACL, use --auth-file", "run queue --on", "run "+drivenLink+" --on")
	c.checkRejected(t, addr+"/app", "--auth-file wrong-auth", "password is wrong", "shell --on")
	c.checkRejected(t, addr+"/missing", "", "/missing does not exist", "run queue --on", "run "+drivenLink+" --on")
	c.checkRejected(t, addr, "--tls", "the port expects plaintext", allCommands...)
}

func TestTLSPort(t *testing.T) {
	t.Parallel()
	c := newCredentials(t)
	d := c.dialer(true)
	addr := startSecuredServer(t, d, c.tlsPort()+"ssl.enabledProtocols=TLSv1.2,TLSv1.3\n")
	c.checkAccepted(t, holdProtectedLock(t, d, addr), "--auth-file auth --tls-ca ca.pem --tls-cert client.crt --tls-key client.key")
	const good = "--tls-ca ca.pem --tls-cert client.pem"
	byName := strings.Replace(addr, "127.0.0.1", "localhost", 1)
	c.run(t, "run queue --quiet --tls-skip-hostname "+good+" --on zk://"+byName, 0)
	c.checkRejected(t, byName, good, "does not match the host name", allCommands...)
	c.checkRejected(t, addr, "--tls-ca other-ca.pem --tls-cert client.pem", `not signed by a trusted CA; use --tls-ca with the certificate of its issuer, "CN=Test CA"`, allCommands...)
	c.checkRejected(t, addr, "--tls-ca other-ca.pem --tls-skip-hostname", "not signed by a trusted CA", "locks")
	c.checkRejected(t, addr, "--tls", "not signed by a trusted CA", "locks")
	c.checkRejected(t, addr, "--tls-ca ca.pem", "asked for a client certificate", "locks")
	c.checkRejected(t, addr, "--tls-ca ca.pem --tls-cert stranger.pem", "ssl.trustStore", "locks")
	c.checkRejected(t, addr+"/app", good+" --auth-file wrong-auth", "password is wrong", sessionCommands...)
	c.checkRejected(t, addr, "--auth-file auth", "the port expects TLS", allCommands...)
}

// The cons command lists only the clients of one port. Those of the other port are not disconnected.
func TestLocksWithBothPorts(t *testing.T) {
	t.Parallel()
	c := newCredentials(t)
	port := reservePort(t)
	secure := startSecuredServer(t, c.dialer(true), c.tlsPort()+fmt.Sprintf(plaintextPort, port))
	plain := fmt.Sprint("127.0.0.1:", port)
	holder := holdProtectedLock(t, c.dialer(false), plain)
	const flags = " --format json --auth-file auth"
	locks := "locks " + secure + flags + " --tls-ca ca.pem --tls-cert client.pem"
	c.run(t, locks, 0, "other port")
	c.run(t, "locks "+plain+flags, 0, "/app/orders")
	c.checkRejected(t, secure, "--tls-ca ca.pem", "asked for a client certificate", "locks") // TLS 1.2 in ZooKeeper 3.8
	holder.Disconnect()
	tier.Eventually(t, "the server to drop the connection", func() bool {
		answer, _ := c.dialer(false).Query(t.Context(), plain, "cons")
		return strings.Count(answer, "(queued=") == 1
	})
	c.run(t, locks, exitCheckFailed, `"orphan"`)
}

func TestSASLRequired(t *testing.T) {
	t.Parallel()
	c := newCredentials(t)
	addr := startSecuredServer(t, nil, plaintextPort+"sessionRequireClientSASLAuth=true\n"+
		"authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\n")
	c.checkRejected(t, addr, "--auth-file auth", "requires SASL (sessionRequireClientSASLAuth), which Lockstep does not support", sessionCommands...)
	c.run(t, "record --save sasl.trace "+addr+" -- true", 0) // the recorded clients perform SASL themselves
}

// A server that serves only authenticated sessions shows that every connection sends the credentials.
func TestDigestRequired(t *testing.T) {
	t.Parallel()
	c := newCredentials(t)
	addr := startSecuredServer(t, nil, plaintextPort+"enforce.auth.enabled=true\nenforce.auth.schemes=digest\n")
	c.run(t, "run reconnect.yaml --auth-file auth --on zk://"+addr, 0, "c2")
	c.checkRejected(t, addr, "", "enforce.auth.schemes", "run queue --on")
}

func TestInvalidSecurityFlags(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newCredentials(t)
	addr := fmt.Sprint("127.0.0.1:", reservePort(t))
	for flags, want := range map[string]string{
		"--tls-ca missing.pem":                          "--tls-ca: open missing.pem: no such file",
		"--tls-ca=":                                     "--tls-ca: the file name is empty",
		"--tls-ca empty":                                "no valid PEM certificate",
		"--tls-ca client.key":                           "no valid PEM certificate",
		"--tls-ca store.jks":                            "convert a JKS",
		"--tls-cert client.key":                         "--tls-cert: the file contains no PEM certificate",
		"--tls-cert client.crt":                         "--tls-key: expected a file with the PEM private key",
		"--tls-key client.key":                          "--tls-key requires --tls-cert",
		"--tls-cert client.crt --tls-key stranger.pem":  "does not match",
		"--tls-cert client.crt --tls-key encrypted.key": "the key is encrypted",
		"--tls-skip-hostname":                           "requires --tls-ca",
		"--tls=false --tls-ca ca.pem":                   "--tls=false cannot be used",
		"--auth-file client.key":                        "client.key:1: expected user:password",
		"--auth-file alice:" + password:                 "expected the name of a file",
	} {
		c.run(t, "locks "+addr+" "+flags, exitInvalidInput, want)
	}
	for _, command := range allCommands {
		c.run(t, command+" zk://alice:"+password+"@"+addr, exitInvalidInput, "cannot contain credentials")
	}
	c.run(t, "run queue --on alice:"+password+"@"+addr, exitInvalidInput, "expected sim")
	for _, command := range []string{"run queue", "play queue", "compare herd queue", "verify queue"} {
		c.run(t, command+" --tls", exitInvalidInput, "--tls applies only to an existing ensemble")
	}
	c.run(t, authEnvVar+"=malformed run queue --quiet", 0) // the simulator ignores the variable
}

func TestSecretsAreFound(t *testing.T) {
	c := newCredentials(t)
	encoded := base64.StdEncoding.EncodeToString([]byte("bob:" + password))
	for _, text := range []string{password, encoded, string(c.client.keyPEM), base64.StdEncoding.EncodeToString(c.client.keyPEM)} {
		if c.secretsIn([]byte(text)) == nil {
			t.Errorf("found no secret in %q", text)
		}
	}
}

//go:build unix

package main

import (
	"bytes"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha1"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"lockstep/internal/realio/supervise"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/realzk/ensemble"
	"lockstep/zk"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// identity is a generated certificate and its key.
type identity struct {
	cert            *x509.Certificate
	key             *ecdsa.PrivateKey
	certPEM, keyPEM []byte
}

// newIdentity returns a certificate for the addresses. If issuer is nil, it returns a CA.
func newIdentity(name string, issuer *identity, addrs ...net.IP) *identity {
	id := &identity{key: must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader))}
	id.cert = &x509.Certificate{Subject: pkix.Name{CommonName: name}, IPAddresses: addrs,
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(24 * time.Hour), IsCA: issuer == nil, BasicConstraintsValid: true}
	if issuer == nil {
		issuer = id
	}
	der := must(x509.CreateCertificate(rand.Reader, id.cert, issuer.cert, &id.key.PublicKey, issuer.key))
	id.cert = must(x509.ParseCertificate(der))
	id.certPEM = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
	id.keyPEM = pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: must(x509.MarshalPKCS8PrivateKey(id.key))})
	return id
}

const (
	password      = "correct:horse-battery-staple"
	wrongPassword = "Tr0ub4dor-and-three"
)

const reconnectScenario = `title: Reconnect
chapter: Tests
goal: Resume sessions on new connections.
lock: queue-marked
processes: 2
script:
  - start: c1
  - until: c1 holds
  - drop request: c2
  - start: c2
  - until: settled
  - expire: c1
  - until: c2 holds
`

// credentials is a directory of generated certificates, keys and passwords, and of other input for the commands.
type credentials struct {
	dir        string
	ca, client *identity
	stranger   *identity // a client of another CA
}

func newCredentials(t *testing.T) *credentials {
	ca, otherCA := newIdentity("Test CA", nil), newIdentity("Other CA", nil)
	c := &credentials{t.TempDir(), ca, newIdentity("client", ca), newIdentity("stranger", otherCA)}
	server := newIdentity("server", ca, net.IPv4(127, 0, 0, 1)) // not valid for the name localhost
	for name, parts := range map[string][][]byte{
		"ca.pem": {ca.certPEM}, "other-ca.pem": {otherCA.certPEM}, "server.pem": {server.keyPEM, server.certPEM},
		"client.crt": {c.client.certPEM}, "client.key": {c.client.keyPEM}, "client.pem": {c.client.keyPEM, c.client.certPEM},
		"stranger.pem": {c.stranger.certPEM, c.stranger.keyPEM},
		"auth":         {[]byte("reader:unused\r\nalice:" + password + "\r\n")}, "wrong-auth": {[]byte("alice:" + wrongPassword)},
		"store.jks": {{0xfe, 0xed, 0xfe, 0xed, 0, 0, 0, 2}}, "empty": nil,
		"reconnect.yaml": {[]byte(reconnectScenario)}, "client.sh": {[]byte(`exec lockstep locks "$ZOOKEEPER" --auth-file auth`)},
		"encrypted.key": {pem.EncodeToMemory(&pem.Block{Type: "ENCRYPTED PRIVATE KEY", Bytes: []byte("ciphertext")})},
	} {
		if err := os.WriteFile(filepath.Join(c.dir, name), bytes.Join(parts, nil), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return c
}

// dialer returns a dialer with the correct password and, if useTLS is set, the correct certificates.
func (c *credentials) dialer(useTLS bool) *zkclient.Dialer {
	return must(zkclient.NewDialer(zkclient.Security{Digests: [][]byte{[]byte("alice:" + password)},
		TLS: useTLS, CA: c.ca.certPEM, Cert: c.client.certPEM, Key: c.client.keyPEM}))
}

const plaintextPort = "clientPort=%d\nclientPortAddress=127.0.0.1\n"

// tlsPort returns the settings of a server that has only a TLS port and requires a client certificate.
func (c *credentials) tlsPort() string {
	return "secureClientPort=%d\nsecureClientPortAddress=127.0.0.1\n" +
		"serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory\n" +
		"ssl.keyStore.location=" + filepath.Join(c.dir, "server.pem") + "\nssl.trustStore.location=" + filepath.Join(c.dir, "ca.pem") + "\n"
}

func reservePort(t *testing.T) int {
	ports, release, err := supervise.ReservePorts(1)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(release)
	return ports[0]
}

// startSecuredServer is like [startStandalone], with a short tick and long sessions.
func startSecuredServer(t *testing.T, d *zkclient.Dialer, settings string) string {
	return startStandalone(t, d, settings+"tickTime=500\nmaxSessionTimeout=600000\n")
}

// startStandalone starts a server whose zoo.cfg ends with the settings, and returns its address. The last value of a key takes
// precedence, and %d stands for a free port.
func startStandalone(t *testing.T, d *zkclient.Dialer, settings string) string {
	testserver.NeedZooKeeper(t)
	install := must(ensemble.Find())
	// Debian installs all of Netty with ZooKeeper, but the manifest omits these jars, which TLS needs.
	for _, jar := range []string{"netty-codec.jar", "netty-resolver.jar", "netty-transport-native-unix-common.jar"} {
		install.Classpath = append(install.Classpath, filepath.Join(filepath.Dir(install.Classpath[0]), jar))
	}
	port := reservePort(t)
	guard, dir, err := supervise.NewTempGuard("lockstep-secured-")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { guard.Close() })
	config := "dataDir=data\ntickTime=2000\nmaxClientCnxns=0\nadmin.enableServer=false\n4lw.commands.whitelist=*\nforceSync=no\n" +
		strings.Replace(settings, "%d", fmt.Sprint(port), 1)
	if err := os.WriteFile(filepath.Join(dir, "zoo.cfg"), []byte(config), 0o600); err != nil {
		t.Fatal(err)
	}
	server, err := guard.Start(dir, install.Java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m", "-XX:-UsePerfData",
		"-cp", strings.Join(install.Classpath, ":"), "org.apache.zookeeper.server.ZooKeeperServerMain", filepath.Join(dir, "zoo.cfg"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Kill)
	addr := fmt.Sprintf("127.0.0.1:%d", port)
	ctx := tier.WaitContext(t)
	if err := server.Await(ctx, func() bool {
		ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
		defer cancel()
		answer, _ := d.Query(ctx, addr, "srvr")
		return strings.Contains(answer, "Mode: standalone")
	}); err != nil {
		t.Fatal(err)
	}
	return addr
}

// digestHash returns the hash of user:password as a digest ACL has it.
func digestHash(credentials string) string {
	sum := sha1.Sum([]byte(credentials))
	return base64.StdEncoding.EncodeToString(sum[:])
}

// holdProtectedLock creates the chroot /app and a held lock in it, which only alice may access.
func holdProtectedLock(t *testing.T, d *zkclient.Dialer, addr string) *zkclient.Session {
	s, err := d.Dial(t.Context(), addr, wire.ConnectRequest{Timeout: 600_000}, nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Disconnect)
	acl := []zk.ACL{{Perms: zk.PermAll, Scheme: "digest", ID: "alice:" + digestHash("alice:"+password)}}
	for _, req := range []zk.Request{
		zk.NewCreate("/app", nil, zk.Persistent, acl, 0),
		zk.NewCreate("/app/orders", nil, zk.Persistent, acl, 0),
		zk.NewCreate("/app/orders/lock-", nil, zk.EphemeralSequential, acl, 0),
	} {
		if _, _, err := s.Do(req); err != nil {
			t.Fatal(err)
		}
	}
	return s
}

//go:build platforms

package platforms

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"testing"
	"time"

	"lockstep/internal/repotest/tier"
)

// Automation would otherwise turn off the strict origin policy, and give all files on disk one storage. The proxy, on a
// closed port, keeps the browser's own services off the network.
const firefoxPreferences = `user_pref("marionette.port", %s);
user_pref("security.fileuri.strict_origin_policy", true);
user_pref("ui.prefersReducedMotion", 1);
user_pref("network.proxy.type", 1);
user_pref("network.proxy.socks", "127.0.0.1");
user_pref("network.proxy.socks_port", %s);
user_pref("network.proxy.socks5_remote_dns", true);
user_pref("network.proxy.allow_bypass", false);
user_pref("network.proxy.failover_direct", false);
`

// marionette speaks Firefox's own protocol for WebDriver commands, because Debian does not package geckodriver. Each
// message is a length, a colon and that many bytes of JSON.
type marionette struct {
	conn   net.Conn
	reader *bufio.Reader
	lastID int
}

// startFirefox starts Firefox with the profile in home. It returns a function that quits it, as a user would.
func startFirefox(t *testing.T, home string) (b *browser, quit func()) {
	t.Helper()
	firefox, port := need(t, "firefox-esr"), freePort(t)
	preferences := fmt.Sprintf(firefoxPreferences, port, freePort(t))
	if err := os.WriteFile(filepath.Join(home, "user.js"), []byte(preferences), 0o666); err != nil {
		t.Fatal(err)
	}
	wait := start(t, home, nil, firefox, "--headless", "--marionette", "--no-remote", "--profile", home)
	conn := dial(t, port)
	m := &marionette{conn: conn, reader: bufio.NewReader(conn)}
	if err := m.receive(new(any)); err != nil { // the greeting
		t.Fatal(err)
	}
	b = &browser{T: t, driver: m}
	b.do(command{name: "WebDriver:NewSession"}, object{})
	b.do(resize, object{"width": 1280, "height": 900})
	return b, func() {
		b.do(command{name: "Marionette:Quit"}, object{})
		if err := wait(); err != nil {
			t.Fatal(err)
		}
	}
}

func (m *marionette) receive(message any) error {
	m.conn.SetDeadline(time.Now().Add(tier.WaitTimeout))
	var length int
	if _, err := fmt.Fscanf(m.reader, "%d:", &length); err != nil {
		return err
	}
	data := make([]byte, length)
	if _, err := io.ReadFull(m.reader, data); err != nil {
		return err
	}
	return json.Unmarshal(data, message)
}

func (m *marionette) call(c command, parameters object) (any, error) {
	const request = 0
	m.lastID++
	data, err := json.Marshal([]any{request, m.lastID, c.name, parameters})
	if err != nil {
		return nil, err
	}
	if _, err := fmt.Fprintf(m.conn, "%d:%s", len(data), data); err != nil {
		return nil, err
	}
	var failure, result object
	if err := m.receive(&[]any{new(int), new(int), &failure, &result}); err != nil {
		return nil, err
	}
	if failure != nil {
		return nil, fmt.Errorf("%s: %v", c.name, failure["message"])
	}
	return result["value"], nil
}

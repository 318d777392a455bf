//go:build platforms

package platforms

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"testing"

	"lockstep/internal/repotest/tier"
)

// webDriver sends commands over HTTP. Its value is the URL of the session.
type webDriver string

// startWebKit starts WebKitGTK's MiniBrowser on a virtual display.
func startWebKit(t *testing.T) *browser {
	t.Helper()
	driver, xvfb, port := need(t, "WebKitWebDriver"), need(t, "xvfb-run"), freePort(t)
	found, _ := filepath.Glob("/usr/lib/*/webkit2gtk-*/MiniBrowser")
	if len(found) == 0 {
		tier.Need(t, "MiniBrowser", fmt.Errorf("it is not in /usr/lib"))
	}
	env := []string{"WEBKIT_DISABLE_COMPOSITING_MODE=1", "NO_AT_BRIDGE=1"} // there is no GPU and no desktop
	start(t, t.TempDir(), env, xvfb, "--auto-servernum", "--server-args=-screen 0 1400x1000x24", driver, "--port="+port)
	dial(t, port).Close()

	sessions := webDriver("http://127.0.0.1:" + port + "/session")
	options := object{"webkitgtk:browserOptions": object{"binary": found[0], "args": []string{"--automation"}}}
	session, err := sessions.call(command{method: "POST"}, object{"capabilities": object{"alwaysMatch": options}})
	if err != nil {
		t.Fatal(err)
	}
	b := &browser{T: t, driver: sessions + webDriver(fmt.Sprint("/", session.(object)["sessionId"]))}
	t.Cleanup(func() { b.driver.call(command{method: "DELETE"}, nil) })
	b.do(resize, object{"width": 1280, "height": 900})
	return b
}

func (session webDriver) call(c command, parameters object) (any, error) {
	var body bytes.Buffer
	if c.method == "POST" {
		if err := json.NewEncoder(&body).Encode(parameters); err != nil {
			return nil, err
		}
	}
	request, err := http.NewRequest(c.method, string(session)+c.path, &body)
	if err != nil {
		return nil, err
	}
	response, err := (&http.Client{Timeout: tier.WaitTimeout}).Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	var result struct{ Value any }
	if err := json.NewDecoder(response.Body).Decode(&result); err != nil {
		return nil, err
	}
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s: %v", c.path, result.Value)
	}
	return result.Value, nil
}

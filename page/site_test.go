package page_test

import (
	"cmp"
	"context"
	"io"
	"mime"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"lockstep/page"
	"lockstep/realzk/realtest"
)

const siteRoot = "/teaching/locks/"

// siteFiles returns the site's files by name. Each is rendered once, when some test first asks for it.
var siteFiles = sync.OnceValues(func() (map[string]func() (string, error), error) {
	files := map[string]func() (string, error){}
	err := page.Site(context.Background(), func(name string, content func(io.Writer) error) error {
		files[name] = sync.OnceValues(func() (string, error) {
			var body strings.Builder
			err := content(&body)
			return body.String(), err
		})
		return nil
	})
	return files, err
})

// needSite returns siteFiles. It skips or fails the test if the simulator has not been built.
func needSite(t testing.TB) map[string]func() (string, error) {
	t.Helper()
	if !page.HasSimulator() {
		realtest.Need(t, "The course", page.ErrNoSimulator)
	}
	files, err := siteFiles()
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// saveSite writes the site to a directory, and returns its name.
func saveSite(t testing.TB) string {
	t.Helper()
	dir := t.TempDir()
	for name, content := range needSite(t) {
		body, err := content()
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if err := os.WriteFile(filepath.Join(dir, name), []byte(body), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// serveSite serves the site under a sub-path, and returns its URL. Any request outside the site fails the test. If hold
// is not nil, the simulator is not sent until it is closed.
func serveSite(t testing.TB, hold <-chan struct{}) string {
	files := needSite(t)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/favicon.ico" {
			return
		}
		name, inSite := strings.CutPrefix(r.URL.Path, siteRoot)
		content := files[cmp.Or(name, "index.html")]
		if !inSite || content == nil {
			t.Errorf("the site has no file %s", r.URL.Path)
			return
		}
		if hold != nil && name == "simulator.js" {
			select {
			case <-hold:
			case <-r.Context().Done():
			}
		}
		w.Header().Set("Cache-Control", "max-age=3600")
		w.Header().Set("Content-Type", "text/html")
		if path.Ext(r.URL.Path) == ".js" {
			w.Header().Set("Content-Type", mime.TypeByExtension(".js"))
		}
		body, err := content()
		if err != nil {
			t.Errorf("%s: %v", r.URL.Path, err)
		}
		io.WriteString(w, body) // the browser may have left the page
	}))
	t.Cleanup(server.Close)
	return server.URL + siteRoot
}

package page_test

import (
	"context"
	"io"
	"mime"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"sync"
	"testing"

	"lockstep/page"
	"lockstep/realzk/realtest"
)

const siteRoot = "/teaching/locks/"

// siteFiles returns the site's files by path. Each is rendered once, when some test first asks for it.
var siteFiles = sync.OnceValues(func() (map[string]func() (string, error), error) {
	files := map[string]func() (string, error){}
	err := page.Site(context.Background(), func(name string, content func(io.Writer) error) error {
		files[siteRoot+name] = sync.OnceValues(func() (string, error) {
			var body strings.Builder
			err := content(&body)
			return body.String(), err
		})
		return nil
	})
	files[siteRoot] = files[siteRoot+"index.html"]
	return files, err
})

// serveSite serves the site under a sub-path, and returns its URL. Any request outside the site fails the test. If hold
// is not nil, the simulator is not sent until it is closed.
func serveSite(t testing.TB, hold <-chan struct{}) string {
	if !page.HasSimulator() {
		realtest.Need(t, "The course", page.ErrNoSimulator)
	}
	files, err := siteFiles()
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/favicon.ico" {
			return
		}
		content := files[r.URL.Path]
		if content == nil {
			t.Errorf("the site has no file %s", r.URL.Path)
			return
		}
		if hold != nil && r.URL.Path == siteRoot+"simulator.js" {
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

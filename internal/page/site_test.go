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
	"regexp"
	"strings"
	"sync"
	"testing"

	"lockstep/internal/page"
	"lockstep/internal/repotest/tier"
)

const siteRoot = "/teaching/locks/"

// rendered maps the key of a file of a site to a function that returns its text.
var rendered sync.Map

// renderOnce returns the text that content writes. It calls content only for the first test that asks for the key.
func renderOnce(key string, content func(io.Writer) error) (string, error) {
	text, _ := rendered.LoadOrStore(key, sync.OnceValues(func() (string, error) {
		var body strings.Builder
		err := content(&body)
		return body.String(), err
	}))
	return text.(func() (string, error))()
}

// siteFiles returns the files of the site in one language, by name.
var siteFiles = sync.OnceValues(func() (map[string]func() (string, error), error) {
	files := map[string]func() (string, error){}
	err := page.Site(context.Background(), func(name string, content func(io.Writer) error) error {
		files[name] = func() (string, error) { return renderOnce(name, content) }
		return nil
	})
	return files, err
})

// needSite returns siteFiles. It skips or fails the test if the simulator has not been built.
func needSite(t testing.TB) map[string]func() (string, error) {
	t.Helper()
	tier.Slow(t) // the site records every lesson
	if !page.HasSimulator() {
		tier.Need(t, "The course", page.ErrNoSimulator)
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

// writeSiteFiles writes the files of the multilingual site whose names match pattern, and returns their directory. It
// changes the language of the process, so the test must not yet be parallel.
func writeSiteFiles(t *testing.T, pattern string) string {
	t.Helper()
	site, needed := t.TempDir(), regexp.MustCompile(pattern)
	err := page.MultilingualSite(t.Context(), func(name string, content func(io.Writer) error) error {
		isStorage := strings.HasPrefix(name, "storage.") // which every page on disk loads
		if !needed.MatchString(name) && !isStorage {
			return nil
		}
		body, err := renderOnce("multilingual/"+name, content)
		if err != nil {
			return err
		}
		return os.WriteFile(filepath.Join(site, name), []byte(body), 0o666)
	})
	if err != nil {
		t.Fatal(err)
	}
	return site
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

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

	"lockstep/internal/i18n"
	"lockstep/internal/page"
	"lockstep/internal/repotest/tier"
)

const siteRoot = "/teaching/locks/"

// renderOnce returns a function that returns the text that content writes. Only its first call renders the text.
func renderOnce(content func(io.Writer) error) func() (string, error) {
	return sync.OnceValues(func() (string, error) {
		var body strings.Builder
		err := content(&body)
		return body.String(), err
	})
}

// siteFiles returns the files of the site in one language, by name.
var siteFiles = sync.OnceValues(func() (map[string]func() (string, error), error) {
	files := map[string]func() (string, error){}
	err := page.Site(context.Background(), func(name string, content func(io.Writer) error) error {
		files[name] = renderOnce(content)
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

// saveFile writes a file of a site to a directory. It writes the stand-in in place of a simulator.
func saveFile(t testing.TB, dir, name string, content func() (string, error)) {
	t.Helper()
	if usesStandIn && isSimulatorScript(name) {
		content = standInScript
	}
	writeContent(t, filepath.Join(dir, name), content)
}

func writeContent(t testing.TB, file string, content func() (string, error)) {
	t.Helper()
	body, err := content()
	if err != nil {
		t.Fatalf("%s: %v", file, err)
	}
	if err := os.WriteFile(file, []byte(body), 0o666); err != nil {
		t.Fatal(err)
	}
}

// withWasm replaces the stand-in of a site on disk with the WebAssembly simulator of the named script.
func withWasm(t testing.TB, dir, name string) {
	t.Helper()
	writeContent(t, filepath.Join(dir, name), needSite(t)[name])
}

// saveSite writes the site to a directory, and returns its name.
func saveSite(t testing.TB) string {
	t.Helper()
	dir := t.TempDir()
	for name, content := range needSite(t) {
		saveFile(t, dir, name, content)
	}
	return dir
}

// multilingualFiles returns the files of the multilingual site, by name. It and its functions change the language of the
// process while they run.
var multilingualFiles = sync.OnceValues(func() (map[string]func() (string, error), error) {
	files := map[string]func() (string, error){}
	err := page.MultilingualSite(context.Background(), func(name string, content func(io.Writer) error) error {
		language := i18n.Language()
		files[name] = renderOnce(func(w io.Writer) error {
			restore := i18n.Use(language)
			defer restore()
			return content(w)
		})
		return nil
	})
	return files, err
})

// writeSiteFiles writes the files of the multilingual site whose names match pattern, and returns their directory. It
// changes the language of the process, so the test must not yet be parallel.
func writeSiteFiles(t *testing.T, pattern string) string {
	t.Helper()
	tier.Slow(t)
	files, err := multilingualFiles()
	if err != nil {
		t.Fatal(err)
	}
	site, needed := t.TempDir(), regexp.MustCompile(pattern)
	for name, content := range files {
		isStorage := strings.HasPrefix(name, "storage.") // which every page on disk loads
		if needed.MatchString(name) || isStorage {
			saveFile(t, site, name, content)
		}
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
		if isSimulatorScript(name) && strings.HasSuffix(r.UserAgent(), standInAgent) {
			content = standInScript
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

package page_test

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"mime"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path"
	"strings"
	"testing"

	cdppage "github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// withFile returns the address of a site in which the named file has the given content. A site on disk is changed in place.
func withFile(t *testing.T, site, name, content string) string {
	if dir, onDisk := strings.CutPrefix(site, "file://"); onDisk {
		if err := os.WriteFile(dir+name, []byte(content), 0o666); err != nil {
			t.Fatal(err)
		}
		return site
	}
	address, err := url.Parse(site)
	if err != nil {
		t.Fatal(err)
	}
	original := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: address.Scheme, Host: address.Host})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if path.Base(r.URL.Path) != name {
			original.ServeHTTP(w, r)
			return
		}
		w.Header().Set("Content-Type", mime.TypeByExtension(path.Ext(name)))
		io.WriteString(w, content)
	}))
	t.Cleanup(server.Close)
	return server.URL + address.Path
}

// simulatorScript returns a simulator.js with the real worker, and the given bytes in place of the compressed program.
func simulatorScript(t *testing.T, program []byte) string {
	var worker []byte
	for _, name := range []string{"wasm_exec.js", "worker.js"} {
		code, err := os.ReadFile("worker/" + name)
		if err != nil {
			t.Fatal(err)
		}
		worker = append(worker, code...)
	}
	data, err := json.Marshal([]any{string(worker), program})
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("loaded(%s);", data)
}

// Each kind of page reports a simulator that cannot start, at whichever stage it fails.
func TestSimulatorFailsToStart(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	var compressed bytes.Buffer
	z := gzip.NewWriter(&compressed)
	io.WriteString(z, "not WebAssembly")
	z.Close()

	b := startBrowser(t)
	for _, c := range []struct{ script, want string }{
		{"", "simulator.js is damaged"},
		{simulatorScript(t, []byte("not compressed")), "The simulator stopped"},
		{simulatorScript(t, compressed.Bytes()), "The simulator stopped"},
	} {
		broken := withFile(t, site, "simulator.js", c.script)
		for _, name := range []string{"task-watch.html", "challenge-persistent.html", "own-lock.html?exercise"} {
			b.navigate(broken + name)
			b.await(fmt.Sprintf(`document.body.innerText.includes(%q) && !document.body.innerText.includes("Loading")`, c.want))
		}
	}
}

// beforeEachPage runs a script in each page that the browser opens from now on, before the page's own scripts.
func (b *browser) beforeEachPage(script string) {
	b.Helper()
	params := cdppage.AddScriptToEvaluateOnNewDocumentParams{Source: script}
	if _, err := chromedp.Call(b.ctx, cdppage.AddScriptToEvaluateOnNewDocument, params); err != nil {
		b.Fatal(err)
	}
}

func TestCourseWarnsWithoutStorage(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	expectWarning := func(want bool) {
		for _, name := range []string{"index.html", "herd.html?course", "task-watch.html?course", "challenge-persistent.html?course"} {
			b.navigate(site + name)
			b.await(`document.querySelector("header + #unsaved")`)
			expect(b, `document.getElementById("unsaved").checkVisibility()`, want)
		}
	}
	expectWarning(false)
	b.beforeEachPage(`Object.defineProperty(window, "localStorage", {get() { throw new DOMException("", "SecurityError"); }})`)
	expectWarning(true)
}

// Lockstep cannot start servers on Windows, so the ending must not offer that.
func TestEndingOnWindows(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.beforeEachPage(`Object.defineProperty(navigator, "userAgent", {value: "Mozilla/5.0 (Windows NT 10.0; Win64; x64)"})`)
	b.navigate(site + "#end")
	text := b.text("#end")
	for _, want := range []string{"lockstep run finale", "--on zk://", "WSL"} {
		if !strings.Contains(text, want) {
			t.Errorf("the ending lacks %q: %s", want, text)
		}
	}
	if strings.Contains(text, "--on real") {
		t.Errorf("the ending offers local servers: %s", text)
	}
}

// While the simulator loads, an exercise shows the code that its editor will have.
func TestExerciseShowsCodeWhileLoading(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	// Once the flag is set, the page's request for the simulator is never made.
	b.beforeEachPage(`if (location.protocol === "http:" && sessionStorage.stall) {
		const append = Element.prototype.append;
		Element.prototype.append = function (...nodes) { if (!nodes[0]?.src?.endsWith("/simulator.js")) append.apply(this, nodes); };
	}`)
	check := func() {
		b.Helper()
		b.await(`bench.editor`)
		want := run(b, chromedp.Evaluate[string](editorText))
		run(b, chromedp.Evaluate[bool](`sessionStorage.stall = "yes", true`))
		b.reload()
		b.awaitText("#actions", "Loading")
		expect(b, `[...document.querySelectorAll(".preview code")].map(line => line.textContent).join("\n")`, want)
		expect(b, uncovered(`document.querySelector(".preview code")`), true)
		run(b, chromedp.Evaluate[bool](`delete sessionStorage.stall`))
	}
	reopenEditor := func() {
		b.Helper()
		b.reload()
		b.await(`bench.editor`)
	}
	b.navigate(site + "crash-persistent.html?exercise")
	check()
	reopenEditor()
	writeComment(b, "not run yet")
	check()

	b.navigate(site + "own-lock.html?exercise")
	check()
	reopenEditor()
	b.submit(unsortedLock, "failed")
	check()
	b.navigate(site + "harden.html?exercise")
	check()
}

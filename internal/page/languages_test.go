package page_test

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/page"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

func TestLanguageSwitch(t *testing.T) {
	if !page.HasSimulator() {
		tier.Need(t, "A playground", page.ErrNoSimulator)
	}
	site := writeSiteFiles(t, `^(lesson|simulator|crash-persistent)\.`)
	t.Parallel()                      // not earlier, because writing the site changes the process's language
	withWasm(t, site, "simulator.js") // which installs its translation at run time
	b := startWasmBrowser(t)
	b.navigate("file://" + filepath.Join(site, "crash-persistent.html"))
	b.await(`document.querySelector("#why p")`)
	b.passOpening()
	b.press(kb.ArrowRight, 1)
	// Follow the link with navigate, which waits for the new page.
	b.navigate(run(b, chromedp.Evaluate[string](`(a => (a.dispatchEvent(new Event("pointerdown")), a.href))(document.querySelector("[hreflang=zh]"))`)))
	b.awaitStep(1)
	expect(b, `document.documentElement.lang`, "zh")

	b.do(chromedp.KeyEvent(kb.End))
	b.await(`document.querySelector('#why a[href="crash-ephemeral.zh.html"]')`)
	b.openEditor()
	b.await(`/# \p{Script=Han}/u.test(bench.editor.state.doc.toString())`)
	b.edit("PERSISTENT", "EPHEMERAL")
	b.awaitText(".verdict", "✓")
	if text := b.text(".verdict"); regexp.MustCompile(`[a-z]+ [a-z]+ [a-z]+`).MatchString(text) {
		t.Errorf("English in %q", text)
	}
	rec, _, err := scenarios.OpenLink(t.Context(), b.address(), nil)
	if err != nil {
		t.Fatal(err)
	}
	if got, want := rec.Plan.Recipe.Sources[0].Text, strings.Replace(rec.Origin().Plan.Starter(), "PERSISTENT", "EPHEMERAL", 1); got != want {
		t.Errorf("the link contains:\n%s\nwant:\n%s", got, want)
	}
}

func TestRootOpensInLastLanguage(t *testing.T) {
	dir := writeSiteFiles(t, `^(index|lesson|queue)\.`)
	t.Parallel() // not earlier, because writing the site changes the process's language
	server := httptest.NewServer(http.FileServer(http.Dir(dir)))
	defer server.Close()
	if err := os.WriteFile(filepath.Join(dir, "favicon.ico"), nil, 0o666); err != nil {
		t.Fatal(err)
	}
	b := startBrowser(t)
	b.beforeEachPage(`Object.defineProperty(navigator, "connection", {value: {saveData: true}})`) // the site lacks what it would prefetch
	awaitIndex := func(language string) {
		b.Helper()
		b.await(`document.documentElement.lang === "` + language + `" && document.querySelector("#library.open")`)
	}
	openRoot := func() {
		b.navigate("about:blank")
		run(b, chromedp.Evaluate[bool](`setTimeout(() => location.assign("`+server.URL+`/#library")), true`))
	}
	b.navigate(server.URL + "/queue.zh.html")
	b.await(`typeof run === "object"`)
	openRoot()
	awaitIndex("zh")

	b.click("a[hreflang=en]", "")
	awaitIndex("en")
	openRoot()
	awaitIndex("en")

	b.click("a[hreflang=zh]", "")
	awaitIndex("zh")
	b.back()
	awaitIndex("en")
}

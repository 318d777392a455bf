package page_test

import (
	"encoding/json"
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

// A visitor browses the index and one lesson of the multilingual site.
type visitor struct {
	*browser
	site string
}

// newVisitor makes the test parallel. The server redirects index.html to the directory, as some hosts do.
func newVisitor(t *testing.T) visitor {
	dir := writeSiteFiles(t, `^(index|lesson|queue)\.`)
	t.Parallel() // not earlier, because writing the site changes the process's language
	server := httptest.NewServer(http.FileServer(http.Dir(dir)))
	t.Cleanup(server.Close)
	if err := os.WriteFile(filepath.Join(dir, "favicon.ico"), nil, 0o666); err != nil {
		t.Fatal(err)
	}
	b := startBrowser(t)
	b.beforeEachPage(`Object.defineProperty(navigator, "connection", {value: {saveData: true}})`) // the site lacks what it would prefetch
	b.beforeEachPage(`navigation.addEventListener("navigate", event => (window.isLeaving = !event.destination.sameDocument))`)
	return visitor{b, server.URL}
}

func (v visitor) setBrowserLanguages(tags ...string) {
	list, _ := json.Marshal(tags)
	v.beforeEachPage(`Object.defineProperty(navigator, "languages", {configurable: true, value: ` + string(list) + `})`)
}

// awaitIndex waits until the index has started in a language, and is not about to redirect.
func (v visitor) awaitIndex(language string) {
	v.Helper()
	v.await(`document.documentElement.lang === "` + language + `" && document.querySelector("#progress progress") && !window.isLeaving`)
}

// expectRoot opens the root as from the address bar, and checks its language.
func (v visitor) expectRoot(language string) {
	v.Helper()
	v.navigate("about:blank")
	run(v.browser, chromedp.Evaluate[bool](`setTimeout(() => location.assign("`+v.site+`/#library")), true`))
	v.awaitIndex(language)
	expect(v.browser, `location.hash`, "#library")
}

func (v visitor) openLesson(file string) {
	v.Helper()
	v.navigate(v.site + "/" + file)
	v.await(`typeof run === "object"`)
}

func TestRootFollowsBrowserWithoutChoice(t *testing.T) {
	v := newVisitor(t)
	v.setBrowserLanguages("en-US@posix", "zh-TW", "en", "zh")
	v.expectRoot("en")

	v.setBrowserLanguages("fr", "zh-CN", "en")
	v.expectRoot("zh")
	v.back()
	v.await(`location.href === "about:blank"`)

	v.openLesson("queue.html")
	v.click("a.home", "")
	v.awaitIndex("en")
	v.expectRoot("zh")

	run(v.browser, chromedp.Evaluate[bool](`localStorage.setItem("lockstep.language", "en"), true`)) // as earlier sites did
	v.expectRoot("en")
}

func TestOnlyChoiceChangesLanguageOfRoot(t *testing.T) {
	v := newVisitor(t)
	v.expectRoot("en")
	v.click("a[hreflang=zh]", "")
	v.awaitIndex("zh")
	v.back()
	v.awaitIndex("en")

	v.openLesson("queue.html")
	v.expectRoot("zh")

	run(v.browser, chromedp.Evaluate[bool](`document.querySelector("a[hreflang=en]").dispatchEvent(new Event("contextmenu"))`))
	v.expectRoot("zh")

	// The context menu opens a link without a click.
	run(v.browser, chromedp.Evaluate[bool](`setTimeout(() => location.assign(document.querySelector("a[hreflang=en]").href)), true`))
	v.awaitIndex("en")
	v.openLesson("queue.zh.html")
	v.expectRoot("en")
}

func TestChoiceOfLanguageWithoutStorage(t *testing.T) {
	v := newVisitor(t)
	v.setBrowserLanguages("zh-CN")
	v.beforeEachPage(`for (const name of ["localStorage", "sessionStorage"]) {
		Object.defineProperty(window, name, {get() { throw new DOMException("forbidden", "SecurityError"); }});
	}`)
	v.expectRoot("zh")
	v.click("a[hreflang=en]", "")
	v.awaitIndex("en")
	v.openLesson("queue.zh.html")
	v.do(chromedp.Navigate(v.site + "/"))
	v.awaitIndex("en")
}

package page_test

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
	cdppage "github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/storage"
	"github.com/chromedp/chromedp"

	"lockstep/internal/repotest/tier"
)

// This file starts Chromium, and passes it from one test to the next.

// unusedFeatures are turned off. The first two are chromedp's defaults, and the others start processes for windows and
// pages that no test opens.
var unusedFeatures = []string{
	"Translate", "BlinkGenPropertyTrees",
	"WebUIOmniboxPopup", "WebUIOmniboxAimPopup", "WebUIOmniboxFullPopup", "InitialWebUI", "WebUIReloadButton", "PreloadTopChromeWebUI",
	"SpareRendererForSitePerProcess",
}

// optimizeOnlyHotCode makes V8 optimize a WebAssembly function only after it has run for long, as the checker's do. Most
// tests leave a page too soon to gain from optimizing the rest, which can double their CPU time.
var optimizeOnlyHotCode = chromedp.Flag("js-flags", "--wasm-tiering-budget=200000000")

// saveProcesses keeps Chromium from starting a process for each tab and site, and from passing each frame and each
// response from one process to another.
var saveProcesses = []chromedp.ExecAllocatorOption{
	chromedp.Flag("process-per-site", true),
	chromedp.Flag("renderer-process-limit", "1"),
	chromedp.Flag("disable-site-isolation-trials", true),
	chromedp.Flag("enable-features", "NetworkServiceInProcess2"),
	chromedp.Flag("in-process-gpu", true),
	chromedp.Flag("disable-gpu", true),
	chromedp.Flag("disable-software-rasterizer", true),
}

// reuseFrames lets a new page take over the frame and the compositor of the previous one. No page is kept for Back, which
// the headless shell never does, because the stand-in for the worker would not survive that.
var reuseFrames = []chromedp.ExecAllocatorOption{
	disableFeatures("RenderDocument"),
	chromedp.Flag("disable-back-forward-cache", true),
}

// disableFeatures turns off the named features and the unused ones.
func disableFeatures(names ...string) chromedp.ExecAllocatorOption {
	return chromedp.Flag("disable-features", strings.Join(slices.Concat(unusedFeatures, names), ","))
}

// A chromium is a running browser with a profile of its own.
type chromium struct {
	firstTab     context.Context
	stop         func()
	hasSimulator bool // see keepSimulatorCompiled
}

// The headless shell has Chromium's engine without its tabs and toolbars, which take CPU time on every navigation.
const (
	fullBrowser   = "chromium"
	headlessShell = "chromium-headless-shell"
)

// lightestBrowser returns the headless shell if it is installed.
func lightestBrowser() string {
	if _, err := exec.LookPath(headlessShell); err == nil {
		return headlessShell
	}
	return fullBrowser
}

// launchChromium starts a browser with an empty profile. It skips or fails the test if the program is not installed.
func launchChromium(t testing.TB, program string, extra ...chromedp.ExecAllocatorOption) chromium {
	t.Helper()
	path, err := exec.LookPath(program)
	tier.Need(t, "Chromium", err)
	options := append(slices.Clone(chromedp.DefaultExecAllocatorOptions[:]),
		chromedp.ExecPath(path),
		chromedp.StartTimeout(waitTimeout),
		disableFeatures(),
		chromedp.Flag("force-prefers-reduced-motion", true), // so that each step shows its final picture at once
	)
	options = append(options, extra...)
	if os.Geteuid() == 0 { // Chromium does not start as root with its sandbox
		options = append(options, chromedp.NoSandbox)
	}
	allocator, stopProcess := chromedp.NewExecAllocator(context.Background(), options...)
	tab, closeTab := chromedp.NewContext(allocator)
	stop := func() {
		closeTab()
		stopProcess()
	}
	if err := chromedp.Do(tab, chromedp.Navigate("about:blank")); err != nil {
		stop()
		t.Fatal(err)
	}
	return chromium{firstTab: tab, stop: stop}
}

// startLearnersBrowser starts a new Chromium like a learner's: the full browser, with the usual settings of V8.
func startLearnersBrowser(t testing.TB) *browser {
	t.Helper()
	c := launchChromium(t, fullBrowser)
	t.Cleanup(c.stop)
	return newBrowser(t, c.firstTab)
}

// idle holds the browsers that earlier tests have left. They do not share one through private windows, because a load in
// such a window can fail with ERR_CACHE_WRITE_FAILURE.
var idle = make(chan chromium, runtime.GOMAXPROCS(0))

func TestMain(m *testing.M) {
	if language := os.Getenv(simulatorLanguage); language != "" {
		serveSimulators(language)
		return
	}
	m.Run()
	stopSimulatorProcesses()
	for len(idle) > 0 {
		(<-idle).stop()
	}
}

// startBrowser opens a tab in a Chromium that no other test is using, and that has nothing in its storage or cache. The
// pages of a site get the stand-in for their worker.
func startBrowser(t *testing.T) *browser {
	t.Helper()
	if !usesStandIn {
		return startWasmBrowser(t)
	}
	b := takeChromium(t).openTab(t)
	b.supportStandIn()
	return b
}

// startWasmBrowser is like startBrowser, but pages run the WebAssembly simulator. A site on disk also needs withWasm.
func startWasmBrowser(t *testing.T) *browser {
	t.Helper()
	c := takeChromium(t)
	if !c.hasSimulator {
		c.keepSimulatorCompiled(t)
		c.hasSimulator = true
	}
	return c.openTab(t)
}

// takeChromium returns an idle browser, or else a new one.
func takeChromium(t *testing.T) chromium {
	t.Helper()
	select {
	case c := <-idle:
		return c
	default:
		return launchChromium(t, lightestBrowser(), append(slices.Concat(saveProcesses, reuseFrames), optimizeOnlyHotCode)...)
	}
}

// openTab opens a tab. At the end of the test, it clears the browser and recycles it.
func (c chromium) openTab(t *testing.T) *browser {
	t.Helper()
	tab, closeTab := chromedp.NewContext(c.firstTab)
	t.Cleanup(func() {
		origins, err := visitedOrigins(tab)
		closeTab() // first, because a page may store something as it closes
		if err := errors.Join(err, c.forget(origins)); err != nil {
			t.Errorf("clearing the browser: %v", err)
		}
		c.recycle(t)
	})
	hang := time.AfterFunc(waitTimeout, closeTab) // a tab that does not start then fails its test
	defer hang.Stop()
	b := newBrowser(t, tab)
	if _, err := chromedp.Call(tab, network.Disable, cdp.Empty{}); err != nil { // it would keep a copy of every response
		t.Fatal(err)
	}
	b.saveData(true) // otherwise, the speed of the machine decides whether a page has warmed its simulator up
	return b
}

// recycle leaves the browser for a later test. It stops it if enough are idle, or if the test may have broken it.
func (c chromium) recycle(t *testing.T) {
	if !t.Failed() {
		select {
		case idle <- c:
			return
		default:
		}
	}
	c.stop()
}

// visitedOrigins returns the origins of the pages in a tab's history. All files on disk have one origin.
func visitedOrigins(tab context.Context) (map[string]bool, error) {
	history, err := chromedp.Call(tab, cdppage.GetNavigationHistory, cdp.Empty{})
	origins := map[string]bool{"file://": true}
	for _, entry := range history.Entries {
		if address, err := url.Parse(entry.URL); err == nil && address.Scheme == "http" {
			origins["http://"+address.Host] = true
		}
	}
	return origins, err
}

// forget clears the cache, and the storage of the origins.
func (c chromium) forget(origins map[string]bool) error {
	for origin := range origins {
		params := storage.ClearDataForOriginParams{Origin: origin, StorageTypes: "all"}
		if _, err := chromedp.Call(c.firstTab, storage.ClearDataForOrigin, params); err != nil {
			return err
		}
	}
	_, err := chromedp.Call(c.firstTab, network.ClearBrowserCache, cdp.Empty{})
	return err
}

// No other test runs between the two visits, so the second gets the browser of the first.
func TestRecycledBrowserIsEmpty(t *testing.T) {
	var requests atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/" {
			requests.Add(1)
		}
		w.Header().Set("Cache-Control", "max-age=3600")
		w.Header().Set("Content-Type", "text/html")
	}))
	defer server.Close()
	const countAndStore = `(n => (localStorage.setItem("mark", "1"), n))(localStorage.length)`
	for _, visit := range []string{"first", "second"} {
		t.Run(visit, func(t *testing.T) {
			b := startBrowser(t)
			b.navigate(server.URL + "/")
			expect(b, countAndStore, 0)
			b.load(func(io.Writer) error { return nil })
			expect(b, countAndStore, 0)
		})
	}
	if n := requests.Load(); n == 1 {
		t.Error("the second visit found the page in the cache")
	}
}

package page_test

import (
	"context"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/chromedp"

	"lockstep/realzk/realtest"
)

// This file starts Chromium.

// unusedFeatures are turned off. The first two are chromedp's defaults, and the others start processes for windows and
// pages that no test opens.
var unusedFeatures = []string{
	"Translate", "BlinkGenPropertyTrees",
	"WebUIOmniboxPopup", "WebUIOmniboxAimPopup", "WebUIOmniboxFullPopup", "InitialWebUI", "WebUIReloadButton", "PreloadTopChromeWebUI",
	"SpareRendererForSitePerProcess",
}

// baselineCompilerOnly stops V8 from optimizing WebAssembly. A test leaves a page too soon to gain from that, and it takes
// more time than everything else that the page does.
var baselineCompilerOnly = chromedp.Flag("js-flags", "--no-wasm-tier-up --no-wasm-dynamic-tiering --wasm-lazy-validation")

// launchChromium starts a Chromium with an empty profile, and returns its first tab.
func launchChromium(extra ...chromedp.ExecAllocatorOption) (tab context.Context, stop func(), err error) {
	options := slices.Concat(chromedp.DefaultExecAllocatorOptions[:], extra)
	options = append(options,
		chromedp.ExecPath("chromium"),
		chromedp.StartTimeout(waitTimeout),
		chromedp.Flag("disable-features", strings.Join(unusedFeatures, ",")),
		chromedp.Flag("force-prefers-reduced-motion", true), // so that each step shows its final picture at once
	)
	if os.Geteuid() == 0 { // Chromium does not start as root with its sandbox
		options = append(options, chromedp.NoSandbox)
	}
	allocator, stopProcess := chromedp.NewExecAllocator(context.Background(), options...)
	tab, closeTab := chromedp.NewContext(allocator)
	stop = func() {
		closeTab()
		stopProcess()
	}
	return tab, stop, chromedp.Do(tab, chromedp.Navigate("about:blank"))
}

var stopSharedChromium = func() {}

var sharedChromium = sync.OnceValues(func() (tab context.Context, err error) {
	tab, stopSharedChromium, err = launchChromium(baselineCompilerOnly)
	return tab, err
})

func TestMain(m *testing.M) {
	m.Run()
	stopSharedChromium()
}

// needChromium skips or fails the test if Chromium is not installed.
func needChromium(t testing.TB) {
	t.Helper()
	_, err := exec.LookPath("chromium")
	realtest.Need(t, "Chromium", err)
}

// startBrowser opens a window of the Chromium that the tests share. The window has its own storage and cache, in memory.
func startBrowser(t *testing.T) *browser {
	t.Helper()
	needChromium(t)
	shared, err := sharedChromium()
	if err != nil {
		t.Fatal(err)
	}
	tab, closeTab := chromedp.NewContext(shared, chromedp.WithNewBrowserContext())
	t.Cleanup(closeTab)
	return newBrowser(t, tab)
}

// startLearnersBrowser starts a Chromium of its own, which keeps its cache on disk and optimizes WebAssembly, as a
// learner's does.
func startLearnersBrowser(t testing.TB) *browser {
	t.Helper()
	needChromium(t)
	tab, stop, err := launchChromium()
	t.Cleanup(stop)
	if err != nil {
		t.Fatal(err)
	}
	return newBrowser(t, tab)
}

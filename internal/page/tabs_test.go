package page_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	cdppage "github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

const versionsQuestion = `document.querySelector(".versions:not([hidden]) p")`

// newTab opens another tab of a browser from startBrowser.
func (b *browser) newTab() *browser {
	b.Helper()
	ctx, closeTab := chromedp.NewContext(b.ctx)
	b.Cleanup(closeTab)
	tab := newBrowser(b.TB, ctx)
	tab.saveData(true)
	if usesStandIn {
		tab.supportStandIn()
	}
	return tab
}

// front brings the tab to the front, because the browser slows down the others.
func (b *browser) front() *browser {
	b.Helper()
	if _, err := chromedp.Call(b.ctx, cdppage.BringToFront, struct{}{}); err != nil {
		b.Fatal(err)
	}
	return b
}

func writeComment(b *browser, word string) {
	run(b, chromedp.Evaluate[bool](fmt.Sprintf(`bench.editor.dispatch({ changes: { from: 0, insert: "# %s\n" } }), true`, word)))
}

func createZnode(b *browser, word string) {
	run(b, chromedp.Evaluate[bool](`document.getElementById("prompt").focus(), true`))
	b.paste("create /" + word + "\n")
}

const (
	shellReady  = `document.querySelector("#output p") && !document.body.matches(".busy")`
	shellOutput = `document.getElementById("output").textContent`
)

// sessionWords returns the test's words in the session that a tab shows.
func (b *browser) sessionWords() string {
	b.Helper()
	b.await(shellReady)
	text := run(b, chromedp.Evaluate[string](shellOutput))
	words := slices.DeleteFunc([]string{"alpha", "bravo", "delta"}, func(word string) bool { return !strings.Contains(text, word) })
	return strings.Join(words, " ")
}

// expectSessions checks the words of each version that a tab offers, starting with the one that it shows.
func (b *browser) expectSessions(want ...string) {
	b.Helper()
	if len(want) == 1 {
		b.await("!" + versionsQuestion)
	}
	for i, words := range want {
		if i > 0 {
			before := run(b, chromedp.Evaluate[string](shellOutput))
			b.await(fmt.Sprintf(`%s?.textContent.includes("%d")`, versionsQuestion, len(want)))
			b.tap(".versions button")
			b.await(fmt.Sprintf(`%s && %s !== %q`, shellReady, shellOutput, before))
		}
		if got := b.sessionWords(); got != words {
			b.Errorf("version %d has %q, want %q", i+1, got, words)
		}
	}
}

// separateStorage gives each top-level page a storage of its own, as Firefox does for files on disk. The pages must then
// use that of storage.html.
const separateStorage = `if (self === top) {
	const items = {};
	Object.defineProperties(items, {
		getItem: { value: key => items[key] ?? null },
		setItem: { value: (key, value) => { items[key] = value; } },
		removeItem: { value: key => { delete items[key]; } },
	});
	Object.defineProperty(window, "localStorage", { value: items });
}`

// withTabs runs a test with each kind of storage. open loads the page in a new tab, and waits for a condition.
func withTabs(t *testing.T, page, ready string, test func(open func() *browser)) {
	t.Parallel()
	for _, c := range []struct{ name, script string }{{"http", ""}, {"disk", ""}, {"frame", separateStorage}} {
		t.Run(c.name, func(t *testing.T) {
			site := serveSite(t, nil)
			if c.name != "http" {
				site = "file://" + saveSite(t) + "/"
			}
			first := startBrowser(t)
			test(func() *browser {
				tab := first.newTab().front()
				tab.beforeEachPage(c.script)
				tab.navigate(site + page)
				tab.await(ready)
				expect(tab, `Boolean(self.lockstepDisk?.storage)`, c.script != "")
				return tab
			})
		})
	}
}

func TestTwoTabsLoseNoSession(t *testing.T) {
	withTabs(t, "task-tree.html?course", shellReady, func(open func() *browser) {
		// Both tabs continue the same session. Each keeps its own through a reload, and offers the other.
		one, two := open(), open()
		createZnode(one.front(), "alpha")
		two.front().await(versionsQuestion)
		createZnode(two, "bravo")
		one.front().await(versionsQuestion)
		one.reloadPage()
		one.expectSessions("alpha", "bravo")

		// Both versions outlive their tabs.
		one.navigate("about:blank")
		two.navigate("about:blank")
		three := open()
		three.expectSessions("bravo", "alpha")
		three.tap(".versions button:last-child")
		three.expectSessions("alpha")

		// A tab that continues the only version leaves nothing to ask about.
		createZnode(three, "delta")
		three.navigate("about:blank")
		open().expectSessions("alpha delta")
	})
}

func TestTwoTabsLoseNoText(t *testing.T) {
	withTabs(t, "crash-persistent.html?exercise", `typeof bench === "object" && bench.editor`, func(open func() *browser) {
		one, two := open(), open()
		one.front().setCode("# alpha")
		two.front().awaitCode("# alpha")
		two.awaitText("#actions", "Another tab has changed this code")
		two.capture("followed", "#actions")

		// A duplicate of a tab starts with a copy of its session storage.
		copied := run(one, chromedp.Evaluate[string](`JSON.stringify({...sessionStorage})`))
		two.beforeEachPage(`if (!sessionStorage.isCopy) Object.assign(sessionStorage, ` + copied + `, {isCopy: true})`)
		two.reload()
		two.setCode("# bravo")
		one.front().awaitCode("# bravo")

		// A reload does not make another tab.
		two.front().reload()
		two.setCode("# delta")
		one.front().awaitCode("# delta")
		expect(one, offeredTexts, ":# alpha")
		one.restore("# alpha")
		two.front().awaitCode("# alpha")
	})
}

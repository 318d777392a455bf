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

// A workplace is a page on which the learner types work that must not be lost.
type workplace struct {
	page  string
	ready string // a condition
	text  string // an expression for the work that the page shows
	write func(b *browser, word string)
}

var workplaces = []workplace{
	{"crash-persistent.html?exercise", `typeof bench === "object" && bench.editor`, editorText, writeComment},
	{"own-lock.zh.html?exercise", `typeof bench === "object" && bench.editor`, editorText, writeComment},
	{"task-tree.html?course", `document.querySelector("#output p") && !document.body.matches(".busy")`, `document.getElementById("output").textContent`, createZnode},
}

func writeComment(b *browser, word string) {
	run(b, chromedp.Evaluate[bool](fmt.Sprintf(`bench.editor.dispatch({ changes: { from: 0, insert: "# %s\n" } }), true`, word)))
}

func createZnode(b *browser, word string) {
	run(b, chromedp.Evaluate[bool](`document.getElementById("prompt").focus(), true`))
	b.paste("create /" + word + "\n")
}

// open loads the page anew in a tab.
func (w workplace) open(b *browser, site string) {
	b.Helper()
	b.front().navigate("about:blank")
	b.navigate(site + w.page)
	b.await(w.ready)
}

// words returns the test's words in the work that a tab shows.
func (w workplace) words(b *browser) string {
	b.Helper()
	b.await(w.ready)
	text := run(b, chromedp.Evaluate[string](w.text))
	words := slices.DeleteFunc([]string{"alpha", "bravo", "delta"}, func(word string) bool { return !strings.Contains(text, word) })
	return strings.Join(words, " ")
}

// expectVersions checks the words of each version that a tab offers, starting with the one that it shows.
func (w workplace) expectVersions(b *browser, want ...string) {
	b.Helper()
	if len(want) == 1 {
		b.await("!" + versionsQuestion)
	}
	for i, words := range want {
		if i > 0 {
			before := run(b, chromedp.Evaluate[string](w.text))
			b.await(fmt.Sprintf(`%s?.textContent.includes("%d")`, versionsQuestion, len(want)))
			b.tap(".versions button")
			b.await(fmt.Sprintf(`%s && %s !== %q`, w.ready, w.text, before))
		}
		if got := w.words(b); got != words {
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

func TestTwoTabsLoseNoWork(t *testing.T) {
	needSite(t)
	disk := "file://" + writeSiteFiles(t, `\.js$|^(crash-persistent|own-lock|task-tree)\.`) + "/"
	t.Parallel() // not earlier, because writing the site changes the process's language
	for _, c := range []struct {
		name, site, script string
		workplaces         []workplace
	}{
		{"http", serveSite(t, nil), "", workplaces[:1]},
		{"disk", disk, "", workplaces[1:]},
		{"frame", disk, separateStorage, []workplace{workplaces[0], workplaces[2]}},
	} {
		for _, w := range c.workplaces {
			t.Run(c.name+"/"+w.page, func(t *testing.T) {
				one := startBrowser(t)
				two := one.newTab()
				for _, tab := range []*browser{one, two} {
					tab.beforeEachPage(c.script)
					w.open(tab, c.site)
				}
				expect(one, `Boolean(self.lockstepDisk?.storage)`, c.script != "")

				// Both tabs edit the same text. Each keeps its own through a reload, and offers the other.
				w.write(one.front(), "alpha")
				two.front().await(versionsQuestion)
				w.write(two, "bravo")
				one.front().await(versionsQuestion)
				one.reloadPage()
				w.expectVersions(one, "alpha", "bravo")

				// Both versions outlive their tabs.
				one.navigate("about:blank")
				two.navigate("about:blank")
				three := one.newTab()
				three.beforeEachPage(c.script)
				w.open(three, c.site)
				w.expectVersions(three, "bravo", "alpha")
				three.tap(".versions button:last-child")
				w.expectVersions(three, "alpha")

				// A tab that continues the only version leaves nothing to ask about.
				w.write(three, "delta")
				three.navigate("about:blank")
				four := one.newTab()
				four.beforeEachPage(c.script)
				w.open(four, c.site)
				w.expectVersions(four, "alpha delta")
			})
		}
	}
}

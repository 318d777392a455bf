package page_test

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/course"
)

// A profile holds the local storage that a released site wrote in Chromium, and what that site showed with it.
type profile struct {
	Storage  map[string]string
	Marks    []string          // the result of marksExpr
	Continue string            // the result of continueExpr
	Resumes  map[string]string // the result of continueExpr for each position, when nothing is finished
	Sessions map[string]string // for each shell page, the last command
	Drafts   map[string]string // for each exercise page, the editor's text
	Step     int               // the step at which Continue opens a lesson, counting from 0
}

const (
	// marksExpr lists what the index marks as finished, in the course and in the library.
	marksExpr = `[...document.querySelectorAll(".completed:not([hidden]), #list .solved")]
		.map(({className, parentElement: {dataset}}) => (className === "solved" ? "solved:" : "") + (dataset.stop ?? dataset.lesson ?? dataset.activity))`
	continueExpr = `document.getElementById("start").getAttribute("href")`
)

func readProfile(t *testing.T, release, name string) (p profile) {
	text, err := os.ReadFile("../repotest/stored/testdata/" + release + "/browser/" + name + ".json")
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(text, &p); err != nil {
		t.Fatal(err)
	}
	return p
}

// setStorage replaces the local storage of the open site, as another tab would.
func (b *browser) setStorage(storage map[string]string) {
	b.Helper()
	items, err := json.Marshal(storage)
	if err != nil {
		b.Fatal(err)
	}
	run(b, chromedp.Evaluate[bool](fmt.Sprintf(`localStorage.clear();
		for (const [key, value] of Object.entries(%s)) localStorage.setItem(key, value);
		dispatchEvent(new Event("storage"))`, items)))
}

func TestReleasedMarksOfUnlistedActivities(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site + "#library")
	for _, key := range []string{"task:queue", "challenge:go-zookeeper"} {
		entry := fmt.Sprintf(`document.querySelector('[data-activity=%q]')`, key)
		expect(b, entry+".checkVisibility()", false)
		b.setStorage(map[string]string{"lockstep.completed." + key: "true"})
		expect(b, entry+`.querySelector(".completed").checkVisibility()`, true)
	}
}

func TestReleasedBrowserStorage(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	for _, name := range []string{"midway", "finished"} {
		p := readProfile(t, "6f4357a9", name)
		b.navigate(site)
		first := b.addressOf(course.Items()[0])
		for position, address := range p.Resumes {
			if successor := course.Successor(position); successor != nil {
				address = b.addressOf(successor)
			} else if position == "watch.herd" || course.Successors[position] != "" { // the released course began with watch.herd
				address = first
			}
			b.setStorage(map[string]string{"lockstep.course": position})
			expect(b, continueExpr, b.currentAddress(position, address))
		}

		b.setStorage(p.Storage)
		b.navigate(site + "index.html")
		if p.Continue == "#end" { // the course has new items
			p.Continue = first
		}
		expect(b, continueExpr, p.Continue)
		b.expectWork(site, p)
	}
}

// Release 704ea940 stores the position under another key, and the step or moves within each item.
func TestReleasedBrowserStorageWithSteps(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	midway := readProfile(t, "704ea940", "midway")
	b.navigate(site)
	for position, address := range midway.Resumes {
		if successor := course.Successor(position); successor != nil {
			address = b.addressOf(successor)
		}
		b.setStorage(map[string]string{"lockstep.position": position})
		expect(b, continueExpr, b.currentAddress(position, address))
	}

	b.setStorage(midway.Storage)
	expect(b, continueExpr, midway.Continue)
	b.follow("#start", "Continue")
	b.await(fmt.Sprintf("place === %d", midway.Step))
	b.navigate(site + "index.html")
	b.expectWork(site, midway)

	finished := readProfile(t, "704ea940", "finished")
	b.navigate(site + "index.html")
	b.setStorage(finished.Storage)
	for _, item := range slices.Backward(course.Items()) {
		if !slices.Contains(finished.Marks, item.ID()) { // the course has new items
			finished.Continue = b.addressOf(item)
		}
	}
	expect(b, continueExpr, finished.Continue)
	b.expectWork(site, finished)
}

// Release 18805453 wrote this profile in Firefox, from disk, where the pages share the storage of storage.html. The keys
// are the same in every browser. "make long SUITE=platforms" opens the profile in Firefox.
func TestReleasedStorageFromDisk(t *testing.T) {
	t.Parallel()
	if needSite(t)["storage.html"] == nil {
		t.Error("the site has no storage.html, and Firefox ties the stored entries to that name")
	}
	site := serveSite(t, nil)
	b := startBrowser(t)
	p := readProfile(t, "18805453", "disk")
	b.navigate(site)
	b.setStorage(p.Storage)
	expect(b, continueExpr, b.addressOf(course.Find("watch.leader-failover")))
	const announced = `[...document.querySelectorAll("[data-missed]")].filter(a => a.checkVisibility()).map(a => a.dataset.missed).join(" ")`
	expect(b, announced, "watch.last-check watch.given-up fix.given-up")
	b.follow("#start", "Continue")
	b.await(fmt.Sprintf("place === %d", p.Step))
	b.navigate(site + "index.html")
	b.expectWork(site, p)
}

// currentAddress returns a released address, unless the course now sets parameters of its item, which gives it its own page.
func (b *browser) currentAddress(position, released string) string {
	if item := course.Find(position); item != nil && item.Set != nil {
		return b.addressOf(item)
	}
	return released
}

// addressOf returns the address of an item, from the open index.
func (b *browser) addressOf(item *course.Item) string {
	return run(b, chromedp.Evaluate[string](itemLink(item)+`.getAttribute("href")`))
}

// expectWork checks a profile's marks on the open index, and then its sessions and drafts on their pages.
func (b *browser) expectWork(site string, p profile) {
	b.Helper()
	marks := run(b, chromedp.Evaluate[[]string](marksExpr))
	for _, mark := range p.Marks {
		if course.Successors[mark] != "" {
			mark = libraryMark(mark)
		}
		if !slices.Contains(marks, mark) {
			b.Errorf("%s is no longer marked as finished", mark)
		}
	}

	for page, command := range p.Sessions {
		b.navigate(site + page)
		b.awaitShell()
		if output := b.text("#output"); !strings.Contains(output, command) {
			b.Errorf("%s has lost its session, which ended with %q: %s", page, command, output)
		}
	}
	for page, draft := range p.Drafts {
		b.navigate(site + page)
		b.await(`document.querySelector("#editor")`)
		if got := run(b, chromedp.Evaluate[string](`bench.editor.state.doc.toString()`)); got != draft {
			b.Errorf("%s has lost its draft, whose key must be among simulator.editorResponse.Former:\n%s", page, got)
		}
	}
}

// libraryMark returns the library's mark for an item that has left the course.
func libraryMark(id string) string {
	kind, name, _ := strings.Cut(id, ".")
	return map[string]string{"type": "task:", "break": "challenge:", "fix": "solved:"}[kind] + name
}

func TestFinishedLearnerIsLedThroughNewItems(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	p := readProfile(t, "6f4357a9", "finished")
	const isTold = `document.getElementById("added").checkVisibility()`
	b.navigate(site)
	expect(b, isTold, false)
	b.setStorage(readProfile(t, "6f4357a9", "midway").Storage)
	expect(b, isTold, false)
	b.setStorage(p.Storage)
	b.awaitText("#welcome", course.AdditionsNotice())
	expect(b, isTold, true)

	b.navigate(site + "#end")
	b.setStorage(p.Storage)
	b.expectDownload(p.Drafts["own-lock.html?exercise"]) // that course had no harden, and stored no grade
	b.expectDownloadNote("Write a fair lock", "not known to pass")

	added := slices.DeleteFunc(course.Items(), func(it *course.Item) bool { return slices.Contains(p.Marks, it.ID()) })
	expect(b, countExpr("#end .skipped li"), len(added))
	b.navigate(site + "index.html")
	b.leaveBy(func() { b.hit(kb.Enter) })
	for _, item := range added {
		b.awaitItem(item)
		// TestWholeCourse solves the items.
		run(b, chromedp.Evaluate[bool](`localStorage.setItem("lockstep.completed." + document.querySelector(".course").dataset.key, "true");
			dispatchEvent(new Event("storage"))`))
		b.follow(courseBar+" .onward", "Continue")
	}
	b.await(`document.querySelector("#end.open .skipped").hidden`)
	b.navigate(site)
	expect(b, isTold, false)
}

// The addresses of items that have left the course open as pages of the library.
func TestReleasedAddressesOfFormerItems(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	addresses := readProfile(t, "6f4357a9", "finished").Resumes
	for id := range course.Successors {
		b.navigate(site + addresses[id])
		b.await(`document.querySelector(".scene[viewBox]")`)
		expect(b, countExpr(".course"), 0)
		expect(b, `localStorage.getItem("lockstep.position") === null`, true)
		if strings.HasSuffix(addresses[id], "?exercise") {
			b.await(`bench.editor`)
		}
	}
}

// The recipe of this lesson has been reworded since the release, which named its draft after a checksum.
func TestReleasedDraftOfRewordedRecipe(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site)
	b.setStorage(map[string]string{"lockstep.draft.redlock.7a48a1ee": "# mine"})
	b.navigate(site + "redlock.html")
	b.await(`typeof run === "object" && run?.link`)
	b.openEditor()
	expect(b, `bench.editor.state.doc.toString()`, "# mine")
}

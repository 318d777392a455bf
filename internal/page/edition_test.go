package page_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"

	"lockstep/internal/course"
	"lockstep/internal/repotest/uitest"
)

func (b *browser) setFragment(fragment string) {
	b.Helper()
	run(b, chromedp.Evaluate[bool](fmt.Sprintf(`clearTimeout(resting), location.hash = %q, true`, fragment)))
}

func (b *browser) awaitPlace(link string, step int) {
	b.Helper()
	b.await(fmt.Sprintf(`typeof run === "object" && run.link === %q && place === %d`, link, step-1))
}

func TestSiteOpensEveryEdition(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site + "orphan.html#lesson=orphan,step=3")
	b.awaitPlace("lesson=orphan", 3)
	expect(b, "card", len(uitest.RecordEdition(t, "orphan", 1).Steps()))
	b.awaitText("#edition", "This is edition 1")
	expect(b, `$("changed").textContent`, "")
	b.click("#edition a", "latest")
	b.await(`run === own && place === 0 && !$("edition").checkVisibility()`)

	for _, c := range []struct {
		fragment, link string
		step           int
	}{
		{"step=2", "lesson=orphan", 2},
		{"edition=2,step=3", "lesson=orphan,edition=2", 3},
		{"lesson=orphan", "lesson=orphan", 1},
		{"lesson=orphan%2Cedition%3D2%2Cstep%3D2", "lesson=orphan,edition=2", 2},
		{"lesson=orphan,edition=1,set=fixed=true,step=2", "lesson=orphan,set=fixed=true", 2},
	} {
		b.setFragment(c.fragment)
		b.awaitPlace(c.link, c.step)
	}
	expect(b, `document.querySelector("#changed a").hash`, "#lesson=orphan")
	expect(b, `document.querySelector("#edition a").hash.includes("set=fixed=true")`, true)
	b.setFragment("edition=99,step=2")
	b.awaitText("#why .bad", "has no edition 99")
}

func TestEditionsShareTheirDraft(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site + "orphan.html#lesson=orphan")
	b.awaitPlace("lesson=orphan", 1)
	b.openEditor()
	expect(b, `editorUI.replaceText(bench.editor, "# mine"), true`, true)
	b.navigate(site + "orphan.html?exercise")
	b.await(`document.querySelector("#editor") && run === own && bench.editor?.state.doc.toString() === "# mine"`)
}

func TestCourseResumesInSavedEdition(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site)
	item := course.Find("watch.last-check")
	address := site + b.addressOf(item)
	reopen := func() {
		b.navigate(site)
		b.navigate(address)
	}
	b.setStorage(map[string]string{"lockstep.place." + item.ID(): "#step=3"})
	b.navigate(address)
	b.await(`run.newer && place === 2`)
	expect(b, `go(3), true`, true)
	reopen()
	b.await(`run.newer && place === 3`)

	b.click("#edition a", "latest")
	b.await(`run === own`)
	expect(b, `go(1), true`, true)
	reopen()
	b.await(`run === own && place === 1`)

	b.setFragment("step=2")
	b.await(`run.newer`)
	expect(b, `steps.forEach((_, i) => go(i + 1)), courseItem.finished`, true)
}

func TestEditionsWithoutSimulator(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.open(uitest.RecordEdition(t, "orphan", 2))
	b.setFragment("step=3")
	b.awaitText("#why .bad", `lockstep play "lesson=orphan,step=3"`)
	b.setFragment("edition=2,step=3")
	b.awaitPlace("lesson=orphan,edition=2", 3)

	b.open(uitest.RecordEdition(t, "orphan", 1))
	b.awaitText("#edition", "lockstep play orphan")
	b.setFragment("lesson=orphan,edition=1,step=3")
	b.awaitPlace("lesson=orphan", 3)
}

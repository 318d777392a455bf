package page_test

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"lockstep/internal/course"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// This file tests what happens to the learner's code: see js/work.js.

const (
	spinLock = "def acquire(my):\n    while not create(\"lock-node\", EPHEMERAL):\n        pass\ndef release(my):\n    delete(\"lock-node\")\n"

	hasVerdict  = `Boolean(document.querySelector(".verdict .headline"))`
	olderNotice = `document.querySelector(".older").checkVisibility()`
)

var isEverywhere = flag.Bool("work.everywhere", false, "run each test of the learner's code at both sizes, served and from disk")

// A setting is a window and a way to open the site.
type setting struct {
	window window
	onDisk bool
}

var servedDesktop, phoneOnDisk = setting{desktop, false}, setting{phone, true}

// inSetting runs a test in one setting or, in "make long SUITE=work", in all.
func inSetting(t *testing.T, usual setting, test func(b *browser, site string)) {
	t.Parallel()
	settings := []setting{usual}
	if *isEverywhere {
		settings = []setting{servedDesktop, phoneOnDisk, {desktop, true}, {phone, false}}
	}
	for _, s := range settings {
		t.Run(fmt.Sprint(s), func(t *testing.T) {
			site := serveSite(t, nil)
			if s.onDisk {
				site = "file://" + saveSite(t) + "/"
			}
			b := startBrowser(t)
			b.resize(s.window)
			test(b, site)
		})
	}
}

// awaitCode waits until the editor has a text.
func (b *browser) awaitCode(text string) {
	b.Helper()
	b.await(fmt.Sprintf(`%s === %q`, editorText, text))
}

// code returns the editor's text, once there is an editor.
func (b *browser) code() string {
	b.Helper()
	b.await(`bench.editor`)
	return run(b, chromedp.Evaluate[string](editorText))
}

// setCode replaces the editor's text without running it.
func (b *browser) setCode(text string) {
	b.Helper()
	b.await(`bench.editor`)
	run(b, chromedp.Evaluate[bool](fmt.Sprintf(`bench.editor.dispatch({ changes: { from: 0, to: bench.editor.state.doc.length, insert: %q } }), true`, text)))
}

func (b *browser) back() {
	b.Helper()
	run(b, chromedp.Evaluate[bool](`setTimeout(() => history.back()), true`))
}

// continueCourse goes to the front page, and chooses Continue.
func (b *browser) continueCourse(site string) {
	b.Helper()
	b.navigate(site + "index.html")
	b.await(`document.getElementById("start").textContent.includes("Continue")`)
	run(b, chromedp.Evaluate[bool](`setTimeout(() => document.getElementById("start").click()), true`))
	b.await(`typeof run === "object"`)
}

// expectDownloadNote checks what the ending says about the lock that it offers.
func (b *browser) expectDownloadNote(exercise, result string) {
	b.Helper()
	if text := b.text("#own"); strings.Count(text, "that exercise") != 1 || !strings.Contains(text, exercise) || !strings.Contains(text, result) {
		b.Errorf("the ending says %q, want %q and %q", text, exercise, result)
	}
}

// linkWith returns the link of a lesson's run with another lock, as someone else would send it.
func linkWith(t testing.TB, lesson, code string) string {
	t.Helper()
	rec := uitest.Record(t, lesson)
	plan, err := rec.Plan.WithScript("theirs.star", code)
	if err == nil {
		rec, err = scenarios.Record(t.Context(), plan, rec.Seed, []scenarios.Move{{Complete: true, Lasting: true}}, nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	link, err := rec.Link(0)
	if err != nil {
		t.Fatal(err)
	}
	return link
}

func TestSpinningLockBlocksNothing(t *testing.T) {
	right := solution(t, course.Find("fix.crash-persistent"))
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.navigate(site + "crash-persistent.html?exercise")
		for _, spin := range []string{spinLock, strings.Replace(spinLock, "EPHEMERAL", "PERSISTENT", 1)} {
			b.edit(b.code(), spin)
			b.await(`document.querySelector(".board.judged:not(.outdated)")`)
		}
		b.reload()
		b.await(`bench.editor?.state.doc.toString().includes("PERSISTENT")`)
		b.edit(b.code(), right)
		b.awaitVerdict("passed")
		b.reload()
		b.awaitCode(right)
		b.awaitVerdict("passed")
	})
}

func TestContinueOpensLatestWork(t *testing.T) {
	inSetting(t, phoneOnDisk, func(b *browser, site string) {
		b.navigate(site + "crash-persistent.html?exercise")
		first, second := "# first\n"+b.code(), "# second\n"+b.code()
		b.submit(first, "failed")
		b.reload()
		b.submit(second, "failed")
		b.continueCourse(site)
		b.awaitCode(second)
		b.awaitVerdict("failed")
		expect(b, versionsQuestion+" === null", true)
	})
}

func TestBackUndoesRun(t *testing.T) {
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.navigate(site + "queue.html")
		b.openEditor()
		original := b.code()
		first := strings.Replace(original, "at == 0", "at <= 1", 1)
		b.submit(first, "failed")
		b.submit("# second\n"+first, "failed")
		b.back()
		b.awaitCode(first)
		b.awaitVerdict("failed")
		b.back()
		b.awaitCode(original)
		expect(b, hasVerdict, false)

		expect(b, olderNotice, true)
		b.click(".older button", "latest work")
		b.awaitCode("# second\n" + first)
		expect(b, olderNotice, false)
	})
}

func TestReloadKeepsRunWhoseLinkArrivesMeanwhile(t *testing.T) {
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.navigate(site + "crash-persistent.html?exercise")
		original := b.code()
		run(b, chromedp.Evaluate[bool](`window.old = true, (replace => history.replaceState = (state, title, address) => {
			if (history.state?.pending && !state.pending) location.reload();
			replace.call(history, state, title, address);
		})(history.replaceState), true`))
		b.click("#actions button", "Run")
		b.await(`!window.old`)
		b.awaitCode(original)
		expect(b, `history.state.code.isRun`, true)
		b.awaitVerdict("failed")
	})
}

func TestReloadKeepsEntryWhoseAddressChangesMeanwhile(t *testing.T) {
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.navigate(site + "queue.html")
		b.openEditor()
		wrong := strings.Replace(b.code(), "at == 0", "at <= 1", 1)
		b.submit(wrong, "failed")
		const entry = `JSON.stringify([history.state?.mode, history.state?.code?.id])`
		before := run(b, chromedp.Evaluate[string](entry))
		run(b, chromedp.Evaluate[bool](`window.old = true, setTimeout(() => {
			location.reload();
			history.replaceState(history.state, "", "#" + run.link + ",step=3");
		}), true`))
		b.await(`!window.old`)
		b.awaitCode(wrong)
		expect(b, fmt.Sprintf(`%s === %q`, entry, before), true)
		expect(b, `location.hash.endsWith(",step=3")`, true)
	})
}

func TestFinaleUsesLockThatWasRunLast(t *testing.T) {
	own := "# mine\n" + solution(t, course.FinaleExercise())
	theirs := linkWith(t, "harden", "# theirs\n"+unsortedLock)
	inSetting(t, phoneOnDisk, func(b *browser, site string) {
		expectEnding := func(exercise string) {
			b.Helper()
			b.navigate(site + "index.html#end")
			b.expectDownload(own)
			b.expectDownloadNote(exercise, "It passed")
			b.follow("#finale", "Start the finale")
			b.awaitText("#why", "The lock is your answer to “"+exercise)
			b.awaitText("#grade", "Your answer passes “"+exercise)
		}
		b.navigate(site + "own-lock.html?exercise")
		b.submit(own, "passed")
		expectEnding("Write a fair lock")

		b.navigate(site + "harden.html?exercise")
		b.awaitCode(own)
		b.click("#actions button", "Run")
		b.awaitVerdict("passed")

		// Neither a draft nor another's lock is an answer.
		b.setCode("def acquire(")
		b.navigate("about:blank")
		b.navigate(site + "harden.html?exercise#" + theirs)
		b.awaitVerdict("failed")
		b.click("#actions button", "Run")
		b.await(`!document.querySelector("#actions p")`)
		expectEnding("Harden your lock")
		b.navigate(site + "harden.html?exercise")
		b.awaitCode("def acquire(")
	})
}

func TestFinaleShowsGradeOfItsOwnLock(t *testing.T) {
	unfenced, err := os.ReadFile("../check/testdata/exercises/harden.wrong-no-token.star")
	if err != nil {
		t.Fatal(err)
	}
	right := solution(t, course.FinaleExercise())
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.navigate(site + "harden.html?exercise")
		b.submit(string(unfenced), "failed")
		b.navigate(site + "finale.html?finale")
		b.awaitText(".parts .bad", "deposit lost")
		b.awaitText("#grade", "Your answer fails")
		b.click("#grade a", "See why")
		b.await(`location.pathname.endsWith("harden.html")`)
		b.submit(right, "passed")
		run(b, chromedp.Evaluate[bool](`setTimeout(() => history.go(-2)), true`))
		b.awaitText("#grade", "Your answer passes")
		expect(b, countExpr(".parts .bad"), 0)

		b.openEditor()
		b.submit("def acquire(my):\n    pass\ndef release(my):\n    pass\n", "failed")
		b.click("#actions button", "Close")
		b.key("End")
		b.awaitText("#why", "The lock has been changed")
		expect(b, countExpr("#grade"), 0)
	})
}

// Another's right answer solves nothing, and a pass does not stay beside other code.
func TestGradeBelongsToOneText(t *testing.T) {
	t.Parallel()
	right := solution(t, course.Find("fix.crash-persistent"))
	site, b := serveSite(t, nil), startBrowser(t)
	b.navigate(site + "crash-persistent.html?exercise#" + linkWith(t, "crash-persistent", right))
	b.awaitVerdict("passed")
	expect(b, `courseItem.finished`, false)
	writeComment(b, "changed")
	b.awaitText(".stale", "Outdated")
	expect(b, hasVerdict, false)
}

// The site of release 76f5a367 left these entries after its faults: a stale place, and drafts that were typed over links.
func TestEarlierStorageKeepsEveryDraft(t *testing.T) {
	t.Parallel()
	const name = "crash-persistent.persistent.star"
	site, w := serveSite(t, nil), workplaces[0]
	b := startBrowser(t)
	b.navigate(site)
	b.setStorage(map[string]string{
		"lockstep.position":                    "fix.crash-persistent",
		"lockstep.place.fix.crash-persistent":  "#" + linkWith(t, "crash-persistent", unsortedLock),
		"lockstep.draft." + name:               "# alpha",
		"lockstep.draft." + name + ",files=x":  "# alpha",
		"lockstep.draft." + name + ",files=y":  "# bravo",
		"lockstep.version." + name + ",17,0.5": "# delta",
	})
	b.continueCourse(site)
	w.expectVersions(b, "alpha", "delta", "bravo")
}

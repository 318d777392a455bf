package page_test

import (
	"flag"
	"fmt"
	"mime"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"lockstep/internal/course"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// This file tests how the pages are connected to js/work.js. The rules themselves are tested in js/work.test.js.

const (
	spinLock = "def acquire(my):\n    while not create(\"lock-node\", EPHEMERAL):\n        pass\ndef release(my):\n    delete(\"lock-node\")\n"

	busyLock = "def acquire(my):\n    while True:\n        pass\ndef release(my):\n    pass\n"

	// shownLock is the code that the finale or the ending shows.
	shownLock = `document.querySelector("#own-code pre")?.textContent`

	theirCode = "# theirs\n" + unsortedLock

	// offeredTexts lists the grade and the first line of every text that Restore shows.
	offeredTexts = `(() => {
		const restore = document.getElementById("restore");
		if (!restore.checkVisibility()) return "";
		restore.click();
		const firstLine = kept => kept.querySelector("pre").textContent.split("\n")[0];
		const all = [...document.querySelectorAll(".kept")].map(kept => kept.dataset.result + ":" + firstLine(kept));
		document.getElementById("about").close();
		return all.join("|");
	})()`

	hasVerdict = `Boolean(document.querySelector(".verdict .headline"))`
)

var isEverywhere = flag.Bool("work.everywhere", false, "run each test of the learner's code at both sizes, served and from disk")

// A setting is a window and a way to open the site.
type setting struct {
	window window
	onDisk bool
}

var servedDesktop, phoneOnDisk = setting{desktop, false}, setting{smallPhone, true}

// inSetting runs a test in one setting or, in "make long SUITE=work", in all.
func inSetting(t *testing.T, usual setting, test func(b *browser, site string)) {
	t.Parallel()
	settings := []setting{usual}
	if *isEverywhere {
		settings = []setting{servedDesktop, phoneOnDisk, {desktop, true}, {smallPhone, false}}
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

// runUnedited chooses Run, and waits until the editor has accepted its text and the address has the link.
func (b *browser) runUnedited() {
	b.Helper()
	b.click("#actions .primary", "")
	b.await(`!document.querySelector("#actions p") && !awaited`)
}

// restore chooses an earlier text, and waits until the editor has it.
func (b *browser) restore(text string) {
	b.Helper()
	b.await(`document.getElementById("restore")?.checkVisibility()`)
	b.click("#restore", "")
	b.capture("restore", "#about h2")
	run(b, chromedp.Evaluate[bool](fmt.Sprintf(
		`[...document.querySelectorAll(".kept")].find(kept => kept.querySelector("pre").textContent === %q).querySelector("button").click(), true`, text)))
	b.awaitCode(text)
}

// forward is the opposite of back.
func (b *browser) forward() {
	b.Helper()
	run(b, chromedp.Evaluate[bool](`setTimeout(() => history.forward()), true`))
}

// backToIndex presses Back once, which must leave the page for a screen of the index.
func (b *browser) backToIndex(fragment string) {
	b.Helper()
	b.back()
	b.await(fmt.Sprintf(`location.hash === %q && document.querySelector(".screen.open")`, fragment))
}

// serveBothLanguages serves the pages whose names match a pattern in each language, and returns the site's URL. As with
// writeSiteFiles, the test must not yet be parallel.
func serveBothLanguages(t *testing.T, pages string) string {
	t.Helper()
	needSite(t)
	dir := writeSiteFiles(t, `\.js$|^(`+pages+`)\.`)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := os.ReadFile(filepath.Join(dir, path.Base(r.URL.Path)))
		if err != nil { // a page prefetches the items after it
			w.WriteHeader(http.StatusNoContent)
			return
		}
		w.Header().Set("Cache-Control", "max-age=3600")
		w.Header().Set("Content-Type", mime.TypeByExtension(path.Ext(r.URL.Path)))
		w.Write(body)
	}))
	t.Cleanup(server.Close)
	return server.URL + "/"
}

func (b *browser) switchLanguage() {
	b.Helper()
	before := run(b, chromedp.Evaluate[string](`location.pathname`))
	run(b, chromedp.Evaluate[bool](`setTimeout(() => [...document.querySelectorAll("a[hreflang]")].find(a => a.pathname !== location.pathname).click()), true`))
	b.await(fmt.Sprintf(`location.pathname !== %q && bench.editor`, before))
}

// capture takes a screenshot of an element at three window sizes, if -screenshots asks for them.
func (b *browser) capture(name, selector string) {
	b.Helper()
	if *screenshots == "" {
		return
	}
	if err := os.MkdirAll(*screenshots, 0o777); err != nil {
		b.Fatal(err)
	}
	for _, size := range [][2]int64{{375, 553}, {390, 720}, {1280, 800}} {
		b.do(chromedp.EmulateViewport(size[0], size[1]))
		run(b, chromedp.Evaluate[bool](fmt.Sprintf(`document.querySelector(%q).scrollIntoView({ block: "center" }), true`, selector)))
		file := filepath.Join(*screenshots, fmt.Sprintf("%s-%s-%d.png", strings.Split(b.Name(), "/")[0], name, size[0]))
		if err := os.WriteFile(file, run(b, chromedp.CaptureScreenshot()), 0o666); err != nil {
			b.Fatal(err)
		}
	}
}

// answerFile returns an answer from the checker's test data.
func answerFile(t *testing.T, name string) string {
	t.Helper()
	code, err := os.ReadFile("../check/testdata/exercises/" + name + ".star")
	if err != nil {
		t.Fatal(err)
	}
	return string(code)
}

// hardenedLock returns a right answer to harden that differs from the bundled solution. Tests share it, because a pass of
// that exercise takes seconds, and the stand-in grades each text only once.
func hardenedLock(t *testing.T) string {
	return "# hardened\n" + solution(t, course.FinaleExercise())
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
		rec, err = scenarios.Record(t.Context(), plan, rec.Seed, []scenarios.Move{scenarios.AdaptAt(0)}, nil)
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
		expect(b, offeredTexts, "failed:# second|failed:# first")
	})
}

func TestBackUndoesRunInPlayground(t *testing.T) {
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.navigate(site + "queue.html")
		b.openEditor()
		wrong := strings.Replace(b.code(), "at == 0", "at <= 1", 1)
		first, second, typed := "# first\n"+wrong, "# second\n"+wrong, "# typed\n"+wrong
		b.submit(first, "failed")
		b.submit(second, "failed")
		b.setCode(typed)
		b.back()
		b.awaitCode(first)
		b.awaitVerdict("failed")
		b.awaitText("#actions", "This code is from a link")
		b.capture("view", "#actions")
		b.back()
		b.await(`run === own`)
		b.awaitCode(typed)
		expect(b, hasVerdict, false)

		b.forward()
		b.awaitCode(first)
		b.setCode("# changed\n" + first)
		b.reload()
		b.awaitCode("# changed\n" + first)
		b.restore(typed)
	})
}

func TestReloadKeepsRunWhoseLinkArrivesMeanwhile(t *testing.T) {
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.navigate(site + "crash-persistent.html?exercise")
		mine := "# mine\n" + b.code()
		b.setCode(mine)
		run(b, chromedp.Evaluate[bool](`window.old = true, (replace => history.replaceState = (state, title, address) => {
			if (address?.includes("files=")) location.reload();
			replace.call(history, state, title, address);
		})(history.replaceState), true`))
		b.click("#actions button", "Run")
		b.await(`!window.old`)
		b.awaitCode(mine)
		b.awaitVerdict("failed")
	})
}

func TestBackLeavesExerciseWithItsWork(t *testing.T) {
	own := "# mine\n" + solution(t, course.FinaleExercise())
	item := course.Find("write.own-lock")
	chapter := fmt.Sprintf("#chapter-%d", item.Chapter.Number)
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.navigate(site + "index.html" + chapter)
		b.leave(itemLink(item) + `.click()`)
		b.submit(unsortedLock, "failed")
		b.submit(own, "passed")
		b.backToIndex(chapter)
		b.forward()
		b.awaitCode(own)
		b.awaitVerdict("passed")
		b.backToIndex(chapter)

		b.leave(itemLink(course.FinaleExercise()) + `.click()`)
		b.awaitCode(own)
		b.capture("harden", "#actions")
		b.navigate(site + "index.html#end")
		b.expectDownload(own)
		b.capture("ending", "#download")
	})
}

func TestFinaleUsesWorkInHardenFirst(t *testing.T) {
	own, hardened := "# mine\n"+solution(t, course.FinaleExercise()), hardenedLock(t)
	theirs := linkWith(t, "harden", "# theirs\n"+unsortedLock)
	inSetting(t, phoneOnDisk, func(b *browser, site string) {
		expectEnding := func(code, exercise string) {
			b.Helper()
			b.navigate(site + "index.html#end")
			b.expectDownload(code)
			b.expectDownloadNote(exercise, "It passed")
			b.capture("ending", "#download")
			b.follow("#finale", "Start the finale")
			b.awaitText("#why", "The lock is your answer to “"+exercise)
			b.awaitText("#grade", "Your answer passes “"+exercise)
			expect(b, shownLock, code)
		}
		b.navigate(site + "own-lock.html?exercise")
		b.submit(own, "passed")
		expectEnding(own, "Write a fair lock")

		b.navigate(site + "harden.html?exercise")
		b.awaitCode(own)
		b.submit(hardened, "passed")

		// Neither another's lock nor another Run of own-lock takes its place.
		b.navigate("about:blank")
		b.navigate(site + "harden.html?exercise#" + theirs)
		b.awaitVerdict("failed")
		b.runUnedited()
		b.navigate(site + "own-lock.html?exercise")
		b.awaitCode(own)
		b.runUnedited()
		expectEnding(hardened, "Harden your lock")
	})
}

func TestEditInFinaleIsDownloaded(t *testing.T) {
	unfenced, right := answerFile(t, "harden.wrong-no-token"), hardenedLock(t)
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.navigate(site + "harden.html?exercise")
		b.setCode(unfenced)
		b.navigate(site + "index.html#end")
		b.follow("#finale", "Start the finale")
		b.awaitText(".parts .bad", "deposit lost")
		b.openEditor()
		b.awaitCode(unfenced)
		b.submit(right, "passed")
		b.click("#actions button", "Close")
		b.key("End")
		b.awaitText("#grade", "Your answer passes “Harden your lock”")
		expect(b, countExpr(".parts .holder"), 5)
		expect(b, shownLock, right)
		b.capture("finale", "#grade")

		b.backToIndex("#end")
		b.await(fmt.Sprintf(`%s === %q`, shownLock, right))
		b.expectDownload(right)
		b.expectDownloadNote("Harden your lock", "It passed")
		b.capture("ending", "#download")
		b.follow("#finale", "Start the finale")
		b.await(fmt.Sprintf(`%s === %q`, shownLock, right))
		b.navigate(site + "harden.html?exercise")
		b.awaitCode(right)
	})
}

func TestFinaleEditorStaysWithItsExercise(t *testing.T) {
	own, hardened := "# mine\n"+unsortedLock, hardenedLock(t)
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.navigate(site + "own-lock.html?exercise")
		b.setCode(own)
		b.navigate(site + "harden.html?exercise")
		b.setCode(hardened)
		b.navigate(site + "finale.html?finale")
		b.openEditor()
		b.awaitCode(hardened)
		task := b.text("#guide p")
		b.click("#actions button", "Reset")
		b.awaitCode(own)
		b.click("#actions button", "Close")
		b.await(fmt.Sprintf(`%s === %q`, shownLock, own))
		b.openEditor()
		b.awaitText("#guide p", task)
		b.awaitVerdict("failed")
		expect(b, offeredTexts, ":# hardened") // opening the editor has added nothing
		b.capture("reopened", "#actions")
		b.restore(hardened)
		b.navigate(site + "own-lock.html?exercise")
		b.awaitCode(own)
	})
}

func TestFinaleWithBundledLockCompletesNothing(t *testing.T) {
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.navigate(site + "finale.html?finale")
		b.openEditor()
		b.runUnedited()
		b.awaitVerdict("passed")
		expect(b, offeredTexts, "")
		b.navigate(site + fmt.Sprintf("index.html#chapter-%d", course.FinaleExercise().Chapter.Number))
		expect(b, marksExpr+`.filter(mark => mark.includes("harden")).join()`, "")
		b.capture("chapter", ".screen.open .items")
	})
}

func TestSecondResetLosesNothing(t *testing.T) {
	link := linkWith(t, "own-lock", theirCode)
	inSetting(t, phoneOnDisk, func(b *browser, site string) {
		b.navigate(site + "own-lock.html?exercise")
		start, mine := b.code(), "# mine\n"+unsortedLock
		b.setCode(mine)
		b.click("#actions button", "Reset")
		b.setCode(" " + start)
		b.click("#actions button", "Reset")
		b.restore(mine)

		b.navigate("about:blank")
		b.navigate(site + "own-lock.html?exercise#" + link)
		b.awaitCode(theirCode)
		b.setCode("# changed\n" + theirCode)
		b.reload()
		b.awaitCode("# changed\n" + theirCode)
		b.click("#actions button", "Reset")
		b.restore(mine)
		b.restore("# changed\n" + theirCode)
	})
}

func TestLanguageAndBookmarkShowUnrunWork(t *testing.T) {
	site := serveBothLanguages(t, "crash-persistent")
	t.Parallel()
	b := startBrowser(t)
	b.navigate(site + "crash-persistent.html?exercise")
	first := "# first\n" + b.code()
	b.submit(first, "failed")
	bookmark := run(b, chromedp.Evaluate[string](`location.href`))
	b.setCode("# corrected\n" + first)
	b.switchLanguage()
	b.awaitCode("# corrected\n" + first)
	b.navigate(bookmark)
	b.awaitCode("# corrected\n" + first)
	b.capture("bookmark", "#actions")
}

func TestEditOfTheirLinkSurvivesChangeOfLanguage(t *testing.T) {
	link := linkWith(t, "crash-persistent", theirCode)
	site := serveBothLanguages(t, "crash-persistent")
	t.Parallel()
	b := startBrowser(t)
	b.navigate(site + "crash-persistent.html?exercise")
	b.setCode("# mine")
	b.navigate("about:blank")
	b.navigate(site + "crash-persistent.html?exercise#" + link)
	b.awaitCode(theirCode)
	b.switchLanguage()
	b.awaitCode(theirCode)
	b.setCode("# changed\n" + theirCode)
	b.switchLanguage()
	b.awaitCode("# changed\n" + theirCode)
	expect(b, offeredTexts, ":# mine")
}

func TestMoveKeepsWorkInEditor(t *testing.T) {
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.navigate(site + "queue.html?answered")
		b.openEditor()
		wrong := strings.Replace(b.code(), "at == 0", "at <= 1", 1)
		b.submit(wrong, "failed")
		b.setCode("# typed\n" + wrong)
		b.click("#actions button", "Close")
		b.hit("fn")
		b.await(`run.moves && !document.body.matches(".deferring-keys")`)
		b.awaitText(".other-lock", "does not use the code in your editor")
		b.openEditor()
		b.awaitCode("# typed\n" + wrong)
	})
}

func TestBookmarkOfStartersRunShowsWork(t *testing.T) {
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.navigate(site + "crash-persistent.html?exercise")
		b.submit("# mine\n"+b.code(), "failed")
		b.click("#actions button", "Reset")
		b.runUnedited()
		bookmark := b.address()
		b.setCode("# later")
		b.navigate("about:blank")
		b.navigate(bookmark)
		b.awaitCode("# later")
	})
}

func TestLinkWithCarriageReturnsGetsVerdict(t *testing.T) {
	link := linkWith(t, "own-lock", strings.ReplaceAll(theirCode, "\n", "\r\n"))
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.navigate(site + "own-lock.html?exercise#" + link)
		b.awaitCode(theirCode)
		b.awaitVerdict("failed")
	})
}

func TestRunWithoutStorageIsNotLostSilently(t *testing.T) {
	t.Parallel()
	site, b := serveSite(t, nil), startBrowser(t)
	b.beforeEachPage(`Object.defineProperty(window, "localStorage", {get() { throw new DOMException("forbidden", "SecurityError"); }});
		addEventListener("beforeunload", event => event.isTrusted && event.stopImmediatePropagation())`)
	b.navigate(site + "crash-persistent.html?exercise")
	mine := "# mine\n" + b.code()
	b.submit(mine, "failed")
	expect(b, `dispatchEvent(new Event("beforeunload", {cancelable: true}))`, false)
	b.reload()
	b.awaitCode(mine)
}

func TestResetKeepsWorkForLaterVisit(t *testing.T) {
	right := "# right\n" + solution(t, course.Find("fix.crash-persistent"))
	inSetting(t, phoneOnDisk, func(b *browser, site string) {
		b.navigate(site + "crash-persistent.html?exercise")
		start := b.code()
		expect(b, `document.getElementById("restore").checkVisibility()`, false)
		b.submit(right, "passed")
		b.setCode("# draft\n" + start)
		b.click("#actions button", "Reset")
		b.reload()
		b.awaitCode(start)
		b.click("#actions button", "Reset")
		b.setCode("")

		later := b.newTab()
		later.navigate(site + "crash-persistent.html?exercise")
		later.awaitCode(start)
		later.capture("reset", "#actions")
		expect(later, offeredTexts, ":# draft|passed:# right")
		later.restore(right)
		later.click("#actions button", "Undo")
		later.awaitCode(start)
		later.restore("# draft\n" + start)
	})
}

func TestClosedEditorCanBeReopened(t *testing.T) {
	inSetting(t, phoneOnDisk, func(b *browser, site string) {
		b.navigate(site + "crash-persistent.html?exercise")
		start := b.code()
		b.click("#actions button", "Close")
		expect(b, countExpr(".other-lock"), 0)
		b.tapText("#changed button:last-child", "")
		b.awaitCode(start)

		b.edit(start, busyLock)
		b.await(`history.state.halted && !awaited`)
		b.click("#actions button", "Close")
		b.key("End")
		b.awaitText(".other-lock", "without your edit")
		b.reload()
		b.awaitText(".other-lock", "without your edit")
		b.capture("closed", "#changed")
		b.openEditor()
		b.runUnedited()
		b.click("#actions button", "Reset")
		b.click("#actions button", "Close")
		expect(b, countExpr(".other-lock"), 0)
		b.openEditor()
		b.restore(busyLock)

		b.navigate("about:blank")
		b.navigate(site + "crash-persistent.html?exercise")
		b.awaitCode(busyLock)
		b.click("#actions button", "Close")
		b.awaitText(".other-lock", "does not use the code in your editor")
	})
}

func TestFinaleAndEndingShowNote(t *testing.T) {
	noted := answerFile(t, "harden.right-czxid")
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.navigate(site + "harden.html?exercise")
		b.submit(noted, "passed")
		note := run(b, chromedp.Evaluate[string](`verdictOfRun().notes[0]`))
		b.navigate(site + "index.html#end")
		b.awaitText("#own", note)
		b.follow("#finale", "Start the finale")
		b.awaitText("#grade", note)
		b.capture("note", "#grade")
	})
}

func TestFinaleShowsNoResultForLockThatCannotRun(t *testing.T) {
	inSetting(t, servedDesktop, func(b *browser, site string) {
		for _, code := range []string{"def acquire(", busyLock} {
			b.navigate(site + "harden.html?exercise")
			b.setCode(code)
			b.navigate(site + "finale.html?finale")
			b.awaitText("#halted", "Your answer to “Harden your lock” cannot play the finale")
			expect(b, `document.getElementById("why").textContent.includes(".star")`, false)
			expect(b, countExpr(".parts"), 0)
			expect(b, shownLock, code)
			b.capture("halted", "#halted")
			b.follow("#why a", "Open the editor")
			b.awaitCode(code)
			b.navigate(site + "index.html#end")
			b.awaitText("#own", "It cannot play the finale")
		}
	})
}

func TestFinaleShowsGradeOfItsOwnLock(t *testing.T) {
	unfenced := answerFile(t, "harden.wrong-no-token")
	right := solution(t, course.FinaleExercise())
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.navigate(site + "harden.html?exercise")
		b.submit(unfenced, "failed")
		b.navigate(site + "finale.html?finale")
		b.awaitText(".parts .bad", "deposit lost")
		b.awaitText("#grade", "Your answer fails")
		b.click("#grade a", "See why")
		b.await(`location.pathname.endsWith("harden.html")`)
		b.submit(right, "passed")
		b.back()
		b.awaitText("#grade", "Your answer passes")
		expect(b, countExpr(".parts .bad"), 0)

		// An edit that has not been run counts too.
		b.openEditor()
		b.setCode(unfenced)
		b.click("#actions button", "Close")
		b.awaitText("#grade", "Your answer fails")
		expect(b, shownLock, unfenced)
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
	site, b := serveSite(t, nil), startBrowser(t)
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
	b.awaitCode("# alpha")
	b.restore("# bravo")
	b.restore("# delta")
}

// Release 65aca8ade kept the code that was last run apart from the work. It also made a version of a draft that was a starter.
func TestEarlierAnswersOpenWhole(t *testing.T) {
	t.Parallel()
	const ownLock, harden, given = "own-lock.herd.star", "harden.queue-complete.star", "crash-persistent.persistent.star"
	site, b := serveSite(t, nil), startBrowser(t)
	b.navigate(site)
	b.setStorage(map[string]string{
		"lockstep.answer." + ownLock:             `{"text": "# reset since", "at": 17, "grade": {"result": "passed"}}`,
		"lockstep.version." + harden + ",17,0.5": uitest.Record(t, "harden").Plan.Starter(),
		"lockstep.answer." + given:               `{"text": "# run", "at": 17, "grade": {"result": "failed"}}`,
		"lockstep.version." + given + ",17,0.5":  "# typed",
	})
	b.navigate(site + "index.html#end")
	b.expectDownload("# reset since")
	b.expectDownloadNote("Write a fair lock", "It passed")
	b.navigate(site + "own-lock.html?exercise")
	b.awaitCode("# reset since")
	b.navigate(site + "crash-persistent.html?exercise")
	b.awaitCode("# typed")
	expect(b, offeredTexts, "failed:# run")
}

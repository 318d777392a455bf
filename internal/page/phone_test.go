package page_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/repotest/tier"
)

func startPhone(t *testing.T) *browser {
	b := startBrowser(t)
	b.do(chromedp.EmulateViewport(390, 844))
	return b
}

// phoneProblems lists what keeps a compact page from scrolling as a whole, and the buttons that are too small for a finger or
// for their label.
const phoneProblems = `(() => {
	const problems = [];
	const visible = selector => [...document.querySelectorAll(selector)].filter(e => e.checkVisibility({ visibilityProperty: true }));
	const name = e => e.id || e.className || e.textContent;
	const mayScroll = "dialog, dialog *, #code, #lanes, .listing, .log, #editor, #prompt, .spoken, #waiting";
	for (const e of visible("body *").filter(e => !e.matches(mayScroll))) {
		const { overflowY, position } = getComputedStyle(e);
		const isPictureBeside = position === "fixed" && e.querySelector(".scene");
		const clips = overflowY !== "visible" && e instanceof HTMLElement && e.scrollHeight > e.clientHeight + 1;
		if (clips && !isPictureBeside) problems.push(name(e) + " scrolls by itself");
		if (position === "sticky" && !e.matches("#heads, .code > #actions")) problems.push(name(e) + " can cover text");
	}
	const fingertip = innerWidth > innerHeight ? 36 : 44;
	for (const e of visible("button, .button, select")) {
		const { width, height } = e.getBoundingClientRect();
		if (Math.min(width, height) < fingertip - 0.5) problems.push(name(e) + " measures " + width + " by " + height);
		if (e.scrollWidth > e.clientWidth + 1) problems.push(name(e) + " is narrower than its label");
	}
	return problems;
})()`

// awaitReadable waits until a text and the controls after it are in the window. If both cannot fit, the text must start there.
func (b *browser) awaitReadable(text, controls string) {
	b.Helper()
	b.await(fmt.Sprintf(`((text, controls) => {
		const top = Math.max(0, ...[...document.querySelectorAll(".onward")].map(a => a.getBoundingClientRect().bottom));
		const isInOrder = text.top >= top - 1 && text.bottom <= controls.top + 1;
		return isInOrder && (controls.bottom <= innerHeight + 1 || text.top < 60);
	})(...[%q, %q].map(selector => document.querySelector(selector).getBoundingClientRect()))`, text, controls))
}

// TestSmallPhonesByPointer visits each kind of page on screens that cannot show all of it, in both languages.
func TestSmallPhonesByPointer(t *testing.T) {
	needSite(t)
	site := writeSiteFiles(t, `\.js$|^(session-expiry|queue|failover|finale|own-lock|challenge-persistent|task-tree)\.`)
	t.Parallel() // not earlier, because writing the site changes the process's language
	type variant struct {
		window window
		suffix string
	}
	chinese := []variant{{shortPhone, "zh.html"}, {smallPhone, "zh.html"}}
	english := []variant{{smallPhone, "html"}, {shortPhone, "html"}} // the longest texts on the smallest screen are first
	for _, e := range slices.Concat(tier.FirstAndSample(t, 0, english, "en"), tier.Sample(t, 1, chinese, "zh")) {
		w, suffix := e.window, e.suffix
		t.Run(w.String()+"-"+suffix, func(t *testing.T) {
			b := startBrowser(t)
			b.resize(w)
			v := visit{b, nil, w.String() + "-" + suffix}
			open := func(name, rest string) { b.navigate("file://" + site + "/" + name + "." + suffix + rest) }

			open("session-expiry", "?course")
			v.readLesson()

			open("queue", "?answered")
			b.visitLink(queued)
			b.hit("f3c")
			b.await(`run.moves && !document.body.matches(".deferring-keys")`)
			for !run(b, chromedp.Evaluate[bool](`awaitsMove()`)) {
				b.tap("#next")
			}
			b.awaitReadable("#why", "#go")
			v.inspect("idle")
			b.tap("#finish")
			b.await(`place === card`)
			b.awaitReadable("#why", "#go")
			v.inspect("what-if")

			open("finale", "?finale")
			b.await(`place === card`)
			b.awaitReadable("#why", "#go")
			v.inspect("finale")

			open("failover", "")
			for screen := 1; run(b, chromedp.Evaluate[bool](`overview.next.ariaDisabled === "false"`)); screen++ {
				b.awaitReadable(".remarks", ".pager")
				v.inspect(fmt.Sprint("overview-", screen))
				b.tap(".pager .primary")
			}
			v.inspect("overview")

			open("own-lock", "?exercise")
			b.await(`bench.editor`)
			v.inspect("exercise")
			expect(b, `scrollY`, 0)
			b.submit(unsortedLock, "failed")
			b.await(inViewExpr(".headline") + "&&" + wholeInEditor(".cm-marked"))
			expect(b, `scrollY`, 0)
			v.inspect("verdict")

			open("challenge-persistent", "?course")
			b.awaitGame()
			v.inspect("challenge")
			b.tapText("#choices button", "c2")
			b.await(inViewExpr("#log > :last-child"))
			v.inspect("move")
			v.win()
			b.await(inViewExpr(".verdict .headline"))
			v.inspect("win")

			open("task-tree", "?course")
			b.awaitShell()
			v.inspect("task")
			for _, command := range []string{"create /app", "hint", "stat /app", "get /host"} {
				b.paste(command + "\n")
				b.awaitReadable("#output > :last-child", "#controls")
			}
			v.inspect("answer")
		})
	}
}

// readLesson steps through a lesson without scrolling. Next must stay under the finger.
func (v visit) readLesson() {
	v.Helper()
	for step := 1; !run(v.browser, chromedp.Evaluate[bool](`place === card`)); step++ {
		v.awaitReadable("#why", "#go")
		expect(v.browser, `Math.abs($("go").getBoundingClientRect().bottom - innerHeight) <= 1`, true)
		v.inspect(fmt.Sprint("step-", step))
		if run(v.browser, chromedp.Evaluate[bool](`!!document.querySelector("#why div.choices")`)) {
			v.tap("#why .choices > :last-child")
		} else {
			v.tap("#next")
		}
	}
	v.awaitReadable("#why", "#go")
	v.inspect("summary")
}

// wholeInEditor returns a condition that holds if all of a line is in the visible part of the editor.
func wholeInEditor(selector string) string {
	return `((line, box) => line && line.top >= box.top - 1 && line.bottom <= box.bottom + 1)` +
		`(bench.editor.dom.querySelector("` + selector + `")?.getBoundingClientRect(), bench.editor.scrollDOM.getBoundingClientRect())`
}

func TestFailedAnswerShowsItsCodeOnPhone(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startPhone(t)
	unfenced, err := os.ReadFile("../check/testdata/exercises/last-check.wrong-checks-more.star")
	if err != nil {
		t.Fatal(err)
	}
	const distantNote = "def unused(my):\n    my.place\n"
	for _, c := range []struct{ page, code string }{
		{"own-lock.html?exercise", distantNote + strings.Repeat("\n", 30) + unsortedLock},
		{"last-check.html?exercise", string(unfenced)},
	} {
		b.navigate(site + c.page)
		b.submit(c.code, "failed")
		b.await(wholeInEditor(".cm-cause") + " && " + uncovered(selectedEntry))
		expect(b, `bench.editor.scrollDOM.clientHeight >= 7 * bench.editor.defaultLineHeight`, true)
		b.do(chromedp.KeyEvent(kb.Home))
		b.await(wholeInEditor(".cm-marked"))
	}

	b.click(".log .breaking", "") // a write to the account, which runs no line
	b.key("e")
	expect(b, `bench.editor.state.doc.lineAt(bench.editor.state.selection.main.head).text.trim()`, "return")
}

func TestFailedStageNamesItsItemOnPhone(t *testing.T) {
	t.Parallel()
	b := startPhone(t)
	b.navigate(serveSite(t, nil) + "harden.html?exercise")
	fair := strings.Replace(unsortedLock, "children()", `by_number(children(), "lock-")`, 1)
	b.submit(fair+"\ndef give_up(my):\n    delete(my.place)\n", "failed")
	b.awaitText(".headline", "c1 cannot clean up after a lost reply.")
	b.awaitText(".preparation", "“Leave no orphan behind” (chapter 6, item 7)")
}

func TestPlaygroundShowsItsWholeExplanationOnPhone(t *testing.T) {
	t.Parallel()
	b := startPhone(t)
	b.navigate(serveSite(t, nil) + "playground.html")
	const clippedSteps = `Array.from({ length: card + 1 }, (_, step) => step).filter(step => {
		go(step);
		return $("why").scrollHeight > $("why").clientHeight + 1;
	}).join()`
	expect(b, clippedSteps, "")
}

func TestTimelineMarksDoNotOverlap(t *testing.T) {
	t.Parallel()
	b := startPhone(t)
	b.navigate(serveSite(t, nil) + "finale.html")
	const shown = `[...$("marks").children].filter(mark => !mark.hidden)`
	const overlaps = shown + `.map(mark => mark.getBoundingClientRect()).some((box, i, all) => i > 0 && box.left < all[i - 1].right)`
	const faults = `.filter(mark => mark.textContent === "✗").length`
	b.await(`$("marks").children.length > 0 && !` + overlaps)
	expect(b, shown+faults+` === [...$("marks").children]`+faults, true)

	b.do(chromedp.EmulateViewport(1280, 800))
	b.await(`[...$("marks").children].every(mark => !mark.hidden || mark.textContent === "!")`)
	expect(b, overlaps, false)
}

func TestOutputLeavesTheIntroductionOfATaskInView(t *testing.T) {
	t.Parallel()
	b := startPhone(t)
	b.navigate(serveSite(t, nil) + "task-tree.html")
	b.awaitShell()
	b.paste("create /app\ncreate /app/host\nstat /app\nstat /app\nget /host\n")
	b.awaitText("#output", "but /app/host does")
	b.await(uncovered(`document.querySelector("#output p")`) + " && " + uncovered(`document.querySelector("#output > :last-child > :last-child")`))
}

func TestItemLeadsToItsFirstActionOnPhone(t *testing.T) {
	t.Parallel()
	site, b := serveSite(t, nil), startBrowser(t)
	const skipIsInHeader = `document.querySelector(".course .onward").getBoundingClientRect().bottom <=
		document.querySelector("header").getBoundingClientRect().bottom`
	for _, c := range []struct{ page, action string }{
		{"challenge-no-lock.html?course", "#choices button"},
		{"task-tree.html?course", "#prompt"},
	} {
		b.resize(smallPhone)
		b.navigate(site + c.page)
		b.awaitLayout()
		if !run(b, chromedp.Evaluate[bool](`document.querySelector(".course .start") !== null`)) {
			t.Fatalf("%s has no Start button", c.page)
		}
		b.tap(".course .start")
		b.await(inViewExpr(c.action))
		expect(b, skipIsInHeader, true)

		b.resize(window{375, 1200, true})
		b.await(`document.querySelector(".course .start").hidden`)
	}

	b.resize(smallPhone)
	b.navigate(site + "herd.html?course") // a lesson scrolls by itself
	b.await(inViewExpr("#next"))
	expect(b, skipIsInHeader, true)
}

func TestQuestionLeavesNextInViewOnPhone(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startPhone(t)
	for _, lesson := range []string{"herd", "queue", "crash-persistent", "crash-ephemeral", "session-expiry", "redis-failover"} {
		for _, query := range []string{"", "?course"} {
			b.navigate(site + lesson + ".html" + query)
			b.await(`document.querySelector("#why div.choices") || (next(), false)`)
			if hidden := run(b, chromedp.Evaluate[float64](`$("next").getBoundingClientRect().bottom + scrollY - innerHeight`)); hidden > 0 {
				t.Errorf("%s%s: Next ends %.0f px below the screen", lesson, query, hidden)
			}
			b.await(inViewExpr("#why .choices > :last-child"))
		}
	}
}

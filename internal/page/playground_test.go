package page_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// awaitText waits until an element contains text, and returns the element's full text.
func (b *browser) awaitText(selector, text string) string {
	b.Helper()
	b.await(fmt.Sprintf(`document.querySelector(%q)?.textContent.includes(%q)`, selector, text))
	return b.text(selector)
}

// click clicks the first element that matches selector and contains text.
func (b *browser) click(selector, text string) {
	b.Helper()
	element := fmt.Sprintf(`[...document.querySelectorAll(%q)].find(e => e.innerText.includes(%q))`, selector, text)
	if !run(b, chromedp.Evaluate[bool](`(e => (e?.click(), Boolean(e)))(`+element+`)`)) {
		b.Fatalf("no element matches %s and contains %q:\n%s", selector, text, b.text("body"))
	}
}

// openEditor presses E. chromedp.KeyEvent would also send a character event, which can end up in the new editor.
func (b *browser) openEditor() {
	b.Helper()
	run(b, chromedp.Evaluate[bool](`document.body.dispatchEvent(new KeyboardEvent("keydown", {key: "E", bubbles: true}))`))
	b.await(`bench.editor`)
}

// edit replaces the first occurrence of old in the editor and runs the recipe.
func (b *browser) edit(old, replacement string) {
	b.Helper()
	if !run(b, chromedp.Evaluate[bool](fmt.Sprintf(`(old => { const insert = old.replace(%q, %q); bench.editor.dispatch({ changes: { from: 0, to: old.length, insert } }); bench.editor.focus(); return insert !== old; })(bench.editor.state.doc.toString())`, old, replacement))) {
		b.Fatalf("the recipe has no %q", old)
	}
	b.do(chromedp.KeyEvent("s", chromedp.KeyModifiers(2))) // modifier 2 is Ctrl
}

func (b *browser) address() string {
	b.Helper()
	b.await(`!awaited`) // a verdict can arrive before the run of the submitted code
	return run(b, chromedp.Evaluate[string](`location.origin, location.href.split("#")[0] + address()`))
}

// TestPlayground changes runs and recipes on the site, and opens the resulting links in both the browser and the
// terminal.
func TestPlayground(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	site := saveSite(t)
	open := func(name string) { b.navigate("file://" + filepath.Join(site, name)) }

	b.checkIndex(open)

	open("crash-ephemeral.html")
	b.checkEditor()

	open("queue.html")
	b.press("n", 2)
	b.do(chromedp.Click(chromedp.CSS("[data-node=zk]")))
	b.awaitText(".ideas", "crash zk")
	b.click(".targets button", "c1")
	b.awaitText(".ideas", "delay c1")
	b.do(chromedp.KeyEvent(kb.Escape), chromedp.Click(chromedp.CSS("[data-node=c1]")))
	b.awaitText(".ideas", "crash c1")
	b.click(`.ideas a[href$="crash+c1"] + details summary`, "Outcome")
	b.awaitText(".ideas details[open] p", "c1's session expires")
	b.click(".ideas a", "crash c1")
	b.awaitText("#why", "c1 crashes")
	expect(b, countExpr(".crashed[data-node=c1]"), 1)
	b.checkLink()
	b.do(chromedp.KeyEvent(kb.ArrowRight))
	b.checkLink()
	b.click("#changed a", "back to the lesson")
	b.await(`run === own`)
	b.press(kb.Home, 0)
	b.compare(momentAt(uitest.Record(t, "queue"), 0))

	open("queue.html#lesson%3Dqueue%2Cset%3Dn%3D3%2Cmove%3D24%2Bcrash%2Bc1%2Cstep%3D5).")
	b.awaitText("#changed", "crash c1")
	b.awaitStep(4)

	b.checkLinkEscaping("file://" + filepath.Join(site, "queue.html"))

	open("predecessor-died.html")
	b.do(chromedp.KeyEvent("f"))
	b.tapText(".targets button", "Set-up")
	run(b, chromedp.Evaluate[string](`document.querySelector("[name=fixed]").value = "true"`))
	b.click("#text button", "Run")
	b.awaitText("#changed", "fixed=true")
	b.do(chromedp.KeyEvent("V"))
	b.awaitText(".verdict", "✓ ")
	b.openEditor()
	b.edit("while True:", "if True:")
	b.awaitVerdict("failed")
	b.await(`run.edited`)
	b.checkLink()
	b.key("V")
	b.awaitVerdict("failed")
	b.click(".controls button", "Player")
	b.await(`run.link.startsWith("scenario=")`)
	b.checkLink()

	open("table.html")
	b.do(chromedp.KeyEvent(kb.End))
	b.awaitText("#why", "Transaction-scoped locks")
	b.click("#why a", "run again with fixed=true")
	b.awaitText("#changed", "fixed=true")
	b.checkLink()
	b.click("#changed a", "show original")
	b.await(`run === own`)
	b.openEditor()
	b.edit("DO NOTHING", "DO UPDATE SET owner = excluded.owner")
	b.awaitVerdict("failed")
	b.await(`run.edited && document.querySelector(".log [aria-current]") && ` + boardPicture)
	b.checkLink()
}

// The WebAssembly build that includes SQLite gives the run that the terminal shows.
func TestDatabaseSimulator(t *testing.T) {
	t.Parallel()
	site := saveSite(t)
	withWasm(t, site, "database.js")
	b := startWasmBrowser(t)
	b.navigate("file://" + filepath.Join(site, "table.html") + "?answered")
	const link = "lesson=table,set=fixed=true,step=4"
	b.visitLink(link)
	b.compare(momentAt(b.openLink(link), 3))
}

// checkLinkEscaping checks that markup in a link is shown as text in the error message.
func (b *browser) checkLinkEscaping(page string) {
	b.Helper()
	b.navigate("about:blank")
	b.navigate(page + `#lesson=%3Cimg+src=x+onerror=console.log(1)%3E,step=1`)
	if got := b.awaitText("#why", "unknown lesson"); !strings.Contains(got, `"<img src=x onerror=console.log(1)>"`) {
		b.Errorf("the error does not show the link's markup as text: %s", got)
	}
	if n := run(b, chromedp.Evaluate[int](`document.querySelectorAll("img").length`)); n > 0 {
		b.Error("an element was created from a link's text")
	}
}

// checkLink opens the current link in a fresh page and in the terminal, and checks that they agree.
func (b *browser) checkLink() {
	b.Helper()
	link := b.address()
	rec, step, err := scenarios.OpenLink(b.ctx, link, nil)
	if err != nil {
		b.Fatalf("%s: %v", link, err)
	}
	before := run(b, chromedp.Evaluate[string](`$("count").textContent`))
	b.navigate("about:blank")
	b.navigate(link)
	b.await(`!awaited && address() === location.hash`)
	b.compare(momentAt(rec, step-1))
	if now := run(b, chromedp.Evaluate[string](`$("count").textContent`)); now != before {
		b.Errorf("%s: position before = %q, after = %q", link, before, now)
	}
}

// sampledAnswers returns the answers to the exercises of the course's lessons, and to a sample of the others.
func sampledAnswers(t testing.TB) []fixture.Answer {
	answers := fixture.Answers(t)
	var others []string
	for _, a := range answers {
		if a.Correct && !isInCourse(a.Lesson) {
			others = append(others, a.Lesson)
		}
	}
	others = tier.Sample(t, 2, others, "exercises")
	return slices.DeleteFunc(answers, func(a fixture.Answer) bool {
		return !isInCourse(a.Lesson) && !slices.Contains(others, a.Lesson)
	})
}

// TestExercisesInPlayground submits a wrong answer and the solution to exercises, and checks the board and the summary.
func TestExercisesInPlayground(t *testing.T) {
	t.Parallel()
	site, b := serveSite(t, nil), startBrowser(t)
	for _, a := range sampledAnswers(t) {
		t.Logf("%s, correct: %v", a.Lesson, a.Correct)
		if !a.Correct {
			link, err := uitest.Record(b, a.Lesson).Link(0)
			if err != nil {
				b.Fatal(err)
			}
			b.navigate(site + "playground.html#" + link) // one page for all, so that the simulator loads once
			b.await(fmt.Sprintf(`run.link === %q`, link))
			if run(b, chromedp.Evaluate[bool](`!!opensEditor(run)`)) {
				b.await(`bench.editor?.root.activeElement`)
				b.escape()
			}
			b.do(chromedp.KeyEvent(kb.End))
		}
		b.click(".task button", "this lock")
		b.await(`document.querySelector("#editor")`)
		if a.Correct && a.Lesson == "crash-persistent" { // an edit that starts from the counterexample still answers the exercise
			b.awaitVerdict("failed")
			b.click(".controls button", "Player")
			b.await(`run.link.startsWith("scenario=")`)
			b.openEditor()
		}
		if a.Correct {
			b.submit(a.Code, "passed")
			b.await(`!awaited`)
		} else {
			b.submit(a.Code, "failed")
			expect(b, `!!`+selectedEntry+` && !!document.querySelector(".log .breaking")`, true)
		}
		b.click("#actions button", "Close")
		b.do(chromedp.KeyEvent(kb.End))
		b.await(`place === card`)
		outcome := "no client was left waiting"
		if a.Lesson == "last-check" || a.Lesson == "harden" { // the former holder must fail
			outcome = "the account rejected c1's fencing token"
		}
		if summary := b.text("#why"); a.Correct && !strings.Contains(strings.ToLower(summary), outcome) {
			b.Errorf("%s: the solution did not run to completion: %s", a.Lesson, summary)
		}
		if offered := run(b, chromedp.Evaluate[bool](`!!document.querySelector(".task")`)); offered == a.Correct {
			b.Errorf("%s: exercise still offered = %v after an answer that is correct = %v", a.Lesson, offered, a.Correct)
		}
	}
}

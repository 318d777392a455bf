package page_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
)

// expectTwelveKeys checks that the open dialog starts with the twelve keys, and then closes it with q.
func (b *browser) expectTwelveKeys() {
	b.Helper()
	b.awaitText("dialog[open] h2", "Twelve keys")
	expect(b, `[...document.querySelector("dialog[open] table").rows].map(row => row.cells[0].innerText).join(" ")`,
		"← → ↑ ↓ Enter Esc 1–9 f s h ? q")
	b.hit("q")
	b.await(`!document.querySelector("dialog[open]")`)
}

func TestTwelveKeysInALesson(t *testing.T) {
	t.Parallel()
	b := openDrivable(t, desktop)
	b.hit("?")
	b.expectTwelveKeys()

	b.visitLink("lesson=queue,step=5")
	tabs := `[...document.querySelectorAll(".targets button")].map(tab => tab.lastChild.textContent).join(" ")`
	const order = "Next c1 c2 c3 c4 c5 zk"
	for _, move := range []string{"g", "3c"} {
		b.hit("f")
		b.await(menuReady)
		b.awaitText(".targets [aria-pressed=true]", "Next")
		expect(b, tabs+".slice(0, "+strconv.Itoa(len(order))+")", order)
		b.hit("0")
		b.awaitText(".targets [aria-pressed=true]", "zk")
		b.hit("?")
		b.awaitText("body > dialog[open]:not(#about) h2", "Twelve keys")
		b.hit(kb.Escape)
		b.await(`document.querySelectorAll("dialog[open]").length === 1`)
		b.awaitText(".targets [aria-pressed=true]", "zk")
		b.hit("q")
		b.await(`!$("about").open`)
		b.hit("f" + move)
		b.await(`run.moves && !document.body.matches(".deferring-keys") && !$("about").open`)
	}

	b.hit("s")
	b.await(`document.body.matches(".recipe")`)
	b.escape()
	b.await(`!document.body.matches(".recipe") && run.moves`)
	for range 20 {
		b.escape()
	}
	b.await(`!run.moves && location.pathname.endsWith("queue.html")`)
	b.leaveBy(func() { b.hit("q") })
	b.await(`document.getElementById("map")`)
}

func TestDigitOnlySelectsAnAnswer(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.open(uitest.Record(t, "queue"))
	b.await(`go(steps.findIndex(step => step.asks.length > 0)), open(place) !== undefined`)
	b.hit("2")
	expect(b, `open(place) !== undefined && document.activeElement.innerText.endsWith("c2")`, true)
	b.hit(kb.ArrowDown)
	b.hit(kb.ArrowRight)
	expect(b, `Object.entries(given).map(([q, answer]) => run.asks[q].choices.indexOf(answer) + 1).join()`, "3")
}

func TestTwelveKeysOutsideLessons(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site + "index.html")
	b.hit("?")
	b.expectTwelveKeys()
	b.hit("3")
	b.await(`location.hash === "#chapter-3" && document.querySelector("#chapter-3.open")`)
	b.hit(kb.Escape)
	b.await(`!document.querySelector(".screen.open")`)

	b.navigate(site + "challenge-persistent.html")
	b.awaitGame()
	b.hit("?")
	b.expectTwelveKeys()
	b.hit("1")
	b.awaitText("#score", "moves: 1")
	b.hit(kb.ArrowLeft)
	b.awaitText("#score", "moves: 0")
	b.hit(kb.Escape + kb.ArrowDown + kb.ArrowRight)
	b.awaitText("#log", "c2 acquires the lock")
	b.hit("s")
	expect(b, `document.activeElement.id`, "lines")
}

func TestLessonTellsBeforeItAsks(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	rec := uitest.Record(t, "crash-persistent")
	b.open(rec)
	b.awaitText("#why", rec.Plan.Scenario.Goal)
	b.awaitText("#why dt", "persistent znode")
	rec = uitest.Record(t, "crash-ephemeral")
	b.open(rec)
	for range 2 {
		b.awaitText("#why", "Each client has a session")
		b.awaitText("#why", "ephemeral: it lasts")
		expect(b, countExpr("#why .choices"), 0)
		b.hit(kb.ArrowRight)
		b.awaitText("#why", rec.Questions[0].Ask)
		b.hit(kb.ArrowLeft)
	}
	b.press(kb.ArrowRight+"1"+kb.Enter, 1)
	expect(b, `$("recipe").textContent`, "Code")
}

func TestFirstLessonsDefineTheirWordsOutsideTheCourse(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	for _, c := range []struct {
		lesson, primer string
		terms          []string
	}{
		{"herd", "ZooKeeper is a", []string{"znode", "ephemeral znode", "watch"}},
		{"queue", "ZooKeeper is a", []string{"znode", "ephemeral znode", "watch", "rechecking the queue"}},
		{"session-expiry", "Each client has a session", []string{"disconnected"}},
	} {
		b.open(uitest.Record(t, c.lesson))
		b.awaitText("#why", c.primer)
		defined := run(b, chromedp.Evaluate[[]string](`steps.flatMap((_, i) => {
			go(i);
			return [...document.querySelectorAll("#why dt")].map(dt => dt.textContent);
		})`))
		for _, term := range c.terms {
			if !slices.Contains(defined, term) {
				t.Errorf("%s defines %q, but not %q", c.lesson, defined, term)
			}
		}
	}
}

func TestRightArrowStaysOnSummary(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.navigate(serveSite(t, nil) + "queue.html")
	b.await(`navigation.onnavigate = e => { window.leaves ||= !e.destination.sameDocument; }, true`)
	b.hit(strings.Repeat(kb.ArrowRight, 20))
	expect(b, `place === card && run.lesson === "queue" && !window.leaves`, true)
}

// The evidence of multi-lock is gone by the end of the step that concludes it.
func TestSummaryShowsMomentOfConclusion(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	rec := uitest.RecordEdition(t, "multi-lock", 1) // its conclusion is in the middle of a step
	event, _ := rec.Conclusion()
	c := rec.Trace.Cursor()
	c.Seek(event + 1)
	picture := scene.NewLayout(rec.Trace).WithCost().At(c, event).Text()
	showsPicture := `document.querySelector("svg.scene").ariaLabel === ` + strconv.Quote(picture)
	b.open(rec)
	expect(b, `go(run.topology.key.step), `+showsPicture, false)
	expect(b, `go(card), `+showsPicture, true)
}

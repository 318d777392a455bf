package page_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/course"
	"lockstep/internal/course/catalog"
	"lockstep/internal/i18n"
	"lockstep/internal/repotest/uitest"
)

func TestContinueHasOnePlace(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	places := map[[2]int64]string{}
	check := func(name string) {
		for _, size := range [][2]int64{{390, 844}, {844, 390}, {640, 400}, {1366, 650}, {1280, 800}} {
			b.do(chromedp.EmulateViewport(size[0], size[1]))
			b.awaitLayout()
			place := run(b, chromedp.Evaluate[string](onwardExpr+`.map(a => {
				const r = a.getBoundingClientRect();
				const overlaps = o => o.right > r.left && o.left < r.right && o.bottom > r.top && o.top < r.bottom;
				const covers = [...document.querySelectorAll("header :is(h1, a, button), summary")].some(e => overlaps(e.getBoundingClientRect()));
				return covers || !`+uncovered("a")+` || a.scrollWidth > a.clientWidth ? "obstructed" : [r.left, r.top, r.width].join();
			}).join(" and ")`))
			if places[size] == "" {
				places[size] = place
			}
			if place != places[size] || strings.Count(place, ",") != 2 {
				t.Errorf("at %v, %s has Continue at %q, and the first page at %q", size, name, place, places[size])
			}
		}
	}
	for _, screen := range []string{"#chapter-2", "#learned-2", "#end"} {
		b.navigate(site + screen)
		b.await(fmt.Sprintf(`document.querySelector("%s.open")`, screen))
		check(screen)
	}
	for _, kind := range []course.Kind{course.Watch, course.Compare, course.Type, course.Break, course.Fix} {
		item := firstOf(kind)
		b.openItem(site, item)
		check(item.ID())
		b.finish(item)
		b.awaitText(courseBar+" .onward", "Continue")
		check(item.ID() + ", finished,")
	}
}

// countClicks makes the bar's button count its clicks in the variable clicks, instead of leading on.
func (b *browser) countClicks() {
	b.Helper()
	run(b, chromedp.Evaluate[bool](`window.clicks = 0;
		document.querySelector(".course .onward").addEventListener("click", event => { clicks++; event.preventDefault(); }); true`))
}

func TestEnterKeepsItsOtherJobs(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	open := func(kind course.Kind) {
		b.openItem(site, firstOf(kind))
		b.countClicks()
		if kind == course.Watch || kind == course.Type {
			b.hit(kb.Enter) // the item is not finished
		}
		b.finish(firstOf(kind))
		expect(b, `clicks`, 0)
	}

	open(course.Watch)
	b.hit("?")
	b.await(`$("about").open`)
	b.hit(kb.Enter)
	b.await(`!$("about").open`)
	run(b, chromedp.Evaluate[bool](`$("back").focus(), true`))
	b.hit(kb.Enter)
	expect(b, `place === card - 1 && clicks === 0`, true)
	run(b, chromedp.Evaluate[bool](`$("next").focus(), true`))
	b.hit(kb.Enter)
	expect(b, `place === card && clicks === 0`, true)
	b.hit(kb.Enter) // Next has nothing left to do
	expect(b, `clicks`, 1)

	open(course.Type)
	b.hit("ls /" + kb.Enter)
	b.awaitText("#output > :last-child", "> ls /")
	expect(b, `clicks`, 0)
	b.hit(kb.Enter)
	expect(b, `clicks`, 1)

	open(course.Fix)
	lines := run(b, chromedp.Evaluate[int](`bench.editor.focus(), bench.editor.state.doc.lines`))
	b.hit(kb.Enter)
	expect(b, `bench.editor.state.doc.lines`, lines+1)
	expect(b, `clicks`, 0)
}

func TestLessonIsFinishedOnlyOnceSeen(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	lesson, exercise := course.Find("watch.given-up"), course.Find("fix.given-up")
	b.openItem(site, exercise)
	b.finish(exercise)
	b.escape()
	b.hit(kb.End)
	b.await(`place === card`)

	b.openItem(site, lesson)
	b.hit(kb.End)
	b.awaitText("#why", "the lesson is not finished")
	expect(b, onwardExpr+`[0].textContent`, "Skip")

	// The steps of two visits add up, and the second begins where the first ended.
	step := run(b, chromedp.Evaluate[int](`Math.ceil(card / 2) + 1`))
	b.hit(kb.Home)
	b.passOpening()
	b.hit(strings.Repeat(kb.ArrowRight, step))
	b.navigate(site)
	b.follow("#start", "Continue")
	b.awaitItem(lesson)
	b.awaitStep(step)
	b.finish(lesson)
	b.awaitText(courseBar+" .onward", "Continue")
}

func TestChallengeResumesAndOffersItsLesson(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	item := course.Find("break.persistent")
	b.openItem(site, item)
	b.awaitGame()
	b.hit("1")
	b.awaitText("#score", "moves: 1")
	b.navigate(site)
	b.follow("#start", "Continue")
	b.awaitText("#score", "moves: 1")
	b.finish(item)

	b.follow("#lesson", "See it from the server's side")
	b.awaitStep(0)
	expect(b, `location.pathname.endsWith("/crash-persistent.html") && !bench.mode`, true)
	expect(b, countExpr("#why .choices"), 0) // the win has answered the lesson's question
	b.press(kb.Enter, 1)
	expect(b, countExpr(".course"), 0) // the course has only this lesson's exercise
	b.leave(`history.back()`)
	b.await(`document.body.matches(".won")`)
	b.enter()
	b.awaitItem(item.Next())
}

func TestFinalChallengesGiveNothingAway(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	items := course.Items()
	for _, item := range items[len(items)-2:] {
		c, err := catalog.FindChallenge(item.Name)
		if err != nil {
			t.Fatal(err)
		}
		b.openItem(site, item)
		expect(b, `document.title`, item.Title())
		expect(b, `document.querySelector("h1").textContent`, item.Title())
		shown := run(b, chromedp.Evaluate[string](`location.href + document.body.innerText`))
		if strings.Contains(shown, c.Name) || strings.Contains(shown, c.Title) {
			t.Errorf("%s shows its name or title: %s", item.ID(), shown)
		}
		b.finish(item)
		expect(b, `document.getElementById("lesson").checkVisibility()`, c.Lesson != "")
	}
}

func TestComparisonNarratesAndConcludes(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.openItem(site, firstOf(course.Compare))
	b.click("#phases button", "Next holder")
	expect(b, onwardExpr+`[0].textContent`, "Skip") // the release has not been seen
	b.awaitText("#queue .narration", "c2")
	b.hit(kb.ArrowRight)
	for _, name := range []string{"herd", "queue"} {
		b.awaitText("#conclusion", uitest.Record(t, name).Plan.Card.Means)
	}
	b.awaitText("#conclusion", "5 clients: 10 notifications, 6 unnecessary, 30 requests")
	b.hit(kb.ArrowLeft + kb.ArrowLeft)
	b.awaitText("#herd .narration", "c1")
	expect(b, countExpr("#conclusion p"), 0)
	b.awaitText(courseBar+" .onward", "Continue")
}

func TestTaskMarksCommands(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site + "task-tree.html")
	b.paste("hint\nhint\nhint\n")
	got := run(b, chromedp.Evaluate[[]string](`[...new Set([...document.querySelectorAll("#output code")].map(code => code.textContent))]`))
	for _, want := range []string{"create PATH DATA", "ls PATH", "ls /", "create /app", "create /app/host db1"} {
		if !slices.Contains(got, want) {
			t.Errorf("%q is not among the marked commands %q", want, got)
		}
	}
}

// A learner who has written no lock gets a command that runs a bundled one.
func TestEndingWithoutOwnLock(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site + "#end")
	text := b.text("#end")
	advice := strings.ReplaceAll(i18n.Area("course").T("end.production"), "`", "") // the page renders code spans
	for _, want := range []string{advice, "lockstep run finale --on real", "lockstep new --for"} {
		if !strings.Contains(text, want) {
			t.Errorf("the ending lacks %q: %s", want, text)
		}
	}
	expect(b, `document.getElementById("download").checkVisibility()`, false)
}

package page_test

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/course"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

const (
	courseBar = ".course:not([hidden])"

	// onwardExpr lists the visible buttons that lead on.
	onwardExpr = `[...document.querySelectorAll(".onward")].filter(a => a.checkVisibility())`
)

// follow clicks a visible link with the given text.
func (b *browser) follow(selector, text string) {
	b.Helper()
	link := fmt.Sprintf(`document.querySelector(%q)`, selector)
	b.await(fmt.Sprintf(`%s?.checkVisibility() && %[1]s.textContent.includes(%q)`, link, text))
	b.leave(link + ".click()")
}

// leave runs JavaScript that opens another address, and waits for the new page's script.
func (b *browser) leave(script string) {
	b.Helper()
	b.leaveBy(func() { run(b, chromedp.Evaluate[bool](`setTimeout(() => `+script+`), true`)) })
}

func (b *browser) leaveBy(action func()) {
	b.Helper()
	const address = `location.href.replace(/#(lesson|step)=.*/, "")`
	before := run(b, chromedp.Evaluate[string](address))
	action()
	b.await(fmt.Sprintf(`%s !== %q && document.querySelector(".scene[viewBox]")`, address, before))
}

// hit presses keys as a keyboard does. Unlike with chromedp.KeyEvent, a page that cancels a key also cancels its character.
func (b *browser) hit(keys string, modifiers ...kb.Modifier) {
	b.Helper()
	for _, key := range keys {
		events := kb.Encode(key)
		down, up := events[0], events[len(events)-1]
		for _, m := range modifiers {
			down.Modifiers |= int64(m)
		}
		if len(events) == 3 && modifiers == nil {
			down.Text = events[1].Text
		}
		for _, event := range []*input.DispatchKeyEventParams{down, up} {
			if _, err := chromedp.Call(b.ctx, input.DispatchKeyEvent, *event); err != nil {
				b.Fatal(err)
			}
		}
	}
}

// escape presses Escape on the page of a run, once the run has arrived. While the page shows that the simulator is busy,
// that key would only cancel the request.
func (b *browser) escape() {
	b.Helper()
	b.await(`!awaited && !$("busy")`)
	b.hit(kb.Escape)
}

// enter waits for the only Continue button, and presses it with Enter.
func (b *browser) enter() {
	b.Helper()
	b.await(onwardExpr + `.map(a => a.textContent).join() === "Continue Enter"`)
	b.leaveBy(func() { b.hit(kb.Enter) })
}

// openItem opens an item as the index's link to it does.
func (b *browser) openItem(site string, item *course.Item) {
	b.Helper()
	b.navigate(site + "#library")
	b.leave(itemLink(item) + ".click()")
	b.awaitItem(item)
}

// itemLink returns an expression for the index's link to an item.
func itemLink(item *course.Item) string {
	return fmt.Sprintf(`document.querySelector('a[data-stop=%q]')`, item.ID())
}

// awaitItem waits until the page presents an item, and its script has run.
func (b *browser) awaitItem(item *course.Item) {
	b.Helper()
	b.await(fmt.Sprintf(`document.querySelector('.course[data-stop=%q] .onward[href]')?.checkVisibility()`, item.ID()))
}

// firstOf returns the first item of a kind.
func firstOf(kind course.Kind) *course.Item {
	items := course.Items()
	return items[slices.IndexFunc(items, func(it *course.Item) bool { return it.Kind == kind })]
}

// TestWholeCourse starts with a fresh profile and finishes every item, with the keyboard alone.
func TestWholeCourse(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	var b *browser
	if usesStandIn {
		b = startBrowser(t)
	} else {
		b = startLearnersBrowser(t)
	}
	b.navigate(site)
	b.leaveBy(func() { b.hit(kb.Enter) })
	for _, chapter := range course.Chapters() {
		if chapter.Number > 1 { // Start leads straight to the opening game
			b.awaitText(".screen.open", strings.ReplaceAll(chapter.Problem(), "`", ""))
			b.enter()
		}
		for _, item := range chapter.Items {
			b.awaitItem(item)
			b.awaitText(courseBar, item.Place())
			b.awaitText(courseBar, strings.ReplaceAll(item.Introduction(), "`", ""))
			for _, d := range item.Definitions() {
				if item.Kind != course.Watch && !strings.Contains(b.text(courseBar), d.Means) {
					t.Errorf("%s does not define %q", item.ID(), d.Name)
				}
			}
			expect(b, onwardExpr+`.map(a => a.textContent).join()`, "Skip")
			b.finish(item)
			b.enter()
		}
		for _, line := range chapter.Learned() {
			b.awaitText(".screen.open", strings.ReplaceAll(line, "`", ""))
		}
		b.enter()
	}
	b.awaitText(".screen.open", "the end of the course")
	expect(b, `document.querySelector("#end .skipped").hidden`, true)
	expect(b, countExpr("#map .done"), len(course.Chapters()))

	var last string
	for _, item := range course.Items() {
		if item.Kind == course.Write {
			last = solution(t, item)
		}
	}
	b.expectDownload(last)

	b.enter()
	b.awaitText("#why", "The lock is your answer")
	b.awaitText(".parts", "write rejected")
	expect(b, countExpr(".parts .holder"), 5)
	b.awaitText("#grade", "Your answer passes")
}

// TestItemsInLearnersBrowser finishes an item of each kind that needs the simulator, in the full browser and with
// WebAssembly. The exercise is the one whose grade takes the most time and memory.
func TestItemsInLearnersBrowser(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startLearnersBrowser(t)
	for _, item := range []*course.Item{firstOf(course.Break), firstOf(course.Type), course.FinaleExercise()} {
		b.openItem(site, item)
		b.finish(item)
		b.enter()
	}
}

// The finale shows what the learner's lock does, even if that fails.
func TestFinalePlaysOwnLock(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site + "#end")
	b.follow("#finale", "Start the finale")
	b.awaitText("#why", "The lock is the bundled solution")

	unfenced, err := os.ReadFile("../check/testdata/exercises/harden.wrong-no-token.star")
	if err != nil {
		t.Fatal(err)
	}
	b.navigate(site + "harden.html?exercise")
	b.submit(string(unfenced), "failed")
	b.navigate(site + "index.html#end")
	b.follow("#finale", "Start the finale")
	b.awaitText(".parts .bad", "deposit lost")
	b.awaitText("#why", "The lock is your answer")
	b.awaitText(".parts .reason .bad", "overwrote c2's deposit of 20")
	b.awaitText(".caveat", "does not show that the lock is correct")
	b.awaitText("#grade.bad", "Your answer fails “Harden your lock” in stage")
	b.follow("#why > p:last-of-type a", "Next steps")
	b.await(`document.querySelector("#end.open #own:not([hidden])")`)
}

func solution(t testing.TB, exercise *course.Item) string {
	return uitest.Record(t, exercise.Name).Plan.Exercise.Solution.Inlined()
}

// expectDownload checks that the ending offers code as the file that its command runs.
func (b *browser) expectDownload(code string) {
	b.Helper()
	file := run(b, chromedp.Evaluate[string](`document.getElementById("download").download`))
	if text := b.text("#end"); !strings.Contains(text, "lockstep run "+strings.TrimSuffix(file, ".star")+".yaml --on real") || strings.Count(text, "--on real") != 1 {
		b.Errorf("the ending does not run %s: %s", file, text)
	}
	expect(b, `decodeURIComponent(document.getElementById("download").href.split(",")[1])`, code)
	expect(b, shownLock, code)
}

// finish does what the open item asks for, with the keyboard.
func (b *browser) finish(item *course.Item) {
	b.Helper()
	switch item.Kind {
	case course.Watch:
		b.passOpening()
		b.hit(strings.Repeat(kb.ArrowRight, run(b, chromedp.Evaluate[int](`card - place`))))
	case course.Compare:
		b.hit(kb.ArrowRight + kb.ArrowRight + kb.ArrowRight)
	case course.Type:
		task, err := scenarios.FindTask(b.ctx, item.Name)
		if err != nil {
			b.Fatal(err)
		}
		b.awaitPrompt()
		b.hit(strings.Join(task.Solution, kb.Enter) + kb.Enter)
		b.awaitShell()
	case course.Break:
		b.awaitGame()
		for !run(b, chromedp.Evaluate[bool](`document.body.matches(".won")`)) {
			b.hit("hh")
			b.await(`document.activeElement.matches("#choices .best")`)
			b.hit(kb.Enter)
			b.await(`document.body.matches(".won") || !document.querySelector("#choices .best")`)
		}
		expect(b, countExpr(".log .breaking[aria-current]"), 1)
	case course.Fix, course.Write:
		b.await(`bench.editor?.root.activeElement`)
		b.hit("a", kb.ModifierCtrl)
		b.hit(kb.Backspace)
		b.insert(solution(b, item)) // the editor would indent typed lines
		b.hit(kb.Enter, kb.ModifierCtrl)
		b.awaitVerdict("passed")
	}
}

// TestCourseNavigation checks the index's first screen, skipping, resuming and repeating, and the released anchors.
func TestCourseNavigation(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site)
	for _, size := range [][2]int64{{390, 844}, {1280, 800}} {
		b.do(chromedp.EmulateViewport(size[0], size[1]))
		b.awaitLayout()
		if n := len(strings.Fields(b.text("body"))); n >= 300 {
			t.Errorf("at %v, the index has %d words, want fewer than 300", size, n)
		}
		expect(b, `[...document.querySelectorAll("#start, #map a")].filter(a => a.checkVisibility() && a.getBoundingClientRect().bottom <= innerHeight).length`, 8)
		expect(b, `scrollY === 0 && document.documentElement.scrollWidth <= innerWidth`, true)
	}
	for _, id := range []string{"lessons", "paths", "list", "search", "progress", "clients", "chart", "herd", "queue", "chapter-7"} {
		b.navigate(site + "#" + id)
		b.await(fmt.Sprintf(`document.getElementById(%q).checkVisibility()`, id))
	}

	items := course.Chapters()[1].Items
	b.navigate(site + "#chapter-2")
	b.follow(".screen.open .items a", items[0].Title())
	b.follow(courseBar+" .onward[href]", "Skip")
	b.awaitItem(items[1])
	b.navigate(site + "session-expiry.html") // a page from the library does not move the learner
	b.await(`document.querySelector(".scene[viewBox]")`)
	b.navigate(site)
	b.follow("#start", "Continue")
	b.awaitItem(items[1])
	b.follow(courseBar+" .onward", "Skip")
	b.awaitItem(items[2])
	b.finish(items[2])
	b.enter()
	b.awaitText(".screen.open", course.Chapters()[1].Learned()[0])
	b.navigate(site + "index.html")
	b.awaitText(`#map [href="#chapter-2"]`, "1/3")
	b.follow("#start", "Continue")
	b.awaitText(".screen.open", "Chapter 3")
}

// Continue passes finished items only if the learner has just finished one, as in the terminal.
func TestContinuePassesFinishedItems(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	leaderFailover := func() { b.openItem(site, course.Find("watch.leader-failover")) }
	b.navigate(site + "redis-failover.html")
	b.finish(&course.Item{Kind: course.Watch})
	leaderFailover()
	b.follow(courseBar+" .onward", "Skip")
	b.awaitText(courseBar, course.Find("watch.redis-failover").Place())

	leaderFailover()
	b.finish(&course.Item{Kind: course.Watch})
	b.reload() // the learner has still only just finished it
	b.follow(courseBar+" .onward", "Continue")
	b.awaitText(courseBar, course.Find("break.orphan").Place())
	b.awaitText("h1", course.Find("break.orphan").Title())

	leaderFailover()
	b.finish(&course.Item{Kind: course.Watch}) // a repeat
	b.follow(courseBar+" .onward", "Continue")
	b.awaitText(courseBar, course.Find("watch.redis-failover").Place())

	for _, c := range []struct {
		screen, heading string
		unfinished      int
	}{
		{"#learned-6", "You now know", len(course.Chapters()[5].Items) - 2},
		{"#learned-1", "What this chapter teaches", len(course.Chapters()[0].Items)},
	} {
		b.navigate(site + "index.html" + c.screen)
		b.awaitText(".screen.open h2", c.heading)
		expect(b, countExpr(".screen.open .skipped li"), c.unfinished)
	}
}

func TestContinuePassesFinishedChapter(t *testing.T) {
	t.Parallel()
	site, b := serveSite(t, nil), startBrowser(t)
	b.navigate(site + "#chapter-2")
	const finishChapter = `document.querySelectorAll("#chapter-2 a[data-key]").forEach(item => {
		localStorage.setItem("lockstep.completed." + item.dataset.key, "true");
	}), true`
	expect(b, finishChapter, true)
	b.reloadPage()
	for _, want := range []string{"learned-2", "chapter-3"} { // the first visit finishes the chapter's closing screen
		b.navigate(site + "#chapter-2")
		b.follow("#chapter-2 .onward", "Continue")
		expect(b, `location.hash`, "#"+want)
		expect(b, storedPosition, want)
	}
}

// A lesson defines each of its item's terms once, at the step that walkthrough.Terms chooses for the terminal too.
func TestLessonsDefineTermsAsInTerminal(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	for _, item := range course.Items() {
		if item.Kind != course.Watch || item.Terms == nil {
			continue
		}
		var values []string
		for name, value := range item.Set {
			values = append(values, name, value)
		}
		rec := uitest.Record(t, item.Name, values...)
		terms, want := walkthrough.Terms(rec), map[string][]int{}
		for _, d := range item.Definitions() {
			if strings.EqualFold(d.Name, rec.Plan.Card.Term) { // the summary defines it
				continue
			}
			i := slices.IndexFunc(terms, func(term course.Term) bool { return term.Name == d.Name })
			if i < 0 || terms[i].First == walkthrough.Never {
				t.Fatalf("%s never introduces %q", item.Name, d.Name)
			}
			want[d.Name] = []int{rec.StepOf(terms[i].First)}
		}
		b.openItem(site, item)
		got := run(b, chromedp.Evaluate[map[string][]int](`(defined => {
			run.asks?.forEach((_, q) => { given[q] = "?"; }); // an open question hides its step's text
			steps.forEach((_, i) => {
				go(i);
				for (const dt of document.querySelectorAll("#why dt")) (defined[dt.textContent] ??= []).push(i);
			});
			return defined;
		})({})`))
		if !maps.EqualFunc(got, want, slices.Equal) {
			t.Errorf("%s defines terms at steps %v, want %v", item.Name, got, want)
		}
	}
}

// In the course, a lesson shows nothing that the learner does not need yet, or that answers a question.
func TestLessonInCourseShowsOnlyWhatIsNeeded(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site + "herd.html?course")
	if text := b.text("body"); strings.Contains(text, "seed") {
		t.Errorf("the first step mentions a seed: %s", text)
	}
	defined := run(b, chromedp.Evaluate[[]string](`steps.flatMap((_, i) => {
		go(i);
		return [...document.querySelectorAll("dt")].filter(dt => dt.checkVisibility()).map(dt => dt.textContent);
	})`))
	if len(defined) > 0 {
		t.Errorf("the steps define %q, which earlier items have introduced", defined)
	}
	expect(b, `go(2), document.querySelector("#topology .outlook").checkVisibility({visibilityProperty: true})`, false) // a question is ahead
	b.do(chromedp.KeyEvent("?"))                                                                                        // as the item's introduction promises
	b.awaitText("#about[open]", "● lock acquired")
}

func TestInputWaitsForSimulator(t *testing.T) {
	t.Parallel()
	hold := make(chan struct{})
	site := serveSite(t, hold)
	b := startBrowser(t)
	b.leave(fmt.Sprintf(`location.assign(%q)`, site+"task-watch.html"))
	b.awaitText("#summary", "Step 1 of 3")
	b.awaitText("#picture", "config")
	run(b, chromedp.Evaluate[bool](`document.getElementById("prompt").focus(), document.execCommand("insertText", false, "c2: get -w /config\n")`))
	b.awaitText("#waiting", "c2: get -w /config")

	b.leave(fmt.Sprintf(`location.assign(%q)`, site+"own-lock.html?exercise"))
	b.awaitText("#guide", "Write a fair lock")
	b.do(chromedp.KeyEvent("def "))
	expect(b, `place === 0 && !$("about").open`, true)

	b.leave(fmt.Sprintf(`location.assign(%q)`, site+"challenge-persistent.html"))
	b.awaitText("#lines .keyword", "def")
	b.awaitText("#loading:not([hidden])", "Loading the game")
	b.click("#choices button", "c1")
	b.hit("u2") // input waits for the moves before it
	b.awaitText("#loading", "Your input will be played")
	close(hold)
	b.awaitText("#score", "moves: 1")
	b.awaitText("#log", "c2 acquires the lock")
	b.hit("u21")
	b.awaitText("#score", "moves: 2")
	b.awaitText("#log", "c2 acquires the lock")

	b.navigate(site + "task-watch.html")
	b.awaitText("#summary", "Step 2 of 3")
	b.awaitText("#output .keyword", "-w")
}

// BenchmarkFirstPicture reports how long a task page takes to paint its goal and picture, relative to the time that a
// lesson page takes to paint its first step. The target is at most 2.
func BenchmarkFirstPicture(t *testing.B) {
	site := serveSite(t, nil)
	b := startLearnersBrowser(t)
	const timer = `new MutationObserver((_, observer) => {
		if (!document.querySelector(".scene[viewBox]") || !document.querySelector("#why p, #summary:not(:empty)")) return;
		observer.disconnect();
		const start = performance.getEntriesByType("navigation")[0].responseStart; // the server renders on demand
		requestAnimationFrame(() => setTimeout(() => { window.painted = performance.now() - start; }));
	}).observe(document, {childList: true, subtree: true})`
	b.beforeEachPage(timer)
	measure := func(name string) float64 {
		b.navigate("about:blank")
		b.navigate(site + name)
		b.await(`window.painted`)
		return run(b, chromedp.Evaluate[float64](`painted`))
	}
	var lesson, task float64
	for t.Loop() {
		lesson += measure("herd.html")
		task += measure("task-lock.html")
	}
	t.ReportMetric(lesson/float64(t.N), "lesson-ms")
	t.ReportMetric(task/float64(t.N), "task-ms")
	t.ReportMetric(task/lesson, "task/lesson")
}

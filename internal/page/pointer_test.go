package page_test

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/course"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

var screenshots = flag.String("screenshots", "", "write the screenshots of the tests by pointer to this `directory`")

// A window is a size in CSS pixels, with a mouse or a touch screen.
type window struct {
	width, height int64
	touch         bool
}

var (
	desktop       = window{1280, 800, false}
	phone         = window{390, 844, true}
	shortPhone    = window{390, 720, true} // with the browser's toolbars
	smallPhone    = window{375, 553, true}
	phoneSideways = window{844, 390, true}
	zoomed        = window{640, 400, false} // the desktop at 200 %
)

func (w window) String() string { return fmt.Sprintf("%dx%d", w.width, w.height) }

func (b *browser) resize(w window) {
	b.Helper()
	var options []chromedp.EmulateViewportOption
	if w.touch {
		options = append(options, chromedp.EmulateMobile, chromedp.EmulateTouch)
	}
	b.do(chromedp.EmulateViewport(w.width, w.height, options...))
}

// awaitLayout waits until the page has adapted to a new size. A picture chooses its layout one frame after its size has changed.
func (b *browser) awaitLayout() {
	b.Helper()
	run(b, chromedp.Evaluate[bool](`window.settled = false, requestAnimationFrame(() => requestAnimationFrame(() => { settled = true; })), true`))
	b.await(`settled`)
}

// insert enters text into the focused field, as a paste or an input method does.
func (b *browser) insert(text string) {
	b.Helper()
	if _, err := chromedp.Call(b.ctx, input.InsertText, input.InsertTextParams{Text: text}); err != nil {
		b.Fatal(err)
	}
}

// layoutProblems lists what makes a page hard to read.
const layoutProblems = `(() => {
	const problems = [];
	const visible = selector => [...document.querySelectorAll(selector)].filter(e => e.checkVisibility());
	const box = element => element.getBoundingClientRect();
	const shareRow = (a, b) => box(a).top < box(b).bottom && box(b).top < box(a).bottom;
	for (const scene of visible(".scene[viewBox]")) {
		const scale = scene.getScreenCTM().a;
		if (scale < 0.69) problems.push("the picture is drawn at " + scale);
	}
	for (const list of visible(".log")) {
		if (list.clientHeight < 70) problems.push("the moves have " + list.clientHeight + " px");
	}
	for (const bar of [".controls", "#go", "header"]) {
		const neighbors = visible(bar + " :is(button, a, h1)");
		for (const member of visible(bar + " :is(button, [hreflang])")) {
			const hasCompany = neighbors.some(other => other !== member && shareRow(member, other));
			if (!hasCompany) problems.push(member.textContent + " has a row of its own");
		}
	}
	if (document.documentElement.scrollWidth > document.documentElement.clientWidth) problems.push("the page scrolls sideways");
	const keyNames = matchMedia("(pointer: coarse)").matches && document.body.innerText.match(/\b(Enter|Click|Esc|Ctrl)\b|点击/);
	if (keyNames) problems.push("a touch screen shows " + keyNames[0]);
	const ids = [...document.querySelectorAll("[id]")].map(element => element.id);
	for (const id of ids.filter((id, i) => ids.indexOf(id) < i)) problems.push("two elements have the id " + id);
	if (getComputedStyle(document.documentElement).getPropertyValue("--compact")) problems.push(...` + phoneProblems + `);
	return problems;
})()`

// A visit is a learner's stay on the page of an item. The learner clicks only what is in view, and uses the keyboard only
// for text.
type visit struct {
	*browser
	item *course.Item // nil outside the course
	name string       // begins the names of the screenshots
}

// inspect checks the layout at some moment of the visit.
func (v visit) inspect(moment string) {
	v.Helper()
	v.awaitLayout()
	if v.item != nil {
		moment = v.item.ID() + "-" + moment
	}
	for _, problem := range run(v.browser, chromedp.Evaluate[[]string](layoutProblems)) {
		v.Errorf("%s, %s: %s", v.name, moment, problem)
	}
	if *screenshots == "" {
		return
	}
	if err := os.MkdirAll(*screenshots, 0o777); err != nil {
		v.Fatal(err)
	}
	file := filepath.Join(*screenshots, fmt.Sprintf("%s-%s.png", v.name, moment))
	if err := os.WriteFile(file, run(v.browser, chromedp.CaptureScreenshot()), 0o666); err != nil {
		v.Fatal(err)
	}
}

// finish does what the item asks for, and goes on.
func (v visit) finish() {
	v.Helper()
	v.awaitItem(v.item)
	v.await(`document.querySelector(".course .onward:not(.primary)") && ` + uncovered(`document.querySelector(".course details[open] > p")`))
	switch v.item.Kind {
	case course.Watch:
		v.watch()
	case course.Compare:
		v.inspect("start")
		v.tap("#phases :nth-child(2)")
		v.tap("#phases :nth-child(3)")
		v.tap("#phases :nth-child(4)")
		v.inspect("total")
	case course.Type:
		v.typeSolution()
	case course.Break:
		v.win()
	case course.Fix, course.Write:
		v.solve()
	}
	v.await(inViewExpr(".course .onward.primary"))
	v.inspect("finished")
	v.leaveBy(func() { v.tap(".course .onward.primary") })
}

func (v visit) watch() {
	v.Helper()
	v.inspect("start")
	for !run(v.browser, chromedp.Evaluate[bool](`place === card`)) {
		if run(v.browser, chromedp.Evaluate[bool](`!document.querySelector("#why div.choices")`)) {
			v.tap("#next")
			continue
		}
		v.inspect("question")
		v.await(inViewExpr("#why > p:has(+ .choices)") + "&&" + inViewExpr("#why .choices :last-child"))
		v.tap("#why .choices button")
	}
}

// readDownTo scrolls past an item's opening text to its controls. From then on, the page must keep them in view.
func (v visit) readDownTo(selector string) {
	v.Helper()
	run(v.browser, chromedp.Evaluate[bool](fmt.Sprintf(`document.querySelector(%q).scrollIntoView({ block: "nearest" }), true`, selector)))
}

func (v visit) typeSolution() {
	v.Helper()
	task, err := scenarios.FindTask(v.ctx, v.item.Name)
	if err != nil {
		v.Fatal(err)
	}
	v.awaitShell()
	v.inspect("start")
	v.readDownTo("#controls")
	for _, command := range task.Solution {
		v.tap("#prompt")
		v.insert(command)
		v.tap("#line button:last-child")
		v.awaitShell()
	}
}

// win follows the hints. The second hint marks the best move.
func (v visit) win() {
	v.Helper()
	v.awaitGame()
	v.inspect("start")
	v.readDownTo("#play")
	for !run(v.browser, chromedp.Evaluate[bool](`document.body.matches(".won")`)) {
		v.tap("#hint")
		v.tap("#hint")
		v.tap("#choices .best")
		v.await(`document.body.matches(".won") || !document.querySelector("#choices .best")`)
	}
}

// solve runs a wrong answer, and then the solution.
func (v visit) solve() {
	v.Helper()
	v.await(`bench.editor`)
	v.inspect("start")
	v.runAnswer(strings.Replace(solution(v, v.item), "def release(my):\n", "def release(my):\n    return\n", 1), "failed")
	v.await(uncovered(`document.querySelector(".headline")`))
	v.inspect("failed")
	v.runCode(strings.Replace(solution(v, v.item), "def release(my):\n", "def release(my):\n    misspelled()\n", 1))
	v.await(inEditor(".cm-problem") + `.includes("misspelled")`)
	v.inspect("error")
	v.runAnswer(solution(v, v.item), "passed")
	v.await(`document.querySelector(".verdict .replay") && document.querySelector(".verdict .continue")`)
}

func (v visit) runAnswer(code, want string) {
	v.Helper()
	v.runCode(code)
	v.awaitVerdict(want)
}

func (v visit) runCode(code string) {
	v.Helper()
	if run(v.browser, chromedp.Evaluate[bool](`!bench.editor.hasFocus`)) {
		v.tap("#editor")
	}
	v.hit("a", kb.ModifierCtrl)
	v.hit(kb.Backspace)
	v.insert(code)
	v.await(fmt.Sprintf(`%s === %q`, editorText, code))
	v.tap("#actions .primary")
	v.await(`location.hash === address() && !awaited`)
}

// finishChapter goes from the screen that introduces a chapter, or from the front page for the first, to what follows it.
func (b *browser) finishChapter(chapter *course.Chapter, w window) {
	b.Helper()
	if chapter.Number == 1 { // Start leads straight to the opening game
		b.tap("#start")
	} else {
		b.tap(fmt.Sprintf("#chapter-%d .onward", chapter.Number))
	}
	for _, item := range chapter.Items {
		visit{b, item, w.String()}.finish()
	}
	b.tap(fmt.Sprintf("#learned-%d .onward", chapter.Number))
}

// TestCourseByPointer takes the whole course, from Start to its ending, in the window with the least height. In the others,
// it takes a sample of the chapters.
func TestCourseByPointer(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	for _, w := range []window{phoneSideways, desktop, phone, zoomed} {
		t.Run(w.String(), func(t *testing.T) {
			t.Parallel()
			chapters := course.Chapters()
			if w != phoneSideways {
				chapters = tier.Sample(t, 1, chapters, w.String())
			}
			b := startBrowser(t)
			b.resize(w)
			if first := chapters[0].Number; first == 1 {
				b.navigate(site)
			} else {
				b.navigate(fmt.Sprintf("%s#chapter-%d", site, first))
			}
			for _, chapter := range chapters {
				b.finishChapter(chapter, w)
			}
			if len(chapters) == len(course.Chapters()) {
				b.await(`document.querySelector("#end.open .skipped")?.hidden`)
			}
		})
	}
}

// TestItemsInChineseByPointer finishes an item of each kind, from disk. It samples more sizes than those of the whole course.
func TestItemsInChineseByPointer(t *testing.T) {
	needSite(t)
	site := writeSiteFiles(t, `\.js$|^(index|challenge-.*|task-.*|crash-.*)\.zh\.html$`)
	t.Parallel() // not earlier, because writing the site changes the process's language
	windows := []window{zoomed, phoneSideways, {667, 375, true}, {932, 430, true}, {720, 450, false}, {960, 540, false}, {1366, 600, false}, {800, 600, false}}
	for _, w := range tier.FirstAndSample(t, 1, windows, "windows") {
		t.Run(w.String(), func(t *testing.T) {
			b := startBrowser(t)
			b.resize(w)
			for _, kind := range []course.Kind{course.Break, course.Type, course.Watch, course.Compare, course.Fix} {
				b.navigate("file://" + site + "/index.zh.html#library")
				b.leave(itemLink(firstOf(kind)) + ".click()")
				visit{b, firstOf(kind), "zh-" + w.String()}.finish()
			}
		})
	}
}

// The language link and the buttons wrap in groups, at any width and in either language.
func TestNothingWrapsAlone(t *testing.T) {
	needSite(t)
	site := writeSiteFiles(t, `\.js$|^(leader-failover|challenge-go-zookeeper|task-ephemeral|last-check|index)\.`)
	t.Parallel()         // not earlier, because writing the site changes the process's language
	var windows []window // the smallest is first
	for width := int64(380); width <= 1500; width += 70 {
		windows = append(windows, window{width, 400, false}, window{width, 800, false})
	}
	b := startBrowser(t)
	for _, address := range []string{"index%s#compare", "leader-failover%s", "leader-failover%s?course", "challenge-go-zookeeper%s", "task-ephemeral%s?course", "last-check%s?exercise"} {
		for _, suffix := range []string{".html", ".zh.html"} {
			name := fmt.Sprintf(address, suffix)
			b.navigate("file://" + site + "/" + name)
			if strings.HasSuffix(name, "?exercise") {
				b.await(`bench.editor`)
				b.click("#actions .primary", "")
				b.awaitVerdict("failed")
			}
			for _, w := range tier.FirstAndSample(t, 5, windows, name) {
				b.resize(w)
				for _, problem := range run(b, chromedp.Evaluate[[]string](layoutProblems+`.filter(problem => !problem.includes("picture"))`)) {
					t.Errorf("%s at %v: %s", name, w, problem)
				}
			}
		}
	}
}

// Only a page in a short frame hides the course.
func TestShortFrameHidesCourse(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	host := withFile(t, site, "host.html", `<iframe src="queue.html?course" width="844" height="390"></iframe>`)
	b.navigate(host + "host.html")
	b.await(`frames[0].document.querySelector(".scene[viewBox]")`)
	const shown = `["header", ".course", "#topology", "#why", "#next"].filter(s => frames[0].document.querySelector(s).checkVisibility()).join(" ")`
	expect(b, shown, "#topology #why #next")
}

package page_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/scenarios"
)

// queued is the first step of the queue lesson at which all five clients are in the queue.
const queued = "lesson=queue,edition=2,step=5"

// menuReady is a condition that holds once the menu of moves has its content.
const menuReady = `$("about").open && document.querySelector(".targets")`

// openDrivable opens the page of the queue lesson, without its questions. It shows every run of a test, so that the simulator
// loads once.
func openDrivable(t *testing.T, w window) *browser {
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.resize(w)
	b.navigate(site + "queue.html?answered")
	return b
}

// visitLink shows the run and the step of a link.
func (b *browser) visitLink(link string) {
	b.Helper()
	run(b, chromedp.Evaluate[bool](fmt.Sprintf(`location.hash = %q, true`, link)))
	b.await(fmt.Sprintf(`!awaited && address() === %q`, "#"+link))
}

// awaitMoves waits for the driven run that has the given moves.
func (b *browser) awaitMoves(moves ...string) {
	b.Helper()
	b.await(fmt.Sprintf(`run.moves?.join() === %q && !document.body.matches(".deferring-keys")`, strings.Join(moves, ",")))
}

// watch advances until the run is idle, and checks that the narration on the way contains the given texts in order.
func (b *browser) watch(advance func(), want ...string) {
	b.Helper()
	told := b.text("#why")
	for !run(b, chromedp.Evaluate[bool](`awaitsMove()`)) {
		step := run(b, chromedp.Evaluate[int](`place`))
		advance()
		b.awaitStep(step + 1)
		told += "\n" + b.text("#why")
	}
	remaining := told
	for _, text := range append(want, "Nothing more happens by itself.") {
		_, after, found := strings.Cut(remaining, text)
		if !found {
			b.Fatalf("the narration lacks %q, or has it too early:\n%s", text, told)
		}
		remaining = after
	}
}

func (b *browser) pressRight() { b.hit(kb.ArrowRight) }
func (b *browser) tapNext()    { b.tap("#next") }

// expectQueue checks the clients that have a znode in the queue pane, in their order.
func (b *browser) expectQueue(want string) {
	b.Helper()
	expect(b, `[...document.querySelector("#panes table").rows].filter(row => row.innerText.includes("lock-"))
		.map(row => row.innerText.match(/\bc\d+\b/)).join(" ")`, want)
}

// expectPictureBesideMenu checks that the menu is on the screen and covers no part of the picture.
func (b *browser) expectPictureBesideMenu() {
	b.Helper()
	b.await(menuReady)
	expect(b, `(([picture, menu]) => (menu.left >= picture.right - 1 || menu.top >= picture.bottom - 1) && picture.top >= 0 &&
		menu.bottom <= innerHeight && menu.height > 200)(["topology", "about"].map(id => $(id).getBoundingClientRect()))`, true)
}

func TestMovesByKeyboard(t *testing.T) {
	t.Parallel()
	b := openDrivable(t, desktop)
	b.navigate(run(b, chromedp.Evaluate[string](`location.origin + location.pathname + "?course"`)))
	run(b, chromedp.Evaluate[bool](`lessonUI.savePrediction({...own, link: "lesson=queue"}, 0, "c2"), true`))

	// Once an item of the course is finished, Enter also means Continue. It must not do so while the user drives.
	run(b, chromedp.Evaluate[bool](`[...steps, card].forEach((_, step) => go(step)), true`))
	b.await(`document.querySelector(".onward.primary")`)

	// The middle waiter crashes. The keys are typed while the simulator is still loading.
	b.visitLink(queued)
	b.hit("f3c")
	b.awaitMoves("crash c3")
	b.expectQueue("c1 c2 c3 c4 c5")
	b.watch(b.pressRight, "c3 crashes", "expires", "c4", "watches", "lock-1")
	b.expectQueue("c1 c2 c4 c5")
	b.checkIdle()
	b.checkEnterReachesSummary()
	b.click("#changed a", "back to the lesson")
	b.await(`run === own`)

	// A latecomer arrives during a handover.
	b.visitLink(queued)
	b.hit("fgfn")
	b.awaitMoves("c1 releases", "c6 arrives")
	b.watch(b.pressRight, "c6", "c5")
	b.expectQueue("c2 c3 c4 c5 c6")

	// A move at an earlier step replaces the later moves, even if it is the same move.
	b.visitLink(queued)
	b.hit("fg")
	b.awaitMoves("c1 releases")
	b.press(kb.ArrowLeft, 4)
	b.hit("fg")
	b.awaitStep(5)

	// Once a client is chosen, a letter makes no other client's move.
	b.visitLink(queued)
	b.hit("f3g")
	b.await(menuReady)
	b.awaitText(".targets [aria-pressed=true]", "c3")
	b.hit("v")
	b.awaitMoves("c3 gives up")

	// An operator deletes the holder's znode.
	b.visitLink("lesson=session-expiry,step=1")
	b.hit("fz")
	b.await(`run.moves?.[0].startsWith("delete")`)
	b.watch(b.pressRight, "c2", "c1")
	b.hit("fy")
	b.awaitText("#why", "Unsafe.")
	b.awaitText("#why", "at the same time")

	// A majority of the servers crashes.
	b.visitLink("lesson=queue,set=servers=3,step=5")
	b.hit("fscfsc")
	b.awaitMoves("crash zk3", "crash zk1")
	expect(b, countExpr(".server.down"), 2)
}

// checkIdle checks that nothing but a move leaves the picture at which a run is idle, apart from stepping back.
func (b *browser) checkIdle() {
	b.Helper()
	address, last := b.address(), run(b, chromedp.Evaluate[int](`place`))
	b.hit(kb.ArrowRight + " l>>p")
	b.tapNext()
	expect(b, `$("about").open || playback.playing`, false)
	b.press(kb.ArrowLeft, last-1)
	b.hit("p")
	b.awaitStep(last)
	expect(b, `playback.playing`, false)
	if got := b.address(); got != address {
		b.Errorf("address = %s, want %s", got, address)
	}
	rec, step, err := scenarios.OpenLink(b.ctx, address, nil)
	if err != nil {
		b.Fatal(err)
	}
	b.compare(momentAt(rec, step-1))
}

// checkEnterReachesSummary presses only Enter in a run that is idle with c1, c2, c4 and c5 in the queue.
func (b *browser) checkEnterReachesSummary() {
	b.Helper()
	const idle = `!document.body.matches(".deferring-keys")`
	b.hit(kb.Enter)
	b.expectPictureBesideMenu()
	expect(b, `document.activeElement.querySelector("b").textContent`, "c1 releases")
	for presses := 0; !run(b, chromedp.Evaluate[bool](`place === card`)); presses++ {
		if presses > 50 {
			b.Fatalf("Enter does not reach the summary: %s", b.address())
		}
		b.hit(kb.Enter)
		b.await(idle)
	}
	b.awaitMoves("crash c3", "c1 releases", "c2 releases", "c4 releases", "c5 releases", "finish")
	summary := strings.ToLower(b.awaitText("#why", "Summary"))
	if strings.Contains(summary, "script") || strings.Contains(summary, "expect") {
		b.Errorf("the summary speaks of the script: %s", summary)
	}
}

func TestMovesByPointer(t *testing.T) {
	t.Parallel()
	b := openDrivable(t, desktop)
	for _, w := range []window{desktop, phone, phoneSideways} {
		b.resize(w)

		// The middle waiter gives up.
		b.visitLink(queued)
		b.tap("#whatif")
		b.expectPictureBesideMenu()
		b.tapText(".targets button", "c3")
		b.tapText(".ideas summary", "Outcome")
		b.awaitText(".ideas details p", "c2")
		b.tapText(".ideas a", "c3 gives up")
		b.awaitMoves("c3 gives up")
		b.watch(b.tapNext, "c3", "c4", "watches", "lock-1")
		b.expectQueue("c1 c2 c4 c5")
		expect(b, `parseFloat(steps.at(-1).at) < 1`, true) // no session has had to expire

		b.tap("#rest button")
		b.tapText(".ideas b", "finish")
		b.await(`place === card`)
	}

	// The leader crashes while the lock is held.
	b.resize(desktop)
	b.visitLink(queued)
	b.changeSetup("servers", "3")
	b.visitLink("lesson=queue,set=servers=3,step=5")
	b.tap("#whatif")
	b.await(menuReady)
	b.do(chromedp.Click(chromedp.CSS("[data-node=zk3]"))) // the picture takes clicks while the menu is open
	b.awaitText(".ideas", "leader")
	b.tapText(".ideas a", "crash zk3")
	b.awaitMoves("crash zk3")
	b.watch(b.tapNext, "zk3, crashes", "becomes the leader", "reconnect")
	b.expectQueue("c1 c2 c3 c4 c5")
	expect(b, countExpr(".holding[data-node=c1]"), 1)
}

// changeSetup sets a parameter in the menu, and waits for the new run.
func (b *browser) changeSetup(name, value string) {
	b.Helper()
	b.tap("#whatif")
	b.tapText(".targets button", "Set-up")
	run(b, chromedp.Evaluate[string](fmt.Sprintf(`document.querySelector(".values [name=%s]").value = %q`, name, value)))
	b.tapText(".values button", "Run")
	b.awaitText("#changed", name+"="+value)
}

func TestSetupInMenu(t *testing.T) {
	t.Parallel()
	b := openDrivable(t, desktop)
	for _, lesson := range []string{"queue", "herd", "children", "crash-persistent", "crash-ephemeral", "session-expiry"} {
		b.visitLink("lesson=" + lesson + ",step=1")
		b.changeSetup("servers", "3")
		expect(b, countExpr("[data-node^=zk]"), 3)
		b.changeSetup("timeout", "2s")
		b.awaitText("#why", "The session timeout is 4s, not the 2s requested")
	}

	// A field keeps the keys that would otherwise choose a client or make a move.
	b.hit("fS")
	b.tap(".values [name=timeout]")
	b.hit("a", kb.ModifierCtrl)
	b.hit("1w" + kb.Enter)
	b.awaitText(".values .bad", "1w")
	b.hit(kb.Backspace + "2s" + kb.Enter)
	b.awaitText("#changed", "timeout=12s")
}

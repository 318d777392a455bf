package page_test

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"lockstep/internal/backend/realclock"
	"lockstep/internal/backend/replayable"
	"lockstep/internal/check"
	"lockstep/internal/course/catalog"
	"lockstep/scenarios"
	"lockstep/trace"
)

const (
	visibleOffers = `[...document.querySelectorAll(".confirm")].filter(e => e.checkVisibility())`
	offerTitle    = "Confirm on a real ZooKeeper"
)

var confirmCommand = regexp.MustCompile(`^lockstep run '([^' ]+)' --on real$`)

// copyCommand opens the offer and presses its button. It returns the run of the link in the copied command.
func (b *browser) copyCommand() *scenarios.Recording {
	b.Helper()
	run(b, chromedp.Evaluate[bool](`navigator.clipboard.writeText = async text => { window.copied = text; }, true`))
	b.tapText(".confirm summary", offerTitle)
	b.tapText(".confirm button", "Copy the command")
	b.awaitText(".confirm [role=status]", "Copied")
	expect(b, `document.documentElement.scrollWidth <= innerWidth`, true)
	command := run(b, chromedp.Evaluate[string](`copied`))

	// Without a clipboard, the selection has the whole command, although the page shows only the start of the link.
	run(b, chromedp.Evaluate[bool](`navigator.clipboard.writeText = () => Promise.reject(), true`))
	b.tapText(".confirm button", "Copy the command")
	b.awaitText(".confirm [role=status]", "selected")
	expect(b, `getSelection().toString().trim()`, command)

	match := confirmCommand.FindStringSubmatch(command)
	if match == nil {
		b.Fatalf("copied %q", command)
	}
	rec := b.openLink(match[1])
	if err := realclock.Check(rec); err != nil || !replayable.DependsOnOrder(rec.Plan, rec.Moves) {
		b.Fatalf("the command does not confirm its run: %v", err)
	}
	return rec
}

func (b *browser) openLink(link string) *scenarios.Recording {
	b.Helper()
	rec, _, err := scenarios.OpenLink(b.Context(), link, nil)
	if err != nil {
		b.Fatal(err)
	}
	return rec
}

// shownRun returns the run of the page's player.
func (b *browser) shownRun() *scenarios.Recording {
	b.Helper()
	return b.openLink(run(b, chromedp.Evaluate[string](`run.link`)))
}

// winningRun plays the moves in the address of a challenge's page.
func (b *browser) winningRun(name string) *scenarios.Recording {
	b.Helper()
	challenge, moves, err := catalog.OpenChallenge(name + run(b, chromedp.Evaluate[string](`location.hash`)))
	if err != nil {
		b.Fatal(err)
	}
	game, err := check.NewGame(b.Context(), challenge)
	if err != nil {
		b.Fatal(err)
	}
	position, err := game.Play(b.Context(), moves)
	if err != nil || position.Run == nil {
		b.Fatalf("the moves %v do not win: %v", moves, err)
	}
	return position.Run
}

// expectSameRun compares the run of a command with that of the page.
func (b *browser) expectSameRun(got, want *scenarios.Recording) {
	b.Helper()
	if n, differs := trace.BehaviorDifference(got.Trace, want.Trace); differs {
		b.Errorf("the command's run differs from the page's at event %d", n)
	}
}

func TestCommandConfirmsWin(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.do(chromedp.EmulateViewport(390, 844))
	b.navigate(site + "challenge-persistent.html")
	b.awaitGame()
	b.do(chromedp.KeyEvent("2"))
	b.awaitText("#log", "c2 acquires the lock")
	expect(b, visibleOffers+".length", 0)
	for _, moves := range []string{"2", "3", "4"} {
		b.click("#hint", "")
		b.click("#hint", "")
		b.click("#choices .best", "")
		b.awaitText("#score", "moves: "+moves+" ")
	}
	rec := b.copyCommand()
	b.expectSameRun(rec, b.winningRun("persistent"))
	if !slices.Equal(rec.Result.Acquired, []string{"c2"}) {
		t.Errorf("%v acquired the lock, want c2 as in the game", rec.Result.Acquired)
	}
}

func TestCommandConfirmsCounterexample(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.do(chromedp.EmulateViewport(390, 844))
	b.navigate(site + "own-lock.html?exercise")
	b.submit(unsortedLock, "failed")
	rec := b.copyCommand()
	if rec.Result.MaxHolders != 2 || !strings.Contains(rec.Plan.Recipe.Inlined(), "queue = children()") {
		t.Errorf("the run has %d holders, and the lock\n%s", rec.Result.MaxHolders, rec.Plan.Recipe.Inlined())
	}
	b.click(".tools button", "Player")
	b.await(`run.origin`)
	b.expectSameRun(rec, b.shownRun())

	run(b, chromedp.Evaluate[bool](`history.back(), true`))
	b.awaitVerdict("failed")
	b.await(visibleOffers + ".length === 1")
	run(b, chromedp.Evaluate[bool](`bench.editor.dispatch({changes: {from: 0, insert: "\n"}}), true`))
	b.await(visibleOffers + ".length === 0") // the counterexample is not about the new code
}

func TestCommandConfirmsBranch(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.do(chromedp.EmulateViewport(390, 844))
	b.navigate(site + "queue.html?answered")
	visit := func(link, place string) {
		b.visitLink(link + ",step=1")
		run(b, chromedp.Evaluate[bool](`go(`+place+`), true`))
	}
	const rest, summary = "card - 1", "card"

	visit("lesson=queue", summary)
	expect(b, visibleOffers+".length", 0) // a lesson runs on the real clock
	visit("lesson=queue,move=24+do+crash+c1", rest)
	b.expectSameRun(b.copyCommand(), b.shownRun())
	visit("lesson=queue,set=n=3,move=24+fault+expire+c1", summary)
	b.expectSameRun(b.copyCommand(), b.shownRun())

	visit("lesson=queue,set=servers=3,move=200+do+crash+zk1", summary)
	b.expectSameRun(b.copyCommand(), b.shownRun())
	visit("lesson=watchdog,move=81+do+release+c2", summary)
	b.tapText(".confirm summary", "Confirm on a real Redis")
	b.awaitText(".confirm p", "With Lockstep and Redis installed")
	b.navigate(site + "table.html?answered") // which has the SQL engine
	visit("lesson=table,move=10+do+pause+db", summary)
	expect(b, visibleOffers+".length", 0) // a database is only simulated
}

func TestRunWithoutServerHasNoOffer(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.navigate(serveSite(t, nil) + "challenge-no-lock.html")
	b.awaitGame()
	for moves := 1; !run(b, chromedp.Evaluate[bool](`document.body.matches(".won")`)); moves++ {
		b.click("#hint", "")
		b.click("#hint", "")
		b.click("#choices .best", "")
		b.awaitText("#score", "moves: "+strconv.Itoa(moves)+" ")
	}
	expect(b, countExpr(".confirm"), 0)
}

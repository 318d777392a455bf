package page_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"lockstep/internal/course"
)

var (
	workSeeds   = flag.Int("work.seeds", 1, "number of random sequences in TestWorkFollowsItsRules")
	workActions = flag.Int("work.actions", 20, "length of each sequence")
)

// starter stands for the code that an exercise starts with, which depends on the language and on the work in own-lock.
const starter = ""

// An exerciseModel is what the site must keep of one exercise.
type exerciseModel struct {
	item      *course.Item
	right     string // code that passes, with any comments before it
	theirLink string

	work        string // starter if there is none
	isRevisited bool   // the work has come from the history or from the passing answer, so it is not the newest typed text
	replaced    string
	passed      string
	hasLeftLink bool // theirLink opens their code, because the work was last changed at another address
}

// keep notes that something other than typing replaces the work with a text.
func (x *exerciseModel) keep(text string) {
	if text != x.work && x.work != starter && !x.isRevisited {
		x.replaced = x.work
	}
}

// revisit makes an earlier text the work.
func (x *exerciseModel) revisit(text string) {
	x.keep(text)
	x.isRevisited = x.isRevisited || text != x.work
	x.work = text
}

// A historyEntry is what the editor must show at one entry of a tab's history.
type historyEntry struct {
	*exerciseModel
	key   string // of the entry, in the browser's Navigation API
	code  string // with which it began
	shown string
}

// A learner acts at random on the exercises of the finale, and predicts what the site shows from the rules in docs/sharing.md.
type learner struct {
	*browser
	ending          *browser // a second tab, which shows the end of the course
	site            string
	ownLock, harden *exerciseModel

	entries  []*historyEntry // only those of the exercises
	position int
	bookmark string
	marked   *exerciseModel // the exercise of the bookmark
	edits    int
}

const theirCode = "# theirs\n" + unsortedLock

func (l *learner) current() *historyEntry { return l.entries[l.position] }

// push notes that the tab has moved to a new history entry.
func (l *learner) push(x *exerciseModel, code string) {
	l.await(`bench.editor`)
	key := run(l.browser, chromedp.Evaluate[string](`window.navigation.currentEntry.key`))
	l.entries = append(l.entries[:l.position+1], &historyEntry{x, key, code, code})
	l.position++
}

// openFrontPage opens the front page in English, although the learner may have last used another language.
func (l *learner) openFrontPage() {
	run(l.browser, chromedp.Evaluate[bool](`location.protocol === "http:" && localStorage.removeItem("lockstep.language"), true`))
	l.navigate(l.site + "index.html")
}

// visit opens an address from the front page, so that it gets a history entry of its own.
func (l *learner) visit(address string) {
	l.openFrontPage()
	l.navigate(address)
}

func (l *learner) open(x *exerciseModel) {
	l.visit(l.site + x.item.Name + ".html?exercise")
	l.push(x, x.work)
}

// finaleExercise returns the exercise whose work the finale and the download use, or whose work an edit there begins.
func (l *learner) finaleExercise() *exerciseModel {
	if l.harden.work == starter && l.ownLock.work != starter {
		return l.ownLock
	}
	return l.harden
}

// nextEdit returns a text that has not been typed before. Every other one passes.
func (l *learner) nextEdit(x *exerciseModel) string {
	l.edits++
	return fmt.Sprintf("# edit %d\n%s", l.edits, []string{unsortedLock, x.right}[l.edits%2])
}

// changed notes that the editor of the current entry has changed the work.
func (l *learner) changed() {
	e := l.current()
	e.shown = e.work
	e.hasLeftLink = e.code != theirCode
}

func (l *learner) doEdit() {
	e := l.current()
	text := l.nextEdit(e.exerciseModel)
	if e.shown == theirCode {
		e.keep(text)
	}
	e.work = text
	e.isRevisited = false
	l.changed()
	l.setCode(text)
}

func (l *learner) doReset() {
	l.click("#actions button:nth-child(3)", "")
	l.current().revisit(starter)
	l.changed()
}

// doRestore restores the replaced text if that is offered, and else the passing answer.
func (l *learner) doRestore() {
	e := l.current()
	switch offered := l.offered(); {
	case len(offered) == 0:
		return
	case e.replaced != starter && e.replaced != e.shown:
		kind, _, _ := strings.Cut(offered[len(offered)-1], ":")
		l.restore(kind)
		text := e.replaced
		if text != e.work {
			e.isRevisited = false
			e.keep(text)
		}
		e.work = text
	default:
		l.restore("passed")
		e.revisit(e.passed)
	}
	l.changed()
}

func (l *learner) doRun() {
	e := l.current()
	if e.shown == starter {
		return // that of own-lock is not a lock
	}
	l.runUnedited()
	if strings.HasSuffix(e.shown, e.right) {
		e.passed = e.shown
	}
	if run(l.browser, chromedp.Evaluate[string](`window.navigation.currentEntry.key`)) != e.key {
		l.push(e.exerciseModel, e.shown)
		e.shown = e.code
		e.hasLeftLink = true
		l.bookmark = l.address()
		l.marked = e.exerciseModel
	}
	expect(l.browser, `history.state.code.isGraded`, true)
}

// travel goes to the previous or the next entry of an exercise.
func (l *learner) travel(direction int) {
	to := l.position + direction
	if to < 0 || to == len(l.entries) {
		return
	}
	e := l.entries[to]
	distance := run(l.browser, chromedp.Evaluate[int](fmt.Sprintf(
		`(index => index < 0 ? 0 : index - window.navigation.currentEntry.index)(window.navigation.entries().findIndex(entry => entry.key === %q))`, e.key)))
	if distance == 0 {
		return // the browser keeps only so many entries
	}
	run(l.browser, chromedp.Evaluate[bool](fmt.Sprintf(`window.former = bench.editor, setTimeout(() => history.go(%d)), true`, distance)))
	l.await(fmt.Sprintf(`window.navigation.currentEntry.key === %q && bench.editor && bench.editor !== window.former`, e.key))
	l.position = to
	if e.shown != theirCode {
		e.revisit(e.shown)
		l.changed()
	}
}

func (l *learner) doBack()    { l.travel(-1) }
func (l *learner) doForward() { l.travel(1) }

func (l *learner) doContinue() {
	x := l.current().exerciseModel
	l.openFrontPage()
	l.leave(itemLink(x.item) + `.click()`)
	l.push(x, x.work)
}

func (l *learner) doOtherExercise() {
	if l.current().exerciseModel == l.harden {
		l.open(l.ownLock)
	} else {
		l.open(l.harden)
	}
}

func (l *learner) doChangeLanguage() {
	e := l.current()
	if e.code == theirCode {
		return // TestEditOfTheirLinkSurvivesChangeOfLanguage covers it
	}
	l.switchLanguage()
	l.push(e.exerciseModel, e.shown)
}

// doBookmark opens the bookmark, which is of the latest Run.
func (l *learner) doBookmark() {
	l.visit(l.bookmark)
	l.push(l.marked, l.marked.work)
}

func (l *learner) doOpenTheirLink() {
	x := l.current().exerciseModel
	if !x.hasLeftLink {
		return
	}
	l.visit(l.site + x.item.Name + ".html?exercise#" + x.theirLink)
	l.push(x, theirCode)
}

func (l *learner) doEditInFinale() {
	x := l.finaleExercise()
	l.visit(l.site + "finale.html?finale")
	l.expectFinale(x)
	l.openEditor()
	if x.work != starter {
		l.awaitCode(x.work)
	}
	x.work = l.nextEdit(x)
	x.isRevisited = false
	x.hasLeftLink = true
	l.setCode(x.work)
	l.click("#actions button", "Close")
	l.expectFinale(x)
	l.open(x)
}

// expectFinale waits until the finale has played and graded the work in an exercise.
func (l *learner) expectFinale(x *exerciseModel) {
	l.Helper()
	if x.work == starter {
		l.awaitText("#why", "The lock is the bundled solution")
		return
	}
	l.await(fmt.Sprintf(`%s === %q`, shownLock, x.work))
	if !strings.HasSuffix(x.work, x.right) {
		l.awaitText("#grade", "Your answer fails “"+x.item.Title())
		return
	}
	l.awaitText("#grade", "Your answer passes “"+x.item.Title())
	if !x.isRevisited {
		x.passed = x.work
	}
}

// doEditInSecondTab continues the work in another tab. This tab must then ask, and the learner keeps what it shows.
func (l *learner) doEditInSecondTab() {
	e := l.current()
	if e.shown == theirCode {
		return // keeping that would make it the work
	}
	ctx, closeTab := chromedp.NewContext(l.ctx)
	defer closeTab()
	other := &browser{l.TB, ctx}
	if usesStandIn {
		other.supportStandIn()
	}
	other.navigate(l.site + e.item.Name + ".html?exercise")
	l.expectEditor(other, e.exerciseModel, e.work)
	other.setCode(l.nextEdit(e.exerciseModel))

	l.front().await(versionsQuestion)
	l.click(".versions button:last-child", "")
	l.changed()
}

// expectEditor checks the text that a tab shows for an exercise.
func (l *learner) expectEditor(tab *browser, x *exerciseModel, text string) {
	l.Helper()
	tab.await(`bench.editor`)
	switch {
	case text != starter:
		expect(tab, editorText, text)
	case x == l.harden && l.ownLock.work != starter:
		expect(tab, editorText, l.ownLock.work)
	default:
		expect(tab, editorText+` === starter.original`, true)
	}
	expect(tab, versionsQuestion+" === null", true)
}

// offered returns what Restore must offer, in the form of offeredTexts.
func (l *learner) offered() (all []string) {
	e := l.current()
	hidden := []string{starter, e.shown}
	if !slices.Contains(hidden, e.passed) {
		all = append(all, "passed:"+e.passed)
	}
	if !slices.Contains(append(hidden, e.passed), e.replaced) {
		all = append(all, "replaced:"+e.replaced)
	}
	return all
}

// checkVerdict checks that a verdict is shown only beside the text that it judges.
func (l *learner) checkVerdict() {
	l.Helper()
	e := l.current()
	switch {
	case !run(l.browser, chromedp.Evaluate[bool](`history.state.code.isGraded`)):
		expect(l.browser, hasVerdict, false)
	case e.shown != e.code:
		l.await(`document.querySelector(".stale")`)
		expect(l.browser, `document.querySelector(".verdict").dataset.result === "passed"`, false)
	case strings.HasSuffix(e.code, e.right):
		l.awaitVerdict("passed")
		if !e.isRevisited {
			e.passed = e.code
		}
	case e.code != starter:
		l.awaitVerdict("failed")
	}
}

// check compares the editor, Restore and the download with the rules.
func (l *learner) check() {
	l.Helper()
	e := l.current()
	l.expectEditor(l.browser, e.exerciseModel, e.shown)
	l.checkVerdict()
	expect(l.browser, offeredTexts, strings.Join(l.offered(), "|"))
	const stored = `Object.keys(localStorage).filter(key => key.startsWith("lockstep.version.%s.")).map(key => localStorage[key]).join()`
	for _, x := range []*exerciseModel{l.ownLock, l.harden} {
		expect(l.browser, fmt.Sprintf(stored, x.item.Name), x.work)
	}

	x := l.finaleExercise()
	if x.work == starter {
		l.ending.await(`document.getElementById("own").hidden`)
		return
	}
	l.ending.await(fmt.Sprintf(`%s === %q && !document.querySelector("#own [data-lesson=%s]").hidden`, shownLock, x.work, x.item.Name))
	l.ending.expectDownload(x.work)
}

func newExerciseModel(t *testing.T, id string) *exerciseModel {
	item := course.Find(id)
	return &exerciseModel{item: item, right: solution(t, item), theirLink: linkWith(t, item.Name, theirCode), hasLeftLink: true}
}

// "make long SUITE=work" tries more and longer sequences.
func TestWorkFollowsItsRules(t *testing.T) {
	site := serveBothLanguages(t, "index|own-lock|harden|finale")
	t.Parallel()
	actions := []struct {
		name string
		do   func(*learner)
	}{
		{"edit", (*learner).doEdit}, {"edit", (*learner).doEdit}, {"edit", (*learner).doEdit},
		{"Run", (*learner).doRun}, {"Run", (*learner).doRun},
		{"Back", (*learner).doBack}, {"Back", (*learner).doBack}, {"Forward", (*learner).doForward},
		{"Reset", (*learner).doReset}, {"Restore", (*learner).doRestore}, {"reload", (*learner).reload},
		{"Continue", (*learner).doContinue}, {"other exercise", (*learner).doOtherExercise},
		{"language", (*learner).doChangeLanguage}, {"bookmark", (*learner).doBookmark}, {"link", (*learner).doOpenTheirLink},
		{"finale", (*learner).doEditInFinale}, {"second tab", (*learner).doEditInSecondTab},
	}
	for seed := range uint64(*workSeeds) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			l := &learner{browser: startBrowser(t), site: site, position: -1}
			l.ownLock = newExerciseModel(t, "write.own-lock")
			l.harden = newExerciseModel(t, "write.harden")
			l.ending = l.newTab()
			l.ending.navigate(l.site + "index.html#end")
			l.front()
			l.open(l.ownLock)
			l.bookmark = l.site + "own-lock.html?exercise"
			l.marked = l.ownLock
			random := rand.New(rand.NewPCG(seed, 0))
			for range *workActions {
				action := actions[random.IntN(len(actions))]
				t.Log(action.name)
				action.do(l)
				l.check()
				if t.Failed() {
					return
				}
			}
		})
	}
}

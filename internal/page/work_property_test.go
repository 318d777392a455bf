package page_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"lockstep/internal/course"
)

var (
	workSeeds   = flag.Int("work.seeds", 2, "number of random sequences in TestWorkFollowsItsRules")
	workActions = flag.Int("work.actions", 20, "length of each sequence")
)

// A historyEntry is what the editor must show at one entry of a tab's history.
type historyEntry struct {
	code     string
	typed    string // over the code; "" if nothing has been
	isOwn    bool
	isGraded bool
	isRun    bool
}

func (e *historyEntry) text() string {
	if e.typed != "" {
		return e.typed
	}
	return e.code
}

// A learner acts at random on one exercise, and predicts what the page shows from the rules in js/work.js.
type learner struct {
	*browser
	site, page string
	item       *course.Item
	start      string
	right      string // code that passes, with any comments before it
	theirs     string // the code of theirLink
	theirLink  string

	entries []*historyEntry // the last is the current one; nil stands for the front page
	work    string          // "" if there is none
	answer  string
	edits   int
}

func (l *learner) current() *historyEntry { return l.entries[len(l.entries)-1] }

// latestEntry returns the entry that opens the learner's latest work.
func (l *learner) latestEntry() *historyEntry {
	if l.work == "" {
		return &historyEntry{code: l.start}
	}
	return &historyEntry{code: l.work, isOwn: true, isGraded: l.work == l.answer}
}

// nextEdit returns a text that has not been typed before. Every other one passes.
func (l *learner) nextEdit() string {
	l.edits++
	return fmt.Sprintf("# edit %d\n%s", l.edits, []string{l.start, l.right}[l.edits%2])
}

func (l *learner) doEdit() {
	l.work = l.nextEdit()
	l.current().typed = l.work
	l.setCode(l.work)
}

func (l *learner) doReset() {
	l.click("#actions button", "Reset")
	l.work = ""
	l.current().typed = l.start
}

func (l *learner) doRun() {
	e := l.current()
	text := e.text()
	isOwn := text != l.start && (e.typed != "" || e.isOwn)
	l.click("#actions button", "Run")
	l.await(`!document.querySelector("#actions p")`)
	if isOwn {
		l.answer = text
	}
	if !e.isRun || text != e.code {
		e.typed = ""
		l.entries = append(l.entries, &historyEntry{code: text, isOwn: isOwn, isGraded: true, isRun: true})
	}
}

func (l *learner) doBack() {
	steps := 1
	if len(l.entries) > 1 && l.entries[len(l.entries)-2] == nil {
		steps = 2
	}
	if len(l.entries) <= steps {
		return
	}
	l.entries = l.entries[:len(l.entries)-steps]
	id := run(l.browser, chromedp.Evaluate[string](fmt.Sprintf(`setTimeout(() => history.go(-%d)), history.state.code.id`, steps)))
	l.await(fmt.Sprintf(`history.state.code.id !== %q`, id))
}

func (l *learner) doContinue() {
	if run(l.browser, chromedp.Evaluate[bool](`courseItem.finished`)) { // Continue would lead to the next item
		l.navigate(l.site + "index.html")
		run(l.browser, chromedp.Evaluate[bool](`setTimeout(() => `+itemLink(l.item)+`.click()), true`))
	} else {
		l.continueCourse(l.site)
	}
	l.entries = append(l.entries, nil, l.latestEntry())
}

func (l *learner) doOpenTheirLink() {
	run(l.browser, chromedp.Evaluate[bool](fmt.Sprintf(`history.pushState(null, "", "#%s"), dispatchEvent(new PopStateEvent("popstate"))`, l.theirLink)))
	l.entries = append(l.entries, &historyEntry{code: l.theirs, isGraded: true, isRun: true})
}

// doEditInSecondTab continues the work in another tab. This tab must then ask, and the learner keeps what it shows.
func (l *learner) doEditInSecondTab() {
	ctx, closeTab := chromedp.NewContext(l.ctx)
	defer closeTab()
	other := &browser{l.TB, ctx}
	other.navigate(l.site + l.page)
	other.awaitCode(l.latestEntry().code)
	expect(other, versionsQuestion+" === null", true)
	other.setCode(l.nextEdit())

	l.front().await(versionsQuestion)
	l.awaitCode(l.current().text())
	l.click(".versions button", "Keep only this one")
	l.current().typed = l.current().text()
	l.work = l.current().text()
	if l.work == l.start {
		l.work = ""
	}
}

// check compares the page and the storage with the rules.
func (l *learner) check() {
	l.Helper()
	e := l.current()
	l.awaitCode(e.text())
	expect(l.browser, versionsQuestion+" === null", true)
	expect(l.browser, olderNotice, l.work != "" && l.work != e.text())
	switch {
	case !e.isGraded:
		expect(l.browser, hasVerdict, false)
	case e.text() != e.code:
		l.awaitText(".stale", "Outdated")
		expect(l.browser, `document.querySelector(".verdict").dataset.result === "passed"`, false)
	case strings.HasSuffix(e.code, l.right):
		l.awaitVerdict("passed")
	default:
		l.awaitVerdict("failed")
	}
	const stored = `prefix => Object.keys(localStorage).filter(key => key.startsWith(prefix)).map(key => localStorage[key]).join()`
	expect(l.browser, `(`+stored+`)("lockstep.version.")`, l.work)
	expect(l.browser, `JSON.parse((`+stored+`)("lockstep.answer.") || "{}").text ?? ""`, l.answer)
}

// "make long SUITE=work" tries more and longer sequences.
func TestWorkFollowsItsRules(t *testing.T) {
	t.Parallel()
	item := course.Find("fix.crash-persistent")
	right := solution(t, item)
	theirs := "# theirs\n" + right
	actions := []struct {
		name string
		do   func(*learner)
	}{
		{"edit", (*learner).doEdit}, {"edit", (*learner).doEdit}, {"Run", (*learner).doRun}, {"Run", (*learner).doRun},
		{"Back", (*learner).doBack}, {"Back", (*learner).doBack}, {"Reset", (*learner).doReset}, {"reload", (*learner).reload},
		{"Continue", (*learner).doContinue}, {"link", (*learner).doOpenTheirLink}, {"second tab", (*learner).doEditInSecondTab},
	}
	for seed := range uint64(*workSeeds) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			site := serveSite(t, nil)
			l := &learner{browser: startBrowser(t), site: site, item: item, page: item.Name + ".html?exercise", right: right, theirs: theirs,
				theirLink: linkWith(t, item.Name, theirs)}
			l.navigate(l.site + l.page)
			l.start = l.code()
			l.entries = append(l.entries, l.latestEntry())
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

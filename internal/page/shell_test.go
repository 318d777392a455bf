package page_test

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/page"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// awaitShell waits until the shell has answered everything.
func (b *browser) awaitShell() {
	b.Helper()
	b.await(`document.querySelector("#picture svg") && !document.body.matches(".busy")`)
}

// awaitPrompt waits until the prompt has the focus, which the browser gives it only when it renders a frame.
func (b *browser) awaitPrompt() {
	b.Helper()
	b.await(`document.activeElement.id === "prompt"`)
}

// typeKeys types into the shell's prompt and waits for the answers.
func (b *browser) typeKeys(keys ...string) {
	b.Helper()
	b.awaitPrompt()
	for _, k := range keys {
		if k == kb.Enter { // chromedp.KeyEvent would also insert a line break, although the page cancels the key
			run(b, chromedp.Evaluate[bool](`document.activeElement.dispatchEvent(new KeyboardEvent("keydown", {key: "Enter"}))`))
		} else {
			b.do(chromedp.KeyEvent(k))
		}
		b.awaitShell()
	}
}

func (b *browser) paste(text string) {
	b.Helper()
	b.awaitPrompt()
	run(b, chromedp.Evaluate[bool](fmt.Sprintf(`document.execCommand("insertText", false, %q)`, text)))
	b.awaitShell()
}

// TestShellPages plays a task on a phone's screen, reloads it in the other language, and continues from its link on a
// standalone page.
func TestShellPages(t *testing.T) {
	if !page.HasSimulator() {
		tier.Need(t, "A shell page", page.ErrNoSimulator)
	}
	site := writeSiteFiles(t, `^(simulator|shell|task-watch|task-queue)\.|^index\.html`)
	if _, err := os.Stat(filepath.Join(site, "task-queue.html")); err != nil {
		t.Errorf("a released address is gone: %v", err)
	}
	t.Parallel() // not earlier, because writing the site changes the process's language
	b := startBrowser(t)
	b.do(chromedp.EmulateViewport(390, 844))
	open := func(name string) { b.navigate("file://" + filepath.Join(site, name)) }
	const prompt, markup = `document.getElementById("prompt").value`, "<img/id>"

	open("task-watch.html")
	b.awaitShell()
	b.awaitText("#summary", "Step 1 of 3")
	b.typeKeys("get /config", kb.Enter, "undo", kb.Enter)
	b.awaitText("#output", "c1 read /config without -w")
	b.typeKeys("c2: get -w /con", kb.Tab)
	expect(b, prompt, "c2: get -w /config")
	b.typeKeys(kb.Enter)
	b.awaitText("#output", "c2 will be notified once when /config changes")
	expect(b, countExpr("#picture .watches:not(.legend)"), 1)
	b.click("button", "Hint")
	b.awaitText("#output", "Hint 1 of 3")
	b.paste("[zk: localhost:2181(CONNECTED) 0] set /config " + markup + "\r\nreset\r\n> reset\r\n> undo\r\n> get /con")
	b.awaitText("#summary", "Step 3 of 3")
	b.awaitText("#picture", markup+`" ver 1`)
	expect(b, countExpr("img"), 0)
	expect(b, `document.documentElement.scrollWidth <= innerWidth`, true)
	b.await(inViewExpr("#summary") + "&&" + inViewExpr("#prompt") + "&&" + inViewExpr("#actions [data-command=link]"))

	open("task-watch.zh.html?course")
	b.awaitShell()
	b.awaitText("#output", markup)
	expect(b, prompt, "get /con")
	b.typeKeys(kb.ArrowUp)
	expect(b, prompt, "undo")
	b.typeKeys(kb.Escape, "set /config 锁", kb.Enter, "link", kb.Enter)
	expect(b, `document.querySelector(".course .primary").getAttribute("href")`, "task-ephemeral.zh.html?course")
	if text := b.text("header") + b.text(".course") + b.text("#brief"); regexp.MustCompile(`[a-z]+ [a-z]+ [a-z]+`).MatchString(text) {
		t.Errorf("English in %q", text)
	}
	link := b.text("#output a")
	rec, _, err := scenarios.OpenLink(t.Context(), link, nil)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, m := range rec.Moves {
		got = append(got, m.Command)
	}
	if want := []string{"create /config v1", "c2: get -w /config", "set /config " + markup, "set /config 锁"}; !slices.Equal(got, want) {
		t.Errorf("the link has the commands %q, want %q", got, want)
	}

	open("task-watch.html") // the index opens in the language of the last page
	b.awaitShell()
	open("index.html")
	b.awaitText(`[data-activity="task:watch"]`, "Completed")
	expect(b, `document.querySelector("#paths .done a").getAttribute("href")`, "task-watch.html")

	_, fragment, _ := strings.Cut(link, "#")
	b.load(func(w io.Writer) error { return page.WriteShell(w, nil, fragment) })
	b.awaitShell()
	b.typeKeys("undo", kb.Enter, "get /config", kb.Enter)
	b.awaitText("#output > :last-child", markup)

	b.paste("[zk: host:2181(CONNECTED) 4] ls /\n[zk: host:2181(CONNECTED) 0] create /a\n")
	b.awaitText("#output > :last-child", "Put c2: before each line")
	b.paste("c2: [zk: host:2181(CONNECTED) 0] create /b\n")
	b.awaitText("#output > :last-child", "c2 created /b")
}

func TestCancelLeavesItsMessageInShell(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	for _, w := range []window{desktop, shortPhone, smallPhone} {
		b.resize(w)
		b.navigate(site + "shell.html")
		b.awaitShell()

		// The worker never gets the next request, so the shell is busy until the user cancels.
		run(b, chromedp.Evaluate[bool](`(post => Worker.prototype.postMessage = () => {
			Worker.prototype.postMessage = post;
		})(Worker.prototype.postMessage), true`))
		b.awaitPrompt()
		b.insert("sleep 100m\ncreate /queued\n")
		b.awaitText("body > #busy", "Working for")
		b.await(inViewExpr("#busy label") + "&&" + inViewExpr("#busy button"))
		v := visit{b, nil, w.String() + "-shell"}
		v.inspect("busy")
		b.tap("#busy button")
		b.awaitShell()
		if got, want := b.text("#output > :last-child"), "> sleep 100m > create /queued You canceled the request."; got != want {
			t.Errorf("at %v, the output ends with %q, want %q", w, got, want)
		}
		b.await(inViewExpr("#output .bad"))
		v.inspect("canceled")

		b.tap("#prompt")
		b.paste("ls /\n")
		b.awaitText("#output > :last-child", "> ls /")
		expect(b, `document.body.innerText.includes("queued")`, false)
	}
}

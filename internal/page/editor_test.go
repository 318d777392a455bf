package page_test

import (
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

// A violation of the content security policy appears on the console, which fails the test.
func TestTypingOverSelection(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site + "own-lock.html?exercise")
	b.await(`bench.editor`)
	selectAll := func() {
		run(b, chromedp.Evaluate[bool](`bench.editor.focus(), bench.editor.dispatch({ selection: { anchor: 0, head: bench.editor.state.doc.length } }), true`))
	}

	selectAll()
	b.do(chromedp.KeyEvent("def x"))
	b.await(editorText + ` === "def x"`)

	selectAll() // and type with an input method
	for _, syllable := range []string{"s", "su", "suo"} {
		end := int64(len(syllable))
		if _, err := chromedp.Call(b.ctx, input.ImeSetComposition, input.ImeSetCompositionParams{Text: syllable, SelectionStart: end, SelectionEnd: end}); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := chromedp.Call(b.ctx, input.InsertText, input.InsertTextParams{Text: "锁"}); err != nil {
		t.Fatal(err)
	}
	b.await(editorText + ` === "锁"`)
}

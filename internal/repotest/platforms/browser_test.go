//go:build platforms

package platforms

import (
	"encoding/base64"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
)

var screenshots = flag.String("screenshots", "", "write screenshots to this `directory`")

type object = map[string]any

// A command is a WebDriver command, as Marionette names it and as HTTP does.
type command struct{ name, method, path string }

var (
	navigate   = command{"WebDriver:Navigate", "POST", "/url"}
	execute    = command{"WebDriver:ExecuteScript", "POST", "/execute/sync"}
	perform    = command{"WebDriver:PerformActions", "POST", "/actions"}
	resize     = command{"WebDriver:SetWindowRect", "POST", "/window/rect"}
	screenshot = command{"WebDriver:TakeScreenshot", "GET", "/screenshot"}
)

// The characters that stand for keys in WebDriver.
const (
	backspace = "\ue003"
	enter     = "\ue007"
	control   = "\ue009"
	right     = "\ue014"
)

type driver interface {
	call(c command, parameters object) (any, error)
}

// A browser is a window of Firefox or WebKit.
type browser struct {
	*testing.T
	driver driver
}

func (b *browser) do(c command, parameters object) any {
	b.Helper()
	value, err := b.driver.call(c, parameters)
	if err != nil {
		b.Fatal(err)
	}
	return value
}

func (b *browser) open(url string) {
	b.Helper()
	b.do(navigate, object{"url": url})
}

func script(expression string) object {
	return object{"script": "return (" + expression + ")", "args": []any{}}
}

func (b *browser) evaluate(expression string) any {
	b.Helper()
	return b.do(execute, script(expression))
}

// await waits until a JavaScript condition is true.
func (b *browser) await(condition string) {
	b.Helper()
	var err error
	met := tier.Poll(func() bool {
		var value any
		value, err = b.driver.call(execute, script("!!("+condition+")")) // fails while the page navigates
		return value == true
	})
	if !met {
		b.capture("timeout")
		b.Fatalf("timed out waiting for %s (error: %v)\n%v", condition, err, b.evaluate("location.href + document.body.innerText"))
	}
}

func (b *browser) awaitText(selector, text string) {
	b.Helper()
	b.await(fmt.Sprintf(`document.querySelector(%q)?.textContent.includes(%q)`, selector, text))
}

func (b *browser) has(selector string) bool {
	b.Helper()
	return b.evaluate(fmt.Sprintf(`document.querySelector(%q) !== null`, selector)) == true
}

// press presses and releases each key in turn, while it holds the modifiers.
func (b *browser) press(keys string, modifiers ...string) {
	b.Helper()
	var actions []object
	for _, key := range modifiers {
		actions = append(actions, object{"type": "keyDown", "value": key})
	}
	for key := range strings.SplitSeq(keys, "") {
		actions = append(actions, object{"type": "keyDown", "value": key}, object{"type": "keyUp", "value": key})
	}
	for _, key := range modifiers {
		actions = append(actions, object{"type": "keyUp", "value": key})
	}
	b.do(perform, object{"actions": []object{{"type": "key", "id": "keyboard", "actions": actions}}})
}

// capture writes a screenshot, if they are wanted.
func (b *browser) capture(name string) {
	b.Helper()
	if *screenshots == "" {
		return
	}
	picture, err := base64.StdEncoding.DecodeString(fmt.Sprint(b.do(screenshot, object{"full": false})))
	if err != nil {
		b.Fatal(err)
	}
	file := strings.ReplaceAll(b.Name(), "/", "-") + "-" + name + ".png"
	if err := os.WriteFile(filepath.Join(*screenshots, file), picture, 0o666); err != nil {
		b.Fatal(err)
	}
}

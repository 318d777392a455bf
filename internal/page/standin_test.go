package page_test

import (
	"context"
	"os"
	"slices"
	"sync"

	cdpbrowser "github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
)

// Loading and starting the WebAssembly simulator costs more than all else that a page does, and it computes slowly. So
// most tests give their pages a stand-in for its worker, which passes each request to the same Go code in a native process.
// The pages and their scripts are unchanged. A test of the WebAssembly build itself calls startWasmBrowser or
// startLearnersBrowser.

// usesStandIn is false if LOCKSTEP_SAMPLE=all, which runs every test with WebAssembly.
var usesStandIn = os.Getenv("LOCKSTEP_SAMPLE") != "all"

// standInAgent ends the user agent of a tab that supports the stand-in. A server sends the real simulator to all others.
const standInAgent = " StandIn"

// standInWorker replaces the class Worker with one that speaks the protocol of worker/worker.js.
const standInWorker = `
self.Worker = class {
	#names = { worker: String(Math.random()), language: document.documentElement.lang };
	#isTerminated = false;

	constructor() {
		addEventListener("pagehide", () => this.terminate());
	}

	postMessage(request) {
		if (typeof request !== "string") return this.#post("ready");
		askWorker({ ...this.#names, request }).then(({ progress, response }) => {
			for (const data of [...(progress ?? []), response]) this.#post(data);
		});
	}

	terminate() {
		this.#isTerminated = true;
		terminateWorker(this.#names);
	}

	#post(data) {
		setTimeout(() => this.#isTerminated || this.onmessage({ data }));
	}
};
loaded(["", ""]);
`

// isSimulatorScript reports whether a file of a site has the editor and a WebAssembly simulator.
func isSimulatorScript(name string) bool {
	return slices.Contains([]string{"simulator.js", "database.js"}, name)
}

// standInScript returns the text that replaces a simulator's script.
var standInScript = sync.OnceValues(func() (string, error) {
	editor, err := os.ReadFile("dist/editor.min.js")
	return string(editor) + standInWorker, err
})

// supportStandIn gives the tab's pages the functions that the stand-in calls.
func (b *browser) supportStandIn() {
	b.Helper()
	version, err := chromedp.Call(b.ctx, cdpbrowser.GetVersion, cdp.Empty{})
	if err != nil {
		b.Fatal(err)
	}
	params := emulation.SetUserAgentOverrideParams{UserAgent: version.UserAgent + standInAgent}
	if _, err := chromedp.Call(b.ctx, emulation.SetUserAgentOverride, params); err != nil {
		b.Fatal(err)
	}
	b.do(chromedp.ExposeFunc("askWorker", askWorker), chromedp.ExposeFunc("terminateWorker", terminateWorker))
}

func askWorker(tab context.Context, r WorkerRequest) (reply WorkerReply, err error) {
	context.AfterFunc(tab, func() { terminateWorker(tab, r) })
	err = callWorkers("Ask", r, &reply)
	return reply, err
}

func terminateWorker(_ context.Context, r WorkerRequest) (chromedp.Void, error) {
	return chromedp.Void{}, callWorkers("Terminate", r, new(bool))
}

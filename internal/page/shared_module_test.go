package page_test

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/chromedp/chromedp"

	"lockstep/internal/page"
)

// compileSimulator is a script that compiles the simulator, and keeps the module in a global variable.
const compileSimulator = `fetch("simulator.wasm.gz")
	.then(response => new Response(response.body.pipeThrough(new DecompressionStream("gzip"))).arrayBuffer())
	.then(WebAssembly.compile)
	.then(module => { window.kept = module; window.outcome = "compiled"; }, error => { window.outcome = String(error); }); true`

// keepSimulatorCompiled makes the browser's first tab hold the simulator's WebAssembly module. While it does, V8 shares
// the module's machine code with each page from a test server, which need not validate and compile it again. The pages
// still download, unpack and start the simulator themselves.
func (c chromium) keepSimulatorCompiled(t testing.TB) {
	t.Helper()
	if !page.HasSimulator() {
		return
	}
	server := httptest.NewServer(http.FileServer(http.Dir("worker")))
	defer server.Close()
	b := &browser{t, c.firstTab}
	b.navigate(server.URL + "/")
	run(b, chromedp.Evaluate[bool](compileSimulator))
	b.await(`window.outcome`)
	expect(b, `outcome`, "compiled")
}

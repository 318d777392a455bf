package page_test

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"flag"
	"fmt"
	"mime"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"
)

// Once a page has prefetched, the item after it downloads nothing. The course opens with a game, whose first move needs
// the simulator.
func TestNextItemIsPrefetched(t *testing.T) {
	t.Parallel()
	full := launchChromium(t, fullBrowser, optimizeOnlyHotCode) // with a learner's cache
	t.Cleanup(full.stop)
	for _, c := range [][2]string{
		{"index.html", "challenge-no-lock.html?course"},
		{"queue.html?course", "task-queue-recheck.html?course"},
		{"given-up.html?course", "given-up.html?exercise"},
		{"challenge-persistent.html?course", "crash-persistent.html?exercise"},
	} {
		// Each case has a port of its own until the test ends, so its cache and its storage start empty.
		site := serveSite(t, nil)
		t.Run(c[0], func(t *testing.T) {
			b := newBrowser(t, full.firstTab)
			awaitFile := func(name string) {
				b.await(fmt.Sprintf(`performance.getEntriesByType("resource").some(e => e.name.startsWith(%q) && e.decodedBodySize > 0)`, site+name))
			}
			b.navigate(site + c[0])
			for _, name := range []string{c[1], "lesson.js", "shell.js", "challenge.js", "simulator.js"} {
				awaitFile(name)
			}
			policy := run(b, chromedp.Evaluate[string](`document.querySelector("meta[http-equiv]").content`))
			policy = strings.Replace(policy, "; frame-src file:", "", 1) // for storage.html; it names no host
			for source := range strings.FieldsSeq(strings.ReplaceAll(policy, ";", " ")) {
				if strings.ContainsAny(source, ".:*") && source != "blob:" {
					t.Errorf("the policy allows %s", source)
				}
			}
			b.navigate(site + c[1])
			awaitFile("simulator.js")
			expect(b, `performance.getEntries().filter(e => ["navigation", "script"].includes(e.initiatorType) && e.transferSize > 0).map(e => e.name).join()`, "")
		})
	}
}

var (
	baselineSite  = flag.String("baseline", "", "directory of the site that a benchmark compares with")
	candidateSite = flag.String("candidate", "", "directory of the site that a benchmark measures")
)

// serveStatic serves the named files of a directory as a typical static host does: compressed, with validators, and fresh
// for ten minutes. It compresses them in advance, so that the server takes no time. Other files are sent as they are.
func serveStatic(t testing.TB, dir string, compressed ...string) string {
	packed := map[string][]byte{}
	for _, name := range compressed {
		data, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		var body bytes.Buffer
		z := gzip.NewWriter(&body)
		z.Write(data)
		z.Close()
		packed["/"+name] = body.Bytes()
	}
	modified := time.Now()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "max-age=600")
		if body, ok := packed[r.URL.Path]; ok {
			w.Header().Set("Content-Type", mime.TypeByExtension(path.Ext(r.URL.Path)))
			w.Header().Set("Content-Encoding", "gzip")
			w.Header().Set("ETag", fmt.Sprintf(`"%x"`, sha256.Sum256(body)))
			http.ServeContent(w, r, "", modified, bytes.NewReader(body))
		} else if r.URL.Path != "/favicon.ico" {
			http.FileServer(http.Dir(dir)).ServeHTTP(w, r)
		}
	}))
	t.Cleanup(server.Close)
	return server.URL + "/"
}

// BenchmarkFirstCommand compares two sites by the time from leaving the index until a task has answered its first
// command. The learner has an empty cache and 10 Mbit/s, and stays on the index for 20 s. The target is a ratio of at
// most 0.5.
func BenchmarkFirstCommand(t *testing.B) {
	if *baselineSite == "" || *candidateSite == "" {
		t.Skip("needs -baseline and -candidate")
	}
	const bytesPerSecond, reading, task = 10e6 / 8, 20 * time.Second, "task-watch.html"
	measure := func(dir string) float64 {
		site := serveStatic(t, dir, "index.html", task, "simulator.js")
		b := startLearnersBrowser(t)
		conditions := network.EmulateNetworkConditionsByRuleParams{MatchedNetworkConditions: []*network.Conditions{
			{DownloadThroughput: bytesPerSecond, UploadThroughput: bytesPerSecond}}}
		if _, err := chromedp.Call(b.ctx, network.EmulateNetworkConditionsByRule, conditions); err != nil {
			t.Fatal(err)
		}
		b.navigate(site + "index.html")
		time.Sleep(reading)
		b.navigate(site + task + "?course")
		b.runFirstCommand()
		elapsed := run(b, chromedp.Evaluate[float64](`performance.now()`))
		b.navigate("about:blank")
		return elapsed
	}
	var baseline, candidate float64
	for t.Loop() {
		baseline += measure(*baselineSite)
		candidate += measure(*candidateSite)
	}
	t.ReportMetric(baseline/float64(t.N), "baseline-ms")
	t.ReportMetric(candidate/float64(t.N), "candidate-ms")
	t.ReportMetric(candidate/baseline, "candidate/baseline")
}

// runFirstCommand types a command into a shell that may still be loading, and waits for its answer.
func (b *browser) runFirstCommand() {
	b.Helper()
	run(b, chromedp.Evaluate[bool](`document.getElementById("prompt").focus(), document.execCommand("insertText", false, "create /first\n")`))
	b.await(`document.getElementById("output").textContent.includes("Created /first")`)
}

package page_test

import (
	"bytes"
	"compress/gzip"
	"context"
	"io"
	"strings"
	"testing"

	"lockstep/internal/page"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// TestSizeLimits enforces size limits on a lesson page, all lessons, the activities and the simulators.
func TestSizeLimits(t *testing.T) {
	tier.Slow(t)
	var herd, site, activities, simulator, database bytes.Buffer
	if err := page.Write(context.Background(), &herd, uitest.Record(t, "herd"), 1, false); err != nil {
		t.Fatal(err)
	}
	files, err := siteFiles()
	if err != nil {
		t.Fatal(err)
	}
	for name, content := range files {
		body, err := content()
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		to := &site
		switch {
		case name == "simulator.js":
			to = &simulator
		case name == "database.js":
			to = &database
		case strings.HasPrefix(name, "shell."), strings.HasPrefix(name, "task-"), strings.HasPrefix(name, "challenge"):
			to = &activities
		}
		z, _ := gzip.NewWriterLevel(to, gzip.BestCompression) // compress as a web server would
		io.WriteString(z, body)
		z.Close()
		if to == &site && name != "index.html" && len(body) >= 965_000 {
			t.Errorf("%s has %d bytes, want less than 965 kB", name, len(body))
		}
	}
	// Each limit has some room to spare, so that only a large addition needs a decision.
	sizes := map[string][2]int{
		"the page of herd":                            {herd.Len(), 290_000},
		"the lessons, compressed":                     {site.Len(), 2_200_000},
		"the shell, tasks and challenges, compressed": {activities.Len(), 275_000},
		"the simulator, compressed":                   {simulator.Len(), 9_400_000},
		"the database simulator, compressed":          {database.Len(), 12_800_000},
	}
	for what, size := range sizes {
		t.Logf("%s: %d bytes", what, size[0])
		if size[0] == 0 {
			t.Errorf("%s is missing; run make simulator", what)
		}
		if size[0] > size[1] {
			t.Errorf("%s has %d bytes, want at most %d", what, size[0], size[1])
		}
	}
	if n := strings.Count(herd.String(), "</script>"); n != 5 {
		t.Errorf("page has %d closing script tags, want 5", n)
	}
}

// A lesson's summary may suggest a run whose own summary leads back, without causing a loop.
func TestCyclicNextRun(t *testing.T) {
	s, err := scenarios.Parse("mine.yaml", []byte("title: T\nchapter: C\ngoal: G\nparams: {fixed: false}\nprocesses: 2\nlock: queue\n"+
		"script:\n  - start: all\n  - until: settled\ncard: {term: Turns, means: One by one., next: {fixed: = not fixed}}\n"))
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	if err := page.Write(t.Context(), &b, uitest.RecordScenario(t, s), 1, false); err != nil || strings.Count(b.String(), "run again with") != 1 {
		t.Errorf("got %v, and %d suggested runs", err, strings.Count(b.String(), "run again with"))
	}
}

package main

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/page"
	"lockstep/internal/repotest/tier"
)

func TestSiteWithoutSimulator(t *testing.T) {
	hasSimulator = func() bool { return false }
	t.Cleanup(func() { hasSimulator = page.HasSimulator })
	ctx, cancel := context.WithCancel(t.Context())
	cancel() // the warning comes before any page is written
	export := func(flags ...string) (string, error) {
		var stderr strings.Builder
		root := newRootCmd(io.Discard)
		root.SetErr(&stderr)
		root.SetArgs(append([]string{"page", "--all", "-o", t.TempDir()}, flags...))
		err := root.ExecuteContext(ctx)
		return stderr.String(), err
	}
	if stderr, _ := export(); !strings.Contains(stderr, "lack 20 of the course's 30 items") || !strings.Contains(stderr, "go generate ./internal/page") {
		t.Errorf("no warning in %q", stderr)
	}
	if _, err := export("--playground"); !errors.Is(err, page.ErrNoSimulator) {
		t.Errorf("with --playground: got %v", err)
	}
}

func TestPageOpensAtStepOfLink(t *testing.T) {
	file := filepath.Join(t.TempDir(), "page.html")
	for args, want := range map[string]bool{
		"lesson=queue,edition=2,step=13":             true,
		"lesson=queue,edition=2,step=13.":            true,
		"lesson=queue,edition=2,step=13 --lock herd": false,
		"queue": false,
	} {
		root := newRootCmd(io.Discard)
		root.SetArgs(append([]string{"page", "--force", "-o", file}, strings.Fields(args)...))
		if err := root.ExecuteContext(t.Context()); err != nil {
			t.Fatalf("page %s: %v", args, err)
		}
		data, err := os.ReadFile(file)
		if got := strings.Contains(string(data), `"start":13`); err != nil || got != want {
			t.Errorf("page %s opens at step 13: %v, want %v (error: %v)", args, got, want, err)
		}
	}
}

func TestPageSelectsShell(t *testing.T) {
	tier.Slow(t)
	if !page.HasSimulator() {
		tier.Need(t, "A shell page", page.ErrNoSimulator)
	}
	file := filepath.Join(t.TempDir(), "page.html")
	for args, want := range map[string]string{
		"shell":       `"key":"shell:sandbox"`,
		"tree":        `"key":"task:tree"`,
		"shell queue": `"key":"task:queue"`,
		"queue":       `"lesson":"queue"`,
		"../../internal/course/catalog/tasks/herd.yaml": `"key":"","task":"title: `,
		"shell=4jI0ULBTSC5KTSxJVdBP5AIEAAD__w":          `"link":"shell=`,
	} {
		root := newRootCmd(io.Discard)
		root.SetArgs(append([]string{"page", "--force", "-o", file}, strings.Fields(args)...))
		if err := root.ExecuteContext(t.Context()); err != nil {
			t.Fatalf("page %s: %v", args, err)
		}
		if data, err := os.ReadFile(file); err != nil || !strings.Contains(string(data), want) {
			t.Errorf("page %s: the page lacks %s (error: %v)", args, want, err)
		}
	}
}

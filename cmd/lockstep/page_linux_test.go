package main

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/cmd/lockstep/internal/export"
	"lockstep/internal/repotest/tier"
)

// exportPage runs the page command, and returns the content of its output file.
func exportPage(ctx context.Context, t *testing.T, args ...string) (string, error) {
	file := filepath.Join(t.TempDir(), "page.html")
	root := newRootCmd(io.Discard)
	root.SetArgs(append([]string{"page", "-o", file}, args...))
	if err := root.ExecuteContext(ctx); err != nil {
		return "", err
	}
	content, err := os.ReadFile(file)
	return string(content), err
}

func TestPageOfManyZnodesAllocatesInProportion(t *testing.T) {
	tier.Slow(t)
	allocations := func(znodes int) float64 {
		file := recordClient(t, "lockstep", createAndDelete, znodes)
		return testing.AllocsPerRun(1, func() {
			if _, err := exportPage(t.Context(), t, file); err != nil {
				t.Fatal(err)
			}
		})
	}
	if ratio := allocations(3000) / allocations(300); ratio > 15 {
		t.Errorf("ten times the znodes take %.0f times the allocations", ratio)
	}
}

func TestPageOfFullRecording(t *testing.T) {
	tier.Slow(t)
	content, err := exportPage(t.Context(), t, recordClient(t, "lockstep", holdLocks, 1001))
	if err != nil || !strings.Contains(content, "The recording is incomplete") {
		t.Errorf("the page does not say that the recording has stopped (error: %v)", err)
	}
}

// herd is both a lesson and a task.
func TestPageReportsErrorOfLessonNotTask(t *testing.T) {
	interrupted, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := exportPage(interrupted, t, "herd", "--set", "n=300"); !errors.Is(err, context.Canceled) {
		t.Errorf("interrupted: got %v", err)
	}
	if _, err := exportPage(t.Context(), t, "herd", "--set", "n=many"); err == nil || !strings.Contains(err.Error(), "many") {
		t.Errorf("with a wrong value: got %v", err)
	}
}

func TestInterruptedPageLeavesNoFile(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	err := buildAndWrite(ctx, export.File{Flag: "output", Path: filepath.Join(dir, "page.html")}, func(w io.Writer) error {
		io.WriteString(w, "half a page")
		cancel()
		<-t.Context().Done() // a step that ignores the interrupt
		return nil
	})
	if !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
	if files, _ := os.ReadDir(dir); len(files) > 0 {
		t.Errorf("left %v", files)
	}
}

package main

import (
	"io"
	"testing"
	"time"
)

func measureCommand(b *testing.B, args ...string) time.Duration {
	cmd, start := newRootCmd(io.Discard), time.Now()
	cmd.SetArgs(args)
	if err := cmd.ExecuteContext(b.Context()); err != nil {
		b.Fatal(args, err)
	}
	return time.Since(start)
}

// BenchmarkHarden alternates between grading the solutions of harden and own-lock. It reports the ratio of their times,
// which should be at most 4.
func BenchmarkHarden(b *testing.B) {
	var harden, ownLock time.Duration
	for b.Loop() {
		harden += measureCommand(b, "check", "--exercise", "harden", "../../lock/recipes/queue-hardened-czxid.star")
		ownLock += measureCommand(b, "check", "--exercise", "own-lock", "../../lock/recipes/queue-fair.star")
	}
	b.ReportMetric(float64(harden)/float64(ownLock), "harden/own-lock")
}

// BenchmarkOwnLock alternates between grading the solution of own-lock and "check queue-marked --all-faults".
// It reports the ratio of their times, which should be at most 5.
func BenchmarkOwnLock(b *testing.B) {
	var grading, checking time.Duration
	for b.Loop() {
		grading += measureCommand(b, "check", "--exercise", "own-lock", "../../lock/recipes/queue-fair.star")
		checking += measureCommand(b, "check", "queue-marked", "--all-faults")
	}
	b.ReportMetric(float64(grading)/float64(checking), "grade/check")
}

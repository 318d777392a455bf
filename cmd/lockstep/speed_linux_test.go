package main

import (
	"flag"
	"os/exec"
	"slices"
	"syscall"
	"testing"
)

var (
	baseline  = flag.String("baseline", "", "the executable that BenchmarkHerd compares with")
	candidate = flag.String("candidate", "lockstep", "the executable that BenchmarkHerd measures")
)

// BenchmarkHerd alternates between two builds, and reports the median ratio of their CPU times. See make speed.
func BenchmarkHerd(b *testing.B) {
	if *baseline == "" {
		b.Skip("needs -baseline")
	}
	run := func(program string) (seconds, mebibytes float64) {
		cmd := exec.Command(program, "run", "herd", "--set", "n=1000", "--format", "json")
		if out, err := cmd.CombinedOutput(); err != nil {
			b.Fatalf("%s: %v\n%s", program, err, out)
		}
		used := cmd.ProcessState
		return (used.UserTime() + used.SystemTime()).Seconds(), float64(used.SysUsage().(*syscall.Rusage).Maxrss) / 1024
	}
	var ratios, peaks []float64
	for b.Loop() {
		old, _ := run(*baseline)
		now, peak := run(*candidate)
		ratios, peaks = append(ratios, now/old), append(peaks, peak)
	}
	slices.Sort(ratios)
	b.Logf("ratios: %.2f", ratios)
	b.ReportMetric(ratios[len(ratios)/2], "cpu/baseline")
	b.ReportMetric(slices.Max(peaks), "peak-MiB")
}

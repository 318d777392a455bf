package main

import (
	"flag"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
)

var (
	baseline  = flag.String("baseline", "", "the executable that a benchmark compares with")
	candidate = flag.String("candidate", "lockstep", "the executable that a benchmark measures")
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

// BenchmarkWrongAnswers compares two builds by the CPU time of grading each sample answer that has a slip. It reports the
// ratio of the totals, and the highest ratio of one answer.
func BenchmarkWrongAnswers(b *testing.B) {
	if *baseline == "" {
		b.Skip("needs -baseline")
	}
	grade := func(program, file string) float64 {
		exercise, _, _ := strings.Cut(filepath.Base(file), "--")
		cmd := exec.Command(program, "check", "--exercise", exercise, file)
		if out, err := cmd.CombinedOutput(); cmd.ProcessState.ExitCode() != exitCheckFailed {
			b.Fatalf("%s: %v\n%s", program, err, out)
		}
		return (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()
	}
	files, _ := filepath.Glob("../../tui/player/testdata/answers/*.star")
	old, now := make([]float64, len(files)), make([]float64, len(files))
	for b.Loop() {
		for i, file := range files {
			old[i] += grade(*baseline, file)
			now[i] += grade(*candidate, file)
		}
	}
	var oldTotal, total, worst float64
	for i := range files {
		oldTotal += old[i]
		total += now[i]
		worst = max(worst, now[i]/old[i])
	}
	b.ReportMetric(total/oldTotal, "cpu/baseline")
	b.ReportMetric(worst, "worst/baseline")
}

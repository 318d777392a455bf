package main

import (
	"bytes"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/creack/pty"

	"lockstep/scenarios"
	"lockstep/tui/uitest"
)

var (
	baseline  = flag.String("baseline", "", "the executable that a benchmark compares with")
	candidate = flag.String("candidate", "lockstep", "the executable that a benchmark measures")
)

// BenchmarkHerd alternates between two builds, and reports the median ratio of their CPU times. See make long SUITE=speed.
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

// BenchmarkWrongAnswers grades each sample answer that has a slip.
func BenchmarkWrongAnswers(b *testing.B) {
	files, _ := filepath.Glob("../../tui/player/testdata/answers/*.star")
	compareGrading(b, files, exitCheckFailed)
}

// BenchmarkSolutions grades the solution of each exercise.
func BenchmarkSolutions(b *testing.B) {
	var files []string
	dir := b.TempDir()
	for _, name := range scenarios.Names() {
		solution := uitest.Record(b, name).Plan.Mend.Solution
		if solution == nil {
			continue
		}
		file := filepath.Join(dir, name+"--solution.star")
		if err := os.WriteFile(file, []byte(solution.Inlined()), 0o644); err != nil {
			b.Fatal(err)
		}
		files = append(files, file)
	}
	compareGrading(b, files, 0)
}

// compareGrading compares two builds by the CPU time of grading files that are named EXERCISE--WHAT.star. It reports the
// ratio of the totals, and the highest ratio of one file.
func compareGrading(b *testing.B, files []string, wantExit int) {
	if *baseline == "" {
		b.Skip("needs -baseline")
	}
	grade := func(program, file string) float64 {
		exercise, _, _ := strings.Cut(filepath.Base(file), "--")
		cmd := exec.Command(program, "check", "--exercise", exercise, file)
		if out, err := cmd.CombinedOutput(); cmd.ProcessState.ExitCode() != wantExit {
			b.Fatalf("%s: %v\n%s", program, err, out)
		}
		return (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()
	}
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
		b.Logf("%.2f %s", now[i]/old[i], filepath.Base(files[i]))
	}
	b.ReportMetric(total/oldTotal, "cpu/baseline")
	b.ReportMetric(worst, "worst/baseline")
}

// BenchmarkFirstFrame alternates between two builds, and reports the median ratio of their times from the start to a
// new user's home screen.
func BenchmarkFirstFrame(b *testing.B) {
	if *baseline == "" {
		b.Skip("needs -baseline")
	}
	var ratios []float64
	for b.Loop() {
		old := timeToHomeScreen(b, *baseline)
		ratios = append(ratios, timeToHomeScreen(b, *candidate).Seconds()/old.Seconds())
	}
	slices.Sort(ratios)
	b.ReportMetric(ratios[len(ratios)/2], "time/baseline")
}

func timeToHomeScreen(b *testing.B, program string) time.Duration {
	cmd := exec.Command(program)
	cmd.Env = append(os.Environ(), "TERM=screen-256color", "LC_ALL=C.UTF-8", "XDG_CONFIG_HOME="+b.TempDir())
	start := time.Now()
	screen, err := pty.StartWithSize(cmd, &pty.Winsize{Rows: 24, Cols: 80})
	if err != nil {
		b.Fatal(err)
	}
	defer screen.Close()
	defer cmd.Wait()
	defer cmd.Process.Kill()
	var written []byte
	for buf := make([]byte, 1<<16); !bytes.Contains(written, []byte("quit")); { // the last word of the key bar
		n, err := screen.Read(buf)
		if err != nil {
			b.Fatalf("%s: %v after %q", program, err, written)
		}
		written = append(written, buf[:n]...)
	}
	return time.Since(start)
}

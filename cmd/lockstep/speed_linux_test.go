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

	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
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
		return measure(b, program, "run", "herd", "--set", "n=1000", "--format", "json")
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
	files, _ := filepath.Glob("../../tui/internal/player/testdata/answers/*.star")
	compareGrading(b, files, exitCheckFailed)
}

// BenchmarkSolutions grades the solution of each exercise.
func BenchmarkSolutions(b *testing.B) {
	var files []string
	dir := b.TempDir()
	for _, name := range scenarios.Names() {
		solution := uitest.Record(b, name).Plan.Exercise.Solution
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
		return usedSeconds(cmd.ProcessState)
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

// BenchmarkAgainstReference measures commands whose cost must stay near that of a reference. It reports the median ratios of their CPU
// times and of their peak memory.
func BenchmarkAgainstReference(b *testing.B) {
	const largeHerd = "run herd --set n=1000 --quiet"
	for _, c := range []struct{ name, command, reference string }{
		{"replaced lock", "run herd --lock queue --set n=1000", "run queue --lock queue --set n=1000"},
		{"spin", "run crash-ephemeral --lock testdata/runaway/spin.star", largeHerd},
		{"quiet spin", "run crash-ephemeral --lock testdata/runaway/spin.star --quiet", largeHerd},
		{"page of spin", "page crash-persistent --lock testdata/busy.star --force -o /dev/null", "run crash-persistent --lock testdata/busy.star"},
		{"loop", "run herd --lock testdata/runaway/loop.star", largeHerd},
		{"quiet loop", "run herd --lock testdata/runaway/loop.star --quiet", largeHerd},
	} {
		b.Run(c.name, func(b *testing.B) {
			var cpu, memory, peaks []float64
			for b.Loop() {
				referenceSeconds, referencePeak := measure(b, *candidate, strings.Fields(c.reference)...)
				seconds, peak := measure(b, *candidate, strings.Fields(c.command)...)
				cpu, memory, peaks = append(cpu, seconds/referenceSeconds), append(memory, peak/referencePeak), append(peaks, peak)
			}
			b.ReportMetric(median(cpu), "cpu/reference")
			b.ReportMetric(median(memory), "memory/reference")
			b.ReportMetric(slices.Max(peaks), "peak-MiB")
		})
	}
}

// measure runs a command, and returns its CPU time and peak memory. Only a runaway lock may fail, and only as an infinite loop.
func measure(b *testing.B, program string, args ...string) (seconds, mebibytes float64) {
	cmd := exec.Command(program, args...)
	out, err := cmd.CombinedOutput()
	isRunaway := strings.Contains(cmd.String(), "testdata/runaway/") && strings.Contains(string(out), "possible infinite loop")
	if err != nil && !isRunaway {
		b.Fatalf("%s: %v\n%s", program, err, out)
	}
	used := cmd.ProcessState
	return usedSeconds(used), float64(used.SysUsage().(*syscall.Rusage).Maxrss) / 1024
}

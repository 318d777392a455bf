package program

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/program/judge"
	"lockstep/internal/program/scaffold"
	"lockstep/internal/repotest/tier"
	"lockstep/trace"
)

// releases lists the releases that wrote new adapters, oldest first.
var releases = []string{"2f46741b", "6f4357a9", "704ea940", "a9cd0619", "9dae4ee3"}

// releasedScaffold returns the files that "lockstep new --for" wrote in a release. Users keep them, so never edit them.
// A release's directory lacks the files that it wrote as the release before it did.
func releasedScaffold(t *testing.T, release, language string) map[string]string {
	files := map[string]string{}
	for _, dir := range releases[:slices.Index(releases, release)+1] {
		names, _ := filepath.Glob(filepath.Join("testdata", dir, language, "*"))
		for _, name := range names {
			text, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			files[filepath.Base(name)] = string(text)
		}
	}
	return files
}

// releasesOf returns the releases whose adapter for a language is to be checked. A check in Java starts eight virtual machines,
// so those are the oldest and a sample.
func releasesOf(t *testing.T, language string) []string {
	changed := slices.DeleteFunc(slices.Clone(releases), func(release string) bool {
		_, err := os.Stat(filepath.Join("testdata", release, language))
		return err != nil
	})
	if language == "java" {
		return tier.FirstAndSample(t, 1, changed, language)
	}
	return changed
}

func TestReleasedAdapters(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, language := range scaffold.Languages {
		for _, release := range releasesOf(t, language) {
			t.Run(release+"/"+language, func(t *testing.T) {
				t.Parallel()
				command, dir := buildFiles(t, language, releasedScaffold(t, release, language), false)
				args := map[string][]string{"java": {"LockCheck"}, "python": {filepath.Join(dir, "lock_check.py")}}[language]
				o := options(append(command, args...)...)
				o.Schedule = mustParse(t, "1o,2o,1a,1s,1s,1s,1s,1s,1s,2t,2w,2a,1r") // uses every call of the protocol
				o.Runs = 2
				if out := mustCheck(t, o); out.Finding != nil || !out.replayPassed || out.clean != o.Runs {
					t.Errorf("got the verdict %q after %d clean runs", out.Verdict(), out.clean)
				}
			})
		}
	}
}

// 2f46741b printed these schedules for the locks in testdata/go.
func TestReleasedSchedules(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	command, _ := buildFiles(t, "go", releasedScaffold(t, "2f46741b", "go"), true)
	for _, c := range []struct {
		variant, schedule string
		violates          judge.Property
	}{
		{"no-recheck", "1o,2o,3o,3a,3s,2a,1a,2s,3s,2s,2s,1s,1s,1s,2C,1d", judge.Exclusion},
		{"no-recheck", "1o,2o,3o,2a,2s,2s,1a,3a,1s,3s,1s,1s,3s,3s,1E,3d", judge.Exclusion},
		{"single-retry", "1o,2o,3o,3a,2a,2s,3s,2r,2Rdelete,3s,3s,1a,1s,1s,2s,2s,1d,1s", judge.Exclusion},
		{"single-error", "1o,2o,2a,1a,2s,2r,2s,1s", judge.NoErrors},
		{"timeout-leak", "1o,2o,2t,1a,1s,2s,2s,2s,2w,1s,1r,1s,2d", judge.Cleanup},
		{"library", "1o,1a,1s,1s,1s,1s,1Qget_children,1s", judge.Cleanup},
	} {
		t.Run(c.variant, func(t *testing.T) {
			t.Parallel()
			o := options(command[0], c.variant)
			o.Schedule, o.Patience = mustParse(t, c.schedule), 2*time.Second
			expect(t, mustCheck(t, o), c.violates, "")
		})
	}
}

// 6f4357a9 printed these schedules. Its adapter also answers the call "where", which locates a finding's requests.
func TestReleasedSchedulesWithLocations(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	command, _ := buildFiles(t, "go", releasedScaffold(t, "6f4357a9", "go"), true)
	for _, c := range []struct {
		variant, schedule string
		hold              time.Duration
		violates          judge.Property
	}{
		{"gives-up-woken", "1o,2o,2T,2s,2s,1T,1s,1s,1s,2r,2s,1d,1s,1w", 0, judge.Availability},
		{"ignores-timeout", "1o,2o,2a,1a,2s,2s,1s,1s,1s,2L", 3 * time.Second, judge.Exclusion},
	} {
		t.Run(c.variant, func(t *testing.T) {
			t.Parallel()
			o := options(command[0], c.variant)
			o.Schedule, o.Patience, o.Hold = mustParse(t, c.schedule), 2*time.Second, c.hold
			out := mustCheck(t, o)
			expect(t, out, c.violates, "")
			if f := out.Finding; f != nil && !strings.Contains(fmt.Sprint(f.Source.LastRequests()), ".go:") {
				t.Errorf("the last requests have no location: %q", f.Source.LastRequests())
			}
		})
	}
}

// 704ea940 added the letters N, H and X. Its adapter also answers the call "holds", which H needs.
func TestReleasedSchedulesWithHolds(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	command, _ := buildFiles(t, "go", releasedScaffold(t, "704ea940", "go"), true)
	for _, c := range []struct {
		variant, schedule string
		want              []judge.Symptom
	}{
		{"text-sort", "1o,1N,2o,1T,1s,1s,2T,2s,2s", []judge.Symptom{judge.TwoHolders}},
		{"keeps-holding", "1o,2o,2a,2s,1a,2s,2E,1s,1s,2s,2H", []judge.Symptom{judge.KeepsHolding}},
		{"closes-only", "1o,2o,1a,1s,1s,2a,2s,2s,2s,1r,1X,2d", nil},
	} {
		t.Run(c.variant, func(t *testing.T) {
			t.Parallel()
			o := options(command[0], c.variant)
			o.Schedule = mustParse(t, c.schedule)
			o.Patience = 2 * time.Second
			o.Runs = 2
			out := mustCheck(t, o)
			if got := symptomsOf(out); !slices.Equal(got, c.want) {
				t.Errorf("found %q, want %q", got, c.want)
			}
			if passes := c.want == nil; out.replayPassed != passes {
				t.Errorf("the schedule itself passes: %v, want %v", out.replayPassed, passes)
			}
		})
	}
}

// 18805453 added the letter B, and printed these schedules. It wrote the adapters of 704ea940.
func TestReleasedSchedulesWithBursts(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	command, _ := buildFiles(t, "go", releasedScaffold(t, "704ea940", "go"), true)
	for _, c := range []struct {
		variant, schedule string
		violates          judge.Property
	}{
		{"two-retries+optimist", "1o,2o,1a,1s,1s,2a,2s,2B3get_children", judge.Exclusion},
		{"two-retries", "1o,2o,3o,1a,1s,1s,2a,2s,2s,2s,3a,3s,3s,3s,1r,1s,2d,2B3get_children,2s", judge.Cleanup},
	} {
		t.Run(c.variant, func(t *testing.T) {
			t.Parallel()
			o := options(command[0], c.variant)
			o.Schedule = mustParse(t, c.schedule)
			o.Patience = 4 * time.Second
			out := mustCheck(t, o)
			expect(t, out, c.violates, "")
			if f := out.Finding; f != nil && !f.Schedule.has(burst) {
				t.Errorf("the finding's schedule %v has no burst", f.Schedule)
			}
		})
	}
}

func TestReleasedScheduleLetters(t *testing.T) {
	want := Schedule{
		{client: 0, action: open}, {client: 1, action: open}, {client: 0, action: acquire}, {client: 1, action: try}, {client: 1, action: awaitTimeout},
		{client: 0, action: serve}, {client: 0, action: serveLate}, {client: 0, action: deliver}, {client: 0, action: release},
		{client: 0, action: loseRequest, op: trace.Delete}, {client: 1, action: loseReply, op: trace.Create}, {client: 0, action: disconnect}, {client: 0, action: expire}, {client: 1, action: crash},
		{client: 0, action: tryLong}, {client: 0, action: longHold},
		{client: 0, action: highSequence}, {client: 0, action: awaitStepDown}, {client: 0, action: lapse},
		{client: 1, action: burst, op: trace.Create, losses: 6}, {client: 0, action: burst, op: trace.Delete, losses: 12},
		{client: 0, action: expire, after: serve}, {client: 1, action: expire, after: deliver},
		{client: 0, action: sweep}, {client: 1, action: expire, session: 2}, {client: 0, action: expire, after: serve, session: 1},
		{client: 1, action: awaitGiveUp},
	}
	if got := mustParse(t, "1o,2o,1a,2t,2w,1s,1h,1d,1r,1Qdelete,2Rcreate,1D,1E,2C,1T,1L,1N,1H,1X,2B6create,1B12delete,1Z,2Y,1G,2E2,1Z1,2W"); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

package replays

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/check"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// minLeadingShare is the percentage of the counterexamples for which "lockstep run" must lead with the checker's violation.
const minLeadingShare = 98

// An expectedLead is how "lockstep run" reports a kind of violation that the checker has found.
type expectedLead struct {
	kinds    []findings.Kind // of the first finding in JSON
	headline *regexp.Regexp  // of the first line of the summary
}

var (
	overlapLead = expectedLead{[]findings.Kind{findings.Exclusion}, regexp.MustCompile(`thought they held the lock|both held`)}
	leads       = map[check.ViolationKind]expectedLead{
		check.TooManyHolders: overlapLead,
		check.NeedsFencing:   overlapLead,
		check.LostUpdate:     {[]findings.Kind{findings.LostUpdate}, regexp.MustCompile(`were lost`)},
		check.Overtaken:      {[]findings.Kind{findings.FIFO}, regexp.MustCompile(`ahead of`)},
		check.Stuck: {[]findings.Kind{findings.Progress, findings.Sharing, findings.LockedOut, findings.Wakeup},
			regexp.MustCompile(`^The run ended|gave up without|^Only a timer`)},
		check.UnexpectedError: {[]findings.Kind{findings.Error, findings.TokenOrder},
			regexp.MustCompile(`stopped: |failed: |First error|rejected the holder`)},
		check.TooManyRequests: {[]findings.Kind{findings.Requests, findings.Herd, findings.Polling},
			regexp.MustCompile(`more requests|herd effect|polled`)},
		check.InvariantViolated: {[]findings.Kind{findings.Invariant, findings.UnrelatedZnode, findings.MissingZnode},
			regexp.MustCompile(`became false|not part of the lock|without having created`)},
	}
	goodNews = regexp.MustCompile(`never had too many|ever had too many|survived|clients? finished|No client was left waiting`)
)

// counterexampleGroups returns the groups whose runs come from the checker, on every service.
func counterexampleGroups() []group {
	onZooKeeper := slices.DeleteFunc(slices.Clone(groups), func(g group) bool { return g.demand != mostReproduce })
	return append(onZooKeeper, group{name: "other-services", sample: 10, cases: func(t *testing.T) []testCase {
		return slices.Concat(answerCases(t, onOtherServices), bundledLockCases(t, onOtherServices, true),
			bundledLockCases(t, onOtherServices, false), otherLockCases(t, onOtherServices))
	}})
}

// TestHeadlines saves each counterexample, and checks that "lockstep run" and the player show what the checker has found.
func TestHeadlines(t *testing.T) {
	tier.Slow(t)
	binary := filepath.Join(t.TempDir(), "lockstep")
	if out, err := exec.Command("go", "build", "-ldflags=-s", "-o", binary, "lockstep/cmd/lockstep").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	var mu sync.Mutex
	var total int
	var others []string
	for _, g := range counterexampleGroups() {
		t.Run(g.name, func(t *testing.T) {
			for _, c := range tier.Sample(t, g.sample, g.cases(t), g.name) {
				t.Run(c.name, func(t *testing.T) {
					t.Parallel()
					s := c.subject(t, g.name)
					if s == nil {
						return
					}
					checkPlayerSummary(t, s.run)
					difference := compareLead(t, binary, s)
					mu.Lock()
					defer mu.Unlock()
					total++
					if difference != "" {
						others = append(others, fmt.Sprintf("%s/%s: the checker found that %s, but %s", g.name, c.name, s.description, difference))
					}
				})
			}
		})
	}
	slices.Sort(others)
	t.Logf("run leads with the checker's violation for %d of %d counterexamples\n%s", total-len(others), total, strings.Join(others, "\n"))
	if total == 0 || 100*(total-len(others)) < minLeadingShare*total {
		t.Errorf("want at least %d %%", minLeadingShare)
	}
}

// compareLead runs the saved file of a counterexample. It describes the result unless that leads with the checker's violation.
func compareLead(t *testing.T, binary string, s *subject) (difference string) {
	text, errorText := runSaved(t, binary, s.file, "--quiet")
	if s.violation == check.RuntimeError { // the run stops, and the command prints the error in place of a summary
		if f, ok := s.run.Findings().First(findings.RuntimeError); !ok || text != "" || !strings.Contains(errorText, f.Text) {
			return fmt.Sprintf("run prints %q and %q", text, errorText)
		}
		return ""
	}
	headline, _, _ := strings.Cut(text, "\n")
	if headline == "" || goodNews.MatchString(headline) {
		t.Errorf("the checker found that %s, but run prints %q and %q", s.description, text, errorText)
	}
	var result struct{ Findings []findings.Finding }
	output, _ := runSaved(t, binary, s.file, "--format", "json")
	if err := json.Unmarshal([]byte(output), &result); err != nil {
		t.Fatal(err)
	}
	want := leads[s.violation]
	switch {
	case len(result.Findings) == 0:
		t.Errorf("the checker found that %s, but run has no findings", s.description)
		return "run has no findings"
	case !slices.Contains(want.kinds, result.Findings[0].Kind), !want.headline.MatchString(headline):
		return fmt.Sprintf("run leads with %s: %s", result.Findings[0].Kind, headline)
	case result.Findings[0].Status != findings.Violation && s.violation != check.NeedsFencing:
		t.Logf("the checker found that %s, and the judge calls that %s", s.description, result.Findings[0].Status)
	}
	return ""
}

// runSaved returns the standard output and the standard error of "lockstep run" for a scenario.
func runSaved(t *testing.T, binary string, scenario []byte, flags ...string) (stdout, stderr string) {
	var out, errOut strings.Builder
	cmd := exec.CommandContext(t.Context(), binary, append([]string{"--lang", "en", "run", "-"}, flags...)...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = bytes.NewReader(scenario), &out, &errOut
	if err := cmd.Run(); cmd.ProcessState == nil {
		t.Fatal(err)
	}
	return out.String(), errOut.String()
}

// checkPlayerSummary tests the outcome with which the player and the pages end a counterexample.
func checkPlayerSummary(t *testing.T, run *scenarios.Recording) {
	end := &walkthrough.End{Recording: run, Look: &look.Look{Signs: look.Unicode}}
	for _, part := range end.Summary(false) {
		if goodNews.MatchString(part.Text) {
			t.Errorf("the player says %q", part.Text)
		}
	}
}

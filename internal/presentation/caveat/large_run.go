package caveat

import (
	"os"
	"strconv"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/text/cmdline"
	"lockstep/scenarios"
)

// This file words the warning about a run that keeps very many events. The number of clients does not predict that, because
// it depends on the lock, so a front end warns as soon as the run has passed [LargeRunEvents].

// LargeRunEvents is the size from which a run is large. Its transcript then has about 15 MB.
const LargeRunEvents = 500_000

var msg = i18n.Area("largerun")

// LargeRunWarning says that a run is large. It also returns the command that prints the run's summary without keeping its events, or ""
// if there is none. The plan is nil for a run that cannot be repeated from its scenario alone.
func LargeRunWarning(p *scenarios.Plan, seed uint64) (text, command string) {
	size := msg.T("size", "events", story.Thousands(LargeRunEvents))
	if p == nil || p.OtherLock() != "" || p.Setup(seed, false).Keep {
		return i18n.JoinSentences(size, msg.T("advice.smaller")), ""
	}
	name, ok := argumentFor(p.Scenario)
	if !ok {
		return i18n.JoinSentences(size, msg.T("advice.quiet")), ""
	}
	return i18n.JoinSentences(size, msg.T("advice.summary")), summaryCommand(name, p, seed)
}

// TranscriptWarning says that a run which is already in memory has a long transcript.
func TranscriptWarning(events int) string {
	return msg.T("transcript", "events", story.Thousands(events))
}

func summaryCommand(name string, p *scenarios.Plan, seed uint64) string {
	args := []string{"run", name}
	for _, setting := range p.Overrides() {
		args = append(args, "--set", setting)
	}
	if seed != 0 {
		args = append(args, "--seed", strconv.FormatUint(seed, 10))
	}
	shell := cmdline.Current()
	return shell.Runnable("lockstep " + shell.Join(append(args, "--quiet")...))
}

// argumentFor returns the name by which a command can open s. A scenario from a pipe or a link has none.
func argumentFor(s *scenarios.Scenario) (name string, ok bool) {
	if lesson := s.Lesson(); lesson != "" {
		return lesson, !HasNewerEdition(s) // the name opens the latest edition
	}
	info, err := os.Stat(s.File)
	return s.File, err == nil && info.Mode().IsRegular()
}

package locktest

import (
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"lockstep/internal/program"
	"lockstep/internal/record/testrun"
	"lockstep/internal/text/cmdline"
	"lockstep/internal/text/termtext"
	"lockstep/trace"
	"lockstep/zk"
)

// trialTiming is that of the server of a trial, whose sessions expire only by a fault.
var trialTiming = zk.Timing{Tick: fakeTick, Timeout: time.Hour}

// A failure is a run that has failed.
type failure struct {
	lines     []string // the first one states the problem
	seed      uint64
	trace     *trace.Trace
	timing    zk.Timing
	isOverdue bool // see [testrun.Run]
}

// problemsOf returns the lines that say what is wrong with a trial of a test, or nil if nothing is. It does not repeat the details
// of an earlier failure.
func (s *suite) problemsOf(test string, trial *program.Trial) []string {
	if line := relativePathProblem(trial.Trace); line != "" {
		return []string{line}
	}
	if earlier, isKnown := s.reported[trial.Signature]; isKnown {
		return append(slices.Clone(trial.Synopsis), fmt.Sprintf("The details are as in %s.", earlier))
	}
	if trial.Signature != "" {
		s.reported[trial.Signature] = test
	}
	if trial.Failure != nil && hasRejectedTTL(trial.Trace) {
		return slices.Concat([]string{s.ttlProblem()}, trial.Failure)
	}
	return trial.Failure
}

// ttlProblem explains why a server has rejected a TTL znode.
func (s *suite) ttlProblem() string {
	if s.ttl {
		return "The servers have rejected a TTL znode. Set extendedTypesEnabled=true in zoo.cfg on each of them."
	}
	return "The server has rejected a TTL znode, as ZooKeeper does by default. If your servers set extendedTypesEnabled, pass locktest.TTL()."
}

// hasRejectedTTL reports whether a run has tried to create a TTL znode on a server that has them turned off.
func hasRejectedTTL(t *trace.Trace) bool {
	c := t.Cursor()
	asked := map[trace.Node]bool{}
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		switch {
		case e.Kind != trace.Send || e.Msg.Op != trace.Create:
		case e.Msg.Class == trace.Request:
			asked[e.Node] = e.Msg.Mode == trace.TTLZnode
		case asked[e.Peer] && e.Msg.Err == zk.ErrUnimplemented.Error():
			return true
		}
	}
	return false
}

// relativePathProblem describes the first request whose path is not absolute, or returns "". A server answers a read of such a path
// as if the znode were missing, so a lock can spin on it and still seem to work.
func relativePathProblem(t *trace.Trace) string {
	c := t.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		isRequest := e.Kind == trace.Send && e.Msg.Class == trace.Request
		if isRequest && e.Msg.Path != "" && !strings.HasPrefix(e.Msg.Path, "/") {
			return fmt.Sprintf("%s called %v with %q, which is not an absolute path. Children returns names; use zk.Join.",
				t.Name(e.Node), e.Msg.Op, e.Msg.Path)
		}
	}
	return ""
}

// describeFailure saves the trace, and returns the whole message of a failure.
func (s *suite) describeFailure(test string, f failure) string {
	lines := slices.Clone(f.lines)
	if s.isVirtual {
		lines = append(lines, fmt.Sprintf("Seed: %d. To repeat only this run, pass locktest.Seed(%[1]d).", f.seed))
	} else {
		lines = append(lines, fmt.Sprintf("Seed: %d. The run was in real time, so another with this seed may differ.", f.seed))
	}
	if path, err := f.save(test); err != nil {
		lines = append(lines, "Cannot save the trace: "+err.Error())
	} else {
		lines = append(lines, "To step through it:", "    lockstep play "+cmdline.Current().Quote(path))
	}
	return strings.Join(lines, "\n")
}

var unsafeInFileName = regexp.MustCompile(`[^\w-]+`)

// save writes the trace to a new file that outlives the test, and returns its path.
func (f failure) save(test string) (string, error) {
	const maxNameLength = 100
	name := unsafeInFileName.ReplaceAllString(test, "-")
	file, err := os.CreateTemp("", name[:min(len(name), maxNameLength)]+"-*.trace")
	if err != nil {
		return "", err
	}
	saved := testrun.Run{Title: printableLine(test), Problem: printableLine(f.lines[0]), Seed: f.seed, Timing: f.timing, IsOverdue: f.isOverdue}
	return file.Name(), errors.Join(saved.Write(file, f.trace), file.Close())
}

// printableLine returns the first line of a text, in a form that a trace file accepts.
func printableLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return termtext.Escape(line)
}

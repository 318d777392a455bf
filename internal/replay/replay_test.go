package replay

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/course"
	"lockstep/scenarios"
	"lockstep/trace/story"
)

// faults holds, for each exercise of the course, a pattern for the fault in the log of each of its replays.
var faults = map[string][]string{
	"crash-persistent": {`c1 crashes`},
	"predecessor-died": {`c2 crashes`},
	"last-check":       {`c1's session expires`},
	"given-up":         {timesOut},
	"orphan":           {losesCreate},
	"own-lock":         {`c1 crashes`, timesOut, losesCreate},
	"harden":           {`c1 crashes`, timesOut, losesCreate, `c1's request is lost`, `operator writes (.* )?to`, `c1's session expires`},
}

const (
	timesOut    = `c2's acquire times out`
	losesCreate = `c1 creates \S+\. (c1 loses its connection\. )?The reply to c1 is lost`
)

// evidence returns patterns that must match the log in this order if a claim is true. The log is written by other code.
func evidence(c claim) []string {
	acquires := func(who string) string { return who + ` acquires the lock` }
	znode := regexp.QuoteMeta(story.ShortName(c.znode))
	waits := []string{c.holder + ` starts to release`, acquires(c.other)}
	return map[string][]string{
		"holder-crash":          {acquires(c.who), c.who + ` crashes`, c.who + `'s session expires. ZooKeeper deletes .*` + znode, acquires(c.other)},
		"waiter-crash":          append([]string{c.who + ` crashes`}, waits...),
		"waiter-crash.woken":    append([]string{c.who + ` crashes`, c.other + ` is notified`}, waits...),
		"operator-write":        append([]string{`operator writes`}, waits...),
		"operator-write.woken":  append([]string{`operator writes`, c.other + ` is notified`}, waits...),
		"timeout":               {c.who + `'s acquire times out`, acquires(c.other)},
		"timeout.deleted":       {c.who + `'s acquire times out`, c.who + ` deletes ` + znode, acquires(c.other)},
		"lost-reply":            {`reply to ` + c.who + ` is lost`, acquires(c.who)},
		"lost-reply.reused":     {c.who + ` creates ` + znode, `reply to ` + c.who + ` is lost`, `lists the children.*` + znode, acquires(c.who)},
		"lost-reply.deleted":    {c.who + ` creates ` + znode, `reply to ` + c.who + ` is lost`, c.who + ` deletes ` + znode, acquires(c.who)},
		"lost-request":          {c.who + `'s request is lost`, acquires(c.other)},
		"lost-request.repeated": {c.who + `'s request is lost`, `\n[^\n]*` + c.who + ` (deletes|finds|lists|reads|syncs)`, acquires(c.other)},
		"late-write": {fmt.Sprintf(`%s reads the account with token %s\b`, c.other, story.Token(c.otherToken)),
			fmt.Sprintf(`rejects %s's write of \d+ with token %s\b`, c.who, story.Token(c.token))},
	}[c.key]
}

func logOf(r Replay) string {
	var lines []string
	for _, e := range r.Board.Log {
		lines = append(lines, e.Text)
	}
	return strings.Join(lines, "\n")
}

func bindLesson(t *testing.T, name string) *scenarios.Plan {
	t.Helper()
	lesson, err := scenarios.Lesson(name)
	if err != nil {
		t.Fatal(err)
	}
	p, err := lesson.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func must(t *testing.T) func(*scenarios.Plan, error) *scenarios.Plan {
	return func(p *scenarios.Plan, err error) *scenarios.Plan {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
}

func checkReplays(t *testing.T, answer *scenarios.Plan, faults []string) {
	replays := Of(t.Context(), answer)
	if len(replays) != len(faults) {
		t.Fatalf("%d replays, want %d: %+v", len(replays), len(faults), replays)
	}
	for i, r := range replays {
		log, patterns := logOf(r), evidence(r.claim)
		if !regexp.MustCompile(faults[i]).MatchString(log) {
			t.Errorf("the replay lacks the fault %q:\n%s", faults[i], log)
		}
		if patterns == nil || !regexp.MustCompile(`(?s)`+strings.Join(patterns, `.*`)).MatchString(log) {
			t.Errorf("the log does not bear out %q:\n%s", r.Sentence, log)
		}
		if r.First > r.Board.Opening || strings.Contains(r.Sentence, "{") {
			t.Errorf("%q plays from move %d to %d", r.Sentence, r.First, r.Board.Opening)
		}
	}
}

func TestRightAnswers(t *testing.T) {
	for _, it := range course.Items() {
		if !it.IsExercise() {
			continue
		}
		p := bindLesson(t, it.Name)
		t.Run(it.Name, func(t *testing.T) {
			checkReplays(t, must(t)(p.WithScript("solution.star", p.Mend.Solution.Inlined())), faults[it.Name])
		})
		files, _ := filepath.Glob("../../check/testdata/exercises/" + it.Name + ".right-*.star")
		if len(files) < 3 {
			t.Errorf("%s has only %d right answers", it.Name, len(files))
		}
		for _, file := range files {
			t.Run(filepath.Base(file), func(t *testing.T) { checkReplays(t, must(t)(p.WithLock(file)), faults[it.Name]) })
		}
	}
}

func TestEverySolutionGetsASentence(t *testing.T) {
	for _, name := range scenarios.Names() {
		p := bindLesson(t, name)
		if p.Mend.Solution == nil {
			continue
		}
		if Of(t.Context(), must(t)(p.WithScript("solution.star", p.Mend.Solution.Inlined()))) == nil {
			t.Errorf("%s has no replay", name)
		}
	}
}

// The starters do not survive their lessons, so no sentence may say that they do.
func TestNoSentenceForABrokenLock(t *testing.T) {
	for name := range faults {
		p := bindLesson(t, name)
		if p.Mend.Stages != nil {
			continue
		}
		for _, r := range Of(t.Context(), must(t)(p.WithScript("starter.star", p.Starter()))) {
			if r.claim.key != "handover" { // in given-up, the script ends the session that blocks the queue
				t.Errorf("%s: %s", name, r.Sentence)
			}
		}
	}
	unfenced := Of(t.Context(), must(t)(bindLesson(t, "harden").WithScript("own.star", bindLesson(t, "own-lock").Mend.Solution.Inlined())))
	if slices.ContainsFunc(unfenced, func(r Replay) bool { return r.Stage == "A fencing token" }) {
		t.Error("a lock without a token has a replay for the last stage")
	}
}

package locklimits

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/i18n"
)

func named(name string) *Lock { return find(func(l *Lock) bool { return l.Name == name }) }

// Each violation is in the row of its case, or else in that of the same fault without slow links.
func TestReportHasEveryViolation(t *testing.T) {
	for _, language := range i18n.Languages() {
		restore := i18n.Use(language)
		for _, l := range declared() {
			results := map[string]string{}
			for _, row := range l.Report().Table[1:] { // a missing message panics
				if results[row[0]] != "" {
					t.Errorf("%s in %s has two rows for %q", l.Name, language, row[0])
				}
				results[row[0]] = row[1]
			}
			resultOf := func(name string) string { return results[msg.T("case."+name)] }
			for o, names := range l.Cases {
				if o == proved || o == sampled {
					continue
				}
				for _, name := range names {
					got := cmp.Or(resultOf(name), resultOf(cmp.Or(fastTwins[name], name)))
					if !strings.HasPrefix(got, "✗") || !strings.Contains(got, msg.T("outcome."+string(o))) {
						t.Errorf("%s in %s: the case %s has the result %q, want %s", l.Name, language, name, got, o)
					}
				}
			}
		}
		restore()
	}
}

func TestReportStartsWithWhatTheLockSurvives(t *testing.T) {
	for _, l := range declared() {
		report, hasFailed := l.Report(), false
		for _, row := range report.Table[1:] {
			fails := strings.HasPrefix(row[1], "✗")
			if hasFailed && !fails {
				t.Errorf("%s survives %q, but lists that after a failure", l.Name, row[0])
			}
			hasFailed = hasFailed || fails
		}
		if hasIntro := report.Intro != ""; hasIntro != hasFailed {
			t.Errorf("%s has an introduction: %v, want %v", l.Name, hasIntro, hasFailed)
		}
	}
}

func TestReportOfQueue(t *testing.T) {
	const want = `Fault (* on slow links)     Worst result
client crash                ✓ no violation
lost request                ✓ no violation
client restart              ✓ no violation
acquire times out           ✓ no violation
locking a second time       ✓ no violation
no fault *                  ✓ no violation in random runs
expiry without a crash      ✗ two holders
expiry, then a new session  ✗ two holders
operator deletes a znode    ✗ two holders
long client pause *         ✗ two holders
server partition *          ✗ two holders, a client waits forever
lost reply                  ✗ a client waits forever
broken connection           ✗ a client waits forever
server crash *              ✗ a client waits forever`
	if got := strings.Join(named("queue").Report().TableLines(76, strings.Clone), "\n"); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// The tests in internal/repotest/libraries show that Curator survives a lost reply.
func TestAdviceOnLostReply(t *testing.T) {
	if !slices.Contains(named(recoveringLock).Cases[proved], lostReply) {
		t.Errorf("%s does not survive a lost reply", recoveringLock)
	}
	advice := msg.T("lost-reply", "lock", recoveringLock)
	for name, want := range map[string]bool{"queue": true, "herd": true, recoveringLock: false, "table": false} {
		if got := slices.Contains(named(name).Report().Notes, advice); got != want {
			t.Errorf("%s has the advice: %v, want %v", name, got, want)
		}
	}
}

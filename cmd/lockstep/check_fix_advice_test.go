package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/check"
	"lockstep/internal/repotest/tier"
)

// adviceSample returns the text of a lock in testdata/advice, after some edits.
func adviceSample(t *testing.T, name string, edits ...string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("testdata/advice", name+".star"))
	if err != nil {
		t.Fatal(err)
	}
	return applyEdits(t, string(text), edits)
}

// TestAdviceSuitsTheLock checks locks that advice for another kind of lock would mislead, and the locks that the right advice
// leads to.
func TestAdviceSuitsTheLock(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const (
		oneZnodeRace  = "lock in one znode cannot rule out this race, but a queue can"
		modesHint     = "define share(my) to return 1 for a reader and places for a writer"
		noCause       = "Cause: Not known."
		undecidable   = "cannot decide that it has none"
		readersShare  = "def share(my):\n    return 1 if my.mode == \"read\" else places\n\ndef num"
		unequalShares = "modes = [\"small\", \"large\"]\nplaces = 3\ndef share(my):\n    return 1 if my.mode == \"small\" else 2"
	)
	locks := readFixFile(t).Locks
	for _, test := range []struct {
		name, recipe, flags string
		verdict             check.Status
		want, unwanted      []string
	}{
		{"owner check after a deletion", adviceSample(t, "owner-check"), "--delete 1",
			check.Fail, []string{oneZnodeRace, noCause}, []string{"stop()"}},
		{"owner check in a new session", adviceSample(t, "owner-check"), "--new-session",
			check.Fail, []string{oneZnodeRace}, []string{"stop()"}},
		{"owner check after an expiry", adviceSample(t, "owner-check"), "--expiry 1",
			check.FencingNeeded, nil, []string{oneZnodeRace}},
		{"second round after stop", adviceSample(t, "stop-release"), "--rounds 2 --crash 0",
			check.Inconclusive, []string{"use a queue"}, nil},
		{"queue after a deletion", locks["guarded"], "--delete 1 --rounds 2 --clients 2",
			check.FencingNeeded, nil, []string{"Hint:"}},
		{"slots after a deletion", locks["slots"], "--delete 1 --clients 4",
			check.Fail, []string{"fixed names cannot rule out this race"}, []string{oneZnodeRace}},

		{"semaphore", adviceSample(t, "semaphore-fix"), "",
			check.Fail, []string{"when they are fewer than places"}, []string{"lowest sequence number"}},
		{"semaphore with its fix", adviceSample(t, "semaphore-fix", "len(leases) <=", "len([n for n in leases if n < my.lease_node]) <"), "",
			check.Pass, nil, []string{"Warning:"}},
		{"semaphore with unequal shares",
			adviceSample(t, "semaphore-fix", "places = 2\ndef share(my):\n    return 1", unequalShares, "<= places", "== 1"), "--clients 2",
			check.Fail, []string{"Cause:"}, []string{noCause, "Fix:"}},

		{"modes without settings", adviceSample(t, "rw-no-share"), "", check.Fail, []string{modesHint}, nil},
		{"modes without share", adviceSample(t, "rw-no-share", "def num", "places = 1000\n\ndef num"), "",
			check.Fail, []string{modesHint}, []string{"to return 1, or load"}},
		{"modes with their settings", adviceSample(t, "rw-no-share", "def num", "places = 1000\n\n"+readersShare), "--clients 2",
			check.Pass, nil, []string{"Hint:"}},

		{"lease with a reused version", adviceSample(t, "lease-version-reused"), "",
			check.Fail, []string{"The timestamp in /lock/lease", noCause}, []string{"TTL"}},
		{"lease that is taken over by a delete", adviceSample(t, "lease-deleted"), "",
			check.Fail, []string{"deleted /lock/lock, which belonged to", noCause}, []string{"Fix:"}},
		{"lease with a clock jump", adviceSample(t, "lease-kept"), "--clients 2 --clock-jump 1",
			check.Inconclusive, []string{"does not model clock jumps"}, []string{"for a proof"}},
		{"lease", adviceSample(t, "lease-kept"), "--clients 2", check.Inconclusive, []string{undecidable}, []string{"deadline()", "TTL"}},
		{"lease with a kept reading",
			adviceSample(t, "lease-kept", "    while True:\n", "    while True:\n        now = wall_clock()\n", "< wall_clock()", "< now"),
			"--clients 2", check.Inconclusive, []string{undecidable}, []string{"deadline()"}},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			args := append([]string{new(fixCase).save(t, test.recipe), "--runs", "1"}, strings.Fields(test.flags)...)
			out := string(runCheck(t, orOneCrash(args...)...))
			unwrapped := strings.Join(strings.Fields(out), " ")
			if !strings.HasPrefix(out, test.verdict.Label()) {
				t.Errorf("want the verdict %s, got\n%s", test.verdict.Label(), out)
			}
			for _, text := range test.want {
				if !strings.Contains(unwrapped, text) {
					t.Errorf("want %q in\n%s", text, out)
				}
			}
			for _, text := range test.unwanted {
				if strings.Contains(unwrapped, text) {
					t.Errorf("want no %q in\n%s", text, out)
				}
			}
		})
	}
}

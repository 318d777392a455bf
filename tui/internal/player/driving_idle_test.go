package player

import (
	"strings"
	"testing"

	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/playback"
	"lockstep/trace/fault"
)

func TestIdleRunPromptsOnce(t *testing.T) {
	defer i18n.Use(i18n.Language())()
	for _, language := range i18n.Languages() {
		i18n.Use(language)
		d := atFullQueue(t).press("f", "3", "c").stepToEnd()
		for range 2 {
			prompt := strings.ReplaceAll(d.m.format("idle.prompt"), " ", "")
			if n := strings.Count(strings.ReplaceAll(d.text(), " ", ""), prompt); n != 1 {
				t.Errorf("the prompt appears %d times:\n%s", n, d.screen())
			}
			d.press("right")
		}
	}
}

// afterRedisFaults lets A's key reach the replica, injects faults, and steps until the run is idle.
func afterRedisFaults(t *testing.T, faults string) *driver {
	d := openPicture(t, "redis-failover", 2).press("f", "w").stepToEnd()
	for text := range strings.SplitSeq(faults, ", ") {
		word, node, _ := strings.Cut(text, " ")
		kind, ok := fault.Parse(word)
		if !ok {
			t.Fatalf("unknown fault %q", word)
		}
		f := fault.Fault{Kind: kind, Node: node}
		rec := d.m.Recording()
		d.run(d.m.enterBranch(playback.Fault(rec, rec.Trace.Len(), f)))
		d.stepToEnd()
	}
	return d
}

func (d *driver) master() string {
	t := d.m.Recording().Trace
	return t.Name(view.Masters(t.Head())[0])
}

func TestIdleRunAnnouncesExactlyTheFailoversThatFollow(t *testing.T) {
	for faults, want := range map[string]string{
		"crash r1":                     "r2",
		"pause r1":                     "r2",
		"cut r1":                       "r2",
		"crash s1, crash r1":           "r2",
		"crash r2":                     "r1",
		"crash r2, crash r1":           "r1",
		"crash s1, crash s2, crash r1": "r1",
	} {
		t.Run(faults, func(t *testing.T) {
			d := afterRedisFaults(t, faults)
			isAhead := d.master() != want
			move, isDue := playback.AwaitFailover(d.m.Recording())
			if isDue != isAhead || strings.Contains(d.text(), "a failover is due") != isAhead {
				t.Fatalf("due = %v, want %v:\n%s", isDue, isAhead, d.screen())
			}
			if isDue {
				d.run(d.m.enterBranch(move))
			} else {
				d.press("f", "w")
			}
			if got := d.stepToEnd().master(); got != want {
				t.Errorf("the master is %s, want %s:\n%s", got, want, d.screen())
			}
		})
	}
}

func TestRightArrowReachesTheFailover(t *testing.T) {
	d := afterRedisFaults(t, "crash r1")
	d.expectSentences("a failover is due", "Press → to see it.").expectAbsent("idle")
	d.press("right", "right").expectSentences("r2 is promoted to master.")
	d.stepToEnd().press("right", "right").expect("The run is idle here.")
	if moves := moveNames(d.m.Recording()); len(moves) != 3 {
		t.Errorf("moves = %q, want only one after the crash", moves)
	}
}

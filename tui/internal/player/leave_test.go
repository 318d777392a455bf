package player

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

func TestLeavingDoesNotAskAboutBranchesThatHaveLinks(t *testing.T) {
	for _, keys := range [][]string{{"q"}, {"end", "enter"}} {
		if d := atFirstHolder(t).crashHolder().press(keys...); len(d.sent) != 1 {
			t.Errorf("%v sent %v:\n%s", keys, d.sent, d.screen())
		}
	}
}

func TestLeavingAsksBeforeLosingBranch(t *testing.T) {
	file := "lock: queue\nprocesses: 2\nscript: [start: all, until: c1 holds, say: Now., wait: 1s]\n"
	noise := rand.New(rand.NewPCG(1, 1)) // a link cannot compress it
	for range maxCommandLink / 4 {
		file += fmt.Sprintf("# %x\n", noise.Uint64())
	}
	s, err := scenarios.Parse("long.yaml", []byte(file))
	if err != nil {
		t.Fatal(err)
	}
	for key, leaves := range map[string]bool{"y": true, "enter": true, "q": true, "n": false, "esc": false} {
		d := openRecording(t, uitest.RecordScenario(t, s), Options{}).press("f", "c", "q").expect("no command can reopen")
		if d.press(key); (len(d.sent) == 1) != leaves {
			t.Errorf("%s sent %v", key, d.sent)
		}
	}
}

package player

import (
	"os"
	"strings"
	"testing"

	"lockstep/internal/repotest/uitest"
)

// openArguments opens the player as "lockstep play" does for a lesson, with any --set and --lock flags.
func openArguments(t *testing.T, arguments string) *driver {
	words := strings.Fields(arguments)
	var params []string
	var otherLock string
	for i := 1; i < len(words); i += 2 {
		if words[i] == "--lock" {
			otherLock = words[i+1]
		} else {
			params = append(params, strings.SplitN(words[i+1], "=", 2)...)
		}
	}
	rec := uitest.Record(t, words[0], params...)
	if otherLock != "" {
		var err error
		if rec, err = rec.WithOtherLock(t.Context(), otherLock, nil); err != nil {
			t.Fatal(err)
		}
	}
	return openPictureOf(t, rec, 1)
}

func TestKeysGiveTheEndingsOfLeases(t *testing.T) {
	table, err := os.ReadFile("testdata/lease-endings.tsv")
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range strings.Split(strings.TrimSpace(string(table)), "\n")[1:] {
		fields := strings.Split(row, "\t")
		arguments, typed, want, why := fields[0], fields[1], fields[2], fields[3]
		t.Run(arguments+" "+typed, func(t *testing.T) {
			d := openArguments(t, arguments).press(strings.Fields(typed)...).expect(summaryHeader)
			if f := d.m.Recording().Findings().Ending; f == nil || string(f.Kind) != want {
				t.Errorf("the ending is not %s, although %s. The moves are %v:\n%s", want, why, d.m.Recording().Moves, d.screen())
			}
		})
	}
}

func TestStepPastLeaseSaysWhyTheHolderIsStillThere(t *testing.T) {
	d := openArguments(t, "redis-lock").press("right", "right", "right", "f", "3", "t")
	d.stepToSentence("Nobody has told c1 to release").expect("Lockstep goes back")
	d.stepToEnd().press("G").expect("The lock kept working").expectMoves("jump clock c3 by 10s", "finish")
}

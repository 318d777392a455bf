package player

import (
	"testing"

	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
)

// A pictureWindow is a screen size, with the height of the picture in it.
type pictureWindow struct{ w, h, picture int }

func TestBoardHasASteadyPicture(t *testing.T) {
	d := answerOwnLock(t, unsortedQueue)
	d.m.look = uitest.PlainLook(false)
	stepThrough := func(size pictureWindow, below string) {
		d.m.SetSize(size.w, size.h)
		steady := teatest.SteadyPicture{Height: size.picture, Clients: []string{"c1", "c2", "c3"}}
		d.press("home")
		for range d.m.visibleVerdict().Board.Log {
			steady.Check(t, d.expect(below).screen())
			teatest.CheckLayout(t, d.screen())
			d.press("right")
		}
		steady.Check(t, d.press("h").screen())
	}
	stepThrough(pictureWindow{80, 30, 6}, "╭ the code")
	stepThrough(pictureWindow{200, 60, 0}, "\n\n╭ the code") // with spare rows
	stepThrough(pictureWindow{120, 36, 10}, "╭ the code")
	d.press("T").expectAbsent("╭ ZooKeeper").press("T")

	d.m.SetSize(80, 29)
	d.expectAbsent("╭ ZooKeeper").press("T")
	stepThrough(pictureWindow{80, 24, 10}, "╭ the run")
}

func TestPictureIsSteadyThroughAllReplays(t *testing.T) {
	tier.Slow(t)
	for item, clients := range map[string][]string{
		"write.own-lock": {"c1", "c2", "c3"},
		"write.harden":   {"c1", "c2", "c3"}, // only some of its replays have an account
	} {
		d := passExercise(t, item)
		d.m.look = uitest.PlainLook(false)
		replays := d.m.visibleVerdict().replays
		for _, size := range []pictureWindow{{60, 18, 6}, {80, 24, 10}, {120, 36, 10}} {
			d.m.SetSize(size.w, size.h)
			steady := teatest.SteadyPicture{Height: size.picture, Clients: clients}
			for range replays.all {
				d.press("home")
				for range replays.board.Run.Log {
					steady.Check(t, d.expect("continue the course").screen())
					d.press("right")
				}
				d.press("tab")
			}
		}
	}
}

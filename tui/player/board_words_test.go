package player

import (
	"testing"

	"lockstep/internal/exercise"
)

func TestBoardNeedsNoLegend(t *testing.T) {
	d, _ := openEditable(t, "crash-persistent")
	d.m.SetSize(80, 24)
	d.press("E")
	d.answer(d.m.Recording().Plan.Starter()).expectResult(exercise.Failed)
	d.expect(`got "lock-node", so the test is False`, "wait(departure)  (c3 is here too)").expectAbsent("c2+")
}

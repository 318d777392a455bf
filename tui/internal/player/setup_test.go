package player

import (
	"testing"

	"lockstep/internal/analysis/findings"
)

func TestSetUpOffersOtherLocks(t *testing.T) {
	d := atFullQueue(t).press("f", "1", "c").press("f", "end").click("persistent")
	if d.m.overlay != nil { // the first click only selects
		d.press("enter")
	}
	d.expect("with the lock persistent")
	if got := d.m.Recording().Findings().Ending.Kind; got != findings.Blocked {
		t.Errorf("ending = %s, want the crash of c1 to block the others", got)
	}
}

func TestSetUpOffersGrantedTimeout(t *testing.T) {
	atFullQueue(t).press("f", "end").expect("timeout 4 s", "jitter 1 ms").press("T").expect("timeout=4s").expectAbsent("requested")
}

package simulator

import "testing"

func TestFinishOpensTheSummary(t *testing.T) {
	const idle = "lesson=crash-ephemeral,move=152+do+pause+zk"
	a := send(t, new(Simulator), Request{Ask: "finish", Link: idle})
	if want := idle + ",move=165+do+finish"; a.Link != want {
		t.Fatalf("link = %q, error = %q; want %q", a.Link, a.Error, want)
	}
	if want := len(a.Steps) + 1; a.Step != want {
		t.Errorf("step = %d, want %d", a.Step, want)
	}
}

func TestFinishComesBeforeAnIdleHolderLosesItsLease(t *testing.T) {
	const idle = "lesson=redis-lock,edition=2,move=19+do+jump+clock+c3+by+10s"
	a := send(t, new(Simulator), Request{Ask: "finish", Link: idle})
	if want := idle + ",move=27+do+finish"; a.Link != want {
		t.Errorf("link = %q, error = %q; want %q", a.Link, a.Error, want)
	}
}

package fault

import "testing"

func TestTableIsConsistent(t *testing.T) {
	words, keys := map[string]bool{}, map[string]bool{}
	for _, kind := range Kinds() {
		spec := kind.Spec()
		if spec.Name == "" || words[spec.Name] || spec.Key == "" || keys[spec.Key] || len(spec.Effect) == 0 {
			t.Errorf("kind %d needs a unique word, a unique key and an effect: %+v", kind, spec)
		}
		words[spec.Name], keys[spec.Key] = true, true
		if kind.Timed() != (spec.Amount > 0) {
			t.Errorf("%v: Timed() = %v, but Amount = %v", kind, kind.Timed(), spec.Amount)
		}
	}
	for op := Kill; op <= ShiftClock; op <<= 1 {
		if int(op.Kind()) >= len(table) {
			t.Errorf("no fault consists of operation %b alone", op)
		}
	}
}

func TestPreconditions(t *testing.T) {
	states := []State{{}, {Started: true}, {Started: true, Paused: true}, {Started: true, Crashed: true}}
	for kind, want := range map[Kind][4]bool{
		Crash:     {false, true, true, false},
		Restart:   {false, false, false, true},
		Pause:     {false, true, false, false},
		Resume:    {false, false, true, false},
		Expire:    {false, true, true, true},
		JumpClock: {true, true, true, true},
	} {
		for i, state := range states {
			if err := kind.Check(state); (err == nil) != want[i] {
				t.Errorf("%v in state %+v: error = %v, want allowed = %v", kind, state, err, want[i])
			}
		}
	}
	var links State
	links.AddLink(true)
	if Cut.Check(links) == nil || Heal.Check(links) != nil {
		t.Error("a partitioned node must allow only heal")
	}
	links.AddLink(false)
	if Cut.Check(links) != nil || Heal.Check(links) != nil {
		t.Error("a partly partitioned node must allow both cut and heal")
	}
}

package sweep

// overholdRules cover the sentence that attributes an overlap to Lockstep's own wait.
var overholdRules = []rule{
	{holding, "cause", is("who", outlastsLease)},
	{holding, "cause", func(c claim) bool { return len(c.clients(did(c.incidents, overlaps))) > 1 }},
}

// outlastsLease reports whether a lease of a client has ended during a hold that it had not begun to release. A lease that
// is stored in the value of a key has no event of its own, so the loss of the key stands for its end.
func outlastsLease(f *fold, client string) bool {
	isHolding := false
	for _, i := range f.incidents {
		if i.who != client {
			continue
		}
		switch i.verb {
		case acquires:
			isHolding = true
		case releases, stepsBack, fails:
			isHolding = false
		case losesLease, losesKey:
			if isHolding {
				return true
			}
		}
	}
	return false
}

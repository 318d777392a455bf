package scenarios

// A script runs as a flat list of instructions, so its state is only a program counter and a few loop counters. This
// allows a run to stop and resume between any two steps.

// An instruction is a script step, or the jump at the end of a "repeat" step.
type instruction struct {
	step   *ScriptStep
	target int // index of the other end of a loop: the closing jump for a Repeat, and vice versa
}

// flatten appends the instructions for steps to code. At run time, a Repeat pushes its count, and the jump at its end
// decrements the count and loops.
func flatten(steps []ScriptStep, code []instruction) []instruction {
	for i := range steps {
		at := len(code)
		code = append(code, instruction{step: &steps[i]})
		if steps[i].Kind == Repeat {
			code = flatten(steps[i].Do, code)
			code[at].target = len(code)
			code = append(code, instruction{target: at})
		}
	}
	return code
}

package scenarios

import (
	"math"
	"slices"

	"lockstep/mistake"
	"lockstep/trace/fault"
)

// Mend is the task to mend the scenario's lock. It is empty if there is none.
type Mend struct {
	Ask     string             // what the lock should do
	Hints   []string           // each says more than the one before
	Breaks  map[fault.Kind]int // what may break, how often and anywhere, while the lock must hold
	Again   int                // how often who has failed begins again
	Default bool               // lockstep check also injects Breaks unless it is given a fault flag

	Requests int // so many may be made to get the lock; 0: any number
}

// breakable are the faults that a search can let happen at any step.
var breakable = []string{fault.Crash.String(), fault.Restart.String(), fault.Expire.String(), fault.DropRequest.String(), fault.DropReply.String()}

const mostHints = 3

func (b *binder) mend(n *node) Mend {
	fields, ok := b.fields(n, "an exercise", []string{"ask", "hints", "breaks", "again", "requests", "default"}, "ask", "hints")
	if !ok {
		return Mend{}
	}
	m := Mend{Ask: b.text(fields["ask"]), Breaks: map[fault.Kind]int{}}
	if hints := fields["hints"]; hints != nil {
		for _, item := range b.list(hints, "hints") {
			if len(m.Hints) == mostHints {
				b.wrong(item, "too many hints", "at most three")
				break
			}
			m.Hints = append(m.Hints, b.text(item))
		}
	}
	b.yes(fields["default"], &m.Default)
	b.int(fields["again"], 0, mostHints, &m.Again)
	b.int(fields["requests"], 1, math.MaxInt32, &m.Requests)
	if breaks := fields["breaks"]; breaks != nil && breaks.kind != mapping {
		b.wrong(breaks, breaks.String(), "a mapping of faults to counts, such as {crash: 1}")
	} else if breaks != nil {
		for _, f := range breaks.fields {
			times := 0
			b.int(f.value, 1, mostHints, &times)
			if kind, known := fault.Parse(f.key); known && slices.Contains(breakable, f.key) {
				m.Breaks[kind] = times
			} else {
				b.wrongAt(f.pos, "unsupported fault "+quote(f.key), mistake.Either(breakable))
			}
		}
	}
	return m
}

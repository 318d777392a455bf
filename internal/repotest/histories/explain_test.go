package histories

import "fmt"

// explain returns a finding that describes the events that violate a property.
func (h *History) explain(p Property) Violation {
	f := Violation{Property: p, Text: "porcupine found no linearization of the calls"}
	switch p {
	case MutualExclusion:
		h.explainOverlap(&f)
	case FIFOOrder:
		h.explainOrder(&f)
	case RegisterAtomic:
		h.explainRegister(&f)
	case NoLostUpdate:
		h.explainLostUpdate(&f)
	}
	return f
}

// holderName returns the name of the process that made an acquisition.
func (h *History) holderName(hold Hold) string { return h.Trace.Name(hold.Proc) }

// formatEvent formats an event's number and time.
func (h *History) formatEvent(event int) string {
	return fmt.Sprintf("event %d (%v s)", event, h.Trace.Cursor().At(event).At)
}

func (h *History) explainOverlap(f *Violation) {
	for j, later := range h.Holds {
		for _, earlier := range h.Holds[:j] {
			if earlier.Freed <= later.Acquired || later.SessionEnd <= later.Acquired {
				continue
			}
			f.Event = later.Acquired
			f.Text = fmt.Sprintf("%s acquired at %s although %s, which had acquired at %s, had not let go and its session lived",
				h.holderName(later), h.formatEvent(later.Acquired), h.holderName(earlier), h.formatEvent(earlier.Acquired))
			return
		}
	}
}

func (h *History) explainOrder(f *Violation) {
	var before *Hold
	for _, hold := range h.servedHolds() {
		if before != nil && hold.Number < before.Number {
			f.Event = before.Acquired
			f.Text = fmt.Sprintf("%s acquired with number %d at %s before %s, which had number %d and acquired at %s",
				h.holderName(*before), before.Number, h.formatEvent(before.Acquired), h.holderName(hold), hold.Number, h.formatEvent(hold.Acquired))
			return
		}
		before = &hold
	}
}

func (h *History) explainRegister(f *Violation) {
	var newest Access
	for _, a := range h.Accesses {
		if a.Return == never || a.Refused || a.Token == 0 {
			continue
		}
		if a.Token < newest.Token && a.Call > newest.Return {
			f.Event = a.Return
			f.Text = fmt.Sprintf("the register accepted token 0x%x of %s at %s although it had seen 0x%x, of %s, at %s",
				a.Token, h.Trace.Name(a.Proc), h.formatEvent(a.Return), newest.Token, h.Trace.Name(newest.Proc), h.formatEvent(newest.Return))
			return
		}
		if a.Token > newest.Token {
			newest = a
		}
	}
}

// explainLostUpdate looks for two increments that wrote the same value, or for one that decreased the value. It blames
// the increment whose session ended first. A pair that includes an unknown outcome is considered only if one of the two
// was stale; otherwise the unfinished write is assumed to have had no effect.
func (h *History) explainLostUpdate(f *Violation) {
	all := h.increments()
	for _, unknown := range []bool{false, true} {
		for j, second := range all {
			for _, first := range all[:j] {
				open := first.Return == never || second.Return == never
				if first.Value < second.Value || open != unknown {
					continue
				}
				other, culprit := first, second
				if h.staleSince(first) < h.staleSince(second) {
					other, culprit = second, first
				}
				if open && h.staleSince(culprit) == never {
					continue
				}
				h.describeLostUpdate(f, other, culprit)
				return
			}
		}
	}
}

// staleSince returns the number of the earliest event at which the process's session may have ended, if that event
// precedes the end of the increment's write. Otherwise it returns the constant never.
func (h *History) staleSince(i increment) int {
	if end, ok := h.sessionEnds[i.session]; ok && end < i.Done {
		return end
	}
	return never
}

// describeLostUpdate fills in f for two conflicting increments, blaming the one passed as culprit.
func (h *History) describeLostUpdate(f *Violation, other, culprit increment) {
	f.Event = culprit.Call
	if culprit.Return != never {
		f.Event = culprit.Return
	}
	f.Stale = h.staleSince(culprit) != never
	f.Text = h.describeIncrement(culprit)
	if f.Stale {
		f.Text += fmt.Sprintf(", though its session had ended at %s and it was no longer the holder", h.formatEvent(h.staleSince(culprit)))
	}
	f.Text += "; " + h.describeIncrement(other) + ": an increment is lost"
}

// describeIncrement describes the read and the write of an increment.
func (h *History) describeIncrement(i increment) string {
	text := fmt.Sprintf("%s read %d at %s and ", h.Trace.Name(i.Proc), i.read.Value, h.formatEvent(i.read.Return))
	if i.Return == never {
		return text + fmt.Sprintf("began to write %d at %s", i.Value, h.formatEvent(i.Call))
	}
	return text + fmt.Sprintf("wrote %d at %s", i.Value, h.formatEvent(i.Return))
}

package trace

import (
	"slices"
	"strings"

	"lockstep/internal/record/label"
)

// A hold on a multi-lock covers named resources, and only one process at a time may hold each. The events that request
// and release such a hold name its resources in their text. The trace copies them from there into the state of the
// process, so that the format of trace files need not change.

// heldResources has a line for each of a process's holds that covers resources, in order of acquisition. A line consists
// of the lock, a space and the list of resources. Like [Holds], it is a string so that it can be compared and copied.
type heldResources string

func (h heldResources) lines() []string { return slices.Collect(strings.Lines(string(h))) }

func resourceLine(lock, list string) string { return lock + " " + list + "\n" }

// withoutReleased returns h without the hold that a release names. In released traces, a job that unwinds after
// an error names no resources, and releases its latest hold.
func (h heldResources) withoutReleased(lock, list string) heldResources {
	lines := h.lines()
	for _, prefix := range []string{resourceLine(lock, list), lock + " "} {
		for i, line := range slices.Backward(lines) {
			if strings.HasPrefix(line, prefix) {
				return heldResources(strings.Join(slices.Delete(lines, i, i+1), ""))
			}
		}
	}
	return h
}

// resourcesAfter returns the resources of process n after the latest event changes its state from old to cur.
func (t *Trace) resourcesAfter(n Node, old, cur *Proc) heldResources {
	text := t.summary.lastReason
	if cur.Phase == Acquiring && old.Phase != Acquiring {
		t.summary.ensureProc(n).requestedResources = text
	}
	switch {
	case cur.Holds == "":
		return ""
	case len(cur.Holds) < len(old.Holds):
		return old.resources.withoutReleased(cur.LatestHold.Lock, text)
	case len(cur.Holds) == len(old.Holds):
		return old.resources
	}
	list := t.summary.Proc(n).requestedResources
	if list == "" || cur.LatestHold.Share == 0 { // a hold that takes all permits needs no resources to exclude others
		return old.resources
	}
	return old.resources + heldResources(resourceLine(cur.LatestHold.Lock, list))
}

// A contest is a resource that two processes hold at once.
type contest struct {
	resource string
	holders  []Node
}

// contests returns the contests between the holders among procs, which candidates lists in the order of interest.
func contests(procs []Proc, candidates []Node) (all []contest) {
	type resource struct{ lock, name string }
	var holderOf map[resource]Node
	for _, n := range candidates {
		p := &procs[n]
		if p.resources == "" {
			continue
		}
		if holderOf == nil {
			holderOf = map[resource]Node{}
		}
		for _, line := range p.resources.lines() {
			lock, list, _ := strings.Cut(strings.TrimSuffix(line, "\n"), " ")
			if !p.Holds.Contains(lock) { // procs is restricted to another lock
				continue
			}
			for _, name := range label.SplitResources(list) {
				if other, isHeld := holderOf[resource{lock, name}]; isHeld && other != n {
					all = append(all, contest{name, []Node{other, n}})
				}
				holderOf[resource{lock, name}] = n
			}
		}
	}
	return all
}

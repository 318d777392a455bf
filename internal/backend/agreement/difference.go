package agreement

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/service"
	"lockstep/trace"
)

// A message is a request, reply or notification in a client's transcript.
type message struct {
	text       string
	normalized string // text with the clients' names mapped to those of the simulated run
	timestamp  trace.Time
}

// A clientPair matches a client of the simulated run with one of the real run. If the lock guarantees an order, they
// have the same name. Otherwise clients are matched in order of acquisition.
type clientPair struct{ sim, real string }

func (p clientPair) String() string {
	if p.sim == p.real {
		return p.sim
	}
	return fmt.Sprintf("%s, which is %s in the real run,", p.sim, p.real)
}

// firstDifference describes the difference in the clients' messages that is earliest in simulated time or, if there is
// none, the first row that differs.
func (r *Report) firstDifference(inOrder bool, sim, real Side) string {
	pairs := r.pairClients(inOrder, sim, real)
	names := map[string]string{}
	for _, p := range pairs {
		names[p.real] = p.sim
	}
	s, e := transcripts(sim.Trace, nil), transcripts(real.Trace, names)
	pair, index := clientPair{}, -1
	var earliest trace.Time
	for _, p := range pairs {
		i := commonPrefix(s[p.sim], e[p.real])
		if i == len(s[p.sim]) && i == len(e[p.real]) {
			continue
		}
		if at := messageTime(s[p.sim], i); index < 0 || at < earliest {
			pair, index, earliest = p, i, at
		}
	}
	caveat := ""
	if !service.Of(r.Plan.Recipe.On).Sessions {
		caveat = ", apart from retries, renewals and the time left on leases"
	}
	if index < 0 {
		return "Every client exchanged the same messages in the same order" + caveat + ". " + r.describeFirstRow()
	}
	var b strings.Builder
	if index > 0 {
		last := s[pair.sim][index-1]
		fmt.Fprintf(&b, "%v exchanged the same messages up to %q (simulated at %v, real at %v)%s. ", pair, last.text,
			formatTime(last.timestamp), formatTime(e[pair.real][index-1].timestamp), caveat)
	}
	fmt.Fprintf(&b, "Next for %s: %s in the simulator, but %s on real servers.", pair.sim, describeMessage(s[pair.sim], index), describeMessage(e[pair.real], index))
	return b.String()
}

// describeFirstRow describes the first row whose values differ. The report must contain such a row.
func (r *Report) describeFirstRow() string {
	row := r.Rows[slices.IndexFunc(r.Rows, Row.differs)]
	text := fmt.Sprintf("The runs first differ in %q: %s simulated, %s real", strings.TrimSpace(row.What), row.Sim, row.Real)
	if row.Rule != "" {
		text += "; expected: " + row.Rule
	}
	return text + "."
}

// pairClients matches the clients of the two runs.
func (r *Report) pairClients(inOrder bool, sim, real Side) []clientPair {
	s, e := r.Plan.Processes, r.Plan.Processes
	if !inOrder {
		s, e = acquisitionOrder(sim.Result.Acquired, s), acquisitionOrder(real.Result.Acquired, e)
	}
	all := make([]clientPair, len(s))
	for i := range s {
		all[i] = clientPair{s[i], e[i]}
	}
	return all
}

// acquisitionOrder returns the clients in the order of their first acquisition, followed by those that never acquired
// the lock.
func acquisitionOrder(acquired, processes []string) []string {
	var all []string
	seen := map[string]bool{}
	for _, name := range slices.Concat(acquired, processes) {
		if !seen[name] {
			all = append(all, name)
		}
		seen[name] = true
	}
	return all
}

var wordPattern = regexp.MustCompile(`\w+`)

// transcripts returns the lock messages that each client sent and received, by client name. The map names, which may be
// nil, gives the replacement for each client name in the normalized text of a message. Renewals and retries are left out,
// because their number depends on timing.
func transcripts(t *trace.Trace, names map[string]string) map[string][]message {
	rename := func(w string) string { return cmp.Or(names[w], w) }
	all := map[string][]message{}
	narrator := story.Narrator{}
	for c := t.Cursor(); ; {
		e, ok := c.Next()
		if !ok {
			return all
		}
		sends, receives := e.Kind == trace.Send, e.Kind == trace.Recv
		isMessage := sends || receives
		if !isMessage || !e.Msg.Class.IsLockTraffic() || t.Nodes[e.Node].Role != trace.Process {
			continue
		}
		if phase := c.State().Procs[e.Node].Phase; isRenewal(&e.Msg, phase) || isRetry(&e.Msg, phase) {
			continue
		}
		name := t.Name(e.Node)
		text := narrator.Message(c, e)
		normalized := wordPattern.ReplaceAllStringFunc(text, rename)
		if reportsTimeLeft(&e.Msg) {
			normalized = fmt.Sprint(e.Msg.Op, " time left")
		}
		all[name] = append(all[name], message{text, normalized, e.At})
	}
}

// isRetry reports whether a message repeats a command to acquire the lock, or refuses such a repetition. The reply that
// grants the lock is neither.
func isRetry(m *trace.Msg, client trace.ProcPhase) bool {
	if !m.Again || client != trace.Acquiring {
		return false
	}
	return m.Class == trace.Request || m.Err == trace.Taken
}

// reportsTimeLeft reports whether a reply gives the rest of another client's lease, which is never the same in two runs.
func reportsTimeLeft(m *trace.Msg) bool {
	if m.Class != trace.Reply || m.Number <= 0 {
		return false
	}
	return m.Err == trace.Taken || m.Op == trace.Command("PTTL")
}

// commonPrefix returns the number of leading messages that both transcripts share.
func commonPrefix(a, b []message) int {
	i := 0
	for i < len(a) && i < len(b) && a[i].normalized == b[i].normalized {
		i++
	}
	return i
}

// messageTime returns the time of message i, or trace.Forever if there is no such message.
func messageTime(c []message, i int) trace.Time {
	if i < len(c) {
		return c[i].timestamp
	}
	return trace.Forever
}

func describeMessage(c []message, i int) string {
	if i >= len(c) {
		return "nothing"
	}
	return fmt.Sprintf("%q at %v", c[i].text, formatTime(c[i].timestamp))
}

func formatTime(t trace.Time) string { return t.String() + " s" }

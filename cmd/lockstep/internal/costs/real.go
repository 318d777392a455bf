package costs

import (
	"math"
	"slices"
	"strconv"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A Measurement holds what only a run on real servers adds to its cost.
type Measurement struct {
	Servers    []string `json:"servers,omitempty"`     // the versions that the servers report, such as "ZooKeeper 3.8.0"
	Bytes      int      `json:"bytes,omitempty"`       // total size of the messages; 0 if it is not measured
	ReleasesMS int64    `json:"releases_ms,omitempty"` // see [ReleasesMS]
	Simulated  *Cost    `json:"simulated,omitempty"`   // the same run in the simulator; nil if that failed
}

// minTimedClients is the smallest run that is timed. Below it, the machine's load matters as much as the lock.
const minTimedClients = 100

// ReleasesMS returns the time from a run's first release to its last, which leaves out the time that the clients take to
// connect. It returns 0 if the run is too small to time.
func ReleasesMS(clients int, landmarks []trace.Landmark) int64 {
	releases := slices.DeleteFunc(slices.Clone(landmarks), func(l trace.Landmark) bool { return l.Kind != trace.ReleasedMark })
	if clients < minTimedClients || len(releases) == 0 {
		return 0
	}
	return releases[len(releases)-1].At.Sub(releases[0].At).Milliseconds()
}

// matchesSimulator reports whether a real run has the counts of the simulated one.
func (c Cost) matchesSimulator() bool {
	return c.Real.Simulated != nil && slices.Equal(c.counts(), c.Real.Simulated.counts())
}

// isReal reports whether the runs used real servers. Either all of them do or none.
func (t *Table) isReal() bool { return t.Rows[0].Costs[0].Real != nil }

// runs returns the cost of every run in the table.
func (t *Table) runs() (all []Cost) {
	for _, r := range t.Rows {
		all = append(all, r.Costs...)
	}
	return all
}

func (t *Table) hasBytes() bool {
	return t.isReal() && !slices.ContainsFunc(t.runs(), func(c Cost) bool { return c.Real.Bytes == 0 })
}

func bytesFigure(costs []Cost) scenarios.Figure {
	figure := scenarios.Figure{Label: msg.T("heading.bytes")}
	for _, c := range costs {
		figure.Values = append(figure.Values, strconv.Itoa(c.Real.Bytes))
	}
	return figure
}

// bytesNote says what the bytes include. It is empty if the table has none.
func (t *Table) bytesNote() string {
	if !t.hasBytes() {
		return ""
	}
	return msg.T("counted.bytes")
}

// serversNote names the real servers, with each version formatted by quote. It is empty for simulated runs.
func (t *Table) serversNote(quote func(string) string) string {
	if !t.isReal() {
		return ""
	}
	var versions []string
	for _, c := range t.runs() {
		for _, version := range c.Real.Servers {
			if !slices.Contains(versions, quote(version)) {
				versions = append(versions, quote(version))
			}
		}
	}
	if versions == nil {
		return msg.T("real.unknown_version")
	}
	return msg.T("real.servers", "versions", i18n.List(versions))
}

// agreementNotes names the real servers, says how many runs match the simulator, and describes each that does not.
func (t *Table) agreementNotes(quote func(string) string) []string {
	if !t.isReal() {
		return nil
	}
	var differences []string
	for _, r := range t.Rows {
		for i, c := range r.Costs {
			if !c.matchesSimulator() {
				name := quote(t.Scenarios[i])
				run := r.either(name, msg.T("real.run", "lock", name, "n", r.N))
				differences = append(differences, i18n.WithLabel(run, c.Real.describeSimulated()))
			}
		}
	}
	total := len(t.runs())
	matches := total - len(differences)
	agreement := t.Rows[0].either(msg.N("real.matching_runs", matches, "total", total), msg.N("real.matching_rows", matches, "total", total))
	return append([]string{i18n.JoinSentences(t.serversNote(quote), agreement)}, differences...)
}

func (m *Measurement) describeSimulated() string {
	if m.Simulated == nil {
		return msg.T("real.simulator_failed")
	}
	return msg.T("real.simulated", "requests", m.Simulated.Requests, "events", m.Simulated.WatchEvents, "messages", m.Simulated.Messages)
}

// timeNotes gives the times of each row whose runs are all timed and can be compared.
func (t *Table) timeNotes(quote func(string) string) (sentences []string) {
	if !t.isReal() || t.incomparableRow() != nil {
		return nil
	}
	for _, r := range comparableRows(t.Rows) {
		if r.holdsDiffer() || slices.ContainsFunc(r.Costs, func(c Cost) bool { return c.Real.ReleasesMS == 0 }) {
			continue
		}
		var times []string
		for i, c := range r.Costs {
			times = append(times, msg.T("time.of", "lock", quote(t.Scenarios[i]), "seconds", roundedSeconds(c.Real.ReleasesMS)))
		}
		list := i18n.List(times)
		sentences = append(sentences, r.either(msg.T("time", "times", list), msg.T("time.size", "n", r.N, "times", list)))
	}
	if sentences == nil {
		return nil
	}
	return append(sentences, msg.T("time.caveat"))
}

// roundedSeconds formats a positive time with two significant digits, because the next run will differ by more than that.
func roundedSeconds(ms int64) string {
	unit := math.Pow10(max(0, len(strconv.FormatInt(ms, 10))-2))
	return strconv.FormatFloat(math.Round(float64(ms)/unit)*unit/1000, 'f', -1, 64)
}

package check

import "lockstep/internal/check/store"

// A peakCounter counts how often the server's state is larger than ever. Unlike a pileMeter, it is cheap enough for every state.
type peakCounter struct {
	largest, peaks int
}

// add reports whether the state is a new peak.
func (c *peakCounter) add(server *store.State) bool {
	if len(server.Key) <= c.largest {
		return false
	}
	c.largest = len(server.Key)
	c.peaks++
	return true
}

// maxLevelSteps is the number of steps without growth after which the server's state counts as bounded.
const maxLevelSteps = 200

// A pileMeter counts how often the records of each name reach a new largest size during one run.
type pileMeter struct {
	groups     map[string]*recordGroup // by name without numbers
	groupOf    map[string]*recordGroup // by full name; it saves matching each name at each step
	tallest    pile
	levelSteps int // steps since the tallest pile last grew
}

// A recordGroup holds the records whose names differ only in their numbers.
type recordGroup struct {
	pile
	records, bytes int // at the latest step
	mostBytes      int
}

func newPileMeter(records []store.Record) *pileMeter {
	m := &pileMeter{groups: map[string]*recordGroup{}, groupOf: map[string]*recordGroup{}}
	m.weigh(records)
	for _, g := range m.groups {
		g.mostBytes = g.bytes
	}
	return m
}

// measure takes the server's records after a step.
func (m *pileMeter) measure(records []store.Record) {
	m.weigh(records)
	m.levelSteps++
	for i := range records { // unlike the groups, the records have a fixed order
		g := m.group(&records[i])
		if g.bytes <= g.mostBytes {
			continue
		}
		g.mostBytes = g.bytes
		g.height++
		g.addsRecords = 2*g.records >= g.height // a record may be created and filled in separate steps
		if g.height > m.tallest.height {
			m.tallest = g.pile
			m.levelSteps = 0
		}
	}
}

func (m *pileMeter) isGrowing() bool { return m.levelSteps <= maxLevelSteps }

// weigh updates the current size of each group.
func (m *pileMeter) weigh(records []store.Record) {
	for _, g := range m.groups {
		g.records = 0
		g.bytes = 0
	}
	for i := range records {
		r := &records[i]
		g := m.group(r)
		g.records++
		g.bytes += len(r.Name) + len(r.Value)
	}
}

func (m *pileMeter) group(r *store.Record) *recordGroup {
	if g := m.groupOf[r.Subject]; g != nil {
		return g
	}
	subject := digitsPattern.ReplaceAllString(r.Subject, "N")
	if m.groups[subject] == nil {
		m.groups[subject] = &recordGroup{subject: subject}
	}
	m.groupOf[r.Subject] = m.groups[subject]
	return m.groups[subject]
}

package database

import (
	"fmt"
	"strings"
)

// Fingerprint returns an encoding of the state that affects later statements. Row IDs are replaced by their rank, so
// that deleting a row and inserting it again can restore an earlier fingerprint.
func (e *Engine) Fingerprint() string {
	f := &fingerprint{ranks: map[int64]int{}}
	all := e.rows
	for _, s := range e.sessions {
		all = all.merge(s.writes...)
		for _, point := range s.savepoints {
			all = all.merge(point.writes...)
		}
	}
	for _, r := range all {
		f.rank(r.id)
	}
	f.addRows(e.rows)
	f.add(e.queue, e.sequence)
	for _, s := range e.sessions {
		f.add("session", s.client, s.status, s.startTime, s.file)
		f.addLocks(s.advisory...)
		f.addTxState(s.txState)
		for _, point := range s.savepoints {
			f.add("savepoint", point.name)
			f.addTxState(point.txState)
		}
		if s.plan != nil {
			f.addStatement(&s.statement)
		}
	}
	return f.String()
}

type fingerprint struct {
	strings.Builder
	ranks map[int64]int
}

func (f *fingerprint) add(values ...any) { fmt.Fprintln(f, values...) }

func (f *fingerprint) rank(id int64) int {
	if f.ranks[id] == 0 {
		f.ranks[id] = len(f.ranks) + 1
	}
	return f.ranks[id]
}

func (f *fingerprint) addRows(rows []*row) {
	f.add(len(rows))
	for _, r := range rows {
		f.add(f.rank(r.id), literals(r.values))
	}
}

func (f *fingerprint) addLocks(requests ...lockRequest) {
	f.add(len(requests))
	for _, c := range requests {
		if c.kind == rowLock {
			c.id = int64(f.rank(c.id))
		}
		f.add(c)
	}
}

func (f *fingerprint) addTxState(w txState) {
	f.addRows(w.writes)
	f.addLocks(w.locks...)
	f.add(w.settings, w.sessionSettings, w.pendingSequence)
}

func (f *fingerprint) addStatement(s *statement) {
	f.add(s.Text, literals(s.Values), s.Options, // the request
		s.started, s.clock, // its times
		s.phase, s.limit, literals(s.advisoryResults), s.result.Changed, s.granted, s.fallbackReason()) // its progress
	f.addLocks(s.awaited)
	f.addTxState(s.initialState)
	f.addRows(s.snapshot)
	f.addRows(s.pendingRows)
	for _, r := range s.locked {
		f.add("locked", literals(r.values))
	}
	for _, id := range s.writtenIDs {
		f.add("touched", f.rank(id))
	}
	for _, values := range s.result.Rows {
		f.add("result", literals(values))
	}
}

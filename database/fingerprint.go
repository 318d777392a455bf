package database

import (
	"fmt"
	"strings"
)

// Fingerprint encodes everything that affects later statements. Row IDs are replaced by their rank, so that deleting
// and inserting a row leads back to an equal state.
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
	f.rows(e.rows)
	f.add(e.queue, e.sequence)
	for _, s := range e.sessions {
		f.add("session", s.client, s.status, s.began)
		f.claims(s.advisory...)
		f.work(s.work)
		for _, point := range s.savepoints {
			f.add("savepoint", point.name)
			f.work(point.work)
		}
		if s.plan != nil {
			f.statement(&s.statement)
		}
	}
	return f.String()
}

type fingerprint struct {
	strings.Builder
	ranks map[int64]int
}

func (f *fingerprint) add(facts ...any) { fmt.Fprintln(f, facts...) }

func (f *fingerprint) rank(id int64) int {
	if f.ranks[id] == 0 {
		f.ranks[id] = len(f.ranks) + 1
	}
	return f.ranks[id]
}

func (f *fingerprint) rows(rows []*row) {
	f.add(len(rows))
	for _, r := range rows {
		f.add(f.rank(r.id), literals(r.values))
	}
}

func (f *fingerprint) claims(claims ...claim) {
	f.add(len(claims))
	for _, c := range claims {
		if c.kind == rowLock {
			c.id = int64(f.rank(c.id))
		}
		f.add(c)
	}
}

func (f *fingerprint) work(w work) {
	f.rows(w.writes)
	f.claims(w.locks...)
	f.add(w.settings, w.lasting)
}

func (f *fingerprint) statement(s *statement) {
	f.add(s.Text, literals(s.Values), s.Options, s.started, s.clock, s.phase, s.limit, literals(s.returned), s.result.Changed, s.granted, s.dialect())
	f.claims(s.awaited)
	f.work(s.before)
	f.rows(s.snapshot)
	f.rows(s.todo)
	for _, r := range s.locked {
		f.add("locked", literals(r.values))
	}
	for _, id := range s.touched {
		f.add("touched", f.rank(id))
	}
	for _, values := range s.result.Rows {
		f.add("result", literals(values))
	}
}

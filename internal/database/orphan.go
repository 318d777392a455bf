package database

import "slices"

// By default, PostgreSQL does not notice that a connection has closed while its statement waits for a lock. The
// statement goes on when the lock becomes free, and commits unless it is part of an explicit transaction. Meanwhile its
// client may have reconnected. This file calls the session of such a statement an orphan.

// orphanStride is added to a client's ID, once or more, to form the ID of an orphan. It exceeds the ID of any client.
const orphanStride = 1 << 32

// ClientOf returns the client that started the statement of an orphan. Given the ID of a client, it returns that ID.
func ClientOf(id int64) int64 { return id % orphanStride }

// CanOrphan reports whether a client's statement is waiting for a lock, and could change the table after its connection
// has closed. No other statement can: a query changes nothing, and an explicit transaction is rolled back.
func (e *Engine) CanOrphan(client int64) bool {
	s := e.session(client)
	return s != nil && s.blocked() && s.status == txImplicit && s.plan.MayWrite()
}

// Orphan closes a client's connection, but leaves its statement waiting with its locks and its place in the queue. It
// returns the statement's new ID. [Engine.CanOrphan] must be true.
func (e *Engine) Orphan(client int64) int64 {
	id := client + orphanStride
	for e.session(id) != nil {
		id += orphanStride
	}
	i, _ := e.sessionIndex(client)
	s := e.sessions[i]
	e.sessions = slices.Delete(e.sessions, i, i+1)
	s.client = id
	i, _ = e.sessionIndex(id)
	e.sessions = slices.Insert(e.sessions, i, s)
	e.queue[slices.Index(e.queue, client)] = id
	return id
}

// ReadyOrphan returns the ID of an orphan that has been granted its lock, and whether there is one.
func (e *Engine) ReadyOrphan() (int64, bool) {
	for _, s := range e.sessions {
		if s.client >= orphanStride && !s.blocked() {
			return s.client, true
		}
	}
	return 0, false
}

// ResumeOrphan continues an orphan's statement until it is done or waits again. When it is done, the session ends.
func (e *Engine) ResumeOrphan(id, now int64) (step Step) {
	var written []string
	for e.Running(id) && !e.Blocked(id) {
		step = e.Resume(id, now)
		written = append(written, step.Written...)
	}
	if step.Err == nil {
		step.Written = written
	}
	if step.Done {
		e.Disconnect(id)
	}
	return step
}

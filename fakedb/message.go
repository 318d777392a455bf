package fakedb

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"lockstep/database"
	"lockstep/sim"
	"lockstep/trace"
)

// statement is what a client asks of the server.
type statement struct {
	database.Statement
	id    int // unique within a process
	verb  string
	again bool   // it only repeats an earlier one
	row   string // that it is about
	aim   trace.Aim
}

// isToken reports whether a value tells whose a lock is.
func isToken(v any) bool {
	text, ok := v.(string)
	return ok && strings.Contains(text, "#")
}

var where = regexp.MustCompile(`(?i) where `)

// newStatement sees from a statement what it does for a lock. Who writes its own token takes the lock, and who only compares with it
// gives the lock back, or makes it last longer. What names no row is about the one before.
func newStatement(s database.Statement, id int, again bool, before string) *statement {
	text, values := s.Text, s.Values
	m := &statement{Statement: s, id: id, verb: database.Verb(text), again: again, row: before}
	for _, v := range values {
		if name, ok := v.(string); ok && !isToken(v) {
			m.row = name
			break
		}
	}
	switch m.verb {
	case "INSERT":
		m.aim = trace.Take
	case "UPDATE":
		m.aim = trace.Free
		written := where.Split(database.Plain(text, values...), 2)[0]
		if slices.ContainsFunc(values, func(v any) bool { return isToken(v) && strings.Contains(written, database.Literal(v)) }) {
			m.aim = trace.Take
		} else if strings.Contains(strings.ToUpper(written), "NOW()") {
			m.aim = trace.Renew
		}
	case "DELETE", "COMMIT", "END", "ROLLBACK":
		m.aim = trace.Free
	default:
		if trace.Command(m.verb) == trace.Other {
			m.aim = trace.Plain
		}
	}
	return m
}

func (m *statement) Tag() trace.Tag {
	return trace.Tag{Class: trace.Request, Op: trace.Command(m.verb), Again: m.again}
}

func (m *statement) Describe() trace.Msg {
	t := m.Tag()
	return trace.Msg{Class: t.Class, Op: t.Op, Aim: m.aim, Again: t.Again, Path: m.row, Text: m.String()}
}

// String is the statement with its values. If it begins with a comment, that is its title, and stands there instead.
func (m *statement) String() string {
	comment, titled := strings.CutPrefix(strings.TrimSpace(m.Text), "--")
	if !titled {
		return database.Plain(m.Text, m.Values...)
	}
	title, _, _ := strings.Cut(comment, "\n")
	text := m.verb + " " + strconv.Quote(strings.TrimSpace(title))
	for _, v := range m.Values {
		text += " " + database.Literal(v)
	}
	return text
}

func (m *statement) Fingerprint(h *sim.Hash) {
	h.String(m.Text)
	h.Bool(m.NoWait)
	for _, v := range m.Values {
		h.String(database.Literal(v))
	}
}

// answer is what comes of a statement.
type answer struct {
	to      *statement
	result  database.Result
	err     error
	lives   int64 // the row's remaining lease in milliseconds, or -1 if it has none
	expired bool  // a timeout ended the wait, so another attempt is a routine retry
}

func (m *answer) Tag() trace.Tag {
	t := m.to.Tag()
	t.Class, t.Failed = trace.Reply, m.fails() != ""
	return t
}

// fails is why the statement has done nothing for the lock.
func (m *answer) fails() string {
	nothing := m.result.Columns == nil && m.result.Changed == 0 || m.result.Columns != nil && len(m.result.Rows) == 0
	switch {
	case errors.Is(m.err, database.ErrBusy) && database.Counts(m.to.verb):
		return trace.Taken
	case m.err != nil:
		return "error"
	case nothing && database.Counts(m.to.verb):
		return m.to.aim.Refused()
	}
	return ""
}

func (m *answer) Describe() trace.Msg {
	t := m.Tag()
	return trace.Msg{Class: t.Class, Op: t.Op, Aim: m.to.aim, Again: t.Again, Path: m.to.row, Text: m.String(), Number: m.lives, Err: m.fails()}
}

func (m *answer) String() string {
	switch {
	case m.err != nil:
		return m.err.Error()
	case m.result.Columns != nil && len(m.result.Rows) == 0:
		return "no row"
	case m.result.Columns != nil:
		return cmp.Or(strings.Trim(fmt.Sprint(m.result.Rows), "[]"), "done") // a void function returns an empty string
	case m.result.RolledBack:
		return "ROLLBACK"
	case m.result.Changed == 0:
		return "done"
	case m.result.Changed == 1:
		return "1 row"
	}
	return fmt.Sprintf("%d rows", m.result.Changed)
}

func (m *answer) Fingerprint(h *sim.Hash) { h.String(m.String()) }

package fakedb

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/database"
	"lockstep/internal/database/sqlclient"
	"lockstep/trace"
)

// statement is a client's request to run a SQL statement.
type statement struct {
	database.Statement
	id       int // unique within a process
	verb     string
	repeated bool   // the statement is a retry or a periodic repeat of an earlier one
	row      string // name of the row that the statement concerns
	purpose  trace.Purpose
}

// isToken reports whether v looks like an owner token returned by a recipe's unique() function.
func isToken(v any) bool {
	text, ok := v.(string)
	return ok && strings.Contains(text, "#")
}

var wherePattern = regexp.MustCompile(`(?i) where `)

// newStatement returns the request for s, and infers its effect on the lock. An INSERT acquires the lock, and a DELETE
// or the end of a transaction releases it. An UPDATE acquires the lock if it writes a token, renews it if it writes a
// value based on now(), and otherwise releases it. The row is taken to be the first string value that is not a token,
// or else previousRow.
func newStatement(s database.Statement, id int, repeated bool, previousRow string) *statement {
	text, values := s.Text, s.Values
	m := &statement{Statement: s, id: id, verb: database.Verb(text), repeated: repeated, row: previousRow}
	for _, v := range values {
		if name, ok := v.(string); ok && !isToken(v) {
			m.row = name
			break
		}
	}
	switch m.verb {
	case "INSERT":
		m.purpose = trace.Take
	case "UPDATE":
		m.purpose = trace.Free
		written := wherePattern.Split(database.OneLine(text, values...), 2)[0]
		if slices.ContainsFunc(values, func(v any) bool { return isToken(v) && strings.Contains(written, database.Literal(v)) }) {
			m.purpose = trace.Take
		} else if strings.Contains(strings.ToUpper(written), "NOW()") {
			m.purpose = trace.Renew
		}
	case "DELETE", "COMMIT", "END", "ROLLBACK":
		m.purpose = trace.Free
	default:
		if trace.Command(m.verb) == trace.Other {
			m.purpose = trace.Plain
		}
	}
	return m
}

func (m *statement) Tag() trace.Tag {
	return trace.Tag{Class: trace.Request, Op: trace.Command(m.verb), Again: m.repeated}
}

func (m *statement) Describe() trace.Msg {
	t := m.Tag()
	return trace.Msg{Class: t.Class, Op: t.Op, Purpose: m.purpose, Again: t.Again, Path: m.row, Text: m.String()}
}

// String returns the statement with its values inlined. If the statement begins with a comment, String instead returns
// the verb, the quoted comment and the values.
func (m *statement) String() string {
	comment, titled := strings.CutPrefix(strings.TrimSpace(m.Text), "--")
	if !titled {
		return database.OneLine(m.Text, m.Values...)
	}
	title, _, _ := strings.Cut(comment, "\n")
	var text strings.Builder
	text.WriteString(m.verb + " " + strconv.Quote(strings.TrimSpace(title)))
	for _, v := range m.Values {
		text.WriteString(" " + database.Literal(v))
	}
	return text.String()
}

// response is the server's reply to a statement.
type response struct {
	request  *statement
	result   sqlclient.Result
	err      error
	ttl      int64 // the row's remaining lease in milliseconds, or -1 if it has none
	timedOut bool  // a timeout ended the wait, so another attempt is a routine retry
}

func (m *response) Tag() trace.Tag {
	t := m.request.Tag()
	t.Class, t.Failed = trace.Reply, m.failure() != ""
	return t
}

// failure returns the error label for the trace if the statement failed or was a write that changed no rows. Otherwise
// it returns "".
func (m *response) failure() string {
	noRows := m.result.Columns == nil && m.result.Changed == 0 || m.result.Columns != nil && len(m.result.Rows) == 0
	switch {
	case errors.Is(m.err, database.ErrBusy) && database.ReturnsRowCount(m.request.verb):
		return trace.Taken
	case m.err != nil:
		return "error"
	case noRows && database.ReturnsRowCount(m.request.verb):
		return m.request.purpose.RefusalReason()
	}
	return ""
}

func (m *response) Describe() trace.Msg {
	t := m.Tag()
	return trace.Msg{Class: t.Class, Op: t.Op, Purpose: m.request.purpose, Again: t.Again, Path: m.request.row, Text: m.String(), Number: m.ttl, Err: m.failure()}
}

func (m *response) String() string {
	switch {
	case m.err != nil:
		return m.err.Error()
	case m.result.Columns != nil && len(m.result.Rows) == 0:
		return "no row"
	case m.result.Columns != nil:
		return cmp.Or(strings.ReplaceAll(strings.Trim(fmt.Sprint(m.result.Rows), "[]"), "<nil>", "NULL"), "done") // a void function returns an empty string
	case m.result.RolledBack:
		return "ROLLBACK"
	case m.result.Changed == 0:
		return "done"
	case m.result.Changed == 1:
		return "1 row"
	}
	return fmt.Sprintf("%d rows", m.result.Changed)
}

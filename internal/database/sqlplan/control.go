package sqlplan

import (
	"math"
	"slices"
	"strings"
)

// Mode is one of PostgreSQL's table lock modes. Rows and advisory locks use only Share and Exclusive.
type Mode uint8

const (
	NoLock Mode = iota
	AccessShare
	RowShare
	RowExclusive
	ShareUpdateExclusive
	Share
	ShareRowExclusive
	Exclusive
	AccessExclusive
)

// modes holds the name of each mode and its row of PostgreSQL's conflict matrix, in which X marks a conflict.
var modes = [...]struct{ name, conflicts string }{
	{"", "........."},
	{"ACCESS SHARE", "........X"},
	{"ROW SHARE", ".......XX"},
	{"ROW EXCLUSIVE", ".....XXXX"},
	{"SHARE UPDATE EXCLUSIVE", "....XXXXX"},
	{"SHARE", "...XX.XXX"},
	{"SHARE ROW EXCLUSIVE", "...XXXXXX"},
	{"EXCLUSIVE", "..XXXXXXX"},
	{"ACCESS EXCLUSIVE", ".XXXXXXXX"},
}

func (m Mode) String() string { return modes[m].name }

// Conflicts reports whether two sessions cannot hold a lock in these modes at the same time.
func (m Mode) Conflicts(other Mode) bool { return modes[m].conflicts[other] == 'X' }

const readCommitted = "ISOLATION LEVEL READ COMMITTED|UNCOMMITTED"

// planControl plans a statement that SQLite does not evaluate: transaction control, LOCK TABLE, SET or RESET.
func (p *Plan) planControl(q Query, t *Table) error {
	verb, usage := q[0], strings.ToUpper(q[0].text)
	last := len(q) - 1
	endsWithName := q.get(last-1).is("TRANSACTION") && q[last].isName() && !q[last].is("DEFERRABLE|TO")
	if verb.is("BEGIN|COMMIT|END|ROLLBACK") && endsWithName {
		q = q[:last] // SQLite ignores the name of a transaction
	}
	switch {
	case q.take("BEGIN"), q.take("START TRANSACTION"):
		p.Kind, usage = Begin, "BEGIN"
		if q.take("IMMEDIATE") {
			p.TableLock = Exclusive
		} else if q.take("EXCLUSIVE") {
			p.TableLock = AccessExclusive
		}
		for q.take("DEFERRED|TRANSACTION|WORK|,") || q.take(readCommitted) || q.take("READ WRITE") {
		}
	case q.take("COMMIT|END"):
		p.Kind = Commit
		q.take("TRANSACTION|WORK")
	case q.take("ROLLBACK|ABORT"):
		p.Kind = Rollback
		q.take("TRANSACTION|WORK")
		if q.take("TO") {
			return p.planSavepoint(RollbackTo, q)
		}
	case q.take("SAVEPOINT"):
		return p.planSavepoint(Savepoint, q)
	case q.take("RELEASE"):
		return p.planSavepoint(Release, q)
	case q.take("LOCK"):
		p.Kind, usage = LockTable, "LOCK TABLE name IN EXCLUSIVE MODE"
		p.TableLock = AccessExclusive // the default mode
		q.take("TABLE")
		q.take("ONLY")
		q.take("public .")
		if err := t.checkName(q.get(0)); err != nil {
			return err
		}
		q = q[1:]
		for m := AccessShare; m <= AccessExclusive; m++ {
			if q.take("IN " + m.String() + " MODE") {
				p.TableLock = m
			}
		}
		p.NoWait = q.take("NOWAIT")
	case q.take("SET TRANSACTION " + readCommitted), q.take("SET SESSION TRANSACTION " + readCommitted),
		q.take("SET SESSION CHARACTERISTICS AS TRANSACTION " + readCommitted):
		p.Kind = Set
	case q.take("SET"):
		return p.planSet(q)
	case q.take("RESET"):
		return p.planSet(slices.Concat(q, sql("TO"), sql("DEFAULT")))
	default:
		return NewSyntaxError(verb.offset, verb.text)
	}
	if len(q) > 0 {
		return q[0].unsupported(verb.text+" … "+q.String(), "write "+usage)
	}
	return nil
}

func (p *Plan) planSavepoint(kind Kind, q Query) error {
	q.take("SAVEPOINT")
	if len(q) != 1 || !q[0].isName() {
		return &Error{Offset: q.get(0).offset, Message: "expected the name of a savepoint"}
	}
	p.Kind, p.Name = kind, q[0].unquoted()
	if q[0].kind == word {
		p.Name = strings.ToLower(p.Name)
	}
	return nil
}

// The settings that SET can change.
const (
	LockTimeout      = "lock_timeout"
	StatementTimeout = "statement_timeout"
)

func (p *Plan) planSet(q Query) error {
	q.take("SESSION")
	p.Kind, p.Local = Set, q.take("LOCAL")
	name := q.get(0)
	p.Name = strings.ToLower(name.text)
	switch {
	case name.is("autocommit"):
		return name.unsupported("SET autocommit", "use BEGIN and COMMIT")
	case !q.take(LockTimeout + "|" + StatementTimeout + " =|TO"):
		return name.unsupported("SET "+name.text, "only lock_timeout and statement_timeout can be set")
	case len(q) == 1 && q[0].is("DEFAULT"):
		return nil
	}
	ms, _ := parseInterval(q.get(0).unquoted(), "ms")
	timeout, ok := ms.(int64)
	p.Timeout = timeout
	if !ok || len(q) != 1 || timeout < 0 || timeout > math.MaxInt32 {
		return name.unsupported("this value of "+p.Name, "write a literal such as 500 or '2s'")
	}
	return nil
}

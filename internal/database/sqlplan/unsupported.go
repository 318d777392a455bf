package sqlplan

import (
	"regexp"
	"slices"
	"strings"
)

// An unsupportedSyntax describes valid PostgreSQL or MySQL syntax that Lockstep does not support. If feature is empty,
// the error quotes the matching tokens instead.
type unsupportedSyntax struct{ pattern, feature, alternative string }

const (
	catalogAdvice           = "use SELECT pg_try_advisory_lock(key), or keep track of the lock in my"
	intervalAdvice          = "write now() + interval '30 seconds'"
	nowAdvice               = "use now() or extract(epoch from now())"
	plainTypesAdvice        = "use text, number, boolean and timestamp columns"
	proceduralAdvice        = "write the logic in the recipe, with one sql() call for each statement"
	separateStatementAdvice = "run it as a statement of its own, inside BEGIN and COMMIT"
	starlarkAdvice          = "compute the value in the recipe and pass it with ?"
	statementAdvice         = "use SELECT, INSERT, UPDATE, DELETE, LOCK TABLE or transaction control"
)

// unsupportedStatements lists the patterns that are rejected at the start of a statement.
var unsupportedStatements = []unsupportedSyntax{
	{"CREATE|ALTER|DROP", "", `declare the table and its keys with table = "locks (name TEXT PRIMARY KEY, owner TEXT)"`},
	{"TRUNCATE", "", "use DELETE FROM"},
	{"MERGE", "", "use INSERT … ON CONFLICT (name) DO UPDATE"},
	{"LISTEN|NOTIFY|UNLISTEN", "", "poll with pause(ms), or wait in SELECT pg_advisory_lock(key)"},
	{"LOCK|UNLOCK TABLES", "", "use BEGIN, LOCK TABLE name IN EXCLUSIVE MODE and COMMIT"},
	{"DISCARD", "", "use SELECT pg_advisory_unlock_all()"},
	{"DO|CALL|PERFORM|DECLARE|FETCH|CLOSE|PREPARE|EXECUTE|DEALLOCATE", "", proceduralAdvice},
	{"SHOW|EXPLAIN|DESCRIBE|TABLE", "", statementAdvice},
	{"ANALYZE|VACUUM|REINDEX|CHECKPOINT|REFRESH|FLUSH", "", statementAdvice},
	{"COPY|GRANT|REVOKE|COMMENT|USE|XA|KILL|PRAGMA|ATTACH|DETACH", "", statementAdvice},
	{"()", "a statement in parentheses", "remove the parentheses"},
	{"INSERT IGNORE", "", "use INSERT … ON CONFLICT DO NOTHING"},
	{"INSERT|REPLACE INTO _ SET", "INSERT … SET", "use INSERT … VALUES"},
	{"UPDATE OR|IGNORE", "", "use a plain UPDATE and catch unique_violation"},
}

// unsupportedClauses lists the patterns that are rejected anywhere.
var unsupportedClauses = []unsupportedSyntax{
	{";", "more than one statement in a call", "call sql() once for each statement"},
	{"ISOLATION LEVEL SERIALIZABLE|REPEATABLE", "an isolation level above READ COMMITTED", "use SELECT … FOR UPDATE or LOCK TABLE"},
	{"ON DUPLICATE KEY UPDATE", "", "use ON CONFLICT (name) DO UPDATE SET"},
	{"ON CONFLICT ON CONSTRAINT", "", "list the columns, as in ON CONFLICT (name)"},
	{"LOCK IN SHARE MODE", "", "use FOR SHARE"},
	{"FOR KEY SHARE", "", "use FOR SHARE"},
	{"FETCH FIRST|NEXT", "", "use LIMIT"},
	{"LIMIT ALL|NULL", "", "leave out the LIMIT"},
	{"DISTINCT ON", "", "use GROUP BY, or ORDER BY with LIMIT 1"},
	{"FROM DUAL", "", "leave out the FROM clause"},
	{"SELECT FROM|WHERE", "a SELECT without columns", "write SELECT 1"},
	{"IS UNKNOWN", "", "use IS NULL"},
	{"IS NOT UNKNOWN", "", "use IS NOT NULL"},
	{"() OVERLAPS ()", "OVERLAPS", "compare the start and end times with <"},
	{"FROM|JOIN () AS _ ()", "a table alias with column names", "write WITH name (column) AS (…)"},
	{"LATERAL", "", "use a subquery in WHERE"},
	{"=|<>|!=|<|>|<=|>= ANY|ALL|SOME ()", "a comparison with ANY or ALL", "use IN (…), min() or max()"},
	{"ARRAY|[", "an array", "use one row for each element, or IN (…)"},
	{"->|->>|@>|<@|&&|#|^|@|$|:=", "", starlarkAdvice},
	{"DIV|MOD|XOR", "", "use /, % or <>"},
	{"generate_series|unnest", "", "list the rows with VALUES"},
	{"<=>", "", "use IS NOT DISTINCT FROM"},
	{"ILIKE|RLIKE|REGEXP|SIMILAR|~|!~ _", "this kind of pattern matching", "use LIKE, with lower() if needed"},
	{"<text> <text>", "a string in several parts", "join the parts with ||"},
	{"COLLATE", "", "use lower()"},
	{"E|X|B|N <text>", "a string with a prefix", "pass the value with ?"},
	{"DATE|TIME <text>", "a date or time literal", nowAdvice},
	{"CURRENT_DATE|CURRENT_TIME|LOCALTIME|UTC_TIMESTAMP", "", nowAdvice},
	{"CURRENT_USER|SESSION_USER", "", "pass my.name with ?"},
	{"ctid|xmin|xmax", "", "use the primary key or a version column"},
	{"pg_locks|pg_stat_activity|information_schema|performance_schema", "", catalogAdvice},
}

// unsupportedDefinitions lists the patterns that are rejected in a table definition.
var unsupportedDefinitions = []unsupportedSyntax{
	{"REFERENCES", "a foreign key", "leave it out, since a recipe has only one table"},
	{"EXCLUDE USING|()", "an exclusion constraint", "use UNIQUE"},
	{"DEFERRABLE", "", "use an immediate constraint"},
	{"NULLS NOT DISTINCT", "", "make the column NOT NULL"},
	{"AS ()", "a generated column", "set the column in each statement"},
	{"IDENTITY ()", "an identity column with options", "use BIGSERIAL"},
	{"ON UPDATE", "", "set the column in each UPDATE"},
	{"ON CONFLICT", "a constraint with ON CONFLICT", "add ON CONFLICT to each INSERT"},
	{"UNIQUE KEY|INDEX", "", "write UNIQUE (column)"},
}

func rejectAt(q Query, i int, rules []unsupportedSyntax) error {
	for _, r := range rules {
		if n := q.match(i, r.pattern); n > 0 {
			if r.feature == "" {
				r.feature = q[i : i+n].String()
			}
			return q[i].unsupported(r.feature, r.alternative)
		}
	}
	return nil
}

var clockFunction = regexp.MustCompile(`(?i)\b(now|(clock|statement|transaction|current)_timestamp|localtimestamp)\b`)

func rejectAnywhere(q Query, rules ...unsupportedSyntax) error {
	rules = slices.Concat(rules, unsupportedClauses)
	for q, i := range q.all {
		if err := rejectAt(q, i, rules); err != nil {
			return err
		}
		switch t := q[i]; {
		case t.inner.get(0).is("INSERT|UPDATE|DELETE"):
			return t.inner[0].unsupported(t.inner[0].text+" inside WITH", separateStatementAdvice)
		case t.is("CHECK") && clockFunction.MatchString(q.get(i+1).inner.String()):
			return t.unsupported("a CHECK that reads the clock", "test the time in WHERE")
		case t.is("round") && q.get(i+1).inner.has(", -"):
			return t.unsupported("round() with negative digits", "divide before rounding")
		case t.is("OFFSET") && !q[:i].has("LIMIT"):
			return t.unsupported("OFFSET without a preceding LIMIT", "write LIMIT 100 OFFSET 1")
		case t.is("substring|trim") && q.get(i+1).inner.has("FROM|FOR"):
			return t.unsupported(t.text+"(… FROM …)", "separate the arguments with commas")
		case q.match(i, "FROM|JOIN|INTO|UPDATE _ .") > 0 && !q[i+1].is("public|pg_catalog") && !q.get(i-1).is("DISTINCT|epoch"):
			return q[i+1].unsupported("the schema "+q[i+1].text, "write the table's name without a schema")
		case q.get(i+1).kind == group && functionAdvice(t) != "":
			return UnknownFunction(t.offset, t.text)
		}
	}
	return nil
}

func functionAdvice(name token) string {
	switch {
	case name.is("get_lock|is_free_lock|is_used_lock"):
		return "use pg_advisory_lock(hashtext(?)) or pg_try_advisory_lock(hashtext(?))"
	case name.is("release_lock|release_all_locks"):
		return "use pg_advisory_unlock(hashtext(?)) or pg_advisory_unlock_all()"
	case name.is("date_add|date_sub|adddate|addtime|timestampadd"):
		return intervalAdvice
	case name.is("timestampdiff|timediff|age"):
		return "subtract the timestamps, as in now() - locked_at > interval '30 seconds'"
	case name.is("unix_timestamp|sysdate|date_part|date_trunc|timeofday|julianday|unixepoch|strftime"):
		return nowAdvice
	case name.is("pg_sleep|sleep"):
		return "use pause(ms)"
	case name.is("random|rand|uuid|gen_random_uuid|uuid_generate_v4|pg_backend_pid|connection_id"):
		return "pass unique() with ?"
	case name.is("nextval|currval|lastval|last_insert_id|last_insert_rowid|txid_current|pg_current_xact_id"):
		return "use a BIGSERIAL or version column with RETURNING"
	case name.is("set_config"):
		return "use SET lock_timeout = '1s'"
	case name.is("md5|crc32|hashtextextended"):
		return "use hashtext()"
	case name.is("position|overlay|left|right|convert|to_char"):
		return starlarkAdvice
	}
	return ""
}

// UnknownFunction returns the error for a call of an unsupported function at the given byte offset.
func UnknownFunction(at int, name string) *Error {
	e := &Error{Offset: at, Message: name + "()", Alternative: functionAdvice(token{kind: word, text: name})}
	switch lower := strings.ToLower(name); {
	case e.Alternative != "":
	case strings.Contains(lower, "lock"):
		e.Alternative = "use pg_advisory_lock, pg_try_advisory_lock, pg_advisory_xact_lock or pg_advisory_unlock"
	case strings.Contains(lower, "time") || strings.Contains(lower, "date"):
		e.Alternative = nowAdvice
	default:
		e.Alternative = starlarkAdvice
	}
	return e
}

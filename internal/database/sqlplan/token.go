// Package sqlplan splits a PostgreSQL statement into queries that SQLite can evaluate, and determines the locks that it
// needs.
//
// It is not a SQL parser. It finds clauses by their keywords, rewrites the expressions that SQLite would read
// differently, and rejects what the model in package database does not cover. SQLite checks the rest of the syntax.
package sqlplan

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Error describes why a statement cannot run.
type Error struct {
	Offset      int    // byte offset of the error in the statement
	Message     string // description of the error, or name of the unsupported feature
	Alternative string // for an unsupported feature, the nearest alternative
	Invalid     bool   // PostgreSQL would reject the statement too
	Misread     bool   // SQLite would accept the statement but misinterpret it, such as reading '1 month' as 1
}

func (e *Error) Error() string {
	if e.Alternative == "" {
		return e.Message
	}
	return e.Message + " is unsupported in Lockstep; " + e.Alternative
}

// NewSyntaxError returns the error for a token that neither this package nor SQLite understands.
func NewSyntaxError(at int, near string) *Error {
	return &Error{Offset: at, Message: fmt.Sprintf("near %q: the syntax is either wrong or unsupported in Lockstep", near)}
}

type tokenKind uint8

// The constants from space to symbol have the same values as the corresponding capture groups of tokenPattern.
const (
	none tokenKind = iota
	space
	text
	quoted
	number
	parameter
	word
	symbol
	group // tokens in parentheses
)

// Each of these patterns matches one kind of token. None may contain a capture group.
const (
	spacePattern     = `\s+|--[^\n]*|/\*.*?\*/`
	textPattern      = `(?:'[^']*')+`
	quotedPattern    = `(?:"[^"]*")+|` + "`[^`]*`"
	numberPattern    = `0[xX][[:xdigit:]]+|(?:\d[\d_]*\.?\d*|\.\d+)(?:[eE][-+]?\d+)?`
	parameterPattern = `\?\d*|\$\w+|[:@][A-Za-z_]\w*|%s\b|%\(\w+\)s`
	wordPattern      = `[\pL_][\pL\w$]*`
	symbolPattern    = `/\*|<=>|->>?|::|:=|=>|[<>!=]=|<>|<<|>>|\|\||&&|@>|<@|!~|.`
)

var tokenPattern = regexp.MustCompile(fmt.Sprintf(`(?s)^(?:(%s)|(%s)|(%s)|(%s)|(%s)|(%s)|(%s))`,
	spacePattern, textPattern, quotedPattern, numberPattern, parameterPattern, wordPattern, symbolPattern))

type token struct {
	kind   tokenKind
	text   string
	offset int
	inner  Query // contents of a group

	isInterval bool // PostgreSQL reads this string or placeholder as an interval; set by typeChecker
}

// Query is a sequence of tokens, each with its position in the original statement.
type Query []token

// scan splits a statement into tokens, including spaces and comments.
func scan(statement string) (q Query) {
	for at := 0; at < len(statement); {
		match, kind := tokenPattern.FindStringSubmatchIndex(statement[at:]), space
		for match[2*kind] < 0 {
			kind++
		}
		q = append(q, token{kind: kind, text: statement[at : at+match[1]], offset: at})
		at += match[1]
	}
	return q
}

// placeholderNumbering assigns 1-based positions to placeholders. A numbered placeholder keeps its number, an anonymous
// one takes the next position, and a named one takes the next position when it first appears.
type placeholderNumbering struct {
	count int
	names map[string]int
}

func (n *placeholderNumbering) position(placeholder string) int {
	position, err := strconv.Atoi(placeholder[1:])
	switch {
	case err == nil:
	case placeholder == "?" || placeholder == "%s":
		position = n.count + 1
	default:
		if n.names[placeholder] == 0 {
			n.names[placeholder] = n.count + 1
		}
		position = n.names[placeholder]
	}
	n.count = max(n.count, position)
	return position
}

// Inline returns a statement on one line, without comments, and with literals in place of its placeholders.
func Inline(statement string, literals []string) string {
	var b strings.Builder
	n := placeholderNumbering{names: map[string]int{}}
	q := scan(statement)
	for i, t := range q {
		switch t.kind {
		case space:
			t.text = " "
			if q.get(i-1).kind == space {
				continue
			}
		case parameter:
			if k := n.position(t.text); k >= 1 && k <= len(literals) {
				t.text = literals[k-1]
			}
		}
		b.WriteString(t.text)
	}
	return strings.Trim(b.String(), " ;")
}

// These limits keep a statement within SQLite's stack and memory.
const (
	maxLength = 2000 // length of a statement in bytes
	maxDepth  = 12
	maxTables = 16 // table references in FROM clauses; SQLite copies a WITH query for each one
)

// tokenize splits a statement into tokens, drops spaces and comments, nests parentheses and rewrites every placeholder
// as "?N". It also returns the number of values that the placeholders need.
func tokenize(statement string) (Query, int, error) {
	if len(statement) > maxLength {
		return nil, 0, &Error{Message: fmt.Sprintf("the statement is longer than %d bytes", maxLength)}
	}
	open, n := Query{{}}, placeholderNumbering{names: map[string]int{}}
	for _, t := range scan(statement) {
		switch {
		case t.kind == space:
			continue
		case t.kind == parameter:
			t.text = "?" + strconv.Itoa(n.position(t.text))
		case t.is("(") && len(open) > maxDepth:
			return nil, 0, &Error{Offset: t.offset, Message: fmt.Sprintf("more than %d levels of parentheses", maxDepth)}
		case t.is("("):
			open = append(open, token{kind: group, text: "()", offset: t.offset})
			continue
		case t.is(")") && len(open) > 1:
			t, open = open[len(open)-1], open[:len(open)-1]
		case t.is("/*|)|'|\"|`"):
			return nil, 0, &Error{Offset: t.offset, Message: "unmatched " + t.text, Invalid: true}
		case t.hasUnexpectedCharacter():
			return nil, 0, &Error{Offset: t.offset, Message: "unexpected character " + t.text}
		}
		top := &open[len(open)-1]
		top.inner = append(top.inner, t)
	}
	if len(open) > 1 {
		return nil, 0, &Error{Offset: open[1].offset, Message: "unmatched (", Invalid: true}
	}
	q := open[0].inner
	for q.get(len(q) - 1).is(";") {
		q = q[:len(q)-1]
	}
	if len(q) == 0 {
		return nil, 0, &Error{Message: "no statement"}
	}
	return q, n.count, nil
}

// is reports whether the token is one of the alternatives, which are separated by "|". An alternative is a keyword, a
// symbol, "()" for a group, "<text>" for a string, or "_" for any token.
func (t token) is(alternatives string) bool {
	if t.kind == none {
		return false
	}
	for a := range strings.SplitSeq(alternatives, "|") {
		matchesString := a == "<text>" && t.kind == text
		if a == "_" || matchesString || strings.EqualFold(a, t.text) {
			return true
		}
	}
	return false
}

// isConcatenation reports whether the token is the operator "||", which [token.is] cannot express.
func (t token) isConcatenation() bool { return t.text == "||" }

// hasUnexpectedCharacter reports whether the token is a symbol beyond printable ASCII, or contains a NUL byte.
func (t token) hasUnexpectedCharacter() bool {
	isForeignSymbol := t.kind == symbol && t.text[0] > '~'
	return isForeignSymbol || strings.ContainsRune(t.text, 0)
}

func (t token) contains(lower string) bool { return strings.Contains(strings.ToLower(t.text), lower) }

func (t token) isName() bool { return t.kind == word || t.kind == quoted }

// unquoted returns the token's text. For a string or a quoted name, it removes the enclosing quotes and unescapes
// doubled ones.
func (t token) unquoted() string {
	if t.kind != text && t.kind != quoted {
		return t.text
	}
	quote := t.text[:1]
	return strings.ReplaceAll(t.text[1:len(t.text)-1], quote+quote, quote)
}

func (t token) hasName(name string) bool { return t.isName() && strings.EqualFold(t.unquoted(), name) }

func (t token) unsupported(feature, alternative string) error {
	return &Error{Offset: t.offset, Message: feature, Alternative: alternative}
}

// get returns the token at index i, or the zero token if i is out of range.
func (q Query) get(i int) token {
	if i < 0 || i >= len(q) {
		return token{}
	}
	return q[i]
}

// match checks whether the pattern occurs in q at index i. It returns the number of tokens matched, or 0 if there is no
// match. A pattern is a space-separated list of arguments to [token.is].
func (q Query) match(i int, pattern string) (n int) {
	for p := range strings.FieldsSeq(pattern) {
		if !q.get(i + n).is(p) {
			return 0
		}
		n++
	}
	return n
}

// find returns the index of the first match of pattern outside parentheses, or len(q) if there is none.
func (q Query) find(pattern string) int {
	for i := range q {
		if q.match(i, pattern) > 0 {
			return i
		}
	}
	return len(q)
}

func (q Query) has(pattern string) bool { return q.find(pattern) < len(q) }

// take removes the tokens that match pattern from the front of q, and reports whether there was a match.
func (q *Query) take(pattern string) bool {
	n := q.match(0, pattern)
	*q = (*q)[n:]
	return n > 0
}

// remove deletes the first occurrence of a pattern, and reports whether there was one.
func (q *Query) remove(pattern string) bool {
	i := q.find(pattern)
	n := q.match(i, pattern)
	*q = slices.Concat((*q)[:i], (*q)[i+n:])
	return n > 0
}

// splitCommas splits q at its top-level commas.
func (q Query) splitCommas() (items []Query) {
	for i := q.find(","); i < len(q); i = q.find(",") {
		items, q = append(items, q[:i]), q[i+1:]
	}
	return append(items, q)
}

func commaSeparated(items []Query) (q Query) {
	for i, item := range items {
		if i > 0 {
			q = append(q, token{kind: symbol, text: ","})
		}
		q = append(q, item...)
	}
	return q
}

// all yields every token at any depth, as its enclosing sequence and its index.
func (q Query) all(yield func(Query, int) bool) { q.walk(yield) }

func (q Query) walk(yield func(Query, int) bool) bool {
	for i := range q {
		if !yield(q, i) || !q[i].inner.walk(yield) {
			return false
		}
	}
	return true
}

// sql returns a query that consists of the generated SQL text s as a single token.
func sql(s string) Query { return Query{{kind: word, text: s}} }

func parenthesized(parts ...Query) Query {
	return Query{{kind: group, text: "()", inner: slices.Concat(parts...)}}
}

func call(function string, arguments ...Query) Query {
	return append(sql(function), parenthesized(commaSeparated(arguments))...)
}

func (q Query) render(emit func(text string, at int)) {
	for i, t := range q {
		if i > 0 && t.kind != group {
			emit(" ", 0)
		}
		if t.kind == group {
			emit("(", t.offset)
			t.inner.render(emit)
			emit(")", 0)
		} else {
			emit(t.text, t.offset)
		}
	}
}

func (q Query) String() string {
	var b strings.Builder
	q.render(func(text string, _ int) { b.WriteString(text) })
	return b.String()
}

// Origin converts a byte offset in q.String() to one in the original statement.
func (q Query) Origin(offset int) (origin int) {
	q.render(func(text string, at int) {
		if offset >= 0 && at > 0 {
			origin = at
		}
		offset -= len(text)
	})
	return origin
}

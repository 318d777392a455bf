package board

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/internal/record/recipelog"
	"lockstep/scenarios"
	"lockstep/trace"
)

// bugMark starts the comment on a recipe's faulty line.
const bugMark = "# bug:"

// A Line is a line of code, with the clients that are about to run it or are blocked in it.
type Line struct {
	Spans   []Span   `json:"spans"`
	Comment string   `json:"comment"`
	Clients []string `json:"clients"`
	AtFault bool     `json:"atFault"`           // the comment says why this line broke the lock
	Number  int      `json:"number"`            // line of the main file, counting from 1; 0 for any other line
	IsCause bool     `json:"isCause,omitempty"` // the run's cause names this line
	Marked  bool     `json:"marked"`            // the selected move ran this line

	Value  string   `json:"value,omitempty"`  // what the line last gave; see Run.Subject
	Remark string   `json:"remark,omitempty"` // explains Value, where it is easily misread
	Fresh  bool     `json:"fresh,omitempty"`  // the selected move gave Value
	Notes  []string `json:"notes,omitempty"`  // the recipe's warnings about the line, which hold for every run
	Unused bool     `json:"unused,omitempty"` // no client runs the line in the whole run
	Skip   string   `json:"skip,omitempty"`   // says so, on the first of consecutive unused lines

	followsFault bool // a client ran it in its first moves after a fault or a timeout
	setsField    bool // it assigns to a field of "my"
	isOrphan     bool // it starts a function that nothing can call
}

// A Span is a piece of code with one color.
type Span struct {
	Text string `json:"text"`
	Kind string `json:"kind"` // "keyword", "string", "constant", "call" or ""
}

// String returns the code and its comment.
func (l Line) String() string {
	var b strings.Builder
	for _, span := range l.Spans {
		b.WriteString(span.Text)
	}
	return strings.TrimRight(b.String()+"  "+l.Comment, " ")
}

// Listing returns the functions of a plan's recipe with the clients' positions at the end of t. It adds the holder's work
// before release, and omits give_up unless a client is in it. If reveal is true, a line may be at fault: the one with a
// bug comment or, in a correct lock that has two holders, the added one.
func Listing(p *scenarios.Plan, t *trace.Trace, reveal bool) []Line {
	end := t.Cursor()
	end.Seek(t.Len())
	return listingAt(p, end, reveal)
}

// Listing returns the [Listing] of a run that has won a challenge, with the clients' positions after a move.
func (r *Run) Listing(move int) []Line { return listingAt(r.challenge, r.cursorAfter(move), true) }

func listingAt(p *scenarios.Plan, end *trace.Cursor, reveal bool) []Line {
	t := end.Trace()
	if !p.UsesLock() {
		return accountLines(p, end)
	}
	r := p.Recipe
	clientsAt, holders := positions(end)
	var lines []Line
	for _, source := range r.Listing() {
		code := source.Code
		switch {
		case source.Number == 0 && lines != nil: // the heading of a loaded file
			lines = append(lines, Line{Spans: []Span{{Text: "# " + source.File}}})
		case strings.HasPrefix(code, "load("), strings.HasPrefix(code, "def "), strings.HasPrefix(code, " "):
			line := Line{Spans: highlight(code), Clients: clientsAt[trace.SourcePos{File: source.File, Line: int32(source.Number)}]}
			line.Comment = translate(source.Comment)
			line.judge(source, t, reveal)
			lines = append(lines, line)
		}
	}
	if start, end := function(lines, "give_up"); !slices.ContainsFunc(lines[start:end], func(l Line) bool { return l.Clients != nil }) {
		lines = slices.Delete(lines, start, end)
	}
	holding := Line{Spans: []Span{{Text: messages.T("holding")}}, Clients: holders}
	if reveal && len(holders) > 1 && !strings.Contains(r.Sources[0].Text, bugMark) {
		holding.AtFault = true
		holding.Comment = "# " + messages.T("no-bug")
	}
	release, _ := function(lines, "release")
	if p.UsesAccount() {
		lines[release].Clients = holders
		return slices.Insert(lines, release, accountLines(p, end)...)
	}
	return slices.Insert(lines, release, holding)
}

// accountLines returns the two steps of a deposit, each with the clients that are about to take it.
func accountLines(p *scenarios.Plan, c *trace.Cursor) (lines []Line) {
	key := "unlocked."
	if p.UsesLock() {
		key = "holding."
	}
	for _, op := range []trace.Op{trace.Get, trace.Set} {
		line := Line{Spans: []Span{{Text: messages.T(key + op.String())}}}
		for n := range trace.Node(len(p.Processes)) {
			if pendingAccess(c, n) == op {
				line.Clients = append(line.Clients, c.Trace().Name(n))
			}
		}
		lines = append(lines, line)
	}
	return lines
}

// judge marks a line with a bug comment as at fault if reveal is true and a client that has not crashed has run it.
// Otherwise it hides the comment.
func (l *Line) judge(source recipe.Line, t *trace.Trace, reveal bool) {
	if !strings.HasPrefix(source.Comment, bugMark) {
		return
	}
	l.AtFault = reveal && slices.ContainsFunc(t.Asides, func(a recipelog.Aside) bool {
		ranLine := int(a.Line) == source.Number || int(a.OuterLine) == source.Number
		return ranLine && t.Head().Procs[a.Node].Health != trace.Crashed
	})
	if !l.AtFault {
		l.Comment = ""
	}
}

func translate(comment string) string {
	comment, _ = i18n.TranslateRecipe(comment)
	return comment
}

// positions returns the running clients by their place in the recipe, and the idle ones that think that they hold the lock.
func positions(c *trace.Cursor) (clientsAt map[trace.SourcePos][]string, holders []string) {
	state := c.State()
	clientsAt = map[trace.SourcePos][]string{}
	for i, proc := range state.Procs {
		n := trace.Node(i)
		name := c.Trace().Name(n)
		switch {
		case proc.Health == trace.Crashed, pendingAccess(c, n) != trace.NoOp:
		case proc.Phase == trace.Holding && !awaitsServer(c, n):
			holders = append(holders, name)
		case proc.Phase == trace.Acquiring || proc.Phase == trace.Holding || proc.Phase == trace.Releasing:
			clientsAt[state.SourcePositions[i]] = append(clientsAt[state.SourcePositions[i]], name)
		}
	}
	return clientsAt, holders
}

// pendingAccess returns the operation of a client's access to the account, or NoOp if none is in flight.
func pendingAccess(c *trace.Cursor, client trace.Node) trace.Op {
	for sent := range c.State().InFlight { // a client has at most one
		if e := c.At(sent); e.Node == client && e.Msg.Class == trace.Access {
			return e.Msg.Op
		}
	}
	return trace.NoOp
}

// awaitsServer reports whether the last thing that a client's recipe has done is to make a request.
func awaitsServer(c *trace.Cursor, client trace.Node) bool {
	for _, a := range slices.Backward(c.Trace().Asides) {
		if trace.Node(a.Node) == client && a.Before <= c.N() {
			return a.Kind == recipelog.Request
		}
	}
	return false
}

// function returns the range of lines that the named function occupies. It is empty if there is no such function.
func function(lines []Line, name string) (start, end int) {
	start = slices.IndexFunc(lines, func(l Line) bool { return strings.HasPrefix(l.String(), "def "+name+"(") })
	if start < 0 {
		return 0, 0
	}
	end = start + 1
	for end < len(lines) && strings.HasPrefix(lines[end].String(), " ") {
		end++
	}
	return start, end
}

// tokenPattern has a group for each kind of span. A test keeps its copy in internal/page/js/syntax.js identical.
var tokenPattern = regexp.MustCompile(`(?<string>"[^"]*"|'[^']*')` +
	`|\b(?<keyword>and|break|continue|def|elif|else|for|if|in|lambda|load|not|or|pass|return|while)\b` +
	`|\b(?<constant>True|False|None|[A-Z][A-Z_]+|\d+)\b` +
	`|\b(?<call>\w+)\(`)

// codePattern matches a line up to its comment.
var codePattern = regexp.MustCompile(`^("[^"]*"|'[^']*'|[^#])*`)

// Highlight splits a line into spans that cover it exactly. A comment has the kind "comment".
func Highlight(line string) []Span {
	code := strings.TrimRight(codePattern.FindString(line), " ")
	return append(highlight(code), Span{line[len(code):], "comment"})
}

// highlight splits a line of code, without its comment, into spans.
func highlight(code string) (spans []Span) {
	code = cmp.Or(strings.TrimRight(code, " "), code) // a line with only a comment keeps its indentation
	done := 0
	for _, match := range tokenPattern.FindAllStringSubmatchIndex(code, -1) {
		for group, kind := range tokenPattern.SubexpNames() {
			if start, end := match[2*group], match[2*group+1]; kind != "" && start >= 0 {
				spans = append(spans, Span{Text: code[done:start]}, Span{code[start:end], kind})
				done = end
			}
		}
	}
	return append(spans, Span{Text: code[done:]})
}

package recipe

import (
	"slices"
	"strconv"
	"strings"

	"go.starlark.net/resolve"
	"go.starlark.net/syntax"

	"lockstep/trace"
)

// A Claim describes how a recipe spells the create of its ephemeral znode, so that advice can use the recipe's own names.
// Its strings are source text.
type Claim struct {
	IsSequential bool
	IsUnique     bool // the name contains the result of unique()
	IsDelimited  bool // the name ends with a constant

	Own       string // an expression for the znode's name that is valid in every entry point, such as my.place
	Name      string // the first argument of the create
	Prefix    string // a constant with which that name starts
	Arguments string // the other arguments

	// Line is that of the create, if it is the only one and acquire in the main file sends it. For a sequential znode, that
	// line is a whole assignment to Own. For any other, the create's result is not assigned. Otherwise, Line is 0.
	Line          int
	FollowsCall   bool   // acquire may fail before it reaches that line
	Listing       string // an expression for the children
	UnusedField   string // a field in which advice may store a mark
	DefinesGiveUp bool
}

// Claim returns the recipe's claim. It returns the zero value unless every create makes an ephemeral child of the lock's
// znode, and all agree on the expression for its name.
func (r *Recipe) Claim() Claim {
	code := r.readClaims()
	var claims []Claim
	for _, create := range code.creates {
		claims = append(claims, code.describe(create))
	}
	differs := func(c Claim) bool { return c.Own == "" || c.Own != claims[0].Own }
	if len(claims) == 0 || slices.ContainsFunc(claims, differs) {
		return Claim{}
	}
	claim := claims[0]
	if len(claims) > 1 {
		claim.Line = 0
	}
	claim.Listing = "children()"
	if _, watches := r.Uses("watch_children"); watches {
		claim.Listing = "names"
	}
	claim.UnusedField = "my." + r.unusedField("mark", "prefix")
	claim.DefinesGiveUp = r.Defines("give_up")
	return claim
}

// unusedField returns the first name that the recipe does not use for a field, or else a numbered form of the first.
func (r *Recipe) unusedField(names ...string) string {
	for i := 0; ; i++ {
		name := names[0] + strconv.Itoa(i)
		if i < len(names) {
			name = names[i]
		}
		if _, isUsed := r.Uses("." + name); !isUsed {
			return name
		}
	}
}

// claimCode holds the creates and the assignments among the lines of a recipe's listing.
type claimCode struct {
	*Recipe
	creates     []createCall
	assignments []*syntax.AssignStmt
}

// A createCall is a call of create, or of a function such as attempt that is given create.
type createCall struct {
	*syntax.CallExpr
	arguments []syntax.Expr // of the create
	function  *syntax.DefStmt
}

func (r *Recipe) readClaims() *claimCode {
	isListed := map[trace.SourcePos]bool{}
	for _, line := range r.Listing() {
		isListed[trace.SourcePos{File: line.File, Line: int32(line.Number)}] = true
	}
	code := &claimCode{Recipe: r}
	for _, file := range r.syntaxTrees() {
		for _, stmt := range file.Stmts {
			if isListed[startOf(stmt)] {
				code.read(stmt)
			}
		}
	}
	return code
}

func startOf(n syntax.Node) trace.SourcePos {
	start := syntax.Start(n)
	return trace.SourcePos{File: start.Filename(), Line: start.Line}
}

// read collects the creates and assignments of a top-level statement.
func (c *claimCode) read(stmt syntax.Stmt) {
	function, _ := stmt.(*syntax.DefStmt)
	isCreate := func(e syntax.Expr) bool { return isIdent(e, "create") }
	syntax.Walk(stmt, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.AssignStmt:
			c.assignments = append(c.assignments, n)
		case *syntax.CallExpr:
			words := append([]syntax.Expr{n.Fn}, n.Args...)
			if i := slices.IndexFunc(words, isCreate); i >= 0 {
				c.creates = append(c.creates, createCall{n, words[i+1:], function})
			}
		}
		return true
	})
}

// describe returns the claim of one create. Its Own is "" if the create is not understood.
func (c *claimCode) describe(create createCall) Claim {
	if len(create.arguments) < 2 || create.function == nil || c.text(create.CallExpr) == "" {
		return Claim{}
	}
	name, mode := create.arguments[0], create.arguments[1]
	parts := c.partsOf(name, maxNameDepth)
	claim := Claim{Name: c.text(name), Prefix: `""`, IsSequential: isIdent(mode, "EPHEMERAL_SEQUENTIAL")}
	isEphemeral := claim.IsSequential || isIdent(mode, "EPHEMERAL")
	if !isEphemeral || slices.ContainsFunc(parts, c.mayBePath) {
		return Claim{}
	}
	var arguments []string
	for _, argument := range create.arguments[1:] {
		arguments = append(arguments, c.text(argument))
	}
	claim.Arguments = strings.Join(arguments, ", ")
	claim.IsUnique = slices.ContainsFunc(parts, func(e syntax.Expr) bool { return strings.Contains(c.text(e), "unique()") })
	claim.IsDelimited = isConstantName(parts[len(parts)-1])
	if isConstantName(parts[0]) {
		claim.Prefix = c.text(parts[0])
	}

	assignment := c.assignmentOf(create)
	isReplaceable := assignment == nil
	switch {
	case claim.IsSequential && assignment != nil && strings.HasPrefix(c.text(assignment.LHS), "my."):
		claim.Own = c.text(assignment.LHS)
		isReplaceable = c.text(assignment) != ""
	case !claim.IsSequential && isConstantName(name):
		claim.Own = claim.Name
	}
	at := startOf(create.CallExpr)
	if isReplaceable && create.function.Name.Name == "acquire" && at.File == c.Sources[0].File {
		claim.Line = int(c.Locate(at).Line)
		claim.FollowsCall = create.followsCall()
	}
	return claim
}

// partsOf returns the operands of a concatenation. It replaces a variable or field that is assigned only once by the parts of
// its value, to a given depth.
func (c *claimCode) partsOf(e syntax.Expr, depth int) []syntax.Expr {
	if sum, ok := e.(*syntax.BinaryExpr); ok && sum.Op == syntax.PLUS {
		return append(c.partsOf(sum.X, depth), c.partsOf(sum.Y, depth)...)
	}
	var values []syntax.Expr
	for _, a := range c.assignments {
		if c.text(a.LHS) == c.text(e) {
			values = append(values, a.RHS)
		}
	}
	if len(values) != 1 || depth == 0 || isConstantName(e) {
		return []syntax.Expr{e}
	}
	return c.partsOf(values[0], depth-1)
}

// maxNameDepth limits the assignments that partsOf follows, because they can form a cycle.
const maxNameDepth = 2

// mayBePath reports whether a part of a name may put the znode under another parent.
func (c *claimCode) mayBePath(part syntax.Expr) bool {
	hasSlash := func(s string) bool { return strings.Contains(s, "/") }
	_, isVariable := part.(*syntax.Ident)
	isUnknown := isVariable && !isConstantName(part)
	return isUnknown || slices.ContainsFunc(c.stringConstants(part), hasSlash) || strings.Contains(c.text(part), "my.lock")
}

// isConstantName reports whether e is a literal or a global variable.
func isConstantName(e syntax.Expr) bool {
	if id, ok := e.(*syntax.Ident); ok {
		binding, ok := id.Binding.(*resolve.Binding)
		return ok && binding.Scope == resolve.Global
	}
	_, isLiteral := e.(*syntax.Literal)
	return isLiteral
}

// assignmentOf returns the assignment that contains a create, or nil.
func (c *claimCode) assignmentOf(create createCall) (found *syntax.AssignStmt) {
	for _, a := range c.assignments {
		syntax.Walk(a.RHS, func(n syntax.Node) bool {
			if n == create.CallExpr {
				found = a
			}
			return true
		})
	}
	return found
}

// followsCall reports whether an earlier line of the create's function calls anything but unique.
func (create createCall) followsCall() (found bool) {
	syntax.Walk(create.function, func(n syntax.Node) bool {
		if call, ok := n.(*syntax.CallExpr); ok && !isIdent(call.Fn, "unique") {
			found = found || startOf(call).Line < startOf(create.CallExpr).Line
		}
		return true
	})
	return found
}

// endOf returns the position after a node. The parser's own span omits the closing bracket of an index or a slice.
func endOf(n syntax.Node) syntax.Position {
	end := syntax.End(n)
	lacksBracket := false
	syntax.Walk(n, func(part syntax.Node) bool {
		switch part.(type) {
		case *syntax.IndexExpr, *syntax.SliceExpr:
			lacksBracket = lacksBracket || syntax.End(part) == end
		}
		return true
	})
	if lacksBracket {
		end.Col++
	}
	return end
}

// text returns the source of a node, or "" if that takes several lines.
func (c *claimCode) text(n syntax.Node) string {
	start, end := syntax.Start(n), endOf(n)
	file := slices.IndexFunc(c.Sources, func(s Source) bool { return s.File == start.Filename() })
	if file < 0 || start.Line != end.Line {
		return ""
	}
	lines := strings.Split(c.Sources[file].Text, "\n")
	if int(start.Line) > len(lines) {
		return ""
	}
	line := []rune(lines[start.Line-1])
	if int(end.Col)-1 > len(line) {
		return ""
	}
	return string(line[start.Col-1 : end.Col-1])
}

// Package yamltree reads a YAML file into a tree of mappings, lists and scalars that keep their positions and their text.
// It limits the size of the input, and explains the errors that tabs and lookalike characters cause.
package yamltree

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"

	"lockstep/internal/text/mistake"
	"lockstep/internal/text/termtext"
	"lockstep/internal/text/textfile"
)

// Limits on a file. The YAML parser is recursive, and its running time is quadratic in the length of a list, so size
// and depth are checked before it runs.
const (
	MaxFileBytes = 1 << 20
	maxTokens    = 40_000
	maxDepth     = 32
)

// Pos is a position in a file. Line and Column are 1-based, and columns count characters.
type Pos struct{ Line, Column int }

func (p Pos) before(q Pos) bool { return p.Line < q.Line || p.Line == q.Line && p.Column < q.Column }

// A Source holds the text of a file, for quoting in errors.
type Source struct {
	File  string
	Lines []string

	parserError *mistake.Error // the error with which the YAML parser rejected the file, or nil
}

// ErrorAt returns an error at the given position.
func (s *Source) ErrorAt(at Pos, found, expected string) *mistake.Error {
	e := &mistake.Error{File: s.File, Line: max(at.Line, 1), Column: max(at.Column, 1), Found: mistake.Visible(found), Expected: mistake.Visible(expected)}
	if e.Line <= len(s.Lines) {
		e.Source = s.Lines[e.Line-1]
	}
	return e
}

// A Kind identifies the type of a YAML node.
type Kind uint8

// The kinds of node.
const (
	Null Kind = iota // an empty value, or null
	Scalar
	Sequence
	Mapping
)

var nodeKindMessages = [...]string{"missing value", "invalid value", "unexpected list", "unexpected mapping"}

// A Node is a YAML value with its position. A scalar keeps its text and is interpreted according to the expected type,
// so YAML's implicit typing of `yes`, `0x10` or `1e3` never applies.
type Node struct {
	Kind   Kind
	Pos    Pos
	Text   string // the value of a scalar
	Quoted bool   // whether the scalar is quoted or a block scalar
	Block  bool   // whether it is a block scalar (| or >), which can contain literal tabs
	Items  []*Node
	Fields []Field
}

// A Field is an entry of a mapping.
type Field struct {
	Pos   Pos
	Key   string
	Value *Node
}

// Has reports whether n is a mapping with the given key.
func (n *Node) Has(key string) bool {
	return slices.ContainsFunc(n.Fields, func(f Field) bool { return f.Key == key })
}

// String describes the node in an error about an unexpected value.
func (n *Node) String() string {
	if n.Kind == Scalar {
		return nodeKindMessages[Scalar] + " " + Quote(n.Text)
	}
	return nodeKindMessages[n.Kind]
}

// Quote quotes text for an error message, truncating it if it is long.
func Quote(text string) string {
	const limit = 60
	return fmt.Sprintf("%q", termtext.Abridge(text, limit))
}

// Parse converts a YAML file into mappings, lists and scalars, with aliases resolved.
func Parse(file string, src []byte) (*Source, *Node, []*mistake.Error) {
	s := &Source{File: file}
	if len(src) > MaxFileBytes {
		return s, nil, []*mistake.Error{s.ErrorAt(Pos{1, 1}, fmt.Sprintf("file is too large (the limit is %d MiB)", MaxFileBytes>>20), "")}
	}
	text := textfile.Decode(string(src))
	s.Lines = strings.Split(text, "\n")
	if p := textfile.Check(text); p != nil {
		return s, nil, []*mistake.Error{s.ErrorAt(Pos{p.Line, p.Column}, p.Message, "")}
	}
	text, e := s.withoutTabs()
	if e != nil {
		return s, nil, []*mistake.Error{e}
	}
	var tokens token.Tokens
	if !callSafely(func() { tokens = lexer.Tokenize(text) }) {
		return s, nil, []*mistake.Error{s.invalidYAMLError()}
	}
	tokens = trimMarkers(tokens)
	if e := s.checkTokens(tokens); e != nil {
		return s, nil, []*mistake.Error{e}
	}
	body, e := s.parse(tokens)
	if e != nil {
		return s, nil, []*mistake.Error{e}
	}
	c := converter{Source: s, anchors: map[string]*Node{}}
	root := c.convert(body, 0)
	if c.aborted {
		root = nil
	}
	return s, root, c.errs
}

// trimMarkers drops the directives, comments and markers ("---" and "...") around the document.
func trimMarkers(tokens token.Tokens) token.Tokens {
	outside := func(t *token.Token) bool {
		return t.Type == token.CommentType || t.Type == token.DocumentHeaderType || t.Type == token.DocumentEndType
	}
	for directive := 0; len(tokens) > 0; tokens = tokens[1:] {
		if t := tokens[0]; t.Type == token.DirectiveType {
			directive = t.Position.Line
		} else if !outside(t) && t.Position.Line != directive {
			break
		}
	}
	for len(tokens) > 0 && outside(tokens[len(tokens)-1]) {
		tokens = tokens[:len(tokens)-1]
	}
	return tokens
}

const (
	invalidYAML         = "invalid YAML"
	multipleDocsMessage = "the file contains more than one YAML document; put each scenario in its own file"
)

var tooDeepMessage = fmt.Sprintf("lists and mappings are nested too deeply (the limit is %d levels)", maxDepth)

// unsupportedTokenMessage returns the error message for a YAML feature that scenarios cannot use, or "".
func unsupportedTokenMessage(t token.Type) string {
	switch t {
	case token.TagType:
		return "YAML tags are not supported; quote text that starts with !"
	case token.DirectiveType:
		return "unexpected YAML directive; quote text that starts with %"
	case token.MappingKeyType:
		return "YAML complex keys are not supported; quote text that starts with ?"
	case token.DocumentHeaderType, token.DocumentEndType:
		return multipleDocsMessage
	}
	return ""
}

// checkTokens rejects unsupported YAML features, and input that is too large or too deep for the parser. Nesting by
// indentation needs no check here, because each level takes a longer line and the file's size is limited.
func (s *Source) checkTokens(tokens token.Tokens) *mistake.Error {
	flow, dashes, line := 0, 0, 0
	for i, t := range tokens {
		at := tokenPos(t)
		if i == maxTokens {
			return s.ErrorAt(at, fmt.Sprintf("too many YAML tokens (the limit is %d)", maxTokens), "")
		}
		if message := unsupportedTokenMessage(t.Type); message != "" {
			return s.ErrorAt(at, message, "")
		}
		if t.Position.Line != line {
			line, dashes = t.Position.Line, 0
		}
		switch t.Type {
		case token.SequenceStartType, token.MappingStartType:
			flow++
		case token.SequenceEndType, token.MappingEndType:
			flow--
		case token.SequenceEntryType:
			dashes++
		}
		if flow+dashes > maxDepth {
			return s.ErrorAt(at, tooDeepMessage, "")
		}
	}
	return nil
}

// callSafely calls fn and returns false if it panics. Malformed input can trigger panics in the YAML library, and
// callers treat them as syntax errors.
func callSafely(fn func()) (ok bool) {
	defer func() { ok = recover() == nil }()
	fn()
	return true
}

// parse runs the YAML parser on tokens and returns the body of the document.
func (s *Source) parse(tokens token.Tokens) (ast.Node, *mistake.Error) {
	var file *ast.File
	var err error
	// Allow duplicate keys here. The converter reports all of them, with a clearer message.
	if !callSafely(func() { file, err = parser.Parse(tokens, 0, parser.AllowDuplicateMapKey()) }) {
		return nil, s.invalidYAMLError()
	}
	if err != nil {
		return nil, s.syntaxError(err)
	}
	if len(file.Docs) == 0 || file.Docs[0].Body == nil {
		return nil, s.ErrorAt(Pos{1, 1}, "the file is empty", scenarioHint)
	}
	return file.Docs[0].Body, nil
}

const scenarioHint = "a scenario with keys such as lock, processes and script"

func (s *Source) invalidYAMLError() *mistake.Error {
	s.parserError = s.ErrorAt(Pos{1, 1}, invalidYAML, scenarioHint)
	return s.parserError
}

func (s *Source) syntaxError(err error) *mistake.Error {
	if posErr, ok := errors.AsType[yaml.Error](err); ok && posErr.GetToken() != nil {
		if e := s.bracesError(tokenPos(posErr.GetToken())); e != nil {
			return e
		}
		if e := s.layoutError(posErr.GetToken().Position.Line); e != nil {
			return e
		}
		s.parserError = s.ErrorAt(tokenPos(posErr.GetToken()), invalidYAML+": "+posErr.GetMessage(),
			`consistent indentation, and quotes around text that contains ": " or starts with a quote or bracket`)
		return s.parserError
	}
	return s.invalidYAMLError()
}

func tokenPos(t *token.Token) Pos { return Pos{t.Position.Line, t.Position.Column} }

// A converter turns the YAML parser's syntax tree into nodes.
type converter struct {
	*Source
	errs []*mistake.Error

	anchors                    map[string]*Node
	aliasedNodes, aliasedBytes int // the total size of all expanded aliases
	aborted                    bool
}

func (c *converter) convert(from ast.Node, depth int) *Node {
	n := &Node{Pos: tokenPos(from.GetToken())}
	if depth > maxDepth {
		c.errs = append(c.errs, c.ErrorAt(n.Pos, tooDeepMessage, ""))
		return n
	}
	switch from := from.(type) {
	case *ast.NullNode:
	case *ast.AnchorNode:
		return c.anchor(from, depth)
	case *ast.AliasNode:
		return c.alias(from, depth)
	case *ast.MappingNode:
		c.mapping(n, from.Values, depth)
	case *ast.MappingValueNode:
		c.mapping(n, []*ast.MappingValueNode{from}, depth)
	case *ast.SequenceNode:
		n.Kind = Sequence
		for _, value := range from.Values {
			n.Items = append(n.Items, c.convert(value, depth+1))
		}
	case *ast.LiteralNode:
		n.Kind, n.Text, n.Quoted, n.Block = Scalar, c.text(from.Value.GetToken()), true, true
	case ast.ScalarNode:
		t := from.GetToken()
		n.Kind, n.Text = Scalar, c.text(t)
		n.Quoted = t.Type == token.SingleQuoteType || t.Type == token.DoubleQuoteType
	default:
		c.errs = append(c.errs, c.ErrorAt(n.Pos, "unsupported YAML "+from.Type().YAMLName(), "a value, a list or a mapping"))
	}
	return n
}

// text returns the value of a scalar or key. It records an error if the value has an unprintable character, which an
// escape sequence can introduce even if the file contains none.
func (c *converter) text(t *token.Token) string {
	if what, _ := termtext.FindUnprintable(t.Value); what != "" {
		c.errs = append(c.errs, c.ErrorAt(tokenPos(t), "the string contains "+what, "printable text"))
	}
	return t.Value
}

func (c *converter) mapping(n *Node, values []*ast.MappingValueNode, depth int) {
	n.Kind = Mapping
	seen, mergeAt := map[string]Pos{}, -1
	for i, value := range values {
		t := value.Key.GetToken()
		if t.Type == token.AnchorType || t.Type == token.AliasType {
			c.abort(tokenPos(t), "YAML anchors and aliases can be used only as values, not as keys")
		}
		f := Field{Pos: tokenPos(t), Key: c.text(t)}
		if i == 0 && f.Pos.before(n.Pos) {
			n.Pos = f.Pos // the parser places a block mapping at its first colon
		}
		if first, ok := seen[f.Key]; ok {
			c.errs = append(c.errs, c.ErrorAt(f.Pos, fmt.Sprintf("duplicate key %s (first defined on line %d)", Quote(f.Key), first.Line), ""))
			continue
		}
		seen[f.Key] = f.Pos
		f.Value = c.convert(value.Value, depth+1)
		if t.Type == token.MergeKeyType {
			mergeAt = len(n.Fields)
		}
		n.Fields = append(n.Fields, f)
	}
	if mergeAt >= 0 {
		n.Fields = slices.Replace(n.Fields, mergeAt, mergeAt+1, c.merge(n.Fields[mergeAt], seen)...)
	}
}

// Locate returns the position of a fragment of text within the scalar n, which may span several lines. If the fragment
// does not appear verbatim in the file, Locate returns the position of the scalar.
func (s *Source) Locate(n *Node, fragment string) Pos {
	if n.Pos.Line > len(s.Lines) {
		return n.Pos
	}
	line := s.Lines[n.Pos.Line-1]
	indent := indentation(line)
	from := len(string([]rune(line)[:min(n.Pos.Column-1, utf8.RuneCountInString(line))]))
	for i := n.Pos.Line; ; from = 0 {
		if at := strings.Index(line[from:], fragment); at >= 0 {
			return Pos{i, 1 + utf8.RuneCountInString(line[:from+at])}
		}
		i++
		if i > len(s.Lines) {
			return n.Pos
		}
		if line = s.Lines[i-1]; line != "" && indentation(line) <= indent {
			return n.Pos // the scalar has ended
		}
	}
}

// HasTextAt reports whether the file contains fragment at the given position.
func (s *Source) HasTextAt(at Pos, fragment string) bool {
	if at.Line > len(s.Lines) {
		return false
	}
	line := []rune(s.Lines[at.Line-1])
	return strings.HasPrefix(string(line[min(at.Column-1, len(line)):]), fragment)
}

func indentation(line string) int { return len(line) - len(strings.TrimLeft(line, " ")) }

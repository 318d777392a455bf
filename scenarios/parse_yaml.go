package scenarios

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

	"lockstep/internal/textfile"
	"lockstep/mistake"
	"lockstep/trace"
)

// Limits on a file. The YAML parser is recursive, and its running time is quadratic in the length of a list, so size
// and depth are checked before it runs.
const (
	maxFileBytes = 1 << 20
	maxTokens    = 40_000
	maxDepth     = 32
)

// A source holds the text of a file, for quoting in errors.
type source struct {
	file  string
	lines []string
}

// errorAt returns an error at the given position.
func (s *source) errorAt(at Pos, found, expected string) *Error {
	e := &Error{File: s.file, Line: max(at.Line, 1), Column: max(at.Column, 1), Found: mistake.Visible(found), Expected: mistake.Visible(expected)}
	if e.Line <= len(s.lines) {
		e.Source = s.lines[e.Line-1]
	}
	return e
}

// A nodeKind identifies the type of a YAML node.
type nodeKind uint8

const (
	nullNode nodeKind = iota // an empty value, or null
	scalarNode
	sequenceNode
	mappingNode
)

var nodeKindMessages = [...]string{"missing value", "invalid value", "unexpected list", "unexpected mapping"}

// A node is a YAML value with its position. A scalar keeps its text and is interpreted according to the expected type,
// so YAML's implicit typing of `yes`, `0x10` or `1e3` never applies.
type node struct {
	kind   nodeKind
	pos    Pos
	text   string // the value of a scalar
	quoted bool   // whether the scalar is quoted or a block scalar
	block  bool   // whether it is a block scalar (| or >), which can contain literal tabs
	items  []*node
	fields []field
}

// A field is an entry of a mapping.
type field struct {
	pos   Pos
	key   string
	value *node
}

// String describes the node in an error about an unexpected value.
func (n *node) String() string {
	if n.kind == scalarNode {
		return nodeKindMessages[scalarNode] + " " + quote(n.text)
	}
	return nodeKindMessages[n.kind]
}

// quote quotes text for an error message, truncating it if it is long.
func quote(text string) string {
	const limit = 60
	if utf8.RuneCountInString(text) > limit {
		text = string([]rune(text)[:limit]) + "…"
	}
	return fmt.Sprintf("%q", text)
}

// parseYAML converts a YAML file into mappings, lists and scalars, with aliases resolved.
func parseYAML(file string, src []byte) (*source, *node, []*Error) {
	s := &source{file: file}
	if len(src) > maxFileBytes {
		return s, nil, []*Error{s.errorAt(Pos{1, 1}, fmt.Sprintf("file is too large (the limit is %d MiB)", maxFileBytes>>20), "")}
	}
	text := textfile.Decode(string(src))
	s.lines = strings.Split(text, "\n")
	if p := textfile.Check(text); p != nil {
		return s, nil, []*Error{s.errorAt(Pos{p.Line, p.Column}, p.Message, "")}
	}
	text, e := s.withoutTabs()
	if e != nil {
		return s, nil, []*Error{e}
	}
	var tokens token.Tokens
	if !callSafely(func() { tokens = lexer.Tokenize(text) }) {
		return s, nil, []*Error{s.invalidYAMLError()}
	}
	tokens = trimMarkers(tokens)
	if e := s.checkTokens(tokens); e != nil {
		return s, nil, []*Error{e}
	}
	body, e := s.parse(tokens)
	if e != nil {
		return s, nil, []*Error{e}
	}
	c := converter{source: s, anchors: map[string]*node{}}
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
func (s *source) checkTokens(tokens token.Tokens) *Error {
	flow, dashes, line := 0, 0, 0
	for i, t := range tokens {
		at := tokenPos(t)
		if i == maxTokens {
			return s.errorAt(at, fmt.Sprintf("too many YAML tokens (the limit is %d)", maxTokens), "")
		}
		if message := unsupportedTokenMessage(t.Type); message != "" {
			return s.errorAt(at, message, "")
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
			return s.errorAt(at, tooDeepMessage, "")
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
func (s *source) parse(tokens token.Tokens) (ast.Node, *Error) {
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
		return nil, s.errorAt(Pos{1, 1}, "the file is empty", scenarioHint)
	}
	return file.Docs[0].Body, nil
}

const scenarioHint = "a scenario with keys such as title, lock and script"

func (s *source) invalidYAMLError() *Error { return s.errorAt(Pos{1, 1}, invalidYAML, scenarioHint) }

func (s *source) syntaxError(err error) *Error {
	if posErr, ok := errors.AsType[yaml.Error](err); ok && posErr.GetToken() != nil {
		return s.errorAt(tokenPos(posErr.GetToken()), invalidYAML+": "+posErr.GetMessage(),
			`consistent indentation, and quotes around text that contains ": " or starts with a quote or bracket`)
	}
	return s.invalidYAMLError()
}

func tokenPos(t *token.Token) Pos { return Pos{t.Position.Line, t.Position.Column} }

// A converter turns the YAML parser's syntax tree into nodes.
type converter struct {
	*source
	errs []*Error

	anchors                    map[string]*node
	aliasedNodes, aliasedBytes int // the total size of all expanded aliases
	aborted                    bool
}

func (c *converter) convert(from ast.Node, depth int) *node {
	n := &node{pos: tokenPos(from.GetToken())}
	if depth > maxDepth {
		c.errs = append(c.errs, c.errorAt(n.pos, tooDeepMessage, ""))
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
		n.kind = sequenceNode
		for _, value := range from.Values {
			n.items = append(n.items, c.convert(value, depth+1))
		}
	case *ast.LiteralNode:
		n.kind, n.text, n.quoted, n.block = scalarNode, c.text(from.Value.GetToken()), true, true
	case ast.ScalarNode:
		t := from.GetToken()
		n.kind, n.text = scalarNode, c.text(t)
		n.quoted = t.Type == token.SingleQuoteType || t.Type == token.DoubleQuoteType
	default:
		c.errs = append(c.errs, c.errorAt(n.pos, "unsupported YAML "+from.Type().YAMLName(), "a value, a list or a mapping"))
	}
	return n
}

// text returns the value of a scalar or key. It records an error if the value has an unprintable character, which an
// escape sequence can introduce even if the file contains none.
func (c *converter) text(t *token.Token) string {
	if what, _ := trace.FindUnprintable(t.Value); what != "" {
		c.errs = append(c.errs, c.errorAt(tokenPos(t), "the string contains "+what, "printable text"))
	}
	return t.Value
}

func (c *converter) mapping(n *node, values []*ast.MappingValueNode, depth int) {
	n.kind = mappingNode
	seen, mergeAt := map[string]Pos{}, -1
	for i, value := range values {
		t := value.Key.GetToken()
		if t.Type == token.AnchorType || t.Type == token.AliasType {
			c.abort(tokenPos(t), "YAML anchors and aliases can be used only as values, not as keys")
		}
		f := field{pos: tokenPos(t), key: c.text(t)}
		if i == 0 && n.pos.compare(f.pos) > 0 {
			n.pos = f.pos // the parser places a block mapping at its first colon
		}
		if first, ok := seen[f.key]; ok {
			c.errs = append(c.errs, c.errorAt(f.pos, fmt.Sprintf("duplicate key %s (first defined on line %d)", quote(f.key), first.Line), ""))
			continue
		}
		seen[f.key] = f.pos
		f.value = c.convert(value.Value, depth+1)
		if t.Type == token.MergeKeyType {
			mergeAt = len(n.fields)
		}
		n.fields = append(n.fields, f)
	}
	if mergeAt >= 0 {
		n.fields = slices.Replace(n.fields, mergeAt, mergeAt+1, c.merge(n.fields[mergeAt], seen)...)
	}
}

// locate returns the position of a fragment of text within the scalar n, which may span several lines. If the fragment
// does not appear verbatim in the file, locate returns the position of the scalar.
func (s *source) locate(n *node, fragment string) Pos {
	if n.pos.Line > len(s.lines) {
		return n.pos
	}
	line := s.lines[n.pos.Line-1]
	indent := indentation(line)
	from := len(string([]rune(line)[:min(n.pos.Column-1, utf8.RuneCountInString(line))]))
	for i := n.pos.Line; ; from = 0 {
		if at := strings.Index(line[from:], fragment); at >= 0 {
			return Pos{i, 1 + utf8.RuneCountInString(line[:from+at])}
		}
		i++
		if i > len(s.lines) {
			return n.pos
		}
		if line = s.lines[i-1]; line != "" && indentation(line) <= indent {
			return n.pos // the scalar has ended
		}
	}
}

// hasTextAt reports whether the file contains fragment at the given position.
func (s *source) hasTextAt(at Pos, fragment string) bool {
	if at.Line > len(s.lines) {
		return false
	}
	line := []rune(s.lines[at.Line-1])
	return strings.HasPrefix(string(line[min(at.Column-1, len(line)):]), fragment)
}

func indentation(line string) int { return len(line) - len(strings.TrimLeft(line, " ")) }

// Package lua runs Redis scripts: Lua 5.1 with redis.call and the parts of the standard library that locks need.
//
// A script's result depends only on its text, its arguments and the replies to its commands.
//
// Scripts run on gopher-lua with a limit on instructions. Some instructions, such as concatenation, can take unbounded
// time or memory, so they are rewritten into calls that charge for their work first. Library functions do the same.
package lua

import (
	"crypto/sha1"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"

	lua "github.com/yuin/gopher-lua"
	"github.com/yuin/gopher-lua/ast"
	"github.com/yuin/gopher-lua/parse"
)

// Script is a text that has been read. It does not change, and several may run it at once.
type Script struct {
	// Title is the comment that it begins with, "" if it begins with something else, or with a long one.
	Title string
	// Commands are those that it has, in capitals, in the order of the text. Which of them it runs is decided when it runs.
	Commands []string

	code *lua.FunctionProto
	sum  string // the name by which a server knows it
}

// SHA returns the name by which EVALSHA finds the script.
func (s *Script) SHA() string { return s.sum }

// Find returns the recently read script with a given SHA-1, or nil. It lets a trace describe an EVALSHA.
func Find(sha string) *Script {
	read.Lock()
	defer read.Unlock()
	for _, once := range read.texts {
		if s, _ := once(); s != nil && s.sum == sha {
			return s
		}
	}
	return nil
}

const longestTitle = 50

// Error says where a text is no Lua.
type Error struct {
	Line, Column int    // from 1 on
	Near         string // what stands there, End behind the end of the text
	Found        string // what is wrong, as Lua says it
	Open         Block  // that the text does not end
}

// End is what Lua calls the end of a text.
const End = "<eof>"

// Block begins at a word, and ends with another. Without words it is none.
type Block struct {
	Word, End    string
	Line, Column int
}

func (e *Error) Error() string {
	return fmt.Sprintf("user_script:%d: %s near '%s'", e.Line, e.Found, e.Near)
}

// read keeps what has been read: a lock runs the same few scripts again and again.
var read = struct {
	sync.Mutex
	texts map[string]func() (*Script, error)
}{texts: map[string]func() (*Script, error){}}

// mostRead is how many texts are kept, and longest how long each may be.
const (
	mostRead = 1000
	longest  = 1 << 16
)

// Read reads a script. The error is an [*Error].
func Read(text string) (*Script, error) {
	if len(text) > longest {
		return nil, &Error{Line: 1, Column: 1, Near: End, Found: fmt.Sprintf("chunk has more than %d bytes", longest)}
	}
	read.Lock()
	once := read.texts[text]
	if once == nil {
		if len(read.texts) == mostRead {
			clear(read.texts)
		}
		once = sync.OnceValues(func() (*Script, error) { return parsed(text) })
		read.texts[text] = once
	}
	read.Unlock()
	return once()
}

func parsed(text string) (*Script, error) {
	body, err := parse.Parse(strings.NewReader(text), "")
	if err != nil {
		return nil, misread(text, err)
	}
	s := &Script{sum: fmt.Sprintf("%x", sha1.Sum([]byte(text)))}
	if comment, ok := strings.CutPrefix(strings.TrimSpace(text), "--"); ok && !strings.HasPrefix(comment, "[") {
		if comment, _, _ = strings.Cut(comment, "\n"); len(comment) <= longestTitle {
			s.Title = strings.TrimSpace(comment)
		}
	}
	if e := s.look(reflect.ValueOf(body), 0); e != nil {
		return nil, e
	}
	var no *lua.CompileError
	if s.code, err = lua.Compile(body, "user_script"); errors.As(err, &no) {
		return nil, &Error{Line: max(no.Line, 1), Column: 1, Near: End, Found: no.Message}
	}
	return s, nil
}

// misread says what the parser has found as Lua does, as far as it tells.
func misread(text string, err error) *Error {
	lines := strings.Split(text, "\n")
	e := &Error{Line: len(lines), Column: 1 + len(lines[len(lines)-1]), Near: End, Found: "syntax error"}
	var p *parse.Error
	if !errors.As(err, &p) {
		return e
	}
	if strings.HasPrefix(p.Message, "unterminated") {
		e.Found = "unfinished string"
	}
	if p.Pos.Line > 0 && p.Pos.Line <= len(lines) {
		e.Line, e.Near = p.Pos.Line, p.Token
		before := lines[e.Line-1]
		e.Column = 1 + max(0, strings.LastIndex(before[:min(p.Pos.Column, len(before))], p.Token))
	} else if e.Found == "syntax error" {
		if e.Open = unclosed(text); e.Open.Word != "" {
			e.Found = "'" + e.Open.End + "' expected"
		}
		if e.Open.Word != "" && e.Open.Line != e.Line {
			e.Found += fmt.Sprintf(" (to close '%s' at line %d)", e.Open.Word, e.Open.Line)
		}
	}
	return e
}

// ends are the words that begin a block, and those that end it.
var ends = map[string]string{"if": "end", "do": "end", "function": "end", "repeat": "until"}

// unclosed finds the innermost block that a text does not end.
func unclosed(text string) Block {
	open := []Block{{}}
	scanner, lexer := parse.NewScanner(strings.NewReader(text), ""), &parse.Lexer{}
	for {
		t, err := scanner.Scan(lexer)
		switch last := open[len(open)-1]; {
		case err != nil || t.Type == parse.EOF:
			return last
		case t.Type == parse.TString:
		case ends[t.Str] != "":
			open = append(open, Block{t.Str, ends[t.Str], t.Pos.Line, t.Pos.Column})
		case last.End != "" && t.Str == last.End:
			open = open[:len(open)-1]
		}
	}
}

// deepest is how deep a script's blocks and expressions may lie within each other.
const deepest = 200

// look goes through a script before it is compiled. It notes which commands there are, refuses what Lua 5.1 does not have and what is
// too deep to be gone through, and puts guards in.
func (s *Script) look(place reflect.Value, depth int) *Error {
	node := place
	for node.Kind() == reflect.Interface || node.Kind() == reflect.Pointer {
		node = node.Elem()
	}
	if node.Kind() == reflect.Slice {
		for i := range node.Len() {
			if e := s.look(node.Index(i), depth); e != nil {
				return e
			}
		}
	}
	if node.Kind() != reflect.Struct {
		return nil
	}
	if at, ok := node.Addr().Interface().(ast.PositionHolder); ok && depth == deepest {
		return &Error{Line: at.Line(), Column: 1, Near: End, Found: "chunk has too many syntax levels"}
	}
	if c, ok := node.Addr().Interface().(*ast.FuncCallExpr); ok {
		s.note(c)
	}
	for i := range node.NumField() {
		if f := node.Field(i); f.CanInterface() && !node.Type().Field(i).Anonymous {
			if e := s.look(f, depth+1); e != nil {
				return e
			}
		}
	}
	switch n := node.Addr().Interface().(type) {
	case *ast.GotoStmt:
		return &Error{Line: n.Line(), Column: 1, Near: n.Label, Found: "'=' expected"}
	case *ast.StringConcatOpExpr:
		place.Set(reflect.ValueOf(guard(joined, n, n.Lhs, n.Rhs)))
	case *ast.Comma3Expr:
		c := guard(several, n, n)
		c.AdjustRet = n.AdjustRet
		place.Set(reflect.ValueOf(c))
	case *ast.AssignStmt:
		for _, to := range n.Lhs {
			if to, ok := to.(*ast.AttrGetExpr); ok {
				to.Key = guard(placed, to, to.Key)
			}
		}
	case *ast.Field:
		if n.Key != nil {
			n.Key = guard(placed, n.Key, n.Key)
		}
	}
	return nil
}

// note notes the command that a call names.
func (s *Script) note(c *ast.FuncCallExpr) {
	if f, ok := c.Func.(*ast.AttrGetExpr); ok && len(c.Args) > 0 {
		in, _ := f.Object.(*ast.IdentExpr)
		name, _ := c.Args[0].(*ast.StringExpr)
		if in != nil && in.Value == "redis" && name != nil && !slices.Contains(s.Commands, strings.ToUpper(name.Value)) {
			s.Commands = append(s.Commands, strings.ToUpper(name.Value))
		}
	}
}

// The guards have names that cannot be said in the language.
const (
	joined  = "join texts"
	several = "hand values on"
	placed  = "put at a key"
)

func guard(name string, at ast.PositionHolder, args ...ast.Expr) *ast.FuncCallExpr {
	c := &ast.FuncCallExpr{Func: &ast.IdentExpr{Value: name}, Args: args}
	c.SetLine(at.Line())
	return c
}

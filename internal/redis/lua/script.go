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

// Script is a compiled script. It is immutable and safe for concurrent use.
type Script struct {
	// Title is the script's leading line comment, or "" if there is none or it exceeds 50 bytes.
	Title string
	// Commands lists the commands that the script names in string literals, in upper case, without duplicates and in
	// order of first appearance. A run need not execute all of them.
	Commands []string

	code *lua.FunctionProto
	sha  string // hexadecimal SHA-1 of the source
}

// SHA returns the SHA-1 digest that identifies the script in EVALSHA.
func (s *Script) SHA() string { return s.sha }

// Find returns the script with the given SHA-1 if [Read] has it in its cache, and nil otherwise. It lets a trace
// describe an EVALSHA command.
func Find(sha string) *Script {
	cache.Lock()
	defer cache.Unlock()
	for _, once := range cache.scripts {
		if s, _ := once(); s != nil && s.sha == sha {
			return s
		}
	}
	return nil
}

const maxTitleLen = 50

// Error is a Lua syntax error.
type Error struct {
	Line, Column int    // 1-based
	Near         string // the offending token, or End at the end of the script
	Found        string // description of the problem, worded as in Lua
	Open         Block  // the innermost unclosed block, if that is the cause
}

// End is Lua's name for the end of the input.
const End = "<eof>"

// A Block describes a Lua block by its opening keyword, its closing keyword and the position of the opening keyword.
// The zero value means no block.
type Block struct {
	Word, End    string
	Line, Column int
}

func (e *Error) Error() string {
	return fmt.Sprintf("user_script:%d: %s near '%s'", e.Line, e.Found, e.Near)
}

// cache holds the results of Read, because a lock runs the same few scripts repeatedly.
var cache = struct {
	sync.Mutex
	scripts map[string]func() (*Script, error)
}{scripts: map[string]func() (*Script, error){}}

// Limits on the number of cached scripts and on the size of a script in bytes.
const (
	maxCachedScripts = 1000
	maxScriptSize    = 1 << 16
)

// Read compiles a script, or returns the cached result. Any error is an [*Error].
func Read(text string) (*Script, error) {
	if len(text) > maxScriptSize {
		return nil, &Error{Line: 1, Column: 1, Near: End, Found: fmt.Sprintf("chunk has more than %d bytes", maxScriptSize)}
	}
	cache.Lock()
	once := cache.scripts[text]
	if once == nil {
		if len(cache.scripts) == maxCachedScripts {
			clear(cache.scripts)
		}
		once = sync.OnceValues(func() (*Script, error) { return compile(text) })
		cache.scripts[text] = once
	}
	cache.Unlock()
	return once()
}

func compile(text string) (*Script, error) {
	body, err := parse.Parse(strings.NewReader(text), "")
	if err != nil {
		return nil, syntaxError(text, err)
	}
	s := &Script{sha: fmt.Sprintf("%x", sha1.Sum([]byte(text)))}
	if comment, ok := strings.CutPrefix(strings.TrimSpace(text), "--"); ok && !strings.HasPrefix(comment, "[") {
		if comment, _, _ = strings.Cut(comment, "\n"); len(comment) <= maxTitleLen {
			s.Title = strings.TrimSpace(comment)
		}
	}
	if e := s.rewrite(reflect.ValueOf(body), 0); e != nil {
		return nil, e
	}
	s.code, err = lua.Compile(body, "user_script")
	if compileErr, ok := errors.AsType[*lua.CompileError](err); ok {
		return nil, &Error{Line: max(compileErr.Line, 1), Column: 1, Near: End, Found: compileErr.Message}
	}
	return s, nil
}

// syntaxError converts a parser error into an Error, in Lua's wording where the parser provides enough detail.
func syntaxError(text string, err error) *Error {
	lines := strings.Split(text, "\n")
	e := &Error{Line: len(lines), Column: 1 + len(lines[len(lines)-1]), Near: End, Found: "syntax error"}
	p, ok := errors.AsType[*parse.Error](err)
	if !ok {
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
		if e.Open = unclosedBlock(text); e.Open.Word != "" {
			e.Found = "'" + e.Open.End + "' expected"
		}
		if e.Open.Word != "" && e.Open.Line != e.Line {
			e.Found += fmt.Sprintf(" (to close '%s' at line %d)", e.Open.Word, e.Open.Line)
		}
	}
	return e
}

// blockEnds maps each keyword that opens a block to the keyword that closes it.
var blockEnds = map[string]string{"if": "end", "do": "end", "function": "end", "repeat": "until"}

// unclosedBlock returns the innermost block that text does not close.
func unclosedBlock(text string) Block {
	open := []Block{{}}
	scanner, lexer := parse.NewScanner(strings.NewReader(text), ""), &parse.Lexer{}
	for {
		t, err := scanner.Scan(lexer)
		switch last := open[len(open)-1]; {
		case err != nil || t.Type == parse.EOF:
			return last
		case t.Type == parse.TString:
		case blockEnds[t.Str] != "":
			open = append(open, Block{t.Str, blockEnds[t.Str], t.Pos.Line, t.Pos.Column})
		case last.End != "" && t.Str == last.End:
			open = open[:len(open)-1]
		}
	}
}

// maxDepth limits the nesting of a script's blocks and expressions.
const maxDepth = 200

// rewrite walks the syntax tree held in slot, modifying it in place before it is compiled. It records the script's
// commands, inserts calls to guards (see concatGuard), and rejects excessive nesting and syntax that Lua 5.1 lacks.
func (s *Script) rewrite(slot reflect.Value, depth int) *Error {
	node := slot
	for node.Kind() == reflect.Interface || node.Kind() == reflect.Pointer {
		node = node.Elem()
	}
	if node.Kind() == reflect.Slice {
		for i := range node.Len() {
			if e := s.rewrite(node.Index(i), depth); e != nil {
				return e
			}
		}
	}
	if node.Kind() != reflect.Struct {
		return nil
	}
	if at, ok := node.Addr().Interface().(ast.PositionHolder); ok && depth == maxDepth {
		return &Error{Line: at.Line(), Column: 1, Near: End, Found: "chunk has too many syntax levels"}
	}
	if c, ok := node.Addr().Interface().(*ast.FuncCallExpr); ok {
		s.recordCommand(c)
	}
	for i := range node.NumField() {
		if f := node.Field(i); f.CanInterface() && !node.Type().Field(i).Anonymous {
			if e := s.rewrite(f, depth+1); e != nil {
				return e
			}
		}
	}
	switch n := node.Addr().Interface().(type) {
	case *ast.GotoStmt:
		return &Error{Line: n.Line(), Column: 1, Near: n.Label, Found: "'=' expected"}
	case *ast.StringConcatOpExpr:
		slot.Set(reflect.ValueOf(guardCall(concatGuard, n, n.Lhs, n.Rhs)))
	case *ast.Comma3Expr:
		c := guardCall(varargGuard, n, n)
		c.AdjustRet = n.AdjustRet
		slot.Set(reflect.ValueOf(c))
	case *ast.AssignStmt:
		for _, to := range n.Lhs {
			if to, ok := to.(*ast.AttrGetExpr); ok {
				to.Key = guardCall(indexGuard, to, to.Key)
			}
		}
	case *ast.Field:
		if n.Key != nil {
			n.Key = guardCall(indexGuard, n.Key, n.Key)
		}
	}
	return nil
}

// recordCommand adds the name of a Redis command to s.Commands if c is a call such as redis.call("GET", key).
func (s *Script) recordCommand(c *ast.FuncCallExpr) {
	if f, ok := c.Func.(*ast.AttrGetExpr); ok && len(c.Args) > 0 {
		object, _ := f.Object.(*ast.IdentExpr)
		name, _ := c.Args[0].(*ast.StringExpr)
		if object != nil && object.Value == "redis" && name != nil && !slices.Contains(s.Commands, strings.ToUpper(name.Value)) {
			s.Commands = append(s.Commands, strings.ToUpper(name.Value))
		}
	}
}

// A guard is a function that charges steps for a concatenation, a vararg expression or a store into a table.
// Script.rewrite inserts the calls. The guards' names are not valid identifiers, so a script cannot call them as
// ordinary globals.
const (
	concatGuard = "join texts"
	varargGuard = "hand values on"
	indexGuard  = "put at a key"
)

func guardCall(name string, at ast.PositionHolder, args ...ast.Expr) *ast.FuncCallExpr {
	c := &ast.FuncCallExpr{Func: &ast.IdentExpr{Value: name}, Args: args}
	c.SetLine(at.Line())
	return c
}

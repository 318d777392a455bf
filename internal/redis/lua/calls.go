package lua

import (
	"reflect"
	"strconv"
	"strings"

	"github.com/yuin/gopher-lua/ast"
	"github.com/yuin/gopher-lua/parse"
)

// Computed stands for an argument whose value is known only when the script runs.
const Computed = "..."

// Calls returns the commands that a script's text spells out, in every branch. An argument that is neither a literal nor
// an element of args is [Computed]. A script that does not compile has no commands.
func Calls(text string, args []string) (commands [][]string) {
	if _, err := Read(text); err != nil { // Read also limits the size and the depth
		return nil
	}
	body, _ := parse.Parse(strings.NewReader(text), "")
	visitCalls(reflect.ValueOf(body), func(c *ast.FuncCallExpr) {
		if !isRedisCall(c) {
			return
		}
		var command []string
		for i, arg := range c.Args {
			if i < len(c.Args)-1 || !mayBeNoValue(arg) {
				command = append(command, argumentText(arg, args))
			}
		}
		commands = append(commands, command)
	})
	return commands
}

func visitCalls(node reflect.Value, visit func(*ast.FuncCallExpr)) {
	switch node.Kind() {
	case reflect.Interface, reflect.Pointer:
		visitCalls(node.Elem(), visit)
	case reflect.Slice:
		for i := range node.Len() {
			visitCalls(node.Index(i), visit)
		}
	case reflect.Struct:
		if c, ok := node.Addr().Interface().(*ast.FuncCallExpr); ok {
			visit(c)
		}
		for _, field := range node.Fields() {
			if field.CanInterface() {
				visitCalls(field, visit)
			}
		}
	}
}

func isRedisCall(c *ast.FuncCallExpr) bool {
	method, ok := element(c.Func, "redis").(*ast.StringExpr)
	return ok && (method.Value == "call" || method.Value == "pcall")
}

// element returns the key if e is an element of the named table, and otherwise nil.
func element(e ast.Expr, table string) ast.Expr {
	if get, ok := e.(*ast.AttrGetExpr); ok {
		if object, ok := get.Object.(*ast.IdentExpr); ok && object.Value == table {
			return get.Key
		}
	}
	return nil
}

// mayBeNoValue reports whether e can expand to nothing at the end of a list of arguments, as unpack(options) does.
func mayBeNoValue(e ast.Expr) bool {
	switch e.(type) {
	case *ast.FuncCallExpr, *ast.Comma3Expr:
		return true
	}
	return false
}

func argumentText(e ast.Expr, args []string) string {
	switch e := e.(type) {
	case *ast.StringExpr:
		return e.Value
	case *ast.NumberExpr:
		return e.Value
	}
	if index, ok := element(e, "ARGV").(*ast.NumberExpr); ok {
		if n, err := strconv.Atoi(index.Value); err == nil && n >= 1 && n <= len(args) {
			return args[n-1]
		}
	}
	return Computed
}

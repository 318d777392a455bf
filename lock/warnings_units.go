package lock

import (
	"go.starlark.net/resolve"
	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/mistake"
)

// likelySeconds is the largest TTL that is more plausible in seconds than in milliseconds.
const likelySeconds = 600

// unitWarnings finds the arguments of a call that seem to confuse seconds and milliseconds.
func (m *module) unitWarnings(call *syntax.CallExpr, assigned map[*syntax.Ident]syntax.Expr) (all []*mistake.Error) {
	w, args := m.callee(call)
	if w == nil {
		return nil
	}
	onRedis := findRedisCommand(w.name) != nil
	for place, arg := range args {
		keyword, e := splitArgument(arg)
		p := w.takes(place, keyword)
		if p < 0 || keyword == "ms" {
			continue
		}
		if id, ok := e.(*syntax.Ident); ok {
			e = assigned[id.Binding.(*resolve.Binding).First]
		}
		n, _ := starlark.AsFloat(m.value(e))
		param, key := w.params[p].name, ""
		switch {
		case onRedis && (param == "ex" || param == "seconds" || param == "timeout"):
			if isLease(e) {
				key = "warning.seconds"
			}
		case n <= 0:
		case w.name == "expire" && param == "ms" && n <= likelySeconds:
			key = "warning.expire"
		case (param == "ms" || param == "timeout") && n < 1:
			key = "warning.milliseconds"
		}
		if key != "" {
			text := hints.T(key, "function", w.name, "parameter", param, "value", n, "ms", float32(n*1000))
			all = append(all, m.fault(syntax.Start(arg), problem("%s", text)))
		}
	}
	return all
}

// callee returns the built-in that a call runs and its arguments, looking through wrappers such as retry.
func (m *module) callee(call *syntax.CallExpr) (*word, []syntax.Expr) {
	w, args := m.word(call.Fn), call.Args
	for w != nil && w.passes && w.callee < len(args) {
		w, args = m.word(args[w.callee]), args[w.callee+1:]
	}
	return w, args
}

// splitArgument returns the keyword of an argument, if it has one, and its value.
func splitArgument(arg syntax.Expr) (string, syntax.Expr) {
	if b, ok := arg.(*syntax.BinaryExpr); ok && b.Op == syntax.EQ {
		return b.X.(*syntax.Ident).Name, b.Y
	}
	return "", arg
}

func isLease(e syntax.Expr) bool {
	dot, ok := e.(*syntax.DotExpr)
	if !ok {
		return false
	}
	id, ok := dot.X.(*syntax.Ident)
	return ok && id.Name == "my" && dot.Name.Name == "lease"
}

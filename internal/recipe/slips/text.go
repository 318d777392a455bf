package slips

import "go.starlark.net/syntax"

// span returns the line of an expression and its range in that line. It reports false if the expression occupies
// several lines, or is not in the source.
func (c *checker) span(e syntax.Expr) (line []rune, from, to int, ok bool) {
	start, end := syntax.Start(e), endOf(e)
	if start.Line != end.Line || start.Line < 1 || int(start.Line) > len(c.lines) {
		return nil, 0, 0, false
	}
	line = []rune(c.lines[start.Line-1])
	from, to = int(start.Col)-1, int(end.Col)-1
	return line, from, to, 0 <= from && from < to && to <= len(line)
}

// endOf returns the position after an expression. [syntax.End] omits the bracket that closes an index or a slice.
func endOf(e syntax.Expr) syntax.Position {
	end := syntax.End(e)
	switch e := e.(type) {
	case *syntax.IndexExpr:
		end = e.Rbrack
		end.Col++
	case *syntax.SliceExpr:
		end = e.Rbrack
		end.Col++
	case *syntax.BinaryExpr:
		return endOf(e.Y)
	case *syntax.UnaryExpr:
		return endOf(e.X)
	case *syntax.CondExpr:
		return endOf(e.False)
	case *syntax.LambdaExpr:
		return endOf(e.Body)
	}
	return end
}

// source returns the text of an expression, or "" if it is not on one line.
func (c *checker) source(e syntax.Expr) string {
	line, from, to, ok := c.span(e)
	if !ok {
		return ""
	}
	return string(line[from:to])
}

// replace returns the line of an expression with text in its place, or "" if it is not on one line.
func (c *checker) replace(e syntax.Expr, text string) string {
	line, from, to, ok := c.span(e)
	if !ok {
		return ""
	}
	return string(line[:from]) + text + string(line[to:])
}

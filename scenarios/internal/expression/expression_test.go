package expression

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// TestParameterExpressions checks the values of expressions, especially arithmetic on durations.
func TestParameterExpressions(t *testing.T) {
	in := Scope{Values: map[string]any{"n": 5, "t": 6 * time.Second, "fixed": true, "who": "c1"}, ResultHint: "a parameter"}
	for _, c := range []struct {
		text string
		want any
	}{
		{"n*n + n", 30},
		{"n / 2", 2.5},
		{"int(n / 2)", 2},
		{"n % 2", 1},
		{"n ** 2", 25.0},
		{"-n", -5},
		{"max(n, 7) - min(n, 7)", 2},
		{"t * 2", 12 * time.Second},
		{"2 * t / 3", 4 * time.Second},
		{"t * 1.5", 9 * time.Second},
		{"0.5 * t", 3 * time.Second},
		{"t / 4.0", 1500 * time.Millisecond},
		{"t + duration(\"1s\") - t / 2", 4 * time.Second},
		{"t / duration(\"4s\")", 1.5},
		{"ms(t)", 6000},
		{"fixed and n > 3", true},
		{"1 < n < 5", false},
		{"fixed ? who : \"c2\"", "c1"},
		{"if fixed { n } else { 0 }", 5},
		{"who in [\"c1\", \"c2\"]", true},
		{"who + string(n)", "c15"},
		{"count([1, 5, n], # == 5)", 2},
		{"n | max(9)", 9},
	} {
		f, exprErr := Compile(c.text, in)
		if exprErr != nil {
			t.Errorf("%s: %+v", c.text, exprErr)
			continue
		}
		if got, err := f.Eval(nil, in.Values); err != nil || got != c.want {
			t.Errorf("%s: got %v (%T), %v; want %v (%T)", c.text, got, got, err, c.want, c.want)
		}
	}
}

// TestExpressionCompileErrors checks the position and text of compile errors.
func TestExpressionCompileErrors(t *testing.T) {
	in := Scope{
		Values: map[string]any{"n": 5, "t": 6 * time.Second, "requests": map[string]int{"total": 1}, "c1": struct {
			Phase string `expr:"phase"`
		}{}},
		Missing: map[string]bool{"broken": true},
	}
	for _, c := range []struct {
		text, found, suggestion string
		at                      int
	}{
		{"", "missing expression", "", 0},
		{"n +", UnexpectedEnd, "", 3},
		{"n $ 2", `syntax error: unexpected "$"`, "", 2},
		{"n n", `syntax error: unexpected "n"`, "", 2},
		{"1 + nn * zz", "undefined: nn", "", 4},
		{"request.total", "undefined: request", "requests", 0},
		{"requests.totl", "undefined: requests.totl", "total", 9},
		{`requests["totl"]`, "undefined: requests.totl", "total", 9},
		{"c1.phse", "undefined: c1.phse", "phase", 3},
		{"lenn([1])", "undefined: lenn", "", 0},
		{"repeat(\"x\", 9)", "undefined: repeat", "", 0},
		{"reduce([1], #acc + #acc)", "undefined: reduce", "", 0},
		{"t.Seconds()", "expressions do not support method calls", "", 2},
		{"n + t", "invalid operation: + (mismatched types int and duration); use ms(d) to convert a duration to milliseconds", "", 2},
		{"-t", "invalid operation: - (mismatched type duration); use ms(d) to convert a duration to milliseconds", "", 0},
		{"b\"x\" == b\"x\"", "expressions do not support byte strings", "", 0},
		{"{a: 1}.a", "expressions do not support maps", "", 0},
		{"n ?? 1", "expressions do not support the operator ??", "", 2},
		{"1; 2", "expressions do not support sequences (;)", "", 0},
	} {
		_, exprErr := Compile(c.text, in)
		if exprErr == nil {
			t.Errorf("%s: no error", c.text)
			continue
		}
		if exprErr.Found != c.found || exprErr.Offset != c.at || exprErr.Suggestion != c.suggestion {
			t.Errorf("%s: got %+v, want %s at %d, suggestion %q", c.text, exprErr, c.found, c.at, c.suggestion)
		}
	}
	if _, exprErr := Compile("n + broken + unknown", in); exprErr != ErrMissing {
		t.Errorf("an earlier error is reported again: %+v", exprErr)
	}
}

// TestExpressionRuntimeErrors checks errors that occur during evaluation.
func TestExpressionRuntimeErrors(t *testing.T) {
	values := map[string]any{"n": 0, "t": 1000 * time.Hour}
	for text, want := range map[string]string{
		"1 % n":                "integer divide by zero",
		"t * 2":                "the duration exceeds the limit of 1000h",
		"t / n":                "the duration exceeds the limit of 1000h",
		"t * t":                "cannot multiply two durations",
		"[1, 2][n + 5]":        "index out of range: 5 (array length is 2)",
		"int(\"x\")":           "invalid operation: int(x)",
		"int(1 / n)":           "int(+Inf) is out of range",
		"int(n / n)":           "int(NaN) is out of range",
		"int(2.0 ** 63)":       "is out of range",
		"duration(\"6 days\")": "time: unknown unit",
	} {
		f, exprErr := Compile(text, Scope{Values: values})
		if exprErr != nil {
			t.Errorf("%s: %+v", text, exprErr)
			continue
		}
		if got, err := f.Eval(nil, values); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, %v; want %s", text, got, err, want)
		}
	}
}

// An expression that would take minutes or gigabytes is rejected before evaluation. A single pass over many clients is
// allowed.
func TestExpressionCostLimit(t *testing.T) {
	clients := make([]string, 20_000)
	for i := range clients {
		clients[i] = fmt.Sprint("c", i+1)
	}
	values := map[string]any{"waiting": clients, "acquired": clients[:1000], "text": strings.Repeat("x", 1<<20)}
	for text, want := range map[string]error{
		"len(string(map(waiting, [waiting" + strings.Repeat(", waiting", 40) + "])))":    errTooExpensive,
		`count(waiting, "x" in waiting` + strings.Repeat(` or "x" in waiting`, 20) + ")": errTooExpensive,
		"len(map(waiting, text + #))":                        errTooExpensive,
		"waiting == waiting and map(waiting, waiting) == []": errTooExpensive,
		`all(waiting, # != "x" and # != "y")`:                nil,
		"all(acquired, # in acquired)":                       nil,
		"len(string(waiting)) > 5 and acquired[1] != text":   nil,
	} {
		f, exprErr := Compile(text, Scope{Values: values})
		if exprErr != nil {
			t.Fatalf("%s: %+v", text, exprErr)
		}
		if got, err := f.Eval(nil, values); err != want {
			t.Errorf("%s: got %v, %v; want %v", text, got, err, want)
		}
	}
}

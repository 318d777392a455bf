package recipe

import (
	"strings"

	"lockstep/internal/text/termtext"

	"go.starlark.net/starlark"
)

const (
	maxPrintLength = 200  // characters of one line of output
	printSteps     = 1000 // cost of a line, which stays in the trace
)

// printValues implements "print". It does not block, and so cannot change the behavior of a run.
func printValues(t *starlark.Thread, b *starlark.Builtin, args starlark.Tuple, kwargs []starlark.Tuple) (starlark.Value, error) {
	separator := " "
	var ignored starlark.Value
	if err := starlark.UnpackArgs(b.Name(), nil, kwargs, "sep?", &separator, "end?", &ignored, "flush?", &ignored); err != nil {
		return nil, err
	}
	if err := chargeSteps(t, printSteps+totalSize(args)+len(args)*len(separator)/16); err != nil {
		return nil, err
	}
	l := taskOf(t).lock
	if l == nil {
		return starlark.None, nil
	}
	if out, ok := l.env.(printer); ok {
		out.Print(printedLine(args, separator))
	}
	return starlark.None, nil
}

// printedLine formats the arguments of "print" as one short line.
func printedLine(args starlark.Tuple, separator string) string {
	parts := make([]string, len(args))
	for i, v := range args {
		var isString bool
		if parts[i], isString = starlark.AsString(v); !isString {
			parts[i] = v.String()
		}
	}
	line := strings.ReplaceAll(strings.Join(parts, separator), "\n", " ")
	return termtext.Abridge(line, maxPrintLength)
}

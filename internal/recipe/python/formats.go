package python

import (
	"regexp"
	"strconv"
	"strings"
)

var (
	percentField = regexp.MustCompile(`%(?:%|([-+ #\d.]*)([a-zA-Z]))`)
	braceField   = regexp.MustCompile(`\{\{|\}\}|\{([^{}]*)\}`)
	zeroPadding  = regexp.MustCompile(`^(?:0>|0)(\d+)d?$`)
)

// withSpec returns an expression that applies a format specification to a value. Only zero padding is kept, because
// names depend on it. Other widths and precisions are for display.
func withSpec(value, spec string) string {
	if m := zeroPadding.FindStringSubmatch(spec); m != nil {
		return "str(" + value + ").zfill(" + m[1] + ")"
	}
	return value
}

// rewritePercent removes the flags and widths from the left operand of %.
func rewritePercent(m match) bool {
	end := m.operandAfter(m.end)
	if end < 0 {
		return false
	}
	operand := m.slice(m.end, end).trim()
	args, isTuple := []string{operand.text}, operand.mask[0] == '(' && operand.partner(0) == len(operand.text)-1
	if isTuple {
		args = operand.slice(1, len(operand.text)-1).items()
	}
	n := 0
	format := percentField.ReplaceAllStringFunc(m.group(1).text, func(field string) string {
		if field == "%%" {
			return field
		}
		n++
		if len(field) == len("%d") || n > len(args) {
			return field
		}
		args[n-1] = withSpec(args[n-1], field[1:])
		return "%s"
	})
	values := strings.Join(args, ", ")
	if isTuple {
		values = "(" + values + ")"
	}
	return format != m.group(1).text && n == len(args) && m.replace(m.start, end, format+" % "+values)
}

// rewriteFormat removes the specifications from the positional fields of a call of "format".
func rewriteFormat(m match) bool {
	list, end, ok := m.arguments()
	args, next := list.items(), 0
	format := braceField.ReplaceAllStringFunc(m.group(1).text, func(field string) string {
		if field == "{{" || field == "}}" {
			return field
		}
		name, spec, _ := strings.Cut(field[1:len(field)-1], ":")
		i, err := strconv.Atoi(name)
		if name == "" {
			i, err, next = next, nil, next+1
		}
		if spec == "" || err != nil || i < 0 || i >= len(args) {
			return field
		}
		args[i] = withSpec(args[i], spec)
		return "{" + name + "}"
	})
	return ok && format != m.group(1).text && m.replace(m.start, end, format+".format("+strings.Join(args, ", ")+")")
}

// rewriteFString converts an f-string to a call of "format".
func rewriteFString(m match) bool {
	var args []string
	format := braceField.ReplaceAllStringFunc(m.group(3).text, func(field string) string {
		if field == "{{" || field == "}}" {
			return field
		}
		expr, spec, _ := newCode(field[1 : len(field)-1]).cut(":")
		value, label := strings.TrimSuffix(expr.text, "!s"), ""
		if v, ok := strings.CutSuffix(value, "!r"); ok {
			value = "repr(" + v + ")"
		} else if v, ok := strings.CutSuffix(value, "="); ok {
			value, label = v, value
		}
		args = append(args, withSpec(value, spec.text))
		return label + "{}"
	})
	if args != nil || strings.ContainsAny(format, "{}") {
		format += ".format(" + strings.Join(args, ", ") + ")"
	}
	if strings.HasPrefix(strings.TrimSpace(m.mask[m.end:]), `"`) || strings.HasPrefix(strings.TrimSpace(m.mask[m.end:]), `f"`) {
		format += " +" // adjacent literals
	}
	return m.replace(m.start, m.end, m.group(1).text+m.group(2).text+format)
}

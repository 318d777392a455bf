package python

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// statementStart matches the start of a statement, which may follow a block's header on the same line.
const statementStart = `(?:^|[:;]\s*)`

var statementRules = []rule{
	newRule("prose", `^[^=]*$`, func(m match) bool { return m.isProse() && m.giveUp("") }),
	newRule("import", `^(import\s|from\s+[\w.]+\s+import\b)`, removeImport),
	newRule("async", `\b(async|await)\s+`, replaceWith("")),
	newRule("annotation", `^def\s+\w+\s*\(`, removeAnnotations),
	newRule("annotation", `^([\w.]+)\s*:[^=]`, removeVariableAnnotation),
	newRule("raise", statementStart+`(raise)\b\s*([\w.]*)`, rewriteRaise),
	newRule("assert", `^assert\s`, rewriteAssert),
	newRule("del", statementStart+`(del)\b\s*`, rewriteDel),
	newRule("global", `^(global|nonlocal)\s`, manually("pass")),
	newRule("yield", `^yield\b`, manually("pass")),
	newRule("class", `^class\s+(\w+)`, func(m match) bool { return m.giveUp("def " + m.group(1).text + "():") }),
	newRule("decorator", `^@`, manually("")),
	newRule("main", `^if\s+__name__\b`, manually("def _main():")),
	newRule("with", `^with\b`, func(m match) bool { return m.giveUp(placeholderBlock(m.code)) }),
	newRule("loop-else", `^else\s*:$`, func(m match) bool { return m.followsLoop() && m.giveUp("if True:") }),
}

func replaceWith(text string) func(match) bool {
	return func(m match) bool { return m.replace(m.start, m.end, text) }
}

func manually(placeholder string) func(match) bool {
	return func(m match) bool { return m.giveUp(placeholder) }
}

var asClause = regexp.MustCompile(`\sas\s+(\w+)`)

// placeholderBlock returns a valid header for a block, which defines the same name as the given header.
func placeholderBlock(header code) string {
	_, body, _ := header.cut(":")
	if m := asClause.FindStringSubmatch(header.mask); m != nil {
		return "for " + m[1] + " in []:" + body.text
	}
	return "if True:" + body.text
}

var loopHeader = regexp.MustCompile(`^(for|while)\b`)

// followsLoop reports whether the previous statement at the same level is a loop.
func (s *statement) followsLoop() bool {
	for i := s.index - 1; i >= 0; i-- {
		if other := s.file.statements[i]; len(other.indent) <= len(s.indent) {
			return loopHeader.MatchString(strings.TrimSpace(other.original))
		}
	}
	return false
}

func removeImport(m match) bool {
	if m.indent != "" { // it may be the only statement of its block
		return m.replaceAll("pass")
	}
	return m.replaceAll("")
}

// removeAnnotations removes the first annotation from a function's header.
func removeAnnotations(m match) bool {
	params, end, ok := m.arguments()
	if !ok {
		return false
	}
	if result, _, found := m.slice(end, len(m.text)).cut(":"); found && strings.Contains(result.mask, "->") {
		return m.replace(end, end+len(result.text), "")
	}
	at := annotatedParameter.FindStringSubmatchIndex(params.outline())
	return at != nil && m.replace(m.end+at[2], m.end+at[3], "")
}

var annotatedParameter = regexp.MustCompile(`(?:^|,)\s*\**\w+(\s*:[^,=]*[^,=\s])`)

func removeVariableAnnotation(m match) bool {
	switch name := m.group(1).text; name {
	case "else", "try", "except", "finally", "lambda":
		return false
	default:
		if _, value, found := m.cut("="); found {
			return m.replaceAll(name + " =" + value.text)
		}
		return m.replaceAll(name + " = None")
	}
}

func rewriteRaise(m match) bool {
	name, why := m.group(2).text, ""
	if name == "" {
		return m.giveUp(m.text[:m.groups[2]] + "pass")
	}
	m.end++
	if strings.HasPrefix(m.mask[m.end-1:], "(") {
		if args, _, _ := m.arguments(); args.items() != nil {
			why = args.items()[0]
		}
	} else if name == strings.ToLower(name) { // a variable that holds a caught error
		why = name
	}
	return m.replace(m.groups[2], len(m.text), "fail("+cmp.Or(why, strconv.Quote(name))+")")
}

func rewriteAssert(m match) bool {
	condition, why, _ := m.slice(m.end, len(m.text)).cut(",")
	return m.replaceAll("if not " + asOperand(condition.trim().text) + ": fail(" + cmp.Or(why.trim().text, `"assertion failed"`) + ")")
}

// followsDeletionOf reports whether the same function has already passed a variable to "delete".
func (s *statement) followsDeletionOf(variable string) bool {
	deletion := regexp.MustCompile(`\bdelete[(,]\s*` + regexp.QuoteMeta(variable) + `[,)]`)
	for _, other := range slices.Backward(s.file.statements[:s.index+1]) {
		if deletion.MatchString(other.mask) {
			return true
		}
		if strings.HasPrefix(other.mask, "def ") {
			break
		}
	}
	return false
}

func rewriteDel(m match) bool {
	target, start := m.slice(m.end, len(m.text)), m.groups[2]
	if !wholeOperand.MatchString(target.outline()) {
		return m.giveUp(m.text[:start] + "pass")
	}
	if !strings.HasSuffix(target.mask, "]") {
		if !m.followsDeletionOf(target.text) { // the author may mean to delete the znode that it names
			return m.giveUp(m.text[:start] + "pass")
		}
		return m.replace(start, len(m.text), target.text+" = None")
	}
	last := len(target.text) - 1
	open := target.partner(last)
	if open <= 0 || strings.Contains(target.mask[open:], ":") {
		return m.giveUp(m.text[:start] + "pass")
	}
	return m.replace(start, len(m.text), target.text[:open]+".pop("+target.text[open+1:last]+")")
}

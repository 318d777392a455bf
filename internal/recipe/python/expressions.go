package python

import (
	"regexp"
	"strconv"
	"strings"
)

var expressionRules = []rule{
	newRule("f-string", `\b(?:[fF]([rR]?)|([rR])[fF])("~*")`, rewriteFString),
	newRule("is", `\bis\s+not\b`, replaceWith("!=")),
	newRule("is", `\bis\b`, replaceWith("==")),
	newRule("and", `\s*&&\s*`, replaceWith(" and ")),
	newRule("or", `\s*\|\|\s*`, replaceWith(" or ")),
	newRule("identity", `([=!]=)=`, func(m match) bool { return m.replace(m.start, m.end, m.group(1).text) }),
	newRule("not", `!\s*()[\w(]`, rewriteNot),
	newRule("increment", `^([\w.]+)\s*(\+\+|--);?$`, func(m match) bool { return m.replaceAll(m.group(1).text + " " + m.group(2).text[:1] + "= 1") }),
	newRule("constant", `\b(null|nil|true|false)\b`, library(rewriteConstant)),
	newRule("flags", `\[`+flagPair+`\]`, joinFlags),
	newRule("flags", flagPair, joinFlags),
	newRule("mode", `\b(\w+)(?:\.\w+)*\.((?:PERSISTENT|EPHEMERAL)(?:_SEQUENTIAL)?|CONTAINER)\b`, library(removeModePrefix)),
	newRule("power", `\*\*=?`, rewritePower),
	newRule("generator", `\bfor\b`, rewriteGenerator),
	newRule("chain", `[<>=!]=|[<>]`, rewriteChain),
	newRule("walrus", `:=`, func(m match) bool { m.manual = true; return m.replace(m.start, m.end, "==") }),
	newRule("adjacent", `"~*"()\s+\w?"~*"(\s*[%.])?`, joinStrings),
	newRule("digits", `\b\d+(_\d+)+\b`, func(m match) bool { return m.replace(m.start, m.end, strings.ReplaceAll(m.group(0).text, "_", "")) }),
	newRule("bytes", `\bb("~*")`, func(m match) bool { return m.replace(m.start, m.end, m.group(1).text) }),
	newRule("sleep", `\b(?:(time|asyncio)\.)?(sleep)\(`, library(rewriteSleep)),
	newRule("time", `\b(time)\.time\(\)`, library(replaceWith("(wall_clock() / 1000)"))),
	newRule("time", `\b(time)\.(?:monotonic|perf_counter)\(\)`, library(replaceWith("(clock() / 1000)"))),
	newRule("uuid", `\bstr\((?:(uuid)\.)?(uuid[14])\(\)\)`, library(replaceWith("unique()"))),
	newRule("uuid", `\b(?:(uuid)\.)?(uuid[14])\(\)(?:\.hex\b)?`, library(replaceWith("unique()"))),
	newRule("random", `\b(random)\.(?:random|uniform|randint)\(`, library(rewriteJitter)),
	newRule("logging", `\b(logging|logger|log)\.(?:debug|info|warning|error)\(`, library(replaceWith("print("))),
	newRule("getattr", `\b(hasattr|getattr)\(`, library(rewriteGetattr)),
	newRule("receiver", `\b(zk|client|r|redis|redis_client)\.(\w+)\(`, removeReceiver),
	newRule("eval", `\b(eval|evalsha)\(`, library(rewriteEval)),
}

// runtimeRules match code that Starlark accepts, but that always fails when it runs.
var runtimeRules = []rule{
	newRule("sort", statementStart+`([\w.]+)\.sort\(`, inPlace("sorted")),
	newRule("reverse", statementStart+`([\w.]+)\.reverse\(`, inPlace("reversed")),
	newRule("wait", `\.(wait)\(\)`, builtinMethod(rewriteWait)),
	newRule("field", `\.([cmp]zxid|[cm]time|[ca]?version|ephemeralOwner|dataLength|numChildren|passed)\(\)`, builtinMethod(removeCall)),
	newRule("bytes", `(\w*)\.(?:en|de)code\((?:"~*")?\)`, removeCodec),
	newRule("format", `("~*")\s*%`, rewritePercent),
	newRule("format", `("~*")\.format\(`, rewriteFormat),
}

// isField reports whether the match follows a dot.
func (m match) isField() bool { return strings.HasSuffix(m.mask[:m.start], ".") }

// library restricts a rule to the matches whose first name is not the file's own.
func library(apply func(match) bool) func(match) bool {
	return func(m match) bool {
		name := m.group(1).text
		if name == "" {
			name = m.group(2).text
		}
		return !m.isField() && !m.file.defines(name) && apply(m)
	}
}

// builtinMethod restricts a rule to the matches whose first group cannot be a function that the file keeps in a field.
func builtinMethod(apply func(match) bool) func(match) bool {
	return func(m match) bool {
		return !m.file.assignsField(m.group(1).text) && apply(m)
	}
}

// rewriteWait rewrites "event.wait()" to "wait(event)".
func rewriteWait(m match) bool {
	from := m.operandBefore(m.start)
	return from >= 0 && m.text[from:m.start] != "my" && m.replace(from, m.end, "wait("+m.text[from:m.start]+")")
}

func removeCall(m match) bool { return m.replace(m.groups[3], m.end, "") }

func removeReceiver(m match) bool {
	return !m.isField() && !m.file.defines(m.group(1).text) && m.file.isBuiltin(m.group(2).text) && m.replace(m.start, m.groups[4], "")
}

// endOfCondition matches what may follow the operand of "!". Before another operator, "not" would group differently.
var endOfCondition = regexp.MustCompile(`^\s*($|[:),]|and\b|or\b)`)

func rewriteNot(m match) bool {
	from := m.groups[2]
	to := m.operandAfter(from)
	return to >= 0 && endOfCondition.MatchString(m.mask[to:]) && m.replace(m.start, from, "not ")
}

var constantNames = map[string]string{"null": "None", "nil": "None", "true": "True", "false": "False"}

func rewriteConstant(m match) bool { return m.replace(m.start, m.end, constantNames[m.group(1).text]) }

func removeModePrefix(m match) bool {
	return m.group(1).text != "my" && m.replace(m.start, m.end, m.group(2).text)
}

func removeCodec(m match) bool { return m.group(1).text != "my" && m.replace(m.groups[3], m.end, "") }

func inPlace(function string) func(match) bool {
	return func(m match) bool {
		args, end, ok := m.arguments()
		list := m.group(1).text
		isFunction := list == "children" && !m.file.defines(list) // the call is missing, which its own error says
		return ok && list != "my" && !isFunction && end == len(m.text) &&
			m.replace(m.groups[2], end, list+" = "+function+"("+strings.Join(append([]string{list}, args.items()...), ", ")+")")
	}
}

func rewritePower(m match) bool {
	from, to := m.operandBefore(m.start), m.operandAfter(m.end)
	if from < 0 || to < 0 || strings.HasPrefix(strings.TrimSpace(m.mask[to:]), "**") { // ** groups from the right
		return false
	}
	base, prefix := m.slice(from, m.start).trim().text, ""
	if base == "lambda" {
		return false
	}
	if m.end-m.start == len("**=") {
		prefix, to = base+" = ", len(m.text)
	}
	return m.replace(from, to, prefix+"pow("+base+", "+m.slice(m.end, to).trim().text+")")
}

func rewriteGenerator(m match) bool {
	open := m.enclosing(m.start)
	if open < 0 || m.mask[open] != '(' {
		return false
	}
	closing := m.partner(open)
	if closing < 0 {
		return false
	}
	list := "[" + m.text[open+1:closing] + "]"
	if m.operandBefore(open) >= 0 && m.mask[open-1] != ' ' { // the parentheses belong to a call
		list = "(" + list + ")"
	}
	return m.replace(open, closing+1, list)
}

var (
	middleOfChain  = regexp.MustCompile(`^([^<>=!,:]+?)\s*([<>=!]=|[<>][^<>])`)
	lowPrecedence  = regexp.MustCompile(`\b(and|or|if|else|for|in|not|lambda)\b`)
	negatedOperand = regexp.MustCompile(`\bnot\s+[^<>=!,:]*$`)
)

// rewriteChain rewrites "a < b < c" to "a < b and b < c".
func rewriteChain(m match) bool {
	end := len(m.text)
	if open := m.enclosing(m.start); open >= 0 {
		end = m.partner(open)
	}
	if end < m.end || m.start > 0 && strings.Contains("<>-", m.mask[m.start-1:m.start]) {
		return false
	}
	rest := m.slice(m.end, end)
	at := middleOfChain.FindStringSubmatchIndex(rest.outline())
	if at == nil || lowPrecedence.MatchString(rest.outline()[:at[3]]) {
		return false
	}
	middle := rest.slice(0, at[3]).trim()
	m.manual = middle.mayRequest() || negatedOperand.MatchString(m.mask[:m.start])
	return m.replace(m.end+at[3], m.end+at[3], " and "+middle.text)
}

// joinStrings puts a plus sign between adjacent literals, and parentheses around them if an operator follows.
func joinStrings(m match) bool {
	if m.group(2).text == "" {
		return m.replace(m.groups[2], m.groups[2], " +")
	}
	return m.replace(m.start, m.groups[4], "("+m.text[m.start:m.groups[2]]+" +"+m.text[m.groups[2]:m.groups[4]]+")")
}

func rewriteSleep(m match) bool {
	args, end, ok := m.arguments()
	seconds := args.trim().text
	ms := asOperand(seconds) + " * 1000"
	if n, err := strconv.ParseFloat(seconds, 64); err == nil {
		ms = strconv.FormatFloat(n*1000, 'f', -1, 32)
	}
	return ok && m.replace(m.start, end, "pause("+ms+")")
}

var delayWord = regexp.MustCompile(`(?i)pause|sleep|delay|jitter|backoff`)

// rewriteJitter replaces a random delay with its mean. Random numbers for any other purpose need a manual edit.
func rewriteJitter(m match) bool {
	args, end, ok := m.arguments()
	mean := "0.5"
	if limits := args.items(); len(limits) == 2 {
		mean = "((" + limits[0] + " + " + limits[1] + ") / 2)"
	}
	return ok && delayWord.MatchString(m.mask) && m.replace(m.start, end, mean)
}

var quotedName = regexp.MustCompile(`^["'](\w+)["']$`)

func rewriteGetattr(m match) bool {
	list, end, _ := m.arguments()
	args := list.items()
	if len(args) < 2 || args[0] != "my" || !quotedName.MatchString(args[1]) {
		return false
	}
	field := "my." + strings.Trim(args[1], `"'`)
	switch {
	case m.group(1).text == "hasattr":
		field = "(" + field + " != None)"
	case len(args) > 2 && args[2] != "None":
		field = "(" + args[2] + " if " + field + " == None else " + field + ")"
	}
	return m.replace(m.start, end, field)
}

// rewriteEval converts redis-py's key count to separate lists of keys and arguments.
func rewriteEval(m match) bool {
	list, end, _ := m.arguments()
	args := list.items()
	if len(args) < 2 {
		return false
	}
	n, err := strconv.Atoi(args[1])
	if err != nil || n < 0 || n > len(args)-2 {
		return false
	}
	return m.replace(m.end, end, args[0]+", ["+strings.Join(args[2:2+n], ", ")+"], ["+strings.Join(args[2+n:], ", ")+"])")
}

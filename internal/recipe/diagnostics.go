package recipe

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/i18n"
	"lockstep/internal/recipe/python"
	"lockstep/internal/redis/lua"
	"lockstep/internal/text/mistake"
	"lockstep/internal/text/textfile"
)

// messages holds the texts of diagnostics, and the comments that [Recipe.Inlined] adds.
var messages = i18n.Area("recipe")

// hintFor returns the English message with the given key, or "" if there is none.
func hintFor(key string) string { return messages.English()[key] }

// syntaxError converts a parser error into a diagnostic.
func (s Source) syntaxError(err error) *mistake.Error {
	e, ok := errors.AsType[syntax.Error](err)
	if !ok {
		return s.errorAt(syntax.MakePosition(nil, 1, 1), err)
	}
	lines := strings.Split(s.Text, "\n")
	got, want, ok := strings.Cut(strings.TrimPrefix(e.Msg, "got "), ", want ")
	if ok && got == "newline" && e.Pos.Col == 1 && e.Pos.Line > 1 { // the parser reports the next line
		e.Pos.Line--
		e.Pos.Col = int32(1 + len([]rune(lines[e.Pos.Line-1])))
	}
	n := min(max(int(e.Pos.Line), 1), len(lines))
	line := []rune(lines[n-1])
	rest := string(line[min(len(line), max(0, int(e.Pos.Col)-1)):])
	if l, i := textfile.FindLookalike(rest); i == 0 || i > 0 && strings.HasSuffix(e.Msg, " in string") && l.ASCII == rest[:1] {
		e.Pos.Col += int32(i)
		return s.errorAt(e.Pos, diagnosticf("%s", l.Message()))
	}
	if strings.Contains(e.Msg, "indent") &&
		slices.ContainsFunc(lines[:n-1], func(above string) bool { return mixedIndent(above, lines[n-1]) }) {
		return s.errorAt(e.Pos, errMixedIndent)
	}
	isInString := strings.HasSuffix(e.Msg, " in string") // a string without its closing quote hides the brackets after it
	if b, isOpen := python.FindUnclosed(s.Text, int(e.Pos.Line), int(e.Pos.Col)); isOpen && !isInString {
		text := messages.English().T("starlark.unclosed", "name", quote(b.Open), "other", quote(b.Close))
		return s.errorAt(syntax.MakePosition(nil, int32(b.Line), int32(b.Column)), diagnosticf("%s", text))
	}
	if strings.HasPrefix(strings.TrimSpace(lines[n-1]), "assert ") {
		got = "assert"
	}
	switch hint := hintFor("keyword." + got); {
	case !ok:
		return s.errorAt(e.Pos, interpreterDiagnostic(e.Msg))
	case hint != "":
		return s.errorAt(e.Pos, diagnosticf("Starlark does not support %q; %s", got, hint))
	case hasSlashComment(line, int(e.Pos.Col)):
		return s.errorAt(e.Pos, diagnosticf("syntax error: unexpected %s; %s", tokenName(got), hintFor("starlark.comment")))
	case got == "indent":
		return s.errorAt(e.Pos, diagnosticf("syntax error: unexpected indentation"))
	case got == "string literal":
		return s.errorAt(e.Pos, diagnosticf("syntax error: unexpected string; Starlark has no f-strings, so use %% to format strings and + to join them"))
	case got == "'='" && want == "':'":
		return s.errorAt(e.Pos, diagnosticf(`syntax error: unexpected "="; use == to compare`))
	case got == "if" && want == "':'":
		return s.errorAt(e.Pos, diagnosticf(`syntax error: unexpected "else if"; use elif`))
	}
	return s.errorAt(e.Pos, newDiagnostic("syntax error: unexpected "+tokenName(got), tokenName(want)))
}

// slashComment matches a line up to the start of a comment in the style of Java or Go.
var slashComment = regexp.MustCompile(`^[^#]*?(^|\s)(//|/\*)`)

// hasSlashComment reports whether such a comment may have caused a syntax error at a column of the line.
func hasSlashComment(line []rune, column int) bool {
	return slashComment.MatchString(string(line[:min(len(line), column+1)]))
}

var luaHintKeys = map[string]string{"!": "lua.not", "=": "lua.equal", "&": "lua.and", "|": "lua.or"}

// luaSyntaxError describes a syntax error in an embedded Lua script.
func luaSyntaxError(e *lua.Error) *diagnostic {
	return diagnosticf("Lua syntax error: %s", luaProblem(e))
}

func luaProblem(e *lua.Error) string {
	switch hint := hintFor(luaHintKeys[e.Near]); {
	case e.Open.Word != "":
		return fmt.Sprintf("%q has no matching %q", e.Open.Word, e.Open.End)
	case e.Found == "unfinished string":
		return "string has no closing quote"
	case hint != "":
		return fmt.Sprintf("unexpected %q; %s", e.Near, hint)
	case e.Near == lua.End && e.Found != "syntax error":
		return e.Found
	case e.Near == lua.End:
		return "unexpected end of script"
	case !utf8.ValidString(e.Near):
		return "non-ASCII characters are allowed only in strings and comments"
	}
	return fmt.Sprintf("unexpected %q", e.Near)
}

// tokenName returns the name that diagnostics use for a Starlark token.
func tokenName(name string) string {
	switch name {
	case "newline":
		return "end of line"
	case "primary expression":
		return "an expression"
	case "indent":
		return "an indented block"
	case "outdent":
		return "end of block"
	}
	if name == "identifier" || strings.Contains(name, " ") {
		return name
	}
	return quote(strings.Trim(name, "'"))
}

// An interpreterRule selects a message by a pattern of the interpreter's own.
type interpreterRule struct {
	pattern *regexp.Regexp
	key     string
}

// interpreterHints pairs patterns of the interpreter's error messages with the message keys of advice.
var interpreterHints = []interpreterRule{
	{regexp.MustCompile(`^unexpected input character '[!?]'$`), "starlark.operator"},
	{regexp.MustCompile(`^unexpected (newline|EOF) in string$`), "starlark.string"},
	{regexp.MustCompile(`^cannot reassign `), "starlark.global"},
	{regexp.MustCompile(` called recursively$`), "starlark.recursion"},
	{regexp.MustCompile(`^can't assign to \.\S+ field`), "starlark.field"},
	{regexp.MustCompile(` referenced before assignment$`), "starlark.unassigned"},
	{regexp.MustCompile(`^int: invalid literal with base 10: \S*\D\d{10}$`), "starlark.digits"},
	{regexp.MustCompile(` does not associate with `), "starlark.chain"},
	{regexp.MustCompile(`^got (string|NoneType) in sequence assignment`), "starlark.unpack"},
	{regexp.MustCompile(`^invalid operation: mode [|+&] mode$`), sequentialHint},
	{regexp.MustCompile(`\b(got|of type|operand|operation:?) function\b|\bfunction value is not iterable$`), "starlark.uncalled"},
	{regexp.MustCompile(`^invalid operation: .* function$|\bfunction .*not implemented$`), "starlark.uncalled"},
}

// interpreterRewordings pairs patterns of the interpreter's messages that would mislead with the keys of replacements.
var interpreterRewordings = []interpreterRule{
	{regexp.MustCompile(`^int: invalid literal with base 10: $`), "starlark.empty-number"},
	{regexp.MustCompile(`cannot [a-z ]+ frozen (list|hash table)$`), "starlark.frozen"},
	{regexp.MustCompile(`out of range: empty list of children$`), "starlark.empty-list"}, // by_number may have emptied it
}

// earlyLocal matches the interpreter's error for a statement such as "children = children()".
var earlyLocal = regexp.MustCompile(`^local variable (\w+) referenced before assignment$`)

func isPredeclaredName(name string) bool { return isBuiltinName(name) || starlark.Universe.Has(name) }

// typeMismatch matches the interpreter's errors for an operator that does not accept the types of its operands.
var typeMismatch = regexp.MustCompile(`^unknown binary op: | not implemented$| requires string as left operand`)

// withOperands adds the values of the operands to an error that names only their types.
func withOperands(err error, x, y starlark.Value) error {
	if !typeMismatch.MatchString(err.Error()) {
		return err
	}
	operands := messages.English().T("starlark.operands", "text", describeValue(x), "kind", describeValue(y))
	return diagnosticf("%s; %s", interpreterDiagnostic(err.Error()).found, operands)
}

// barePhrase matches the interpreter's errors that repeat several words of the recipe's own text without quotes. Such words
// would be taken for a part of the error, and translated. The second group is that text.
var barePhrase = regexp.MustCompile(`^(int: invalid literal with base \d+: |invalid float literal: )(.* .*)()$`)

// bareKeyword is like barePhrase for a field of a format string.
var bareKeyword = regexp.MustCompile(`^(format: keyword )(.* .*)( not found)$`)

func quoteOwnText(text string) string {
	for _, pattern := range []*regexp.Regexp{barePhrase, bareKeyword} {
		if parts := pattern.FindStringSubmatch(text); parts != nil {
			return parts[1] + quote(parts[2]) + parts[3]
		}
	}
	return text
}

// interpreterDiagnostic converts an interpreter message into a diagnostic, with advice if there is any.
func interpreterDiagnostic(text string) *diagnostic {
	if strings.HasPrefix(text, "Starlark computation cancelled") {
		return errStepLimit
	}
	if operation, ok := strings.CutPrefix(text, "unknown binary op: "); ok {
		text = fmt.Sprintf("invalid operation: %s", operation)
	}
	if local := earlyLocal.FindStringSubmatch(text); local != nil && isPredeclaredName(local[1]) {
		return diagnosticf("%s; %s", text, messages.English().T("starlark.hidden", "name", local[1]))
	}
	for _, r := range interpreterRewordings {
		if r.pattern.MatchString(text) {
			return diagnosticf("%s", hintFor(r.key))
		}
	}
	for _, h := range interpreterHints {
		if h.pattern.MatchString(text) {
			return diagnosticf("%s; %s", text, hintFor(h.key))
		}
	}
	return diagnosticf("%s", quoteOwnText(text))
}

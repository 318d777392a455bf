package python

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

var (
	tryClause    = regexp.MustCompile(`^(try|except|finally)\b`)
	exceptClause = regexp.MustCompile(`^except\s+\(?([\w.,\s]+?)\)?(?:\s+as\s+(\w+))?\s*:$`)
	soleCall     = regexp.MustCompile(`^(?:([\w., ]+?)\s*=\s*)?([\w.]+)\((~*)\)$`) // matches an outline
	compound     = regexp.MustCompile(`^(if|for|while|def)\b`)
)

// rewriteTryStatements rewrites simple try statements to calls of "catch", and marks all others as manual edits.
func (f *file) rewriteTryStatements() {
	for _, s := range f.statements {
		if s.mask == "try:" {
			rewriteTry(s)
		}
		if keyword := tryClause.FindString(s.mask); keyword != "" {
			if _, next := s.block(); keyword == "try" && next != nil && strings.HasPrefix(next.mask, "finally") {
				keyword = "finally" // it catches nothing, so the advice for a handler does not apply
			}
			s.reasons = []string{keyword}
			s.giveUp(placeholderBlock(s.code))
		}
	}
}

// block returns the statements that are indented under s, and the statement after them if it is at the level of s.
func (s *statement) block() (body []*statement, next *statement) {
	rest := s.file.statements[s.index+1:]
	end := slices.IndexFunc(rest, func(other *statement) bool { return len(other.indent) <= len(s.indent) })
	switch {
	case end < 0:
		return rest, nil
	case rest[end].indent != s.indent:
		return rest[:end], nil
	}
	return rest[:end], rest[end]
}

// rewriteTry rewrites a try statement that has one handler, and in which only the first statement sends a request:
//
//	try:                       result = catch("NodeExistsError", create, name)
//	    my.node = create(name) if result != "NodeExistsError":
//	    return                     my.node = result; return
//	except NodeExistsError:    else:
//
// It leaves any other statement unchanged.
func rewriteTry(try *statement) {
	body, handler := try.block()
	if len(body) == 0 || handler == nil || !isSimpleTry(body, handler) {
		return
	}
	first, clause := body[0], exceptClause.FindStringSubmatch(handler.mask)
	at := soleCall.FindStringSubmatchIndex(first.outline())
	names, operator := errorNames(clause[1])
	result := clause[2]
	if result == "" && !try.file.defines("result") {
		result = "result"
	} else if result == "" {
		result = "result" + strconv.Itoa(try.line)
	}
	if at == nil || names == "" {
		return
	}
	for _, s := range try.file.statements[try.index : handler.index+1] {
		s.change = try.change
	}
	call, assignment := match{statement: first, groups: at}, ""
	if target := call.group(1).text; target != "" {
		assignment = target + " = " + result
	}
	try.replaceAll(result + " = catch(" + strings.Join(append([]string{names, call.group(2).text}, call.group(3).items()...), ", ") + ")")
	try.reasons = append([]string{"catch"}, first.reasons...)
	first.reasons, first.indent = nil, try.indent
	first.addReason("catch")
	handler.addReason("catch")
	succeeded := "if " + result + operator[0] + names + ":"
	handler.replaceAll("else:")
	switch {
	case len(body) == 1 && assignment == "":
		first.replaceAll("")
		handler.replaceAll("if " + result + operator[1] + names + ":")
	case len(body) == 1:
		first.replaceAll(succeeded + " " + assignment)
	case assignment != "":
		body[1].replaceAll(assignment + "; " + body[1].text)
		body[1].addReason("catch")
		fallthrough
	default:
		first.replaceAll(succeeded)
	}
}

func isSimpleTry(body []*statement, handler *statement) bool {
	if _, next := handler.block(); next != nil && (tryClause.MatchString(next.mask) || strings.HasPrefix(next.mask, "else")) {
		return false
	}
	if !exceptClause.MatchString(handler.mask) || strings.Contains(body[0].text, "\n") || body[0].manual {
		return false
	}
	return !slices.ContainsFunc(body[1:], func(s *statement) bool {
		return s.mayRequest() || s.manual || compound.MatchString(s.mask) || tryClause.MatchString(s.mask)
	})
}

// errorNames converts the exception classes of a handler to the first argument of "catch". It also returns the
// operators that test for success and for failure. The names are empty if "catch" has no equivalent.
func errorNames(classes string) (names string, operators [2]string) {
	var list []string
	for _, class := range newCode(classes).items() {
		class = class[strings.LastIndex(class, ".")+1:]
		if slices.Contains([]string{"Exception", "BaseException", "KazooException", "ValueError", "KeyError", "IndexError"}, class) {
			return "", operators
		}
		list = append(list, strconv.Quote(class))
	}
	if len(list) <= 1 {
		return strings.Join(list, ""), [2]string{" != ", " == "}
	}
	return "[" + strings.Join(list, ", ") + "]", [2]string{" not in ", " in "}
}

package cause

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/i18n"
)

// This file has the fixes that show the lines to type. TestFixes in cmd/lockstep applies each of them literally.

// CodeIndent starts each line of code in a fix.
const CodeIndent = "  "

// A Claim describes how a recipe spells the create of its znode. It has the fields of recipe.Claim, which documents them.
// The zero value means that this is not known. It decides only the lines of a fix, and never a cause.
type Claim struct {
	IsSequential bool
	IsUnique     bool
	IsDelimited  bool

	Own       string
	Name      string
	Prefix    string
	Arguments string

	Line          int
	FollowsCall   bool
	Listing       string
	UnusedField   string
	DefinesGiveUp bool
}

// edit returns the rows for an instruction and its lines of code.
func edit(instruction string, code ...string) []Row {
	rows := []Row{{Text: instruction}}
	for _, line := range code {
		rows = append(rows, Row{Text: CodeIndent + line, IsVerbatim: true})
	}
	return rows
}

// fixInLines returns the fix with the lines to type, or nil if they are not known for this recipe.
func (d *Diagnosis) fixInLines(catalog i18n.Messages) []Row {
	switch {
	case d.Kind == StaleRead && d.Source.Line != 0:
		return edit(catalog.T("edit.sync"), "retry(sync)")
	case d.Kind == DroppedOwnName:
		return d.replaceLine(catalog, "edit.prefix", withoutPrefix(d.Source.Code, d.Value))
	case d.Kind == LostCleanup && d.Naming == UniqueName:
		return d.replaceLine(catalog, "edit.repeat", withRetries(d.Source.Code))
	case d.Kind == NoToken:
		return d.Claim.storeToken(catalog, "edit.token")
	case d.hasWrongToken():
		return d.Claim.storeToken(catalog, "edit.token.replace")
	case d.Claim.IsSequential && d.Naming == UniqueName:
		return d.fixQueue(catalog)
	case d.Claim.Own != "" && d.Lock == OneZnode && d.Naming == SharedName:
		return d.fixOneZnode(catalog)
	}
	return nil
}

// hasWrongToken reports whether the mistake is the value of my.fence, and not the moment at which it is set.
func (c Cause) hasWrongToken() bool {
	return slices.Contains([]Kind{InvalidToken, NegativeToken, SharedToken, FallingToken}, c.Kind) && !c.concernsLostZnode()
}

func (d *Diagnosis) fixQueue(catalog i18n.Messages) []Row {
	c := d.Claim
	switch {
	case (d.Kind == Orphan || d.Kind == UnknownName) && c.Line != 0:
		return c.markName(catalog)
	case d.Kind == NoCleanup && !c.DefinesGiveUp:
		return edit(catalog.T("edit.give-up"),
			"def give_up(my):",
			"    if "+c.Own+":",
			"        surely(delete, "+c.Own+")")
	}
	return nil
}

//i18n:ignore the strings are code
func (d *Diagnosis) fixOneZnode(catalog i18n.Messages) []Row {
	c := d.Claim
	deleteIfOwned := []string{
		"while retry(sync):",
		"    znode = retry(exists, " + c.Own + ")",
		"    if not znode or znode.ephemeralOwner != session_id():",
		"        break",
		"    attempt(delete, " + c.Own + ")",
	}
	blamesDelete := d.Kind == RepeatedDelete || d.Kind == LostCleanup && d.Operation == "delete"
	switch {
	case (d.Kind == Orphan || d.Kind == OwnAsRival) && c.Line != 0:
		return edit(catalog.T("edit.try-create", "line", c.Line),
			"def try_create(my):",
			"    attempt(create, "+c.Name+", "+c.Arguments+")",
			"    retry(sync)",
			"    znode = retry(exists, "+c.Own+")",
			"    return znode and znode.ephemeralOwner == session_id()")
	case blamesDelete && strings.Contains(d.Source.Code, "delete"):
		return edit(catalog.T("edit.owned-delete"), deleteIfOwned...)
	case d.Kind == NoCleanup, d.Kind == UnknownName, d.Kind == DeletesInGiveUp:
		return edit(catalog.T("edit.owned-give-up"), deleteIfOwned...)
	}
	return nil
}

// markName makes a lost create fail the acquire, and lets give_up find the znode without knowing its sequence number.
func (c Claim) markName(catalog i18n.Messages) []Row {
	mark := c.UnusedField
	var create []string
	switch {
	case !c.IsUnique:
		create = []string{mark + " = " + asOperand(c.Name) + ` + unique() + "-"`}
	case !c.IsDelimited: // the digits of the mark would run into the sequence number
		create = []string{mark + " = " + asOperand(c.Name) + ` + "-"`}
	case field.MatchString(c.Name):
		mark = c.Name
	default:
		create = []string{mark + " = " + c.Name}
	}
	create = append(create, c.Own+" = create("+mark+", "+c.Arguments+")")

	giveUp := []string{"def give_up(my):"}
	if c.FollowsCall {
		giveUp = append(giveUp, "    if not "+mark+":", "        return")
	}
	giveUp = append(giveUp,
		"    retry(sync)",
		"    for name in by_number(retry(children), "+mark+"):",
		"        surely(delete, name)")
	return slices.Concat(
		edit(catalog.T("edit.mark", "line", c.Line, "sort", "by_number("+c.Listing+", "+c.Prefix+")"), create...),
		edit(catalog.T("edit.find-mark"), giveUp...))
}

// field matches a field of "my".
var field = regexp.MustCompile(`^my\.\w+$`)

// asOperand puts parentheses around an expression that may bind less tightly than +.
func asOperand(expression string) string {
	if strings.Contains(expression, " if ") || strings.Contains(expression, " or ") {
		return "(" + expression + ")"
	}
	return expression
}

// TokenFix returns the rows that give the lock a fencing token, in the display language, or nil if the claim is not known.
func (c Claim) TokenFix() []Row { return c.storeToken(messages.All(), "edit.token") }

//i18n:ignore the strings are code
func (c Claim) storeToken(catalog i18n.Messages, key string) []Row {
	if c.Own == "" {
		return nil
	}
	isLost := "not znode"
	if !c.IsSequential { // another client may have created it again
		isLost += " or znode.ephemeralOwner != session_id()"
	}
	return edit(catalog.T(key),
		"znode = retry(exists, "+c.Own+")",
		"if "+isLost+":",
		`    fail("its znode was deleted")`,
		"my.fence = znode.czxid")
}

// replaceLine returns the rows that replace the faulty line, or nil if the code is the same.
func (d *Diagnosis) replaceLine(catalog i18n.Messages, key, code string) []Row {
	if code == d.Source.Code {
		return nil
	}
	return edit(catalog.T(key, "line", d.Source.Line), code)
}

// withoutPrefix replaces the prefix of by_number in a line by "". It returns the line unchanged unless that has the prefix
// exactly once, as the last argument of a call.
func withoutPrefix(code, prefix string) string {
	argument := strconv.Quote(prefix) + ")"
	if !strings.Contains(code, "by_number(") || strings.Count(code, argument) != 1 {
		return code
	}
	return strings.Replace(code, argument, `"")`, 1)
}

// singleRequest matches the start of a call that sends a request only once, with or without attempt. A method does not match.
var singleRequest = regexp.MustCompile(`(^|[^\w.])(?:attempt\(` + cleanupRequests + `\b(?:, *)?|` + cleanupRequests + `\()(\)?)`)

const cleanupRequests = `(delete|sync|children|exists|get)`

// withRetries rewrites a line of a cleanup so that it repeats each request until a reply arrives.
func withRetries(code string) string {
	return singleRequest.ReplaceAllStringFunc(code, func(call string) string {
		parts := singleRequest.FindStringSubmatch(call)
		before, request, end := parts[1], parts[2]+parts[3], parts[4]
		if end == "" {
			end = ", "
		}
		if request == "delete" { // a repeated delete that finds no znode has succeeded
			return before + "surely(" + request + end
		}
		return before + "retry(" + request + end
	})
}

package scenarios

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"lockstep/internal/text/mistake"
	"lockstep/internal/text/textfile"
	"lockstep/scenarios/internal/guess"
	"lockstep/scenarios/internal/yamltree"
)

// report records an error at n. Unlike reportIfTaken, it does so even inside a branch that is not taken.
func (b *binder) report(n *yamltree.Node, found, expected string) { b.reportAt(n.Pos, found, expected) }

func (b *binder) reportAt(at yamltree.Pos, found, expected string) {
	b.errs = append(b.errs, b.source.ErrorAt(at, found, expected))
}

// reportIfTaken records an error that depends on the values of parameters. It does nothing inside a branch that is not
// taken.
func (b *binder) reportIfTaken(n *yamltree.Node, found, expected string) {
	if !b.inUntakenBranch {
		b.report(n, found, expected)
	}
}

// quote quotes text for an error message.
func quote(text string) string { return yamltree.Quote(text) }

// tooManyMessage returns the error message for an exceeded limit.
func tooManyMessage(what string, limit int) string {
	return fmt.Sprintf("too many %s (the limit is %d)", what, limit)
}

// reportUnknown records an error for a word that is not among the candidates, with a spelling suggestion.
func (b *binder) reportUnknown(n *yamltree.Node, what, word string, candidates []string) {
	if len(candidates) == 0 || len(candidates) == 1 && candidates[0] == "" {
		b.report(n, fmt.Sprintf("unknown %s %s (none are defined)", what, quote(word)), "")
		return
	}
	b.report(n, fmt.Sprintf("unknown %s %s", what, quote(word)), mistake.Either(candidates))
	b.errs[len(b.errs)-1].Suggestion = mistake.Nearest(word, candidates)
}

// reportUnknownIn is like [binder.reportUnknown], but also recognizes the common guesses at a place.
func (b *binder) reportUnknownIn(at guess.Place, n *yamltree.Node, what, word string, candidates []string) {
	b.reportUnknown(n, what, word, candidates)
	b.suggest(meaningOf(at, word, candidates))
	b.suggestExpression(n, func(result string) bool { return slices.Contains(candidates, result) })
}

// fields returns the known entries of a mapping by key, and records errors for unknown and missing keys. If n is not a
// mapping, it records an error and returns false.
func (b *binder) fields(n *yamltree.Node, what string, known []string, required ...string) (map[string]*yamltree.Node, bool) {
	return b.fieldsIn(guess.Other, n, what, known, required...)
}

// fieldsIn is like [binder.fields], but also recognizes the common guesses at a place.
func (b *binder) fieldsIn(at guess.Place, n *yamltree.Node, what string, known []string, required ...string) (map[string]*yamltree.Node, bool) {
	if n.Kind != yamltree.Mapping {
		b.report(n, n.String(), fmt.Sprintf("%s (a mapping with the keys %s)", what, strings.Join(known, ", ")))
		return nil, false
	}
	fields := map[string]*yamltree.Node{}
	for _, f := range n.Fields {
		key := f.Key
		if !slices.Contains(known, key) {
			key = b.reportUnknownKey(at, n, f, "key", known)
		}
		if key != "" && fields[key] == nil {
			fields[key] = f.Value
		}
	}
	absent := slices.DeleteFunc(slices.Clone(required), func(key string) bool { return fields[key] != nil })
	if len(absent) == 0 {
		return fields, true
	}
	pos := n.Pos
	if len(n.Fields) > 0 && n.Fields[0].Pos == pos && !slices.Contains(known, n.Fields[0].Key) {
		pos.Column += utf8.RuneCountInString(n.Fields[0].Key) // the unknown key has an error, and each position shows only one
	}
	b.reportAt(pos, missingKeysMessage(at, what, absent), "")
	return fields, true
}

// requiredSections holds an example of each top-level key that a scenario must have.
var requiredSections = map[string]string{"lock": "lock: queue", "processes": "processes: 3", "script": "script: [start: all]"}

func missingKeysMessage(at guess.Place, what string, absent []string) string {
	var keys, examples []string
	for _, key := range absent {
		keys = append(keys, quote(key))
		examples = append(examples, quote(requiredSections[key]))
	}
	noun := "key"
	if len(absent) > 1 {
		noun = "keys"
	}
	message := fmt.Sprintf("%s requires the %s %s", what, noun, strings.Join(keys, ", "))
	if at == guess.Top {
		message += "; for example, add " + strings.Join(examples, " and ")
	}
	return message
}

// list returns the items of a non-empty list. For any other node, it reports an error and returns nil.
func (b *binder) list(n *yamltree.Node, itemKind string) []*yamltree.Node {
	if n.Kind != yamltree.Sequence || len(n.Items) == 0 {
		found, expected := n.String(), "a list of "+itemKind
		switch n.Kind {
		case yamltree.Sequence:
			found = "empty list"
		case yamltree.Scalar, yamltree.Mapping:
			expected += `, each on its own line after "- "`
		}
		b.report(n, found, expected)
		return nil
	}
	return n.Items
}

// rejectList reports whether n is a list, and records an error if it is. It serves keys whose value has several forms. The
// parser of one form would name only its own.
func (b *binder) rejectList(n *yamltree.Node, forms string) bool {
	if n.Kind == yamltree.Sequence {
		b.report(n, n.String(), forms)
	}
	return n.Kind == yamltree.Sequence
}

// startsWithHash matches a line whose value starts like "#1".
var startsWithHash = regexp.MustCompile(`[:-] #[^\s#]`)

// checkText reports whether n is a non-blank string, and records an error if it is not.
func (b *binder) checkText(n *yamltree.Node) bool {
	if n.Kind != yamltree.Scalar || strings.TrimSpace(n.Text) == "" {
		found := n.String()
		if n.Kind == yamltree.Mapping {
			found += ` (quote text that contains ": ")`
		}
		b.report(n, found, "a string")
		if e := b.errs[len(b.errs)-1]; n.Kind == yamltree.Null && startsWithHash.MatchString(e.Source) {
			e.Found, e.Expected = `the value is a YAML comment; put text that starts with "#" in quotes`, ""
		}
		return false
	}
	return true
}

// line parses a single-line string and trims its surrounding space. It returns "" if n is nil.
func (b *binder) line(n *yamltree.Node) string {
	if n == nil || !b.checkText(n) {
		return ""
	}
	text := textfile.ExpandTabs(strings.TrimSpace(n.Text))
	if strings.Contains(text, "\n") {
		b.report(n, "the value must be a single line", "")
	}
	return text
}

package recipe

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"go.starlark.net/starlark"

	"lockstep/internal/i18n"
	"lockstep/internal/recipe/observe"
	"lockstep/zk"
)

// This file formats values for display beside the code. It cannot use their String methods, which have no limit, and of
// which one changes its value: that of a list of children.

var valueText = i18n.Area("values")

// The limits on a displayed value.
const (
	maxShownItems = 4
	maxShownDepth = 2
	maxShownRunes = 40 // of a string or a number
)

// A display formats values. The zero value gives a sequential znode the short name that the log and the picture use.
type display struct {
	fullNames bool // the digits of sequence numbers matter
}

// show returns a short description of v in the display language.
func show(v starlark.Value) string { return display{}.show(v, 0) }

// showOn is like show for a value of a line.
func showOn(line *observe.Line, v starlark.Value) string {
	return display{fullNames: line.ReadsDigits}.show(v, 0)
}

func (d display) show(v starlark.Value, depth int) string {
	switch v := v.(type) {
	case starlark.String:
		if short, ok := shortName(string(v)); ok && !d.fullNames {
			return abbreviate(short) // without quotes, because it is not the string itself
		}
		return starlark.String(abbreviate(string(v))).String()
	case starlark.Int:
		if shallowSize(v) > 1 {
			return valueText.T("large-number")
		}
		return v.String()
	case starlark.NoneType, starlark.Bool, starlark.Float, lostReply, znodeMode, *clientVars, namedValue:
		return v.String()
	case *watchValue:
		return showWatch(v)
	case statValue:
		return "<stat>"
	case starlark.Callable:
		return valueText.T("function", "name", abbreviate(v.Name()))
	case *childNames:
		return d.showChildren(v, depth)
	case *starlark.List:
		return "[" + showItems(v.Len(), depth, func(i int) string { return d.show(v.Index(i), depth+1) }) + "]"
	case starlark.Tuple:
		return "(" + showItems(v.Len(), depth, func(i int) string { return d.show(v[i], depth+1) }) + ")"
	case *starlark.Dict:
		return d.showDict(v, depth)
	}
	return "<" + v.Type() + ">"
}

// showItems joins the first of n items.
func showItems(n, depth int, item func(i int) string) string {
	var items []string
	for i := range n {
		if i == maxShownItems || depth >= maxShownDepth {
			items = append(items, "…")
			break
		}
		items = append(items, item(i))
	}
	return strings.Join(items, ", ")
}

func (d display) showChildren(n *childNames, depth int) string {
	switch {
	case n.items != nil:
		return d.show(n.items, depth)
	case n.stale:
		return "[…]"
	}
	names := n.names()
	return "[" + showItems(len(names), depth, func(i int) string { return d.show(starlark.String(names[i]), depth) }) + "]"
}

func (d display) showDict(dict *starlark.Dict, depth int) string {
	var entries []starlark.Tuple
	for key, value := range dict.Entries() {
		if len(entries) == maxShownItems {
			break
		}
		entries = append(entries, starlark.Tuple{key, value})
	}
	return "{" + showItems(dict.Len(), depth, func(i int) string {
		return d.show(entries[i][0], depth+1) + ": " + d.show(entries[i][1], depth+1)
	}) + "}"
}

func showWatch(w *watchValue) string {
	switch {
	case w.znode == "":
		return valueText.T("watch")
	case w.absent:
		return valueText.T("watch.missing", "znode", w.znode)
	}
	return valueText.T("watch.znode", "znode", w.znode)
}

// shortName removes the leading zeros from the sequence number of a name. It reports false for any other text.
func shortName(name string) (string, bool) {
	number := zk.SequenceNumber(name)
	prefix := strings.TrimSuffix(name, number)
	if number == "" || prefix == "" {
		return "", false
	}
	return prefix + cmp.Or(strings.TrimLeft(number, "0"), "0"), true
}

// abbreviate removes the middle of a long text.
func abbreviate(text string) string {
	const half = maxShownRunes / 2
	if margin := maxShownRunes * utf8.UTFMax; len(text) > 2*margin { // the cost must not grow with the text
		text = text[:margin] + text[len(text)-margin:]
	}
	if runes := []rune(text); len(runes) > maxShownRunes {
		return string(runes[:half]) + "…" + string(runes[len(runes)-half+1:])
	}
	return text
}

// remarkOnOmission says which sequential znode "by_number" has left out of v, which the list alone cannot show. It
// returns "" if there is none.
func remarkOnOmission(v starlark.Value) string {
	n, ok := v.(*childNames)
	if !ok || !n.bySequence || n.stale {
		return ""
	}
	i := slices.IndexFunc(n.list, func(name string) bool { return hasSequenceNumber(name) && !strings.HasPrefix(name, n.prefix) })
	if i < 0 {
		return ""
	}
	return valueText.T("left-out", "name", show(starlark.String(n.list[i])), "prefix", show(starlark.String(n.prefix)))
}

func hasSequenceNumber(name string) bool {
	digits := len(name) - len(strings.TrimRight(name, "0123456789"))
	return digits >= sequenceDigits
}

// remarkOnZeros gives the full name of a znode that is compared with its short name. It returns "" otherwise.
func remarkOnZeros(name, x starlark.Value) string {
	full, _ := starlark.AsString(name)
	if short, ok := shortName(full); ok && starlark.String(short) == x {
		return valueText.T("zeros", "short", show(name), "full", display{fullNames: true}.show(name, 0))
	}
	return ""
}

// remarkOnPrefix explains why a name is not x, or not in the list x, if x has the name with a sequence number. It returns
// "" otherwise.
func remarkOnPrefix(name, x starlark.Value) string {
	prefix, ok := name.(starlark.String)
	if !ok || prefix == "" {
		return ""
	}
	var candidates []string
	switch x := x.(type) {
	case starlark.String:
		candidates = []string{string(x)}
	case *childNames:
		if x.items == nil && !x.stale {
			candidates = x.names()
		}
	}
	for _, candidate := range candidates {
		if rest, found := strings.CutPrefix(candidate, string(prefix)); found && len(rest) == sequenceDigits && hasSequenceNumber(rest) {
			return valueText.T("prefix")
		}
	}
	return ""
}

// Package keytext words the table of package keys in the display language, for key bars, the help and the manual.
//
// In keys.txt, the message ACTION describes an action, and ACTION.short is its label in a key bar. A screen that needs other
// words has a variant, such as next.short@board.
package keytext

import (
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/text/keys"
)

var messages = i18n.Area("keys")

// A Hint is an entry of a key bar.
type Hint struct{ Key, Label string }

// HintFor returns the entry for an action. That for [keys.Up] also stands for [keys.Down].
func HintFor(s *keys.Screen, a keys.Action) Hint {
	if a == keys.Up {
		return PairFor(s, a)
	}
	return Hint{keys.InBar(s.Key(a)), message(s, string(a)+".short")}
}

// PairFor returns one entry for an action and its opposite.
func PairFor(s *keys.Screen, a keys.Action) Hint {
	return Hint{keys.InBar(s.Key(a)) + "/" + keys.InBar(s.Key(keys.Opposites[a])), message(s, string(a)+".short")}
}

// Label returns the label with a name, for a situation in which an action's own does not fit.
func Label(name string) string { return messages.T("label." + name) }

// Legend returns a screen's key bar as a line of text, for a page.
func Legend(s *keys.Screen) string {
	var entries []string
	for _, a := range s.Bar {
		key := keys.InProse(s.Key(a))
		if a == keys.Up {
			key += "/" + keys.InProse(s.Key(keys.Down))
		}
		entries = append(entries, key+" "+HintFor(s, a).Label)
	}
	return strings.Join(entries, " · ")
}

// Describe says what an action does on a screen.
func Describe(s *keys.Screen, a keys.Action) string { return message(s, string(a)) }

// DescribeInMenu says what an action does in the menu of a typed screen.
func DescribeInMenu(s *keys.Screen, a keys.Action) string {
	if variant, ok := variantOf(s.Menu, string(a)); ok {
		return messages.T(variant)
	}
	return Describe(s, a)
}

func message(s *keys.Screen, key string) string {
	if variant, ok := variantOf(s, key); ok {
		return messages.T(variant)
	}
	return messages.T(key)
}

// variantOf returns the key of a message's variant for a screen or its base, and reports whether there is one.
func variantOf(s *keys.Screen, key string) (string, bool) {
	for ; s != nil; s = s.Base {
		if variant := key + "@" + s.Name; messages.Has(variant) {
			return variant, true
		}
	}
	return "", false
}

// A Row is a line of the help, or of a table in the manual.
type Row struct {
	Actions []keys.Action // one, or a pair of opposites
	Keys    []string      // of each action
	Text    string
}

// IsCore reports whether a row is that of one of the twelve keys.
func (r Row) IsCore() bool { return keys.IsCore(r.Actions[0], r.Keys[0]) }

// CoreRows describes the twelve keys.
func CoreRows() []Row { return describe(nil, rowsOf(keys.Core)) }

// Rows describes what a screen adds to the twelve keys: its other keys, and the core keys for which it has words of its own.
// It omits those of [keys.Everywhere]. The help of a typed screen lacks the twelve keys, so the rows include those that it binds.
func Rows(s *keys.Screen) []Row {
	isCommon := func(r Row) bool {
		a := r.Actions[0]
		_, hasOwnWords := variantOf(s, string(a))
		isEverywhere := s != keys.Everywhere && keys.Everywhere.Key(a) == r.Keys[0]
		isAmongTwelve := r.IsCore() && !s.IsTyped
		return (isAmongTwelve || isEverywhere) && !hasOwnWords
	}
	return describe(s, slices.DeleteFunc(rowsOf(s.All()), isCommon))
}

// describe adds the words of a screen, which may be nil, to its rows.
func describe(s *keys.Screen, rows []Row) []Row {
	for i, r := range rows {
		rows[i].Text = Describe(s, r.Actions[0])
	}
	return rows
}

// rowsOf returns a row without words for each binding. Opposites share one.
func rowsOf(bindings []keys.Binding) (rows []Row) {
	hasRow := map[keys.Action]bool{}
	for _, b := range bindings {
		if hasRow[b.Action] {
			continue
		}
		r := Row{Actions: []keys.Action{b.Action}, Keys: []string{b.Keys[0]}}
		if i := slices.IndexFunc(bindings, func(other keys.Binding) bool { return other.Action == keys.Opposites[b.Action] }); i >= 0 {
			r.Actions = append(r.Actions, bindings[i].Action)
			r.Keys = append(r.Keys, bindings[i].Keys[0])
			hasRow[bindings[i].Action] = true
		}
		rows = append(rows, r)
	}
	return rows
}

// Heading returns the title of a part of the help: "core", "screen" or "everywhere".
func Heading(part string) string { return messages.T("heading." + part) }

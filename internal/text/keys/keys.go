// Package keys holds the one table of keys, for the terminal and the browser.
//
// A [Screen] binds keys to actions. Its code asks [Screen.ActionOf] what a key means, and never compares a key's name.
// The key bars, the help and the manual's tables are generated from the same bindings; see package keytext. A message
// names a key with a reference such as {key.player.edit}, which package i18n replaces.
//
// The [Core] keys have the same action on every screen that binds them. Only text input, a letter that is printed beside
// a row, and a binding that states an exception may give one of them another.
package keys

import (
	"slices"
	"strings"
)

// A Binding gives keys an action.
type Binding struct {
	Action Action
	// Keys have Bubble Tea's names, apart from [Digits]. The first is displayed, and the others are aliases.
	Keys []string

	IsRow     bool   // the key is printed beside a row of a list, and belongs to that list
	Exception string // why a core key has this action, or ""
}

// Digits is the name of the keys 1 to 9, which count as one.
const Digits = "1-9"

// Suspend is the key of the shell's job control. It is in no table, because no help lists it.
const Suspend = "ctrl+z"

// A Screen is anything that has keys of its own, including a dialog or a text field.
type Screen struct {
	Name     string
	Bindings []Binding
	Bar      []Action // the entries of its key bar, unless those depend on the situation
	IsTyped  bool     // a printable key is text
	Base     *Screen  // gives the other keys their actions; may be nil
	Menu     *Screen  // offers the actions of a typed screen with printable keys; may be nil
	Opener   Action   // opens Menu
}

// Core lists the twelve keys, in the order of the help.
var Core = []Binding{
	bind(Previous, "left"), bind(Next, "right"), bind(Up, "up"), bind(Down, "down"), bind(Proceed, "enter"), bind(Back, "esc"),
	bind(Choose, Digits), bind(WhatIf, "f"), bind(Code, "s"), bind(Hint, "h"), bind(Help, "?"), bind(Leave, "q"),
}

func bind(a Action, keys ...string) Binding { return Binding{Action: a, Keys: keys} }

func row(a Action, key string) Binding { return Binding{Action: a, Keys: []string{key}, IsRow: true} }

// core returns the binding of one of the twelve keys, with aliases.
func core(a Action, aliases ...string) Binding {
	b, _ := find(Core, a)
	return bind(a, slices.Concat(b.Keys, aliases)...)
}

func find(bindings []Binding, a Action) (Binding, bool) {
	if i := slices.IndexFunc(bindings, func(b Binding) bool { return b.Action == a }); i >= 0 {
		return bindings[i], true
	}
	return Binding{}, false
}

// CoreKey returns the one of the twelve keys that has an action.
func CoreKey(a Action) string { return core(a).Keys[0] }

// IsCore reports whether a key is one of the twelve, and a is its usual action.
func IsCore(a Action, key string) bool {
	c, ok := find(Core, a)
	return ok && c.Keys[0] == key
}

// ActionOf returns the action of the key with a Bubble Tea name, or [None].
func (s *Screen) ActionOf(key string) Action {
	if len(key) == 1 && "1" <= key && key <= "9" {
		key = Digits
	}
	for ; s != nil; s = s.Base {
		for _, b := range s.Bindings {
			if slices.Contains(b.Keys, key) {
				return b.Action
			}
		}
	}
	return None
}

// All returns the screen's bindings, followed by those that its base adds.
func (s *Screen) All() []Binding {
	all := slices.Clone(s.Bindings)
	if s.Base == nil {
		return all
	}
	for _, b := range s.Base.All() {
		if _, isBound := find(all, b.Action); !isBound && s.ActionOf(b.Keys[0]) == b.Action {
			all = append(all, b)
		}
	}
	return all
}

// Key returns the key that is displayed for an action, or "" if the screen lacks the action.
func (s *Screen) Key(a Action) string {
	for ; s != nil; s = s.Base {
		if b, ok := find(s.Bindings, a); ok {
			return b.Keys[0]
		}
	}
	return ""
}

// Named returns the screen with a name, or nil.
func Named(name string) *Screen {
	for _, s := range screens {
		if s.Name == name {
			return s
		}
	}
	return nil
}

var screens = slices.Concat(terminalScreens, browserScreens)

// Screens returns the whole table. The caller must not modify it.
func Screens() []*Screen { return screens }

var symbols = map[string]string{"left": "←", "right": "→", "up": "↑", "down": "↓", "pgdown": "pgdn"}

// InBar returns the name of a key as a key bar or the help shows it, such as "→" or "ctrl+s".
func InBar(key string) string {
	if symbol, ok := symbols[key]; ok {
		return symbol
	}
	return key
}

var proseNames = map[string]string{"pgup": "PgUp", "pgdown": "PgDn", Digits: "1–9"}

// InProse returns the name of a key as a sentence has it, such as "Esc" or "Ctrl-S".
func InProse(key string) string {
	if name, ok := proseNames[key]; ok {
		return name
	}
	if _, isArrow := symbols[key]; isArrow || len(key) == 1 {
		return InBar(key)
	}
	parts := strings.Split(key, "+")
	for i, part := range parts {
		part = InBar(part)
		if 'a' <= part[0] && part[0] <= 'z' {
			part = strings.ToUpper(part[:1]) + part[1:]
		}
		parts[i] = part
	}
	return strings.Join(parts, "-")
}

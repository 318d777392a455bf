package help

import (
	"slices"
	"strings"

	"lockstep/internal/presentation/keytext"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
)

// A row is a line of the sheet's list of keys.
type row struct {
	keys, text string
	isUnused   bool // the keys have no use on this screen
}

// coreRows lists the twelve keys. It returns nil for a typed screen, where most of them edit the text.
func coreRows(screen *keys.Screen) (rows []row) {
	if screen.IsTyped {
		return nil
	}
	for _, r := range keytext.CoreRows() {
		isBound := func(a keys.Action) bool { return screen.ActionOf(keys.CoreKey(a)) == a }
		rows = append(rows, row{keyList(r), r.Text, !slices.ContainsFunc(r.Actions, isBound)})
	}
	return rows
}

// ownRows lists what a screen adds to the twelve keys. A shortcut is followed by the way to its action through the menu.
func ownRows(screen *keys.Screen, unavailable ...keys.Action) (rows []row) {
	for _, r := range keytext.Rows(screen) {
		if slices.Contains(unavailable, r.Actions[0]) {
			continue
		}
		list := keyList(r)
		closesMenu := r.Actions[0] == keys.Leave
		if key := screen.Menu.Key(r.Actions[0]); key != "" && !r.IsCore() && !closesMenu && len(r.Actions) == 1 {
			list += ", " + screen.Key(screen.Opener) + " " + key
		}
		rows = append(rows, row{keys: list, text: r.Text})
	}
	return rows
}

func keyList(r keytext.Row) string {
	var names []string
	for _, key := range r.Keys {
		names = append(names, keys.InBar(key))
	}
	return strings.Join(names, " ")
}

// section renders a part of the sheet in lines of at most w cells, with an empty line after it. It omits an empty part.
func section(l *look.Look, part string, rows []row, w int) []string {
	if len(rows) == 0 {
		return nil
	}
	column := 0
	for _, r := range rows {
		column = max(column, look.Width(l.Transliterate(r.keys))+2)
	}
	lines := []string{l.Paint(look.Title, keytext.Heading(part))}
	for _, r := range rows {
		keyRole, textRole := look.Key, look.Normal
		if r.isUnused {
			keyRole, textRole = look.Faint, look.Faint
		}
		list := l.Transliterate(r.keys)
		for _, line := range l.Wrap(textRole, l.Transliterate(r.text), max(2, w-column)) {
			lines = append(lines, l.Fit(l.Paint(keyRole, list), column)+line)
			list = ""
		}
	}
	return append(lines, "")
}

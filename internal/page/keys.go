package page

import (
	"encoding/json"
	"strings"

	"lockstep/internal/presentation/keytext"
	"lockstep/internal/text/keys"
)

// keyTable is the part of the table of keys that a page needs, in the display language. The script js/keys.js reads it.
type keyTable struct {
	CoreHeading   string               `json:"coreHeading"`
	ScreenHeading string               `json:"screenHeading"`
	Close         string               `json:"close"`
	Core          []keyRow             `json:"core"`
	Screens       map[string]keyScreen `json:"screens"`
}

type keyScreen struct {
	Keys   map[keys.Action][]string `json:"keys"`
	Rows   []keyRow                 `json:"rows"`
	Legend string                   `json:"legend,omitempty"`
}

// A keyRow is a line of the help: its first action, its keys and its description.
type keyRow [3]string

func keyRows(rows []keytext.Row) []keyRow {
	all := []keyRow{}
	for _, r := range rows {
		var names []string
		for _, key := range r.Keys {
			names = append(names, keys.InProse(key))
		}
		all = append(all, keyRow{string(r.Actions[0]), strings.Join(names, " "), r.Text})
	}
	return all
}

// keyTableJSON returns the keys of some screens. It escapes "<", so the result cannot close a script element.
func keyTableJSON(screens []*keys.Screen) (string, error) {
	table := keyTable{CoreHeading: keytext.Heading("core"), ScreenHeading: keytext.Heading("screen"), Close: msg.T("close"),
		Core: keyRows(keytext.CoreRows()), Screens: map[string]keyScreen{}}
	for _, s := range screens {
		bound := map[keys.Action][]string{}
		for _, b := range s.All() {
			bound[b.Action] = b.Keys
		}
		table.Screens[s.Name] = keyScreen{bound, keyRows(keytext.Rows(s)), keytext.Legend(s)}
	}
	data, err := json.Marshal(table)
	return string(data), err
}

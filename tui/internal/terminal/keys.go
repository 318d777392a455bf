package terminal

import (
	"unicode"

	tea "charm.land/bubbletea/v2"
	uv "github.com/charmbracelet/ultraviolet"
)

// keypadText holds the characters of the keypad. In application mode, Bubble Tea reports these keys without text.
var keypadText = map[rune]rune{
	tea.KeyKp0: '0', tea.KeyKp1: '1', tea.KeyKp2: '2', tea.KeyKp3: '3', tea.KeyKp4: '4',
	tea.KeyKp5: '5', tea.KeyKp6: '6', tea.KeyKp7: '7', tea.KeyKp8: '8', tea.KeyKp9: '9',
	tea.KeyKpMultiply: '*', tea.KeyKpPlus: '+', tea.KeyKpComma: ',', tea.KeyKpMinus: '-',
	tea.KeyKpDecimal: '.', tea.KeyKpDivide: '/', tea.KeyKpEqual: '=',
}

// controlKeys holds the characters that, with Ctrl, have the same ASCII code as another key.
var controlKeys = map[rune]rune{'m': tea.KeyEnter, 'i': tea.KeyTab, '[': tea.KeyEscape}

// plainKey returns the one key that stands for k in every terminal. Bubble Tea turns on the keyboard protocols of kitty
// and xterm, which distinguish keys that other terminals do not. There, Enter would otherwise do nothing while Shift is
// still down after a colon.
func plainKey(k tea.KeyPressMsg) tea.KeyPressMsg {
	if r, ok := keypadText[k.Code]; ok {
		return tea.KeyPressMsg{Code: r, Text: string(r)}
	}
	if k.Text != "" {
		return tea.KeyPressMsg{Code: k.Code, Text: k.Text}
	}
	alt, ctrl := k.Mod&tea.ModAlt, k.Mod&tea.ModCtrl
	switch {
	case k.Code == tea.KeyEnter, k.Code == tea.KeyKpEnter:
		return tea.KeyPressMsg{Code: tea.KeyEnter, Mod: alt}
	case k.Code == tea.KeyBackspace:
		return tea.KeyPressMsg{Code: tea.KeyBackspace, Mod: alt}
	case k.Code == tea.KeyEscape: // a second Esc that arrives with the first looks like Alt
		return tea.KeyPressMsg{Code: tea.KeyEscape}
	case !unicode.IsPrint(k.Code), k.Mod.Contains(tea.ModSuper):
		return k
	case ctrl != 0:
		return controlKey(k)
	case k.Mod.Contains(tea.ModShift) && k.ShiftedCode != 0:
		return tea.KeyPressMsg{Code: k.ShiftedCode, Mod: alt}
	}
	return tea.KeyPressMsg{Code: k.Code, Mod: alt}
}

// controlKey is [plainKey] for Ctrl and a character. Neither Shift, Caps Lock nor the layout's alphabet matters.
func controlKey(k tea.KeyPressMsg) tea.KeyPressMsg {
	r := unicode.ToLower(k.Code)
	if r > unicode.MaxASCII && k.BaseCode != 0 {
		r = k.BaseCode
	}
	if code, ok := controlKeys[r]; ok {
		return tea.KeyPressMsg{Code: code}
	}
	if r == 'c' { // an Esc that arrives just before it looks like Alt, and must not disable it
		return tea.KeyPressMsg{Code: r, Mod: tea.ModCtrl}
	}
	return tea.KeyPressMsg{Code: r, Mod: k.Mod & (tea.ModCtrl | tea.ModAlt)}
}

// consolePrefix starts the Linux console's sequences for F1 to F5, which end in A to E. Bubble Tea reports that letter as typed.
const consolePrefix = uv.UnknownCsiEvent("\x1b[[")

// consoleKey returns the function key for the letter that follows [consolePrefix].
func consoleKey(letter tea.KeyPressMsg) tea.KeyPressMsg {
	if letter.Code < 'a' || letter.Code > 'e' {
		return letter
	}
	return tea.KeyPressMsg{Code: tea.KeyF1 + letter.Code - 'a'}
}

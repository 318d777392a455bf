package look

import "strings"

// Transliterate replaces the non-ASCII symbols that messages use with ASCII equivalents, if l uses the ASCII signs.
// Other characters, such as letters, are unchanged.
func (l *Look) Transliterate(text string) string {
	if l.Signs != ASCII {
		return text
	}
	return asciiReplacer.Replace(text)
}

// asciiReplacer replaces the Unicode symbols in messages and help texts with ASCII equivalents.
var asciiReplacer = strings.NewReplacer(
	"→", "->", "←", "<-", "↑/↓", "up/down", "↑", "^", "↓", "v", "⇧", "s-",
	"“", `"`, "”", `"`, "‘", "'", "’", "'", "…", "...", "–", "-", "—", "-", "›", ">",
	"×", "x", "−", "-", "²", "^2", "≤", "<=", "≥", ">=", "≠", "!=", "¼", "1/4", "½", "1/2",
	"▸", ">", "▶", ">", "◀", "<", "◂", "<", "─", "-", "│", "|", "┃", "#", "║", `"`, "╱", "/",
	"┆", ":", "┄", ".", "├", "+", "┤", "+", "┬", "+", "┴", "+",
	"●", "*", "○", "o", "✗", "x", "✓", "v", "◷", "!", "▲", "^", "▇", "#",
	"·", ".", "∞", "oo", "◆", "@", "★", "^", "▷", ">", "◁", "<", "♥", "*", "•", "o", "╳", "X", "‖", `"`)

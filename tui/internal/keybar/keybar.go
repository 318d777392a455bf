// Package keybar lays out the last line of a screen, which names its keys. Whatever else happens, that line stays visible
// and names a key that leaves.
//
// A bar is a line of hints, separated by two or more spaces. Each hint starts with its key, and is a click target.
package keybar

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/charmbracelet/x/ansi"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/keytext"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/chrome"
)

// MaxHints is the number of entries that a bar may have. The help lists the other keys.
const MaxHints = 7

// Language returns the hint for switching the language, which names the next language in that language.
func Language(l *look.Look) look.KeyHint {
	name := i18n.LanguageName(i18n.NextLanguage())
	if l.Signs == look.ASCII && look.Width(name) != len(name) {
		name = i18n.NextLanguage()
	}
	return Labelled(keys.Everywhere, keys.Language, name)
}

// MorePanes returns the hint for the two keys that open the other panes of a screen.
func MorePanes(screen *keys.Screen) look.KeyHint {
	hint := Labelled(screen, keys.NextPane, keytext.Label("more-panes"))
	hint.Key = screen.Key(keys.View) + "/" + hint.Key
	return hint
}

// Draw returns a bar of w cells. If the hints do not fit, it drops some as [Fit] does. A leading hint for Enter is the
// screen's button.
func Draw(l *look.Look, w int, hints ...look.KeyHint) string {
	if len(hints) > 0 && hints[0].Key == keys.CoreKey(keys.Proceed) && l.Styled() {
		return Fit(l, button(l, hints[0])+"  "+Join(l, hints[1:]...), w)
	}
	return Fit(l, " "+Join(l, hints...), w)
}

// Append adds a hint to a bar of w cells, unless the bar already names its key. In a full bar, it replaces the last of the
// least essential hints.
func Append(l *look.Look, bar string, hint look.KeyHint, w int) string {
	hints := split(bar)
	if slices.ContainsFunc(hints, func(h string) bool { return keyOf(h) == hint.Key }) {
		return bar
	}
	drop(hints, func() bool { return len(split(ansi.Strip(join(hints)))) >= MaxHints })
	return Fit(l, strings.TrimRight(strings.Join(hints, ""), " ")+"  "+Hint(l, hint), w)
}

// Fit makes a bar exactly w cells wide. It drops the last of the least essential hints until the rest fit.
func Fit(l *look.Look, bar string, w int) string {
	if look.Width(bar) <= w {
		return l.Fit(bar, w)
	}
	hints := split(bar)
	drop(hints, func() bool { return look.Width(join(hints)) > w })
	return l.Fit(join(hints), w)
}

// drop empties the last of the least essential hints for as long as there are too many.
func drop(hints []string, areTooMany func() bool) {
	for rank := range leaves {
		for i := len(hints) - 1; i >= 0 && areTooMany(); i-- {
			if rankOf(hints[i], i) == rank {
				hints[i] = strings.Join(stylePattern.FindAllString(hints[i], -1), "") // a style may span several hints
			}
		}
	}
}

// The ranks of hints, from the least to the most essential.
const (
	ordinary = iota
	helps
	switchesLanguage // the user may be unable to read any other hint
	first            // names the main action
	leaves
)

// QuitCommand leaves a shell that Esc does not close.
const QuitCommand = "quit"

var ranks = map[string]int{
	keys.CoreKey(keys.Help):            helps,
	keys.Everywhere.Key(keys.Help):     helps,
	keys.Everywhere.Key(keys.Language): switchesLanguage,
	keys.CoreKey(keys.Back):            leaves,
	QuitCommand:                        leaves,
	keys.CoreKey(keys.Leave):           leaves,
}

func rankOf(hint string, index int) int {
	rank := ranks[keyOf(hint)]
	if index == 0 {
		return max(rank, first)
	}
	return rank
}

var (
	hintPattern  = regexp.MustCompile(` *[^ ]+( [^ ]+)*`)
	stylePattern = regexp.MustCompile(`\x1b\[[0-9;]*m`)
)

// split returns the hints of a bar, each with the spaces before it.
func split(bar string) []string { return hintPattern.FindAllString(bar, -1) }

// join reverses split. It leaves one space before the first hint, even if earlier hints were dropped.
func join(hints []string) string {
	bar := strings.Join(hints, "")
	plain := ansi.Strip(bar)
	spaces := len(plain) - len(strings.TrimLeft(plain, " "))
	return strings.Replace(bar, " ", "", max(0, spaces-1))
}

func keyOf(hint string) string {
	key, _, _ := strings.Cut(strings.TrimSpace(ansi.Strip(hint)), " ")
	return key
}

// WithNotice draws a notice over the lines above the key bar, which is the last of the lines. The notice takes at most
// half of them, and may be "". A box whose bottom border it would cover ends above it instead, with a mark if it has lost text.
func WithNotice(l *look.Look, lines []string, notice string, w int) []string {
	if notice == "" || len(lines) == 0 {
		return lines
	}
	rows := NoticeRows(l, notice, w, len(lines))
	bar := len(lines) - 1
	visible, covered := slices.Clone(lines[:bar-len(rows)]), lines[bar-len(rows):bar]
	isBorder := func(line string) bool { return chrome.IsBottomBorder(l, line) }
	if i := slices.IndexFunc(covered, isBorder); i >= 0 && len(visible) > 0 {
		last := len(visible) - 1
		if slices.ContainsFunc(lines[last:len(visible)+i], hasText) && last > 0 {
			visible = look.OverlayAt(visible, []string{" " + l.Signs.Ellipsis}, w-3, last-1, w)
		}
		visible[last] = covered[i]
		if last > 0 && isBorder(visible[last-1]) { // only the top border of the box was left
			visible[last] = l.Fit("", w)
		}
	}
	return slices.Concat(visible, rows, lines[bar:])
}

// hasText reports whether a line has more than borders and spaces.
func hasText(line string) bool {
	return strings.ContainsFunc(ansi.Strip(line), func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) })
}

// NoticeRows returns the lines that [WithNotice] draws on a screen of w by h cells.
func NoticeRows(l *look.Look, notice string, w, h int) []string {
	if notice == "" {
		return nil
	}
	rows := look.Indent(l.Wrap(look.Fresh, notice, w-2))
	return l.FitAll(rows, w, min(len(rows), h/2))
}

// Plain renders a screen that has only a text and a key bar, as when the window is too small for anything else.
func Plain(l *look.Look, text string, hints []look.KeyHint, w, h int) []string {
	if h == 0 {
		return nil
	}
	return append(l.FitAll(look.Wrap(text, w), w, h-1), Draw(l, w, hints...))
}

// TooSmall renders a screen that says which window it needs, and how to leave.
func TooSmall(l *look.Look, text string, w, h int) []string {
	return Plain(l, text, Exit(keys.Pager), w, h)
}

// Exit returns the hint for the key that leaves a screen. That is Esc only if there is no other, because Esc does not close
// the last screen.
func Exit(screen *keys.Screen) []look.KeyHint {
	if screen.Key(keys.Leave) == "" {
		return Hints(keys.Pager, keys.Back)
	}
	return Hints(keys.Player, keys.Leave)
}

package boardview

import (
	"strings"

	"lockstep/internal/course/board"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/click"
)

// codeBox frames the rows of the code. Its border says whose values they show, and which clients hold the lock.
func (v *View) codeBox(l *look.Look, subject *board.Subject, rows []string, w, h int) []string {
	var labels []string
	if holders := v.Run.Holders(v.Move); len(holders) > 0 {
		labels = []string{messages.T("code.holders", "who", i18n.JoinItems(holders...))}
	}
	if subject == nil {
		return labeledBox(l, messages.T("code"), labels, rows, w, h)
	}
	title, keyTitle := messages.T("code"), "code.key.show"
	if !v.hidesValues {
		title, keyTitle = messages.T("code.values", "who", subject.Client), "code.key.hide"
	}
	valuesKey := keys.Board.Key(keys.Values)
	if withKey := messages.T(keyTitle, "title", title, "key", valuesKey); fitsBorder(l, withKey, labels, w) {
		title = withKey
	}
	return labeledBox(l, click.Key(l, valuesKey, l.Transliterate(title)), labels, rows, w, h)
}

// legend explains the signs beside the moves that are shown, the least obvious first.
func (x *excerpt) legend() (labels []string) {
	var hasGap, hasViolation, hasFault bool
	for i, isShown := range x.hasMove {
		if isShown {
			sign, _ := x.moveSign(i)
			hasGap = hasGap || x.followsHiddenMove(i)
			hasViolation = hasViolation || sign == x.look.Signs.Fault
			hasFault = hasFault || sign == faultSign
		}
	}
	if hasGap {
		labels = append(labels, messages.T("legend.gap", "sign", x.look.Signs.Folded))
	}
	if hasViolation {
		labels = append(labels, messages.T("legend.violation", "sign", x.look.Signs.Fault))
	}
	if hasFault {
		labels = append(labels, messages.T("legend.fault", "sign", faultSign))
	}
	return labels
}

// labeledBox frames rows, and writes as many labels as fit at the right end of the top border.
func labeledBox(l *look.Look, title string, labels, rows []string, w, h int) []string {
	box := l.Box(title, rows, w, h, false)
	for len(labels) > 0 && !fitsBorder(l, title, labels, w) {
		labels = labels[:len(labels)-1]
	}
	if len(labels) == 0 || len(box) == 0 {
		return box
	}
	const corner = 2 // and the stroke before it
	text := " " + joinLabels(l, labels) + " "
	return look.OverlayAt(box, []string{text}, w-corner-look.Width(text), 0, w)
}

// fitsBorder reports whether a title and labels fit in a border of w cells.
func fitsBorder(l *look.Look, title string, labels []string, w int) bool {
	const frame = 8 // the corners, a space on each side of the title and of the labels, and a stroke after each
	return look.Width(l.Transliterate(title)+joinLabels(l, labels)) <= w-frame
}

func joinLabels(l *look.Look, labels []string) string {
	return l.Transliterate(strings.Join(labels, "  "))
}

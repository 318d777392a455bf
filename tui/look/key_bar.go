package look

// A KeyHint names a key and what it does.
type KeyHint struct{ Key, Label string }

// KeyBar draws as many hints as fit in w cells, followed by last, which is never omitted.
//
// Deprecated: Screens draw key bars that can be clicked.
func (l *Look) KeyBar(hints []KeyHint, last KeyHint, w int) string {
	draw := func(h KeyHint) string { return l.Paint(Key, l.Transliterate(h.Key)) + " " + l.Paint(Faint, h.Label) }
	line, end := " ", draw(last)
	for _, hint := range hints {
		if next := line + draw(hint) + "  "; Width(next+end) < w {
			line = next
		}
	}
	return line + end
}

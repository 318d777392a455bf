package keys

import "strings"

const referencePrefix = "{key."

// HasReferences reports whether [ExpandReferences] may change any part of a text.
func HasReferences(text string) bool { return strings.Contains(text, referencePrefix) }

// ExpandReferences replaces each {key.SCREEN.ACTION} in a message with the name of that key. It leaves a reference that
// matches nothing, so that a test can find it.
func ExpandReferences(text string) string {
	before, after, found := strings.Cut(text, referencePrefix)
	if !found {
		return text
	}
	reference, rest, isClosed := strings.Cut(after, "}")
	screen, action, _ := strings.Cut(reference, ".")
	key := Named(screen).Key(Action(action))
	if key == "" || !isClosed {
		return before + referencePrefix + ExpandReferences(after)
	}
	return before + InProse(key) + ExpandReferences(rest)
}

package scenarios

import (
	"slices"
	"strings"
)

// An EditedLink holds the parts of a link to a lesson whose lock has been edited.
type EditedLink struct {
	Original string // link to the lesson with the same parameters, but without the edit and the moves
	Code     string
	HasMoves bool // the user has also injected faults or driven the run
}

// SplitEditedLink takes a link apart without running it. It reports false for any other link, and for an invalid one.
func SplitEditedLink(text string) (EditedLink, bool) {
	l, err := parseLink(text)
	if err != nil || l.lesson == "" || !l.uses("lock") {
		return EditedLink{}, false
	}
	code, isEdited := l.editedCode()
	original := link{lesson: l.lesson, edition: l.edition, dialect: l.dialect, settings: l.settings, seed: l.seed}
	hasMoves := slices.ContainsFunc(l.moves, func(m Move) bool { return !m.isEditMarker() })
	return EditedLink{Original: original.String(), Code: code, HasMoves: hasMoves}, isEdited
}

// editedCode returns the text of the link's edited lock. It reports false if the link names another lock, or none.
func (l *link) editedCode() (code string, ok bool) {
	for key := range l.files {
		if strings.HasPrefix(key, otherLockPrefix) {
			return "", false
		}
	}
	code, ok = l.files[l.lock]
	return code, ok
}

package chrome

import "lockstep/internal/presentation/look"

// This file divides a wide, low window, such as an editor's bottom panel, into two columns.
//
// Each screen decides what goes into which column, and draws it at that column's size, so nothing is cut between them.
// The picture is usually at the left, and the text and the dialogs are at the right. The key bar spans both.

// MinFoldWidth and MinHeight are the dimensions of the smallest window that is folded.
const MinFoldWidth, MinHeight = 120, 12

// FoldGutter is the number of blank cells between the columns.
const FoldGutter = 1

const stackedHeight = 18 // from here on, every screen has room for its text beneath its picture

// Folds reports whether a window of w by h cells is folded.
func Folds(w, h int) bool { return w >= MinFoldWidth && h >= MinHeight && h < stackedHeight }

// FitsFolded reports whether a window of w by h cells holds a screen that needs the given size unless it is folded.
func FitsFolded(w, h, minWidth, minHeight int) bool {
	hasSize := w >= minWidth && h >= minHeight
	return hasSize || Folds(w, h)
}

// LeftWidth returns the width of the left column in a window of w cells.
func LeftWidth(w int) int { return w / 2 }

// RightWidth returns the width of the right column in a window of w cells.
func RightWidth(w int) int { return w - FoldSeam(w) }

// FoldSeam returns the first cell of the right column in a window of w cells.
func FoldSeam(w int) int { return LeftWidth(w) + FoldGutter }

// JoinColumns returns h lines of w cells, with the two columns side by side. Click targets and the caret move with their text.
func JoinColumns(l *look.Look, left, right []string, w, h int) []string {
	return look.Beside(l.FitAll(left, LeftWidth(w), h), l.FitAll(nil, FoldGutter, h), l.FitAll(right, RightWidth(w), h))
}

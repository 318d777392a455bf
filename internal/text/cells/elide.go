package cells

import "slices"

// WrapWithin wraps text into at most h lines, provided that w and h are positive. Text that does not fit is elided after
// the last complete sentence, or within the first sentence if even that is too long.
func WrapWithin(text string, w, h int, ellipsis string) []string {
	lines := Wrap(text, w)
	if len(lines) <= h || h <= 0 || w <= 0 {
		return lines
	}
	ellipsis = " " + ellipsis
	for _, end := range slices.Backward(SentenceEnds(text)) {
		if kept := Wrap(text[:end]+ellipsis, w); len(kept) <= h {
			return kept
		}
	}
	last := Wrap(lines[h-1], max(1, w-Width(ellipsis)))
	return append(lines[:h-1], last[0]+ellipsis)
}

// Chooses what a board keeps in view when its code or its log must scroll. The order comes from board.Run.Focus in Go.

/** @typedef {{top: number, bottom: number}} Span */

/**
 * Returns the lines that explain the selected move, the most important first.
 * @param {import("./board.js").Line[]} lines
 */
export const ranked = lines => lines.filter(line => line.rank !== undefined).sort((a, b) => (a.rank ?? 0) - (b.rank ?? 0));

/**
 * Returns the span that covers the first item, and each later one that keeps it within a height.
 * @param {Span[]} items
 * @param {number} height
 * @returns {Span | undefined}
 */
export function spanOf(items, height) {
  if (items.length === 0) return undefined;
  return items.reduce((span, item) => {
    const wider = { top: Math.min(span.top, item.top), bottom: Math.max(span.bottom, item.bottom) };
    return wider.bottom - wider.top <= height ? wider : span;
  });
}

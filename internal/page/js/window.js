// What the style sheets and the scripts must agree on about the window.

const root = document.documentElement;

// A media query cannot tell a page in a frame from one in a short window.
root.classList.toggle("embedded", self !== top);

/** Reports whether the page has the layout for a small window. See style.go. */
export const isCompact = () => getComputedStyle(root).getPropertyValue("--compact") !== "";

/**
 * Scrolls a compact page so that it shows everything from one element to another, and as much as fits of what is above them.
 * If they do not fit, the first wins, because reading starts there. Unlike scrollIntoView, it never moves a page around a frame.
 * @param {Element} first
 * @param {Element} last
 * @param {number} [bottom] where in the window the last should end
 */
export function bringIntoView(first, last, bottom = innerHeight) {
  if (!isCompact() || !first.checkVisibility()) return;
  const belowContinue = parseFloat(getComputedStyle(root).scrollPaddingTop);
  const toShowLast = Math.ceil(last.getBoundingClientRect().bottom - bottom);
  const toShowFirst = first.getBoundingClientRect().top - belowContinue;
  scrollBy(0, Math.min(toShowLast, toShowFirst));
}

/**
 * Notes where the controls are before a step. The returned function shows the step's text, and keeps the controls under the finger.
 * @param {Element} text
 * @param {Element} controls
 */
export function holdControls(text, controls) {
  const bottom = isCompact() ? controls.getBoundingClientRect().bottom : 0; // only a compact page needs to force a layout
  const areInView = bottom > 0 && bottom < innerHeight - 1;
  return () => bringIntoView(text, controls, areInView ? bottom : innerHeight);
}

// Recognizes the sideways swipe that steps through a lesson.

/** The least length of a swipe, in CSS pixels. */
const leastLength = 50;

/** The parts of a page in which a finger drags, selects or aims at a control. */
const controls = "#go, nav, input, textarea";

/** Reports whether a dialog or a board has the user's attention. The lesson must not move behind it. */
const isLessonCovered = () => document.querySelector("dialog[open], body.editing") !== null;

/** Reports whether the user has zoomed in, so that a finger pans the page. */
const isZoomed = () => (visualViewport?.scale ?? 1) > 1.01;

/** @param {EventTarget} target */
function scrollsSideways(target) {
  if (!(target instanceof Element) || target.scrollWidth <= target.clientWidth + 1) return false;
  return ["auto", "scroll"].includes(getComputedStyle(target).overflowX);
}

/**
 * Reports whether a touch is meant for something other than the lesson.
 * @param {TouchEvent} event
 */
function isTaken(event) {
  if (event.touches.length > 1 || isLessonCovered() || isZoomed()) return true;
  const isOnControl = event.target instanceof Element && event.target.closest(controls) !== null;
  return isOnControl || event.composedPath().some(scrollsSideways);
}

/**
 * Calls next after a swipe to the left, and back after one to the right.
 * @param {() => void} next
 * @param {() => void} back
 */
export function onSwipe(next, back) {
  /** @type {Touch | undefined} */
  let start;
  addEventListener("touchstart", event => {
    start = isTaken(event) ? undefined : event.touches[0];
  }, { passive: true });
  addEventListener("touchend", ({ changedTouches: [end] }) => {
    const isSelecting = getSelection()?.isCollapsed === false;
    if (!start || isSelecting) return;
    const across = end.clientX - start.clientX;
    const down = end.clientY - start.clientY;
    const isSwipe = Math.abs(across) > leastLength && Math.abs(across) > 2 * Math.abs(down);
    if (!isSwipe) return;
    if (across < 0) next();
    else back();
  });
}

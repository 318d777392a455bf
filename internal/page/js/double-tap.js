// Keeps the second tap of a double tap from pressing what the first has put under the finger, such as the next item's Skip.

/** The longest time between the two taps, in milliseconds. It is the usual setting for a double click. */
const doubleTapInterval = 500;

/** When the page, or its current screen, appeared. */
let openedAt = performance.now();

/** Whether the latest press was that of a mouse. Safari's click events do not say so reliably. */
let isMouse = true;

/** Notes that a screen has appeared which the user must see before pressing anything. */
export function guardNewScreen() {
  openedAt = performance.now();
}

/**
 * Reports whether a press was aimed at the previous screen. Browsers count the clicks of a mouse, but not all of them count
 * taps, so any early tap is taken for a second one.
 * @param {MouseEvent} event
 */
function isSecondTap({ detail: clicks, timeStamp }) {
  const isFromKeyOrScript = clicks === 0;
  const isSingleClick = isMouse && clicks === 1;
  if (isFromKeyOrScript || isSingleClick) return false;
  return timeStamp - openedAt < doubleTapInterval;
}

/** @param {MouseEvent} event */
function dropSecondTap(event) {
  if (!isSecondTap(event)) return;
  event.preventDefault();
  event.stopImmediatePropagation();
}

addEventListener("pointerdown", ({ pointerType }) => (isMouse = pointerType === "mouse"), true);
addEventListener("mousedown", dropSecondTap, true); // it would focus Skip, which Enter would then press
addEventListener("click", dropSecondTap, true);
addEventListener("close", guardNewScreen, true); // a dialog uncovers the page's buttons

// Keeps the second tap of a double tap from pressing what the first has put under the finger, such as the next item's Skip.

import { tabStore } from "./local.js";

/** The greatest distance between the two taps, in CSS pixels. It is the width of a fingertip. */
const doubleTapDistance = 48;

/** Where the tab keeps the place of the latest press, because the first tap may open another page. */
const pressKey = "lockstep.press";

/** The longest time between the two taps, in milliseconds. It is the usual setting for a double click. */
const doubleTapInterval = 500;

/** When the page, or its current screen, appeared. */
let openedAt = performance.now();

/** Whether the latest press was that of a mouse. Safari's click events do not say so reliably. */
let isMouse = true;

/** Whether the latest press was at the place of the one before it. */
let isRepeated = false;

/** @param {PointerEvent} event */
function notePress({ pointerType, clientX: x, clientY: y }) {
  const before = tabStore.getObject(pressKey);
  isMouse = pointerType === "mouse";
  isRepeated = before !== undefined && Math.hypot(x - before.x, y - before.y) <= doubleTapDistance;
  tabStore.set(pressKey, JSON.stringify({ x, y }));
}

/** Notes that a screen has appeared which the user must see before pressing anything. */
export function guardNewScreen() {
  openedAt = performance.now();
}

/**
 * Reports whether a press was aimed at the previous screen. Browsers count the clicks of a mouse, but not all of them count
 * taps, so any early tap at the same place is taken for a second one.
 * @param {MouseEvent} event
 */
function isSecondTap({ detail: clicks, timeStamp }) {
  const isFromKeyOrScript = clicks === 0;
  const isSingleClick = isMouse && clicks === 1;
  if (isFromKeyOrScript || isSingleClick) return false;
  return isRepeated && timeStamp - openedAt < doubleTapInterval;
}

/** @param {MouseEvent} event */
function dropSecondTap(event) {
  if (!isSecondTap(event)) return;
  event.preventDefault();
  event.stopImmediatePropagation();
}

addEventListener("pointerdown", notePress, true);
addEventListener("mousedown", dropSecondTap, true); // it would focus Skip, which Enter would then press
addEventListener("click", dropSecondTap, true);
addEventListener("close", guardNewScreen, true); // a dialog uncovers the page's buttons

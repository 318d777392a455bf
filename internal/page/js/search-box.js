// Enter in the index's search box opens the first result.

import { byId } from "./dom.js";

const searchBox = /** @type {HTMLInputElement} */ (byId("search"));

/** The key code of any key that an input method handles. */
const inputMethodKeyCode = 229;

/**
 * Reports whether a key belongs to an input method. Safari ends the composition before it reports the Enter that has ended it.
 * @param {KeyboardEvent} event
 */
const isForInputMethod = event => event.isComposing || event.keyCode === inputMethodKeyCode;

searchBox.addEventListener("keydown", event => {
  if (event.key !== "Enter" || isForInputMethod(event) || searchBox.value.trim() === "") return;
  const first = byId("list").firstElementChild;
  if (first instanceof HTMLAnchorElement) first.click(); // a definition or an answer has no page, and must stay in view
});

// Keeps a page's state across reloads and visits. Session storage gives each tab its own copy, and local storage has
// the latest copy of any tab.

import { local } from "./local.js";

const areas = [() => sessionStorage, local];

/** Whether the latest state could not be stored. Sandboxed frames and some privacy settings forbid storage. */
let atRisk = false;

addEventListener("beforeunload", event => {
  if (atRisk) event.preventDefault();
});

/**
 * Returns the stored value, or undefined if there is none.
 * @param {string} key
 * @returns {any}
 */
export function loadState(key) {
  for (const area of areas) {
    try {
      const text = area().getItem(key);
      if (text !== null) return JSON.parse(text);
    } catch {
      // The storage is unavailable, or the value is damaged.
    }
  }
}

/**
 * @param {string} key
 * @param {unknown} value
 */
export function saveState(key, value) {
  const text = JSON.stringify(value);
  atRisk = true;
  for (const area of areas) {
    try {
      area().setItem(key, text);
      atRisk = false;
    } catch {
      // The storage is unavailable or full.
    }
  }
}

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
 * Returns the JSON that any tab has stored last, if there is some.
 * @param {string} key
 */
export function latestState(key) {
  try {
    return local().getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

/**
 * @param {string} key
 * @param {string} text JSON
 */
export function saveState(key, text) {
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

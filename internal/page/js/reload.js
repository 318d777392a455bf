// Carries the current history entry across a reload. If the address changes while the reload is in progress, as when the link of a
// Run arrives, Chromium opens the earlier address and drops history.state, which has the editor's code.

import { tabStore } from "./local.js";

const key = "lockstep.reloaded";

/**
 * An entry whose address has changed after the page began to unload.
 * @typedef {object} ChangedEntry
 * @property {string} requested the address at that time, which a reload opens
 * @property {string} address
 * @property {unknown} state
 */

function isReload() {
  return performance.getEntriesByType("navigation").some(entry => entry instanceof PerformanceNavigationTiming && entry.type === "reload");
}

function restoreEntry() {
  /** @type {ChangedEntry | undefined} */
  const entry = tabStore.getObject(key);
  tabStore.remove(key);
  if (entry?.requested === location.href && isReload()) history.replaceState(entry.state, "", entry.address);
}

/** @type {string | undefined} */
let requested;

addEventListener("beforeunload", () => {
  requested = location.href;
});

addEventListener("pagehide", () => {
  if (!requested || requested === location.href) return;
  tabStore.set(key, JSON.stringify({ requested, address: location.href, state: history.state }));
});

restoreEntry();

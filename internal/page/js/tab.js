// Remembers what this tab has written, so that it can be told from the work of another tab.

import { tabStore } from "./local.js";

/** @type {Map<string, string>} the key of the version that this tab has written last, by the name of its lock */
export const written = new Map();

const key = "lockstep.written";

/** Passes that on to the tab's next page. A duplicate of the tab gets a copy of its storage, so it is stored only between pages. */
export function handOverBetweenPages() {
  const takeOver = () => {
    for (const [name, version] of Object.entries(tabStore.getObject(key) ?? {})) written.set(name, version);
    tabStore.remove(key);
  };
  takeOver();
  addEventListener("pageshow", takeOver);
  addEventListener("pagehide", () => tabStore.set(key, JSON.stringify(Object.fromEntries(written))));
}

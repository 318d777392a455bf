// Stores the versions of a piece of work. Each is a storage entry that never changes: an edit adds one, and removes the one that
// its tab continues. Tabs therefore need no lock, even if each sees the other's writes late.

import { siteStore } from "./local.js";

/** @typedef {{key: string, text: string, time: number}} Version time is 0 if an earlier release has not recorded it */

export const versionPrefix = "lockstep.version.";

/**
 * Returns the stored versions, newest first.
 * @param {string} name
 * @returns {Version[]}
 */
export function storedVersions(name) {
  const prefix = `${versionPrefix}${name},`;
  const keys = siteStore.keys(prefix).sort().reverse();
  return keys.map(key => ({ key, text: siteStore.get(key) ?? "", time: parseInt(key.slice(prefix.length)) }));
}

/**
 * Returns the current time, or a later one if the clock has not advanced beyond the newest of some entries.
 * @param {{time: number}[]} entries newest first
 */
export const timeAfter = ([newest]) => Math.max(Date.now(), (newest?.time || 0) + 1);

/**
 * Adds the newest version in the place of others, and reports whether it will outlast the page. If not, stored ones stay.
 * @param {string} name
 * @param {string} text
 * @param {Version[]} [replaced]
 */
export function addVersion(name, text, replaced = []) {
  const isStored = siteStore.set(`${versionPrefix}${name},${timeAfter(storedVersions(name))},${Math.random()}`, text);
  for (const { key } of replaced) {
    if (isStored || siteStore.isInMemory(key)) siteStore.remove(key);
  }
  return isStored;
}

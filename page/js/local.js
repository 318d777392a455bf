// The storage that a site's pages share. It is the browser's local storage, unless disk-client.js has replaced it.

/**
 * @typedef {Pick<Storage, "getItem" | "setItem" | "removeItem">} Items
 * @typedef {Items & {keys: () => string[]}} FrameStorage
 */

/**
 * What disk-client.js has found out about a site that was opened from disk.
 * @typedef {object} Disk
 * @property {Promise<void>} ready resolves once the other properties are set
 * @property {FrameStorage} [storage] replaces local storage, if each file has its own
 * @property {boolean} [failed] whether the shared page could not be used
 */

/** The page's bundles are separate, so they share the Disk through the global object. */
export const globals = /** @type {typeof self & {lockstepDisk?: Disk}} */ (self);

/**
 * Returns the storage. Like any use of it, this throws if the browser forbids storage.
 * @returns {Items}
 */
export const local = () => globals.lockstepDisk?.storage ?? localStorage;

export const localKeys = () => globals.lockstepDisk?.storage?.keys() ?? Object.keys(localStorage);

/** A key that exists only while a page tests the storage. */
export const probeKey = "lockstep.probe";

/** Reports whether the other pages, and a later visit, will find what this page stores. */
export function canKeep() {
  if (globals.lockstepDisk?.failed) return false;
  if (globals.lockstepDisk?.storage) return true;
  try {
    localStorage.setItem(probeKey, "");
    localStorage.removeItem(probeKey);
    return true;
  } catch {
    return false;
  }
}

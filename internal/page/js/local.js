// The storage that a site's pages share. It is the browser's local storage, unless disk-client.js has replaced it.

/**
 * @typedef {Pick<Storage, "getItem" | "setItem" | "removeItem"> & {keys: () => string[]}} FrameStorage
 * @typedef {Storage | FrameStorage} Items
 */

/**
 * What disk-client.js has found out about a site that was opened from disk.
 * @typedef {object} Disk
 * @property {Promise<void>} ready resolves once the other properties are set
 * @property {FrameStorage} [storage] replaces local storage, if each file has its own
 * @property {boolean} [failed] whether the shared page could not be used
 */

/** The page's bundles are separate, so they share the Disk through the global object. */
export const globals = /** @type {typeof globalThis & {lockstepDisk?: Disk}} */ (globalThis);

/**
 * Returns the storage. Like any use of it, this throws if the browser forbids storage.
 * @returns {Items}
 */
export const local = () => globals.lockstepDisk?.storage ?? localStorage;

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

/** A storage that falls back to memory, because sandboxed frames and some privacy settings forbid storage. */
export class Store {
  /** @type {Map<string, string>} */
  #unstored = new Map();

  #area;

  /** @param {() => Items} area */
  constructor(area) {
    this.#area = area;
  }

  /** @param {string} key */
  get(key) {
    try {
      return this.#unstored.get(key) ?? this.#area().getItem(key);
    } catch {
      return null;
    }
  }

  /**
   * Sets a value, and reports whether it will outlast the page.
   * @param {string} key
   * @param {string} value
   */
  set(key, value) {
    try {
      this.#area().setItem(key, value);
      this.#unstored.delete(key);
      return true;
    } catch {
      this.#unstored.set(key, value);
      return false;
    }
  }

  /**
   * Reports whether a key's value could not be stored.
   * @param {string} key
   */
  isInMemory(key) {
    return this.#unstored.has(key);
  }

  /**
   * Returns the keys that have a prefix.
   * @param {string} prefix
   */
  keys(prefix) {
    return [...new Set([...this.#storedKeys(), ...this.#unstored.keys()])].filter(key => key.startsWith(prefix));
  }

  /** @returns {string[]} */
  #storedKeys() {
    try {
      const area = this.#area();
      return typeof area.keys === "function" ? area.keys() : Object.keys(area);
    } catch {
      return [];
    }
  }

  /** @param {string} key */
  remove(key) {
    this.#unstored.delete(key);
    if (this.get(key) !== null) this.#area().removeItem(key);
  }

  /**
   * Returns the object that a key holds as JSON, or undefined if it is missing or damaged.
   * @param {string} key
   * @returns {any}
   */
  getObject(key) {
    try {
      const value = JSON.parse(this.get(key) ?? "null");
      return typeof value === "object" && value !== null ? value : undefined;
    } catch {
      return undefined;
    }
  }
}

/** What all tabs share. */
export const siteStore = new Store(local);

/** What one tab keeps across its pages and reloads. */
export const tabStore = new Store(() => sessionStorage);

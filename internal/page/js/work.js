// The learner's work on a lock: its newest version. Only an edit, a Reset or a restore changes it, and kept.js lists what they replace.

import { checksum } from "./checksum.js";
import { prune } from "./kept.js";
import { written } from "./tab.js";
import { addVersion, storedVersions } from "./versions.js";

/**
 * The lock that an editor is about.
 * @typedef {object} Lock
 * @property {string} name under which its work is stored
 * @property {string} start the code that the learner starts from, and that Reset restores
 * @property {string[]} starters the checksums of the texts that are not work
 */

/** @type {(starters: string[], text: string) => boolean} */
const isStarter = (starters, text) => text.trim() === "" || starters.includes(checksum(text));

/**
 * Returns the work on a lock, if there is any.
 * @param {Omit<Lock, "start">} lock
 */
export function workOn({ name, starters }) {
  const text = storedVersions(name)[0]?.text ?? "";
  return isStarter(starters, text) ? undefined : text;
}

/** The text of one editor. Making one stores nothing, so no way of reaching an editor changes the work. */
export class Work {
  /** @type {import("./versions.js").Version | undefined} the version that the editor shows */
  #version;

  #lock;

  /**
   * @param {Lock} lock
   * @param {string} [linked] the code of a link, which is shown instead of the work until it is edited
   */
  constructor(lock, linked) {
    this.#lock = lock;
    this.name = lock.name;
    const own = this.#load();

    /** The text of the editor. */
    this.shown = linked ?? own;

    /** Whether that is the unedited code of a link, and not the work. */
    this.isView = this.shown !== own;
  }

  #load() {
    [this.#version] = storedVersions(this.name);
    return workOn(this.#lock) ?? this.#lock.start;
  }

  /** @param {string} text */
  isStarter = text => isStarter(this.#lock.starters, text);

  /**
   * Makes a typed text the work, and reports whether it will outlast the page. Typing overwrites the work only if this tab has
   * written it, and this editor shows it.
   * @param {string} text
   */
  edit(text) {
    const [newest] = storedVersions(this.name);
    const isShown = !this.isView && newest?.key === this.#version?.key;
    const continues = newest && isShown && newest.key === written.get(this.name);
    return this.replace(text, continues ? [newest] : []);
  }

  /**
   * Makes a text the work, and reports whether it will outlast the page. A starter is stored as an empty version, because it
   * depends on the language and on other work.
   * @param {string} text
   * @param {import("./versions.js").Version[]} [overwritten] otherwise, the former work joins the list
   */
  replace(text, overwritten = []) {
    const isStored = addVersion(this.name, this.isStarter(text) ? "" : text, overwritten);
    if (overwritten.length === 0) prune(this.name);
    [this.#version] = storedVersions(this.name);
    written.set(this.name, this.#version.key);
    this.shown = text;
    this.isView = false;
    return isStored;
  }

  /** Takes up the work if another tab has changed it, and reports whether it has. */
  follow() {
    if (this.isView || storedVersions(this.name)[0]?.key === this.#version?.key) return false;
    this.shown = this.#load();
    return true;
  }
}

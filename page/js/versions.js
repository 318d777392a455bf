// Keeps every version of a piece of work that no edit has replaced, so that two tabs cannot overwrite each other's. If
// there are several, the page asks which to keep.
//
// Each version is a storage entry that never changes. An edit adds one, and removes only those with the text that it
// changed. Tabs therefore need no lock, even if each sees the other's writes late.

import { button, html } from "./dom.js";
import { local, localKeys } from "./local.js";

/** @import { Say } from "./dom.js" */

/**
 * @typedef {object} Work
 * @property {string} name is the same in every tab
 * @property {string} text what this tab shows at first
 * @property {string | undefined} latest the text that the next edit overwrites elsewhere in the storage
 * @property {(text: string) => boolean} isExpendable reports whether losing a text would lose no work
 * @property {(text: string) => void} adopt shows a text in this tab, and stores it as the latest
 */

/** @param {string} name */
const prefixOf = name => `lockstep.version.${name},`;

/**
 * Returns the stored versions, oldest first.
 * @param {string} name
 */
export function storedVersions(name) {
  try {
    const keys = localKeys().filter(key => key.startsWith(prefixOf(name)));
    return keys.sort().map(key => ({ key, text: local().getItem(key) ?? "" }));
  } catch {
    return [];
  }
}

export class Versions {
  /** The question. It is hidden while this tab's version is the only one. */
  element = html("div", { class: "versions", hidden: "" });

  #question = html("p", { role: "alert" });
  #closed = new AbortController();
  #work;
  #say;
  #text;

  /**
   * @param {Work} work
   * @param {Say} say
   */
  constructor(work, say) {
    this.#work = work;
    this.#say = say;
    this.#text = work.text;
    this.element.append(
      this.#question,
      button(say("versions.next"), () => this.#showNext()),
      button(say("versions.keep"), () => this.#discardOthers()),
    );
    const { name, latest } = work;
    const isKept = storedVersions(name).some(({ text }) => text === latest);
    if (latest !== undefined && !isKept) this.#add(latest); // earlier releases stored no versions
    for (const type of ["storage", "pageshow"]) addEventListener(type, () => this.#ask(), { signal: this.#closed.signal });
    this.#ask();
  }

  /**
   * Replaces this tab's version.
   * @param {string} text
   */
  edit(text) {
    if (text === this.#text) return;
    const before = this.#text;
    this.#text = text;
    this.#store(old => old === before || this.#work.isExpendable(old));
    this.#ask();
  }

  close() {
    this.#closed.abort();
  }

  /** The texts of the other versions, oldest first. */
  get #others() {
    const texts = new Set(storedVersions(this.#work.name).map(({ text }) => text));
    return [...texts].filter(text => text !== this.#text && !this.#work.isExpendable(text));
  }

  /**
   * Stores a text as the newest version, and reports whether it is safe.
   * @param {string} text
   */
  #add(text) {
    if (this.#work.isExpendable(text)) return true;
    try {
      local().setItem(`${prefixOf(this.#work.name)}${Date.now()},${Math.random()}`, text);
      return true;
    } catch {
      return false; // the storage is unavailable or full
    }
  }

  /**
   * Stores this tab's version in the place of others, and reports whether that has succeeded.
   * @param {(text: string) => boolean} isReplaced
   */
  #store(isReplaced) {
    const replaced = storedVersions(this.#work.name).filter(({ text }) => text === this.#text || isReplaced(text));
    if (!this.#add(this.#text)) return false;
    for (const { key } of replaced) local().removeItem(key);
    return true;
  }

  #ask() {
    const others = this.#others.length;
    const question = others > 0 ? this.#say("versions.question", { n: others + 1 }) : "";
    this.element.hidden = others === 0;
    if (this.#question.textContent !== question) this.#question.textContent = question; // each change is announced
  }

  /** Makes this tab's version the newest and shows the oldest, so that each comes in turn. */
  #showNext() {
    const [next] = this.#others;
    if (next === undefined || !this.#store(() => false)) return;
    this.#text = next;
    this.#work.adopt(next);
    this.#ask();
  }

  #discardOthers() {
    this.#store(() => true);
    this.#work.adopt(this.#text);
    this.#ask();
  }
}

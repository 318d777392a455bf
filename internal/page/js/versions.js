// Keeps every version of a piece of work that no edit has replaced, so that two tabs cannot overwrite each other's. If
// there are several, the page asks which to keep.
//
// Each version is a storage entry that never changes. An edit adds one, and removes only the version that its tab continues.
// Tabs therefore need no lock, even if each sees the other's writes late.

import { button, html } from "./dom.js";
import { keysWith, local, siteStore } from "./local.js";

/** @import { Say } from "./dom.js" */

/**
 * @typedef {object} Subject
 * @property {string} name is the same in every tab
 * @property {string} own the version that this tab continues; Versions keeps it up to date
 * @property {string} shown is own, unless the tab shows an earlier state of its work or that of a link
 * @property {(text: string) => boolean} isExpendable reports whether losing a text would lose no work
 * @property {(text: string) => void} [adopt] shows a text in this tab
 */

const prefix = "lockstep.version.";

/** @param {string} name */
const prefixOf = name => `${prefix}${name},`;

/** Returns the name of each stored version. */
export const storedNames = () => keysWith(prefix).map(key => key.slice(prefix.length).split(",")[0]);

/**
 * Returns the stored versions, oldest first.
 * @param {string} name
 */
export const storedVersions = name => keysWith(prefixOf(name)).sort().map(key => ({ key, text: siteStore.get(key) ?? "" }));

/**
 * Stores a text as the newest version in the place of any equal one, and reports whether that has succeeded.
 * @param {string} name
 * @param {string} text
 */
export function addVersion(name, text) {
  const before = storedVersions(name);
  const newest = parseInt(before.at(-1)?.key.slice(prefixOf(name).length) ?? "") || 0;
  const time = Math.max(Date.now(), newest + 1); // even within a millisecond, or after the clock has been set back
  try {
    local().setItem(`${prefixOf(name)}${time},${Math.random()}`, text);
  } catch {
    return false; // the storage is unavailable or full
  }
  for (const { key } of before.filter(version => version.text === text)) siteStore.remove(key);
  return true;
}

/**
 * Stores a tab's version in the place of others, and reports whether that has succeeded.
 * @param {Subject} subject
 * @param {(text: string) => boolean} isReplaced
 */
function store({ name, own, isExpendable }, isReplaced) {
  const replaced = storedVersions(name).filter(({ text }) => isReplaced(text));
  if (!isExpendable(own) && !addVersion(name, own)) return false;
  for (const { key } of replaced) siteStore.remove(key);
  return true;
}

/**
 * Replaces a tab's version, and reports whether the new one is safe.
 * @param {Subject} subject
 * @param {string} text
 */
export function editVersion(subject, text) {
  const { own, isExpendable } = subject;
  subject.own = text;
  return store(subject, old => old === own || isExpendable(old));
}

export class Versions {
  /** The question. It is hidden while this tab's version is the only one. */
  element = html("div", { class: "versions", hidden: "" });

  #question = html("p", { role: "alert" });
  #subject;
  #say;

  /**
   * @param {Subject} subject
   * @param {Say} say
   * @param {AbortSignal} [signal] stops the watching of other tabs
   */
  constructor(subject, say, signal) {
    this.#subject = subject;
    this.#say = say;
    this.element.append(
      this.#question,
      button(say("versions.next"), () => this.#showNext()),
      button(say("versions.keep"), () => this.#discardOthers()),
    );
    for (const type of ["storage", "pageshow"]) addEventListener(type, () => this.ask(), { signal });
    this.ask();
  }

  /**
   * Replaces this tab's version, and reports whether the new one is safe.
   * @param {string} text
   */
  edit(text) {
    const isStored = editVersion(this.#subject, text);
    this.ask();
    return isStored;
  }

  /** The texts of the other versions, oldest first. */
  get #others() {
    const { name, own, shown, isExpendable } = this.#subject;
    const texts = new Set(storedVersions(name).map(({ text }) => text));
    return [...texts].filter(text => text !== own && text !== shown && !isExpendable(text));
  }

  /** Shows the question if there are other versions, and hides it otherwise. */
  ask() {
    const others = this.#others.length;
    const question = others > 0 ? this.#say("versions.question", { n: others + 1 }) : "";
    this.element.hidden = others === 0;
    if (this.#question.textContent !== question) this.#question.textContent = question; // each change is announced
  }

  /** Makes this tab's version the newest and shows the oldest, so that each comes in turn. */
  #showNext() {
    const [next] = this.#others;
    if (next !== undefined && store(this.#subject, () => false)) this.#adopt(next);
  }

  #discardOthers() {
    this.#subject.own = this.#subject.shown;
    store(this.#subject, () => true);
    this.#adopt(this.#subject.own);
  }

  /** @param {string} text */
  #adopt(text) {
    this.#subject.own = text;
    this.#subject.adopt?.(text);
    this.ask();
  }
}

// Keeps the shell session of each tab, so that two tabs cannot overwrite each other's. If there are several, the page asks which to keep.

import { button, html } from "./dom.js";
import { siteStore } from "./local.js";
import { addVersion, storedVersions } from "./versions.js";

/**
 * Reports whether a stored session has nothing that the user typed.
 * @param {string} text
 */
function isEmpty(text) {
  try {
    return Object.values(JSON.parse(text)).every(part => part.length === 0);
  } catch {
    return true; // it is damaged
  }
}

export class SessionVersions {
  /** The question. It is hidden while this tab's version is the only one. */
  element = html("div", { class: "versions", hidden: "" });

  #question = html("p", { role: "alert" });
  #name;
  #own;
  #adopt;
  #say;

  /**
   * @param {object} session
   * @param {string} session.name is the same in every tab
   * @param {string} session.own the version that this tab continues
   * @param {string} [session.latest] what any tab has stored last, which an earlier release did without a version
   * @param {(text: string) => void} session.adopt shows a version in this tab
   * @param {import("./dom.js").Say} say
   */
  constructor({ name, own, latest = "", adopt }, say) {
    this.#name = name;
    this.#own = own;
    this.#adopt = adopt;
    this.#say = say;
    const isKept = isEmpty(latest) || storedVersions(name).some(({ text }) => text === latest);
    if (!isKept) addVersion(name, latest);
    this.element.append(
      this.#question,
      button(say("versions.next"), () => this.#showNext()),
      button(say("versions.keep"), () => this.#discardOthers()),
    );
    for (const type of ["storage", "pageshow"]) addEventListener(type, () => this.#ask());
    this.#ask();
  }

  /**
   * Replaces this tab's version.
   * @param {string} text
   */
  edit(text) {
    const before = this.#own;
    if (text === before) return;
    this.#own = text;
    this.#store(old => old === before || isEmpty(old));
    this.#ask();
  }

  /**
   * Stores this tab's version in the place of others, and reports whether that has succeeded.
   * @param {(text: string) => boolean} isReplaced
   */
  #store(isReplaced) {
    const replaced = storedVersions(this.#name).filter(({ text }) => text === this.#own || isReplaced(text));
    if (!isEmpty(this.#own)) return addVersion(this.#name, this.#own, replaced);
    for (const { key } of replaced) siteStore.remove(key);
    return true;
  }

  /** The texts of the other versions, newest first. */
  get #others() {
    const texts = new Set(storedVersions(this.#name).map(({ text }) => text));
    return [...texts].filter(text => text !== this.#own && !isEmpty(text));
  }

  /** Shows the question if there are other versions, and hides it otherwise. */
  #ask() {
    const others = this.#others.length;
    const question = others > 0 ? this.#say("versions.question", { n: others + 1 }) : "";
    this.element.hidden = others === 0;
    if (this.#question.textContent !== question) this.#question.textContent = question; // each change is announced
  }

  /** Makes this tab's version the newest and shows the oldest, so that each comes in turn. */
  #showNext() {
    const next = this.#others.at(-1);
    if (next !== undefined && this.#store(() => false)) this.#show(next);
  }

  #discardOthers() {
    this.#store(() => true);
    this.#show(this.#own);
  }

  /** @param {string} text */
  #show(text) {
    this.#own = text;
    this.#adopt(text);
    this.#ask();
  }
}

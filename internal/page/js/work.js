// The owner of the learner's code.
//
//   - The work is what the editor shows, so that no hidden text is graded or downloaded. Only a starter and the unedited code of
//     another person's link are not work. versions.js stores it.
//   - Each history entry remembers its text. Back and Forward make that the work; every other way to the editor shows the work.
//   - Before anything but typing replaces the work, kept.js keeps it.

import { checksum, claimAddress, gradeOf, isOwnLink, isRunOf, slot } from "./kept.js";
import { tabStore } from "./local.js";
import { editVersion, storedNames, storedVersions } from "./versions.js";
import { upgradeStorage } from "./work-upgrade.js";

/**
 * The lock that an editor is about.
 * @typedef {object} Lock
 * @property {string} name under which its work is stored
 * @property {string} start the code that the learner starts from, and that Reset restores
 * @property {string[]} starters the checksums of the texts that are not work
 */

/**
 * The code with which a history entry began. What is typed over it is in the tab's storage, because browsers limit how often a
 * page may write its history.
 * @typedef {object} EntryCode
 * @property {string} id
 * @property {Lock} lock
 * @property {string} base the link over whose run the code was typed
 * @property {string} text
 * @property {boolean} isForeign whether the text is that of another person's link
 * @property {boolean} isGraded whether the entry shows the verdict on the text
 * @property {boolean} isRun whether the entry's run is that of the text
 */

/** @param {EntryCode} code */
const typedKey = ({ id }) => `lockstep.typed.${id}`;

/** @type {(name: string) => string} the key of the version that this tab continues */
const ownKey = name => `lockstep.own.${name}`;

/** @type {(name: string) => string} the key of the history entry that has last shown the work in this tab */
const entryKey = name => `lockstep.entry.${name}`;

const newID = () => `${Date.now()},${Math.random()}`;

/** @type {Map<string, string>} the work that could not be stored, by name */
const unstored = new Map();

/** Whether the latest edit is neither stored nor part of a run's link. */
let atRisk = false;

addEventListener("beforeunload", event => {
  if (atRisk) event.preventDefault();
});

/** @type {(lock: Pick<Lock, "starters">, text: string) => boolean} */
const isStarter = ({ starters }, text) => text.trim() === "" || starters.includes(checksum(text));

/**
 * Returns the work on a lock, if there is any. Of several versions, it prefers the one that this tab has shown.
 * @param {Omit<Lock, "start">} lock
 */
export function workOn(lock) {
  const inMemory = unstored.get(lock.name);
  const all = inMemory === undefined ? storedVersions(lock.name).map(({ text }) => text) : [inMemory];
  const texts = all.filter(text => !isStarter(lock, text));
  return texts.find(text => text === tabStore.get(ownKey(lock.name))) ?? texts.at(-1);
}

/**
 * Returns the work in the first of some exercises that has any.
 * @template {{lesson: string, starter?: string}} Exercise
 * @param {Exercise[]} exercises starter is a checksum
 */
export function firstWork(exercises) {
  upgradeStorage();
  for (const exercise of exercises) {
    // A name ends in the recipe's file name or, if an earlier release stored it, in a checksum.
    const names = [...unstored.keys(), ...storedNames()].filter(name => name.startsWith(`${exercise.lesson}.`));
    const name = names.find(other => other.endsWith(".star")) ?? names.find(other => !other.includes(".own."));
    const text = name && workOn({ name, starters: [exercise.starter ?? ""] });
    if (text) return { exercise, name, text };
  }
  return undefined;
}

/** @returns {EntryCode | undefined} */
export const entryCode = () => (history.state?.code?.lock ? history.state.code : undefined); // earlier releases stored no lock

/**
 * Reports whether an entry's code still belongs to a lock. A starter that is a copy of another exercise's work changes with that.
 * @param {EntryCode} code
 * @param {Lock} lock
 */
function isAbout(code, lock) {
  const isFormerStarter = isStarter(code.lock, code.text) && !isStarter(lock, code.text);
  return code.lock.name === lock.name && !isFormerStarter;
}

/** The work on one lock, as the current history entry shows it. It is also the Subject of versions.js. */
export class Work {
  /** @param {EntryCode} code */
  constructor(code) {
    this.code = code;
    this.name = code.lock.name;
  }

  /** Makes the text of the current history entry the work, if Back or Forward has led there. */
  static followHistory() {
    const code = entryCode();
    if (!code || tabStore.get(entryKey(code.lock.name)) === code.id) return;
    const work = new Work(code);
    tabStore.set(entryKey(work.name), code.id);
    if (!work.isForeign) work.replace(work.shown);
  }

  /**
   * Prepares the current history entry to show the work, or the code of another person's link.
   * @param {Lock} lock
   * @param {string} link of the entry
   * @param {string} [linked] the code in that link
   */
  static open(lock, link, linked) {
    const own = workOn(lock);
    let code = entryCode();
    if (!code || !isAbout(code, lock)) {
      const isForeign = linked !== undefined && linked !== own && !isOwnLink(lock.name, link, linked);
      const text = isForeign ? linked : (own ?? lock.start);
      const isRun = text === linked || isRunOf(link, text);
      code = { id: newID(), lock, base: link, text, isForeign, isRun, isGraded: isRun || Boolean(gradeOf(lock.name, text)) };
    }
    const work = new Work({ ...code, lock });
    history.replaceState({ ...history.state, code: work.code }, "");
    tabStore.set(entryKey(lock.name), code.id);
    work.own = own ?? "";
    const text = own ?? (work.isExpendable(work.shown) ? work.shown : lock.start);
    if (!work.isForeign && text !== work.shown) tabStore.set(typedKey(code), text);
    return work;
  }

  /** @param {string} text */
  isExpendable = text => isStarter(this.code.lock, text);

  /** The version that this tab continues. */
  get own() {
    return tabStore.get(ownKey(this.name)) ?? "";
  }

  set own(text) {
    tabStore.set(ownKey(this.name), text);
  }

  /** The text of the editor. */
  get shown() {
    return tabStore.get(typedKey(this.code)) ?? this.code.text;
  }

  /** Whether the editor shows the unedited code of another person's link. */
  get isForeign() {
    return this.code.isForeign && tabStore.get(typedKey(this.code)) === null;
  }

  /**
   * Makes a text that the learner has typed the work.
   * @param {string} text
   */
  edit(text) {
    const isRestore = text === slot("replaced", this.name).get(); // the two change places, so that Undo loses neither
    if (isRestore || this.isForeign) this.#keep(text, isRestore);
    this.#store(text);
  }

  /**
   * Makes an earlier text or a starter the work.
   * @param {string} text
   */
  replace(text) {
    this.#keep(text, false);
    if (text !== this.own) slot("revisited", this.name).set(checksum(text));
    this.#store(text);
  }

  /**
   * Makes a kept text the work.
   * @param {string} text
   */
  restore(text) {
    if (text === slot("replaced", this.name).get()) this.edit(text);
    else this.replace(text);
  }

  /**
   * Keeps the work that a text is about to replace. Work that has only been revisited is older than what is kept already, so
   * pressing Back several times keeps the newest text.
   * @param {string} text
   * @param {boolean} isRestore
   */
  #keep(text, isRestore) {
    const { own, name } = this;
    const revisited = slot("revisited", name);
    if (own === text) return;
    const isNewest = isRestore || revisited.get() !== checksum(own);
    if (isNewest && !this.isExpendable(own)) slot("replaced", name).set(own);
    revisited.set("");
  }

  /** @param {string} text */
  #store(text) {
    tabStore.set(typedKey(this.code), text);
    claimAddress(this.name);
    atRisk = !editVersion(this, text);
    if (atRisk) unstored.set(this.name, text);
    else unstored.delete(this.name);
  }

  /**
   * Reports whether running a text needs a new history entry. The caller must then add one with the new code. The former entry
   * returns to the code with which it began, so Back undoes the Run.
   * @param {string} text the editor may already have another
   */
  run(text) {
    const { code, shown, isForeign } = this;
    atRisk &&= shown !== text;
    if (code.isRun && text === code.text && isForeign === code.isForeign) return false;
    this.code = { ...code, id: newID(), text, isForeign, isGraded: true, isRun: true };
    tabStore.set(entryKey(this.name), this.code.id);
    tabStore.remove(typedKey(code));
    if (shown !== text) tabStore.set(typedKey(this.code), shown);
    return true;
  }
}

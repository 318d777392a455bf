// The owner of the learner's code. The editor, Reset, Continue, the finale and the download all ask this module.
//
// Each exercise and each edited lesson has three things, with one place for each:
//
//   - The work is the result of the learner's latest edit. Only an edit replaces it. versions.js stores it.
//   - The answer is the learner's own code that was last run, with the grade of exactly that text.
//   - Each history entry has the code that the editor shows there. The code is fixed when the entry first opens the editor, and
//     is kept in history.state. What is typed over it stays with the entry, until a Run moves it to a new one.

import { keysWith, siteStore, tabStore } from "./local.js";
import { storedVersions, Versions } from "./versions.js";
import { answerPrefix, renameWork, upgradeDrafts } from "./work-upgrade.js";

/**
 * The code that a link offers. It is a part of simulator.editorResponse in Go.
 * @typedef {object} Source
 * @property {string} name
 * @property {string[]} former
 * @property {string} original
 * @property {string} [earlier]
 * @property {string} [edited]
 */

/**
 * The code of a history entry.
 * @typedef {object} EntryCode
 * @property {string} id
 * @property {string} base the link over whose run the code was typed
 * @property {string} text
 * @property {boolean} isOwn false for the code of a lesson, and for that of another's link
 * @property {boolean} isGraded whether the entry shows the verdict on the text
 * @property {boolean} isRun whether the entry's run is that of the text
 */

/**
 * @typedef {object} Answer
 * @property {string} text
 * @property {number} [at] the time of the Run; earlier releases did not store it
 * @property {{result: string, stages?: string[]}} [grade]
 */

/** @param {EntryCode} code */
const typedKey = ({ id }) => `lockstep.typed.${id}`;

const newID = () => `${Date.now()},${Math.random()}`;

/** @type {Map<string, string>} the work that could not be stored, by name */
const unstored = new Map();

/** Whether the latest edit is neither stored nor part of a run's link. */
let atRisk = false;

addEventListener("beforeunload", event => {
  if (atRisk) event.preventDefault();
});

/**
 * Returns the code that the learner starts from, and that Reset restores.
 * @param {Source} source
 */
const startOf = ({ earlier, original }) => earlier ?? original;

/** @type {(source: Source, text: string) => boolean} */
const isExpendable = (source, text) => text === source.original || text === source.earlier || text.trim() === "";

/** @param {Source} source */
function latestWork(source) {
  upgradeDrafts();
  renameWork(source.former, source.name);
  const kept = unstored.get(source.name);
  const texts = kept === undefined ? storedVersions(source.name).map(({ text }) => text) : [kept];
  return texts.findLast(text => !isExpendable(source, text));
}

/**
 * @param {string} name
 * @returns {Answer | undefined}
 */
function loadAnswer(name) {
  const answer = siteStore.getObject(answerPrefix + name);
  return typeof answer?.text === "string" ? answer : undefined;
}

/** @type {(name: string, answer: Answer) => boolean} */
const saveAnswer = (name, answer) => siteStore.set(answerPrefix + name, JSON.stringify(answer));

/**
 * Returns the learner's most recent answer to any of some lessons. Without times, it prefers the first lesson.
 * @param {string[]} lessons
 */
export function latestAnswer(lessons) {
  upgradeDrafts();
  const answers = lessons.flatMap(lesson => {
    // A name ends in the recipe's file name or, if an earlier release stored it, in a checksum.
    const names = keysWith(`${answerPrefix}${lesson}.`).map(key => key.slice(answerPrefix.length));
    const name = names.find(other => other.endsWith(".star")) ?? names.find(other => !other.includes(".own."));
    const answer = name && loadAnswer(name);
    return answer ? [{ lesson, ...answer }] : [];
  });
  return answers.sort((a, b) => (b.at ?? 0) - (a.at ?? 0)).at(0);
}

/** @returns {EntryCode | undefined} */
export const entryCode = () => history.state?.code;

/**
 * Returns the text that the editor shows, or would show, in the current history entry.
 * @param {Source} [source] without it, the text is unknown until the entry has opened the editor
 */
export function entryText(source) {
  const code = entryCode();
  if (code) return tabStore.get(typedKey(code)) ?? code.text;
  return source && (source.edited ?? latestWork(source) ?? startOf(source));
}

/** The learner's work on one lock, as the editor of the current history entry sees it. */
export class Work {
  #source;
  #versions;

  /** @type {EntryCode} */
  code;

  /**
   * @param {Source} source
   * @param {string} link of the history entry
   * @param {{show: (text: string) => void, say: import("./dom.js").Say, signal: AbortSignal}} editor show puts a version into it
   */
  constructor(source, link, { show, say, signal }) {
    this.#source = source;
    const { name } = source;
    const ownKey = `lockstep.own.${name}`;
    const latest = latestWork(source);
    // A tab continues the work that it has found, so only an edit of another tab after that is a second version.
    const opensLatest = !entryCode() && source.edited === undefined;
    const keepsOwn = entryCode() ? tabStore.get(ownKey) !== null : storedVersions(name).some(({ text }) => text === tabStore.get(ownKey));
    if (opensLatest || !keepsOwn) tabStore.set(ownKey, latest ?? "");
    this.code = entryCode() ?? this.#beginEntry(link, latest);

    const shown = () => this.text;
    this.#versions = new Versions({
      name,
      get own() { return tabStore.get(ownKey) ?? ""; },
      set own(text) { tabStore.set(ownKey, text); },
      get shown() { return shown(); },
      isExpendable: text => isExpendable(source, text),
      adopt: show,
    }, say, signal);
  }

  /**
   * Fixes the code of a history entry that opens the editor for the first time.
   * @param {string} base
   * @param {string | undefined} latest
   */
  #beginEntry(base, latest) {
    const { name, edited, earlier } = this.#source;
    const text = edited ?? latest ?? this.start;
    const isAnswer = text === loadAnswer(name)?.text;
    const isRun = edited !== undefined;
    const code = { id: newID(), base, text, isOwn: isAnswer || text === latest || text === earlier, isGraded: isAnswer || isRun, isRun };
    history.replaceState({ ...history.state, code }, "");
    return code;
  }

  /** The question about the versions of other tabs. */
  get question() {
    return this.#versions.element;
  }

  /** The text of the editor. */
  get text() {
    return tabStore.get(typedKey(this.code)) ?? this.code.text;
  }

  get start() {
    return startOf(this.#source);
  }

  /** Whether the editor shows the learner's work. */
  get showsLatest() {
    return this.text === latestWork(this.#source);
  }

  /** Whether an edit would replace work that the editor does not show. */
  get hidesLatest() {
    return latestWork(this.#source) !== undefined && !this.showsLatest && this.question.hidden;
  }

  /**
   * Makes the learner's edit their work.
   * @param {string} text
   */
  edit(text) {
    tabStore.set(typedKey(this.code), text);
    atRisk = !this.#versions.edit(text);
    if (atRisk) unstored.set(this.#source.name, text);
    else unstored.delete(this.#source.name);
  }

  /**
   * Notes that the learner has run a text, and reports whether that needs a new history entry. The caller must then add one with
   * the new code. The former entry returns to its own code, so Back undoes the Run.
   * @param {string} text the editor may already have another
   */
  run(text) {
    const { name, original, earlier } = this.#source;
    const before = this.code;
    const typed = this.text;
    const isTyped = tabStore.get(typedKey(before)) !== null;
    const isOwn = text === earlier || (text !== original && (isTyped || before.isOwn));
    if (isOwn) saveAnswer(name, { text, at: Date.now(), grade: this.gradeOf(text) });
    atRisk &&= typed !== text;
    if (before.isRun && text === before.text && isOwn === before.isOwn) return false;
    this.code = { id: newID(), base: before.base, text, isOwn, isGraded: true, isRun: true };
    tabStore.remove(typedKey(before));
    if (typed !== text) tabStore.set(typedKey(this.code), typed);
    return true;
  }

  /**
   * Returns the stored grade of a text, if it is the learner's answer.
   * @param {string} text
   */
  gradeOf(text) {
    const answer = loadAnswer(this.#source.name);
    return answer?.text === text ? answer.grade : undefined;
  }

  /**
   * Stores the grade of a text, if it is still the learner's answer.
   * @param {string} text
   * @param {Answer["grade"]} grade
   */
  setGrade(text, grade) {
    const answer = loadAnswer(this.#source.name);
    if (answer?.text === text) saveAnswer(this.#source.name, { text, at: answer.at, grade });
  }
}

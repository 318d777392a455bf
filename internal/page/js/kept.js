// What the site remembers beside the learner's work: texts that can be restored, grades, and which links are the learner's own.

import { siteStore } from "./local.js";

/**
 * @typedef {object} Grade
 * @property {string} [result]
 * @property {string[]} [stages] their results
 * @property {string[]} [notes] about a pass
 * @property {string} [halted] why the lock cannot play the finale
 * @property {string} [language] of those texts
 */

/**
 * Returns the CRC-32 of a text, as pagedata.Checksum does in Go.
 * @param {string} text
 */
export function checksum(text) {
  const polynomial = 0xedb88320;
  let sum = ~0;
  for (const byte of new TextEncoder().encode(text)) {
    sum ^= byte;
    for (let bit = 0; bit < 8; bit++) sum = (sum >>> 1) ^ (sum & 1 ? polynomial : 0);
  }
  return (~sum >>> 0).toString(16);
}

/**
 * Returns one stored value.
 *
 *   - replaced: the newest typed text that something other than typing has replaced
 *   - revisited: the checksum of the work, if Back, Forward or a restore of the passing answer has brought it
 *   - graded, passed: the text that was last graded and the last passing answer, each with its grade
 *   - address: the link at which the work was last changed
 *   - link: the checksum of the learner's text that a link runs
 * @param {"replaced" | "revisited" | "graded" | "passed" | "address" | "link"} kind
 * @param {string} name of a lock or, for a link, its identity
 */
export function slot(kind, name) {
  const key = `lockstep.${kind}.${name}`;
  return {
    get: () => siteStore.get(key),
    set: (/** @type {string} */ value) => siteStore.set(key, value),

    /** @returns {{text?: string, grade?: Grade}} */
    answer: () => siteStore.getObject(key) ?? {},
  };
}

/**
 * Returns the stored grade of a text.
 * @param {string} name
 * @param {string} text
 */
export const gradeOf = (name, text) => [slot("graded", name).answer(), slot("passed", name).answer()].find(one => one.text === text)?.grade;

/**
 * Adds to the stored grade of a text.
 * @param {string} name
 * @param {string} text
 * @param {Grade} grade
 */
export function saveGrade(name, text, grade) {
  const language = document.documentElement.lang;
  slot("graded", name).set(JSON.stringify({ text, grade: { ...gradeOf(name, text), ...grade, language } }));
}

/**
 * Keeps a graded text as the last passing answer. One that has only been revisited is older than that, unless it is run again.
 * @param {string} name
 * @param {string} text
 * @param {boolean} isRunAgain
 */
export function savePass(name, text, isRunAgain) {
  if (!isRunAgain && slot("revisited", name).get() === checksum(text)) return;
  slot("passed", name).set(JSON.stringify({ text, grade: gradeOf(name, text) }));
}

/**
 * Returns the part of a verdict that is stored.
 * @param {import("./verdict.js").Verdict} verdict
 * @returns {Grade}
 */
export function summarize({ result, guide, notes = [], warnings = [] }) {
  return { result, stages: guide.stages?.map(stage => stage.result), notes: result === "passed" ? [...notes, ...warnings] : [] };
}

/**
 * Identifies the lesson and the lock of a link, whatever its moves and its step.
 * @param {string} link
 */
const identityOf = link => checksum(link.split(",").filter(field => /^(lesson|lock|files)=/.test(field)).join());

/**
 * Notes that a link runs the learner's own text, so that a bookmark of it opens their work.
 * @param {string} link
 * @param {string} text
 * @param {string} [name] of the lock whose editor has moved to that link
 */
export function claimLink(link, text, name) {
  slot("link", identityOf(link)).set(checksum(text));
  if (name) slot("address", name).set("");
}

/**
 * Notes that the learner has changed their work at the current address. If that is another person's link, it opens the work
 * until the learner moves on, so that a change of language does.
 * @param {string} name
 */
export const claimAddress = name => slot("address", name).set(identityOf(location.hash.slice(1)));

/** @type {(link: string, text: string) => boolean} */
export const isRunOf = (link, text) => slot("link", identityOf(link)).get() === checksum(text);

/**
 * Reports whether a link is the learner's own, and not another person's.
 * @param {string} name
 * @param {string} link
 * @param {string} [linked] the code in the link, by which one from an earlier release is recognized
 */
export function isOwnLink(name, link, linked) {
  const identity = identityOf(link);
  const isAnswer = linked !== undefined && [slot("graded", name), slot("passed", name)].some(one => one.answer().text === linked);
  return isAnswer || slot("link", identity).get() !== null || slot("address", name).get() === identity;
}

// Keeps the editor's text in local storage, so that reloading or closing the page loses no edit.

import { local, localKeys } from "./local.js";

const prefix = "lockstep.draft.";

/**
 * The drafts that could not be stored. Sandboxed frames and some privacy settings forbid storage.
 * @type {Map<string, string>}
 */
const unstored = new Map();

/** Whether the latest edit is neither stored nor part of a run's link. */
let atRisk = false;

addEventListener("beforeunload", event => {
  if (atRisk) event.preventDefault();
});

/**
 * Returns the key of the text that was typed over a run's lock. An empty link gives the scenario's key, which holds the
 * latest text typed in any of its runs.
 * @param {string} name identifies the scenario and its original lock
 * @param {string} link the run's link
 */
const keyOf = (name, link) => prefix + name + (link.match(/,files=[^,]*/)?.[0] ?? "");

/**
 * Returns the text to continue editing in a run: a draft, or else the run's lock.
 * @param {{name: string, former: string[], lock: string, original: string}} code simulator.editorResponse in Go
 * @param {string} link
 */
export function loadDraft({ name, former, lock, original }, link) {
  const keys = [name, ...former].map(n => keyOf(n, lock === original ? "" : link));
  try {
    return unstored.get(keys[0]) ?? keys.map(key => local().getItem(key)).find(text => text !== null) ?? lock;
  } catch {
    return lock;
  }
}

/**
 * @param {string} name
 * @param {string} link
 * @param {string} text
 */
export function saveDraft(name, link, text) {
  for (const key of [keyOf(name, link), keyOf(name, "")]) {
    try {
      local().setItem(key, text);
      unstored.delete(key);
    } catch {
      unstored.set(key, text);
      atRisk = true;
    }
  }
}

/**
 * Notes that a run's draft has become a run of its own, so that going back to the earlier run shows that run's code.
 * @param {{name: string, former: string[]}} code
 * @param {string} link the earlier run's link
 */
export function commitDraft({ name, former }, link) {
  atRisk = false;
  const key = keyOf(name, link);
  if (key === keyOf(name, "")) return;
  unstored.delete(key);
  try {
    for (const n of [name, ...former]) local().removeItem(keyOf(n, link));
  } catch {
    // Storage is unavailable.
  }
}

/**
 * The code that was last run in a scenario. Grading is deterministic, so checking its link again restores its verdict.
 * @typedef {object} Answer
 * @property {string} link the run with this code or, if it halted, the run over which the code was typed
 * @property {string} text
 * @property {boolean} [halted]
 * @property {string[]} [results] of the stages
 */

const answerPrefix = "lockstep.answer.";

/**
 * @param {string} name
 * @returns {Answer | undefined}
 */
export function loadAnswer(name) {
  try {
    return JSON.parse(unstored.get(answerPrefix + name) ?? local().getItem(answerPrefix + name) ?? "") ?? undefined;
  } catch {
    return undefined;
  }
}

/**
 * @param {string} name
 * @param {Answer} answer
 */
export function saveAnswer(name, answer) {
  try {
    local().setItem(answerPrefix + name, JSON.stringify(answer));
    unstored.delete(answerPrefix + name);
  } catch {
    unstored.set(answerPrefix + name, JSON.stringify(answer));
  }
}

/**
 * Returns the code that the user last ran in a lesson, or else their draft, which is all that some releases stored.
 * @param {string} lesson
 */
export function earlierAnswer(lesson) {
  try {
    // A name ends in the recipe's file name or, if a release stored it, in a checksum.
    const pattern = new RegExp(`^${prefix}(${lesson}\\.(?:[^.,]+\\.star|[0-9a-f]+))$`);
    const names = localKeys().flatMap(key => pattern.exec(key)?.[1] ?? []);
    const name = names.find(n => n.endsWith(".star")) ?? names[0];
    return name && (loadAnswer(name)?.text ?? local().getItem(prefix + name));
  } catch {
    return undefined;
  }
}

// Keeps the editor's text in local storage, so that reloading or closing the page loses no edit.

import { local, localKeys } from "./local.js";
import { storedVersions, Versions } from "./versions.js";

/**
 * simulator.editorResponse in Go.
 * @typedef {{name: string, former: string[], lock: string, original: string}} Code
 */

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
 * Returns the latest text that any tab has typed over a run's lock.
 * @param {Pick<Code, "name" | "former">} code
 * @param {string} link
 */
function latestDraft({ name, former }, link) {
  const keys = [name, ...former].map(n => keyOf(n, link));
  try {
    return unstored.get(keys[0]) ?? keys.map(key => local().getItem(key)).find(text => text !== null) ?? undefined;
  } catch {
    return undefined;
  }
}

/**
 * Returns the text that this tab has typed over a run's lock, unless another tab has since edited or discarded it.
 * @param {string} name
 * @param {string} link
 */
function ownDraft(name, link) {
  const key = keyOf(name, link);
  try {
    const own = unstored.has(key) ? null : sessionStorage.getItem(key);
    return storedVersions(name).find(({ text }) => text === own)?.text;
  } catch {
    return undefined;
  }
}

/**
 * @param {Pick<Code, "name" | "former">} code
 * @param {string} link
 */
const findDraft = (code, link) => ownDraft(code.name, link) ?? latestDraft(code, link);

/**
 * Returns the text to continue editing in a run: a draft, or else the run's lock.
 * @param {Code} code
 * @param {string} link
 */
export const loadDraft = (code, link) => findDraft(code, code.lock === code.original ? "" : link) ?? code.lock;

/**
 * Returns the text that the editor will open in a run, as far as that is known without the simulator.
 * @param {Omit<Code, "lock"> & {continues?: string}} starter page.starter in Go
 * @param {string} link
 */
export function expectedDraft(starter, link) {
  const draft = findDraft(starter, link);
  if (draft !== undefined) return draft;
  if (keyOf(starter.name, link) === keyOf(starter.name, "")) return (starter.continues && earlierAnswer(starter.continues)) || starter.original;
  const answer = loadAnswer(starter.name);
  return answer?.link === link ? answer.text : undefined; // only the simulator can unpack the code in a link
}

/**
 * Keeps an editor's text apart from that of other tabs.
 * @param {Code} code
 * @param {string} link
 * @param {(text: string) => void} adopt puts a text into the editor, and saves it as the draft
 * @param {import("./dom.js").Say} say
 */
export function draftVersions(code, link, adopt, say) {
  const answer = loadAnswer(code.name);
  const shown = loadDraft(code, link);
  // A run's comments are shown in the page's language, so its code can differ from the version that was typed.
  const text = shown === code.lock && answer?.link === link && !answer.halted ? answer.text : shown;
  /** @param {string} draft */
  const isExpendable = draft => draft === code.original || draft.trim() === "";
  return new Versions({ name: code.name, text, latest: latestDraft(code, ""), isExpendable, adopt }, say);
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
      sessionStorage.setItem(key, text);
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
    sessionStorage.removeItem(key);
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

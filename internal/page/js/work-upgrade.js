// Converts the code that earlier releases stored to the form of work.js. An entry is removed only once its text is safe.

import { slot } from "./kept.js";
import { keysWith, siteStore } from "./local.js";
import { addVersion, storedNames, storedVersions } from "./versions.js";

/** The code that was last run, with its grade or, before that, only the results of its stages. */
const answerPrefix = "lockstep.answer.";

/** A draft's key has the name of the work, followed by a comma and the files of a link if it was typed over that link's code. */
const draftPrefix = "lockstep.draft.";

/** Turns the latest draft of each lock into its newest version, and each answer into a grade. */
export function upgradeStorage() {
  for (const key of keysWith(draftPrefix).filter(other => !other.includes(","))) {
    if (addVersion(key.slice(draftPrefix.length), siteStore.get(key) ?? "")) siteStore.remove(key);
  }
  for (const key of keysWith(answerPrefix)) {
    if (upgradeAnswer(key.slice(answerPrefix.length), siteStore.getObject(key) ?? {})) siteStore.remove(key);
  }
}

/**
 * Stores an answer as the work if there is none, and otherwise among the older drafts. It reports whether that has succeeded.
 * @param {string} name
 * @param {{text?: unknown, grade?: import("./kept.js").Grade, results?: string[]}} answer
 */
function upgradeAnswer(name, { text, results, grade }) {
  if (typeof text !== "string") return true;
  const hasPassedStages = Array.isArray(results) && results.length > 0 && results.every(result => result === "passed");
  grade ??= { result: hasPassedStages ? "passed" : undefined, stages: results };
  const answer = JSON.stringify({ text, grade });
  if (!slot("graded", name).set(answer)) return false;
  if (grade.result === "passed" && !slot("passed", name).set(answer)) return false;

  // The answer to an exercise that continues another may be an unedited copy of the work there.
  const isStored = storedNames().flatMap(storedVersions).some(version => version.text === text);
  if (isStored) return true;
  return storedVersions(name).length === 0 ? addVersion(name, text) : siteStore.set(`${draftPrefix}${name},answer`, text);
}

/**
 * Returns the texts that earlier releases kept beside the latest draft. They are not another tab's work, so only Restore offers them.
 * @param {string[]} names of one lock
 */
export const olderDrafts = names => names.flatMap(name => keysWith(`${draftPrefix}${name},`).sort()).map(key => siteStore.get(key) ?? "");

/**
 * Moves the work that is stored under former names. Work under a newer name has replaced it, and it then stays where it is.
 * @param {string[]} former newest first
 * @param {string} name
 */
export function renameWork(former, name) {
  const isUsed = (/** @type {string} */ other) => storedVersions(other).length > 0 || slot("replaced", other).get() !== null;
  const old = [name, ...former].find(isUsed);
  if (old === undefined || old === name) return;
  for (const { key, text } of storedVersions(old)) {
    if (addVersion(name, text)) siteStore.remove(key);
  }
}

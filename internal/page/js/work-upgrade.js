// Converts the code that earlier releases stored to the form of work.js and kept.js. An entry is removed only once its text is safe.

import { checksum } from "./checksum.js";
import { runKey, storedRuns } from "./kept.js";
import { siteStore } from "./local.js";
import { addVersion, storedVersions, versionPrefix } from "./versions.js";

/** @import { Grade } from "./grade.js" */

/** Returns the name of each stored version. */
export const storedNames = () => siteStore.keys(versionPrefix).map(key => key.slice(versionPrefix.length).split(",")[0]);

/**
 * Gives a lock without versions an empty one, which stands for no work. Its list can then grow, and its name can be found.
 * @param {string} name
 */
const register = name => storedVersions(name).length > 0 || addVersion(name, "");

/** @type {(name: string, text: string) => boolean} */
const addReplaced = (name, text) => register(name) && siteStore.set(`${versionPrefix}${name},0,${checksum(text)}`, text);

/**
 * @param {string} name
 * @param {{text?: unknown, grade?: Grade}} [run]
 */
function addRun(name, { text, grade } = {}) {
  if (typeof text !== "string") return true; // the entry is damaged
  const key = runKey(name, text);
  const isKnown = siteStore.getObject(key) && !siteStore.isInMemory(key);
  return register(name) && (isKnown || siteStore.set(key, JSON.stringify({ text, time: 0, grade })));
}

/**
 * Converts the code that was last run, with its grade or, before that, only the results of its stages. It is the work if there is none.
 * @param {string} name
 * @param {{text?: unknown, grade?: Grade, results?: string[]}} [answer]
 */
function upgradeAnswer(name, { text, results, grade } = {}) {
  if (typeof text !== "string") return true; // the entry is damaged
  const hasPassedStages = Array.isArray(results) && results.length > 0 && results.every(result => result === "passed");
  grade ??= { result: hasPassedStages ? "passed" : undefined, stages: results };

  // The answer to an exercise that continues another may be an unedited copy of the work there.
  const isCopy = storedNames().flatMap(storedVersions).some(version => version.text === text);
  const isWork = !isCopy && storedVersions(name).length === 0;
  return (!isWork || addVersion(name, text)) && addRun(name, { text, grade });
}

/**
 * Converts each entry of a kind.
 * @param {string} kind
 * @param {(name: string, key: string) => boolean} convert reports whether the entry can be removed
 */
function upgradeEach(kind, convert) {
  const prefix = `lockstep.${kind}.`;
  for (const key of siteStore.keys(prefix)) {
    if (convert(key.slice(prefix.length).split(",")[0], key)) siteStore.remove(key);
  }
}

/** Whether the storage has been too full for a conversion. The page then has the converted texts in memory. */
let isFull = false;

/** Converts all entries. Those that can be the work come first. */
export function upgradeStorage() {
  if (isFull) return;
  const textAt = (/** @type {string} */ key) => siteStore.get(key) ?? "";
  const isOverLink = (/** @type {string} */ key) => key.includes(","); // the files of that link follow the name
  upgradeEach("draft", (name, key) => !isOverLink(key) && addVersion(name, textAt(key)));
  upgradeEach("answer", (name, key) => upgradeAnswer(name, siteStore.getObject(key)));
  upgradeEach("draft", (name, key) => isOverLink(key) && addReplaced(name, textAt(key)));
  upgradeEach("replaced", (name, key) => addReplaced(name, textAt(key)));
  upgradeEach("graded", (name, key) => addRun(name, siteStore.getObject(key)));
  upgradeEach("passed", (name, key) => addRun(name, siteStore.getObject(key)));
  upgradeEach("revisited", () => true); // these two have no text
  upgradeEach("address", () => true);
  isFull = siteStore.keys("lockstep.").some(key => siteStore.isInMemory(key));
}

/**
 * Moves what is stored under the former names of a lock. The newest name that has been used has the work.
 * @param {string[]} former newest first
 * @param {string} name
 */
export function renameWork(former, name) {
  for (const old of former.filter(other => other !== name)) {
    for (const { key, text } of storedVersions(old)) {
      const isWork = storedVersions(name).length === 0;
      if (isWork ? addVersion(name, text) : addReplaced(name, text)) siteStore.remove(key);
    }
    for (const run of storedRuns(old)) {
      if (addRun(name, run)) siteStore.remove(run.key);
    }
  }
}

// The list of a lock's earlier texts. It consists of the texts that were run, and of every version but the newest, which is the work.

import { checksum } from "./checksum.js";
import { siteStore } from "./local.js";
import { storedVersions, timeAfter } from "./versions.js";

/** @import { Grade } from "./grade.js" */

/** @typedef {import("./versions.js").Version & {grade?: Grade}} Kept */

/** The number of run texts that the list keeps, and also of replaced ones. */
const limit = 30;

const runPrefix = "lockstep.run.";

/** @type {(name: string, text: string) => string} */
export const runKey = (name, text) => `${runPrefix}${name},${checksum(text)}`;

/** @type {(a: Kept, b: Kept) => number} */
const newestFirst = (a, b) => b.time - a.time;

/** @type {(kept: Kept, index: number, all: Kept[]) => boolean} */
const isDistinct = ({ text }, index, all) => text.trim() !== "" && all.findIndex(other => other.text === text) === index;

/** @type {(name: string) => Kept[]} newest first, without damaged entries */
export const storedRuns = name =>
  siteStore.keys(`${runPrefix}${name},`)
    .map(key => ({ ...siteStore.getObject(key), key }))
    .filter(run => typeof run.text === "string")
    .sort(newestFirst);

/** @param {string} name */
export const lastPassed = name => storedRuns(name).find(run => run.grade?.result === "passed");

/** @type {(name: string, text: string) => Grade | undefined} */
export const gradeOf = (name, text) => siteStore.getObject(runKey(name, text))?.grade;

/**
 * Returns the list, newest first.
 * @param {string} name
 * @param {boolean} withWork whether to include the work, which an editor that shows a link lacks
 * @returns {Kept[]}
 */
export function earlierTexts(name, withWork) {
  const all = [...storedRuns(name), ...storedVersions(name).slice(withWork ? 0 : 1)];
  return all.sort(newestFirst).filter(isDistinct).map(kept => ({ ...kept, grade: gradeOf(name, kept.text) }));
}

/**
 * Notes that a text is run now.
 * @param {string} name
 * @param {string} text
 */
export function saveRun(name, text) {
  siteStore.set(runKey(name, text), JSON.stringify({ text, time: timeAfter(storedRuns(name)), grade: gradeOf(name, text) }));
  prune(name);
}

/**
 * Adds to the grade of a text. That does not move it up the list, because every visit grades the work again.
 * @param {string} name
 * @param {string} text
 * @param {Grade} grade
 */
export function saveGrade(name, text, grade) {
  const key = runKey(name, text);
  if (!siteStore.getObject(key)) saveRun(name, text);
  const run = siteStore.getObject(key);
  siteStore.set(key, JSON.stringify({ ...run, grade: { ...run.grade, ...grade } }));
}

/**
 * Removes what the list no longer keeps. The texts of earlier releases stay, because it is not known which of them are the latest.
 * @param {string} name
 */
export function prune(name) {
  const [work, ...replaced] = storedVersions(name);
  const runs = storedRuns(name);
  const versions = [work, ...replaced.filter(isDistinct).slice(0, limit)];
  const gradesOfVersions = runs.filter(run => versions.some(version => version?.text === run.text));
  const keys = [...versions, ...gradesOfVersions, ...runs.slice(0, limit), lastPassed(name)].map(kept => kept?.key);
  for (const { key, time } of [...replaced, ...runs]) {
    if (time > 0 && !keys.includes(key)) siteStore.remove(key);
  }
}

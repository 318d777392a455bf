// Converts the code that earlier releases stored to the form of work.js. An entry is removed only once its text is safe.

import { keysWith, siteStore } from "./local.js";
import { addVersion, storedVersions } from "./versions.js";

export const answerPrefix = "lockstep.answer.";

/** A draft's key has the name of the work, followed by the files of a link if it was typed over that link's code. */
const draftPrefix = "lockstep.draft.";

/** Matches a name from the releases that stored no answers. Their draft is all that is known of what the learner ran. */
const checksumName = /^[^.]+\.[0-9a-f]+$/;

/** Turns each draft into a version. The one that belongs to no link was typed last, so it becomes the newest. */
export function upgradeDrafts() {
  for (const key of keysWith(draftPrefix).sort().reverse()) {
    const [name, files] = key.slice(draftPrefix.length).split(",files=");
    const text = siteStore.get(key) ?? "";
    const isAnswer = checksumName.test(name) && files === undefined && text.trim() !== "" && siteStore.get(answerPrefix + name) === null;
    if (isAnswer && !siteStore.set(answerPrefix + name, JSON.stringify({ text }))) continue;
    if (addVersion(name, text)) siteStore.remove(key);
  }
}

/**
 * Moves the work that is stored under former names. Work under a newer name has replaced it, and it then stays where it is.
 * @param {string[]} former newest first
 * @param {string} name
 */
export function renameWork(former, name) {
  const isUsed = (/** @type {string} */ other) => storedVersions(other).length > 0 || siteStore.get(answerPrefix + other) !== null;
  const old = [name, ...former].find(isUsed);
  if (old === undefined || old === name) return;
  for (const { key, text } of storedVersions(old)) {
    if (addVersion(name, text)) siteStore.remove(key);
  }
  const answer = siteStore.get(answerPrefix + old);
  if (answer !== null && siteStore.set(answerPrefix + name, answer)) siteStore.remove(answerPrefix + old);
}

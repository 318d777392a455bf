// Tells the links of the learner's own runs from those of other people. In an exercise and in the finale, the former lead to the work.

import { checksum } from "./checksum.js";
import { siteStore } from "./local.js";

/** @type {(link: string, ...names: string[]) => string} */
const selectFields = (link, ...names) => link.split(",").filter(field => names.includes(field.split("=")[0])).join();

/**
 * Returns the fields of a link that determine its lock.
 * @param {string} link
 */
export const lockOf = link => selectFields(link, "lock", "files");

/**
 * Returns the key for the lesson and the lock of a link, whatever its moves and its step.
 * @param {string} link
 */
const keyOf = link => `lockstep.link.${checksum(selectFields(link, "lesson", "lock", "files"))}`;

/** @type {(link: string, text: string) => boolean} notes that a link runs a text of the learner's */
export const claimLink = (link, text) => siteStore.set(keyOf(link), checksum(text));

/** @type {(link: string, text: string) => boolean} */
export const isRunOf = (link, text) => siteStore.get(keyOf(link)) === checksum(text);

/**
 * Reports whether the learner has made a link by running their code.
 * @param {string} link
 */
export const isOwnLink = link => siteStore.get(keyOf(link)) !== null;

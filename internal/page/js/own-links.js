// Tells the links of the learner's own runs from those of other people. In an exercise and in the finale, the former lead to the work.

import { checksum } from "./checksum.js";
import { siteStore } from "./local.js";

/**
 * Returns the key for the lesson and the lock of a link, whatever its moves and its step.
 * @param {string} link
 */
const keyOf = link => `lockstep.link.${checksum(link.split(",").filter(field => /^(lesson|lock|files)=/.test(field)).join())}`;

/** @type {(link: string, text: string) => boolean} notes that a link runs a text of the learner's */
export const claimLink = (link, text) => siteStore.set(keyOf(link), checksum(text));

/** @type {(link: string, text: string) => boolean} */
export const isRunOf = (link, text) => siteStore.get(keyOf(link)) === checksum(text);

/**
 * Reports whether the learner has made a link by running their code.
 * @param {string} link
 */
export const isOwnLink = link => siteStore.get(keyOf(link)) !== null;

// The part of a verdict that is stored with a text.

/**
 * @typedef {object} Grade
 * @property {string} [result] missing until a check has ended
 * @property {string[]} [stages] their results
 * @property {string[]} [notes] about a pass
 * @property {string} [halted] why the lock cannot play the finale
 * @property {string} [language] of those texts
 */

/**
 * @param {import("./verdict.js").Verdict} verdict
 * @returns {Grade}
 */
export const summarize = ({ result, guide, notes = [], warnings = [] }) => ({
  result,
  stages: guide.stages?.map(stage => stage.result),
  notes: result === "passed" ? [...notes, ...warnings] : [],
  language: document.documentElement.lang,
});

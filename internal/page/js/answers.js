// Finds the learner's answer to an exercise from another page: the finale, the ending, or an exercise that continues it.

import { workOn } from "./work.js";
import { storedNames, upgradeStorage } from "./work-upgrade.js";

/**
 * Returns the name under which the work in an exercise is stored, or "".
 * @param {string} lesson
 */
function nameOf(lesson) {
  upgradeStorage();
  // A name ends in the recipe's file name or, if an earlier release stored it, in a checksum.
  const names = storedNames().filter(name => name.startsWith(`${lesson}.`));
  return names.find(name => name.endsWith(".star")) ?? names.find(name => !name.includes(".own.")) ?? "";
}

/**
 * Returns the work in the first of some exercises that has any.
 * @template {{lesson: string, starter?: string}} Exercise
 * @param {Exercise[]} exercises starter is a checksum
 */
export function firstWork(exercises) {
  for (const exercise of exercises) {
    const name = nameOf(exercise.lesson);
    const text = workOn({ name, starters: [exercise.starter ?? ""] });
    if (text) return { exercise, name, text };
  }
  return undefined;
}

/**
 * Reports whether the learner has edited an exercise, even if no work is left there.
 * @param {{lesson: string}} exercise
 */
export const isBegun = ({ lesson }) => nameOf(lesson) !== "";

// Remembers what the user has completed, the position in the course and the chosen learning path in local storage.
// Sandboxed frames and some privacy settings forbid storage; progress then lasts only as long as the page.

import { local } from "./local.js";

const prefix = "lockstep.completed.";
const pathKey = "lockstep.path";
const positionKey = "lockstep.position";
const releasedPositionKey = "lockstep.course";
const placePrefix = "lockstep.place.";
const seenPrefix = "lockstep.seen.";

/** @type {Map<string, string>} */
const unstored = new Map();

/** @type {(key: string, value: string) => void} */
function write(key, value) {
  try {
    local().setItem(key, value);
  } catch {
    unstored.set(key, value);
  }
}

/** @param {string} key */
function read(key) {
  try {
    return unstored.get(key) ?? local().getItem(key);
  } catch {
    return null;
  }
}

/** @param {string} key a lesson's name, or the key of another activity */
export function markCompleted(key) {
  write(prefix + key, "true");
  dispatchEvent(new Event("completed"));
}

/** @param {string} key */
export const isCompleted = key => read(prefix + key) !== null;

/**
 * Calls show now, and whenever the progress may have changed: on this page, in another tab, or before Back restored the page.
 * @param {() => void} show
 */
export function onProgress(show) {
  for (const type of ["completed", "storage", "pageshow"]) addEventListener(type, show);
  show();
}

/** @param {number} path the number of a learning path, or 0 for all lessons */
export const choosePath = path => write(pathKey, String(path));

/** Returns the argument of the last call of choosePath, or 0. */
export const chosenPath = () => Number(read(pathKey));

/** @param {string} stop the ID of an item, or of a screen between items */
export const savePosition = stop => write(positionKey, stop);

export const savedPosition = () => read(positionKey);

/** Returns the position in the released course, whose order was different. */
export const releasedPosition = () => read(releasedPositionKey);

/**
 * @param {string} item the ID of an item
 * @param {string} fragment the part of an address that leads to the learner's step or moves in it, or "" once they have
 * finished it and gone on
 */
export const savePlace = (item, fragment) => write(placePrefix + item, fragment);

/** @param {string} item */
export const savedPlace = item => read(placePrefix + item);

/**
 * Records that the user has seen a step of a lesson. As in the terminal, the summary completes the lesson only if they have
 * seen at least half of the steps.
 * @param {string} lesson
 * @param {number} step counting from 0; the summary follows the last step
 * @param {number} steps
 * @param {boolean} isLastRun false if another run of the lesson follows
 */
export function markSeen(lesson, step, steps, isLastRun) {
  const seen = new Set(read(seenPrefix + lesson)?.split(" "));
  if (step < steps) write(seenPrefix + lesson, [...seen.add(String(step))].join(" "));
  else if (isLastRun && 2 * seen.size >= steps) markCompleted(lesson);
}

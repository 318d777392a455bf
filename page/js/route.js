// The order of the course, and the learner's way through it.

import { isCompleted, releasedPosition, savedPlace, savedPosition } from "./progress.js";

/**
 * page.stop in Go: an item, or a screen between items, which is finished once it has been seen.
 * @typedef {{id: string, url: string, key: string, rewind?: string, repair?: boolean}} Stop
 */

/**
 * page.siteCourse in Go. Only the pages of the course have it.
 * @type {{stops: Stop[], start: Stop, successors: Record<string, string>, scripts: string[], simulator?: string[]}}
 */
const route = JSON.parse(document.getElementById("route")?.textContent ?? "null");

/** The addresses of the simulator, which includes the editor, and of its translation. A site may have neither. */
export const simulatorFiles = route?.simulator ?? [];

/** @param {string | null} id */
const indexOf = id => route.stops.findIndex(stop => stop.id === id);

/** @param {Stop} stop */
const isOpen = stop => !isCompleted(stop.key);

/** @param {Stop} stop */
const isItem = stop => !stop.key.startsWith("course:");

/** Reports whether the learner had reached the end of the released course, as course.FinishedFormer does in Go. */
const finishedFormer = () => releasedPosition() === "end" || isCompleted("solved:own-lock");

/** Reports whether the learner had finished the released course, and has not yet begun what was added since. */
export const hasNewItems = () => releasedPosition() !== null && !savedPosition() && finishedFormer() && isItem(resume());

/** Reports whether the learner had finished the course before it had its repairs, as course.MissedRepairs does in Go. */
export const missedRepairs = () => savedPosition() === "end" &&
  route.stops.some((stop, i) => stop.repair && isOpen(stop) && savedPlace(stop.id) === null && !isOpen(route.stops[i + 1]));

/** Converts the position in the released course, as course.Upgrade does in Go. It returns null for the start. */
function upgrade() {
  const id = releasedPosition() ?? "";
  return id === "watch.herd" || isCompleted("solved:own-lock") ? null : id;
}

/** Returns the first open stop at or after the learner's position, or else the first open item, or else the ending. */
export function resume() {
  const { stops, start } = route;
  const id = savedPosition() ?? upgrade() ?? "";
  const saved = indexOf(route.successors[id] ?? id);
  const position = stops[saved]?.rewind ? indexOf(stops[saved].rewind) : saved;
  const from = position < 0 ? indexOf(start.id) : position;
  return stops.slice(from).find(isOpen) ?? stops.filter(isItem).find(isOpen) ?? stops[stops.length - 1];
}

/**
 * Returns the page of the first item at or after a stop, and the scripts that the pages of items share.
 * @param {string} id
 */
export function filesFrom(id) {
  const item = route.stops.slice(indexOf(id)).find(isItem);
  return item ? [item.url, ...route.scripts] : [];
}

/**
 * Returns the stop to which Continue leads.
 * @param {string} id the current stop
 * @param {boolean} passFinished
 */
export function following(id, passFinished) {
  const rest = route.stops.slice(indexOf(id) + 1);
  return passFinished ? (rest.find(isOpen) ?? rest[rest.length - 1]) : rest[0];
}

// The order of the course, and the learner's way through it.

import { isCompleted, releasedPosition, savedPlace, savedPosition } from "./progress.js";

/**
 * page.stop in Go: an item, or a screen between items, which is finished once it has been seen.
 * @typedef {{id: string, url: string, key: string, repair?: boolean, moved?: boolean, chapter?: number}} Stop
 */

/**
 * page.siteCourse in Go. Only the pages of the course have it.
 * @type {{stops: Stop[], start: Stop, startLabel: string, successors: Record<string, string>, scripts: string[], simulator?: string[]}}
 */
const route = JSON.parse(document.getElementById("route")?.textContent ?? "null");

/** The addresses of the simulator, which includes the editor, and of its translation. A site may have neither. */
export const simulatorFiles = route?.simulator ?? [];

/** The label of the button that starts an item. */
export const startLabel = route?.startLabel ?? "";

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

/** Converts the position in the released course, as course.Upgrade does in Go. It returns null for the start. */
function upgrade() {
  const id = releasedPosition() ?? "";
  return id === "watch.herd" || isCompleted("solved:own-lock") ? null : id;
}

/** Returns the index of the stop at the learner's stored position, or -1 if there is none. */
function position() {
  const id = savedPosition() ?? upgrade() ?? "";
  return indexOf(route.successors[id] ?? id);
}

/** Returns the IDs of the items that were added or moved before the learner's position, as course.Missed does in Go. */
export function missed() {
  const { stops } = route;
  const at = Math.max(position(), 0);
  const passed = stops.slice(0, at).filter((stop, i) => {
    const wasAdded = stop.repair && !isOpen(stops[i + 1]);
    const wasMoved = stop.moved && stop.chapter === stops[at].chapter;
    const hasMet = !isOpen(stop) || savedPlace(stop.id) !== null;
    return !hasMet && (wasAdded || wasMoved);
  });
  return passed.map(stop => stop.id);
}

/** Returns the first open stop at or after the learner's position, or else the first open item, or else the ending. */
export function resume() {
  const { stops, start } = route;
  const from = position() < 0 ? indexOf(start.id) : position();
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

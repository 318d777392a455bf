// Remembers what the user has completed and predicted, the position in the course and the chosen learning path.

import { siteStore } from "./local.js";

const prefix = "lockstep.completed.";
const pathKey = "lockstep.path";
const positionKey = "lockstep.position";
const releasedPositionKey = "lockstep.course";
const placePrefix = "lockstep.place.";
const seenPrefix = "lockstep.seen.";
const predictionPrefix = "lockstep.predictions.";

/** @param {string} key a lesson's name, or the key of another activity */
export function markCompleted(key) {
  siteStore.set(prefix + key, "true");
  dispatchEvent(new Event("completed"));
}

/** @param {string} key */
export const isCompleted = key => siteStore.get(prefix + key) !== null;

/**
 * Calls show now, and whenever the progress may have changed: on this page, in another tab, or before Back restored the page.
 * @param {() => void} show
 */
export function onProgress(show) {
  for (const type of ["completed", "storage", "pageshow"]) addEventListener(type, show);
  show();
}

/** @param {number} path the number of a learning path, or 0 for all lessons */
export const choosePath = path => siteStore.set(pathKey, String(path));

/** Returns the argument of the last call of choosePath, or 0. */
export const chosenPath = () => Number(siteStore.get(pathKey));

/** @param {string} stop the ID of an item, or of a screen between items */
export const savePosition = stop => siteStore.set(positionKey, stop);

export const savedPosition = () => siteStore.get(positionKey);

/** Returns the position in the released course, whose order was different. */
export const releasedPosition = () => siteStore.get(releasedPositionKey);

/**
 * @param {string} item the ID of an item
 * @param {string} fragment the part of an address that leads to the learner's step or moves in it, or "" once they have
 * finished it and gone on
 */
export const savePlace = (item, fragment) => siteStore.set(placePrefix + item, fragment);

/** @param {string} item */
export const savedPlace = item => siteStore.get(placePrefix + item);

/** @param {string} key a lesson's name, or the key of another activity */
export const seenSteps = key => new Set(siteStore.get(seenPrefix + key)?.split(" "));

/**
 * @param {string} key
 * @param {number} step counting from 0
 */
export const addSeenStep = (key, step) => siteStore.set(seenPrefix + key, [...seenSteps(key).add(String(step))].join(" "));

/**
 * Records that the user has seen a step of a lesson. As in the terminal, the summary completes the lesson only if they have
 * seen at least half of the steps.
 * @param {string} lesson
 * @param {number} step counting from 0; the summary follows the last step
 * @param {number} steps
 * @param {boolean} isLastRun false if another run of the lesson follows
 */
export function markSeen(lesson, step, steps, isLastRun) {
  if (step < steps) addSeenStep(lesson, step);
  else if (isLastRun && 2 * seenSteps(lesson).size >= steps) markCompleted(lesson);
}

/**
 * A run, as far as predictions depend on it. Its questions are facts.question in Go; one that a move has withdrawn is empty.
 * @typedef {{link?: string, title: string, asks?: {ask: string, choices?: string[]}[]}} Questions
 */

/**
 * Returns the key of a run's predictions. The runs that moves and edits make of a lesson share it, because they share its questions.
 * @param {Questions} run
 */
function predictionKey({ link, title }) {
  const ignored = link?.startsWith("lesson=") ? /^(move|lock|files)=/ : /^move=/;
  return predictionPrefix + (link?.split(",").filter(field => !ignored.test(field)).join(",") ?? title);
}

/**
 * Returns the user's answers to the questions of a run, by their index.
 * @param {Questions} run
 * @returns {Record<number, string>}
 */
export function loadPredictions(run) {
  const stored = siteStore.getObject(predictionKey(run)) ?? {};
  const answers = (run.asks ?? []).map(({ ask, choices }, i) => [i, ask && (choices ? choices[stored[i]] : stored[i])]);
  return Object.fromEntries(answers.filter(([, answer]) => answer));
}

/**
 * Stores a choice by its position, so that it holds in every language.
 * @param {Questions} run
 * @param {number} question
 * @param {string} answer
 */
export function savePrediction(run, question, answer) {
  const key = predictionKey(run);
  const value = run.asks?.[question].choices?.findIndex(choice => choice.trim() === answer) ?? answer;
  siteStore.set(key, JSON.stringify({ ...siteStore.getObject(key), [question]: value }));
}

/** @param {Questions} run */
export const forgetPredictions = run => siteStore.remove(predictionKey(run));

// The table of keys, which the page receives as data, and the help that lists them.

import { byId, html } from "./dom.js";

/**
 * page.keyTable, page.keyScreen and page.keyRow in Go.
 * @typedef {[action: string, keys: string, text: string]} Row
 * @typedef {{keys: Record<string, string[]>, rows: Row[], legend?: string}} Screen
 * @typedef {{coreHeading: string, screenHeading: string, close: string, core: Row[], screens: Record<string, Screen>}} Table
 */

/** @type {Table | undefined} */
let parsed;

/** @returns {Table} */
const table = () => (parsed ??= JSON.parse(byId("key-table").textContent ?? ""));

/** @type {Record<string, string>} the table's names for the keys that the browser names otherwise, apart from their case */
const tableNames = { " ": "space", Escape: "esc", PageUp: "pgup", PageDown: "pgdown" };

/** @param {string} key as in KeyboardEvent.key */
function nameOf(key) {
  if (/^[1-9]$/.test(key)) return "1-9";
  return tableNames[key] ?? (key.length === 1 ? key : key.replace("Arrow", "").toLowerCase());
}

/**
 * Returns the action that a key has on a screen, or "".
 * @param {string} screen
 * @param {string} key as in KeyboardEvent.key
 */
export function actionOf(screen, key) {
  const name = nameOf(key);
  return Object.entries(table().screens[screen].keys).find(([, keys]) => keys.includes(name))?.[0] ?? "";
}

/**
 * Returns the keys of an action, by their names in the table. The first is the one to display.
 * @param {string} screen
 * @param {string} action
 */
export const keysOf = (screen, action) => table().screens[screen].keys[action];

/**
 * Returns a line that names the main keys of a screen.
 * @param {string} screen
 */
export const legendOf = screen => table().screens[screen].legend ?? "";

/**
 * @param {string} heading
 * @param {Row[]} rows
 * @param {(action: string) => boolean} works
 */
function section(heading, rows, works) {
  if (rows.length === 0) return [];
  const lines = rows.map(([action, keys, text]) =>
    html("tr", { class: works(action) ? "" : "faint" }, html("th", { scope: "row" }, keys), html("td", {}, text)),
  );
  return [html("h2", {}, heading), html("table", { class: "key-list" }, html("tbody", {}, ...lines))];
}

/**
 * Returns the help for a screen's keys, which starts with the twelve that all screens share.
 * @param {string} screen
 * @param {(action: string) => boolean} [isAvailable] reports whether this page has one of the screen's actions
 */
export function keyHelp(screen, isAvailable = () => true) {
  const { coreHeading, screenHeading, core, screens } = table();
  const works = (/** @type {string} */ action) => action in screens[screen].keys && isAvailable(action);
  const own = screens[screen].rows.filter(([action]) => works(action));
  return html("div", { class: "key-help" }, ...section(coreHeading, core, works), ...section(screenHeading, own, works));
}

/**
 * Opens the help on a page that has no dialog of its own.
 * @param {string} screen
 */
export function showKeyHelp(screen) {
  const close = html("form", { method: "dialog" }, html("button", { "aria-label": table().close }, "×"));
  const dialog = document.createElement("dialog");
  dialog.append(close, keyHelp(screen));
  dialog.addEventListener("close", () => dialog.remove());
  dialog.addEventListener("keydown", event => {
    if (!dialog.open) return; // it keeps the focus for a moment after it closes, and that key is meant for the page
    event.stopPropagation();
    if (actionOf(screen, event.key) === "leave") dialog.close();
  });
  document.body.append(dialog);
  dialog.showModal();
}

/** Goes to the site's home page. A page that is not part of a site stays open. */
export function leavePage() {
  const home = document.querySelector("header a.home");
  if (home instanceof HTMLElement) home.click();
}

/**
 * Moves the focus to the previous or next of some elements, or to the first if none has it. It reports whether there are any.
 * @param {Element[]} elements
 * @param {1 | -1} direction
 */
export function moveFocus(elements, direction) {
  const at = elements.findIndex(element => element === document.activeElement);
  const target = elements[at < 0 ? 0 : Math.max(0, Math.min(at + direction, elements.length - 1))];
  if (target instanceof HTMLElement) target.focus();
  return elements.length > 0;
}

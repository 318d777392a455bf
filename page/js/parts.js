// The table of a script's parts, as in the finale.

import { html } from "./dom.js";

/**
 * parts.Table in Go.
 * @typedef {{status: "held" | "broken" | "running" | "open", text: string, balance: string}} Cell
 * @typedef {{headings: string[], rows: {title: string, cells: Cell[]}[], notes: string[]}} Table
 */

const looks = { held: ["✓", "holder"], broken: ["✗", "bad"], running: ["▸", "note"], open: ["–", "faint"] };

/** @param {Cell} cell */
function cellView({ status, text, balance }) {
  const [sign, role] = looks[status];
  return html("td", {}, html("span", { class: role }, `${sign} ${text}`), " ", balance);
}

/** @param {Table} table */
export function partsView({ headings, rows, notes }) {
  const head = html("tr", {}, ...headings.map(text => html("th", { scope: "col" }, text)));
  const body = rows.map(({ title, cells }) => html("tr", {}, html("th", { scope: "row" }, title), ...cells.map(cellView)));
  return html("div", {}, html("table", { class: "parts" }, head, ...body), ...notes.map(text => html("p", { class: "faint" }, text)));
}

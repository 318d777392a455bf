// Draws the parts of an overview: three or more runs on one clock. The types are those of internal/presentation/scene/overview in Go.

import { html } from "./dom.js";

/**
 * @typedef {{name: string, role?: string, copy: string, hasLock?: boolean, writes?: boolean, down?: boolean}} Server
 * @typedef {{name: string, state: string, label?: string, alarm?: boolean}} Client
 * @typedef {{step: number, servers?: Server[], clients: Client[], status?: string, alarm?: boolean}} Row
 * @typedef {{run: number, text: string, aside?: boolean}} Note
 * @typedef {{at: number, rows: Row[], lead?: string, notes?: Note[], definition?: string, asks?: boolean, reveals?: number[]}} Screen
 * @typedef {{correct: boolean, text: string, brief: string}} Feedback
 * @typedef {{label: string, cells: {text: string, alarm?: boolean}[]}} SummaryRow
 * @typedef {{outcomes: SummaryRow[], footnote?: string, term: string, means?: string, notes?: Note[]}} Summary
 * @typedef {{names: string[], settings?: string, screens?: Screen[], question?: {choices: string[], verdicts: Feedback[][]},
 *   summary: Summary, opens?: boolean, labels: Record<string, string>}} Overview
 */

/** @type {(text: string | undefined, role?: string) => HTMLElement | string} */
export const paragraph = (text, role = "") => (text ? html("p", { class: role }, text) : "");

/** @param {Server} server */
function serverView({ name, role = "", copy, hasLock, writes, down }) {
  const sign = down ? "✗ " : writes ? "★ " : "";
  const box = html("div", { class: "machine" }, html("small", {}, `${sign}${name} ${role}`), html("b", {}, copy));
  box.classList.toggle("has-lock", Boolean(hasLock));
  box.classList.toggle("down", Boolean(down));
  return box;
}

/** @type {Record<string, [role: string, sign: string]>} */
const appearances = { holding: ["holder", "●"], waiting: ["waiter", "○"], active: ["", "▸"], crashed: ["bad", "✗"], failed: ["bad", "✗"] };

/** @param {Client} client */
function clientView({ name, state, label = "", alarm }) {
  const [role, sign] = alarm ? ["bad", "!"] : (appearances[state] ?? ["faint", "·"]);
  return html("li", { class: role }, `${sign} ${name} ${label}`);
}

/** @type {(row: Row, name: string, href: string) => HTMLElement} */
export const rowView = (row, name, href) =>
  html(
    "div",
    { class: "service" },
    html("h2", {}, html("a", { href }, name), html("span", { class: row.alarm ? "bad" : "waiter" }, row.status ?? "")),
    html("div", { class: "machines" }, ...(row.servers ?? []).map(serverView)),
    html("ul", {}, ...row.clients.map(clientView)),
  );

/** @type {(name: string, role: string, ...content: (Node | string)[]) => HTMLElement} */
export const noteView = (name, role, ...content) =>
  html("p", { class: `remark ${role}` }, html("b", {}, name), " ", html("span", {}, ...content));

/** @type {(names: string[], notes?: Note[]) => HTMLElement[]} */
export const notesView = (names, notes = []) => notes.map(note => noteView(names[note.run], note.aside ? "faint" : "", note.text));

/** @param {SummaryRow} outcome */
const outcomeView = ({ label, cells }) =>
  html("tr", {}, html("th", { scope: "row" }, label), ...cells.map(cell => html("td", { class: cell.alarm ? "bad" : "" }, cell.text)));

/** @type {(names: string[], outcomes: SummaryRow[]) => HTMLElement} */
export const tableView = (names, outcomes) =>
  html("table", {}, html("tr", {}, html("td", {}), ...names.map(name => html("th", { scope: "col" }, name))), ...outcomes.map(outcomeView));

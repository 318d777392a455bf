// The faults that break a lock.

import { html } from "./dom.js";

/** @typedef {{title: string, intro?: string, table: string[][], notes: string[]}} Limits locklimits.Report in Go */

/**
 * Returns the table of faults and results, between its introduction and its notes.
 * @param {Limits} limits
 */
export function limitsView({ intro, table: [headings = [], ...rows], notes }) {
  /** @type {(tag: string, cells: string[]) => HTMLElement} */
  const row = (tag, cells) => html("tr", {}, ...cells.map(text => html(tag, {}, text)));
  const table = html("table", { class: "limits" }, row("th", headings), ...rows.map(cells => row("td", cells)));
  /** @param {string} text */
  const paragraph = text => html("p", {}, text);
  return [...(intro ? [paragraph(intro)] : []), table, ...notes.map(paragraph)];
}

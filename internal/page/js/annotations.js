// What a board says about a line of code, in the read-only listing and in the editor.

import { html } from "./dom.js";

/**
 * Returns the elements that follow a line's code: its value, and then its notes. They hold a learner's strings, as text.
 * @param {import("./board.js").Line} line
 */
export function annotations({ value, fresh, skip, notes = [], remark }) {
  const text = skip ? `(${skip})` : value && `→ ${value}`;
  const explanations = remark ? [...notes, remark] : notes;
  return [
    ...(text ? [html("span", { class: fresh ? "line-value fresh" : "line-value" }, text)] : []),
    ...explanations.map(note => html("span", { class: "line-note" }, `! ${note}`)),
  ];
}

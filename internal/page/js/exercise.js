// Help for an exercise: its task, hints and solution, and the function reference next to the editor.

import { button, html } from "./dom.js";
import { limitsView } from "./limits.js";
import { highlightRecipe } from "./syntax.js";
import { isCompact } from "./window.js";

/** @typedef {import("./dom.js").Say} Say */

/**
 * facts.Exercise in Go.
 * @typedef {{task: string, hints?: string[], hasSolution?: boolean, blank?: boolean}} Exercise
 */

/**
 * simulator.guide in Go.
 * @typedef {{exercise?: Exercise, reference: string[], others?: string[], stages?: import("./verdict.js").Stage[], preparation?: string}} Guide
 */

/**
 * The number of hints revealed so far, by the first hint, which differs between stages. The summary and the editor share it.
 * @type {Map<string, number>}
 */
const revealed = new Map();

/**
 * Formats the code spans in a text, which may be marked as bold.
 * @param {string} text
 */
const withCode = text => text.split(/(?:\*\*)?`([^`]+)`(?:\*\*)?/).map((span, i) => (i % 2 ? html("code", {}, span) : span));

/**
 * Returns the task, the hints revealed so far, and buttons for more help.
 * @param {Exercise} exercise
 * @param {Say} say
 * @param {() => void} showSolution
 * @param {HTMLElement[]} buttons buttons that precede the others
 */
export function taskView({ task, hints = [], hasSolution }, say, showSolution, ...buttons) {
  /** @param {string} hint */
  const paragraph = hint => html("p", { tabindex: -1 }, ...withCode(hint));
  const shown = html("div", { class: "hints", "aria-live": "polite" }, ...hints.slice(0, revealed.get(hints[0]) ?? 0).map(paragraph));
  const more = button(say("hint"), () => {
    const hint = paragraph(hints[shown.children.length]);
    shown.append(hint);
    revealed.set(hints[0], Math.max(revealed.get(hints[0]) ?? 0, shown.children.length));
    if (shown.children.length === hints.length) {
      hint.focus(); // before the focused button disappears
      more.hidden = true;
    }
    hint.scrollIntoView({ block: "nearest" });
  }, { class: "hint" });
  more.hidden = shown.children.length === hints.length;
  const solution = hasSolution ? [button(say("solution.show"), showSolution)] : [];
  return [html("p", {}, ...withCode(task)), shown, html("p", { class: "choices" }, ...buttons, more, ...solution)];
}

/**
 * Returns what takes the editor's place while it loads: the code, read-only, above a notice.
 * @param {string | undefined} text undefined if the code is not known yet
 * @param {Say} say
 */
export function codePreview(text, say) {
  const lines = (text?.split("\n") ?? []).map(line => {
    const [code, comment = ""] = line.split(/(#.*)/);
    return html("code", {}, ...highlightRecipe(code), html("span", { class: "comment" }, comment));
  });
  return [
    html("div", { class: "listing preview", tabindex: 0, role: "group", "aria-label": say("recipe") }, ...lines),
    html("p", { id: "actions", class: "faint", role: "status" }, say("loading")),
  ];
}

/**
 * Returns the contents of the panel next to the editor.
 * @param {Guide} help
 * @param {Say} say
 * @param {() => void} showSolution
 */
export function guideView({ exercise, reference, others }, say, showSolution) {
  /** @type {(title: string, entries: string[]) => HTMLElement} */
  const list = (title, entries) =>
    html("details", {}, html("summary", {}, html("h2", {}, title)), html("ul", {}, ...entries.map(entry => html("li", {}, ...withCode(entry)))));
  const functions = list(say("guide.functions"), reference);
  functions.toggleAttribute("open", !isCompact()); // on a phone, the list is above the editor
  return [
    ...(exercise ? [html("h2", {}, say("guide.task")), ...taskView(exercise, say, showSolution)] : []),
    functions,
    ...(others ? [list(say("guide.others"), others)] : []),
  ];
}

/**
 * Returns the diff from the user's code to the solution.
 * @param {{legend: string, diff?: (string | [string, string])[], limits?: import("./limits.js").Limits}} solution simulator.solutionResponse in Go
 * @param {Say} say
 */
export function solutionView({ legend, diff = [], limits }, say) {
  const lines = diff.map(line => (typeof line === "string" ? html("code", {}, line) : html("code", { class: line[1] }, line[0])));
  const caveats = limits ? [html("h2", {}, say("solution.limits")), ...limitsView(limits)] : [];
  return [html("h2", {}, say("solution")), html("p", {}, legend), html("div", { class: "diff" }, ...lines), ...caveats];
}

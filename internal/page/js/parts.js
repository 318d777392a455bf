// The table of a script's parts, as in the finale.

import { html } from "./dom.js";
import { summarize } from "./grade.js";

/**
 * parttable.Table in Go. The first note is the caveat, and the others lead to the command.
 * @typedef {{status: "held" | "broken" | "untested" | "running" | "open", text: string}} Cell
 * @typedef {{title: string, cells: Cell[], reasons: Cell[]}} Row
 * @typedef {{headings: string[], rows: Row[], notes: string[], command: string}} Table
 */

const looks = { held: ["✓", "holder"], broken: ["✗", "bad"], untested: ["?", "waiter"], running: ["▸", "note"], open: ["–", "faint"] };

/** @param {Cell} cell */
function cellView({ status, text }) {
  const [sign, role] = looks[status];
  return html("td", {}, html("span", { class: role }, `${sign} ${text}`));
}

/** @param {Row} row */
function rowViews({ title, cells, reasons }) {
  /** @param {Cell} reason */
  const reasonView = ({ status, text }) => {
    const role = status === "held" ? "faint" : looks[status][1];
    return html("tr", { class: "reason" }, html("td", { class: role, colspan: 1 + cells.length }, text));
  };
  return [html("tr", {}, html("th", { scope: "row" }, title), ...cells.map(cellView)), ...reasons.map(reasonView)];
}

/**
 * @param {Table} table
 * @param {Node} [everyMoment] the page's own way to try every moment, which replaces the command
 */
export function partsView({ headings, rows, notes, command }, everyMoment) {
  const head = html("tr", {}, ...headings.map(text => html("th", { scope: "col" }, text)));
  const [caveat, ...introduction] = notes;
  const advice = everyMoment ? [everyMoment] : [...introduction, " ", html("code", {}, command)];
  return html("div", {}, html("p", { class: "caveat" }, caveat, " ", ...advice), html("table", { class: "parts" }, head, ...rows.flatMap(rowViews)));
}

/** @typedef {import("./verdict.js").Verdict} Grade */

/**
 * Says what the last exercise makes of the learner's answer, because five moments cannot show that it is right.
 * @param {Grade | Error | undefined} grade undefined while the check runs, and an error if the answer could not be checked
 * @param {{title: string, address: string}} exercise
 * @param {import("./dom.js").Say} say
 */
export function finaleGradeView(grade, { title, address }, say) {
  /** @type {(role: string, key: string, values?: import("./dom.js").Attributes) => HTMLElement} */
  const line = (role, key, values) => html("p", { id: "grade", class: role, role: "status" }, say(key, { exercise: title, ...values }));
  /** @param {HTMLElement} paragraph */
  const withBoard = paragraph => {
    paragraph.append(" ", html("a", { href: address }, say("finale.board")));
    return paragraph;
  };
  if (!grade) return line("faint", "finale.grade.running");
  if (grade instanceof Error) return withBoard(line("waiter", "finale.grade.unknown", { why: grade.message.split("\n")[0] }));
  if (grade.result === "passed") {
    const { notes = [] } = summarize(grade);
    if (notes.length === 0) return grade.link ? withBoard(line("waiter", "finale.grade.noted")) : line("holder", "finale.grade.right");
    const noted = line("waiter", "finale.grade.right");
    noted.append(" ", notes.join(" "));
    return withBoard(noted);
  }
  const stages = grade.guide.stages ?? [];
  const failed = stages.findIndex(stage => stage.result === "failed");
  if (failed < 0) return withBoard(line("waiter", "finale.grade.unknown", { why: grade.cause || grade.headline }));
  return withBoard(line("bad", "finale.grade.wrong", { n: failed + 1, stage: stages[failed].name }));
}

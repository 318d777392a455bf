// Steps through the overview of a comparison, which takes the place of the player. Its addresses end in step=all-N.

import { overviewStep } from "./comparison.js";
import { button, byId, html } from "./dom.js";
import { noteView, notesView, paragraph, rowView, tableView } from "./overview-view.js";
import { markSeen } from "./progress.js";
import { bringIntoView } from "./window.js";

/**
 * @typedef {import("./comparison.js").Comparison} Comparison
 * @typedef {import("./overview-view.js").Screen} Screen
 * @typedef {{comparison: Required<Comparison>, lesson?: string, say: Record<string, string>}} Run
 */

/** @type {Map<string, number[]>} the user's choice for each run, by the link of the comparison's first run */
const predictions = new Map();

export class OverviewPlayer {
  index = 0;
  picture = html("div", { class: "services" });
  text = html("div", { class: "remarks", "aria-live": "polite", tabindex: 0 });
  count = html("output", { class: "faint" });

  /**
   * @param {Run} run
   * @param {string} step as in an address
   * @param {() => void} onMove
   */
  constructor(run, step, onMove) {
    this.run = run;
    this.onMove = onMove;
    this.overview = run.comparison.overview;
    this.screens = this.overview.screens ?? [];
    this.choices = predictions.get(run.comparison.links[0]) ?? [];
    predictions.set(run.comparison.links[0], this.choices);
    this.back = button("←", () => this.move(-1), { "aria-label": run.say.back });
    this.next = button(`${run.say.next} →`, () => this.move(1), { class: "primary" });
    const controls = html("div", { class: "pager" }, this.back, this.count, this.next);
    this.element = html("div", { id: "all", role: "main" }, this.picture, this.text, controls);
    byId("now").after(this.element);
    this.go(Number(step.split("-")[1]) - 1);
  }

  close() {
    this.element.remove();
  }

  /** The current step, as in an address. */
  get step() {
    return overviewStep(this.index + 1);
  }

  /** @param {1 | -1} direction */
  move(direction) {
    this.go(this.index + direction);
  }

  /** @param {number} index of a screen; the summary follows the last */
  go(index) {
    const { screens, run } = this;
    this.index = Math.max(0, Math.min(index, screens.length));
    const screen = screens[this.index];
    if (this.text.contains(document.activeElement)) this.text.focus({ preventScroll: true });
    if (screen) this.showScreen(screen);
    else this.showSummary();
    const place = screen ? `${(Math.floor(screen.at / 1e6) / 1e3).toFixed(3)} s` : run.say.summary;
    this.count.textContent = [`${this.index + 1} / ${screens.length + 1}`, place, this.overview.settings].filter(Boolean).join(" · ");
    this.back.ariaDisabled = String(this.index === 0);
    this.next.ariaDisabled = String(!screen);
    if (run.lesson) markSeen(run.lesson, this.index, screens.length, true);
    bringIntoView(this.text, this.element);
    this.onMove();
  }

  /**
   * Returns the address of one run by itself, at the current time.
   * @param {number} run
   */
  addressOf(run) {
    return `#${this.run.comparison.links[run]},step=${this.screens[this.index]?.rows[run].step ?? 1}`;
  }

  /** @param {Screen} screen */
  showScreen(screen) {
    const { names } = this.overview;
    const rows = screen.rows.map((row, run) => rowView(row, names[run], this.addressOf(run)));
    this.picture.replaceChildren(...rows, paragraph(this.overview.labels.legend, "faint"));
    const notes = screen.asks ? names.map((_, run) => this.choicesView(screen, run)) : notesView(names, screen.notes);
    const feedback = (screen.reveals ?? []).map(run => {
      const verdict = this.verdict(run);
      return verdict ? noteView(names[run], verdict.correct ? "holder" : "bad", verdict.text) : "";
    });
    const receipt = this.awaitsVerdict() ? paragraph(this.run.say.recorded, "faint receipt") : "";
    this.text.replaceChildren(paragraph(screen.lead), ...notes, ...feedback, receipt, paragraph(screen.definition, "faint"));
  }

  /** Reports whether the screen lies between the reader's answer and the first of its results. */
  awaitsVerdict() {
    const isAsked = this.screens.slice(0, this.index).some(screen => screen.asks);
    const isRevealed = this.screens.slice(0, this.index + 1).some(screen => screen.reveals?.length);
    return this.choices.length > 0 && isAsked && !isRevealed;
  }

  showSummary() {
    const { names, summary } = this.overview;
    const cells = names.map((_, run) => ({ text: this.verdict(run)?.brief ?? "-", alarm: this.verdict(run)?.correct === false }));
    const predicted = this.choices.length > 0 ? [{ label: this.overview.labels.prediction, cells }] : [];
    this.picture.replaceChildren(tableView(names, [...summary.outcomes, ...predicted]), paragraph(summary.footnote, "faint"));
    this.text.replaceChildren(html("h2", {}, summary.term), paragraph(summary.means), ...notesView(names, summary.notes));
  }

  /** @param {number} run */
  verdict(run) {
    return this.overview.question?.verdicts[run][this.choices[run]];
  }

  /**
   * @param {Screen} screen
   * @param {number} run
   */
  choicesView(screen, run) {
    const name = this.overview.names[run];
    const buttons = (this.overview.question?.choices ?? []).map((label, choice) =>
      button(label, () => this.choose(run, choice), { "aria-label": `${name}: ${label}`, "aria-pressed": String(this.choices[run] === choice) }),
    );
    return noteView(name, "", ...buttons, html("small", { class: "faint" }, screen.notes?.find(note => note.run === run)?.text ?? ""));
  }

  /** Returns the first run without an answer, or -1. */
  unanswered() {
    return this.overview.names.findIndex((_, run) => !this.verdict(run));
  }

  /**
   * Records an answer, and goes on once every run has one.
   * @param {number} run
   * @param {number} choice
   */
  choose(run, choice) {
    this.choices[run] = choice;
    this.go(this.unanswered() < 0 ? this.index + 1 : this.index);
  }

  /**
   * Answers the question for the next run or, on other screens, opens a run.
   * @param {string} digit
   */
  pressDigit(digit) {
    const position = Number(digit) - 1;
    if (this.screens[this.index]?.asks) {
      const labels = this.overview.question?.choices ?? [];
      const choice = labels.some(label => isNaN(Number(label))) ? position : labels.indexOf(digit);
      if (choice in labels) this.choose(Math.max(0, this.unanswered()), choice);
    } else if (position in this.overview.names) {
      location.hash = this.addressOf(position);
    }
  }

  /**
   * Handles a key, and reports whether the page must ignore it. Most of the player's keys need a single run.
   * @param {string} action
   * @param {string} key
   */
  takes(action, key) {
    if (action === "first") this.go(0);
    if (action === "last") this.go(this.screens.length);
    if (action === "choose") this.pressDigit(key);
    return !["next", "proceed", "previous", "help", "leave", "copy"].includes(action);
  }
}

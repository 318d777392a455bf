// Steps through the overview of a comparison, which takes the place of the player. Its addresses end in step=all-N.

import { overviewStep } from "./comparison.js";
import { button, byId, html } from "./dom.js";
import { guardNewScreen } from "./double-tap.js";
import { moveFocus } from "./keys.js";
import { noteView, notesView, paragraph, rowView, tableView } from "./overview-view.js";
import { loadPredictions, markSeen, savePrediction } from "./progress.js";
import { bringIntoView } from "./window.js";

/**
 * @typedef {import("./comparison.js").Comparison} Comparison
 * @typedef {import("./overview-view.js").Screen} Screen
 * @typedef {{comparison: Required<Comparison>, lesson?: string, say: Record<string, string>}} Run
 */

export class OverviewPlayer {
  index = 0;

  /** The run that the keys answer for. */
  asked = 0;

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
    this.labels = this.overview.question?.choices ?? [];
    // The shared question is the first of each run, and is stored as that.
    this.questions = run.comparison.links.map(link => ({ link, title: "", asks: [{ ask: "shared", choices: this.labels }] }));
    /** The position of the user's choice for each run, or -1. */
    this.choices = this.questions.map(questions => this.labels.indexOf(loadPredictions(questions)[0]));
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

  get hasPredictions() {
    return this.choices.some(choice => choice >= 0);
  }

  /** @param {1 | -1} direction */
  move(direction) {
    this.go(this.index + direction);
  }

  /** @param {number} index of a screen; the summary follows the last */
  go(index) {
    const { screens, run } = this;
    const isNewScreen = index !== this.index;
    if (isNewScreen) this.asked = Math.max(0, this.unanswered());
    this.index = Math.max(0, Math.min(index, screens.length));
    const screen = screens[this.index];
    if (isNewScreen && screen?.asks) guardNewScreen();
    if (this.text.contains(document.activeElement)) this.text.focus({ preventScroll: true });
    if (screen) this.showScreen(screen);
    else this.showSummary();
    const place = screen ? `${(Math.floor(screen.at / 1e6) / 1e3).toFixed(3)} s` : run.say.summary;
    this.count.textContent = [`${this.index + 1} / ${screens.length + 1}`, place, this.overview.settings].filter(Boolean).join(" · ");
    this.back.ariaDisabled = String(this.index === 0);
    this.next.ariaDisabled = String(!screen);
    if (run.lesson) markSeen(run.lesson, this.index, screens.length, true);
    bringIntoView(screen ? this.text : this.picture, this.element); // the summary is read from its table's column names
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
    return this.hasPredictions && isAsked && !isRevealed;
  }

  showSummary() {
    const { names, summary } = this.overview;
    const cells = names.map((_, run) => ({ text: this.verdict(run)?.brief ?? "-", alarm: this.verdict(run)?.correct === false }));
    const predicted = this.hasPredictions ? [{ label: this.overview.labels.prediction, cells }] : [];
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
    const buttons = this.labels.map((label, choice) =>
      button(label, () => this.choose(run, choice), { "aria-label": `${name}: ${label}`, "aria-pressed": String(this.choices[run] === choice) }),
    );
    const question = html("small", { class: "faint" }, screen.notes?.find(note => note.run === run)?.text ?? "");
    const view = noteView(name, "", ...buttons, question);
    view.ariaCurrent = String(run === this.asked);
    view.addEventListener("focusin", () => {
      this.asked = run;
      for (const other of this.text.querySelectorAll("[aria-current]")) other.ariaCurrent = String(other === view);
    });
    return view;
  }

  /** Returns the first run without an answer, or -1. */
  unanswered() {
    return this.overview.names.findIndex((_, run) => !this.verdict(run));
  }

  /**
   * Records an answer, and asks about the next run that has none. If all had one, it asks about each in turn, so that
   * any can be changed. After the last, it goes on.
   * @param {number} run
   * @param {number} choice
   */
  choose(run, choice) {
    const isRevision = this.unanswered() < 0;
    this.choices[run] = choice;
    savePrediction(this.questions[run], 0, this.labels[choice].trim());
    this.asked = isRevision ? run + 1 : this.unanswered();
    this.go(this.asked in this.choices ? this.index : this.index + 1);
  }

  /**
   * Selects or confirms a choice as the question of a single run does, and reports whether the action has done either.
   * @param {string} action
   */
  pressInQuestion(action) {
    const buttons = [...this.text.querySelectorAll("button")];
    const selected = buttons.find(choice => choice === document.activeElement);
    if (action === "next") {
      selected?.click();
      return Boolean(selected);
    }
    if (action !== "up" && action !== "down") return false;
    const reachable = selected ? buttons : buttons.slice(this.asked * this.labels.length);
    return moveFocus(reachable, action === "up" ? -1 : 1);
  }

  /**
   * Answers the question for the run in turn or, on other screens, opens a run.
   * @param {string} digit
   */
  pressDigit(digit) {
    const position = Number(digit) - 1;
    if (this.screens[this.index]?.asks) {
      const { labels } = this;
      const choice = labels.some(label => isNaN(Number(label))) ? position : labels.indexOf(digit);
      if (choice in labels) this.choose(this.asked, choice);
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
    if (action === "choose") this.pressDigit(key);
    return !["next", "proceed", "previous", "first", "last", "help", "leave", "copy"].includes(action);
  }
}

// Plays the learner's lock in the finale, and grades it. It is the lock that ending.js offers for download, and no other lock's
// result is shown in its place.

import { firstWork, isBegun } from "./answers.js";
import { html } from "./dom.js";
import { summarize } from "./grade.js";
import { saveGrade } from "./kept.js";
import { isOwnLink, isRunOf, lockOf } from "./own-links.js";
import { finaleGradeView } from "./parts.js";

/**
 * pagedata.FinaleExercise in Go, with the address of its editor.
 * @typedef {{lesson: string, title: string, edition: number, starter: string, address: string}} Exercise
 */

/** @param {Exercise} exercise */
const linkOf = ({ lesson, edition }) => `lesson=${lesson},edition=${edition}`;

export class Finale {
  /** @type {Map<string, import("./parts.js").Grade>} by lesson and text */
  #grades = new Map();

  /** @type {{key: string, view: HTMLElement, signal: AbortSignal} | undefined} the grade that has been requested */
  #grading;

  #exercises;
  #say;

  /**
   * @param {Exercise[]} exercises the last one first
   * @param {string} link of the finale with the bundled lock
   * @param {import("./dom.js").Say} say
   */
  constructor(exercises, link, say) {
    this.#exercises = exercises;
    this.link = link;
    this.#say = say;
  }

  get #work() {
    return firstWork(this.#exercises);
  }

  /** The code that the finale plays, or undefined for the bundled lock. */
  get text() {
    return this.#work?.text;
  }

  /**
   * Returns the exercise whose work the finale's editor changes, that work, and the work that remains if it is reset. Losing its
   * work does not change the exercise, so the editor can still restore that.
   * @returns {{link: string, text?: string, earlier?: string}}
   */
  get edited() {
    const index = Math.max(0, this.#exercises.findIndex(isBegun));
    const [exercise, ...before] = this.#exercises.slice(index);
    return { link: linkOf(exercise), text: firstWork([exercise])?.text, earlier: firstWork(before)?.text };
  }

  /**
   * Reports whether the current history entry plays an earlier state of the learner's lock, or the bundled lock in its place.
   * @param {string} link in the address
   */
  isStale(link) {
    const { text } = this;
    const { halted, isEdited } = history.state ?? {};
    if (halted) return true; // the address does not say which code has halted
    const isBundled = lockOf(link) === lockOf(this.link);
    const isOwn = isBundled || isEdited || isOwnLink(link);
    if (!isOwn) return false; // another person's lock, or a counterexample
    return text === undefined ? !isBundled : !isRunOf(link, text);
  }

  /**
   * Returns the learner's work, if a run plays it.
   * @param {string} link
   */
  #workIn(link) {
    const work = this.#work;
    return work && isRunOf(link, work.text) ? work : undefined;
  }

  /**
   * Says whose lock a run plays.
   * @param {string} link
   */
  lockView(link) {
    const work = this.#workIn(link);
    if (work) return html("span", {}, this.#say("finale.own", { exercise: work.exercise.title }));
    if (lockOf(link) !== lockOf(this.link)) return html("span", {}, this.#say("finale.other"));
    return html("span", {}, this.#say("finale.bundled", { exercise: this.#exercises[0].title }));
  }

  /** @param {string} text */
  #codeView(text) {
    return html("details", { id: "own-code", open: "" }, html("summary", {}, this.#say("finale.code")), html("pre", {}, text));
  }

  /**
   * Returns the learner's code if a run plays it, or "".
   * @param {string} link
   */
  codeView(link) {
    const work = this.#workIn(link);
    return work ? this.#codeView(work.text) : "";
  }

  /**
   * Says that the learner's lock cannot run, and notes that for the download.
   * @param {string} why
   */
  haltedView(why) {
    const work = this.#work;
    if (!work) return [html("p", { class: "bad" }, why)];
    const { exercise, name, text } = work;
    saveGrade(name, text, { halted: why, language: document.documentElement.lang });
    return [
      html("p", { id: "halted", class: "bad" }, this.#say("finale.halted", { exercise: exercise.title, why })),
      html("p", {}, html("a", { href: exercise.address }, this.#say("work.open"))),
      this.#codeView(text),
    ];
  }

  /**
   * Returns the grade of the learner's lock if a run plays it, or "".
   * @param {string} link
   * @param {import("./simulator.js").Simulator} simulator
   * @param {AbortSignal} signal
   */
  gradeView(link, simulator, signal) {
    const work = this.#workIn(link);
    if (!work) return "";
    const { exercise, name, text } = work;
    const key = `${exercise.lesson}\n${text}`;
    const known = this.#grades.get(key);
    if (known) return finaleGradeView(known, exercise, this.#say);
    if (this.#grading?.key === key && !this.#grading.signal.aborted) return this.#grading.view;

    const view = finaleGradeView(undefined, exercise, this.#say);
    this.#grading = { key, view, signal };
    simulator.ask({ ask: "grade", link: linkOf(exercise), text }, { signal }).then(
      grade => {
        this.#grades.set(key, grade);
        saveGrade(name, text, summarize(grade));
        view.replaceWith(finaleGradeView(grade, exercise, this.#say));
      },
      error => {
        if (signal.aborted) return;
        this.#grading = undefined; // the next visit of the summary tries again
        view.replaceWith(finaleGradeView(error, exercise, this.#say));
      });
    return view;
  }
}

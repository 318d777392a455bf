// Plays the learner's lock in the finale, and grades it. It is the lock that ending.js offers for download, and no other lock's
// result is shown in its place.

import { html } from "./dom.js";
import { isOwnLink, isRunOf, saveGrade, savePass, summarize } from "./kept.js";
import { finaleGradeView } from "./parts.js";
import { firstWork } from "./work.js";

/**
 * pagedata.FinaleExercise in Go, with the address of its editor.
 * @typedef {{lesson: string, title: string, edition: number, starter: string, address: string}} Exercise
 */

/**
 * Returns the fields of a link that determine its lock.
 * @param {string} link
 */
const lockOf = link => link.split(",").filter(field => /^(lock|files)=/.test(field)).join();

/** @param {Exercise} exercise */
const linkOf = ({ lesson, edition }) => `lesson=${lesson},edition=${edition}`;

export class Finale {
  /** @type {Map<string, import("./parts.js").Grade>} by lesson and text */
  #grades = new Map();

  /** @type {{key: string, view: HTMLElement, signal: AbortSignal} | undefined} the grade that has been requested */
  #grading;

  #exercises;
  #link;
  #say;

  /**
   * @param {Exercise[]} exercises the last one first
   * @param {string} link of the finale with the bundled lock
   * @param {import("./dom.js").Say} say
   */
  constructor(exercises, link, say) {
    this.#exercises = exercises;
    this.#link = link;
    this.#say = say;
  }

  get #work() {
    return firstWork(this.#exercises);
  }

  /**
   * Returns the exercise whose work the finale's editor changes, and the work that remains if that is reset.
   * @returns {{link: string, text?: string, earlier?: string}}
   */
  get edited() {
    const { exercise = this.#exercises[0], text } = this.#work ?? {};
    const earlier = firstWork(this.#exercises.slice(this.#exercises.indexOf(exercise) + 1));
    return { link: linkOf(exercise), text, earlier: earlier?.text };
  }

  /**
   * Reports whether the current history entry plays an earlier state of the learner's lock, or the bundled lock in its place.
   * @param {string} link in the address
   */
  isStale(link) {
    const { name = "", text } = this.#work ?? {};
    const { pending, halted, haltedText } = history.state ?? {};
    if (pending) return pending.text !== text;
    if (halted) return haltedText !== text;
    const isBundled = lockOf(link) === lockOf(this.#link);
    if (!isBundled && !isOwnLink(name, link)) return false; // another person's lock, or a counterexample
    return text === undefined ? !isBundled : !isRunOf(link, text);
  }

  /**
   * Prepares the current history entry to play the learner's lock, unless it does already. It reports whether it has done so.
   * @param {string} link in the address
   */
  prepareEntry(link) {
    if (location.hash && !this.isStale(link)) return false;
    const work = this.#work;
    const pending = work && { link: this.#link, text: work.text };
    history.replaceState({ ...history.state, pending, halted: undefined }, "", location.pathname + location.search);
    return true;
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
    if (lockOf(link) !== lockOf(this.#link)) return html("span", {}, this.#say("finale.other"));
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
    saveGrade(name, text, { halted: why });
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
        if (grade.solved) savePass(name, text, false);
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

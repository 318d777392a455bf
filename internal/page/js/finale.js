// Plays the learner's answer in the finale, and grades it. The grade is shown only beside a run of that answer.

import { html } from "./dom.js";
import { finaleGradeView } from "./parts.js";
import { latestAnswer } from "./work.js";

/**
 * facts.FinaleExercise in Go, with the address of its editor.
 * @typedef {{lesson: string, title: string, edition: number, address: string}} Exercise
 */

/**
 * Returns the fields of a link that determine its lock.
 * @param {string} link
 */
const lockOf = link => link.split(",").filter(field => /^(lock|files)=/.test(field)).join();

export class Finale {
  /** @type {{lesson: string, text: string, lock: string} | undefined} the answer that this page has played */
  #played;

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

  /**
   * Prepares the current history entry to play the latest answer, if it has just been opened or has played another. It reports
   * whether it has done so.
   */
  prepareEntry() {
    const latest = latestAnswer(this.#exercises.map(({ lesson }) => lesson));
    const finale = { lesson: latest?.lesson, text: latest?.text };
    const before = history.state?.finale;
    const isStale = before && (before.lesson !== finale.lesson || before.text !== finale.text);
    if (location.hash && !isStale) return false;
    const pending = latest && { link: this.#link, text: latest.text };
    history.replaceState({ finale, pending }, "", location.pathname + location.search);
    return true;
  }

  /**
   * Returns the answer that a run plays, if any. A move keeps the lock, but an edit does not.
   * @param {string} link of the current history entry's run
   */
  #answerIn(link) {
    const { finale, halted } = history.state ?? {};
    if (finale?.lesson && !halted) this.#played = { ...finale, lock: lockOf(link) };
    return this.#played?.lock === lockOf(link) ? this.#played : undefined;
  }

  /** @param {string} lesson */
  #exerciseOf(lesson) {
    return this.#exercises.find(exercise => exercise.lesson === lesson) ?? this.#exercises[0];
  }

  /**
   * Says whose lock a run plays.
   * @param {string} link
   */
  lockView(link) {
    const answer = this.#answerIn(link);
    if (answer) return html("span", {}, this.#say("finale.own", { exercise: this.#exerciseOf(answer.lesson).title }));
    if (lockOf(link) !== lockOf(this.#link)) return html("span", {}, this.#say("finale.other"));
    const { finale, halted } = history.state ?? {};
    const bundled = this.#say("finale.bundled", { exercise: this.#exercises[0].title });
    if (!finale || !halted) return html("span", {}, bundled);
    const why = this.#say("finale.halted", { exercise: this.#exerciseOf(finale.lesson).title, why: halted.split("\n")[0] });
    return html("span", {}, bundled, " ", html("span", { class: "bad" }, why));
  }

  /**
   * Returns the grade of the answer that a run plays, or "".
   * @param {string} link
   * @param {import("./simulator.js").Simulator} simulator
   * @param {AbortSignal} signal
   */
  gradeView(link, simulator, signal) {
    const answer = this.#answerIn(link);
    if (!answer) return "";
    const { lesson, text } = answer;
    const exercise = this.#exerciseOf(lesson);
    const key = `${lesson}\n${text}`;
    const known = this.#grades.get(key);
    if (known) return finaleGradeView(known, exercise, this.#say);
    if (this.#grading?.key === key && !this.#grading.signal.aborted) return this.#grading.view;

    const view = finaleGradeView(undefined, exercise, this.#say);
    this.#grading = { key, view, signal };
    simulator.ask({ ask: "grade", link: `lesson=${lesson},edition=${exercise.edition}`, text }, { signal }).then(
      grade => {
        this.#grades.set(key, grade);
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

// The verdict on a lock, shown on a board. It belongs to the text that it judged. While the editor has another, the verdict is
// outdated, and stays only if the board shows the run that it describes.

import { Board } from "./board.js";
import { confirmView } from "./confirm.js";
import { button, html } from "./dom.js";
import { keysOf } from "./keys.js";

/** @import { Say } from "./dom.js" */

/** @typedef {"passed" | "failed" | "inconclusive" | "not reached"} Result */

/**
 * simulator.stage in Go.
 * @typedef {{name: string, result: Result, text: string}} Stage
 */

/**
 * simulator.verdictResponse in Go.
 * @typedef {object} Verdict
 * @property {Result} result
 * @property {string} headline
 * @property {string} [cause]
 * @property {string[]} [notes]
 * @property {string[]} [warnings]
 * @property {string[]} [details]
 * @property {import("./exercise.js").Guide} guide
 * @property {boolean} [solved]
 * @property {import("./editor.js").Diagnostic} [problem] an error in the code that only a run has found
 * @property {import("./board.js").Run} [board]
 * @property {string} [link]
 * @property {boolean} [showsLesson]
 * @property {import("./confirm.js").Offer} [confirm]
 */

/**
 * simulator.replayView in Go is a Replay or a FailedReplay.
 * @typedef {{stage?: string, sentence: string, first: number, board: import("./board.js").Run}} Replay
 * @typedef {{failure: string}} FailedReplay
 */

/**
 * What the page does for the board's keys and buttons.
 * @typedef {object} Actions
 * @property {(line?: import("./board.js").Line) => void} edit
 * @property {(verdict: Verdict, step: number) => void} play
 * @property {(...content: HTMLElement[]) => void} dialog
 * @property {(lines: import("./board.js").Line[]) => void} mark
 * @property {() => HTMLElement | undefined} onward returns the button that continues the course
 */

/** The time for which a replay shows each move, and its last one, in milliseconds. */
const perMove = 900;
const perSentence = 4000;

/** @param {string} action */
const keyOf = action => keysOf("page-board", action)[0];

const looks = {
  passed: { sign: "✓", role: "holder" },
  failed: { sign: "✗", role: "bad" },
  inconclusive: { sign: "?", role: "note" },
  "not reached": { sign: "○", role: "faint" },
};

/** @param {Verdict} verdict */
export const verdictSign = ({ result }) => html("span", { class: looks[result].role }, looks[result].sign);

/** @param {Stage[]} stages */
function stageList(stages) {
  const items = stages.map(({ name, result, text }, i) =>
    html("li", { class: looks[result].role, title: text, "aria-label": text }, `${looks[result].sign} ${i + 1} `, html("span", {}, name)));
  return html("ol", { class: "stages" }, ...items);
}

/**
 * Returns stages with other results. A stage without one has not been reached.
 * @type {(stages: Stage[], results?: string[]) => Stage[]}
 */
const withResults = (stages, results = []) =>
  stages.map(({ name }, i) => ({ name, result: results[i] in looks ? /** @type {Result} */ (results[i]) : "not reached", text: name }));

const prefersStill = () => matchMedia("(prefers-reduced-motion: reduce)").matches;

export class VerdictBoard extends Board {
  #say;
  #actions;

  /** @type {Verdict | undefined} */
  #judged;

  /** @type {string | undefined} the editor's text, if there is an editor */
  #text;

  /** @type {string | undefined} the text that the verdict, the stages and the running check belong to */
  #judgedText;

  #isChecking = false;

  /** @type {Stage[]} */
  #stages = [];

  /** @type {HTMLElement | undefined} replaces the verdict while a check runs, or after it has failed to run */
  #notice;

  #showsNote = false;

  /** Holds the command that confirms the counterexample. */
  #confirm = html("div", {});

  /** @type {Replay[]} the runs that the lock of a pass survives */
  #replays = [];

  #replayIndex = 0;

  /** @type {string[]} why other runs of that lock cannot be shown */
  #replayFailures = [];

  /** @type {ReturnType<typeof setTimeout> | undefined} advances the replay */
  #timer;

  /**
   * @param {Say} say
   * @param {Actions} actions
   */
  constructor(say, actions) {
    super(say);
    this.#say = say;
    this.#actions = actions;
    this.aside.append(this.#confirm);
    /** @param {import("./board.js").Line[]} lines */
    this.onSelect = lines => actions.mark(this.outdated ? [] : lines);
    this.onStep = () => clearTimeout(this.#timer);
  }

  get hasVerdict() {
    return Boolean(this.#judged);
  }

  get outdated() {
    return this.#text !== this.#judgedText;
  }

  /**
   * Removes the verdict.
   * @param {string | undefined} text the editor's text, or undefined to show a read-only listing
   * @param {Stage[]} stages
   * @param {string[]} [results] of the stages for that text, if they are known
   */
  reset(text, stages = [], results = undefined) {
    this.#text = text;
    this.#judgedText = text;
    this.#stages = results ? withResults(stages, results) : stages;
    this.#judged = undefined;
    this.#isChecking = false;
    if (text === undefined) this.showListing();
    this.#announce(text === undefined ? undefined : this.#prompt());
  }

  #prompt() {
    return html("p", { class: "faint" }, this.#say("exercise.prompt"));
  }

  /** @param {HTMLElement | undefined} notice */
  #announce(notice) {
    this.#notice = notice;
    this.#render();
  }

  /**
   * Replaces the verdict with a notice.
   * @param {string | undefined} text that is checked
   * @param {HTMLElement} notice
   */
  startChecking(text, notice) {
    if (text !== this.#judgedText) this.#stages = withResults(this.#stages);
    this.#judgedText = text;
    this.#judged = undefined;
    this.#isChecking = true;
    this.#announce(notice);
  }

  /**
   * Ends a check, if one is running, without a verdict.
   * @param {HTMLElement} [reason]
   */
  stopChecking(reason = this.#prompt()) {
    if (!this.#isChecking) return;
    this.#isChecking = false;
    this.#stages = withResults(this.#stages);
    this.#announce(reason);
  }

  /**
   * Ticks the stages that a running check has passed.
   * @param {number} passed
   */
  showProgress(passed) {
    this.#stages = withResults(this.#stages, Array(passed).fill("passed"));
    this.#render();
  }

  /** @param {Verdict} verdict ends the running check */
  showVerdict(verdict) {
    this.#judged = verdict;
    this.#isChecking = false;
    this.#stages = verdict.guide.stages ?? [];
    this.#showsNote = false;
    this.#replays = [];
    this.#replayFailures = [];
    this.#announce(undefined);
  }

  /** The verdict on the board. A failure's run helps to correct the code, so it outlasts an edit. */
  get #shown() {
    const verdict = this.#judged;
    const hasFailingRun = verdict?.result === "failed" && verdict.board;
    return !this.outdated || hasFailingRun ? verdict : undefined;
  }

  /**
   * Plays the replays of a pass and reports those that failed, if that is still the verdict.
   * @param {Verdict} verdict
   * @param {(Replay | FailedReplay)[]} replays
   */
  showReplays(verdict, replays) {
    if (verdict !== this.#judged || replays.length === 0) return;
    this.#replays = replays.flatMap(replay => "failure" in replay ? [] : [replay]);
    this.#replayFailures = replays.flatMap(replay => "failure" in replay ? [replay.failure] : []);
    if (this.#replays.length > 0) this.#play(0);
    else this.#render();
  }

  /** The replay on the board, if any. */
  get #replay() {
    return !this.#shown || this.#showsNote ? undefined : this.#replays[this.#replayIndex];
  }

  /** @param {number} index */
  #play(index) {
    this.#replayIndex = index % this.#replays.length;
    this.#render();
    if (!prefersStill()) this.#timer = setTimeout(() => this.#tick(), perMove);
  }

  #tick() {
    if (!this.#replay || this.element.hidden) return;
    if (this.advance()) this.#timer = setTimeout(() => this.#tick(), perMove);
    else if (this.#replayIndex + 1 < this.#replays.length) this.#timer = setTimeout(() => this.#play(this.#replayIndex + 1), perSentence);
  }

  /** @param {string} text the editor's new text */
  setText(text) {
    const before = this.outdated;
    this.#text = text;
    if (this.outdated !== before) this.#render();
  }

  /** @param {string} action */
  perform(action) {
    const command = this.#commands[action];
    command?.();
    return Boolean(command) || super.perform(action);
  }

  /** The faulty line, unless the user has selected another move that marks a line. Without either, the line of a client. */
  get #place() {
    const { lines } = this;
    const marked = lines.find(line => line.marked);
    if (marked && !this.isOnOpening) return marked;
    return lines.find(line => line.isCause) ?? marked ?? lines.find(line => line.clients);
  }

  /** @returns {Record<string, (() => void) | undefined>} what the board can do now, by action */
  get #commands() {
    const verdict = this.#shown;
    const details = verdict?.details;
    return {
      edit: () => this.#actions.edit(this.outdated ? undefined : this.#place),
      values: this.move?.subject && (() => this.#toggleValues()),
      details: details && (() => this.#actions.dialog(html("h2", {}, this.#say("board.details")), ...details.map(text => html("p", {}, text)))),
      "next-replay": this.#replay && this.#replays.length > 1 ? () => this.#play(this.#replayIndex + 1) : undefined,
      "open-run": verdict?.link && !this.#replay ? () => this.#actions.play(verdict, this.move?.step ?? 1) : undefined,
    };
  }

  /**
   * @param {string} action
   * @param {string} label
   */
  #tool(action, label) {
    const command = this.#commands[action];
    if (!command) return "";
    const key = keyOf(action);
    const element = button(label, command, { "aria-keyshortcuts": key });
    element.prepend(html("kbd", { "aria-hidden": "true" }, key));
    return element;
  }

  #toggleValues() {
    this.toggleValues();
    this.tools.querySelector(`[aria-keyshortcuts="${keyOf("values")}"]`)?.setAttribute("aria-pressed", String(this.showsValues));
  }

  #valuesTool() {
    const element = this.#tool("values", this.#say("board.values"));
    if (element) element.ariaPressed = String(this.showsValues);
    return element;
  }

  #render() {
    const verdict = this.#shown;
    const isStale = this.hasVerdict && this.outdated;
    const replay = this.#replay;
    const run = verdict?.result !== "passed" || this.#showsNote ? verdict?.board : replay?.board;
    const graded = verdict || !this.outdated ? this.#stages : withResults(this.#stages);
    const stages = graded.length > 0 && !replay ? stageList(graded) : ""; // the headline says that all have passed
    const hadFocus = this.verdict.contains(document.activeElement) || this.tools.contains(document.activeElement);
    clearTimeout(this.#timer);
    const details = this.#tool("details", this.#say("board.details"));
    this.element.classList.toggle("outdated", isStale);
    this.element.classList.toggle("judged", this.hasVerdict);
    this.verdict.dataset.result = verdict?.result ?? "";
    const stale = isStale ? html("p", { class: "stale" }, this.#say("board.outdated")) : "";
    this.verdict.replaceChildren(stale, ...(verdict ? this.#describe(verdict, Boolean(run)) : [this.#notice ?? ""]), stages, ...this.#caption());
    if (verdict) this.verdict.append(html("p", { class: "choices" }, ...this.#offers(verdict), ...(run ? [] : [details])));
    this.#confirm.replaceChildren(confirmView(this.outdated ? undefined : verdict?.confirm));
    this.show(run, prefersStill() ? undefined : replay?.first);
    this.tools.replaceChildren(...(run ? [this.#tool("edit", this.#say("edit")), this.#valuesTool(), details, this.#tool("open-run", this.#say("board.player"))] : []));
    if (hadFocus && replay) this.focus(); // the replay has replaced the focused button
  }

  #caption() {
    const replay = this.#replay;
    if (!replay) return [];
    const place = { n: this.#replayIndex + 1, of: this.#replays.length, name: replay.stage ?? "" };
    const lead = replay.stage ? this.#say("board.replay.stage", place) : this.#say("board.replay.lesson");
    return [html("p", { class: "replay" }, html("span", { class: "faint" }, lead), " ", replay.sentence)];
  }

  /**
   * @param {Verdict} verdict
   * @param {boolean} showsRun whose listing has the warnings beside their lines
   */
  #describe({ result, headline, cause, guide, notes = [], warnings = [] }, showsRun) {
    const { sign, role } = looks[result];
    return [
      html("p", { class: `headline ${role}` }, `${sign} ${headline}`),
      ...describeCause(cause ?? ""),
      guide.preparation ? html("p", { class: "preparation faint" }, guide.preparation) : "",
      ...notes.concat(showsRun ? [] : warnings, this.#replayFailures).map(text => html("p", { class: "note" }, text)),
    ];
  }

  /** @param {Verdict} verdict */
  #offers({ result, board }) {
    if (result !== "passed") return [];
    const onward = this.#actions.onward() ?? "";
    const playNext = this.#commands["next-replay"];
    const next = playNext ? button(this.#say("board.replay.next"), playNext, { "aria-keyshortcuts": keyOf("next-replay") }) : "";
    if (!board) return [onward, next];
    const toggle = () => {
      this.#showsNote = !this.#showsNote;
      this.#render();
      this.focus();
    };
    return [onward, next, button(this.#showsNote ? this.#say("board.hide") : this.#say("board.show"), toggle)];
  }
}

/**
 * Returns a paragraph for each line of text in a cause, and a block for each run of indented lines,
 * which are the code of a fix.
 * @param {string} cause
 */
function describeCause(cause) {
  const blocks = cause.match(/(?:^ {2}.*\n?)+|^.+/gm) ?? [];
  return blocks.map(block => block.startsWith("  ") ? html("pre", {}, block.trimEnd()) : html("p", {}, block));
}

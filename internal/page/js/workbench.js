// The board of a playground: the lock in an editor or a listing, and the verdict on it. It takes the player's place, so that a
// verdict is never seen beside another run. work.js says which code it shows.

import { courseItem } from "./course.js";
import { button, byId, html } from "./dom.js";
import { codePreview, guideView, solutionView, taskView } from "./exercise.js";
import { actionOf, legendOf } from "./keys.js";
import { checksum, gradeOf, saveGrade, savePass, slot, summarize } from "./kept.js";
import { markCompleted } from "./progress.js";
import { restorable, restoreView } from "./restore.js";
import { isCanceled } from "./simulator.js";
import { VerdictBoard } from "./verdict.js";
import { Versions } from "./versions.js";
import { entryCode, firstWork, Work, workOn } from "./work.js";
import { renameWork, upgradeStorage } from "./work-upgrade.js";

/** @import { Diagnostic } from "./editor.js" */
/** @import { Exercise, Guide } from "./exercise.js" */
/** @import { Verdict } from "./verdict.js" */
/** @import { EntryCode, Lock } from "./work.js" */

/** @typedef {"editor" | "listing" | ""} Mode */

/**
 * The code that a link offers. It is a part of simulator.editorResponse in Go.
 * @typedef {{name: string, former: string[], original: string, continues?: string, earlier?: string, edited?: string}} Source
 */

/**
 * simulator.editorResponse in Go, with the lock that the editor is about.
 * @typedef {Source & Guide & {lock: Lock, note?: string, opensAt?: string[]}} EditorSource
 */

/**
 * What the board needs from the player.
 * @typedef {object} Player
 * @property {import("./simulator.js").Simulator} simulator
 * @property {import("./finale.js").Finale} [finale] if the page plays it
 * @property {() => string} link returns the link in the address, whose run may still be loading
 * @property {() => {source?: Source, exercise: Exercise} | undefined} starter returns what the page knows of
 *   that link's exercise without the simulator
 * @property {(mode: Mode) => void} setMode opens or closes the board in the current history entry
 * @property {(code: EntryCode) => void} addRun adds the history entry of a Run
 * @property {(verdict: Verdict, step: number) => void} play opens the run of a verdict
 * @property {(...content: Node[]) => void} dialog
 * @property {() => AbortSignal} untilDialogCloses
 * @property {() => void} onVerdict
 * @property {Record<string, () => void>} actions by the name of their key
 */

/** The editor's bundle, which arrives with the simulator. */
const editorUI = () => /** @type {typeof self & {editorUI: typeof import("./editor.js")}} */ (self).editorUI;

/** @param {unknown} error */
const errorView = error => html("pre", { class: "bad" }, error instanceof Error ? error.message : String(error));

/**
 * Returns the request for a verdict.
 * @param {string} link
 * @param {string} [text] is checked instead of the link's lock
 */
const verdictRequest = (link, text) => ({ ask: text === undefined ? "check" : "grade", link, text });

/**
 * Returns the lock of a source, whose work is then stored under its current name.
 * @param {Source} source
 * @returns {Lock}
 */
function lockOf({ name, former, original, earlier }) {
  upgradeStorage();
  renameWork(former, name);
  const start = earlier ?? original;
  return { name, start, starters: [original, start].map(checksum) };
}

/**
 * Returns the texts from which an exercise that continues another can start: the work there, and else its passing answer.
 * @param {string | undefined} lesson
 */
function earlierTexts(lesson) {
  const work = lesson && firstWork([{ lesson }]);
  return work ? [work.text, slot("passed", work.name).answer().text].filter(text => text !== undefined) : [];
}

export class Workbench {
  /** @type {import("@codemirror/view").EditorView | undefined} */
  editor;

  /** @type {Mode} */
  mode = "";

  /** @type {Work | undefined} */
  #work;

  /** Cancels every request of the board when it closes, or opens for another history entry. */
  #session = new AbortController();

  /** Cancels the check of a text when another is run. */
  #check = new AbortController();

  /** @type {Map<string, Verdict>} by the JSON of their request; checks are deterministic */
  #verdicts = new Map();

  /** Whether the editor has been requested, and has neither opened nor failed. */
  #isLoading = false;

  /** @type {Promise<void> | undefined} resolves once the editor has opened or failed */
  #opening;

  #guide = byId("guide");
  #status = html("div", { role: "status", tabindex: 0 });
  #player;
  #say;

  /**
   * @param {import("./dom.js").Say} say
   * @param {Player} player
   */
  constructor(say, player) {
    this.#say = say;
    this.#player = player;
    this.board = new VerdictBoard(say, {
      dialog: player.dialog,
      play: player.play,
      mark: lines => this.editor && editorUI().mark(this.editor, lines),
      edit: line => this.#editLine(line),
      onward: () => (courseItem?.finished ? courseItem.onwardButton() : undefined),
    });
    this.board.aside.append(this.#guide);
    this.board.element.hidden = true;
    addEventListener("keydown", event => this.#onKey(event), true);
  }

  /**
   * Returns the verdict on the lock of the current history entry's run, if it has arrived.
   * @param {boolean} isHalted whether the entry's code has no run
   */
  verdictOfRun(isHalted) {
    const code = entryCode();
    const request = code?.isRun && !isHalted ? verdictRequest(code.base, code.text) : verdictRequest(this.#player.link());
    return this.#verdicts.get(JSON.stringify(request));
  }

  /**
   * Shows the board for the current history entry, or hides it.
   * @param {Mode} mode
   */
  open(mode) {
    this.#session.abort();
    this.#session = new AbortController();
    this.editor?.destroy();
    this.editor = undefined;
    this.#work = undefined;
    this.#isLoading = mode === "editor";
    this.mode = mode;
    this.board.element.hidden = !mode;
    document.body.classList.toggle("editing", Boolean(mode));
    if (mode) scrollTo(0, 0); // on a phone, the player has scrolled to its controls
    this.#guide.replaceChildren();
    if (mode === "editor") this.#opening = this.#loadEditor();
    if (mode === "listing") this.#openListing();
  }

  /** Shows how the code of the current history entry differs from the solution. */
  async showSolution() {
    const { simulator, dialog } = this.#player;
    dialog(html("p", { class: "faint" }, this.#say("loading")));
    const signal = this.#player.untilDialogCloses();
    try {
      const text = (this.#work ?? this.#openWork(await this.#fetchSource(signal))).shown;
      dialog(...solutionView(await simulator.ask({ ask: "solution", link: this.#gradedLink, text }, { signal }), this.#say));
    } catch (error) {
      if (!signal.aborted) dialog(errorView(error));
    }
  }

  /** The link over whose run the code is typed. */
  get #base() {
    return entryCode()?.base ?? this.#player.link();
  }

  /** The link whose lesson grades the code. The finale's editor changes the work of an exercise, so that exercise grades it. */
  get #gradedLink() {
    return this.#player.finale?.edited.link ?? this.#base;
  }

  /**
   * Asks for the code to edit.
   * @param {AbortSignal} signal
   * @returns {Promise<EditorSource>}
   */
  async #fetchSource(signal) {
    const { simulator, finale } = this.#player;
    /** @type {(link: string, text?: string) => Promise<Omit<EditorSource, "lock">>} */
    const ask = (link, text) => simulator.ask({ ask: "editor", link, text }, { signal });
    let source = await ask(this.#base);
    if (finale) {
      // The editor changes the work of an exercise, and Reset shows the lock that the finale plays without that work.
      const { link, text, earlier } = finale.edited;
      const exercise = await ask(link);
      const lock = lockOf(exercise);
      lock.start = earlier ?? source.original;
      if (lock.start !== text) lock.starters.push(checksum(lock.start));
      return { ...exercise, edited: source.edited, note: undefined, lock };
    }
    for (const text of earlierTexts(source.continues)) {
      source = await ask(this.#base, text);
      if (source.earlier) break;
    }
    return { ...source, lock: lockOf(source) };
  }

  /** @param {EditorSource} source */
  #openWork({ lock, edited }) {
    return Work.open(lock, this.#player.link(), edited);
  }

  /** Returns the text that the editor will show, as far as that is known without the simulator. */
  #expectedText() {
    const code = entryCode();
    if (code) return new Work(code).shown;
    const source = this.#player.starter()?.source;
    const lock = source && lockOf({ ...source, earlier: earlierTexts(source.continues)[0] });
    return lock && (workOn(lock) ?? lock.start);
  }

  #closeButton() {
    return button(this.#say("close"), () => this.#player.setMode(""));
  }

  #openListing() {
    this.board.reset(undefined);
    this.#guide.append(html("p", { class: "choices" }, button(this.#say("edit"), () => this.#player.setMode("editor")), this.#closeButton()));
    this.#judge(this.#player.link(), undefined, true);
  }

  /** Shows the task and the code, which need no simulator, and then the editor. */
  async #loadEditor() {
    const { signal } = this.#session;
    const { exercise } = this.#player.starter() ?? {};
    this.board.reset("");
    this.board.code.replaceChildren(...codePreview(this.#expectedText(), this.#say));
    if (exercise) this.#guide.append(html("h2", {}, this.#say("guide.task")), ...taskView({ task: exercise.task }, this.#say, () => {}));
    try {
      this.#openEditor(await this.#fetchSource(signal));
    } catch (error) {
      if (signal.aborted) return;
      const retry = button(this.#say("link.retry"), () => this.open("editor"));
      this.board.code.querySelector("#actions")?.replaceWith(html("div", { id: "actions" }, retry, this.#closeButton(), html("div", {}, errorView(error))));
    }
    this.#isLoading = false;
  }

  /** @param {EditorSource} source */
  #openEditor(source) {
    const { signal } = this.#session;
    const say = this.#say;
    const work = this.#openWork(source);
    const show = (/** @type {string} */ text) => editorUI().replaceText(editor, text);
    const versions = new Versions(Object.assign(work, { adopt: show }), say, signal);
    const host = html("div", { id: "editor" });
    const restore = button(say("restore"), () => this.#offerRestore(work, source.former, show), { id: "restore" });
    const showRestore = () => (restore.hidden = restorable(work, source.former).length === 0);
    const reset = () => {
      work.replace(source.lock.start);
      show(source.lock.start);
    };
    const actions = html("div", { id: "actions" },
      button(say("run"), () => this.#run(), { class: "primary" }),
      button(say("undo"), () => editorUI().undo(editor)),
      button(say("reset"), reset),
      restore,
      this.#closeButton(),
      this.#status);
    showRestore();
    addEventListener("storage", showRestore, { signal });
    this.board.code.replaceChildren(versions.element, host, actions);
    const note = this.#noteOn(work, source);
    this.#status.replaceChildren(html("p", { class: note ? "faint" : "faint keys" }, note ?? legendOf("page-editor")));
    this.#showGuide(source);

    const hasResults = work.code.isGraded && work.shown === work.code.text;
    this.board.reset(work.shown, source.stages, hasResults ? gradeOf(work.name, work.shown)?.stages : undefined);
    const editor = editorUI().openEditor(host, {
      text: work.shown,
      opensAt: source.opensAt,
      label: say("recipe"),
      lint: text => this.#lint(text),
      onChange: text => {
        courseItem?.makeRoom();
        work.edit(text);
        versions.ask();
        showRestore();
        this.board.setText(text);
        this.#status.replaceChildren();
      },
      onRun: () => this.#run(),
      onClose: () => (this.board.move ? this.board.focus() : this.#player.setMode("")),
      onHelp: () => this.#guide.focus(),
    });
    this.editor = editor;
    this.#work = work;
    if (work.code.isGraded) this.#judge(this.#gradedLink, work.code.text, false);
  }

  /**
   * Says where the text with which the editor opens comes from.
   * @param {Work} work
   * @param {EditorSource} source
   */
  #noteOn(work, source) {
    if (work.isForeign) return this.#say("work.foreign");
    if (work.isExpendable(work.shown)) return source.note;
    return work.code.isRun ? undefined : this.#say("draft.resumed");
  }

  /**
   * @param {Work} work
   * @param {string[]} former the names under which earlier releases stored it
   * @param {(text: string) => void} show puts a text into the editor
   */
  #offerRestore(work, former, show) {
    this.#player.dialog(...restoreView(restorable(work, former), this.#say, ({ text }) => {
      /** @type {HTMLDialogElement} */ (byId("about")).close();
      work.restore(text);
      show(text);
    }));
  }

  /** @param {Guide} guide */
  #showGuide(guide) {
    this.#guide.replaceChildren(...guideView(guide, this.#say, () => this.showSolution()));
  }

  /**
   * @param {string} text
   * @param {AbortSignal} signal
   * @returns {Promise<Diagnostic[]>}
   */
  #diagnose(text, signal) {
    return this.#player.simulator.ask({ ask: "lint", link: this.#base, text }, { signal });
  }

  /** @param {string} text of the editor, in which typing has paused */
  async #lint(text) {
    if (!text.replace(/#.*/g, "").trim()) return []; // nothing has been written yet
    const { editor, board } = this;
    const found = await this.#diagnose(text, this.#session.signal).catch(() => undefined); // a Run reports the failure
    if (!found || !editor || editor !== this.editor || text !== editor.state.doc.toString()) return found ?? [];
    const [first] = found;
    if (first && !this.#status.querySelector(".spoken")) {
      this.#status.replaceChildren(html("pre", { class: first.warning ? "waiter" : "bad" }, this.#describe(first)));
    }
    if (found.every(({ warning }) => warning) && (board.outdated || !board.hasVerdict)) editorUI().showError(editor);
    return found;
  }

  /** @param {Diagnostic} diagnostic */
  #describe({ line, message }) {
    return this.#say("diagnostic", { line, message });
  }

  /** Starts another check, which cancels the current one. */
  #nextCheck() {
    this.#check.abort();
    this.#check = new AbortController();
    return AbortSignal.any([this.#session.signal, this.#check.signal]);
  }

  /** Runs the editor's text. Unless it is invalid, it gets a history entry and a verdict. */
  async #run() {
    const { editor } = this;
    const work = this.#work;
    if (!editor || !work) return;
    const text = work.shown;
    const signal = this.#nextCheck();
    this.board.stopChecking();
    this.#status.replaceChildren(html("p", { class: "faint" }, this.#say("running")));
    let invalid;
    try {
      invalid = (await this.#diagnose(text, signal)).find(found => !found.warning);
    } catch (error) {
      if (!signal.aborted) this.#status.replaceChildren(errorView(error));
      return;
    }
    editorUI().showError(editor, text === work.shown ? invalid : undefined);
    this.#status.replaceChildren(invalid ? html("pre", { class: "spoken" }, this.#describe(invalid)) : "");
    if (invalid) return;
    if (work.run(text)) this.#player.addRun(work.code);
    this.#judge(this.#gradedLink, text, true);
  }

  /**
   * Shows the verdict on a text, or on the lock of a link.
   * @param {string} link
   * @param {string | undefined} text
   * @param {boolean} isAsked false if the verdict is restored, so that the stages keep their stored results meanwhile
   */
  async #judge(link, text, isAsked) {
    const { board, editor } = this;
    const signal = this.#nextCheck();
    const caret = editor?.state.selection.main.head;
    const request = verdictRequest(link, text);
    const key = JSON.stringify(request);
    const onProgress = isAsked ? (/** @type {number} */ passed) => board.showProgress(passed) : undefined;
    board.startChecking(text, html("p", { class: "faint" }, this.#say("verify.running")));
    onProgress?.(0);
    /** @type {Verdict} */
    let verdict;
    try {
      verdict = this.#verdicts.get(key) ?? (await this.#player.simulator.ask(request, { signal, onProgress }));
    } catch (error) {
      if (!signal.aborted) board.stopChecking(isCanceled(error) ? html("p", { class: "faint" }, this.#say("simulator.canceled")) : errorView(error));
      return;
    }
    this.#verdicts.set(key, verdict);
    if (text !== undefined) this.#record(link, text, verdict, isAsked);
    if (verdict.board) courseItem?.fold();
    board.showVerdict(verdict);
    this.#player.onVerdict();
    if (verdict.solved) this.replay(verdict, { ask: "replays", link, text }, signal);
    if (editor) this.#showGuide(verdict.guide);
    if (editor && verdict.problem && !board.outdated) return editorUI().showError(editor, verdict.problem);
    if (board.outdated || caret !== editor?.state.selection.main.head) return; // the learner has gone on working
    board.focus();
    scrollTo(0, 0);
  }

  /**
   * Stores the grade of the learner's own code. Another's right answer solves no exercise.
   * @param {string} link
   * @param {string} text
   * @param {Verdict} verdict
   * @param {boolean} isAsked
   */
  #record(link, text, verdict, isAsked) {
    const work = this.#work;
    if (!work || work.code.isForeign) return;
    const { solved } = verdict;
    saveGrade(work.name, text, summarize(verdict));
    const isCurrent = isAsked || text === work.shown; // an entry also shows the verdict on code that has been typed over
    if (solved && isCurrent && !work.isExpendable(text)) savePass(work.name, text, isAsked);
    const lesson = /^lesson=([^,]*)/.exec(link)?.[1];
    if (solved && lesson) markCompleted(`solved:${lesson}`);
  }

  /**
   * Shows a right answer surviving its faults. The verdict stands without that, so a failure is only a note.
   * @param {Verdict} verdict
   * @param {{ask: string, link: string, text?: string}} request
   * @param {AbortSignal} [signal]
   */
  async replay(verdict, request, signal) {
    /** @type {(import("./verdict.js").Replay | import("./verdict.js").FailedReplay)[]} */
    const replays = await this.#player.simulator.ask(request, { signal, isBackground: () => true }).catch(error => [{ failure: error.message }]);
    if (signal?.aborted) return;
    if (replays.some(one => "board" in one && one.board)) courseItem?.fold();
    this.board.showReplays(verdict, replays);
  }

  /** @param {import("./board.js").Line} [line] of the board's listing */
  async #editLine(line) {
    if (this.editor) return editorUI().editLine(this.editor, line?.number);
    this.#player.setMode("editor");
    await this.#opening;
    const { editor } = /** @type {Workbench} */ (this);
    const code = line?.spans?.map(span => span.text).join("").trim(); // the editor joins the listing's files, so the numbers differ
    if (editor && code) editorUI().editLine(editor, 1 + editor.state.doc.toString().split("\n").findIndex(text => text.includes(code)));
  }

  /**
   * While the board is open, the player's keys are off. So is every key while the editor loads, because it is meant for the editor.
   * @param {KeyboardEvent} event
   */
  #onKey(event) {
    const { key, target, ctrlKey, altKey, metaKey, defaultPrevented } = event;
    const isInEditor = target instanceof Element && target.id === "editor";
    if (!this.mode || document.querySelector("#about[open]") || isInEditor || ctrlKey || altKey || metaKey) return;
    event.stopPropagation();
    if (this.#isLoading || defaultPrevented) return;
    const close = () => this.#player.setMode("");
    const showHint = () => /** @type {HTMLElement | null} */ (this.#guide.querySelector(".hint:not([hidden])"))?.click();
    /** @type {Record<string, (() => void) | undefined>} */
    const actions = { ...this.#player.actions, back: close, leave: close, guide: () => this.#guide.focus(), hint: showHint };
    const action = actionOf("page-board", key);
    if (this.board.perform(action) || actions[action]) event.preventDefault();
    actions[action]?.();
  }
}

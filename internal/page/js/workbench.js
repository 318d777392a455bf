// The board of a playground: the lock in an editor or a listing, and the verdict on it. It takes the player's place, so that a
// verdict is never seen beside another run. editor-source.js says which code it shows.

import { courseItem } from "./course.js";
import { button, byId, html } from "./dom.js";
import { expectedText, fetchSource, openWork } from "./editor-source.js";
import { codePreview, guideView, solutionView, taskView } from "./exercise.js";
import { summarize } from "./grade.js";
import { actionOf, legendOf } from "./keys.js";
import { earlierTexts, gradeOf, saveGrade, saveRun } from "./kept.js";
import { claimLink, isRunOf } from "./own-links.js";
import { markCompleted } from "./progress.js";
import { showEarlierTexts } from "./restore.js";
import { isCanceled } from "./simulator.js";
import { handOverBetweenPages } from "./tab.js";
import { VerdictBoard } from "./verdict.js";
import { workOn } from "./work.js";

/** @import { Diagnostic } from "./editor.js" */
/** @import { EditorSource, Source } from "./editor-source.js" */
/** @import { Exercise, Guide } from "./exercise.js" */
/** @import { Verdict } from "./verdict.js" */
/** @import { Work } from "./work.js" */

/** @typedef {"editor" | "listing" | ""} Mode */

/**
 * A Run, for the player.
 * @typedef {object} Run
 * @property {string} base the link whose lock is replaced
 * @property {string} text
 * @property {boolean} isRepeated whether the current history entry is already that of the text
 * @property {boolean} isEdited whether the editor already has another text
 * @property {(link: string | undefined) => void} onLink receives the link of the new run, or undefined if the code halts it
 */

/**
 * What the board needs from the player.
 * @typedef {object} Player
 * @property {import("./simulator.js").Simulator} simulator
 * @property {import("./finale.js").Finale} [finale] if the page plays it
 * @property {() => string} link returns the link in the address, whose run may still be loading
 * @property {() => boolean} isExercise reports whether the page is an exercise or the finale, and not a lesson's playground
 * @property {() => boolean} isEdited reports whether the learner has changed the work in the current history entry
 * @property {() => void} onEdit
 * @property {() => {source: Source, exercise: Exercise, hasCode: boolean} | undefined} starter returns what the page knows of
 *   that link's exercise without the simulator
 * @property {(mode: Mode) => void} setMode opens or closes the board in the current history entry
 * @property {(run: Run) => void} showRun gives the player the run of the editor's code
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

/** @param {string} text unlike a hint, it is shown on a phone too */
const warningView = text => html("pre", { class: "waiter" }, text);

/**
 * Returns the request for a verdict, as JSON.
 * @param {string} link
 * @param {string} [text] is checked instead of the link's lock
 */
const verdictRequest = (link, text) => JSON.stringify({ ask: text === undefined ? "check" : "grade", link, text });

export class Workbench {
  /** @type {import("@codemirror/view").EditorView | undefined} */
  editor;

  /** @type {Mode} */
  mode = "";

  /** @type {{work: Work, source: EditorSource} | undefined} what the editor is about, while it is open */
  #edited;

  /** The code of the current history entry's run, while the editor is open. */
  #played = "";

  /** Whether the latest edit could not be stored, and has no history entry either. */
  #isAtRisk = false;

  /** Cancels every request of the board when it closes, or opens for another history entry. */
  #session = new AbortController();

  /** Cancels the check of a text when another is run. */
  #check = new AbortController();

  /** @type {Map<string, Verdict>} by their request; checks are deterministic */
  #verdicts = new Map();

  /** @type {Map<string, string>} the keys in #verdicts, by the link of a run with edited code */
  #requests = new Map();

  /** Whether the editor has been requested, and has neither opened nor failed. */
  #isLoading = false;

  /** @type {Promise<void> | undefined} resolves once the editor has opened or failed */
  #opening;

  #guide = byId("guide");
  #status = html("div", { role: "status", tabindex: 0 });
  #restore;
  #player;
  #say;

  /**
   * @param {import("./dom.js").Say} say
   * @param {Player} player
   */
  constructor(say, player) {
    this.#say = say;
    this.#player = player;
    this.#restore = button(say("restore"), () => this.#offerRestore(), { id: "restore" });
    this.board = new VerdictBoard(say, {
      dialog: player.dialog,
      play: (verdict, step) => this.#play(verdict, step),
      mark: lines => this.editor && editorUI().mark(this.editor, lines),
      edit: line => this.#editLine(line),
      onward: () => (courseItem?.finished ? courseItem.onwardButton() : undefined),
    });
    this.board.aside.append(this.#guide);
    this.board.element.hidden = true;
    addEventListener("keydown", event => this.#onKey(event), true);
    handOverBetweenPages();
    addEventListener("storage", () => this.#follow());
    addEventListener("beforeunload", event => this.#isAtRisk && event.preventDefault());
  }

  /** The verdict on the lock of the current history entry's run, if it has arrived. */
  get verdictOfRun() {
    const link = this.#player.link();
    return this.#verdicts.get(this.#requests.get(link) ?? "") ?? this.#verdicts.get(verdictRequest(link));
  }

  /** Whether the editor has code of the learner's that the player does not run. */
  get isUnplayed() {
    if (!this.#edited) return false;
    const { work, source } = this.#edited;
    const playsStarter = this.#played === source.original && work.isStarter(work.shown);
    return work.shown !== this.#played && !playsStarter;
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
    this.#edited = undefined;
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
      const source = this.#edited?.source ?? (await fetchSource(this.#player, signal));
      const text = (this.#edited?.work ?? openWork(this.#player, source)).shown;
      dialog(...solutionView(await simulator.ask({ ask: "solution", link: source.gradedLink, text }, { signal }), this.#say));
    } catch (error) {
      if (!signal.aborted) dialog(errorView(error));
    }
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
    this.board.code.replaceChildren(...codePreview(expectedText(this.#player), this.#say));
    if (exercise) this.#guide.append(html("h2", {}, this.#say("guide.task")), ...taskView({ task: exercise.task }, this.#say, () => {}));
    try {
      this.#openEditor(await fetchSource(this.#player, signal));
    } catch (error) {
      if (signal.aborted) return;
      const retry = button(this.#say("link.retry"), () => this.open("editor"));
      this.board.code.querySelector("#actions")?.replaceWith(html("div", { id: "actions" }, retry, this.#closeButton(), html("div", {}, errorView(error))));
    }
    this.#isLoading = false;
  }

  /** @param {EditorSource} source */
  #openEditor(source) {
    const say = this.#say;
    const link = this.#player.link();
    const work = openWork(this.#player, source);
    this.#edited = { work, source };
    this.#played = isRunOf(link, work.shown) ? work.shown : (source.edited ?? source.original);
    const host = html("div", { id: "editor" });
    const actions = html("div", { id: "actions" },
      button(say("run"), () => this.#run(), { class: "primary" }),
      button(say("undo"), () => editorUI().undo(editor)),
      button(say("reset"), () => this.#replace(source.lock.start)),
      this.#restore,
      this.#closeButton(),
      this.#status);
    this.#restore.hidden = this.#earlierTexts.length === 0;
    this.board.code.replaceChildren(host, actions);
    this.#status.replaceChildren(this.#noteOn(work, source));
    this.#showGuide(source);

    const grade = gradeOf(work.name, work.shown);
    this.board.reset(work.shown, source.stages, grade?.stages);
    const editor = editorUI().openEditor(host, {
      text: work.shown,
      opensAt: source.opensAt,
      label: say("recipe"),
      lint: text => this.#lint(text),
      onChange: text => this.#onChange(text),
      onRun: () => this.#run(),
      onClose: () => (this.board.move ? this.board.focus() : this.#player.setMode("")),
      onHelp: () => this.#guide.focus(),
    });
    this.editor = editor;
    const hasCode = source.edited !== undefined;
    if (hasCode) this.#requests.set(link, verdictRequest(source.gradedLink, this.#played));

    // The failure of the learner's last Run helps even after its text has been typed over.
    const judgesLink = hasCode && (work.shown === this.#played || gradeOf(work.name, this.#played));
    if (grade || judgesLink) this.#judge(source.gradedLink, grade ? work.shown : this.#played, false);
  }

  /** @param {string} text the editor's, after the learner or this class has changed it */
  #onChange(text) {
    const work = this.#edited?.work;
    if (work && text !== work.shown) this.#noteEdit(work.edit(text));
    this.board.setText(text);
    this.#status.replaceChildren();
  }

  /**
   * Makes a starter or an earlier text the work.
   * @param {string} text
   */
  #replace(text) {
    if (!this.#edited || !this.editor) return;
    this.#noteEdit(this.#edited.work.replace(text));
    editorUI().replaceText(this.editor, text);
    this.editor.focus();
  }

  /** @param {boolean} isStored */
  #noteEdit(isStored) {
    this.#isAtRisk = !isStored;
    this.#player.onEdit();
    this.#updateRestore();
    courseItem?.makeRoom();
  }

  /** Shows what another tab has made of the work. */
  #follow() {
    const work = this.#edited?.work;
    if (this.editor && work?.follow()) {
      editorUI().replaceText(this.editor, work.shown);
      this.#status.replaceChildren(warningView(this.#say("work.followed")));
    }
    this.#updateRestore();
  }

  /**
   * Says where the text with which the editor opens comes from, or else lists the keys.
   * @param {Work} work
   * @param {EditorSource} source
   */
  #noteOn(work, source) {
    if (work.isView) return warningView(this.#say("work.view"));
    const resumed = work.shown === this.#played ? undefined : this.#say("draft.resumed");
    const note = work.isStarter(work.shown) ? source.note : resumed;
    return html("p", { class: note ? "faint" : "faint keys" }, note ?? legendOf("page-editor"));
  }

  get #earlierTexts() {
    const work = this.#edited?.work;
    return work ? earlierTexts(work.name, work.isView) : [];
  }

  /** Shows Restore once there is something to restore. The list never becomes empty again. */
  #updateRestore() {
    this.#restore.hidden &&= this.#earlierTexts.length === 0;
  }

  #offerRestore() {
    if (!this.#edited) return;
    const { work, source } = this.#edited;
    const restore = (/** @type {string} */ text) => {
      /** @type {HTMLDialogElement} */ (byId("about")).close();
      this.#replace(text);
    };
    showEarlierTexts(this.#earlierTexts, { shown: work.shown, work: workOn(source.lock), restore }, this.#player.dialog, this.#say);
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
    return this.#player.simulator.ask({ ask: "lint", link: this.#edited?.source.base, text }, { signal });
  }

  /** @param {string} text of the editor, in which typing has paused */
  async #lint(text) {
    if (!text.replace(/#.*/g, "").trim()) return []; // nothing has been written yet
    const { editor, board } = this;
    const found = await this.#diagnose(text, this.#session.signal).catch(() => undefined); // a Run reports the failure
    if (!found || !editor || editor !== this.editor || text !== editor.state.doc.toString()) return found ?? [];
    const [first] = found;
    if (first && !this.#status.querySelector(".spoken")) {
      const view = first.warning ? warningView : errorView;
      this.#status.replaceChildren(view(this.#describe(first)));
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

  /** Runs the editor's text. Unless it is invalid, it gets a run in the player and a verdict. */
  async #run() {
    const { editor } = this;
    if (!editor || !this.#edited) return;
    const { work, source } = this.#edited;
    const { shown: text, isView } = work;
    const isEarlierAnswer = text === source.earlier; // the only starter that the learner has written
    const isOwn = !isView && (isEarlierAnswer || !work.isStarter(text));
    if (isOwn) saveRun(work.name, text);
    this.#updateRestore();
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
    if (isOwn) saveGrade(work.name, text, {}); // until the check has ended, the grade is empty
    const request = verdictRequest(source.gradedLink, text);
    const onLink = (/** @type {string | undefined} */ link) => {
      if (link) this.#requests.set(link, request);
      if (link && !isView) claimLink(link, text);
      if (!link) this.#played = source.base.includes(",files=") ? (source.edited ?? "") : source.original; // the player stays at the base
    };
    const isEdited = text !== work.shown;
    this.#player.showRun({ base: source.base, text, isRepeated: text === this.#played, isEdited, onLink });
    if (!isEdited && !this.#player.isExercise()) this.#isAtRisk = false; // the run has a history entry of its own
    this.#played = text;
    this.#judge(source.gradedLink, text, true);
  }

  /**
   * Opens the run of a verdict in the player.
   * @param {Verdict} verdict
   * @param {number} step
   */
  #play(verdict, step) {
    const [request] = [...this.#verdicts].find(([, known]) => known === verdict) ?? [];
    if (verdict.showsLesson && verdict.link && request) this.#requests.set(verdict.link, request);
    this.#player.play(verdict, step);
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
    const onProgress = isAsked ? (/** @type {number} */ passed) => board.showProgress(passed) : undefined;
    board.startChecking(text, html("p", { class: "faint" }, this.#say("verify.running")));
    onProgress?.(0);
    /** @type {Verdict} */
    let verdict;
    try {
      verdict = this.#verdicts.get(request) ?? (await this.#player.simulator.ask(JSON.parse(request), { signal, onProgress }));
    } catch (error) {
      if (!signal.aborted) board.stopChecking(isCanceled(error) ? html("p", { class: "faint" }, this.#say("simulator.canceled")) : errorView(error));
      return;
    }
    this.#verdicts.set(request, verdict);
    if (text !== undefined) this.#record(link, text, verdict);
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
   * Stores the grade of a text that the learner has run as their own. A bundled lock or another's answer solves no exercise.
   * @param {string} link
   * @param {string} text
   * @param {Verdict} verdict
   */
  #record(link, text, verdict) {
    const name = this.#edited?.work.name;
    if (!name || !gradeOf(name, text)) return;
    saveGrade(name, text, summarize(verdict));
    const lesson = /^lesson=([^,]*)/.exec(link)?.[1];
    if (verdict.solved && lesson) markCompleted(`solved:${lesson}`);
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

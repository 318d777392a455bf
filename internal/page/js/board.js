// The board shows a run that breaks a lock: a verdict, the code with each client's position, the log and the picture of
// the selected move. Challenges, exercises and checks share it.

import { annotations } from "./annotations.js";
import { button, html } from "./dom.js";
import { ranked, spanOf } from "./focus.js";
import { LivePicture } from "./picture.js";

/** @import { Say } from "./dom.js" */

/**
 * board.Line in Go.
 * @typedef {object} Line
 * @property {{text: string, kind: string}[] | null} spans
 * @property {string} comment
 * @property {string[] | null} clients
 * @property {boolean} [atFault]
 * @property {boolean} [isCause] the cause of the failure names this line
 * @property {boolean} [marked]
 * @property {number} number counts from 1 in the main file, and is 0 for any other line
 * @property {string} [value]
 * @property {string} [remark]
 * @property {boolean} [fresh]
 * @property {string[]} [notes]
 * @property {boolean} [unused]
 * @property {string} [skip]
 * @property {number} [rank] the line's place among those that explain the move, the most important being 0
 */

/**
 * simulator.move in Go.
 * @typedef {object} Move
 * @property {string} client
 * @property {string} text
 * @property {number} [line]
 * @property {boolean} [repeats]
 * @property {boolean} [fault]
 * @property {{move: number, lines?: number[]}[] | null} focus board.Part in Go, the most important first
 * @property {Record<number, string[]>} clients by index in the listing
 * @property {number} marked an index in the listing, or -1
 * @property {string[] | null} holders
 * @property {number} step
 * @property {{client: string, fields: string[]}} [subject] the client whose values the move shows
 * @property {Record<number, Pick<Line, "value" | "remark" | "fresh">>} [values] by index in the listing
 */

/**
 * simulator.boardView in Go.
 * @typedef {{headline: string, cause?: string, listing: Line[], moves: Move[], opening: number, breaking: number, picture: import("./picture.js").Picture}} Run
 */

/**
 * Returns the rows of a read-only listing.
 * @param {Line[]} lines
 */
export function listingRows(lines) {
  return lines.map(line => {
    const { spans, comment, clients, atFault, isCause, marked, number, unused } = line;
    const code = html("code", {}, ...(spans ?? []).map(({ text, kind }) => html("span", { class: kind }, text)), html("i", {}, comment));
    code.append(...annotations(line));
    const classes = [clients ? "current" : "", atFault ? "at-fault" : "", marked ? "marked" : "", unused ? "unused" : ""];
    if (isCause) classes.push("is-cause");
    return html("div", { class: classes.join(" ") }, html("b", {}, clients?.join(" ") ?? ""), html("small", {}, String(number || "")), code);
  });
}

/**
 * Scrolls an element into the middle of its parent, unless it is visible. Unlike scrollIntoView, it never moves the page.
 * @param {Element | null | undefined} element
 */
export function reveal(element) {
  if (!element?.parentElement) return;
  const inner = element.getBoundingClientRect();
  const outer = element.parentElement.getBoundingClientRect();
  if (inner.top >= outer.top && inner.bottom <= outer.bottom) return;
  element.parentElement.scrollTop += inner.top - outer.top - Math.max(0, outer.height - inner.height) / 2;
}

/**
 * Scrolls a list so that it shows as many of its children as fit, preferring the earlier ones of the argument.
 * @param {HTMLElement} list
 * @param {(Element | undefined)[]} children
 */
function revealAll(list, children) {
  const outer = list.getBoundingClientRect();
  const span = spanOf(children.flatMap(child => child?.getBoundingClientRect() ?? []), outer.height);
  if (!span || (span.top >= outer.top && span.bottom <= outer.bottom)) return;
  list.scrollTop += span.top - outer.top - Math.max(0, outer.height - (span.bottom - span.top)) / 2;
}

export class Board {
  verdict = html("div", { class: "verdict", role: "status", tabindex: 0 });

  /** Holds the listing, or an editor in its place. */
  code = html("div", { class: "code" });

  /** The page's own content, next to the log. */
  aside = html("div", { class: "aside" });

  /** The page's own buttons, after those that step. */
  tools = html("span", { class: "tools" });

  /** @type {(lines: Line[]) => void} receives the listing after the selected move; it is empty if there is no run */
  onSelect = () => {};

  /** Called when the user selects a move. */
  onStep = () => {};

  showsValues = true;

  #say;
  #listing;
  #log;
  #holders = html("small", { class: "holders" });
  #fields = html("p", { class: "fields" });
  #announcement = html("p", { class: "spoken", role: "status" });
  #back;
  #forward;
  #picture;

  /** @type {Run | undefined} */
  #run;

  #selected = 0;

  /** @param {Say} say */
  constructor(say) {
    this.#say = say;
    this.#listing = html("div", { class: "listing", tabindex: 0, role: "group", "aria-label": say("board.code") });
    this.#log = html("ol", { class: "log", tabindex: 0, "aria-label": say("board.log") });
    this.#back = button("←", () => this.#step(this.#selected - 1), { "aria-label": say("board.previous"), "aria-keyshortcuts": "ArrowLeft" });
    this.#forward = button("→", () => this.#step(this.#selected + 1), { "aria-label": say("board.next"), "aria-keyshortcuts": "ArrowRight" });
    const picture = html("div", { class: "picture", tabindex: 0, role: "group", "aria-label": say("board.picture") });
    this.#picture = new LivePicture(picture);
    const controls = html("div", { class: "controls" }, this.#back, this.#forward, this.tools);
    const moves = html("div", { class: "moves" }, this.#log, this.#fields, this.#holders, controls, this.#announcement);
    const landmark = { role: "main", "aria-label": say("board.label") }; // the board replaces the page's main element
    this.element = html("section", { class: "board", ...landmark }, this.verdict, this.code, moves, picture, this.aside);
    for (const list of [this.#log, this.#listing]) {
      new ResizeObserver(() => this.#reveal()).observe(list);
    }
  }

  /** The selected move, if the board shows a run. */
  get move() {
    return this.#run?.moves[this.#selected];
  }

  /** Whether the selected move is the one on which the run opens. */
  get isOnOpening() {
    return this.#selected === this.#run?.opening;
  }

  /** @returns {Line[]} the listing after the selected move */
  get lines() {
    const { move } = this;
    if (!this.#run || !move) return [];
    const focus = move.focus?.flatMap(part => part.lines?.[0] ?? []) ?? [];
    return this.#run.listing.map((line, i) => ({
      ...line,
      rank: focus.includes(i) ? focus.indexOf(i) : undefined,
      ...(this.showsValues ? move.values?.[i] : { unused: false, skip: "" }),
      clients: move.clients[i] ?? null,
      marked: i === move.marked,
    }));
  }

  /**
   * Opens a run on its opening move, or on another. The run that is already open keeps its selection.
   * @param {Run | undefined} run
   * @param {number} [first]
   */
  show(run, first) {
    if (run !== this.#run) {
      this.#run = run;
      this.#selected = first ?? run?.opening ?? 0;
      this.#announcement.replaceChildren();
      this.#log.replaceChildren(...(run?.moves ?? []).map((move, i, all) => this.#entry(move, i, Boolean(move.repeats && !all[i - 1]?.repeats))));
    }
    this.element.classList.toggle("has-run", Boolean(run));
    this.#select(this.#selected);
  }

  /** Selects the next move, unless the opening move has been reached. It reports whether it did. */
  advance() {
    if (!this.#run || this.#selected >= this.#run.opening) return false;
    this.#select(this.#selected + 1);
    return true;
  }

  /**
   * Selects an earlier or later move, as far as the run has any.
   * @param {number} moves
   */
  stepBy(moves) {
    this.#step(this.#selected + moves);
  }

  toggleValues() {
    this.showsValues = !this.showsValues;
    this.#showCode();
  }

  /** Puts the read-only listing in the place of the code. */
  showListing() {
    this.code.replaceChildren(this.#listing);
  }

  focus() {
    (this.#run ? this.#log : this.verdict).focus({ preventScroll: true });
  }

  /**
   * Steps through the run, and reports whether a key's action does that.
   * @param {string} action
   */
  perform(action) {
    /** @type {Record<string, number>} */
    const targets = { previous: this.#selected - 1, next: this.#selected + 1, first: 0, last: Infinity };
    if (!this.#run) return false;
    if (!(action in targets)) return this.#picture.perform(action, direction => this.#step(this.#selected + direction));
    this.#step(targets[action]);
    return true;
  }

  /**
   * @param {Move} move
   * @param {number} index
   * @param {boolean} startsCycle
   */
  #entry({ text, line, repeats, fault }, index, startsCycle) {
    const cycle = startsCycle ? html("em", {}, this.#say("board.cycle")) : "";
    const place = line ? html("small", {}, this.#say("board.line", { line })) : "";
    const item = html("li", { class: repeats ? "repeats" : "" }, cycle, html("b", {}, String(index + 1)), html("p", {}, html("span", {}, text), " ", place));
    item.classList.toggle("breaking", index === this.#run?.breaking);
    item.classList.toggle("fault", Boolean(fault));
    item.addEventListener("click", () => this.#step(index));
    return item;
  }

  /**
   * Selects the move that the user asks for, and tells a screen reader.
   * @param {number} index
   */
  #step(index) {
    this.onStep();
    this.#select(index);
    const position = { n: this.#selected + 1, of: this.#log.children.length, move: this.move?.text ?? "" };
    this.#announcement.textContent = `${this.#say("board.selected", position)} ${this.#holders.textContent}`;
  }

  /** @param {number} index */
  #select(index) {
    const last = this.#log.children.length - 1;
    const plays = index >= this.#selected;
    this.#selected = Math.max(0, Math.min(index, last));
    for (const [i, item] of [...this.#log.children].entries()) item.ariaCurrent = i === this.#selected ? "step" : null;
    this.#back.ariaDisabled = String(this.#selected === 0);
    this.#forward.ariaDisabled = String(this.#selected >= last);
    const { move } = this;
    this.#holders.textContent = move?.holders?.length ? this.#say("board.holders", { who: move.holders.join(" ") }) : "";
    if (this.#run && move) this.#picture.show(this.#run.picture, this.#selected, plays);
    this.#showCode();
  }

  #showCode() {
    const { move, lines } = this;
    const subject = this.showsValues ? move?.subject : undefined;
    this.#fields.replaceChildren(...(subject?.fields ?? []).map(text => html("code", {}, text)));
    if (subject?.fields.length) this.#fields.prepend(html("small", {}, this.#say("board.fields", { who: subject.client })));
    this.code.dataset.subject = subject ? this.#say("board.subject", { who: subject.client }) : "";
    this.#listing.replaceChildren(...listingRows(lines));
    this.onSelect(lines);
    this.#reveal();
  }

  #reveal() {
    const { lines } = this;
    revealAll(this.#log, this.move?.focus?.map(part => this.#log.children[part.move]) ?? []);
    revealAll(this.#listing, ranked(lines).map(line => this.#listing.children[lines.indexOf(line)]));
  }
}

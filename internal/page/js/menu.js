// The menu of moves: a dialog beside the picture, and the keys that go to it.

import { byId, html } from "./dom.js";
import { actionOf, showKeyHelp } from "./keys.js";
import { MovePicker } from "./moves.js";

/** @import { Actions, Options, Target } from "./moves.js" */

/**
 * What the menu needs from the player.
 * @typedef {object} Player
 * @property {(...content: Node[]) => void} dialog shows the page's dialog
 * @property {(target?: Target) => Promise<Options>} options lists the moves at the current step
 * @property {(link: string) => Promise<void> | void} open shows a run, or finishes the current one if link is empty
 * @property {() => boolean} awaitsMove reports whether the run waits for the next move at the current step
 * @property {Actions["preview"]} preview
 * @property {Actions["setup"]} setup
 */

/** Reports whether the focused element needs every key. */
const isTyping = () => Boolean(document.activeElement?.matches("input:not([type=range]), dialog select, textarea, #editor"));

/** Reports whether Enter activates the focused element. */
const isOnControl = () => Boolean(document.activeElement?.matches("a[href], button:not([aria-disabled=true]), summary, select"));

export class MoveMenu {
  #dialog = /** @type {HTMLDialogElement} */ (byId("about"));
  #say;
  #player;

  /** @type {MovePicker | undefined} */
  #picker;

  /** @type {string[] | undefined} the keys typed while the simulator works, or undefined if it is idle */
  #typedAhead;

  /**
   * @param {import("./dom.js").Say} say
   * @param {Player} player
   */
  constructor(say, player) {
    this.#say = say;
    this.#player = player;
    addEventListener("keydown", event => this.#onKey(event), true);
    addEventListener("resize", () => this.#place());
    addEventListener("hashchange", () => this.#isOpen && this.#dialog.close()); // its moves belong to the previous run
    this.#dialog.addEventListener("click", event => this.#onClick(event));
  }

  get #isOpen() {
    return this.#dialog.open && Boolean(this.#dialog.querySelector(".picker"));
  }

  /** @param {Target} [target] */
  open(target) {
    const placeholder = html("p", { class: "picker faint" }, this.#say("loading"));
    this.#picker = undefined;
    this.#player.dialog(placeholder);
    this.#place();
    return this.#deferKeys(async () => {
      const options = await this.#player.options(target).catch(error => error);
      if (!this.#dialog.open || !placeholder.isConnected) return; // the user has closed the menu
      if (options instanceof Error) return this.#player.dialog(html("pre", { class: "bad" }, options.message));
      const { preview, setup } = this.#player;
      this.#picker = new MovePicker(options, target, this.#say, { preview, setup, choose: link => this.choose(link) });
      this.#player.dialog(this.#picker.element);
      this.#picker.focus();
    });
  }

  /**
   * Closes the menu and shows a run.
   * @param {string} link empty to finish the current run
   */
  choose(link) {
    this.#dialog.close();
    byId("why").focus({ preventScroll: true }); // so that Enter steps on, whichever button has opened the menu
    return this.#deferKeys(async () => this.#player.open(link));
  }

  /**
   * Returns the notice that ends the last step of a driven run.
   * @param {string} text
   */
  idleView(text) {
    const key = html("kbd", { "aria-hidden": "true" }, "Enter");
    const opener = html("button", { class: "button", "aria-keyshortcuts": "Enter" }, this.#say("moves.choose"), " ", key);
    opener.addEventListener("click", () => this.open());
    const finishKey = html("kbd", { "aria-hidden": "true" }, "G");
    const finish = html("button", { id: "finish", class: "button primary", "aria-keyshortcuts": "End" }, this.#say("finish.offer"), " ", finishKey);
    finish.addEventListener("click", () => this.choose(""));
    return html("div", { id: "rest" }, html("p", { class: "note" }, text), opener, finish);
  }

  /**
   * Holds back the keys that are typed during some work, and then presses them. They are meant for its result.
   * @param {() => Promise<void>} work
   */
  async #deferKeys(work) {
    /** @type {string[]} */
    const keys = [];
    this.#setTypedAhead(keys);
    try {
      await work();
    } finally {
      if (this.#typedAhead === keys) this.#setTypedAhead(undefined);
    }
    for (const key of keys) document.activeElement?.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true }));
  }

  /** @param {string[] | undefined} keys */
  #setTypedAhead(keys) {
    this.#typedAhead = keys;
    document.body.classList.toggle("deferring-keys", Boolean(keys));
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const isCovered = document.querySelector("dialog[open]:not(#about)"); // by the help
    if (event.ctrlKey || event.altKey || event.metaKey || isTyping() || isCovered || !this.#press(event)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  }

  /**
   * Reports whether the menu has taken a key.
   * @param {KeyboardEvent} event
   */
  #press({ key, repeat }) {
    const isArrow = key.startsWith("Arrow");
    const isMenuKey = key.length === 1 || key === "Enter" || isArrow;
    if (key === "Escape" && this.#typedAhead) {
      this.#typedAhead.length = 0;
      this.#setTypedAhead(undefined);
    }
    if (!isMenuKey || document.activeElement?.closest("#busy")) return false;
    if (this.#typedAhead) {
      if (!repeat) this.#typedAhead.push(key);
      return true;
    }
    if (this.#isOpen) return (repeat && !isArrow) || this.#pressInMenu(key); // a held key makes no move
    if (key !== "Enter" || this.#dialog.open || !this.#player.awaitsMove() || isOnControl()) return false;
    if (!repeat) this.open();
    return true;
  }

  /** @param {string} key */
  #pressInMenu(key) {
    const action = actionOf("page-moves", key);
    if (action === "leave") this.#dialog.close();
    else if (action === "help") showKeyHelp("page-moves");
    else return Boolean(this.#picker?.press(key));
    return true;
  }

  /**
   * Closes the menu after a click outside it. The picture and the controls are in view, so they still take the click.
   * @param {MouseEvent} event
   */
  #onClick({ target, clientX: x, clientY: y }) {
    const { left, right, top, bottom } = this.#dialog.getBoundingClientRect();
    const isInside = x >= left && x <= right && y >= top && y <= bottom;
    if (!this.#isOpen || target !== this.#dialog || isInside) return;
    this.#dialog.close();
    document.elementFromPoint(x, y)?.closest("#topology *, #go button")?.dispatchEvent(new MouseEvent("click", { bubbles: true }));
  }

  /** Tells the style sheet where the picture and the controls are, so that the menu leaves them uncovered. */
  #place() {
    if (!this.#isOpen) return;
    const { top, bottom } = byId(document.body.matches(".sequence") ? "lanes" : "topology").getBoundingClientRect();
    this.#dialog.style.setProperty("--picture-top", `${top}px`);
    this.#dialog.style.setProperty("--picture-bottom", `${bottom}px`);
    this.#dialog.style.setProperty("--controls-height", `${Math.max(0, innerHeight - byId("go").getBoundingClientRect().top)}px`);
  }
}

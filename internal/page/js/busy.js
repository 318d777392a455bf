// The notice that the user is waiting for the simulator, with a button that cancels the wait.

import { button, html } from "./dom.js";

/** A shorter wait, in milliseconds, shows no notice, so that the page does not flicker. */
const delay = 800;

export class BusyNotice {
  #status = html("span", {});
  #element;
  #say;

  /** @type {number | undefined} when the wait began */
  #since;

  /**
   * @param {import("./dom.js").Say} say
   * @param {() => void} cancel
   */
  constructor(say, cancel) {
    this.#say = say;
    const cancelButton = button(say("simulator.cancel"), cancel, { "aria-keyshortcuts": "Escape" });
    this.#element = html("div", { id: "busy" }, html("label", {}, html("progress", {}), this.#status), cancelButton);
    addEventListener("keydown", event => {
      const closesDialog = this.#element.parentElement !== document.body; // which cancels its own request
      if (event.key !== "Escape" || closesDialog) return;
      event.preventDefault();
      event.stopPropagation();
      cancel();
    }, true);
  }

  /**
   * Notes that the user is still waiting.
   * @param {string} [progress] replaces the elapsed time
   */
  show(progress) {
    this.#since ??= performance.now();
    const elapsed = performance.now() - this.#since;
    if (elapsed < delay) return;
    const text = progress ?? this.#say("simulator.busy", { seconds: Math.round(elapsed / 1000) });
    if (this.#status.textContent !== text) this.#status.textContent = text; // the same text would be laid out and painted again
    const parent = document.querySelector("dialog[open]") ?? document.body; // a dialog disables all that is outside it
    if (this.#element.parentElement !== parent) parent.append(this.#element);
  }

  hide() {
    this.#since = undefined;
    this.#element.remove();
  }
}

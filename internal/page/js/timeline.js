// The signs below the slider, which mark a run's key steps.

import { html } from "./dom.js";

/** @typedef {{step: number, sign: string, element: HTMLElement}} Mark */

const violation = "!";

/** Where signs would overlap, the earliest of this list is shown. */
const precedence = [violation, "✗", "?", "◷", "✓", "●"];

/** @param {Mark} mark */
const rank = ({ sign }) => (precedence.includes(sign) ? precedence.indexOf(sign) : precedence.length);

export class Timeline {
  #element;

  /** @type {Mark[]} in order of precedence */
  #marks = [];

  #steps = 1;
  #place = 0;

  /** The width of a sign, as a fraction of the timeline's. */
  #signWidth = 0;

  /** @param {HTMLElement} element */
  constructor(element) {
    this.#element = element;
    new ResizeObserver(() => {
      this.#signWidth = parseFloat(getComputedStyle(element).fontSize) / Math.max(1, element.clientWidth);
      this.#update();
    }).observe(element);
  }

  /** @param {(string | [string, string] | undefined)[]} signs of each step, alone or with a role */
  setSigns(signs) {
    this.#steps = signs.length;
    const marks = signs.flatMap((part, step) => {
      if (!part) return [];
      const [sign, role = ""] = [part].flat();
      const element = html("span", { class: role }, sign);
      element.style.left = `${(100 * step) / signs.length}%`;
      return [{ step, sign, element }];
    });
    this.#element.replaceChildren(...marks.map(mark => mark.element));
    this.#marks = marks.sort((a, b) => rank(a) - rank(b));
  }

  /** @param {number} place the step that the page shows */
  seek(place) {
    this.#place = place;
    this.#update();
  }

  #update() {
    /** @type {number[]} */
    const shown = [];
    for (const { step, sign, element } of this.#marks) {
      const givesAway = sign === violation && step > this.#place; // the reader may be about to say whether the lock breaks
      const overlaps = shown.some(other => Math.abs(step - other) / this.#steps < this.#signWidth);
      element.hidden = givesAway || overlaps;
      if (!element.hidden) shown.push(step);
    }
  }
}

// The topology of a run that the simulator has drawn: a single frame of a run in progress, or one for each move of a board.

import { Topology } from "./topology.js";

/** @type {Record<string, 1 | -1 | undefined>} the directions of the actions that step by one message */
const directions = { "next-message": 1, "previous-message": -1 };

/** @import { Film } from "./topology.js" */

/**
 * picture.Picture in Go.
 * @typedef {{wide: Film, narrow: Film}} Picture
 */

/** The width in CSS pixels below which the narrow layout is easier to read. */
const narrowBelow = 440;

export class LivePicture {
  #topology = new Topology();
  #host;

  /** @type {Picture | undefined} */
  #picture;

  #frame = 0;

  /** @type {Film | undefined} the layout that is shown */
  #source;

  /** @type {Film} the source, sharing its unchanged shapes with the previous one so that they are not rebuilt */
  #film = { width: 0, height: 0, shapes: [], frames: [] };

  /** @param {HTMLElement} host */
  constructor(host) {
    this.#host = host;
    new ResizeObserver(() => requestAnimationFrame(() => {
      if (this.#picture && this.#layout(this.#picture) !== this.#source) this.show(this.#picture, this.#frame, false);
    })).observe(host);
  }

  /** @param {Picture} picture */
  #layout(picture) {
    return this.#host.offsetWidth < narrowBelow ? picture.narrow : picture.wide;
  }

  /**
   * @param {Picture} picture
   * @param {number} frame
   * @param {boolean} plays whether to play the messages that lead to the frame
   */
  show(picture, frame, plays) {
    if (!this.#picture) this.#host.append(this.#topology.element);
    this.#picture = picture;
    this.#frame = frame;
    const next = this.#layout(picture);
    if (next !== this.#source) {
      const shown = new Map(this.#film.shapes.map(shape => [JSON.stringify(shape), shape]));
      this.#source = next;
      this.#film = { ...next, shapes: next.shapes.map(shape => shown.get(JSON.stringify(shape)) ?? shape) };
    }
    return this.#topology.show(this.#film, frame, 1, plays);
  }

  /**
   * Steps by one message if that is a key's action, and reports whether it is.
   * @param {string} action
   * @param {(direction: number) => void} leave shows the neighboring frame
   */
  perform(action, leave = () => {}) {
    const direction = directions[action];
    if (direction) this.#topology.step(direction, () => leave(direction));
    return Boolean(direction);
  }
}

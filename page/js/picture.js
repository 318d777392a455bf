// The topology of a run in progress, which the simulator sends one frame at a time.

import { Topology } from "./topology.js";

/** @import { Film } from "./topology.js" */

/**
 * simulator.picture in Go.
 * @typedef {{wide: Film, narrow: Film}} Picture
 */

/** The width in CSS pixels below which the narrow layout is easier to read. */
const narrowBelow = 440;

export class LivePicture {
  #topology = new Topology();
  #host;

  /** @type {Picture | undefined} */
  #picture;

  /** @type {Film} updated in place, because Topology animates only the changes within one film */
  #film = { width: 0, height: 0, shapes: [], frames: [] };

  /** @param {HTMLElement} host */
  constructor(host) {
    this.#host = host;
    new ResizeObserver(() => requestAnimationFrame(() => this.#picture && this.show(this.#picture))).observe(host);
  }

  /** @param {Picture} picture */
  show(picture) {
    if (!this.#picture) this.#host.append(this.#topology.element);
    this.#picture = picture;
    const next = this.#host.offsetWidth < narrowBelow ? picture.narrow : picture.wide;
    const shown = new Map(this.#film.shapes.map(shape => [JSON.stringify(shape), shape]));
    Object.assign(this.#film, next, { shapes: next.shapes.map(shape => shown.get(JSON.stringify(shape)) ?? shape) });
    this.#topology.show(this.#film, 0);
  }
}

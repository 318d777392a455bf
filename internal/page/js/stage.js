// The main area of a lesson page, which shows either the topology or the sequence diagram.

import { byId } from "./dom.js";
import { Topology } from "./topology.js";

/** @import { Film } from "./topology.js" */

/** The width in CSS pixels below which the narrow layout is easier to read. */
const narrowBelow = 560;

export class Stage {
  #topology = new Topology();
  #host = byId("topology");
  #width = this.#host.clientWidth; // cached, because reading it forces a layout
  #wantsSequence = false;
  #redraw = () => {};

  /** @param {() => void} onDraw is called whenever the topology has been drawn */
  constructor(onDraw) {
    this.#topology.onDraw = onDraw;
    this.#host.append(this.#topology.element);
    new ResizeObserver(() => {
      const wasNarrow = this.#width < narrowBelow;
      this.#width = this.#host.clientWidth;
      if (wasNarrow !== this.#width < narrowBelow) this.#redraw();
    }).observe(this.#host);
  }

  /** Whether the user has selected the sequence diagram. */
  get showsSequence() {
    return this.#wantsSequence;
  }

  /** Selects the other view for the next call of show. */
  toggle() {
    this.#wantsSequence = !this.#wantsSequence;
  }

  /**
   * Shows a step, and reports whether the caller must draw the sequence diagram instead.
   * @param {{wide: Film, narrow: Film} | undefined} films absent if the run is too long
   * @param {number} step
   * @param {number} speed
   */
  show(films, step, speed) {
    const sequence = this.#wantsSequence || !films;
    document.body.classList.toggle("sequence", sequence);
    byId("view").ariaPressed = String(sequence);
    byId("view").hidden = !films;
    this.#redraw = () => {
      if (!sequence) this.#topology.show(this.#width < narrowBelow ? films.narrow : films.wide, step, speed);
    };
    this.#redraw();
    return sequence;
  }

  /** The event before which the topology stands, or undefined if the stage shows the end of the step. */
  get event() {
    return document.body.matches(".sequence") ? undefined : this.#topology.event;
  }

  /** The milliseconds in which the step's messages play at normal speed. */
  get duration() {
    return this.#topology.duration;
  }

  /**
   * Moves by one message, or by one step in the sequence diagram, which shows them all.
   * @param {1 | -1} direction
   * @param {() => void} leave moves by one step
   * @returns the position among the step's messages, if it has any
   */
  stepMessage(direction, leave) {
    if (document.body.matches(".sequence")) return leave();
    this.#topology.step(direction, leave);
    return this.#topology.position;
  }

  /**
   * Makes clients, servers and links clickable.
   * @param {(target: import("./moves.js").Target) => void} pick
   */
  onPick(pick) {
    this.#host.classList.add("pickable");
    this.#host.addEventListener("click", ({ target }) => {
      const shape = target instanceof Element && target.closest("[data-node], [data-link]");
      if (!(shape instanceof SVGElement)) return;
      const { node, link } = shape.dataset;
      pick({ node: node ?? link, link: link !== undefined });
    });
  }
}

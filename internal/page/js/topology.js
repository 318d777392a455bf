// Displays the pictures that Go lays out in internal/presentation/scene/svg, and plays the messages that lead to each.

import { reducedMotion, svg } from "./dom.js";
import { fly } from "./flight.js";

/**
 * svg.Element, svg.Beat, svg.Frame and svg.Film in Go. The content of a shape is text or more shapes.
 * @typedef {[tag: string, attributes: import("./dom.js").Attributes, ...content: unknown[]]} Shape
 * @typedef {{flight: number, still: number, event?: number}} Beat
 * @typedef {{shapes: number[], text: string, stills?: number[][], waves?: Beat[], each?: Beat[], spoilers?: [string, string][]}} Frame
 * @typedef {{width: number, height: number, shapes: Shape[], frames: Frame[]}} Film
 */

const waveMilliseconds = 1000;
const changeMilliseconds = 400;

/** With more shapes than this, one animation per shape would delay the frame. */
const crowdShapes = 80;

/** @type {(shape: Shape) => SVGElement} */
const build = ([tag, attributes, ...content]) =>
  svg(tag, attributes, ...content.map(item => (typeof item === "string" ? item : build(/** @type {Shape} */ (item)))));

/**
 * Animates a shape's arrival, or its timer's change since the previous picture.
 * @param {SVGElement} element
 * @param {SVGElement | undefined} previous
 */
function animateChange(element, previous) {
  if (!previous) {
    element.animate({ opacity: [0, 1] }, changeMilliseconds);
    return;
  }
  const width = [previous, element].map(shape => shape.querySelector(".timer")?.getAttribute("width"));
  if (width[0] && width[0] !== width[1]) {
    element.querySelector(".timer")?.animate({ width: width.map(units => `${units}px`) }, 3 * changeMilliseconds);
  }
}

export class Topology {
  #flights = svg("g", { class: "flights" });

  element = svg("svg", { class: "scene", role: "img" }, this.#flights);

  /** @type {Map<string | number, {shape: Shape, element: SVGElement}>} the visible shapes, by key */
  #shown = new Map();

  /** @type {Film} */
  #film = { width: 0, height: 0, shapes: [], frames: [] };

  #index = -1;

  /** The message that the user has stepped to, or -1 if the picture shows the whole step. */
  #message = -1;

  /** @type {Animation | undefined} runs while messages travel */
  #clock;

  /** @type {number | undefined} the event before which the picture stands; undefined at the end of a step */
  event;

  /** Is called whenever the picture has been drawn, so that the page can show the same moment beside it. */
  onDraw = () => {};

  get #frame() {
    return this.#film.frames[this.#index];
  }

  get #messages() {
    return this.#frame?.each ?? this.#frame?.waves ?? [];
  }

  /** The number of the message that the user has stepped to, and that of all messages of the step. */
  get position() {
    return this.#message < 0 ? undefined : { n: this.#message + 1, of: this.#messages.length };
  }

  /** The milliseconds in which the messages of the step play at normal speed. */
  get duration() {
    return waveMilliseconds * (this.#frame?.waves?.length ?? 0);
  }

  /**
   * Shows a frame. The promise is settled when its messages have played, or something else is shown.
   * @param {Film} film
   * @param {number} index
   * @param {number} speed
   * @param {boolean} plays whether to play the messages; by default, only when moving on to the next frame
   */
  async show(film, index, speed = 1, plays = index === this.#index + 1 && (film === this.#film || index === 0)) {
    this.#describe(film.frames[index]); // even the same frame, because its question may have been answered
    if (film === this.#film && index === this.#index && this.#message < 0) return;
    this.#stop();
    this.#film = film;
    this.#index = index;
    const { waves = [] } = this.#frame;
    this.element.setAttribute("viewBox", `0 0 ${film.width} ${film.height}`);
    this.element.style.setProperty("--film-height", `${film.height}px`);
    const moves = plays && !reducedMotion();
    for (const wave of moves ? waves : []) {
      if (!(await this.#play(wave, waveMilliseconds / speed))) return;
    }
    this.#draw(undefined, [], moves);
  }

  /**
   * Gives the picture its accessible text. While a question is open or ahead, that omits what the style sheet hides.
   * @param {Frame} frame
   */
  #describe({ text, spoilers = [] }) {
    const hidden = this.element.closest(".asking") ? spoilers : [];
    const label = hidden.reduce((rest, [spoiler, replacement]) => rest.replace(spoiler, () => replacement), text);
    this.element.ariaLabel = label.replace("  ", " ").trim();
  }

  /** Skips to the end of the step. */
  finish() {
    this.#stop();
    if (this.#frame) this.#draw(undefined, [], false);
  }

  /**
   * Moves to the next or the previous message.
   * @param {1 | -1} direction
   * @param {() => void} leave shows the neighboring frame, if the step has no more messages in that direction
   */
  async step(direction, leave) {
    let to = this.#message < 0 ? this.#messages.length + Math.min(direction, 0) : this.#message + direction;
    if (!this.#messages[to]) {
      const index = this.#index;
      leave();
      to = direction > 0 ? 0 : this.#messages.length - 1;
      if (index === this.#index || !this.#messages[to]) return;
    }
    this.#stop();
    this.#message = to;
    const beat = this.#messages[to];
    if (direction > 0 && !reducedMotion() && !(await this.#play(beat, waveMilliseconds))) return;
    this.#draw(this.#messages[to + 1], [this.#flight(beat, 0)], false);
  }

  #stop() {
    this.#clock?.cancel();
    this.#message = -1;
  }

  /**
   * @param {Beat} beat
   * @param {number} duration
   */
  #flight(beat, duration) {
    return fly(build(this.#film.shapes[beat.flight]), duration);
  }

  /**
   * Lets the messages of a beat travel, and reports whether they arrived without being interrupted.
   * @param {Beat} beat
   * @param {number} duration
   */
  async #play(beat, duration) {
    this.#draw(beat, [this.#flight(beat, duration)], true);
    const clock = (this.#clock = this.#flights.animate(null, duration));
    await clock.finished.catch(() => {});
    return clock === this.#clock && clock.playState === "finished";
  }

  /**
   * Draws the still of a beat, or else the end of the step. It rebuilds only the shapes that differ from the visible ones.
   * @param {Beat | undefined} beat
   * @param {SVGElement[]} flights
   * @param {boolean} animated
   */
  #draw(beat, flights, animated) {
    const still = this.#frame.stills?.[beat?.still ?? -1];
    const indexes = still ?? this.#frame.shapes;
    const shapes = new Set(indexes.map(i => this.#film.shapes[i]));
    const before = this.#shown;
    this.#shown = new Map();
    for (const { shape, element } of before.values()) {
      if (!shapes.has(shape)) element.remove();
    }
    let position = this.element.firstChild;
    for (const shape of shapes) {
      const key = shape[1]["data-key"];
      const previous = before.get(key);
      const element = previous?.shape === shape ? previous.element : build(shape);
      if (element === position) position = element.nextSibling;
      else this.element.insertBefore(element, position);
      if (animated && before.size > 0 && shapes.size <= crowdShapes && element !== previous?.element) animateChange(element, previous?.element);
      this.#shown.set(key, { shape, element });
    }
    this.#flights.replaceChildren(...flights);
    this.element.classList.toggle("in-motion", flights.length > 0);
    this.event = still ? (beat?.event ?? 0) : undefined;
    this.onDraw();
  }
}

/**
 * Returns the picture of a film that has one frame.
 * @param {Film} film
 */
export function stillView(film) {
  const view = new Topology();
  view.show(film, 0, 1, false);
  return view.element;
}

/** @import { Say } from "./dom.js" */

/** Advances through steps on a timer, controlled by a play/pause button. */
export class Playback {
  playing = false;
  speed = 1;
  #timer = 0;
  #button;
  #say;
  #steps;

  /**
   * @param {HTMLElement} button
   * @param {Say} say
   * @param {object} steps
   * @param {() => boolean} steps.advance shows the next step and reports whether playback should continue
   * @param {() => number} steps.duration milliseconds to show the current step at normal speed
   */
  constructor(button, say, steps) {
    this.#button = button;
    this.#say = say;
    this.#steps = steps;
    button.addEventListener("click", () => this.toggle());
  }

  toggle() {
    this.setPlaying(!this.playing && this.#steps.advance());
  }

  /** @param {number} speed */
  setSpeed(speed) {
    this.speed = speed;
    this.setPlaying(this.playing);
  }

  /** @param {boolean} playing */
  setPlaying(playing) {
    clearTimeout(this.#timer);
    this.playing = playing;
    this.#button.textContent = playing ? this.#say("pause") : this.#say("play");
    if (playing) {
      this.#timer = window.setTimeout(() => this.setPlaying(this.#steps.advance()), this.#steps.duration() / this.speed);
    }
  }
}

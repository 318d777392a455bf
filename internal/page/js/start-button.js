// The button that leads to an item's first action, where a small window has no room for that on its first screen.

import { button, html } from "./dom.js";
import { guardNewScreen } from "./double-tap.js";
import { bringIntoView, isCompact } from "./window.js";

/**
 * The control with which each kind of item starts. A lesson scrolls to its controls by itself.
 * @type {Record<string, string | undefined>}
 */
const firstControls = { break: "#choices", type: "#line", compare: "#phases", fix: "#editor", write: "#editor" };

/** How much of a control must be in the window for a finger to find it, in CSS pixels. */
const leastShown = 44;

/** @param {Element} control */
const isBelowFirstScreen = control => scrollY + control.getBoundingClientRect().top + leastShown > innerHeight;

/**
 * Returns a button that is visible whenever an item needs it. Without it, Skip would be the only button in view.
 * @param {string} kind a value of course.Kind in Go
 * @param {string} label
 */
export function startButton(kind, label) {
  const selector = firstControls[kind];
  const findControl = () => (selector ? document.querySelector(selector) : null); // an exercise adds its editor later

  function showControl() {
    const control = findControl();
    if (control) bringIntoView(control, control.parentElement ?? control);
    guardNewScreen();
  }

  const start = button(label, showControl, { class: "start primary", hidden: "" });
  start.append(html("span", { "aria-hidden": "true" }, " ↓"));

  function update() {
    const control = findControl();
    start.hidden = !(control && isCompact() && isBelowFirstScreen(control));
  }

  new ResizeObserver(() => requestAnimationFrame(update)).observe(document.body); // an observer must not resize its element
  addEventListener("resize", update);
  return start;
}

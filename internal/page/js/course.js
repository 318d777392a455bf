// The bar on the page of a course item: its place in the course, its introduction, and the button that leads on.

import { button, html } from "./dom.js";
import "./double-tap.js";
import "./enter.js";
import { keepLanguage } from "./language.js";
import { canKeep, globals } from "./local.js";
import { addressedName, cleanAddress } from "./pasted.js";
import { prefetch } from "./prefetch.js";
import { isCompleted, onProgress, savePlace, savePosition, savedPlace, savedPosition } from "./progress.js";
import { filesFrom, following, resume, simulatorFiles, startLabel } from "./route.js";
import { startButton } from "./start-button.js";
import { isCompact } from "./window.js";

cleanAddress();
addEventListener("popstate", cleanAddress); // a new fragment does not load the page again

/** The bars that internal/page/course.html has rendered. A lesson that is watched and then fixed has two. */
const bars = [...document.querySelectorAll(".course")].filter(bar => bar instanceof HTMLElement);

/**
 * Hides the parts of the page that later items introduce. A button shows the panes all the same.
 * @param {string[]} features values of course.Feature in Go
 */
function hideFeatures(features) {
  document.body.classList.add(...features.map(feature => `hide-${feature}`));
  const toggle = document.getElementById("state");
  if (!toggle || !features.includes("panes")) return;
  toggle.hidden = false;
  toggle.addEventListener("click", () => (toggle.ariaPressed = String(!document.body.classList.toggle("hide-panes"))));
}

/**
 * Reports whether an address carries a lock. The course does not resume there, because work.js has the learner's latest code.
 * @param {string} fragment
 */
const hasCode = fragment => /files(=|%3D)/i.test(fragment);

class Item {
  #bar;
  #started = false;

  /** Whether the learner has finished the item before, and gone on from it. */
  #repeating;

  /** @param {HTMLElement} bar */
  constructor(bar) {
    this.#bar = bar;
    this.id = bar.dataset.stop ?? "";
    this.kind = bar.dataset.kind;
    this.key = bar.dataset.key ?? "";
    this.#repeating = this.finished && !savedPlace(this.id);

    /** Whether the item has the page to itself. The comparison is only a screen of the index. */
    this.guided = bar.dataset.query === location.search;

    const title = bar.querySelector("summary b");

    /** The item's name in its chapter. It heads the page, unless the page is the index. */
    this.heading = this.guided ? title?.textContent : undefined;
    if (this.heading) {
      document.querySelector("h1")?.replaceChildren(this.heading);
      document.title = this.heading;
      title?.remove();
    }

    if (this.guided) hideFeatures(bar.dataset.hides?.match(/\w+/g) ?? []);

    bar.prepend(startButton(this.kind ?? "", startLabel));

    this.button = /** @type {HTMLAnchorElement} */ (bar.querySelector(".onward"));
    if (this.guided) savePosition(this.id);
    const place = savedPlace(this.id) ?? "";
    if (this.guided && !this.finished && place.length > 1 && !hasCode(place) && !location.hash) history.replaceState(null, "", place);
    this.remember(location.hash);
    this.button.addEventListener("click", () => {
      savePosition(this.#next.id);
      if (this.finished) savePlace(this.id, "");
    });
    onProgress(() => {
      this.button.href = this.#next.url;
      if (!this.finished || this.button.matches(".primary")) return;
      this.button.replaceChildren(bar.querySelector("template")?.content ?? "");
      this.button.classList.add("primary");
      this.button.ariaKeyShortcuts = "Enter";
    });
  }

  get finished() {
    return isCompleted(this.key);
  }

  /**
   * What follows in the course. As in the terminal, a learner who has just finished the item passes the finished items
   * after it; one who skips or repeats it does not.
   */
  get #next() {
    return following(this.id, this.finished && !this.#repeating);
  }

  /**
   * Notes where the course resumes within the item.
   * @param {string} fragment
   */
  remember(fragment) {
    if (this.guided && !this.#repeating && !hasCode(fragment)) savePlace(this.id, fragment || "#");
  }

  /**
   * Returns the definitions that belong to a step of the item's lesson.
   * @param {number} step counting from 1
   */
  definitions(step) {
    const terms = [...this.#bar.querySelectorAll(`.terms > [data-step="${step}"]`)];
    return terms.length > 0 ? html("dl", { class: "terms" }, ...terms.map(term => term.cloneNode(true))) : "";
  }

  /** Returns another button that leads on, for a place where the learner is looking. */
  onwardButton() {
    return button(this.button.firstChild?.textContent?.trim() ?? "", () => this.button.click(), { class: "continue" });
  }

  /** Folds the introduction on a small screen. Pages call it once the learner has started. */
  makeRoom() {
    if (this.#started) return; // the learner may have opened it again
    this.#started = true;
    if (isCompact()) this.fold();
  }

  /** Folds the introduction, as a board needs on any screen. */
  fold() {
    this.#bar.querySelector("details")?.removeAttribute("open");
    this.#bar.querySelector(".start")?.remove();
  }
}

/**
 * Shows the comparison's bar only in a history entry that the course has led to. The front links to the same address.
 * @param {HTMLElement} comparisonBar
 */
function showIfReached(comparisonBar) {
  const { stop, query: fragment } = comparisonBar.dataset;
  const isAtPosition = savedPosition() === stop || resume().id === stop;
  if (`#${addressedName()}` === fragment && isAtPosition) history.replaceState({ isInCourse: true }, "");
  comparisonBar.hidden = !history.state?.isInCourse;
}

// Only the course may move the course's position, so a page that the library or a shared link has opened keeps no bar.
const bar = bars.find(({ dataset }) => dataset.query === location.search || dataset.kind === "compare");
for (const other of bars) {
  if (other === bar) other.hidden = false;
  else other.remove();
}
if (bar?.dataset.kind === "compare") {
  showIfReached(bar);
  addEventListener("hashchange", () => showIfReached(bar));
}

/** The item that the page presents, if the course has led to it. */
export const courseItem = bar && new Item(bar);

if (courseItem) prefetch(filesFrom(following(courseItem.id, false).id));
// The other kinds load the simulator for themselves. The index has the comparison.
if (["watch", "compare"].includes((bar ?? bars[0])?.dataset.kind ?? "")) prefetch(simulatorFiles);

const unsaved = document.getElementById("unsaved");
if (unsaved) {
  document.querySelector("header")?.after(unsaved);
  unsaved.hidden = canKeep();
  addEventListener("storage", () => (unsaved.hidden &&= !globals.lockstepDisk?.failed)); // the storage can fill up later
}

keepLanguage();

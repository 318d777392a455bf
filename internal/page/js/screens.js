// The index's screens: the front with the chapters, each chapter's opening and ending, the comparison and the library.

import { byId, html } from "./dom.js";
import { guardNewScreen } from "./double-tap.js";
import { chooseCommands, offerOwnLock } from "./ending.js";
import { addressedName } from "./pasted.js";
import { prefetch } from "./prefetch.js";
import { isCompleted, markCompleted, onProgress, releasedPosition, savePosition, savedPosition } from "./progress.js";
import { filesFrom, following, hasNewItems, missed, resume } from "./route.js";

/** @type {(selector: string, parent?: ParentNode) => HTMLElement[]} */
const select = (selector, parent = document) => [...parent.querySelectorAll(selector)].filter(e => e instanceof HTMLElement);

/** The links to the items of the course, in order. */
const items = select("a[data-stop]");

/** @param {HTMLElement} item */
const isFinished = item => isCompleted(item.dataset.key ?? "");

/** @param {HTMLElement} link */
const addressOf = link => link.getAttribute("href") ?? "";

/**
 * Returns the address of a stop as seen from the index, which may be open under the name of its directory.
 * @param {import("./route.js").Stop} stop
 */
const fromIndex = ({ id, url }) => (url.endsWith(`#${id}`) ? `#${id}` : url);

/**
 * Lists the unfinished items on a closing screen.
 * @param {HTMLElement} screen
 * @param {HTMLElement[]} covered the items that the screen closes
 */
function showSkipped(screen, covered) {
  const skipped = covered.filter(item => !isFinished(item));
  select(".skipped", screen)[0].hidden = skipped.length === 0;
  select(".skipped ul", screen)[0].replaceChildren(...skipped.map(item => html("li", {}, item.cloneNode(true))));
  for (const heading of select("[data-skipped]", screen)) {
    heading.textContent = heading.dataset[skipped.length < covered.length ? "finished" : "skipped"] ?? "";
  }
}

/** Tells a learner whose progress is from an earlier version of the course what they have not seen. */
function showCourseChanges() {
  const ids = hasNewItems() ? [] : missed();
  const isAtEnd = savedPosition() === "end";
  byId("added").hidden = !hasNewItems();
  byId("repairs").hidden = ids.length === 0 || !isAtEnd;
  byId("missed").hidden = ids.length === 0 || isAtEnd;
  for (const link of select("[data-missed]")) link.hidden = !ids.includes(link.dataset.missed ?? "");
}

function showProgress() {
  const next = resume();
  prefetch(filesFrom(select(".screen.open")[0]?.dataset.stop ?? next.id));
  const start = byId("start");
  start.setAttribute("href", fromIndex(next));
  const [label] = select("[data-started]", start);
  if (savedPosition() || releasedPosition() || items.some(isFinished)) label.textContent = label.dataset.started ?? "";
  showCourseChanges();
  for (const item of items) select(".completed", item)[0].hidden = !isFinished(item);
  for (const link of select("#map a")) {
    const chapter = byId(addressOf(link).slice(1));
    const own = items.filter(item => chapter.contains(item));
    const done = own.filter(isFinished).length;
    link.classList.toggle("done", done === own.length);
    link.ariaCurrent = chapter.id === next.id || own.some(item => item.dataset.stop === next.id) ? "step" : null;
    select("small", link)[0].textContent = `${done}/${own.length}`;
    select("progress", link)[0].setAttribute("value", String(done));
    select(".onward", chapter)[0].setAttribute("href", fromIndex(following(chapter.id, true)));
    const learned = byId(chapter.id.replace("chapter", "learned"));
    select(".onward", learned)[0].setAttribute("href", fromIndex(following(learned.id, false)));
    showSkipped(learned, own);
    select(`#end [data-chapter="${chapter.id}"]`)[0].classList.toggle("done", done === own.length);
  }
  showSkipped(byId("end"), items);
  offerOwnLock();
}

/** Makes the links to the other languages lead to the current fragment. */
export function updateTranslationLinks() {
  for (const a of document.querySelectorAll("a")) {
    if (a.hreflang) a.hash = location.hash;
  }
}

/** Returns the screen that the address names or points into. Released addresses name parts of the library and the comparison. */
export function addressedScreen() {
  const target = document.getElementById(addressedName());
  const isCompared = target?.closest("#controls, #chart");
  return isCompared ? byId("compare") : target?.closest(".screen");
}

/** Opens the screen of the address. */
function showScreen() {
  const target = document.getElementById(addressedName());
  const screen = addressedScreen();
  for (const other of select(".screen")) other.classList.toggle("open", other === screen);
  updateTranslationLinks();
  if (!(screen instanceof HTMLElement)) return;
  if (screen === target) scrollTo(0, 0);
  else target?.scrollIntoView();
  screen.focus({ preventScroll: true }); // takes Enter from the link that has led here
  const { stop, key } = screen.dataset;
  if (!stop || !key) return;
  if (!screen.matches(".chapter")) savePosition(stop); // looking into a chapter does not move the learner there
  markCompleted(key);
}

/**
 * Opens a chapter of the front or, in a chapter, selects an item.
 * @param {number} number counts from 1
 */
export function chooseRow(number) {
  const [open] = select(".screen.open");
  if (open) select("a[data-stop]", open)[number - 1]?.focus();
  else select("#map a")[number - 1]?.click();
}

/**
 * Returns the ID of the stop to which a link of a screen leads: an item, or what follows the opening of a chapter.
 * @param {HTMLElement} link
 */
const destinationOf = link => link.dataset.stop ?? following(link.closest(".chapter")?.id ?? "", true).id;

/** Shows the screens and the progress, and keeps them up to date. */
export function startScreens() {
  addEventListener("click", ({ target }) => {
    const link = target instanceof Element && target.closest(".chapter a, .skipped a");
    if (link instanceof HTMLElement) savePosition(destinationOf(link));
  });
  addEventListener("hashchange", guardNewScreen);
  addEventListener("hashchange", showScreen);
  addEventListener("hashchange", showProgress);
  chooseCommands();
  onProgress(showProgress);
  showScreen();
}

// The index page: the course, the herd lock beside the queue lock, and the library with its search.

import { chart } from "./chart.js";
import { courseItem } from "./course.js";
import { button, byId, formatter, html, reducedMotion } from "./dom.js";
import { pressContinue } from "./enter.js";
import { actionOf, leavePage, showKeyHelp } from "./keys.js";
import { Playback } from "./playback.js";
import { addSeenStep, choosePath, isCompleted, markCompleted, onProgress, seenSteps } from "./progress.js";
import { addressedScreen, chooseRow, startScreens, updateTranslationLinks } from "./screens.js";
import { closest, search } from "./search.js";
import { Topology } from "./topology.js";

/**
 * page.showcase in Go.
 * @type {{
 *   sizes: number[],
 *   locks: {name: string, page: string, title: string, messages: number[], requests: number[],
 *     films: import("./topology.js").Film[], bars: import("./topology.js").Film[], narration: string[][],
 *     conclusions: (string | [text: string, role: string])[][]}[],
 *   ratios: string[],
 *   say: Record<string, string>,
 * }}
 */
const { sizes, locks, ratios, say: messages } = JSON.parse(byId("showcase").textContent ?? "");

const say = formatter(messages);

/** The comparison starts with few enough clients to follow each of them. The front shows the largest size. */
const initialClients = 5;

/** The sizes that the last phase offers, because a few clients hardly show the difference. */
const presetSizes = [initialClients, 20, 100];

/** How long a phase rests after the messages of both locks have arrived. */
const restMilliseconds = 1200;

const slider = /** @type {HTMLInputElement} */ (byId("clients"));
const phaseButtons = [...byId("phases").children];
const views = locks.map(() => new Topology());
const narrations = locks.map(() => html("p", { class: "narration" }));
const presets = presetSizes.map(n => button(say("index.size", { n }), () => {
  slider.valueAsNumber = sizes.indexOf(n);
  draw();
}));
let phase = 0;

/** The phase that shows every release. Those before it follow the first release. */
const totalPhase = phaseButtons.indexOf(byId("total"));

/** Whether the front plays by itself. It stops doing so once the user has paused it. */
let autoplay = !reducedMotion();

/** Whether playback resumes when the pictures become visible. */
let suspended = false;

let inViewport = false;

const isComparing = () => byId("compare").matches(".open");

/** The front is only about one release. */
const lastPhase = () => (isComparing() ? totalPhase : totalPhase - 1);

/** Puts the comparison's size and phase in the address, so that a reload, a link and the other language show them too. */
function writeAddress() {
  const clients = sizes[slider.valueAsNumber];
  const isAtStart = clients === initialClients && phase === 0;
  const fragment = isAtStart ? "#compare" : `#compare,clients=${clients},step=${phase + 1}`;
  const isLeaving = addressedScreen() !== byId("compare"); // playback can run between a click and its hashchange event
  if (isLeaving || fragment === location.hash) return;
  history.replaceState(history.state, "", fragment);
  updateTranslationLinks();
}

/**
 * Returns a number that writeAddress has put in the address, or NaN.
 * @param {string} name
 */
const addressed = name => Number(location.hash.match(`,${name}=(\\d+)`)?.[1]);

function draw() {
  const selected = isComparing() ? slider.valueAsNumber : sizes.length - 1;
  const size = String(sizes[slider.valueAsNumber]);
  byId("size").textContent = size;
  slider.ariaValueNow = size; // the slider's own value is an index
  slider.ariaValueText = size;
  byId("subject").textContent = say("index.subject", { n: sizes[selected] });
  const showsTotal = phase === totalPhase;
  views.forEach((view, i) => (showsTotal ? view.show(locks[i].bars[selected], 0) : view.show(locks[i].films[selected], phase)));
  byId("result").hidden = !showsTotal;
  byId("ratio").textContent = showsTotal ? ratios[selected] : "";
  presets.forEach((preset, i) => (preset.ariaPressed = String(presetSizes[i] === sizes[selected])));
  phaseButtons.forEach((control, i) => (control.ariaPressed = String(i === phase)));
  byId("chart").replaceChildren(chart(sizes, locks, selected, say));
  narrations.forEach((narration, i) => {
    narration.ariaLive = playback.playing ? "off" : "polite";
    narration.textContent = showsTotal ? "" : locks[i].narration[selected][phase];
  });
  const concluded = showsTotal ? locks : [];
  byId("conclusion").replaceChildren(...concluded.map(({ title, conclusions }) =>
    html("div", {}, html("b", {}, title), ...conclusions[selected].map(part => html("p", {}, [part].flat()[0])))));
  if (!isComparing()) return;
  writeAddress();
  if (!courseItem) return;
  if (phase > 0) courseItem.makeRoom();
  addSeenStep(courseItem.key, phase);
  if (seenSteps(courseItem.key).size >= phaseButtons.length) markCompleted(courseItem.key);
}

/** @param {number} index */
function showPhase(index) {
  playback.setPlaying(false);
  suspended = false;
  phase = Math.max(0, Math.min(index, lastPhase()));
  draw();
}

/** Plays only while the pictures can be seen. */
function followVisibility() {
  const wanted = playback.playing || suspended;
  const visible = inViewport && !document.hidden;
  suspended = wanted && !visible;
  if (playback.playing !== (wanted && visible)) playback.setPlaying(wanted && visible);
}

/** Shows the size and the phase that the address has, or else the first ones. */
function openComparison() {
  const clients = addressed("clients");
  slider.valueAsNumber = sizes.indexOf(sizes.includes(clients) ? clients : initialClients);
  showPhase((addressed("step") || 1) - 1);
}

/** Opens the comparison, or starts the front from its first phase. A front that does not play shows the result instead. */
function restart() {
  if (isComparing()) openComparison();
  else showPhase(autoplay ? 0 : lastPhase());
  suspended = autoplay && !isComparing();
  followVisibility();
}

const list = byId("list");
const chapters = [...list.children];
const lessons = [...list.querySelectorAll("[data-lesson]")];
const activities = [...list.querySelectorAll("[data-activity]")];
const searchBox = /** @type {HTMLInputElement} */ (byId("search"));
const index = JSON.parse(byId("index").textContent ?? "");

/**
 * Returns an element for each result of a search. A site without the simulator has no activities.
 * @param {import("./search.js").Entry[]} results
 */
function elementsOf(results) {
  return results.flatMap(({ name, title, text }) =>
    title
      ? [html("p", { "data-note": name }, html("b", {}, title), " ", text)]
      : [...lessons, ...activities].filter(link => (link.getAttribute("data-lesson") ?? link.getAttribute("data-activity")) === name),
  );
}

/** Lists what matches the search or else comes closest to it, or everything by chapter if it is empty. */
function showMatches() {
  const found = searchBox.value.trim() ? elementsOf(search(index, searchBox.value)) : chapters;
  const nearby = found.length > 0 ? [] : elementsOf(closest(index, searchBox.value));
  list.replaceChildren(...found, ...nearby);
  byId("closest").hidden = nearby.length === 0;
  byId("overview").hidden = searchBox.value.trim() !== "";
  byId("none").hidden = list.children.length > 0;
}

/** Shows the matches in the library. */
function onSearch() {
  showMatches();
  if (byId("library").matches(".open")) return;
  history.pushState(null, "", "#library"); // following the link would move the focus
  dispatchEvent(new Event("hashchange"));
}

function showProgress() {
  for (const entry of [...lessons, ...activities]) {
    const key = entry.getAttribute("data-lesson") ?? entry.getAttribute("data-activity") ?? "";
    for (const mark of entry.querySelectorAll(".completed, .solved")) mark.remove();
    if (isCompleted(`solved:${key}`)) entry.prepend(html("small", { class: "solved" }, say("index.solved")));
    if (isCompleted(key)) entry.prepend(html("small", { class: "completed" }, say("index.completed")));
  }
  for (const item of document.querySelectorAll("[data-item]")) {
    item.classList.toggle("done", isCompleted(item.getAttribute("data-item") ?? ""));
  }
  const done = lessons.filter(lesson => lesson.querySelector(".completed")).length;
  const of = lessons.length;
  byId("progress").replaceChildren(html("progress", { value: done, max: of }), say("index.progress", { done, of }));
}

const playback = new Playback(byId("play"), say, {
  duration: () => Math.max(...views.map(view => view.duration)) + restMilliseconds, // one clock for both locks
  advance() {
    if (playback.playing && phase === lastPhase()) return false; // the result stays
    phase = (phase + 1) % (lastPhase() + 1);
    draw();
    return true;
  },
});

byId("play").addEventListener("click", () => {
  suspended = false;
  if (playback.playing) return;
  autoplay = false;
  for (const view of views) view.finish();
});
new IntersectionObserver(entries => {
  inViewport = entries[entries.length - 1].isIntersecting;
  followVisibility();
}).observe(byId("comparison"));
document.addEventListener("visibilitychange", followVisibility);
phaseButtons.forEach((control, i) => control.addEventListener("click", () => showPhase(i)));
addEventListener("keydown", ({ key, target, ctrlKey, altKey, metaKey }) => {
  if (ctrlKey || altKey || metaKey || target === slider || target === searchBox) return;
  const action = actionOf("page-home", key);
  const step = { previous: -1, next: 1 }[action];
  if (step && isComparing()) showPhase(phase + step);
  else if (action === "choose") chooseRow(Number(key));
  else if (action === "help") showKeyHelp("page-home");
  else if (action === "next") pressContinue();
  else if (["previous", "back", "leave"].includes(action) && location.hash) leavePage();
});

byId("figures").prepend(
  ...locks.map(({ name, page, title }, i) =>
    html("figure", { id: name }, html("figcaption", {}, html("a", { href: page }, title)), views[i].element, narrations[i]),
  ),
);
byId("presets").append(...presets);
slider.max = String(sizes.length - 1);
slider.ariaValueMin = String(sizes[0]);
slider.ariaValueMax = String(sizes.at(-1));
slider.valueAsNumber = sizes.indexOf(initialClients);
slider.addEventListener("input", draw);
searchBox.addEventListener("input", onSearch);
addEventListener("pageshow", () => setTimeout(showMatches)); // after Back, the browser restores the query without an event
for (const link of document.querySelectorAll("[data-path] a, #list a")) {
  const path = Number(link.closest("[data-path]")?.getAttribute("data-path") ?? 0);
  for (const type of ["click", "auxclick"]) link.addEventListener(type, () => choosePath(path));
}
onProgress(showProgress);
startScreens();
addEventListener("hashchange", restart); // after the screen has changed
restart();
if (searchBox.value && document.activeElement === searchBox) onSearch(); // the user has typed before this script ran
else showMatches();
